//! The tests of the drawings that need a real lab.

mod diagram;
mod experiments;
mod space;
mod swarm;
