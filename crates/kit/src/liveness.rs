//! Liveness of a service with a leader: there is one, and clients get their replies.
//!
//! An election or an open request is normal at any moment, so what counts is how long they last.

use super::quorum::Tally;
use netsplit_sim::{MS, Micros, MonitorContext, NodeId, Protocol, SortedMap};
use netsplit_text::msg;

/// How long the servers can be without a leader, or a client without its reply, once the faults are over.
pub const DEADLINE: Micros = 5_000 * MS;

/// The property, for a lab's table.
pub const ABOUT: &str = msg!(
    "Once the faults are over, a leader is eventually elected, and every waiting client gets its reply."
);

/// Whether the deadline leaves time for eight elections and two retries. With longer timeouts, missing it means nothing.
pub fn fits_deadline(election_timeout: Micros, client_timeout: Micros) -> bool {
    8 * election_timeout + 2 * client_timeout <= DEADLINE
}

/// Who is being waited for, and since when.
#[derive(Clone, Debug, Default)]
pub struct LivenessMonitor {
    leaders: Tally,
    /// When a server was last seen to lead.
    last_led: Micros,
    /// When each waiting client first sent its request.
    requests: SortedMap<NodeId, Micros>,
}

impl LivenessMonitor {
    /// Takes in an event at a server, which `leads` after it or doesn't.
    pub fn observe_server<P: Protocol>(&mut self, seen: &MonitorContext<P>, leads: bool) {
        if self.leaders.contains(seen.node) {
            self.last_led = seen.when.at;
        }
        self.leaders = if leads { self.leaders.with(seen.node) } else { self.leaders.without(seen.node) };
    }

    /// Takes in an event at a client that sends one request at a time.
    pub fn observe_client<P: Protocol>(&mut self, seen: &MonitorContext<P>) {
        let operations = &seen.operations;
        if (operations.first_new_operation as usize) < operations.history.len() {
            self.requests.insert(seen.node, seen.when.at);
        } else if !operations.ended.is_empty() || seen.nodes[seen.node.index()].state.is_none() {
            self.requests.remove(&seen.node);
        }
    }

    /// When the longest wait began, for a leader or for a reply.
    pub fn waiting_since(&self) -> Option<Micros> {
        let leaderless = (self.leaders.count() == 0).then_some(self.last_led);
        self.requests.iter().map(|(_, sent)| *sent).chain(leaderless).min()
    }
}
