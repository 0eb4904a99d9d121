//! Challenges: goals that the user reaches with the tools on the page. Each has a solution, and a test checks
//! that every step of the solution is needed.

use super::scenes::EVEN;
use crate::alternating_bit::{RECEIVER, SENDER};
use netsplit_kit::lab::{Aim, Challenge};
use netsplit_kit::script::delay;
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[Challenge {
    id: "late",
    title: "A message that comes late",
    caption: "All rules are on, but one bit is only enough if no message overtakes another. In one \
        action, get a message delivered twice.",
    settings: &EVEN,
    seed: 1,
    script: Vec::new,
    aim: Aim::Violate("In Order, Once"),
    par: 1,
    // A delayed copy of message 1 arrives when B expects message 3, which has the same bit.
    solution: || vec![(10 * MS, delay(SENDER, RECEIVER, 1, 100 * MS))],
}];
