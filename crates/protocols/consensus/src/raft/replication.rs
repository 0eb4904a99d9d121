//! Log replication: §5.3, and which entries are committed: §5.4.2.

use super::disk::{Entry, LogCommand};
use super::leases::uses_leases;
use super::message::{AppendEntriesRequest, AppendEntriesResponse, Message};
use super::server::{FollowerProgress, LeaderState, Role, Server};
use super::snapshot::send_snapshot_if_needed;
use super::{Context, Log, Timer, story};
use netsplit_sim::{NodeId, narrate};
use netsplit_text::{t, tn};

/// The most entries that one `AppendEntries` carries.
const BATCH_MAX: usize = 64;

impl Server {
    /// A leader writes a command into its own log first, then sends it to the others (§5.3).
    pub(super) fn append_and_replicate(&mut self, command: LogCommand, cx: &mut Context) {
        let (term, index) = (cx.disk.current_term, cx.disk.log.last_index() + 1);
        narrate!(cx, story::APPENDS, command.to_string(), index, term);
        cx.disk.append(Entry { term, command });
        self.broadcast_append_entries(cx);
        self.advance_commit_index(cx);
    }

    /// An idle leader sends heartbeats, so that no follower starts an election (§5.2).
    pub(super) fn on_heartbeat_timer(&mut self, cx: &mut Context) {
        self.check_quorum(cx);
        self.notice_whether_cut_off(cx);
        self.abort_change_if_new_server_silent(cx);
        self.broadcast_append_entries(cx);
        // If the cluster has shrunk to this one server, no reply will come to confirm a round.
        if matches!(&self.role, Role::Leader(leader) if !leader.reads.waiting.is_empty()) {
            self.confirm_round_and_answer_reads(cx);
        }
    }

    /// Sends every other server what it lacks, which may be nothing.
    pub(super) fn broadcast_append_entries(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &mut self.role else { return };
        if uses_leases(cx.config) {
            leader.reads.begin_heartbeat_round(cx.now, cx.config);
        }
        for server in leader.replication_targets(cx).iter() {
            send_append_entries(server, leader, self.commit_index, cx);
        }
        cx.set_timer(Timer::Heartbeat, cx.config.heartbeat);
    }

    /// Takes entries from the leader, or a heartbeat. The numbers are the steps in Figure 2.
    pub(super) fn on_append_entries(&mut self, append: &AppendEntriesRequest, cx: &mut Context) {
        let (leader, prev) = (append.leader_id, append.prev_log_index);
        let term = cx.disk.current_term;
        // 1. The sender no longer leads: it hears of the new term from the reply (§5.1).
        if append.term < term {
            narrate!(cx, story::REFUSES_STALE, leader, append.term, term);
            return reply(append, false, cx);
        }
        self.follow_leader(leader, cx);
        // 2. The logs must agree just before the new entries; then they agree everywhere before (§5.3). What this
        // server has discarded was committed, so every leader has the same there.
        let discarded = prev < cx.disk.log.last_discarded();
        if cx.config.append_check && !discarded && cx.disk.log.term(prev) != Some(append.prev_log_term) {
            narrate!(cx, story::REFUSES_GAP, leader, prev, append.prev_log_term);
            return reply(append, false, cx);
        }
        store_entries(append, cx);
        // 5. Commits what the leader has committed, but not beyond the entries of this message: what follows them here
        // may differ from the leader's log.
        let commit_index = append.leader_commit.min(append.last_index()).min(cx.disk.log.last_index());
        if commit_index > self.commit_index {
            self.commit_index = commit_index;
            narrate!(cx, story::LEARNS, commit_index);
            self.apply_committed(cx);
        }
        reply(append, true, cx);
    }

    /// Follows the leader of this term, and is no longer a candidate. (A leader never hears another of its own term,
    /// unless servers vote twice.)
    pub(super) fn follow_leader(&mut self, leader: NodeId, cx: &mut Context) {
        self.heard = Some(cx.now);
        if matches!(self.role, Role::Leader(_)) {
            return;
        }
        self.role = Role::Follower;
        if self.leader_id != Some(leader) {
            self.leader_id = Some(leader);
            let term = cx.disk.current_term;
            narrate!(cx, story::FOLLOWS, leader, term);
        }
        self.reset_election_timer(cx);
    }

    /// A follower has answered.
    pub(super) fn on_append_reply(&mut self, from: NodeId, reply: AppendEntriesResponse, cx: &mut Context) {
        if reply.term < cx.disk.current_term {
            return; // An answer to a leader that this server was in an earlier term.
        }
        let new_round = self.record_follower_reply(from, reply.round, cx);
        if reply.success {
            self.advance_match_index(from, reply.match_index, cx);
            self.advance_new_server_catch_up(from, cx);
        } else {
            self.on_mismatch(from, reply, cx);
        }
        if new_round {
            self.confirm_round_and_answer_reads(cx);
        }
    }

    /// Notes that a follower answers; says whether it answers a round of heartbeats that it had not answered before.
    pub(super) fn record_follower_reply(&mut self, from: NodeId, round: u64, cx: &Context) -> bool {
        let Role::Leader(leader) = &mut self.role else { return false };
        let Some(peer) = leader.peers.get_mut(from.index()) else { return false };
        peer.answered = cx.now;
        let new_round = round > peer.round;
        peer.round = peer.round.max(round);
        new_round
    }

    /// The follower's log differs just before what was sent: tries again from further back (§5.3).
    fn on_mismatch(&mut self, from: NodeId, reply: AppendEntriesResponse, cx: &mut Context) {
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(peer) = leader.peers.get_mut(from.index()) else { return };
        if reply.prev_log_index + 1 == peer.next_index && peer.next_index > peer.match_index + 1 {
            step_back(from, peer, reply, cx);
            send_append_entries(from, leader, self.commit_index, cx);
        }
    }

    /// The follower's log is now the leader's up to here (§5.3).
    pub(super) fn advance_match_index(&mut self, from: NodeId, index: u64, cx: &mut Context) {
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(peer) = leader.peers.get_mut(from.index()).filter(|peer| index > peer.match_index) else {
            return;
        };
        peer.match_index = index;
        peer.next_index = index + 1;
        // Sends what it still lacks, unless a later batch is on its way.
        if peer.sent_index <= peer.match_index && cx.disk.log.last_index() >= peer.next_index {
            send_append_entries(from, leader, self.commit_index, cx);
        }
        self.advance_commit_index(cx);
        self.send_timeout_now_if_caught_up(cx);
    }

    /// Commits what a majority has stored, if the last of it is of the leader's own term (§5.3, §5.4.2).
    pub(super) fn advance_commit_index(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &self.role else { return };
        let (me, members, log) = (cx.me, Server::configuration(cx).all_members(), &cx.disk.log);
        let servers = members.count();
        let last = log.last_index();
        let n = leader.majority_value(last, cx, |peer| peer.match_index.min(last));
        if n <= self.commit_index {
            return;
        }
        let stored = |server: &NodeId| *server == me || leader.peers[server.index()].match_index >= n;
        let count = members.iter().filter(stored).count() as u64;
        let term = log.term(n).unwrap_or(0);
        // An entry of an older term can still be overwritten although a majority has stored it (§5.4.2, Figure 8). To
        // look at the highest index is enough: terms never fall along a log, so if this entry is too old, all before it
        // are.
        if cx.config.commit_own_term && term != cx.disk.current_term {
            narrate!(cx, story::NOT_OWN_TERM, count, servers, n, term);
            return;
        }
        let before = self.commit_index;
        self.commit_index = n;
        narrate!(cx, story::COMMITS, n, count, servers);
        self.apply_committed(cx);
        self.assign_read_index_to_pending_reads(cx);
        self.on_committed_configuration(before, cx);
        self.try_append_membership_change(cx);
    }
}

/// Sends `to` the log from nextIndex on.
fn send_append_entries(to: NodeId, leader: &mut LeaderState, leader_commit: u64, cx: &mut Context) {
    if send_snapshot_if_needed(to, leader, cx) {
        return;
    }
    let (log, peer) = (&cx.disk.log, &mut leader.peers[to.index()]);
    let prev_log_index = peer.next_index - 1;
    let entries: Vec<_> = if log.last_index() > prev_log_index {
        log.from(peer.next_index).take(BATCH_MAX).cloned().collect()
    } else {
        Vec::new()
    };
    peer.sent_index = prev_log_index + entries.len() as u64;
    let append = AppendEntriesRequest {
        term: cx.disk.current_term,
        leader_id: cx.me,
        prev_log_index,
        prev_log_term: log.term(prev_log_index).unwrap_or(0),
        entries,
        leader_commit,
        round: leader.reads.round,
    };
    cx.send(to, Message::AppendEntries(append));
}

/// The follower's log differs at the entry before nextIndex: go back.
fn step_back(from: NodeId, peer: &mut FollowerProgress, reply: AppendEntriesResponse, cx: &mut Context) {
    peer.next_index -= 1;
    let told = if cx.config.skip_terms && reply.conflict_index < peer.next_index {
        peer.next_index = reply.conflict_index.max(peer.match_index + 1);
        &story::SKIPS_BACK
    } else {
        &story::STEPS_BACK
    };
    let next_index = peer.next_index;
    narrate!(cx, told, from, next_index);
}

/// Steps 3 and 4: makes the log the leader's, as far as the new entries go.
fn store_entries(append: &AppendEntriesRequest, cx: &mut Context) {
    let mut stored = 0_u64;
    let base = cx.disk.log.last_discarded();
    let entries = (append.prev_log_index + 1..).zip(&append.entries);
    for (index, entry) in entries.filter(|(index, _)| *index > base) {
        match cx.disk.log.term(index) {
            // Already in the log.
            Some(term) if term == entry.term => continue,
            // 3. The log differs from here on. What it has is not committed, or the leader would have it, too (§5.3).
            Some(_) if cx.config.truncate_conflicts => {
                narrate!(cx, story::REPAIRED, append.leader_id, deleted(&cx.disk.log, index));
                cx.disk.delete_from(index);
            }
            Some(_) => continue,
            None => {}
        }
        // 4. What is new is appended.
        cx.disk.append(entry.clone());
        stored += 1;
    }
    if stored > 0 {
        let last = cx.disk.log.last_index();
        narrate!(cx, story::STORES, tn!(stored, "one entry", "{n} entries"), append.leader_id, last);
    }
}

/// What a log loses from `index` on, in words.
fn deleted(log: &Log, index: u64) -> String {
    match log.get(index) {
        Some(Entry { command, term }) if index == log.last_index() => {
            t!("entry {index} ({entry}, term {term})", entry = command, term, index)
        }
        _ => t!(
            "entries {first} to {last}, the last one from term {term}",
            first = index,
            last = log.last_index(),
            term = log.last_term()
        ),
    }
}

/// Answers an `AppendEntries`.
fn reply(append: &AppendEntriesRequest, success: bool, cx: &mut Context) {
    let reply = AppendEntriesResponse {
        term: cx.disk.current_term,
        success,
        prev_log_index: append.prev_log_index,
        match_index: if success { append.last_index() } else { 0 },
        conflict_index: if success { 0 } else { conflict_index(append.prev_log_index, cx) },
        // The sender might lead again by now, and must not take a round of an earlier term for one of this term.
        round: if append.term == cx.disk.current_term { append.round } else { 0 },
    };
    cx.send(append.leader_id, Message::AppendEntriesReply(reply));
}

/// The first index of the term that stands at `index`, or the end of a log that is too short (§5.3).
fn conflict_index(index: u64, cx: &Context) -> u64 {
    let log = &cx.disk.log;
    let Some(term) = log.term(index) else { return log.last_index() + 1 };
    let mut first = index.max(1);
    while first > 1 && log.term(first - 1) == Some(term) {
        first -= 1;
    }
    first
}
