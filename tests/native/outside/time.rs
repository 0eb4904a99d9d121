//! The outside judges of the time labs.

use super::judge::Judge;

pub const JUDGES: &[Judge] = &[];
