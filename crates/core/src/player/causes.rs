//! Finds the events that led to a given event.

use super::Player;
use netsplit_sim::{EventRecord, NodeId};

/// The maximum number of other nodes to examine when looking for the causes of a violation.
const OTHER_NODES_MAX: usize = 2;
/// The maximum number of received messages that are replayed to explain a node's role.
const RECEIPTS_MAX: usize = 3;

impl Player {
    /// Returns the chain of causes that ends in `event`, oldest first. The chain reaches back to an input or
    /// a boot, but is limited to `most` events.
    pub fn causal_chain(&self, event: u64, most: usize) -> Vec<u64> {
        let mut chain = vec![event];
        while chain.len() < most
            && let Some(cause) =
                chain.last().and_then(|n| self.trace().event(*n)).and_then(|record| record.cause)
        {
            chain.push(cause);
        }
        chain.reverse();
        chain
    }

    /// Returns the events that should be replayed to explain `event`, including its causal chain. If `event`
    /// violates a program's property, the result also includes the events in which the other nodes involved
    /// took on their roles. The extra events are needed because two leaders are usually unaware of each
    /// other, so neither appears in the other's chain.
    pub fn causes_to_replay(&self, event: u64, most: usize) -> Vec<u64> {
        if self.is_last_before_missed_deadline(event) {
            return self.latest_story_events(event, most);
        }
        let mut chain = self.causal_chain(event, most);
        let verdicts =
            self.current_branch().head.verdicts().into_iter().filter(|_| self.lab().program().is_some());
        let violation =
            verdicts.filter_map(|verdict| verdict.violation).find(|found| found.when.events == event);
        let own = self.trace().event(event).map(|record| record.node);
        let others = violation.iter().flat_map(|found| &found.nodes).filter(|node| Some(**node) != own);
        let last_change = |node: &NodeId| {
            self.last_role_change(*node, event).or_else(|| Some(self.earlier_events(*node, event).next()?.0))
        };
        for change in others.take(OTHER_NODES_MAX).filter_map(last_change) {
            chain.extend(self.causal_chain(change, most.div_ceil(2)));
            chain.extend(self.steps_towards(change));
        }
        if violation.is_some() {
            chain.extend(self.steps_towards(event));
        }
        chain.sort_unstable();
        chain.dedup();
        chain
    }

    /// Whether `event` is the last one before a missed deadline. If no safety property is violated, all of a
    /// branch's violations are missed deadlines.
    fn is_last_before_missed_deadline(&self, event: u64) -> bool {
        let here = self.missed_deadline().map(|_| self.current_instant());
        let is_safe = self.current_branch().head.violation_count() == 0;
        let mut deadlines = self.current_branch().violations.iter().filter(|_| is_safe).chain(&here);
        deadlines.any(|when| when.events == event)
    }

    /// Returns the latest events that the story mentions before `event`, followed by `event` itself. Used to
    /// explain a lack of progress, which has no causal chain.
    fn latest_story_events(&self, event: u64, most: usize) -> Vec<u64> {
        let told = self.trace().story_lines(0..usize::MAX).rev().filter_map(|(_, line)| line.event);
        let mut events: Vec<u64> =
            [event].into_iter().chain(told.filter(|n| *n < event).take(most)).collect();
        events.dedup();
        events.reverse();
        events
    }

    /// Returns the events that led up to `event` on its node: the event in which the node took on its
    /// previous role and term, plus the send and receive events of the latest messages that it has received
    /// since then. If `event` is itself a delivery, only messages of the same type count.
    ///
    /// For a new leader, this yields the start of the election and the votes received, whereas a causal chain
    /// includes only one vote.
    fn steps_towards(&self, event: u64) -> Vec<u64> {
        let trace = self.trace();
        let Some(node) = trace.event(event).map(|record| record.node) else { return Vec::new() };
        let since = self.last_role_change(node, event);
        let deciding = trace.message_received_by(event).map(|message| message.style.kind);
        let own = self.earlier_events(node, event).take_while(|(n, _)| Some(*n) > since);
        let receipts = own.filter_map(|(n, _)| Some((n, trace.message_received_by(n)?)));
        let alike = receipts.filter(|(_, message)| deciding.is_none_or(|kind| kind == message.style.kind));
        alike.take(RECEIPTS_MAX).flat_map(|(n, message)| [message.sent_by, n]).chain(since).collect()
    }

    /// Iterates over a node's events before event `before`, latest first.
    fn earlier_events(&self, node: NodeId, before: u64) -> impl Iterator<Item = (u64, &EventRecord)> {
        let earlier = (1..before).rev().map_while(|n| Some((n, self.trace().event(n)?)));
        earlier.filter(move |(_, record)| record.node == node)
    }

    /// Returns the last event before `before` that changed the node's role or term, if any.
    fn last_role_change(&self, node: NodeId, before: u64) -> Option<u64> {
        let mut own = self.earlier_events(node, before);
        let (mut since, last) = own.next()?;
        for (n, record) in own {
            if record.glyph != last.glyph {
                return Some(since);
            }
            since = n;
        }
        None
    }
}
