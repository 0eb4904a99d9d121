//! Logical clocks and physical ones: what happened before what, and what time it is.

pub mod clock_sync;
pub mod clocks;
