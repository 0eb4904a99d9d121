//! Read repair (§5): after a read, the coordinator updates the replicas that returned stale versions.

use super::Context;
use super::coordinator::{ActiveRequest, RequestKind};
use super::get_and_put::reconciled_answers;
use super::message::{Message, Purpose};
use super::partitioning::home;
use super::replication::is_replica;
use super::story::{self, named};
use netsplit_kit::dotted_versions::Siblings;
use netsplit_sim::{NodeId, narrate, ran};
use std::rc::Rc;

impl ActiveRequest {
    /// Sends the newest versions to the replicas whose responses lacked them.
    pub(super) fn repair(&self, cx: &mut Context) {
        let RequestKind::Read { got, .. } = &self.work else { return };
        if !cx.config.read_repair {
            return;
        }
        let latest = reconciled_answers(got, cx.config);
        let home = home(&self.key, cx.config);
        for (node, versions) in got {
            if *versions == latest || !is_replica(*node, home, cx.config) {
                continue;
            }
            ran!(cx, "repair", *node);
            if *node == cx.me {
                narrate!(cx, story::REPAIRS_ITSELF, named(&self.key, &latest));
                cx.disk.store_versions(&self.key, &latest, cx.config);
            } else {
                narrate!(cx, story::REPAIRS, *node, named(&self.key, &latest));
                let op = self.op;
                let key = self.key.clone();
                let versions = latest.clone();
                cx.send(*node, Message::Write { op, key, versions, purpose: Purpose::Repair });
            }
        }
    }
}

/// Stores the versions that a coordinator has sent as a read repair.
pub(super) fn take_repair(from: NodeId, key: &Rc<str>, versions: &Siblings, cx: &mut Context) {
    ran!(cx, "store");
    ran!(cx, "reconcile");
    if cx.disk.store_versions(key, versions, cx.config) {
        narrate!(cx, story::REPAIRED, named(key, versions), from);
    }
}
