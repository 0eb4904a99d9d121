//! What the protocol guarantees, checked after every event.

use super::{Config, Message, RECEIVER, SENDER, Station, story};
use netsplit_sim::prelude::*;

netsplit_sim::properties! {
    IN_ORDER_ONCE "In Order, Once": "What was delivered is what was sent, in order, without gaps or repetitions.";
}

/// What the checks remember of the run.
#[derive(Clone, Default)]
pub struct Monitors {
    was_overtaken: bool,
}

impl Properties for Station {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    /// Checks that the n-th message delivered is message n.
    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        monitors.was_overtaken |= seen.in_flight().any(|message| is_overtaken(message, seen));
        let disk = &seen.nodes[RECEIVER.index()].disk;
        if disk.number != disk.delivered {
            let line = sentence!(story::OUT_OF_ORDER, RECEIVER, disk.number, disk.delivered);
            report.add_violation(IN_ORDER_ONCE, &[RECEIVER], line);
        }
    }

    /// With all rules on, every violation must have its cause here.
    fn check_assumptions(run: &mut Assumptions, monitors: &Monitors, _: &[NodeState<Self>], _: &Config) {
        run.assume_disks_survive(ALL_ROLES);
        if monitors.was_overtaken {
            run.add_broken(story::OVERTAKEN.fill_placeholders([]));
        }
    }
}

/// Whether a message in flight has fallen so far behind that its bit now stands for a newer message.
fn is_overtaken(message: &Message, seen: &MonitorContext<Station>) -> bool {
    let sent = &seen.nodes[SENDER.index()].disk;
    let received = &seen.nodes[RECEIVER.index()].disk;
    match *message {
        // After a wipe, the numbers start again.
        _ if !seen.faults.wiped.is_empty() => false,
        Message::Data { number, .. } => number < received.number,
        Message::Ack { bit } => seen.config.check_ack && bit == sent.bit && received.number < sent.number,
    }
}
