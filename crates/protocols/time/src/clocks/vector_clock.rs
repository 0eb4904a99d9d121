//! The vector clock: Mattern's §7, "Vector time". It has an entry for each process.
//! [`netsplit_sim::LogicalClock::compare`] compares two vectors by his Definition 4.
//!
//! Fidge's timestamps for asynchronous communication are such vectors, too, but there the receiver also
//! increments the sender's entry.

use super::Config;
use netsplit_sim::NodeId;

/// A process increments its own entry at each of its events.
pub fn tick(c: &mut [u32], me: NodeId, config: &Config) {
    if config.tick {
        c[me.index()] += 1;
    }
}

/// On receipt of the timestamp `t`, each entry becomes the larger of the two: now the receiver knows
/// everything that the sender knew.
pub fn merge(c: &mut [u32], t: &[u32], config: &Config) {
    if config.merge {
        for (mine, theirs) in c.iter_mut().zip(t) {
            *mine = (*mine).max(*theirs);
        }
    }
}
