//! Writes down what an excerpt has to show, in its true order: what the lanes receive, note and send, and the faults.

mod bands;

use super::excerpt::{Excerpt, is_boot};
use super::rows::{Arrow, Band, End, Note};
use super::{Lane, NoteCache};
use crate::relation;
use netsplit_engine::player::{Player, describe_input, queries};
use netsplit_sim::{
    DeliveryStatus, EventKind, EventRecord, Health, Input, LogicalClockDisplay, LossReason, MessageRecord,
    MessageRole, Micros, NodeId, Tone, When, sorted_indices,
};
use netsplit_text::t;

#[derive(Clone)]
pub enum Step {
    /// All that one event sends, as indices of arrows.
    Send(Vec<usize>),
    /// The end of an arrow.
    Receive(usize),
    Note(Note),
    /// Nothing can move past this.
    Band(Band),
}

pub struct Script {
    /// In the order of their numbers.
    pub arrows: Vec<Arrow>,
    pub steps: Vec<Step>,
    /// Steps that are at most this far apart can share a row, in µs.
    pub near: Micros,
}

/// A step with the instant just after it, and whether it belongs to that instant's event rather than coming after it.
struct Timed {
    when: When,
    is_event: bool,
    step: Step,
}

struct Writer<'a> {
    player: &'a Player,
    excerpt: &'a Excerpt<'a>,
    lanes: &'a [Lane],
    /// The clocks to show, and the nodes whose entries they leave out.
    clocks: Option<LogicalClockDisplay>,
    offstage: Vec<usize>,
    /// A message that takes longer than this has been held up, in µs.
    usual_delay: Micros,
    /// The number of each lane's last event.
    last_events: Vec<u64>,
}

pub fn write(player: &Player, excerpt: &Excerpt, lanes: &[Lane], notes: &mut NoteCache) -> Script {
    let has_vectors = excerpt.request.light.vector_clocks;
    let clocks = match player.world().clock_display().filter(|it| *it != LogicalClockDisplay::Hidden) {
        None if has_vectors => Some(LogicalClockDisplay::Vector),
        Some(LogicalClockDisplay::Lamport) if has_vectors => Some(LogicalClockDisplay::Both),
        own => own,
    };
    let is_offstage = |node: &usize| has_vectors && !queries::is_on_stage(&player.timeline, (*node).into());
    let offstage = (0..player.node_names().len()).filter(is_offstage).collect();
    let network = player.world().network_config();
    let near = 2 * network.delay_max.saturating_sub(network.delay_min) + network.delay_max / 4;
    let usual_delay = 2 * network.delay_max;
    let last_of =
        |lane: &Lane| excerpt.events().filter(|(_, it)| it.node == lane.node).last().map_or(0, |(n, _)| n);
    let last_events = lanes.iter().map(last_of).collect();
    let writer = Writer { player, excerpt, lanes, clocks, offstage, usual_delay, last_events };

    let arrows: Vec<Arrow> = excerpt.messages().filter_map(|(number, it)| writer.arrow(number, it)).collect();
    notes.prepare(player, excerpt);
    let mut faults = writer.faults();
    let losses: Vec<Timed> = (0..arrows.len()).filter_map(|nth| loss(nth, &arrows[nth], &faults)).collect();
    faults.extend(losses);
    let mut all = writer.events(&arrows, notes);
    all.extend(in_order(faults, |it| it.when.at));
    let all = in_order(all, |it| it.when.events << 1 | u64::from(!it.is_event));
    Script { steps: bands::with_folds(&writer, &arrows, all), arrows, near }
}

/// Sorts steps, and keeps the order of those with equal keys.
fn in_order(all: Vec<Timed>, key: fn(&Timed) -> u64) -> Vec<Timed> {
    let order = sorted_indices(all.iter().map(key));
    let mut all: Vec<Option<Timed>> = all.into_iter().map(Some).collect();
    order.into_iter().filter_map(|nth| all[nth].take()).collect()
}

/// Returns the end of a message that was already on its way when the crash or the cut came that it is lost to.
fn loss(nth: usize, arrow: &Arrow, faults: &[Timed]) -> Option<Timed> {
    let is_cause = |fault: &&Timed| match (&fault.step, arrow.end) {
        (Step::Note(it), End::Lost(LossReason::Dead)) => {
            it.lane == arrow.to && it.health == Some(Health::Crashed)
        }
        (Step::Band(it), End::Lost(LossReason::Cut)) => it.tears.is_some() && it.tone == Some(Tone::Bad),
        _ => false,
    };
    let meanwhile = |fault: &&Timed| fault.when >= arrow.sent && fault.when.at <= arrow.ended.at;
    let cause = faults.iter().filter(meanwhile).rfind(is_cause)?;
    Some(Timed { when: cause.when, is_event: false, step: Step::Receive(nth) })
}

impl Writer<'_> {
    fn lane_of(&self, node: NodeId) -> Option<usize> {
        self.lanes.iter().position(|lane| lane.node == node)
    }

    /// Appends an event's clock to some words, unless they have it already.
    fn with_clock(&self, words: &str, event: &EventRecord) -> String {
        let clock =
            relation::label(event, self.clocks, &self.offstage).filter(|it| !words.contains(it.as_str()));
        clock.map_or(words.to_owned(), |clock| format!("{words} {clock}").trim_start().to_owned())
    }

    fn arrow(&self, number: u64, message: &MessageRecord) -> Option<Arrow> {
        let Excerpt { trace, request, last, .. } = *self.excerpt;
        let from = self.lane_of(message.name.from).filter(|_| self.excerpt.is_drawn(message))?;
        let to = self.lane_of(message.name.to)?;
        let (end, ended) = match message.fate {
            DeliveryStatus::Arrived(n) if n <= last => {
                (End::Arrived, When { at: trace.event(n)?.at, events: n })
            }
            DeliveryStatus::Lost(reason) if message.ends <= request.edge.at => {
                let events = trace.events.first_index_where(|event| event.at > message.ends) as u64;
                (End::Lost(reason), When { at: message.ends, events: events.min(last) })
            }
            _ => (End::Open, request.edge),
        };
        // Drawn level, a message that was held up would seem to have been sent late, or to have arrived early.
        let is_held_up =
            !matches!(end, End::Lost(_)) && ended.at - message.sent > self.usual_delay && !message.is_held();
        let is_passed = message.is_held() && end == End::Open && self.last_events[to] > message.sent_by;
        let label = if request.light.hides_labels { "" } else { &message.label };
        Some(Arrow {
            number,
            from,
            to,
            label: self.with_clock(&self.player.names().with_titles(label), trace.event(message.sent_by)?),
            tone: message.style.tone,
            is_reply: message.style.form != MessageRole::Request,
            sent: When { at: message.sent, events: message.sent_by },
            ended,
            end,
            is_slanted: is_held_up || is_passed,
        })
    }

    fn events(&self, arrows: &[Arrow], notes: &mut NoteCache) -> Vec<Timed> {
        let mut all = Vec::new();
        let mut unsent = (0..arrows.len()).peekable();
        for (n, event) in self.excerpt.events() {
            let Some(lane) = self.lane_of(event.node) else { continue };
            let sent: Vec<usize> =
                std::iter::from_fn(|| unsent.next_if(|nth| arrows[*nth].sent.events == n)).collect();
            let received = match event.kind {
                EventKind::Deliver(number) => arrows.binary_search_by_key(&number, |it| it.number).ok(),
                _ => None,
            };
            let is_given = is_boot(event) && self.player.world().is_state_given();
            if sent.is_empty() && received.is_none() && !self.excerpt.is_notable(n) && !is_given {
                continue;
            }
            let when = When { at: event.at, events: n };
            let is_explained = !sent.is_empty() || self.player.world().clock_display().is_some();
            let (mut text, tone) = notes.note(self.player, self.excerpt, n, is_explained);
            // The arrows that an event sends carry its clock.
            if sent.is_empty() || !text.is_empty() {
                text = self.with_clock(&text, event);
            }
            let is_restart = event.kind == EventKind::Start && !is_boot(event);
            let is_unseen = sent.is_empty() && received.is_none() && !is_given;
            let has_note = !text.is_empty()
                || is_unseen && self.excerpt.request.unfolded.iter().any(|it| it.contains(&n));
            let note =
                Note { lane, when, is_event: true, text, tone, health: is_restart.then_some(Health::Up) };
            let steps = [
                received.map(Step::Receive),
                has_note.then_some(Step::Note(note)),
                (!sent.is_empty()).then_some(Step::Send(sent)),
            ];
            all.extend(steps.into_iter().flatten().map(|step| Timed { when, is_event: true, step }));
        }
        all
    }

    /// Whether something that happened between two events is part of the excerpt.
    fn covers(&self, when: When) -> bool {
        let request = self.excerpt.request;
        when.events + 1 >= self.excerpt.first && when.at >= request.from && when <= request.edge
    }

    fn faults(&self) -> Vec<Timed> {
        let trace = self.excerpt.trace;
        let mut all = Vec::new();
        let mut add = |node, when, text: String, tone, health| {
            let Some(lane) = self.lane_of(node).filter(|_| self.covers(when)) else { return };
            let note = Note { lane, when, is_event: false, text, tone: Some(tone), health };
            all.push(Timed { when, is_event: false, step: Step::Note(note) });
        };
        // A node can also crash or pause without an input, as when another one switches it off.
        let mut healths = vec![Health::Up; self.player.node_names().len()];
        let first = trace.appearances.first_index_where(|it| it.events + 1 >= self.excerpt.first);
        for change in trace.appearances.iter_from(first).take_while(|it| it.events <= self.excerpt.last) {
            let when = When { at: change.at, events: change.events };
            let (text, tone) =
                match (std::mem::replace(&mut healths[change.node.index()], change.health), change.health) {
                    (Health::Up | Health::Paused, Health::Crashed) => (t!(verb: "crashes"), Tone::Bad),
                    (Health::Up, Health::Paused) => (t!(verb: "pauses"), Tone::Bad),
                    _ => continue,
                };
            add(change.node, when, text.to_owned(), tone, Some(change.health));
        }
        let first = trace.inputs.first_index_where(|it| it.when.events + 1 >= self.excerpt.first);
        let inputs = trace.inputs.iter_from(first).take_while(|it| it.when <= self.excerpt.request.edge);
        for record in inputs.filter(|it| it.applied) {
            let words = || describe_input(&record.input, self.player.names());
            let when = record.when;
            match record.input {
                Input::Resume(node) => {
                    add(node, when, t!("resumes").to_owned(), Tone::Good, Some(Health::Up));
                }
                Input::Unstall(node) => add(node, when, words(), Tone::Good, Some(Health::Up)),
                Input::Wipe(node) | Input::Stall(node) | Input::Skew { node, .. } => {
                    add(node, when, words(), Tone::Bad, None);
                }
                Input::Byzantine(node, _) => add(node, when, words(), Tone::Byzantine, None),
                _ => {}
            }
        }
        all.extend(bands::of_inputs(self));
        all.extend(bands::of_violations(self));
        all
    }
}
