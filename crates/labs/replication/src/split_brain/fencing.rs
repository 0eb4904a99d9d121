//! Fencing tokens (Kleppmann 2016). The lock service gives every lease a higher token than the last one.
//! Workers send their token with each request, and the storage rejects requests whose token is too old.
//!
//! `Grants::on_acquire` (in `lease`) ensures that tokens increase, `Worker::send` (in `job`) includes them,
//! and the storage checks them here.

use super::Context;
use super::storage::Account;
use super::worker::Worker;
use netsplit_sim::{NodeId, ran};
use serde::Serialize;

/// Identifies a lease. The holder is included because, without the majority rule, two workers can get the
/// same token.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct FencingToken {
    /// The token's number, which increases with each lease.
    pub token: u64,
    pub holder: NodeId,
}

impl FencingToken {
    /// Returns whether this token is acceptable after `newest`: it must be higher, or belong to the same
    /// lease.
    pub fn follows(self, newest: Option<FencingToken>) -> bool {
        newest.is_none_or(|newest| self.token > newest.token || self == newest)
    }
}

impl Account {
    /// If a request with the token `right` must be rejected, returns the newest token that the storage has
    /// seen. Otherwise, returns `None`.
    pub(super) fn rejects(&self, right: FencingToken, fencing: bool) -> Option<FencingToken> {
        self.newest.filter(|_| fencing && !right.follows(self.newest))
    }

    /// Records the newest token seen. Reads count too: otherwise, an old leader could still write after a new
    /// leader's read, and the new leader would then overwrite that write.
    pub(super) fn remember_token(&mut self, right: FencingToken) {
        if right.follows(self.newest) {
            self.newest = Some(right);
        }
    }
}

impl Worker {
    /// Handles a rejection by giving up the lease. The storage has seen a newer token, so another worker has
    /// taken over.
    pub(super) fn on_reject(&mut self, newest: u64, cx: &mut Context) {
        ran!(cx, "on-reject");
        self.job = None;
        self.highest = self.highest.max(newest);
        self.release(cx);
        self.schedule_next_request(cx);
    }
}
