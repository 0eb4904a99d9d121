//! Cluster membership changes (dissertation, ch. 4): one server at a time (§4.1), or by joint consensus
//! (§4.3).

use super::configuration::Configuration;
use super::disk::LogCommand;
use super::server::{LeaderState, Role, Server};
use super::{Context, etcd, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Micros, NodeId, narrate, ran};
use serde::Serialize;

/// The number of rounds used to bring a new server up to date.
const ROUNDS: u64 = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MembershipRequest {
    Add(NodeId),
    Remove(NodeId),
    /// Replace the members with exactly this set.
    Members(Tally),
    AddLearner(NodeId),
    /// Make a learner a member.
    Promote(NodeId),
}

impl MembershipRequest {
    /// Returns the members and the learners that `current` would have after this change.
    fn result(self, current: Configuration) -> (Tally, Tally) {
        let Configuration { members, learners, .. } = current;
        match self {
            MembershipRequest::Promote(server) if !learners.contains(server) => (members, learners),
            MembershipRequest::Add(server) | MembershipRequest::Promote(server) => {
                (members.with(server), learners.without(server))
            }
            MembershipRequest::Remove(server) => (members.without(server), learners.without(server)),
            MembershipRequest::Members(members) => (members, learners.except(members)),
            MembershipRequest::AddLearner(server) => (members, learners.with(server).except(members)),
        }
    }
}

/// A membership change that the leader has accepted but not yet appended to its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct PendingMembershipChange {
    /// The members after the change.
    pub members: Tally,
    /// The learners after the change.
    pub learners: Tally,
    /// Whether the change uses joint consensus.
    pub joint: bool,
    /// The new servers' progress in catching up, or `None` if no server needs to catch up.
    pub catch_up: Option<NewServerCatchUp>,
}

/// The progress of new servers, which receive the log before they count towards a majority (§4.2.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct NewServerCatchUp {
    /// The servers that are being added.
    pub servers: Tally,
    /// The new servers that have replied so far.
    pub heard: Tally,
    /// The current round, counted from 1. Each round replicates all entries that the leader had when the
    /// round started.
    pub round: u64,
    /// The leader's last log index when the round started.
    pub end: u64,
    /// When the round started, on the leader's clock.
    pub began: Micros,
}

impl Server {
    /// Handles the user's request to change the members. Only the leader can change them, and it can make
    /// only one change at a time.
    pub fn on_reconfigure(&mut self, wanted: MembershipRequest, cx: &mut Context) {
        let current = cx.disk.configurations.latest();
        let Role::Leader(leader) = &mut self.role else {
            return narrate!(cx, story::CANNOT_CHANGE);
        };
        if leader.change.is_some() || leader.transfer.is_some() || current.next.is_some() {
            return narrate!(cx, story::BUSY_CHANGING);
        }
        let (members, learners) = wanted.result(current);
        if (members, learners) == (current.members, current.learners) || members.is_empty() {
            return narrate!(cx, story::NO_CHANGE, members);
        }
        if leader.refuses_risky_change(wanted, cx) {
            return;
        }
        if let MembershipRequest::Promote(learner) = wanted
            && !leader.is_ready_to_vote(learner, cx)
        {
            return narrate!(cx, story::LEARNER_BEHIND, learner);
        }
        if members != current.members {
            ran!(cx, "change", members => story::CHANGES_MEMBERS, members);
        }
        let joint = matches!(wanted, MembershipRequest::Members(_)) && cx.config.joint_consensus;
        leader.replicate_from_start(members.union(learners).except(current.replicas()), cx);
        let new = members.except(current.members);
        let waits = !matches!(wanted, MembershipRequest::Promote(_)) && !etcd::skips_catch_up(wanted, cx);
        let catch_up = (waits && !new.is_empty()).then(|| NewServerCatchUp::begin(new, cx));
        leader.change = Some(PendingMembershipChange { members, learners, joint, catch_up });
        match catch_up {
            Some(_) => self.broadcast_append_entries(cx),
            None => self.try_append_membership_change(cx),
        }
    }

    /// Advances the process of bringing new servers up to date (§4.2.1). Each round replicates the entries
    /// added during the previous round. If the last round takes less than an election timeout, the servers
    /// are sufficiently caught up; otherwise the change is aborted.
    pub(super) fn advance_new_server_catch_up(&mut self, from: NodeId, cx: &mut Context) {
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(PendingMembershipChange { catch_up: Some(catch_up), .. }) = &mut leader.change else {
            return;
        };
        catch_up.heard.add(from);
        let reached = catch_up.servers.iter().map(|server| leader.peers[server.index()].match_index).min();
        let took = cx.now.saturating_sub(catch_up.began);
        let silent = catch_up.servers.except(catch_up.heard).count() > 0;
        if silent || reached.is_some_and(|reached| reached < catch_up.end) {
            return;
        }
        if catch_up.round < ROUNDS {
            let round = catch_up.round + 1;
            let end = cx.disk.log.last_index();
            *catch_up = NewServerCatchUp { round, end, began: cx.now, ..*catch_up };
            return self.advance_new_server_catch_up(from, cx);
        }
        if took >= cx.config.timeout_min {
            return self.give_up_change(cx);
        }
        let servers = catch_up.servers;
        narrate!(cx, story::CAUGHT_UP, servers);
        if let Some(change) = &mut leader.change {
            change.catch_up = None;
        }
        self.try_append_membership_change(cx);
    }

    /// Aborts the pending change if a new server hasn't replied for an election timeout.
    pub(super) fn abort_change_if_new_server_silent(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(PendingMembershipChange { catch_up: Some(catch_up), .. }) = &leader.change else { return };
        let silent = |server: NodeId| {
            cx.now.saturating_sub(leader.peers[server.index()].answered) > cx.config.timeout_max
        };
        if catch_up.servers.iter().any(silent) {
            self.give_up_change(cx);
        }
    }

    fn give_up_change(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(PendingMembershipChange { catch_up: Some(catch_up), .. }) = leader.change.take() else {
            return;
        };
        ran!(cx, "abort-change" => story::CHANGE_ABORTED, catch_up.servers);
    }

    /// Appends the new configuration once both the previous configuration and an entry from the leader's own
    /// term are committed. The second condition is from Ongaro, *bug in single-server membership changes*,
    /// raft-dev, 2015.
    pub(super) fn try_append_membership_change(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &self.role else { return };
        let Some(PendingMembershipChange { members, learners, joint, catch_up: None }) = leader.change else {
            return;
        };
        ran!(cx, "check-change");
        let own_term = self.has_committed_in_its_term(cx) || !cx.config.change_in_own_term;
        if cx.disk.configurations.latest_log_index() > self.commit_index || !own_term {
            return;
        }
        let Role::Leader(leader) = &mut self.role else { return };
        leader.change = None;
        let current = cx.disk.configurations.latest();
        let new = if joint {
            ran!(cx, "joint");
            Configuration { next: Some(members), learners, ..current }
        } else {
            ran!(cx, "direct");
            Configuration { members, next: None, learners }
        };
        self.append_and_replicate(LogCommand::Configuration(new), cx);
    }

    /// Continues a membership change after the leader's `commitIndex` has advanced from `before`. Once
    /// `C_old,new` is committed, the leader appends `C_new`. The leader steps down once a configuration that
    /// excludes it is committed (§4.2.2).
    pub(super) fn on_committed_configuration(&mut self, before: u64, cx: &mut Context) {
        let index = cx.disk.configurations.latest_log_index();
        let current = cx.disk.configurations.latest();
        if index > self.commit_index || !self.is_leader() {
            return;
        }
        let me = cx.me;
        if index > before && current.next.is_none() {
            narrate!(cx, story::MEMBERS_CHANGED, current.members);
        }
        match current.next {
            Some(next) => {
                ran!(cx, "finish-joint");
                let new = Configuration { members: next, next: None, ..current };
                self.append_and_replicate(LogCommand::Configuration(new), cx);
            }
            None if !current.contains(me) => self.leave(cx),
            None => {}
        }
    }

    fn leave(&mut self, cx: &mut Context) {
        let term = cx.disk.current_term;
        ran!(cx, "leave" => story::LEAVES, term);
        self.step_down(cx);
    }

    /// Tells the user about any unfinished change when the leader steps down. A change that hasn't been
    /// appended is dropped. If it has been appended but not committed, its fate depends on the next leader
    /// (§4.1).
    pub(super) fn report_unfinished_change(&self, cx: &mut Context) {
        let index = cx.disk.configurations.latest_log_index();
        let latest = cx.disk.configurations.latest();
        if index > self.commit_index && cx.disk.log.term(index) == Some(cx.disk.current_term) {
            narrate!(cx, story::CHANGE_IN_DOUBT, latest.next.unwrap_or(latest.members));
        }
        if let Role::Leader(LeaderState { change: Some(change), .. }) = &self.role {
            narrate!(cx, story::CHANGE_DROPPED, change.members);
        }
    }

    /// Returns whether this server may start an election. Members may, and so may a server whose removal
    /// isn't known to be committed, because it might still be needed (§4.2.2).
    pub(super) fn can_start_election(&self, cx: &Context) -> bool {
        let all = &cx.disk.configurations;
        all.latest().contains(cx.me)
            || all.latest_log_index() > self.commit_index
                && all.at_log_index(all.latest_log_index() - 1).contains(cx.me)
    }
}

impl NewServerCatchUp {
    fn begin(servers: Tally, cx: &Context) -> Self {
        let end = cx.disk.log.last_index();
        NewServerCatchUp { servers, heard: Tally::default(), round: 1, end, began: cx.now }
    }
}

impl LeaderState {
    /// Makes replication to new servers begin at index 1, because their logs might be empty.
    fn replicate_from_start(&mut self, servers: Tally, cx: &Context) {
        for server in servers.iter() {
            let peer = &mut self.peers[server.index()];
            peer.next_index = 1;
            peer.match_index = 0;
            peer.sent_index = 0;
            peer.answered = cx.now;
        }
    }

    /// Returns the servers that the leader replicates to: the other members, the learners and any servers that
    /// are catching up.
    pub(super) fn replication_targets(&self, cx: &Context) -> Tally {
        let replicas = cx.disk.configurations.latest().replicas();
        let new = self.change.as_ref().and_then(|change| change.catch_up.as_ref());
        new.map_or(replicas, |new| replicas.union(new.servers)).without(cx.me)
    }
}
