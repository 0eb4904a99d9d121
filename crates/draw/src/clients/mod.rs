//! What clients have asked for, as bars over time, and whether one order explains all of it.

pub mod bars;
pub mod verdict;
