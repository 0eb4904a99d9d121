//! Leadership transfer (dissertation, §3.10).

use super::message::Message;
use super::server::{LeaderState, Role, Server};
use super::{Context, Timer, story};
use netsplit_sim::{NodeId, narrate};
use serde::Serialize;

/// A leader that hands over.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct LeadershipTransfer {
    /// Who is to lead.
    pub target: NodeId,
    /// Whether it has been told to stand.
    pub told: bool,
}

impl Server {
    /// Somebody wants another server to lead: `to`, or the most up-to-date follower.
    pub fn on_transfer_command(&mut self, to: Option<NodeId>, cx: &mut Context) {
        let Role::Leader(leader) = &mut self.role else {
            return narrate!(cx, story::CANNOT_HAND_OVER);
        };
        let mut others = Server::other_members(cx);
        let target = match to {
            Some(named) => others.find(|other| *other == named),
            None => most_up_to_date(leader, others),
        };
        let Some(target) = target.filter(|_| leader.transfer.is_none() && leader.change.is_none()) else {
            return narrate!(cx, story::NO_TRANSFER, to);
        };
        // Step 1: no more requests, or the target would never catch up.
        leader.transfer = Some(LeadershipTransfer { target, told: false });
        narrate!(cx, story::TRANSFERS, target);
        cx.set_timer(Timer::Transfer, cx.config.timeout_max);
        // Step 2: the target must have everything, or the others won't vote for it.
        self.broadcast_append_entries(cx);
        self.send_timeout_now_if_caught_up(cx);
    }

    /// Step 3: once the target's log is the leader's, it is told to start an election immediately.
    pub(super) fn send_timeout_now_if_caught_up(&mut self, cx: &mut Context) {
        let Role::Leader(LeaderState { transfer: Some(transfer), peers, reads, .. }) = &mut self.role else {
            return;
        };
        let target = transfer.target;
        if transfer.told || peers[target.index()].match_index < cx.disk.log.last_index() {
            return;
        }
        transfer.told = true;
        // From now on the target may be elected at any moment, as late as this message may arrive.
        reads.give_up_lease();
        let (me, term) = (cx.me, cx.disk.current_term);
        narrate!(cx, story::SENDS_TIMEOUT_NOW, target);
        cx.send(target, Message::TimeoutNow { term, leader_id: me });
    }

    /// The target starts an election as if its timer had fired, with the leader's permission to depose it.
    pub(super) fn on_timeout_now(&mut self, term: u64, from: NodeId, cx: &mut Context) {
        if term < cx.disk.current_term || matches!(self.role, Role::Leader(_)) || !self.can_start_election(cx)
        {
            return;
        }
        narrate!(cx, story::TAKES_OVER, from, term + 1);
        self.start_election(true, cx);
    }

    /// The target may have crashed: after an election timeout the old leader goes on and takes requests again.
    pub(super) fn on_transfer_timeout(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(transfer) = leader.transfer.take() else { return };
        narrate!(cx, story::TRANSFER_ABORTED, transfer.target);
    }
}

/// The server with the longest log that is known to be the leader's; of several, the one that answered last.
fn most_up_to_date(leader: &LeaderState, others: impl Iterator<Item = NodeId>) -> Option<NodeId> {
    let known = |server: &NodeId| {
        let peer = &leader.peers[server.index()];
        (peer.match_index, peer.answered)
    };
    others.max_by_key(known)
}
