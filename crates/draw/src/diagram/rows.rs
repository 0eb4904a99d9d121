//! What the rows of a diagram hold, without any coordinates. A lane is given by its index.

use super::Lane;
use netsplit_sim::{FormattedMs, Health, LossReason, MS, Micros, Tone, When, names_in_words};
use netsplit_text::{clock, t};
use std::ops::Range;

#[derive(Clone, Debug, PartialEq)]
pub enum Row {
    /// Messages that share a label, from top to bottom. One that slants only sets off here.
    Arrows(Vec<Arrow>),
    /// The ends of arrows that slant.
    Arrivals(Vec<Arrow>),
    /// At most one for each lane.
    Notes(Vec<Note>),
    Band(Band),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    /// The message's number in the trace.
    pub number: u64,
    pub from: usize,
    pub to: usize,
    pub label: String,
    pub tone: Tone,
    pub is_reply: bool,
    /// The instants just after it was sent, and just after it ended or the diagram does.
    pub sent: When,
    pub ended: When,
    pub end: End,
    pub is_slanted: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    Arrived,
    Lost(LossReason),
    /// It is on its way, or waits to be delivered.
    Open,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Note {
    pub lane: usize,
    pub when: When,
    /// Whether it tells of the event that led to `when`, rather than of a fault.
    pub is_event: bool,
    /// An event without any is a dot.
    pub text: String,
    pub tone: Option<Tone>,
    /// The node's new health, if that is what has changed.
    pub health: Option<Health>,
}

/// Words across all lanes.
#[derive(Clone, Debug, PartialEq)]
pub struct Band {
    /// The instant that it stands for. A summary at the end has none.
    pub when: Option<When>,
    pub text: String,
    /// A fold has none.
    pub tone: Option<Tone>,
    /// How many messages it stands for.
    pub messages: u64,
    /// The events whose routine messages it can unfold.
    pub folded: Range<u64>,
    /// If the network changes here, the lanes that have a tear on their right from now on.
    pub tears: Option<Vec<usize>>,
}

impl Band {
    pub(super) fn new(when: Option<When>, text: String) -> Self {
        Band { when, text, tone: None, messages: 0, folded: 0..0, tears: None }
    }
}

/// Formats a time or a duration.
pub(super) fn time(at: Micros) -> String {
    match at / MS {
        0..10 => FormattedMs(at / 100 * 100).to_string(),
        10..10_000 => FormattedMs(at / MS * MS).to_string(),
        _ => clock(at as f64),
    }
}

impl Row {
    /// Returns the first and the last instant that the row tells of.
    pub fn instants(&self) -> Option<(When, When)> {
        fn span(all: impl Iterator<Item = When> + Clone) -> Option<(When, When)> {
            all.clone().min().zip(all.max())
        }
        match self {
            Row::Arrows(arrows) => span(arrows.iter().map(|arrow| arrow.sent)),
            Row::Arrivals(arrows) => {
                span(arrows.iter().filter(|it| it.end != End::Open).map(|arrow| arrow.ended))
            }
            Row::Notes(notes) => span(notes.iter().map(|note| note.when)),
            Row::Band(band) => band.when.zip(band.when),
        }
    }

    /// Says what the row shows, for a reader who can't see it.
    pub fn words(&self, lanes: &[Lane]) -> String {
        let name = |lane: usize| lanes[lane].title.as_str();
        let sentences: Vec<String> = match self {
            Row::Arrows(arrows) => {
                let alike = |a: &Arrow, b: &Arrow| (a.from, a.end) == (b.from, b.end);
                arrows.chunk_by(alike).map(|copies| sending(copies, lanes)).collect()
            }
            Row::Arrivals(arrows) => arrows.iter().map(|arrow| arrival(arrow, lanes)).collect(),
            Row::Notes(notes) => {
                let note =
                    |it: &Note| if it.text.is_empty() { t!("event").to_owned() } else { it.text.clone() };
                notes.iter().map(|it| t!("{node}: {what}", node = name(it.lane), what = note(it))).collect()
            }
            Row::Band(band) => return band.text.clone(),
        };
        self.instants().map_or_default(|(first, _)| time(first.at) + ": ") + &sentences.join("; ")
    }
}

fn sending(copies: &[Arrow], lanes: &[Lane]) -> String {
    let Arrow { label, from, end, .. } = &copies[0];
    let from = &lanes[*from].title;
    let to = names_in_words(&copies.iter().map(|it| lanes[it.to].title.clone()).collect::<Vec<_>>());
    match end {
        End::Arrived => t!("{from} sends {label} to {to}", from, label, to),
        End::Lost(_) => t!("{from} sends {label} to {to}, but it is lost", from, label, to),
        End::Open => t!("{from} sends {label} to {to}, and it hasn't arrived yet", from, label, to),
    }
}

/// Describes the end of an arrow that slants.
pub(super) fn arrival(arrow: &Arrow, lanes: &[Lane]) -> String {
    let label = &arrow.label;
    let from = &lanes[arrow.from].title;
    let to = &lanes[arrow.to].title;
    match arrow.end {
        End::Arrived => t!("{label} from {from} reaches {to} only now", label, from, to),
        End::Lost(_) => t!("{label} from {from} to {to} is lost only now", label, from, to),
        End::Open => t!("{label} from {from} still hasn't reached {to}", label, from, to),
    }
}
