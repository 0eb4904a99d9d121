//! A replica of the lock service: it records its grants on disk; the rules are in `lease`.

use super::message::{Message, WorkerLife};
use super::{Context, Disk};
use netsplit_sim::{Micros, NodeId};
use serde::Serialize;

/// A lease as this replica has granted it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Granted {
    /// The worker that it was granted to.
    pub holder: WorkerLife,
    /// Its fencing token.
    pub token: u64,
    /// When, by this replica's clock, µs.
    pub since: Micros,
    /// Until when, by this replica's clock, µs.
    pub until: Micros,
}

/// What a replica knows.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Grants {
    /// The highest token that it has granted.
    pub highest: u64,
    /// The lease that it granted last, unless that has been released.
    pub lease: Option<Granted>,
    /// Holders that haven't released their lease cleanly, with their tokens.
    pub doubtful: Vec<(WorkerLife, u64)>,
}

/// A message has arrived.
pub(super) fn on_message(from: NodeId, message: &Message, cx: &mut Context) {
    let Disk::Replica(grants) = cx.disk else { return };
    match *message {
        Message::Acquire { token, boot, length } => {
            let answer = grants.on_acquire(WorkerLife { worker: from, boot }, token, cx.now, length);
            cx.send(from, answer);
        }
        Message::Release { boot, token, clean } => {
            grants.on_release(WorkerLife { worker: from, boot }, token, clean);
        }
        _ => {}
    }
}
