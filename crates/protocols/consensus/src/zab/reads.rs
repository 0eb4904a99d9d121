//! Reads (Hunt 2010, §4.4): any server answers from its own data, but never with less than the client has seen. After a
//! `sync`, it answers with everything that was committed before.

use super::disk::Zxid;
use super::message::Message;
use super::server::{LeaderState, Phase, Server, Step};
use super::{Context, story};
use netsplit_kit::client::Answer;
use netsplit_kit::kv::RequestId;
use netsplit_sim::{NodeId, narrate};

impl Server {
    /// A client wants to read. If it comes from a server that was further ahead, it has to wait until this one has
    /// caught up. A write needn't: its reply waits until this server has delivered it, and so everything before it.
    pub(super) fn on_read(&mut self, origin: RequestId, last_zxid: Zxid, cx: &mut Context) {
        if cx.config.session_zxid && cx.disk.zxid_at(self.delivered) < last_zxid {
            narrate!(cx, story::IS_BEHIND, origin.client, last_zxid.to_string());
            self.early_reads.insert(origin, last_zxid);
        } else {
            self.read(origin, cx);
        }
    }

    /// Goes on with the reads whose clients it has caught up with.
    pub(super) fn resume_reads(&mut self, cx: &mut Context) {
        let delivered = cx.disk.zxid_at(self.delivered);
        while let Some(&(origin, _)) = self.early_reads.iter().find(|(_, seen)| *seen <= delivered) {
            self.early_reads.remove(&origin);
            self.read(origin, cx);
        }
    }

    fn read(&mut self, origin: RequestId, cx: &mut Context) {
        if !cx.config.sync {
            narrate!(cx, story::READS, origin.client);
            self.answer_read_from_state_machine(origin, cx);
        } else if let Phase::Following { leader, .. } = self.phase {
            cx.send(leader, Message::Sync { origin });
        } else {
            self.on_sync(cx.me, origin, cx);
        }
    }

    /// The leader answers a sync once everything that it has proposed so far is committed. That is all there is only
    /// if it still leads, which it proves by committing a no-op, the paper's null transaction. A proposal that is
    /// already under way wouldn't prove it: the followers might have accepted that one before they left.
    pub(super) fn on_sync(&mut self, from: NodeId, origin: RequestId, cx: &mut Context) {
        if !matches!(self.phase, Phase::Leading(LeaderState { step: Step::Broadcast, .. })) {
            return;
        }
        if cx.config.confirm_sync {
            narrate!(cx, story::CONFIRMS, origin.client);
            self.broadcast(origin, None, cx);
        }
        if let Phase::Leading(leading) = &mut self.phase {
            leading.syncs.push((cx.disk.history.last_index(), from, origin));
            self.end_syncs(cx);
        }
    }

    pub(super) fn end_syncs(&mut self, cx: &mut Context) {
        let Phase::Leading(leading) = &mut self.phase else { return };
        let delivered = self.delivered;
        let (ended, rest): (Vec<_>, Vec<_>) =
            leading.syncs.drain(..).partition(|(index, ..)| *index <= delivered);
        leading.syncs = rest;
        for (index, follower, origin) in ended {
            if follower == cx.me {
                self.on_synced(origin, index, cx);
            } else {
                cx.send(follower, Message::Synced { origin, index });
            }
        }
    }

    /// The leader's answer follows its commits, so by now this server has delivered them, unless the channel broke in
    /// between. Then the client has to ask again.
    pub(super) fn on_synced(&mut self, origin: RequestId, index: u64, cx: &mut Context) {
        if index <= self.delivered && self.waiting.iter().any(|(other, _)| *other == origin) {
            narrate!(cx, story::SYNCED, origin.client);
            self.answer_read_from_state_machine(origin, cx);
        }
    }

    fn answer_read_from_state_machine(&mut self, origin: RequestId, cx: &mut Context) {
        if let Some((_, op)) = self.waiting.iter().find(|(other, _)| *other == origin) {
            let response = self.store.read(&op.key);
            self.answer(origin, Answer::Done(response), cx);
        }
    }
}
