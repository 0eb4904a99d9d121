//! The outside judges of the membership labs.

use super::judge::Judge;

pub const JUDGES: &[Judge] = &[];
