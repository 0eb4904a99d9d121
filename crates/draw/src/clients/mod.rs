//! Draws client operations as bars on a timeline, and shows whether a single ordering of the operations
//! explains all the results.

pub mod bars;
pub mod verdict;
