//! Recovery from message loss, as in *Practical Byzantine Fault Tolerance and Proactive Recovery*, 2002. A
//! replica that is missing messages reports its progress, and the others resend what it needs. The 1999 paper
//! assumes that lost messages are retransmitted (§3), but doesn't say how.

use super::byzantine::ran_unless;
use super::message::{Message, Phase, State, Status};
use super::replica::Replica;
use super::{Context, Timer};
use netsplit_sim::{NodeId, ran};
use std::rc::Rc;

impl Replica {
    /// Keeps the status timer running for as long as the replica might be missing messages.
    pub(super) fn update_status_timer(&mut self, cx: &mut Context) {
        let lacks = !self.early.is_empty() || lacks_something(cx);
        if lacks && !self.asking {
            cx.set_timer(Timer::Status, cx.config.resend);
        } else if !lacks && self.asking {
            cx.cancel_timer(Timer::Status);
        }
        self.asking = lacks;
    }

    /// Resets the status timer after the replica has made progress, so that the wait for any missing message
    /// starts again.
    pub(super) fn restart_status_timer(&mut self, cx: &mut Context) {
        self.asking = false;
        cx.cancel_timer(Timer::Status);
    }

    /// Multicasts a STATUS. Also resends this replica's VIEW-CHANGE, or forwards its waiting requests to the
    /// primary, in case those were lost.
    pub(super) fn on_status_timeout(&mut self, cx: &mut Context) {
        self.asking = false;
        let v = cx.disk.view;
        let changing = cx.disk.changing;
        let status = Status { v, changing, h: cx.disk.low_water_mark(), executed: cx.disk.last_executed };
        ran_unless!(SILENT, cx, "status", v, status.executed);
        Replica::multicast(&Message::Status(status), cx);
        if let Some(view_change) = self.view_changes.get(&(v, cx.me)).cloned() {
            ran_unless!(SILENT, cx, "resend-view-change");
            Replica::multicast(&Message::ViewChange(view_change), cx);
        }
        let primary = cx.config.primary(v);
        if primary != cx.me && !changing {
            let waiting: Vec<_> = cx.disk.waiting().map(|(_, request)| request.clone()).collect();
            for request in waiting {
                ran_unless!(SILENT, cx, "resend-request");
                Replica::send(primary, Message::Request(request), cx);
            }
        }
    }

    /// Answers a STATUS by resending whatever its sender is missing: state, CHECKPOINTs, the NEW-VIEW or
    /// votes.
    pub(super) fn on_status(from: NodeId, status: Status, cx: &mut Context) {
        ran!(cx, "on-status", status.v, status.executed);
        let v = cx.disk.view;
        let changing = cx.disk.changing;
        let h = cx.disk.low_water_mark();
        if let Some(service) = cx.disk.states.get(&h).filter(|_| status.h.min(status.executed) < h).cloned() {
            let state = State { stable: cx.disk.stable.clone(), service, applied: cx.disk.applied.clone() };
            ran_unless!(SILENT, cx, "send-state", h);
            Replica::send(from, Message::State(Rc::new(state)), cx);
        }
        let own = cx.disk.checkpoints.iter().filter(|checkpoint| checkpoint.author() == cx.me);
        for checkpoint in own.filter(|checkpoint| checkpoint.n > status.h).cloned().collect::<Vec<_>>() {
            ran_unless!(SILENT, cx, "resend-checkpoint");
            Replica::send(from, Message::Checkpoint(checkpoint), cx);
        }
        if !changing && (status.v, !status.changing) < (v, true) {
            if let Some(new_view) = cx.disk.new_view.clone() {
                ran_unless!(SILENT, cx, "resend-new-view");
                Replica::send(from, Message::NewView(new_view), cx);
            }
        } else if !status.changing {
            Replica::send_votes(from, status, cx);
        }
    }

    /// Resends the PRE-PREPAREs and this replica's own votes from the view that `to` is in, for the sequence
    /// numbers that `to` hasn't executed. A replica does this even after leaving that view, because the
    /// others might still need its votes.
    fn send_votes(to: NodeId, status: Status, cx: &mut Context) {
        let entries = cx.disk.log.iter().filter(|(n, _)| *n > status.executed);
        let votes = entries.flat_map(|(_, entry)| {
            let own =
                entry.votes.iter().filter(|vote| vote.author() == cx.me && vote.phase != Phase::PrePrepare);
            entry.pre_prepare().into_iter().chain(own).filter(|vote| vote.v == status.v).cloned()
        });
        for vote in votes.collect::<Vec<_>>() {
            let request = cx.disk.requests.get(&vote.d).cloned();
            let message = match vote.phase {
                Phase::PrePrepare => Message::PrePrepare(vote, request),
                Phase::Prepare | Phase::Commit => Message::Vote(vote),
            };
            ran_unless!(SILENT | OTHER_DIGEST, cx, "resend-vote");
            Replica::send(to, message, cx);
        }
    }
}

/// Returns whether the replica is waiting for messages that the others might already have sent.
fn lacks_something(cx: &Context) -> bool {
    let disk = &*cx.disk;
    let proposed = disk.log.iter().any(|(n, entry)| *n > disk.last_executed && entry.pre_prepare().is_some());
    let unstable = disk.states.iter().any(|(n, _)| *n > disk.low_water_mark());
    disk.changing
        || proposed
        || unstable
        || disk.last_executed < disk.low_water_mark()
        || disk.waiting().next().is_some()
}
