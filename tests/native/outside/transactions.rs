//! The outside judges of the transactions labs.

use super::judge::Judge;

pub const JUDGES: &[Judge] = &[];
