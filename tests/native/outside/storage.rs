//! The outside judges of the storage labs.

use super::judge::Judge;

pub const JUDGES: &[Judge] = &[];
