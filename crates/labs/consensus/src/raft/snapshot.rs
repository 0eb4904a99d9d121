//! Log compaction (dissertation, ch. 5): snapshots of the state machine, and the `InstallSnapshot` RPC of
//! Figure 5.3.
//!
//! Snapshots here are small enough to send in one message, so the figure's `offset` and `done` fields and its
//! steps 2 to 4 are omitted.

use super::configuration::{Configuration, ConfigurationHistory};
use super::disk::Log;
use super::message::{InstallSnapshot, Message};
use super::server::{LeaderState, Server};
use super::{Context, story};
use netsplit_kit::kv::Store;
use netsplit_sim::{NodeId, narrate, ran};
use serde::Serialize;
use std::rc::Rc;

/// A snapshot of the state machine, which replaces a prefix of the log.
#[derive(Clone, Debug, Serialize)]
pub struct Snapshot {
    /// The index of the last entry that the snapshot covers.
    pub last_included_index: u64,
    /// The term of the last entry that the snapshot covers.
    pub last_included_term: u64,
    /// The cluster configuration as of the last included entry.
    pub configuration: Configuration,
    /// The state machine after applying the last included entry, including the responses stored in client
    /// sessions.
    pub store: Store,
    /// The discarded entries that the snapshot covers, kept for the property checks.
    #[serde(skip)]
    pub past: Log,
}

impl Server {
    /// Restores the state machine from the snapshot on disk, if there is one.
    pub(super) fn restore_from_snapshot(&mut self, cx: &Context) {
        if let Some(snapshot) = &cx.disk.snapshot {
            self.store = snapshot.store.clone();
            self.last_applied = snapshot.last_included_index;
            self.commit_index = snapshot.last_included_index;
        }
    }

    /// Replaces the applied prefix of the log with a snapshot once that prefix is long enough. Each server
    /// does this independently of the leader.
    pub(super) fn compact_log_if_due(&mut self, cx: &mut Context) {
        let every = cx.config.snapshot_after;
        let last = self.last_applied;
        if every == 0 || last < cx.disk.log.last_discarded() + every {
            return;
        }
        let Some(term) = cx.disk.log.term(last) else { return };
        let configuration = cx.disk.configurations.at_log_index(last);
        ran!(cx, "compact", last);
        cx.disk.compact_up_to(last);
        cx.disk.snapshot = Some(Rc::new(Snapshot {
            last_included_index: last,
            last_included_term: term,
            configuration,
            store: self.store.clone(),
            past: cx.disk.log.discarded_part(),
        }));
        narrate!(cx, story::SNAPSHOT, last);
    }

    /// Handles `InstallSnapshot`. The numbered comments refer to the steps in Figure 5.3.
    pub(super) fn on_install_snapshot(&mut self, install: InstallSnapshot, cx: &mut Context) {
        let leader = install.leader_id;
        let term = cx.disk.current_term;
        let index = install.snapshot.last_included_index;
        let round = install.round;
        // 1. The request is from an old term. Its sender might be leader again by now, so the reply must not
        //    confirm anything.
        if install.term < term {
            narrate!(cx, story::REFUSES_STALE, leader, install.term, term);
            return cx.send(leader, Message::InstallSnapshotReply { term, last_included_index: 0, round: 0 });
        }
        ran!(cx, "on-snapshot", index);
        ran!(cx, "follow-snapshot");
        self.follow_leader(leader, cx);
        // 5. Ignore the snapshot unless it is newer than the local one.
        if index > cx.disk.log.last_discarded() {
            self.install(leader, install.snapshot, cx);
        }
        ran!(cx, "acknowledge-snapshot");
        let reply = Message::InstallSnapshotReply { term, last_included_index: index, round };
        cx.send(leader, reply);
    }

    fn install(&mut self, leader: NodeId, snapshot: Rc<Snapshot>, cx: &mut Context) {
        let index = snapshot.last_included_index;
        ran!(cx, "install" => story::INSTALLS, leader, index);
        if cx.disk.log.term(index) == Some(snapshot.last_included_term) {
            // 6. The log contains the snapshot's last entry, so keep the entries that follow it.
            cx.disk.compact_up_to(index);
        } else {
            // 7. Otherwise, discard the entire log.
            ran!(cx, "discard-log");
            cx.disk.log = snapshot.past.clone();
            // 8. Load the cluster configuration from the snapshot.
            cx.disk.configurations = ConfigurationHistory::new(snapshot.configuration);
        }
        // 8. Reset the state machine from the snapshot, unless it has already applied all the entries that
        //    the snapshot covers.
        if self.last_applied < index {
            ran!(cx, "load", self.last_applied);
            self.store = snapshot.store.clone();
            self.last_applied = index;
        }
        self.commit_index = self.commit_index.max(index);
        cx.disk.snapshot = Some(snapshot);
    }

    /// Handles a follower's reply to `InstallSnapshot`, which acknowledges all entries up to `index`.
    pub(super) fn on_install_snapshot_reply(
        &mut self,
        from: NodeId,
        term: u64,
        index: u64,
        round: u64,
        cx: &mut Context,
    ) {
        if term == cx.disk.current_term && self.is_leader() {
            self.record_follower_reply(from, round, cx);
            self.advance_match_index(from, index, cx);
            self.advance_new_server_catch_up(from, cx);
            self.confirm_round_and_answer_reads(cx);
        }
    }
}

/// Sends the snapshot to `to` if the entry at its `nextIndex` has been discarded. Returns whether a snapshot
/// was sent.
pub(super) fn send_snapshot_if_needed(to: NodeId, leader: &mut LeaderState, cx: &mut Context) -> bool {
    let peer = &mut leader.peers[to.index()];
    let next_index = peer.next_index;
    if next_index > cx.disk.log.last_discarded() {
        return false;
    }
    let Some(snapshot) = cx.disk.snapshot.clone() else { return false };
    peer.sent_index = snapshot.last_included_index;
    let term = cx.disk.current_term;
    let me = cx.me;
    let round = leader.reads.round;
    ran!(cx, "send-snapshot", to, next_index => story::SENDS_SNAPSHOT, to, next_index);
    cx.send(to, Message::InstallSnapshot(InstallSnapshot { term, leader_id: me, snapshot, round }));
    true
}
