//! Lamport's clock: the implementation rules IR1 and IR2(b), and the total order ⇒ of all events. IR2(a) is
//! applied where messages are sent, in `events`.
//!
//! As in the paper, C is the clock of a process, and Tm the timestamp of message m.

use super::Config;
use netsplit_sim::{LogicalClock, NodeId};

/// IR1: the clock ticks at every event, so that no two events of a process have the same time.
pub fn ir1(c: &mut u32, config: &Config) {
    if config.tick {
        *c += 1;
    }
}

/// IR2(b): on receipt, the clock advances past the message's timestamp, unless it is already ahead.
pub fn ir2_b(c: &mut u32, tm: u32, config: &Config) {
    if config.take_max {
        *c = (*c).max(tm + 1);
    }
}

/// Returns an event's position in the total order ⇒: by clock, with ties broken by process. Any fixed order
/// of the processes works; this uses their IDs.
pub fn total_order(clock: &LogicalClock, process: NodeId) -> (u32, NodeId) {
    (clock.lamport, process)
}
