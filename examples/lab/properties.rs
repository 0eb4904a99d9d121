//! What the protocol guarantees, checked after every event.

use super::{RECEIVER, Station, story};
use netsplit_sim::prelude::*;

netsplit_sim::properties! {
    IN_ORDER_ONCE "In Order, Once": "What was delivered is what was sent, in order, without gaps or repetitions.";
}

impl Properties for Station {
    type Monitors = ();

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    /// Checks that the n-th message delivered is message n.
    fn check_after_event((): &mut (), seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let disk = &seen.nodes[RECEIVER.index()].disk;
        if disk.number != disk.delivered {
            let line = sentence!(story::OUT_OF_ORDER, RECEIVER, disk.number, disk.delivered);
            report.add_violation(IN_ORDER_ONCE, &[RECEIVER], line);
        }
    }
}
