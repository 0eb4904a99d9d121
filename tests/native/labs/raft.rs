//! Tests for the Raft lab.

mod faults;
mod figures;
mod scenes;
