//! Log replication (§5.3) and the rule for committing entries (§5.4.2).

use super::disk::{Entry, LogCommand};
use super::leases::uses_leases;
use super::message::{AppendEntriesRequest, AppendEntriesResponse, Message};
use super::server::{FollowerProgress, LeaderState, Role, Server};
use super::snapshot::send_snapshot_if_needed;
use super::{Context, Log, Timer, story};
use netsplit_sim::{NodeId, narrate, ran};
use netsplit_text::t;

/// The maximum number of entries in one `AppendEntries`.
pub(super) const BATCH_MAX: usize = 64;

impl Server {
    /// Appends a command to the leader's own log, then replicates it to the other servers (§5.3).
    pub(super) fn append_and_replicate(&mut self, command: LogCommand, cx: &mut Context) {
        let term = cx.disk.current_term;
        let index = cx.disk.log.last_index() + 1;
        narrate!(cx, story::APPENDS, command.to_string(), index, term);
        cx.disk.append(Entry { term, command });
        self.broadcast_append_entries(cx);
        self.advance_commit_index(cx);
    }

    /// Sends heartbeats when the leader has been idle, so that no follower starts an election (§5.2).
    pub(super) fn on_heartbeat_timer(&mut self, cx: &mut Context) {
        self.check_quorum(cx);
        self.notice_whether_cut_off(cx);
        self.abort_change_if_new_server_silent(cx);
        if self.is_leader() {
            ran!(cx, "heartbeat");
        }
        if self.take_owed_noop(cx) {
            self.append_and_replicate(LogCommand::Noop, cx);
        } else {
            self.broadcast_append_entries(cx);
        }
        // If the cluster has shrunk to this one server, no reply will come to confirm a round.
        if matches!(&self.role, Role::Leader(leader) if !leader.reads.waiting.is_empty()) {
            self.confirm_round_and_answer_reads(cx);
        }
    }

    /// Sends each follower the entries that it is missing, or a heartbeat if it isn't missing any.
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

    /// Handles an `AppendEntries` request. The numbered comments are the receiver's steps in Figure 2.
    pub(super) fn on_append_entries(&mut self, append: &AppendEntriesRequest, cx: &mut Context) {
        let leader = append.leader_id;
        let prev = append.prev_log_index;
        let term = cx.disk.current_term;
        ran!(cx, "on-append", append.term, prev);
        // 1. Reject a stale term. The deposed leader learns the new term from the reply (§5.1).
        if append.term < term {
            ran!(cx, "reject-term", term => story::REFUSES_STALE, leader, append.term, term);
            return reply(append, false, cx);
        }
        ran!(cx, "follow");
        self.follow_leader(leader, cx);
        // 2. The logs must match at the entry just before the new ones, which implies that they match at all
        //    earlier entries (§5.3). Discarded entries were committed, so they match every current leader's
        //    log.
        let discarded = prev < cx.disk.log.last_discarded();
        if cx.config.append_check && !discarded && cx.disk.log.term(prev) != Some(append.prev_log_term) {
            ran!(cx, "reject-gap", append.prev_log_term);
            narrate!(cx, story::REFUSES_GAP, leader, prev, append.prev_log_term);
            return reply(append, false, cx);
        }
        store_entries(append, cx);
        // 5. Advance to the leader's commit index, but not beyond the entries in this request: any later
        //    entries here might differ from the leader's.
        let commit_index = append.leader_commit.min(append.last_index()).min(cx.disk.log.last_index());
        if commit_index > self.commit_index {
            ran!(cx, "learn", self.commit_index, append.leader_commit);
            self.commit_index = commit_index;
            narrate!(cx, story::LEARNS, commit_index);
            self.apply_committed(cx);
        }
        ran!(cx, "acknowledge", append.last_index());
        reply(append, true, cx);
    }

    /// Recognises `leader` as the leader of this term, and restarts the election timer. (A leader only hears
    /// from another leader of the same term if servers can vote twice.)
    pub(super) fn follow_leader(&mut self, leader: NodeId, cx: &mut Context) {
        self.heard = Some(cx.now);
        if self.is_leader() {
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

    /// Records that a follower has replied. Returns whether the reply acknowledges a new round of heartbeats.
    pub(super) fn record_follower_reply(&mut self, from: NodeId, round: u64, cx: &mut Context) -> bool {
        let Role::Leader(leader) = &mut self.role else { return false };
        let Some(peer) = leader.peers.get_mut(from.index()) else { return false };
        ran!(cx, "on-reply", from);
        peer.answered = cx.now;
        let new_round = round > peer.round;
        peer.round = peer.round.max(round);
        new_round
    }

    /// Handles a failed consistency check by retrying from an earlier index (§5.3). Replies to outdated
    /// requests are ignored.
    fn on_mismatch(&mut self, from: NodeId, reply: AppendEntriesResponse, cx: &mut Context) {
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(peer) = leader.peers.get_mut(from.index()) else { return };
        if reply.prev_log_index + 1 == peer.next_index && peer.next_index > peer.match_index + 1 {
            step_back(from, peer, reply, cx);
            send_append_entries(from, leader, self.commit_index, cx);
        }
    }

    /// Records that a follower's log matches the leader's up to `index` (§5.3), which might commit more
    /// entries.
    pub(super) fn advance_match_index(&mut self, from: NodeId, index: u64, cx: &mut Context) {
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(peer) = leader.peers.get_mut(from.index()).filter(|peer| index > peer.match_index) else {
            return;
        };
        ran!(cx, "match", index);
        peer.match_index = index;
        peer.next_index = index + 1;
        // Send the follower's remaining entries, unless a later batch is already in flight.
        if peer.sent_index <= peer.match_index && cx.disk.log.last_index() >= peer.next_index {
            send_append_entries(from, leader, self.commit_index, cx);
        }
        self.advance_commit_index(cx);
        self.send_timeout_now_if_caught_up(cx);
    }

    /// Commits up to the highest index that a majority has stored, provided that its entry is from the
    /// leader's own term (§5.3, §5.4.2).
    pub(super) fn advance_commit_index(&mut self, cx: &mut Context) {
        let Role::Leader(leader) = &self.role else { return };
        let me = cx.me;
        let members = Server::configuration(cx).all_members();
        let log = &cx.disk.log;
        let servers = members.count();
        let last = log.last_index();
        let n = leader.majority_value(last, cx, |peer| peer.match_index.min(last));
        if n <= self.commit_index {
            return;
        }
        let stored = |server: &NodeId| *server == me || leader.peers[server.index()].match_index >= n;
        let count = members.iter().filter(stored).count() as u64;
        let term = log.term(n).unwrap_or(0);
        ran!(cx, "stored", n, self.commit_index);
        // An entry from an earlier term can still be overwritten even though a majority has stored it
        // (§5.4.2, Figure 8). Checking the highest index is enough: terms never decrease along a log, so if
        // this entry is too old, so are all earlier ones.
        if cx.config.commit_own_term && term != cx.disk.current_term {
            narrate!(cx, story::NOT_OWN_TERM, count, servers, n, term);
            return;
        }
        let before = self.commit_index;
        self.commit_index = n;
        ran!(cx, "commit", term => story::COMMITS, n, count, servers);
        self.apply_committed(cx);
        self.assign_read_index_to_pending_reads(cx);
        self.on_committed_configuration(before, cx);
        self.try_append_membership_change(cx);
    }
}

/// Sends `to` a batch of entries starting at its `nextIndex`, or a snapshot if those entries have been
/// discarded.
fn send_append_entries(to: NodeId, leader: &mut LeaderState, leader_commit: u64, cx: &mut Context) {
    if send_snapshot_if_needed(to, leader, cx) {
        return;
    }
    ran!(cx, "replicate", to, leader.peers[to.index()].next_index);
    let log = &cx.disk.log;
    let peer = &mut leader.peers[to.index()];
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

/// Lowers a follower's `nextIndex` after a mismatch: by one entry or, with `skip_terms`, past the whole
/// conflicting term.
fn step_back(from: NodeId, peer: &mut FollowerProgress, reply: AppendEntriesResponse, cx: &mut Context) {
    peer.next_index -= 1;
    let told = if cx.config.skip_terms && reply.conflict_index < peer.next_index {
        peer.next_index = reply.conflict_index.max(peer.match_index + 1);
        &story::SKIPS_BACK
    } else {
        &story::STEPS_BACK
    };
    let next_index = peer.next_index;
    ran!(cx, "step-back" => told, from, next_index);
}

/// Steps 3 and 4: deletes any conflicting entries and appends the new ones.
fn store_entries(append: &AppendEntriesRequest, cx: &mut Context) {
    let mut stored = 0_u64;
    let base = cx.disk.log.last_discarded();
    let entries = (append.prev_log_index + 1..).zip(&append.entries);
    for (index, entry) in entries.filter(|(index, _)| *index > base) {
        match cx.disk.log.term(index) {
            // Already in the log.
            Some(term) if term == entry.term => continue,
            // 3. Delete the conflicting entry and all later ones. They can't be committed, or the leader
            //    would have them too (§5.3).
            Some(_) if cx.config.truncate_conflicts => {
                ran!(cx, "truncate", index);
                narrate!(cx, story::REPAIRED, append.leader_id, deleted(&cx.disk.log, index));
                cx.disk.delete_from(index);
            }
            Some(_) => continue,
            None => {}
        }
        // 4. Append the new entry.
        cx.disk.append(entry.clone());
        stored += 1;
    }
    let last = cx.disk.log.last_index();
    match append.entries.last() {
        Some(entry) if stored == 1 => ran!(cx, "store" => story::STORES, entry.command.to_string(), last),
        _ if stored > 1 => ran!(cx, "store" => story::STORES_SEVERAL, stored, last),
        _ => {}
    }
}

/// Describes the entries from `index` on, for the story line about their deletion.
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

fn reply(append: &AppendEntriesRequest, success: bool, cx: &mut Context) {
    let reply = AppendEntriesResponse {
        term: cx.disk.current_term,
        success,
        prev_log_index: append.prev_log_index,
        match_index: if success { append.last_index() } else { 0 },
        conflict_index: if success { 0 } else { conflict_index(append.prev_log_index, cx) },
        // The sender might be leader again by now, and must not mistake a round of an earlier term for a
        // round of the current term.
        round: if append.term == cx.disk.current_term { append.round } else { 0 },
    };
    cx.send(append.leader_id, Message::AppendEntriesReply(reply));
}

/// Returns the first index that has the same term as the entry at `index`, or the index after the last entry
/// if the log is too short (§5.3).
fn conflict_index(index: u64, cx: &Context) -> u64 {
    let log = &cx.disk.log;
    let Some(term) = log.term(index) else { return log.last_index() + 1 };
    let mut first = index.max(1);
    while first > 1 && log.term(first - 1) == Some(term) {
        first -= 1;
    }
    first
}
