//! Updates, and which of two wins: §1.1.

use super::deletion::{schedule_expiry, time_to_live};
use super::disk::HeldUpdate;
use super::{Config, Context, Gossip, Phase, story};
use netsplit_sim::{Micros, NodeId, Value, narrate};
use serde::Serialize;

/// An update of the database's only item. The item's value doesn't matter here, so it is left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Update {
    /// When it was made, by its origin's clock, µs.
    pub stamp: Micros,
    /// The node that made it, which breaks ties between timestamps.
    pub origin: NodeId,
    /// Whether it is a death certificate, which says that the item was deleted (§2).
    pub is_certificate: bool,
}

impl Update {
    /// A new update at this node. Even if the node's clock is behind, it is later than the update that it replaces.
    pub(super) fn next(cx: &Context) -> Self {
        let later = cx.disk.update().map_or(0, |update| update.stamp + 1);
        Update { stamp: cx.now.max(later), origin: cx.me, is_certificate: false }
    }
}

/// Whether `one` replaces `other`: the later timestamp wins (§1.1).
pub fn supersedes(one: Option<Update>, other: Option<Update>, config: &Config) -> bool {
    if config.newest_wins { one > other } else { one.is_some() && one != other }
}

/// Whether this node should adopt an update. An expired death certificate is only of use if there is a copy to cancel.
pub fn is_news(update: Update, cx: &Context) -> bool {
    let is_useless = cx.disk.held.is_none() && time_to_live(update, cx) == Some(0);
    !is_useless && supersedes(Some(update), cx.disk.update(), cx.config)
}

impl Gossip {
    /// A client changes the item at this node (§1.1).
    pub(super) fn make_update(&mut self, cx: &mut Context) {
        let update = Update::next(cx);
        self.adopt(update, Phase::Infective, cx);
        narrate!(cx, story::STARTS, Value::Time(update.stamp));
    }

    /// Stores an update and joins its epidemic in this phase.
    pub(super) fn adopt(&mut self, update: Update, phase: Phase, cx: &mut Context) {
        cx.disk.held = Some(HeldUpdate { update, learned: cx.now });
        *self = Gossip::new(phase);
        self.schedule_next_cycle(cx);
        schedule_expiry(cx);
    }
}
