//! Tests of a single lab that need the stage or the catalogue. The lab's other tests are in its family's crate.

mod broadcast;
mod clocks;
mod elections;
mod isr;
mod messaging;
mod optimistic;
mod partitions;
mod pbft;
mod placement;
mod raft;
mod snapshots;
mod split_brain;
