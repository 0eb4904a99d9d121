//! Compares the vector clocks of any two things that the reader can select. A node stands for its latest event, and a
//! message for the event that sent it.

use super::describe::name;
use super::relation::{Relation, counts};
use netsplit_engine::controls::Selection;
use netsplit_engine::moment::Moment;
use netsplit_sim::{Causality, EventRecord, LogicalClock, NodeId};
use netsplit_text::t;

/// A run with more events is too long to search for concurrent ones in every frame.
const SEARCHED_MAX: u64 = 2_000;

/// The event that a selection stands for.
pub struct Stamp {
    pub selection: Selection,
    pub node: NodeId,
    /// What a sentence calls the event.
    name: String,
    /// The simulator's clock, which tells the truth.
    clock: LogicalClock,
    /// The clock that the reader sees, which is the node's own if it keeps one.
    pub shown: LogicalClock,
}

impl Stamp {
    /// Returns the event that a selection stands for, if there is one and it has a vector clock.
    pub fn of(moment: &Moment, selection: Selection) -> Option<Self> {
        let titles = moment.names.titles;
        let of_event = |event: &EventRecord, name: String| Stamp {
            selection,
            node: event.node,
            name,
            clock: event.clock.clone(),
            shown: event.displayed_logical_clock().clone(),
        };
        let stamp = match selection {
            Selection::Node(node) => Self::of_node(moment, node)?,
            Selection::Message(number) => {
                let message = moment.trace.message(number)?;
                let node = name(titles, message.name.from);
                let words = t!("{node}'s sending of {message}", node, message = message.style.kind.text());
                of_event(moment.trace.event(message.sent_by)?, words)
            }
            Selection::Event(number) => {
                let event = moment.trace.event(number)?;
                let count = *event.clock.vector.get(event.node.index())?;
                let node = name(titles, event.node);
                // A lab with clocks of its own has names for its events.
                let is_named = event.own.is_some();
                of_event(
                    event,
                    if is_named {
                        event_name(moment, event.node, count)
                    } else {
                        t!("{node}'s event {count}", node, count)
                    },
                )
            }
            Selection::Site(_) | Selection::Cut(_) | Selection::Pair(..) => return None,
        };
        (!stamp.clock.vector.is_empty()).then_some(stamp)
    }

    fn of_node(moment: &Moment, node: NodeId) -> Option<Self> {
        let title = moment.names.titles.get(node.index())?;
        let vector = moment.world.vector_clock(node).iter().copied().collect();
        let clock = LogicalClock { lamport: 0, vector };
        let own = moment.world.clock_display().and_then(|_| {
            let mut events = (1..=moment.when.events).rev().map_while(|number| moment.trace.event(number));
            events.find(|event| event.node == node && counts(event))
        });
        let shown = own.map_or(&clock, EventRecord::displayed_logical_clock).clone();
        let name = t!("{node}'s latest event", node = title);
        Some(Stamp { selection: Selection::Node(node), node, name, clock, shown })
    }
}

fn event_name(moment: &Moment, node: NodeId, number: u32) -> String {
    let usual = || netsplit_sim::event_name(name(moment.names.titles, node), number);
    moment.world.given_event_name(node, number).map_or_else(usual, str::to_owned)
}

/// Lists the events up to the playhead that are concurrent with a selected one, in a lab that names its events.
pub fn concurrent_events(moment: &Moment, selection: Selection) -> Option<String> {
    let Selection::Event(number) = selection else { return None };
    let selected = moment.trace.event(number).filter(|event| event.own.is_some() && counts(event))?;
    if moment.when.events > SEARCHED_MAX {
        return None;
    }
    // On each node, the concurrent events follow each other without a gap.
    let mut ranges = vec![(0, 0); moment.names.titles.len()];
    for number in 1..=moment.when.events {
        let event = moment.trace.event(number)?;
        if counts(event) && event.clock.compare(&selected.clock) == Causality::Concurrent {
            let count = *event.clock.vector.get(event.node.index())?;
            let range = ranges.get_mut(event.node.index())?;
            *range = (if range.0 == 0 { count } else { range.0 }, count);
        }
    }
    let mut parts = Vec::new();
    for (node, (first, last)) in ranges.into_iter().enumerate() {
        let name = |number| event_name(moment, node.into(), number);
        // Given names needn't have an order, so they can't form a range.
        if first < last && moment.world.given_event_name(node.into(), first).is_none() {
            parts.push(format!("{}–{}", name(first), name(last)));
        } else if first > 0 {
            parts.extend((first..=last).map(name));
        }
    }
    let event = Stamp::of(moment, selection)?.name;
    Some(if parts.is_empty() {
        t!("No event is concurrent with {event}.", event)
    } else {
        t!("Concurrent with {event}: {events}.", event, events = parts.join(", "))
    })
}

/// Two events, of which the second didn't happen before the first.
pub struct Comparison {
    pub stamps: [Stamp; 2],
    pub relation: Relation,
}

impl Comparison {
    /// Compares a selection with the `previous` one, or the two events of a pair with each other.
    pub fn new(moment: &Moment, previous: Option<Selection>, selection: Selection) -> Option<Self> {
        let (a, b) = match selection {
            Selection::Pair(a, b) => (Selection::Event(a), Selection::Event(b)),
            _ => (previous?, selection),
        };
        let mut stamps = [Stamp::of(moment, a)?, Stamp::of(moment, b)?];
        if stamps[0].clock.compare(&stamps[1].clock) == Causality::After {
            stamps.swap(0, 1);
        }
        let [a, b] = &stamps;
        let relation = Relation {
            truth: a.clock.compare(&b.clock),
            shown: a.shown.compare(&b.shown),
            clocks: [a.shown.clone(), b.shown.clone()],
        };
        Some(Comparison { stamps, relation })
    }

    /// Returns the nodes whose entries decide the order. One event happened before another exactly if the other's
    /// clock has caught up with its own entry.
    pub fn deciding(&self) -> Vec<NodeId> {
        let is_same = self.relation.truth == Causality::Same;
        self.stamps.iter().map(|stamp| stamp.node).filter(|_| !is_same).collect()
    }

    /// Returns the nodes whose present clocks are being compared.
    pub fn nodes(&self) -> Vec<NodeId> {
        let nodes = self.stamps.iter().filter(|stamp| matches!(stamp.selection, Selection::Node(_)));
        nodes.map(|stamp| stamp.node).collect()
    }

    pub fn verdict(&self) -> String {
        let first = &self.stamps[0].name;
        let second = &self.stamps[1].name;
        match self.relation.truth {
            Causality::Concurrent => t!("{first} and {second} are concurrent.", first, second),
            Causality::Same => t!("{first} and {second} are the same event.", first, second),
            Causality::Before | Causality::After => t!("{first} happened before {second}.", first, second),
        }
    }

    /// Says how the verdict follows from the entries.
    pub fn reason(&self) -> &'static str {
        match self.relation.truth {
            truth if truth != self.relation.shown => {
                t!("The clocks disagree, because a rule is switched off.")
            }
            Causality::Concurrent => t!("Each clock is ahead in at least one entry."),
            Causality::Same => t!("The vectors are equal."),
            Causality::Before | Causality::After => t!("The first clock is ahead in no entry."),
        }
    }
}
