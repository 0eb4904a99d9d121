//! The vector clock, with one entry per process (Mattern, §7, "Vector time").
//! [`netsplit_sim::LogicalClock::compare`] compares two vectors according to Mattern's Definition 4.
//!
//! Fidge's timestamps for asynchronous communication are similar, except that the receiver also increments
//! the sender's entry.

use super::Config;
use netsplit_sim::NodeId;

/// A process increments its own entry at each of its events.
pub fn tick(c: &mut [u32], me: NodeId, config: &Config) {
    if config.tick {
        c[me.index()] += 1;
    }
}

/// Merges a received timestamp `t` by taking the maximum of each entry, so that the receiver's clock covers
/// the sender's causal past.
pub fn merge(c: &mut [u32], t: &[u32], config: &Config) {
    if config.merge {
        for (mine, theirs) in c.iter_mut().zip(t) {
            *mine = (*mine).max(*theirs);
        }
    }
}
