//! Data versioning (§4.4): versions are immutable, and each write adds a new one.
//!
//! Versions and their clocks are in [`netsplit_kit::dotted_versions`]. Clients reconcile any versions that
//! the nodes can't reconcile themselves: see `client`.

use super::given::stamp_at;
use super::{Config, Context};
use netsplit_kit::dotted_versions::{Dot, Siblings, Version, VersionSet};
use std::rc::Rc;

/// Creates a version for a client's write. The context, which the client got from an earlier read, lists the
/// versions that the write replaces. This node's next sequence number identifies the new version.
pub fn new_version(key: &Rc<str>, value: Rc<str>, context: VersionSet, cx: &mut Context) -> Version {
    let made = cx.disk.made.get_or_insert_default(key.clone());
    *made += 1;
    let count = *made;
    Version { value, dot: Dot { node: cx.me, count }, past: context, stamp: stamp_at(cx.timestamp) }
}

/// Performs syntactic reconciliation: drops every version that a newer one replaces. The remaining versions
/// are kept as siblings.
///
/// With siblings turned off, the last write wins (§6): only the version with the latest timestamp is kept.
pub fn reconcile(into: &mut Siblings, versions: &Siblings, config: &Config) {
    if config.siblings { into.merge(versions) } else { into.merge_by_time(versions) }
}

/// Reconciles several sets of versions into one.
pub fn reconciled<'a>(all: impl IntoIterator<Item = &'a Siblings>, config: &Config) -> Siblings {
    let mut left = Siblings::default();
    all.into_iter().for_each(|versions| reconcile(&mut left, versions, config));
    left
}
