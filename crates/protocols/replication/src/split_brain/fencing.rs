//! Fencing tokens (Kleppmann 2016). The lock service gives every lease a higher token than the last one. Workers send
//! it with each request, and the storage rejects a token that is too old.
//!
//! `Grants::on_acquire` (in `lease`) ensures that tokens grow, `Worker::send` (in `job`) includes them, and the
//! storage checks them here.

use super::Context;
use super::storage::Account;
use super::worker::Worker;
use netsplit_sim::NodeId;
use serde::Serialize;

/// Identifies a lease. Without the majority rule, two workers can have the same token, so it includes the holder.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct FencingToken {
    /// The token.
    pub token: u64,
    /// The worker that holds the lease.
    pub holder: NodeId,
}

impl FencingToken {
    /// Whether this one may follow `newest`.
    pub fn follows(self, newest: Option<FencingToken>) -> bool {
        newest.is_none_or(|newest| self.token > newest.token || self == newest)
    }
}

impl Account {
    /// The newer lease that the storage has already seen, if a request under this lease must be rejected.
    pub(super) fn rejects(&self, right: FencingToken, fencing: bool) -> Option<FencingToken> {
        self.newest.filter(|_| fencing && !right.follows(self.newest))
    }

    /// Remembers the newest token seen. Reads count, too: otherwise an older leader could still write after a newer one
    /// has read, and the newer one would overwrite that write.
    pub(super) fn remember_token(&mut self, right: FencingToken) {
        if right.follows(self.newest) {
            self.newest = Some(right);
        }
    }
}

impl Worker {
    /// The storage has seen a newer token, so another worker has taken over, and this one gives up its lease.
    pub(super) fn on_reject(&mut self, newest: u64, cx: &mut Context) {
        self.job = None;
        self.highest = self.highest.max(newest);
        self.release(cx);
        self.schedule_next_request(cx);
    }
}
