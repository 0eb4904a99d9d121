//! A beat is a line of the story, and the stretch of the run in which the picture shows it. The recording is ahead
//! of the playhead, so a beat's end is known before it begins.

use crate::player::timeline::Timeline;
use netsplit_sim::{Card, DeliveryStatus, Micros, NodeId, Part, Picture, StoryRecord, When};

/// A beat ends after this many events, each of which costs a picture.
const EVENTS_MAX: usize = 64;
/// How many events, changes of role or lines are searched in the recording, which bounds a frame's work.
pub const SEARCHED_MAX: usize = 4_000;

/// A line of the story, with its index.
pub type Line<'a> = (usize, &'a StoryRecord);

#[derive(Clone, Copy)]
pub struct Beat {
    /// The line's index in the story.
    pub index: usize,
    pub start: When,
    /// The time (µs) that the picture must not reach while the sentence is shown.
    pub end: Micros,
}

/// Returns the node that a line is about. That is the one at which it happened, unless it names only others.
pub fn subject_of(told: &StoryRecord) -> Option<NodeId> {
    let own = told.line.named_nodes().find(|node| Some(*node) == told.node);
    own.or_else(|| told.line.named_nodes().next()).or(told.node)
}

/// Whether a frame has the time to run a copy of the world.
pub fn is_cheap_to_replay(timeline: &Timeline) -> bool {
    let branch = timeline.current_branch();
    !timeline.frame().is_swarm() && !branch.has_slow_events() && !branch.has_slow_replays()
}

impl Beat {
    /// Cuts a line's beat, which ends by the time `latest`. Returns `None` if it is over at the playhead, or covers
    /// less than the time `least`. Both are in µs.
    pub fn cut(timeline: &Timeline, (index, told): Line<'_>, latest: Micros, least: Micros) -> Option<Self> {
        let now = timeline.current_instant();
        let start = told.when.max(now);
        let is_past = told.when.at < now.at;
        let from = if is_past { told.when } else { start };
        let recorded = timeline.current_branch().last_recorded_instant().at.saturating_add(1);
        let ends = [end_of_event(timeline, (index, told)), next_change_of_role(timeline, told, from)];
        let mut end = ends.into_iter().flatten().fold(latest.min(recorded), Micros::min);
        let is_enough = |end: Micros| end.saturating_sub(start.at) >= least.max(Micros::from(is_past));
        if let Some(node) = subject_of(told).filter(|_| is_enough(end)) {
            end = next_change_of_card(timeline, node, from, end).unwrap_or(end);
        }
        is_enough(end).then_some(Beat { index, start, end })
    }

    /// Returns the beat's last instant. If it takes no time, the picture rests at its start.
    pub fn last(self) -> When {
        if self.end > self.start.at { When::after_all_events_at(self.end - 1) } else { self.start }
    }

    pub fn contains(self, when: When) -> bool {
        (self.start..=self.last()).contains(&when)
    }
}

/// Returns when the first message of a line's event arrives. An event that sends none lasts until the next line.
fn end_of_event(timeline: &Timeline, (index, told): Line<'_>) -> Option<Micros> {
    let trace = timeline.trace();
    let event = told.event?;
    // Some protocols send each copy in an event of its own, so that a crash can come between them.
    let first = trace.messages.first_index_where(|message| message.sent_by >= event);
    let sent = trace.messages.iter_from(first).take_while(|message| message.sent == told.when.at);
    let own = sent.take(SEARCHED_MAX).filter(|it| Some(it.name.from) == told.node && !it.style.routine);
    let arriving = own.filter(|it| it.name.to != it.name.from && !matches!(it.fate, DeliveryStatus::Lost(_)));
    let next_line = || {
        let mut later = trace.story_lines(index + 1..usize::MAX).map(|(_, it)| it.when);
        later.find(|when| *when > told.when).map(|when| when.at)
    };
    arriving.map(|message| message.ends).min().or_else(next_line)
}

/// Returns when a node that the line names next changes its role, its epoch or its health.
fn next_change_of_role(timeline: &Timeline, told: &StoryRecord, from: When) -> Option<Micros> {
    let named: Vec<NodeId> = told.line.named_nodes().collect();
    let changes = &timeline.trace().appearances;
    let first = changes.first_index_where(|it| When { at: it.at, events: it.events } > from);
    changes.iter_from(first).take(SEARCHED_MAX).find(|it| named.contains(&it.node)).map(|it| it.at)
}

/// Returns when a node's card first differs from what it showed at the instant `from`, if that is before `end`.
fn next_change_of_card(timeline: &Timeline, node: NodeId, from: When, end: Micros) -> Option<Micros> {
    let branch = timeline.current_branch();
    let now = timeline.current_instant();
    let events_after = |when: When| {
        let event = |events| timeline.trace().event(events).map(|it| (When { at: it.at, events }, it.node));
        (when.events + 1..).map_while(event).take_while(|(when, _)| when.at < end).enumerate()
    };
    // Where pictures are too costly, any event at the node counts as a change.
    let next_event = || {
        let found = events_after(from).find(|(nth, (_, place))| *place == node || *nth == SEARCHED_MAX);
        found.map(|(_, (when, _))| when.at)
    };
    if !is_cheap_to_replay(timeline) {
        return next_event();
    }
    if from.events < now.events {
        let pictures = timeline.playhead.earlier_picture(branch, from).zip(timeline.playhead.picture());
        let Some((then, present)) = pictures else { return next_event() };
        if card_of(&then, node) != card_of(&present, node) {
            return Some(now.at);
        }
    }

    let start = from.max(now);
    let mut events = events_after(start).peekable();
    events.peek()?;
    let mut scout = timeline.playhead.fork();
    let mut card_at = |when| {
        scout.run_until(when, branch.recorded_inputs(), None);
        card_of(&scout.world.picture()?, node)
    };
    let card = card_at(start);
    events.find(|(nth, (when, _))| *nth == EVENTS_MAX || card_at(*when) != card).map(|(_, (when, _))| when.at)
}

/// Returns a node's card without its countdowns, which every heartbeat winds up again.
fn card_of(picture: &Picture, node: NodeId) -> Option<Card> {
    let mut card = Card { timeout: None, ..picture.cards.get(node.index())?.clone() };
    for part in card.parts.iter_mut().chain(&mut card.footer) {
        match part {
            Part::Note(note) => {
                note.since = None;
                note.until = None;
            }
            Part::Gauge(gauge) => gauge.running = None,
            _ => {}
        }
    }
    Some(card)
}
