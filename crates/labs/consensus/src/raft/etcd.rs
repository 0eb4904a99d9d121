//! What etcd 3.5 does differently from the dissertation. `product.md` has its default settings.
//!
//! Sources: etcd's documents *Runtime reconfiguration* and *Learner design*, and the recordings of real servers in
//! `tests/real-servers`.

use super::configuration::Configuration;
use super::membership::MembershipRequest;
use super::message::Message;
use super::parameters::Product;
use super::reads::ReadMode;
use super::server::{LeaderState, Server};
use super::{Config, Context, story};
use netsplit_kit::client::Answer;
use netsplit_kit::kv::{Op, RequestId};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{NodeId, narrate};

fn applies(config: &Config) -> bool {
    config.like == Product::Etcd
}

/// Returns whether a change takes effect without waiting for new members to catch up. In etcd, it's up to the
/// operator to add a server as a learner first.
pub(super) fn skips_catch_up(wanted: MembershipRequest, cx: &Context) -> bool {
    let learners = cx.disk.configurations.latest().learners;
    applies(cx.config) && matches!(wanted, MembershipRequest::Add(server) if !learners.contains(server))
}

/// Returns whether this server answers `op` from its own data, whatever its role. etcd calls such a read
/// *serializable*.
pub(super) fn is_serializable_read(op: &Op, cx: &Context) -> bool {
    applies(cx.config)
        && cx.config.reads == ReadMode::Local
        && op.value.is_none()
        && cx.disk.configurations.latest().replicas().contains(cx.me)
        && !has_lost_its_data(cx)
}

/// Returns whether this server is a learner, which refuses requests instead of passing them on to the leader.
pub(super) fn refuses_requests(cx: &Context) -> bool {
    applies(cx.config) && cx.disk.configurations.latest().learners.contains(cx.me)
}

/// Returns whether this server was wiped, and hasn't been added to the cluster again since.
pub(super) fn has_lost_its_data(cx: &Context) -> bool {
    applies(cx.config) && cx.disk.was_wiped
}

/// A member that has lost its data exits as soon as a peer treats it as the member that it used to be. It can only
/// come back as a new member, to which the leader sends the log from the start. Returns whether it exits.
pub(super) fn exit_if_data_is_missed(from: NodeId, message: &Message, cx: &mut Context) -> bool {
    if !has_lost_its_data(cx) {
        return false;
    }
    let is_new_member = match message {
        Message::ClientRequest { .. } | Message::ClientReply { .. } => return false,
        Message::AppendEntries(append) => append.prev_log_index == 0,
        Message::InstallSnapshot(_) => true,
        _ => false,
    };
    if is_new_member {
        cx.disk.was_wiped = false;
    } else {
        narrate!(cx, story::EXITS, from);
        cx.exit();
    }
    !is_new_member
}

/// Hands the leader's reply to the client whose request this server has forwarded.
pub(super) fn pass_reply_on(origin: RequestId, answer: Answer, cx: &mut Context) {
    cx.send(origin.client, Message::ClientReply { origin, answer });
}

impl Server {
    /// Returns the leader to which this follower forwards a request. It does so only for a request that comes straight
    /// from its client, so that none goes round in circles.
    pub(super) fn forwards_to(&self, from: NodeId, client: NodeId, cx: &Context) -> Option<NodeId> {
        self.leader_id.filter(|_| applies(cx.config) && from == client)
    }

    pub(super) fn note_forwarder(&mut self, from: NodeId, client: NodeId) {
        if from == client {
            self.forwarders.remove(&client);
        } else {
            self.forwarders.insert(client, from);
        }
    }

    pub(super) fn store_applied_entries(&self, cx: &mut Context) {
        if applies(cx.config) {
            cx.disk.applied = self.last_applied;
        }
    }

    /// A member restarts with the data that it had, so it can serve reads before it hears from a leader.
    pub(super) fn restore_applied_entries(&mut self, cx: &mut Context) {
        let applied = cx.disk.applied.min(cx.disk.log.last_index());
        if applied > self.commit_index {
            self.commit_index = applied;
            self.apply_committed(cx);
        }
    }
}

impl LeaderState {
    /// Returns whether to refuse a change that would put the quorum at risk (`--strict-reconfig-check`).
    pub(super) fn refuses_risky_change(&self, wanted: MembershipRequest, cx: &mut Context) -> bool {
        if !cx.config.strict_reconfig_check {
            return false;
        }
        let members = cx.disk.configurations.latest().members;
        let connected = members.iter().filter(|it| self.is_connected_to(*it, cx));
        let connected = connected.fold(Tally::default(), Tally::with);
        let is_risky = match wanted {
            MembershipRequest::Add(_) | MembershipRequest::AddLearner(_) => connected != members,
            // Removing a member that is down never makes things worse.
            MembershipRequest::Remove(server) => {
                let rest = Configuration::from_members(members.without(server));
                connected.contains(server) && !rest.is_majority(connected)
            }
            MembershipRequest::Promote(_) | MembershipRequest::Members(_) => false,
        };
        if is_risky {
            narrate!(cx, story::TOO_RISKY, connected.count(), members.count());
        }
        is_risky
    }

    /// Returns whether a learner is close enough to this leader to be promoted: it must have nine tenths of the log.
    pub(super) fn is_ready_to_vote(&self, learner: NodeId, cx: &Context) -> bool {
        10 * self.peers[learner.index()].match_index >= 9 * cx.disk.log.last_index()
    }

    fn is_connected_to(&self, server: NodeId, cx: &Context) -> bool {
        let peer = &self.peers[server.index()];
        // A new leader starts every follower's timeout afresh, although it might never have heard from it.
        let has_replied = peer.match_index > 0 || cx.disk.log.last_index() == 0;
        server == cx.me || has_replied && cx.now.saturating_sub(peer.answered) <= cx.config.timeout_max
    }
}
