//! Anti-entropy: §1.3, and as a backup of rumours: §1.5.
//!
//! Two nodes compare their databases and resolve the differences. The paper suggests comparing checksums first, so
//! that only differences are sent. With a single item, its timestamp does that job.

use super::cycle::{learned_in_this_cycle, partners};
use super::update::{Update, is_news, supersedes};
use super::{Config, Context, Gossip, Message, Phase, story};
use netsplit_sim::{NodeId, narrate};

/// Whether databases are compared in this cycle: in every one (§1.3), or rarely, where anti-entropy only backs up
/// rumours (§1.5).
pub fn is_due(cycle: u64, config: &Config) -> bool {
    config.anti_entropy() && (!config.rumours() || cycle.is_multiple_of(config.compare_every))
}

/// Tells each partner of this cycle how new its own database is. The partner answers in `on_digest`.
pub fn resolve_difference(cx: &mut Context) {
    let newest = cx.disk.update();
    for partner in partners(cx) {
        cx.send(partner, Message::Digest(newest));
    }
}

impl Gossip {
    /// The paper's `ResolveDifference` (§1.3), at the partner: `s` has said how new its database is.
    ///
    /// - Pull: `s` gets what is newer here, if that was here when the cycle began.
    /// - Push: what `s` has is newer, so this node asks for it.
    /// - Push–pull: whichever of the two applies.
    pub(super) fn on_digest(&mut self, s: NodeId, theirs: Option<Update>, cx: &mut Context) {
        let mine = cx.disk.update();
        if cx.config.pulls() && !learned_in_this_cycle(cx) && supersedes(mine, theirs, cx.config) {
            self.send_update(s, cx);
        } else if cx.config.pushes() && supersedes(theirs, mine, cx.config) {
            cx.send(s, Message::Want);
        }
    }

    /// Sends the partner the update that it lacks.
    pub(super) fn send_update(&mut self, to: NodeId, cx: &mut Context) {
        if let Some(update) = cx.disk.update() {
            self.sent += 1;
            cx.send(to, Message::Update(update));
        }
    }

    /// Adopts the update that a comparison showed to be missing.
    ///
    /// On its own, anti-entropy is a simple epidemic: a node that knows the update stays infective. Behind rumours, the
    /// update could become a hot rumour again. Here it doesn't (the cautious choice of §1.5): few nodes still lack it.
    pub(super) fn on_update(&mut self, from: NodeId, update: Update, cx: &mut Context) {
        if is_news(update, cx) {
            let phase = if cx.config.rumours() { Phase::Removed } else { Phase::Infective };
            self.adopt(update, phase, cx);
            if update.is_certificate {
                narrate!(cx, story::GETS_CERTIFICATE, from);
            } else {
                narrate!(cx, story::FINDS, from, update.origin);
            }
        }
    }
}
