//! What makes up for lost messages (*Practical Byzantine Fault Tolerance and Proactive Recovery*, 2002): a replica that
//! lacks something says how far it is, and the others send it again what it needs. The paper of 1999 assumes that lost
//! messages are repeated (§3), but not how.

use super::message::{Message, Phase, State, Status};
use super::replica::Replica;
use super::{Context, Timer};
use netsplit_sim::NodeId;
use std::rc::Rc;

impl Replica {
    /// Sets the timer while it lacks something.
    pub(super) fn update_status_timer(&mut self, cx: &mut Context) {
        let lacks = !self.early.is_empty() || lacks_something(cx);
        if lacks && !self.asking {
            cx.set_timer(Timer::Status, cx.config.resend);
        } else if !lacks && self.asking {
            cx.cancel_timer(Timer::Status);
        }
        self.asking = lacks;
    }

    /// It has got on: what it lacks now, it has not lacked for long.
    pub(super) fn restart_status_timer(&mut self, cx: &mut Context) {
        self.asking = false;
        cx.cancel_timer(Timer::Status);
    }

    /// It still lacks something. If that is a view, others may have missed that it wants one.
    pub(super) fn on_status_timeout(&mut self, cx: &mut Context) {
        self.asking = false;
        let (v, changing) = (cx.disk.view, cx.disk.changing);
        let status = Status { v, changing, h: cx.disk.low_water_mark(), executed: cx.disk.last_executed };
        Replica::multicast(&Message::Status(status), cx);
        if let Some(view_change) = self.view_changes.get(&(v, cx.me)).cloned() {
            Replica::multicast(&Message::ViewChange(view_change), cx);
        }
        let primary = cx.config.primary(v);
        if primary != cx.me && !changing {
            let waiting: Vec<_> = cx.disk.waiting().map(|(_, request)| request.clone()).collect();
            for request in waiting {
                Replica::send(primary, Message::Request(request), cx);
            }
        }
    }

    /// Another replica lacks something.
    pub(super) fn on_status(from: NodeId, status: Status, cx: &mut Context) {
        let (v, changing, h) = (cx.disk.view, cx.disk.changing, cx.disk.low_water_mark());
        if let Some(service) = cx.disk.states.get(&h).filter(|_| status.h.min(status.executed) < h).cloned() {
            let state = State { stable: cx.disk.stable.clone(), service };
            Replica::send(from, Message::State(Rc::new(state)), cx);
        }
        let own = cx.disk.checkpoints.iter().filter(|checkpoint| checkpoint.author() == cx.me);
        for checkpoint in own.filter(|checkpoint| checkpoint.n > status.h).cloned().collect::<Vec<_>>() {
            Replica::send(from, Message::Checkpoint(checkpoint), cx);
        }
        if !changing && (status.v, !status.changing) < (v, true) {
            if let Some(new_view) = cx.disk.new_view.clone() {
                Replica::send(from, Message::NewView(new_view), cx);
            }
        } else if !status.changing {
            Replica::send_votes(from, status, cx);
        }
    }

    /// Sends again what it has said in that replica's view of numbers that it has not executed, and what the primary has.
    /// So does one that has left the view: the others may still need its votes.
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
            Replica::send(to, message, cx);
        }
    }
}

/// Whether it waits for something that others may have sent already.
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
