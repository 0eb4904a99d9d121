//! The stage of a swarm: with so many nodes each is a dot.

pub mod border;
pub mod figure;
pub mod grid;
pub mod marks;
pub mod outline;
