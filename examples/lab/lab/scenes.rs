//! Scenarios, each consisting of settings, a seed and a script of timed inputs.

use crate::alternating_bit::{RECEIVER, SENDER, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::lose;
use netsplit_sim::{Input, MS, Micros, Setting};

/// Settings under which the sender never pauses and every message takes 20 ms, so that a script can predict
/// which messages are in flight.
pub(super) const EVEN: [Setting; 3] = [param::pause.ms(0), param::delay_min.ms(20), param::delay_max.ms(20)];

/// The scenarios, in the order in which the page lists them.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "exchange",
        title: "Message, acknowledgement",
        about: "Nothing gets lost. Each message has another bit than the one before, and is acknowledged with it.",
        settings: &[],
        seed: 1,
        script: Vec::new,
        until: 190 * MS,
        point: Aim::Reach("bit.delivers"),
        opens: 0,
    },
    Scene {
        id: "lost-ack",
        title: "A lost acknowledgement",
        about: "Message 1 arrives, but its acknowledgement is lost. A sends it again; by the bit B sees \
            that it has it already.",
        settings: &EVEN,
        seed: 1,
        script: lose_ack,
        until: 120 * MS,
        point: Aim::Reach("sent again"),
        opens: 0,
    },
    Scene {
        id: "lost-ack-bug",
        title: "The same without the bit",
        about: "The same acknowledgement is lost, but B does not look at the bit: it delivers message 1 twice.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::alternate.off()],
        seed: 1,
        script: lose_ack,
        until: 120 * MS,
        point: Aim::Violate("In Order, Once"),
        opens: 0,
    },
];

/// Drops the first acknowledgement, which is in flight from 20 to 40 ms.
fn lose_ack() -> Vec<(Micros, Input)> {
    vec![(30 * MS, lose(RECEIVER, SENDER, 1))]
}
