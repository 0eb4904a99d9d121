//! What the picture shows about recent requests, after the nodes themselves have forgotten them.

use super::cassandra::OpKind;
use super::coordinator::RequestKind;
use super::{Config, Quorum};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, NodeState, Operation, SortedMap};
use std::rc::Rc;

/// A client's latest request.
#[derive(Clone, Copy, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is a separate fact about the request")]
pub struct Progress {
    pub is_write: bool,
    /// The replies that counted towards the quorum, up to the moment when the coordinator answered.
    pub replies: u64,
    /// The replicas that sent them, except perhaps the last.
    pub senders: Tally,
    /// R or W when the request began.
    pub needed: u64,
    /// N when the request began.
    pub replicas: u64,
    pub is_stale: bool,
    /// Whether a stale read has missed only a concurrent write.
    pub is_incomplete: bool,
    is_answered: bool,
}

#[derive(Clone, Debug)]
pub struct Activity {
    /// The two keys that clients have used most recently, latest first.
    pub keys: [Rc<str>; 2],
    pub requests: SortedMap<NodeId, Progress>,
}

impl Default for Activity {
    /// Starts with the keys of the random workload.
    fn default() -> Self {
        Activity { keys: ["x".into(), "y".into()], requests: SortedMap::default() }
    }
}

impl Activity {
    pub(super) fn on_begin(&mut self, operation: &Operation, config: &Config) {
        if *self.keys[0] != *operation.key {
            self.keys.swap(0, 1);
        }
        if *self.keys[0] != *operation.key {
            self.keys[0] = operation.key.as_str().into();
        }
        let is_write = operation.f == "write";
        let needed = config.smallest_quorum(if is_write { OpKind::Write } else { OpKind::Read });
        let progress = Progress {
            is_write,
            needed,
            replicas: config.replica_count().max(needed),
            ..Progress::default()
        };
        self.requests.insert(operation.client, progress);
    }

    /// Counts the replies that a coordinator has collected for the clients that are waiting for it.
    pub(super) fn watch(&mut self, node: NodeId, nodes: &[NodeState<Quorum>], config: &Config) {
        let Some(Quorum::Replica(coordinator)) = &nodes[node.index()].state else { return };
        for open in &coordinator.open {
            let Some(progress) = self.requests.get_mut(&open.origin.client) else { continue };
            let Some(Quorum::Client(client)) = &nodes[open.origin.client.index()].state else { continue };
            // The read that comes before a write doesn't count towards W.
            let is_same_kind = progress.is_write == matches!(open.work, RequestKind::Write(_));
            if is_same_kind && !progress.is_answered && client.outstanding_for(open.origin).is_some() {
                progress.senders = open.counted(node, config);
                progress.replies = progress.senders.count();
                if config.has_local_quorums() {
                    progress.needed = open.requirement(node, config).size;
                }
                progress.is_answered = open.told;
            }
        }
    }

    /// A coordinator forgets a request as soon as the last replica replies, so `watch` can miss that reply.
    pub(super) fn on_success(&mut self, client: NodeId, is_stale: bool) {
        if let Some(progress) = self.requests.get_mut(&client) {
            progress.replies = progress.replies.max(progress.needed);
            progress.is_stale = is_stale;
        }
    }
}
