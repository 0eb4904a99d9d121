//! The space-time diagram: one lane per actor, with time running to the right, messages as diagonals and
//! faults as marks.
//!
//! Each frame only translates one SVG group. Its contents are drawn in chunks ([`piece`]), which are redrawn
//! only when their geometry changes. The geometry is computed from the trace alone ([`scene`], [`lanes`]),
//! using binary search.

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
