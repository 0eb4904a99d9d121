//! Draws client operations as bars on a timeline, and shows whether a single order explains all their
//! results.

pub mod bars;
pub mod verdict;
