//! A replica of the lock service, which records its grants on disk. The rules for granting are in `lease`.

use super::message::{Message, WorkerLife};
use super::{Context, Disk};
use netsplit_sim::{Micros, NodeId, ran};
use serde::Serialize;

/// A replica's record of a lease that it has granted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Granted {
    pub holder: WorkerLife,
    /// The lease's fencing token.
    pub token: u64,
    /// When the lease was granted, in µs on this replica's clock.
    pub since: Micros,
    /// When the lease expires, in µs on this replica's clock.
    pub until: Micros,
}

/// A replica's persistent state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Grants {
    /// The highest token that this replica has granted.
    pub highest: u64,
    /// The most recently granted lease, unless it has been released.
    pub lease: Option<Granted>,
    /// Holders that haven't released their lease cleanly, with their tokens.
    pub doubtful: Vec<(WorkerLife, u64)>,
}

/// Handles a worker's request to acquire or release the lease.
pub(super) fn on_message(from: NodeId, message: &Message, cx: &mut Context) {
    let Disk::Replica(grants) = cx.disk else { return };
    match *message {
        Message::Acquire { token, boot, length } => {
            let highest = grants.highest;
            let answer = grants.on_acquire(WorkerLife { worker: from, boot }, token, cx.now, length);
            ran!(cx, "on-acquire", token);
            ran!(cx, "check-acquire", highest);
            match answer {
                Message::Refuse { holder, .. } => ran!(cx, "refuse", holder),
                _ => ran!(cx, if token > highest { "grant" } else { "regrant" }),
            }
            cx.send(from, answer);
        }
        Message::Release { boot, token, clean } => {
            grants.on_release(WorkerLife { worker: from, boot }, token, clean);
            ran!(cx, "on-release", token);
        }
        _ => {}
    }
}
