//! Changing the members of the cluster (dissertation, ch. 4): a server at a time (§4.1), or by joint consensus (§4.3).

use super::configuration::Configuration;
use super::disk::LogCommand;
use super::server::{LeaderState, Role, Server};
use super::{Context, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::{Micros, NodeId, narrate};
use serde::Serialize;

/// A new server is caught up in so many rounds.
const ROUNDS: u64 = 10;

/// Who people want to be members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MembershipRequest {
    /// This one too (`AddServer`).
    Add(NodeId),
    /// This one no longer (`RemoveServer`).
    Remove(NodeId),
    /// Just these.
    Members(Tally),
}

/// A change of members that a leader has been asked for and has not yet appended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct PendingMembershipChange {
    /// The members to be.
    pub members: Tally,
    /// Whether by joint consensus.
    pub joint: bool,
    /// What new servers still lack.
    pub catch_up: Option<NewServerCatchUp>,
}

/// New servers receive the log before they count (§4.2.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct NewServerCatchUp {
    /// The new servers.
    pub servers: Tally,
    /// Those that have answered.
    pub heard: Tally,
    /// The round: each replicates all that was in the leader's log when the round began.
    pub round: u64,
    /// Where the leader's log ended then.
    pub end: u64,
    /// When that was, on the leader's clock.
    pub began: Micros,
}

impl Server {
    /// A person asks for other members. Only a leader can change them, one change at a time.
    pub fn on_reconfigure(&mut self, wanted: MembershipRequest, cx: &mut Context) {
        let current = cx.disk.configurations.latest();
        let Role::Leader(leader) = &mut self.role else {
            return narrate!(cx, story::CANNOT_CHANGE);
        };
        if leader.change.is_some() || leader.transfer.is_some() || current.next.is_some() {
            return narrate!(cx, story::BUSY_CHANGING);
        }
        let members = match wanted {
            MembershipRequest::Add(server) => current.members.with(server),
            MembershipRequest::Remove(server) => current.members.without(server),
            MembershipRequest::Members(members) => members,
        };
        if members == current.members || members.count() == 0 {
            return narrate!(cx, story::NO_CHANGE, members);
        }
        narrate!(cx, story::CHANGES_MEMBERS, members);
        let joint = matches!(wanted, MembershipRequest::Members(_)) && cx.config.joint_consensus;
        let new = members.except(current.members);
        let catch_up = (new.count() > 0).then(|| leader.begin_to_catch_up(new, cx));
        leader.change = Some(PendingMembershipChange { members, joint, catch_up });
        match catch_up {
            Some(_) => self.broadcast_append_entries(cx),
            None => self.try_append_membership_change(cx),
        }
    }

    /// Brings new servers up to date in rounds, each for what was added during the one before. If the last round takes
    /// less than an election timeout, they are close enough; if not, or if one makes no progress for that long, the
    /// change is given up (§4.2.1).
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
            let (round, end) = (catch_up.round + 1, cx.disk.log.last_index());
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

    /// Gives a change up when a new server has not answered for an election timeout.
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
        narrate!(cx, story::CHANGE_ABORTED, catch_up.servers);
    }

    /// Appends the new configuration entry, once the previous one in the log is committed, and an entry of the leader's
    /// term (the latter after Ongaro, *bug in single-server membership changes*, raft-dev, 2015).
    pub(super) fn try_append_membership_change(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &self.role else { return };
        let Some(PendingMembershipChange { members, joint, catch_up: None }) = leader.change else { return };
        let own_term = self.has_committed_in_its_term(cx) || !cx.config.change_in_own_term;
        if cx.disk.configurations.latest_log_index() > self.commit_index || !own_term {
            return;
        }
        let Role::Leader(leader) = &mut self.role else { return };
        leader.change = None;
        let current = cx.disk.configurations.latest();
        let new = if joint {
            Configuration { next: Some(members), ..current }
        } else {
            Configuration::from_members(members)
        };
        self.append_and_replicate(LogCommand::Configuration(new), cx);
    }

    /// The leader's commitIndex has advanced from `before`. When `C_old,new` is committed it appends `C_new`; when a
    /// configuration without it is committed it steps down (§4.2.2).
    pub(super) fn on_committed_configuration(&mut self, before: u64, cx: &mut Context) {
        let (index, current) = (cx.disk.configurations.latest_log_index(), cx.disk.configurations.latest());
        if index > self.commit_index || !matches!(self.role, Role::Leader(_)) {
            return;
        }
        let me = cx.me;
        if index > before && current.next.is_none() {
            narrate!(cx, story::MEMBERS_CHANGED, current.members);
        }
        match current.next {
            Some(next) => {
                self.append_and_replicate(LogCommand::Configuration(Configuration::from_members(next)), cx);
            }
            None if !current.contains(me) => self.leave(cx),
            None => {}
        }
    }

    fn leave(&mut self, cx: &mut Context) {
        let term = cx.disk.current_term;
        narrate!(cx, story::LEAVES, term);
        self.step_down(cx);
    }

    /// A change that is still waiting ends with its leader. One that is in the log but not committed depends on who is
    /// elected next (§4.1). The administrator has to hear of both.
    pub(super) fn report_unfinished_change(&self, cx: &mut Context) {
        let (index, latest) = (cx.disk.configurations.latest_log_index(), cx.disk.configurations.latest());
        if index > self.commit_index && cx.disk.log.term(index) == Some(cx.disk.current_term) {
            narrate!(cx, story::CHANGE_IN_DOUBT, latest.next.unwrap_or(latest.members));
        }
        if let Role::Leader(LeaderState { change: Some(change), .. }) = &self.role {
            narrate!(cx, story::CHANGE_DROPPED, change.members);
        }
    }

    /// Members can start an election. So can a server that is being removed, until it knows that its removal
    /// is committed, because it might still be needed (§4.2.2).
    pub(super) fn can_start_election(&self, cx: &Context) -> bool {
        let all = &cx.disk.configurations;
        all.latest().contains(cx.me)
            || all.latest_log_index() > self.commit_index
                && all.at_log_index(all.latest_log_index() - 1).contains(cx.me)
    }
}

impl LeaderState {
    /// The new servers' logs may be empty.
    fn begin_to_catch_up(&mut self, servers: Tally, cx: &Context) -> NewServerCatchUp {
        for server in servers.iter() {
            let peer = &mut self.peers[server.index()];
            (peer.next_index, peer.match_index, peer.sent_index, peer.answered) = (1, 0, 0, cx.now);
        }
        NewServerCatchUp {
            servers,
            heard: Tally::default(),
            round: 1,
            end: cx.disk.log.last_index(),
            began: cx.now,
        }
    }

    /// Whom the leader sends its log to: the members, and who is to become one.
    pub(super) fn replication_targets(&self, cx: &Context) -> Tally {
        let members = cx.disk.configurations.latest().all_members();
        let new = self.change.as_ref().and_then(|change| change.catch_up.as_ref());
        new.map_or(members, |new| members.union(new.servers)).without(cx.me)
    }
}
