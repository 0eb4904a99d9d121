//! Highlights either the causes that *Why?* replays, or the causal past and future of the selected event.

use netsplit_sim::{Causality, DeliveryStatus, EventRecord, LogicalClock, MessageRecord, SortedSet, Trace};
use std::rc::Rc;

/// The events that the diagram should highlight.
#[derive(Clone, Debug, PartialEq)]
pub enum Focus {
    /// No highlighting.
    All,
    /// The causal past and future of an event.
    Event(u64),
    /// An explicit set of events.
    These(Rc<SortedSet<u64>>),
}

/// How an event or message is highlighted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Emphasis {
    /// Drawn normally.
    Plain,
    /// Could have influenced the selected event, or is in the explicitly highlighted set.
    Past,
    /// The selected event itself.
    Here,
    /// Could have been influenced by the selected event.
    Future,
    /// Unrelated to the highlighted events.
    Dim,
}

impl Emphasis {
    /// Returns the emphasis of an event with this relation to the selected one.
    pub fn of(relation: Causality) -> Self {
        match relation {
            Causality::Before => Emphasis::Past,
            Causality::After => Emphasis::Future,
            Causality::Same => Emphasis::Here,
            Causality::Concurrent => Emphasis::Dim,
        }
    }

    pub fn class(self) -> Option<&'static str> {
        match self {
            Emphasis::Plain => None,
            Emphasis::Past => Some("past"),
            Emphasis::Here => Some("here"),
            Emphasis::Future => Some("future"),
            Emphasis::Dim => Some("dim"),
        }
    }

    /// Returns the emphasis of a message. It is highlighted only if its send and receive events are both in
    /// the causal past, or both in the causal future.
    pub fn between(sent: Self, received: Self) -> Self {
        match (sent, received) {
            (Emphasis::Past, Emphasis::Past | Emphasis::Here) => Emphasis::Past,
            (Emphasis::Here | Emphasis::Future, Emphasis::Future) => Emphasis::Future,
            _ => Emphasis::Dim,
        }
    }
}

/// Decides how each event is highlighted.
pub enum Highlighter {
    /// Highlights nothing.
    Off,
    /// Compares vector clocks. Holds the selected event and its clock.
    Clocks(u64, LogicalClock),
    /// Follows recorded causes. Holds the selected event, its past and its future.
    Causes(u64, SortedSet<u64>, SortedSet<u64>),
    /// Highlights an explicit set of events.
    These(Rc<SortedSet<u64>>),
}

impl Highlighter {
    /// Creates a highlighter for `focus`. Events after `until` don't need to be classified.
    pub fn new(focus: &Focus, trace: &Trace, until: u64) -> Self {
        match focus {
            Focus::All => Highlighter::Off,
            Focus::These(events) => Highlighter::These(events.clone()),
            Focus::Event(n) => match trace.event(*n) {
                None => Highlighter::Off,
                Some(event) if event.clock.vector.is_empty() => {
                    Highlighter::Causes(*n, causes(trace, *n), effects(trace, *n, until))
                }
                Some(event) => Highlighter::Clocks(*n, event.clock.clone()),
            },
        }
    }

    /// Returns the emphasis of event `n`.
    pub fn event(&self, n: u64, event: &EventRecord) -> Emphasis {
        match self {
            Highlighter::Off => Emphasis::Plain,
            Highlighter::These(events) if events.contains(&n) => Emphasis::Past,
            Highlighter::Clocks(here, _) | Highlighter::Causes(here, ..) if *here == n => Emphasis::Here,
            Highlighter::Clocks(_, clock) => Emphasis::of(event.clock.compare(clock)),
            Highlighter::Causes(_, past, _) if past.contains(&n) => Emphasis::Past,
            Highlighter::Causes(_, _, future) if future.contains(&n) => Emphasis::Future,
            Highlighter::These(_) | Highlighter::Causes(..) => Emphasis::Dim,
        }
    }

    pub fn message(&self, message: &MessageRecord, trace: &Trace) -> Emphasis {
        if matches!(self, Highlighter::Off) {
            return Emphasis::Plain;
        }
        let light = |n: u64| trace.event(n).map_or(Emphasis::Dim, |event| self.event(n, event));
        let DeliveryStatus::Arrived(received) = message.fate else { return Emphasis::Dim };
        Emphasis::between(light(message.sent_by), light(received))
    }
}

/// Returns the chain of recorded causes that led to event `n`.
pub fn causes(trace: &Trace, n: u64) -> SortedSet<u64> {
    let chain = std::iter::successors(trace.event(n).and_then(|event| event.cause), |n| {
        trace.event(*n).and_then(|event| event.cause)
    });
    let chain: Vec<u64> = chain.collect();
    chain.into_iter().rev().collect()
}

/// Returns the events, up to `until`, that can be traced back to event `n` through their recorded causes.
fn effects(trace: &Trace, n: u64, until: u64) -> SortedSet<u64> {
    let mut found = SortedSet::from_iter([n]);
    let later = trace.events.iter_from(n as usize).take(until.saturating_sub(n) as usize);
    for (event, number) in later.zip(n + 1..) {
        if event.cause.is_some_and(|cause| found.contains(&cause)) {
            found.insert(number, ());
        }
    }
    found.remove(&n);
    found
}
