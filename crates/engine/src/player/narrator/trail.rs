//! The trail of a request: the events that it set off, and the lines of the story about it.

use crate::player::timeline::Timeline;
use netsplit_sim::{
    DeliveryStatus, EventKind, EventRecord, GlyphShape, MessageRecord, NodeId, NodeSet, StoryRecord, Trace,
    Value,
};

/// How far a request is followed, which bounds a frame's work.
pub const EVENTS_MAX: u64 = 2_000;

pub struct Trail<'a> {
    /// The client that waits for the request's operation, if there is one.
    client: Option<NodeId>,
    /// The number of the event in which the requester took the command.
    first: u64,
    /// For each event from `first` on, whether the request set it off.
    is_member: Vec<bool>,
    pub lines: Vec<&'a StoryRecord>,
}

impl<'a> Trail<'a> {
    /// Follows the command that was taken in event `first`, up to event `last`. Timers and shared items can lead on
    /// to other work, so they count only while a `client` waits, whose operation tells the outcome.
    pub fn new(timeline: &'a Timeline, client: Option<NodeId>, first: u64, last: u64) -> Self {
        let trace = timeline.trace();
        let last = last.min(first + EVENTS_MAX);
        let mut trail = Trail { client, first, is_member: vec![true], lines: Vec::new() };
        for number in first + 1..=last {
            let is_member = trace.event(number).is_some_and(|event| trail.continues_in(trace, event));
            trail.is_member.push(is_member);
        }

        let lines = lines_of_events(timeline, first, last);
        // Periodic messages aren't caused by the request that they carry.
        let opening = lines.iter().find(|told| told.event == Some(first) && items(told).next().is_some());
        let opening = opening.filter(|_| client.is_some());
        let is_other_client = |node| Some(node) != client && is_client(timeline, node);
        for told in &lines {
            let is_caused = told.event.is_some_and(|event| trail.contains(event));
            let has_same_item = opening.is_some_and(|opening| share_an_item(opening, told));
            if is_caused || has_same_item && !told.line.named_nodes().any(is_other_client) {
                trail.lines.push(told);
            }
        }
        trail
    }

    pub fn contains(&self, event: u64) -> bool {
        event.checked_sub(self.first).is_some_and(|nth| self.is_member.get(nth as usize) == Some(&true))
    }

    fn continues_in(&self, trace: &Trace, event: &EventRecord) -> bool {
        let Some(cause) = event.cause.filter(|cause| self.contains(*cause)) else { return false };
        match event.kind {
            EventKind::Deliver(number) => trace.message(number).is_some_and(|message| !message.style.routine),
            // A timer that sets itself again is a heartbeat or the next job in a queue, unless the client tries again.
            EventKind::Timer(_) => {
                let is_repeat = trace.event(cause).is_some_and(|it| it.kind == event.kind);
                self.client.is_some_and(|client| !is_repeat || event.node == client)
            }
            _ => false,
        }
    }

    /// Returns the numbers of the request's messages that are in flight at the playhead.
    pub fn messages(&self, timeline: &Timeline) -> Vec<u64> {
        let now = timeline.current_instant().at;
        let mut flights = timeline.messages_in_flight(0);
        flights.retain(|(_, it)| self.contains(it.sent_by) && !it.style.routine && it.ends > now);
        flights.into_iter().map(|(number, _)| number).collect()
    }

    fn events(&self) -> impl Iterator<Item = u64> {
        (self.first..).zip(&self.is_member).filter(|(_, it)| **it).map(|(event, _)| event)
    }

    /// Iterates over all the messages that the request has set off.
    pub fn sent<'t>(&self, timeline: &'t Timeline) -> impl Iterator<Item = &'t MessageRecord> {
        let sent = self.events().flat_map(move |event| timeline.trace().messages_sent_by(event));
        sent.map(|(_, message)| message).filter(|message| !message.style.routine)
    }

    /// Returns the nodes to which the request's messages were sent, but at which none has arrived.
    pub fn missed_nodes(&self, timeline: &Timeline) -> NodeSet {
        let trace = timeline.trace();
        let reached: NodeSet = self.events().filter_map(|event| Some(trace.event(event)?.node)).collect();
        let lost = self.sent(timeline).filter(|it| matches!(it.fate, DeliveryStatus::Lost(_)));
        lost.map(|it| it.name.to).filter(|node| !reached.contains(*node)).collect()
    }
}

/// Returns the transactions, requests and other such items that a line names.
pub fn items(told: &StoryRecord) -> impl Iterator<Item = &Value> {
    told.line.args.iter().filter(|value| matches!(value, Value::Text(_)))
}

pub fn share_an_item(one: &StoryRecord, other: &StoryRecord) -> bool {
    items(one).any(|item| items(other).any(|it| it == item))
}

pub fn is_client(timeline: &Timeline, node: NodeId) -> bool {
    timeline.frame().nodes.get(node.index()).is_some_and(|it| it.glyph.shape == GlyphShape::Square)
}

/// Iterates over the lines about the events from `first` on that the playhead has passed.
pub fn lines_from(timeline: &Timeline, first: u64) -> impl Iterator<Item = &StoryRecord> {
    let trace = timeline.trace();
    let start = trace.story.first_index_where(|told| told.when.events >= first);
    let lines = trace.story_lines(start..timeline.story_line_count_at_playhead()).map(|(_, told)| told);
    lines.filter(|told| told.event.is_some())
}

pub fn lines_of_events(timeline: &Timeline, first: u64, last: u64) -> Vec<&StoryRecord> {
    lines_from(timeline, first).take_while(|told| told.when.events <= last).collect()
}
