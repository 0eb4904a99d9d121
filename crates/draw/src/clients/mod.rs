//! Shows client operations as bars on a timeline, and whether a single order explains all their results.

pub mod bars;
pub mod verdict;
