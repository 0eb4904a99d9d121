//! Liveness for a leader-based service: a leader gets elected, and clients get their replies.
//!
//! An election or a pending request is normal at any given moment, so the monitor measures how long each
//! lasts.

use super::quorum::Tally;
use netsplit_sim::{MS, Micros, MonitorContext, NodeId, Protocol, SortedMap, StoryLine, Value};
use netsplit_text::msg;

netsplit_sim::story! {
    NO_LEADER "kit.no-leader" "No server has been the leader since {0}.";
    UNANSWERED "kit.unanswered" "{0} is still waiting for the reply to a request sent at {1}.";
}

/// Once the faults are over, how long the servers may go without a leader, or a client without its reply.
pub const DEADLINE: Micros = 5_000 * MS;

/// The description of liveness in a lab's table of properties.
pub const ABOUT: &str = msg!(
    "Once the faults are over, a leader is eventually elected, and every waiting client gets its reply."
);

/// Returns whether the deadline leaves time for eight elections and two retries. If it doesn't, a missed
/// deadline proves nothing.
pub fn fits_deadline(election_timeout: Micros, client_timeout: Micros) -> bool {
    8 * election_timeout + 2 * client_timeout <= DEADLINE
}

/// Tracks how long the servers have been without a leader, and how long each client has been waiting.
#[derive(Clone, Debug, Default)]
pub struct LivenessMonitor {
    leaders: Tally,
    /// The last time at which a server was observed to be the leader.
    last_led: Micros,
    /// When each waiting client first sent its request.
    requests: SortedMap<NodeId, Micros>,
}

impl LivenessMonitor {
    /// Records an event at a server. `leads` is whether the server is a leader after the event.
    pub fn observe_server<P: Protocol>(&mut self, seen: &MonitorContext<P>, leads: bool) {
        if self.leaders.contains(seen.node) {
            self.last_led = seen.when.at;
        }
        self.leaders = if leads { self.leaders.with(seen.node) } else { self.leaders.without(seen.node) };
    }

    /// Records an event at a client that sends one request at a time.
    pub fn observe_client<P: Protocol>(&mut self, seen: &MonitorContext<P>) {
        let operations = &seen.operations;
        if (operations.first_new_operation as usize) < operations.history.len() {
            self.requests.insert(seen.node, seen.when.at);
        } else if !operations.ended.is_empty() || seen.nodes[seen.node.index()].state.is_none() {
            self.requests.remove(&seen.node);
        }
    }

    /// Returns the start time of the longest current wait for a leader or a reply.
    pub fn waiting_since(&self) -> Option<Micros> {
        let leaderless = (self.leaders.count() == 0).then_some(self.last_led);
        self.requests.iter().map(|(_, sent)| *sent).chain(leaderless).min()
    }

    /// Describes the longest current wait.
    pub fn describe_wait(&self) -> Option<StoryLine> {
        let since = self.waiting_since()?;
        Some(match self.requests.iter().find(|(_, sent)| *sent == since) {
            Some((client, _)) => UNANSWERED.fill_placeholders([(*client).into(), Value::Time(since)]),
            None => NO_LEADER.fill_placeholders([Value::Time(since)]),
        })
    }
}
