//! The outside judges of the consensus labs.

use super::judge::Judge;

pub const JUDGES: &[Judge] = &[];
