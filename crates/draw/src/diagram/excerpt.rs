//! Chooses the part of a run that a diagram covers, and the messages in it that are worth an arrow.

use crate::stage::content::look::Highlights;
use netsplit_engine::player::Player;
use netsplit_sim::{
    DeliveryStatus, EventKind, EventRecord, Health, MessageId, MessageRecord, Micros, NodeId, SortedSet,
    StoryRecord, Trace, When,
};
use std::ops::Range;

/// An excerpt that leaves out the start of a run begins at a multiple of this many events, so that its first rows
/// don't change with every new one.
const STRIDE: u64 = 16;

/// What a diagram is to show.
#[derive(Clone)]
pub struct Request<'a> {
    /// The nodes that are hidden, and whether there are clocks and labels.
    pub light: &'a Highlights,
    /// It covers the run from this time (µs) up to the instant `edge`.
    pub from: Micros,
    pub edge: When,
    /// It covers at most this many of the latest events, and this many that aren't routine.
    pub events_max: u64,
    pub notable_max: usize,
    pub lanes_max: usize,
    /// If there are too many nodes, this one and its partners get the lanes.
    pub focus: Option<NodeId>,
    /// The events that are drawn even if they are routine, with their messages.
    pub unfolded: &'a [Range<u64>],
}

pub struct Excerpt<'a> {
    pub request: &'a Request<'a>,
    pub trace: &'a Trace,
    /// The numbers of its first and its last event.
    pub first: u64,
    pub last: u64,
    /// The number of the event that `facts` begins with.
    floor: u64,
    facts: Vec<Facts<'a>>,
    /// The messages that are lost just like the previous one of their kind on their link.
    repeats: SortedSet<MessageId>,
}

#[derive(Clone, Copy, Default)]
pub struct Facts<'a> {
    /// The event's line of the story. A milestone goes before any other.
    pub told: Option<&'a StoryRecord>,
    pub changes_role: bool,
    sends_news: bool,
    receives_news: bool,
}

impl Facts<'_> {
    /// Whether the event is worth drawing, even if only a routine message has caused it.
    fn has_effect(self) -> bool {
        self.told.is_some() || self.changes_role || self.sends_news
    }
}

impl<'a> Excerpt<'a> {
    pub fn new(player: &'a Player, request: &'a Request<'a>) -> Self {
        let trace = player.trace();
        let is_later = |event: &EventRecord| event.at > request.edge.at;
        let last = request.edge.events.min(trace.events.first_index_where(is_later) as u64);
        let wanted = trace.events.first_index_where(|event| event.at >= request.from) as u64;
        let affordable = last.saturating_sub(request.events_max).next_multiple_of(STRIDE);
        let floor = wanted.max(affordable).min(last) + 1;
        let (facts, repeats) = gather(trace, floor, last);
        let mut excerpt = Excerpt { request, trace, first: floor, last, floor, facts, repeats };

        // Most events of a large cluster are at nodes without a lane.
        let thinning = (player.node_names().len() / request.lanes_max.max(1)).max(1);
        let mut notable = (floor..=last).rev().filter(|n| excerpt.is_notable(*n));
        if let Some(excess) = notable.nth(request.notable_max * thinning) {
            excerpt.first = excess.next_multiple_of(STRIDE).min(last) + 1;
        }
        excerpt
    }

    pub fn events(&self) -> impl Iterator<Item = (u64, &'a EventRecord)> + use<'a> {
        (self.first..=self.last).zip(self.trace.events.iter_from(self.first as usize - 1))
    }

    /// Returns the number of the first message that is sent in the excerpt.
    pub fn first_message(&self) -> u64 {
        self.trace.messages.first_index_where(|message| message.sent_by >= self.first) as u64
    }

    pub fn messages(&self) -> impl Iterator<Item = (u64, &'a MessageRecord)> + use<'a> {
        let first = self.first_message();
        let last = self.last;
        (first..).zip(self.trace.messages.iter_from(first as usize).take_while(move |it| it.sent_by <= last))
    }

    pub fn facts(&self, n: u64) -> Facts<'a> {
        n.checked_sub(self.floor).and_then(|nth| self.facts.get(nth as usize)).copied().unwrap_or_default()
    }

    pub fn is_notable(&self, n: u64) -> bool {
        self.facts(n).has_effect() || self.facts(n).receives_news || self.is_unfolded(n)
    }

    fn is_unfolded(&self, n: u64) -> bool {
        self.request.unfolded.iter().any(|events| events.contains(&n))
    }

    /// Whether a message gets an arrow, provided that both its nodes have lanes.
    pub fn is_drawn(&self, message: &MessageRecord) -> bool {
        let is_needed = |n: u64| n <= self.last && (self.facts(n).has_effect() || self.is_unfolded(n));
        !message.style.routine && !self.repeats.contains(&message.name)
            || message.is_held()
            || self.is_unfolded(message.sent_by)
            || matches!(message.fate, DeliveryStatus::Arrived(n) if is_needed(n))
    }
}

/// Returns the facts of the events `first..=last`, and the messages that they repeat in vain.
fn gather(trace: &Trace, first: u64, last: u64) -> (Vec<Facts<'_>>, SortedSet<MessageId>) {
    let mut all = vec![Facts::default(); (last + 1 - first) as usize];
    let events = first..=last;
    let nth = |n: u64| (n - first) as usize;
    let lines = trace.story.iter_from(trace.story.first_index_where(|line| line.when.events >= first));
    for line in lines.take_while(|line| line.when.events <= last) {
        let Some(n) = line.event.filter(|n| events.contains(n)) else { continue };
        let told = &mut all[nth(n)].told;
        if told.is_none_or(|it| it.line.milestone.is_none() && line.line.milestone.is_some()) {
            *told = Some(line);
        }
    }
    let changes = trace.appearances.iter_from(trace.appearances.first_index_where(|it| it.events >= first));
    for change in changes.take_while(|change| change.events <= last) {
        // A crash has the number of the event before it.
        let is_own = |it: &EventRecord| it.node == change.node && it.at == change.at && !is_boot(it);
        let is_up = change.health == Health::Up;
        all[nth(change.events)].changes_role |= is_up && trace.event(change.events).is_some_and(is_own);
    }
    let messages = trace.messages.iter_from(trace.messages.first_index_where(|it| it.sent_by >= first));
    let mut repeats = SortedSet::default();
    let mut failing = SortedSet::default();
    for message in messages.take_while(|it| it.sent_by <= last).filter(|it| !it.style.routine) {
        let way = (message.name.from, message.name.to, message.style.kind.id());
        let was_failing = failing.remove(&way).is_some();
        if matches!(message.fate, DeliveryStatus::Lost(_)) {
            failing.insert(way, ());
            // A node can resend for as long as a fault lasts, which is routine unless it is told or answers news.
            let sending = all[nth(message.sent_by)];
            if was_failing && sending.told.is_none() && !sending.receives_news {
                repeats.insert(message.name, ());
                continue;
            }
        }
        all[nth(message.sent_by)].sends_news = true;
        if let DeliveryStatus::Arrived(n) = message.fate
            && n <= last
        {
            all[nth(n)].receives_news = true;
        }
    }
    (all, repeats)
}

/// Whether an event is a node's first start, as opposed to a restart.
pub fn is_boot(event: &EventRecord) -> bool {
    event.kind == EventKind::Start && event.at == 0 && event.clock.lamport <= 1
}
