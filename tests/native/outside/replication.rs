//! The outside judges of the replication labs.

use super::judge::Judge;

pub const JUDGES: &[Judge] = &[];
