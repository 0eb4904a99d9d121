//! Deletes. The paper doesn't describe them, so this module follows Cassandra.
//!
//! A replica that just erased a key would look as if it had missed a write, and repair would bring the value
//! back. So a delete writes a tombstone: a version that replaces the others but that reads don't return.
//! Tombstones take up space, so Cassandra purges them after a grace period (`gc_grace_seconds`). Purging is
//! safe only if every replica has received the tombstone by then.

use super::{Context, story};
use netsplit_kit::dotted_versions::{Siblings, Version};
use netsplit_sim::ran;
use std::rc::Rc;

pub const TOMBSTONE: &str = "†";

pub fn is_tombstone(version: &Version) -> bool {
    *version.value == *TOMBSTONE
}

/// Returns whether `versions` consists of one or more tombstones and nothing else. A write that is concurrent
/// with a delete survives it.
pub fn is_deleted(versions: &Siblings) -> bool {
    !versions.is_empty() && versions.iter().all(|version| is_tombstone(version))
}

/// Returns the versions that aren't tombstones, which are the ones that the application sees.
pub fn live(versions: &Siblings) -> Siblings {
    let mut live = Siblings::default();
    for version in versions.iter().filter(|version| !is_tombstone(version)) {
        live.merge(&Siblings::one(version.clone()));
    }
    live
}

/// Purges the deleted keys whose grace period has expired. Hints expire too, as they do in Cassandra.
pub(super) fn purge(cx: &mut Context) {
    if cx.config.keep_tombstones {
        return;
    }
    let now = cx.now;
    let grace = cx.config.grace;
    let mut purged: Vec<(Rc<str>, Siblings)> = Vec::new();
    let mut keep = |key: &Rc<str>, versions: &Siblings| {
        let expired = is_deleted(versions) && versions.iter().all(|version| version.stamp + grace <= now);
        if expired {
            purged.push((key.clone(), versions.clone()));
        }
        !expired
    };
    cx.disk.store.retain(|key, versions| keep(key, versions));
    cx.disk.hints.retain(|(_, key), versions| keep(key, versions));
    for (key, versions) in purged {
        ran!(cx, "purge" => story::PURGES, &*key);
        cx.disk.purged.get_or_insert_default(key).join(&versions.history());
        cx.disk.changes += 1;
    }
}
