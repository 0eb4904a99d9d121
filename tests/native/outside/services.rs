//! The outside judges of the services labs.

use super::judge::Judge;

pub const JUDGES: &[Judge] = &[];
