//! Read your writes (Terry et al. 1994): a client lists its own writes with a read, and the result must include them.

use netsplit_kit::dotted_versions::{Siblings, Version, VersionSet};
use serde::Serialize;
use std::rc::Rc;

/// A client's acknowledged writes of one key.
#[derive(Clone, Debug, Default, Serialize)]
pub struct OwnWrites {
    /// All of them.
    pub versions: VersionSet,
    /// The most recent one.
    pub last: Option<Rc<Version>>,
    /// Whether the client has used the key under last write wins. What was discarded then doesn't come back.
    pub last_write_has_won: bool,
}

impl OwnWrites {
    /// The version that beats the client's most recent write under last write wins, or that write itself.
    pub fn winner<'a>(&self, found: &'a Siblings) -> Option<&'a Rc<Version>> {
        let last = self.last.as_ref()?;
        found.iter().find(|version| (version.stamp, version.dot) >= (last.stamp, last.dot))
    }

    /// Whether the client had already seen this version when it last wrote.
    pub fn has_overwritten(&self, version: &Version) -> bool {
        self.last.as_ref().is_some_and(|last| last.past.contains(version.dot))
    }
}
