//! The read-your-writes guarantee (Terry et al. 1994): a client sends a list of its own writes with each
//! read, and the result must include them.

use netsplit_kit::dotted_versions::{Siblings, Version, VersionSet};
use serde::Serialize;
use std::rc::Rc;

/// A client's acknowledged writes to one key.
#[derive(Clone, Debug, Default, Serialize)]
pub struct OwnWrites {
    /// The versions that these writes created.
    pub versions: VersionSet,
    /// The version that the client's most recent write created.
    pub last: Option<Rc<Version>>,
    /// Whether the client has used the key under last write wins. Versions discarded during that time can't
    /// be recovered.
    pub last_write_has_won: bool,
}

impl OwnWrites {
    /// Returns a version in `found` that either is the client's most recent write or beats that write under
    /// last write wins.
    pub fn winner<'a>(&self, found: &'a Siblings) -> Option<&'a Rc<Version>> {
        let last = self.last.as_ref()?;
        found.iter().find(|version| (version.stamp, version.dot) >= (last.stamp, last.dot))
    }

    /// Whether the client had already seen this version when it last wrote.
    pub fn has_overwritten(&self, version: &Version) -> bool {
        self.last.as_ref().is_some_and(|last| last.past.contains(version.dot))
    }
}
