//! Pull-based replication (§3.2). Raft's `AppendEntries` is split in two: `PullEntries` moves the entries away from
//! the primary, along any path, and `UpdatePosition` carries the acknowledgements back.

use super::heartbeats::{Peer, Report};
use super::{Context, Member, Message, OpTime, OplogEntry, Role, Timer, story};
use netsplit_kit::kv::Update;
use netsplit_sim::{NodeId, SortedMap, narrate, ran};
use serde::Serialize;

/// The most entries in one reply to a pull.
const BATCH_MAX: usize = 100;

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Pull {
    /// The puller's last optime.
    after: OpTime,
    is_answered: bool,
}

impl Member {
    /// Reconsiders where to pull from, and returns whether there is a new sync source.
    pub fn choose_sync_source(&mut self, cx: &mut Context) -> bool {
        // Dropping the requested source once it stops pulling from the primary breaks any cycle.
        self.requested_source = self.requested_source.filter(|source| self.can_chain_from(*source));
        let best = self.requested_source.or_else(|| self.best_sync_source(cx));
        let former = std::mem::replace(&mut self.sync_source, best);
        let Some(source) = best.filter(|_| best != former) else { return false };
        if best == self.requested_source {
            ran!(cx, "sync-from" => story::SYNCS_FROM, source);
        } else if best == self.primary(cx.me, cx.disk.term) {
            ran!(cx, "follow-primary" => story::SYNCS_FROM, source);
        } else {
            ran!(cx, "chain" => story::CHAINS, source);
        }
        true
    }

    /// Handles an operator's `replSetSyncFrom`. Choosing the primary cancels any earlier request.
    pub fn sync_from(&mut self, source: NodeId, cx: &mut Context) {
        let can_pull = !self.is_primary() && !cx.config.is_arbiter(cx.me);
        let is_suitable = self.can_chain_from(source) || self.primary(cx.me, cx.disk.term) == Some(source);
        if !can_pull || !is_suitable {
            return narrate!(cx, story::WONT_SYNC_FROM, source);
        }
        self.requested_source = Some(source);
        if self.choose_sync_source(cx) {
            self.pull(cx);
        }
    }

    fn can_chain_from(&self, source: NodeId) -> bool {
        self.reports().any(|(member, report)| member == source && report.pulls_from_primary())
    }

    /// A new source must be the primary or be ahead, so that members don't pull from each other in a cycle (§3.4).
    fn best_sync_source(&self, cx: &Context) -> Option<NodeId> {
        if cx.config.is_arbiter(cx.me) {
            return None;
        }
        let is_ahead = |report: &Report| report.last > cx.disk.last();
        let is_still_useful = |(member, report): &(NodeId, Report)| {
            Some(*member) == self.sync_source && (is_ahead(report) || report.primary.is_some())
        };
        let furthest_ahead = || {
            let ahead = self.reports().filter(|(_, report)| is_ahead(report));
            ahead.max_by_key(|(_, report)| (report.last, report.primary.is_some()))
        };
        let other = || self.reports().find(is_still_useful).or_else(furthest_ahead);
        self.primary(cx.me, cx.disk.term).or_else(|| other().map(|(member, _)| member))
    }

    pub fn pull(&self, cx: &mut Context) {
        if let Some(source) = self.sync_source {
            cx.send(source, Message::PullEntries { after: cx.disk.last() });
        }
    }

    /// A pull waits at the source until there is something new, or until the next pull replaces it (§3.2.1).
    pub fn on_pull(&mut self, from: NodeId, after: OpTime, cx: &mut Context) {
        match self.pulls.remove(&from).filter(|previous| previous.after == after) {
            // The pull has probably crossed its reply. If that reply was lost, the next pull gets another.
            Some(Pull { is_answered: true, .. }) => return,
            // Even an empty reply brings the commit point, and news of the primary.
            Some(_) => self.send_entries(from, after, Vec::new(), cx),
            None => {}
        }
        ran!(cx, "hold-pull");
        self.pulls.insert(from, Pull { after, is_answered: false });
        self.serve_waiting_pulls(cx);
    }

    pub fn serve_waiting_pulls(&mut self, cx: &mut Context) {
        if self.is_batching {
            return;
        }
        let last = cx.disk.last();
        let due = self.pulls.iter().filter(|(_, pull)| !pull.is_answered && pull.after < last);
        for (puller, Pull { after, .. }) in due.copied().collect::<Vec<_>>() {
            self.pulls.insert(puller, Pull { after, is_answered: true });
            if cx.disk.contains(after) {
                ran!(cx, "send-entries");
                let entries = cx.disk.oplog.from(after.index + 1).take(BATCH_MAX).cloned().collect();
                self.send_entries(puller, after, entries, cx);
            } else {
                ran!(cx, "send-diverged");
                cx.send(puller, Message::Diverged { after, term_ends: cx.disk.term_ends() });
            }
        }
    }

    fn send_entries(&self, to: NodeId, after: OpTime, entries: Vec<OplogEntry>, cx: &mut Context) {
        let commit_point = cx.disk.optime_at(cx.disk.commit_point);
        let led_term = self.primary(cx.me, cx.disk.term).map(|_| cx.disk.term);
        cx.send(to, Message::Entries { after, entries, commit_point, led_term });
    }

    /// Whether a reply answers the pull that this member would send now.
    pub fn awaits(&self, from: NodeId, after: OpTime, cx: &Context) -> bool {
        self.sync_source == Some(from) && after == cx.disk.last()
    }

    /// Accepts entries of any term, even from a primary that this member has helped to depose (§3.3).
    pub fn on_entries(
        &mut self,
        source: NodeId,
        entries: Vec<OplogEntry>,
        commit_point: OpTime,
        led_term: Option<u64>,
        cx: &mut Context,
    ) {
        if let Some(term) = led_term {
            self.on_news_of_primary(term, cx);
        }
        if let Some(newest) = entries.last() {
            // A member's term must never be lower than that of its entries, or it could vote in the past.
            self.observe_term(newest.term, cx);
            for entry in entries {
                self.append(entry, cx);
            }
            ran!(cx, "append-pulled" => story::PULLED, source, cx.disk.oplog.last_index());
            self.report_positions(false, cx);
            self.pull(cx);
            self.serve_waiting_pulls(cx);
        }
        // Only an oplog that has the committed entry is sure to be on the committed branch.
        if commit_point.index > cx.disk.commit_point && cx.disk.contains(commit_point) {
            ran!(cx, "learn-commit");
            cx.disk.commit_point = commit_point.index;
        }
    }

    /// Rolls back the entries that the source lacks (§4.1). The source is ahead, so they can't be committed.
    pub fn roll_back(&mut self, source: NodeId, term_ends: &[OpTime], cx: &mut Context) {
        // If a term has had two primaries, its entries can differ. Dropping at least one still makes progress.
        let common = cx.disk.common_point(term_ends).min(cx.disk.oplog.last_index().saturating_sub(1));
        ran!(cx, "roll-back" => story::ROLLS_BACK, source, common);
        cx.disk.oplog.delete_from(common + 1);
        // This changes something only after a disk was lost, or with a rule off.
        cx.disk.commit_point = cx.disk.commit_point.min(common);
        self.store = cx.disk.replay();
        // Any votes were for the oplog that is now gone.
        self.role = Role::Secondary;
        self.pull(cx);
    }

    fn append(&mut self, entry: OplogEntry, cx: &mut Context) {
        if let Some(update) = &entry.command {
            self.store.apply(Some(update.origin), &update.op);
        }
        cx.disk.oplog.push(entry);
    }

    pub fn append_as_primary(&mut self, command: Option<Update>, cx: &mut Context) {
        self.append(OplogEntry { term: cx.disk.term, command }, cx);
        if !std::mem::replace(&mut self.is_batching, true) {
            cx.set_timer(Timer::Batch, cx.config.batch_delay);
        }
    }

    /// The term is the sender's own. It is at least as high as any that came with the positions it passes on.
    pub fn report_positions(&self, is_repeat: bool, cx: &mut Context) {
        let Some(source) = self.sync_source else { return };
        let alive = self.peers.iter().filter(|(member, peer)| *member != source && peer.alive_for > 0);
        let others = alive.map(|(member, peer)| (*member, peer.position));
        let positions = std::iter::once((cx.me, cx.disk.last())).chain(others).collect();
        cx.send(source, Message::UpdatePosition { term: cx.disk.term, positions, is_repeat });
    }

    pub fn on_update_position(&mut self, positions: &[(NodeId, OpTime)], cx: &mut Context) {
        ran!(cx, "note-positions");
        let mut has_news = false;
        for &(member, position) in positions {
            let peer = self.peers.get_or_insert_default(member);
            has_news |= position > peer.position;
            peer.note_position(position, cx.config.timeout);
        }
        if self.is_primary() {
            self.advance_commit_point(cx);
        } else if has_news {
            ran!(cx, "forward-positions");
            self.report_positions(false, cx);
        }
    }

    /// Commits the newest entry of the primary's own term that a majority has, and all earlier ones (§3.2.2).
    pub fn advance_commit_point(&mut self, cx: &mut Context) {
        let term = cx.disk.term;
        let positions = self.peers.iter().map(|(_, peer)| peer.position).chain([cx.disk.last()]);
        let own = positions.filter(|position| position.term == term && cx.disk.contains(*position));
        let committed =
            own.map(|it| it.index).filter(|it| copies(&self.peers, *it, cx) >= cx.config.write_majority());
        if let Some(index) = committed.max().filter(|index| *index > cx.disk.commit_point) {
            cx.disk.commit_point = index;
            ran!(cx, "commit");
            narrate!(cx, story::COMMITS, index, copies(&self.peers, index, cx), cx.config.servers);
        }
        self.send_due_replies(cx);
    }
}

/// Returns the other members that the primary of `term` knows to have its entry at `index`. A position from
/// another term doesn't count, because it might be on another branch.
pub fn holders(peers: &SortedMap<NodeId, Peer>, index: u64, term: u64) -> impl Iterator<Item = NodeId> {
    let has_entry = move |position: OpTime| position.term == term && position.index >= index;
    peers.iter().filter(move |(_, peer)| has_entry(peer.position)).map(|(member, _)| *member)
}

/// Counts the [`holders`] and the primary itself.
pub fn copies(peers: &SortedMap<NodeId, Peer>, index: u64, cx: &Context) -> u64 {
    1 + holders(peers, index, cx.disk.term).count() as u64
}
