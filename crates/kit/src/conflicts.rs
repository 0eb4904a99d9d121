//! Conflict resolution for concurrent writes to the same key.

use super::dotted_versions::{Siblings, Version};
use netsplit_sim::{Context, Protocol, SortedSet, narrate};
use std::rc::Rc;

netsplit_sim::story! {
    all STORY;
    LATEST_WINS "conflicts.latest-wins" "{0} resolves a conflict on {1}: the later timestamp wins, and {4} is lost." => "write lost" => "latest wins";
    KEEPS_BOTH "conflicts.keeps-both" "{0} keeps both conflicting writes to {1} as siblings: {2} and {3}." => "conflict" => "siblings";
    MERGES "conflicts.merges" "{0} merges two conflicting writes to {1} into one list: {4}." => "merged";
}

netsplit_sim::choices! {
    pub enum Conflicts {
        /// The write with the later timestamp wins.
        LastWins "the latest wins" => "last write wins",
        /// Both writes are kept as siblings until a server that has both accepts another write.
        KeepBoth "both are kept" => "keep both",
        /// The values are treated as lists and merged into their union.
        Merge "they are merged" => "merge both",
    }
}

impl Conflicts {
    /// Merges a new version into the stored versions. The result doesn't depend on the order in which
    /// versions arrive.
    pub fn add_version(self, stored: &mut Siblings, new: &Rc<Version>) {
        let new = Siblings::one(new.clone());
        match self {
            Conflicts::LastWins => stored.merge_by_time(&new),
            Conflicts::KeepBoth | Conflicts::Merge => stored.merge(&new),
        }
    }

    /// Returns the value that a client reads from the stored versions.
    pub fn shown(self, stored: &Siblings) -> Option<String> {
        let mut values: Vec<&str> = Vec::new();
        for version in stored.iter() {
            if !values.contains(&&*version.value) {
                values.push(&version.value);
            }
        }
        let text = if self == Conflicts::Merge { merged(&values) } else { values.join(" | ") };
        (!values.is_empty()).then_some(text)
    }

    /// Narrates how the conflict between two values was resolved, given the versions now stored.
    pub fn tell<P: Protocol>(
        self,
        key: &str,
        [one, other]: [&str; 2],
        stored: &Siblings,
        cx: &mut Context<P>,
    ) {
        let now = self.shown(stored).unwrap_or_default();
        match self {
            Conflicts::LastWins => {
                narrate!(cx, LATEST_WINS, key, one, other, if now == one { other } else { one });
            }
            Conflicts::KeepBoth => narrate!(cx, KEEPS_BOTH, key, one, other),
            Conflicts::Merge => narrate!(cx, MERGES, key, one, other, now),
        }
    }
}

/// Returns the value of a stored version that is concurrent with `new`, if any.
pub fn rival(stored: &Siblings, new: &Version) -> Option<Rc<str>> {
    let apart =
        |old: &&Rc<Version>| old.dot != new.dot && !new.past.contains(old.dot) && !old.past.contains(new.dot);
    stored.iter().find(apart).map(|old| old.value.clone())
}

/// Returns the sorted union of comma-separated lists. For example, `milk` and `eggs, milk` give `eggs, milk`.
fn merged(lists: &[&str]) -> String {
    let mut all: SortedSet<&str> = SortedSet::default();
    for item in lists.iter().flat_map(|list| list.split(',')).map(str::trim).filter(|item| !item.is_empty()) {
        all.insert(item, ());
    }
    all.iter().map(|(item, ())| *item).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_merged_list_has_each_item_once() {
        assert_eq!(merged(&["milk", "eggs, milk,"]), "eggs, milk");
    }
}
