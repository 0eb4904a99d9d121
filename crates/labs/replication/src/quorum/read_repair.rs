//! Read repair (§5): after a read, the coordinator updates the replicas that returned stale versions.

use super::Context;
use super::coordinator::{ActiveRequest, RequestKind};
use super::get_and_put::reconciled_answers;
use super::message::{Message, Purpose};
use super::partitioning::range_of;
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
        let range = range_of(&self.key, cx.config);
        for (node, versions) in got {
            if *versions == latest || !is_replica(*node, range, cx.config) {
                continue;
            }
            report_repair(*node, &self.key, &latest, cx);
            if *node == cx.me {
                cx.disk.store_versions(&self.key, &latest, cx.config);
            } else {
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
    let is_new = cx.disk.store_versions(key, versions, cx.config);
    report_repaired(from, key, versions, is_new, cx);
}

fn report_repair(stale: NodeId, key: &str, latest: &Siblings, cx: &mut Context) {
    ran!(cx, "repair", stale);
    if stale == cx.me {
        narrate!(cx, story::REPAIRS_ITSELF, named(key, latest));
    } else {
        narrate!(cx, story::REPAIRS, stale, named(key, latest));
    }
}

fn report_repaired(from: NodeId, key: &str, versions: &Siblings, is_new: bool, cx: &mut Context) {
    ran!(cx, "store");
    ran!(cx, "reconcile");
    if is_new {
        narrate!(cx, story::REPAIRED, named(key, versions), from);
    }
}
