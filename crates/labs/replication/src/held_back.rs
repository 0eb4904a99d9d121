//! An update that is held back or in flight counts as a copy only if a server can still apply it.

use netsplit_kit::dotted_versions::{Dot, VersionSet};

netsplit_sim::story! {
    BLOCKED "replication.blocked" "{0} was told that {1} is stored, but no server can ever apply it: an update that has to come first is lost.";
}

/// Returns the updates that the servers would end up with if they shared what they have `applied` and received
/// all `pending` updates.
pub fn recoverable<'a, T>(
    applied: impl Iterator<Item = &'a VersionSet>,
    pending: impl Iterator<Item = (Dot, T)>,
    is_ready: impl Fn(&T, &VersionSet) -> bool,
) -> VersionSet {
    let mut known = VersionSet::default();
    applied.for_each(|theirs| known.join(theirs));
    let mut pending: Vec<_> = pending.filter(|(dot, _)| !known.contains(*dot)).collect();
    while let Some(place) = pending.iter().position(|(_, update)| is_ready(update, &known)) {
        known.add(pending.remove(place).0);
    }
    known
}
