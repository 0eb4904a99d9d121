//! The events that led to another one.

use super::Player;
use netsplit_sim::{EventRecord, NodeId};

/// The causes of a violation are followed on this many nodes besides the one where it happened.
const OTHER_NODES_MAX: usize = 2;
/// How many of the messages that led a node to its role are replayed.
const RECEIPTS_MAX: usize = 3;

impl Player {
    /// The causes of an event, first cause first, the event itself last: at most `most` events, back to the last
    /// thing done from outside or to a start.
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

    /// The same, but if the event violates a program's property, also how the other nodes involved got their roles. Two
    /// leaders usually know nothing of each other, so neither is among the other's causes.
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

    /// Where no safety property is violated, each of a branch's violations is a missed deadline.
    fn is_last_before_missed_deadline(&self, event: u64) -> bool {
        let here = self.missed_deadline().map(|_| self.current_instant());
        let is_safe = self.current_branch().head.violation_count() == 0;
        let mut deadlines = self.current_branch().violations.iter().filter(|_| is_safe).chain(&here);
        deadlines.any(|when| when.events == event)
    }

    /// An event, after the latest ones before it that the story mentions. No chain of messages leads to a lack of progress.
    fn latest_story_events(&self, event: u64, most: usize) -> Vec<u64> {
        let told = self.trace().story_lines(0..usize::MAX).rev().filter_map(|(_, line)| line.event);
        let mut events: Vec<u64> =
            [event].into_iter().chain(told.filter(|n| *n < event).take(most)).collect();
        events.dedup();
        events.reverse();
        events
    }

    /// How the node of an event got the role and term that it had until then, and the latest messages that it has received
    /// since, each with the event that sent it. If the event is itself a receipt, only messages of its type count. For a new
    /// leader, these are the start of its election and its votes. A chain of messages leads through only one of them.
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

    /// A node's events before this one, the latest first.
    fn earlier_events(&self, node: NodeId, before: u64) -> impl Iterator<Item = (u64, &EventRecord)> {
        let earlier = (1..before).rev().map_while(|n| Some((n, self.trace().event(n)?)));
        earlier.filter(move |(_, record)| record.node == node)
    }

    /// The event before `before` that gave a node its role and term, if they have ever changed.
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
