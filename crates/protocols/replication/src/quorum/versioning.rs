//! Data versioning (§4.4): a write never changes a version, it adds a new one.
//!
//! Versions and their clocks are in [`netsplit_kit::dotted_versions`]. What nodes cannot reconcile, clients do: see `client`.

use super::{Config, Context};
use netsplit_kit::dotted_versions::{Dot, Siblings, Version, VersionSet};
use std::rc::Rc;

/// Makes a version of a client's write. The context, which the client got from an earlier read, says what it replaces;
/// this node's next sequence number gives it a name.
pub fn new_version(key: &Rc<str>, value: Rc<str>, context: VersionSet, cx: &mut Context) -> Version {
    let made = cx.disk.made.get_or_insert_default(key.clone());
    *made += 1;
    Version { value, dot: Dot { node: cx.me, count: *made }, past: context, stamp: cx.now }
}

/// Syntactic reconciliation: versions that a newer one replaces are dropped. Those that remain are siblings, and kept
/// side by side.
///
/// Without siblings the last write wins (§6): only the version with the latest time is kept.
pub fn reconcile(into: &mut Siblings, versions: &Siblings, config: &Config) {
    if config.siblings { into.merge(versions) } else { into.merge_by_time(versions) }
}

/// Reconciles all of these versions.
pub fn reconciled<'a>(all: impl IntoIterator<Item = &'a Siblings>, config: &Config) -> Siblings {
    let mut left = Siblings::default();
    all.into_iter().for_each(|versions| reconcile(&mut left, versions, config));
    left
}
