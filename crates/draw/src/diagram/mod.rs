//! The space-time diagram: a lane per actor, time to the right, messages as diagonals, faults as marks.
//!
//! A frame only moves one group: what it holds is drawn in pieces ([`piece`]) that are drawn again when their numbers
//! change. The numbers come from the trace alone ([`scene`], [`lanes`]), by binary search.

pub mod backdrop;
pub mod causal;
pub mod figure;
pub mod find;
pub mod hit;
pub mod lanes;
pub mod piece;
pub mod scale;
pub mod scene;

#[cfg(test)]
mod tests;
