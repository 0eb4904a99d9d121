//! The lab's challenges and side-by-side comparisons.

use super::scenes::{EVEN, P1, P2};
use crate::flp::param;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{delay, kill, restart};
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "keep-it-open",
        title: "Stay undecided",
        caption: "p1 and p2 start with 0, and p3 with 1. Left alone, they decide 0 almost immediately. Make \
            a process go through a whole round without receiving a proposal. One action is enough.",
        settings: &[EVEN[0], EVEN[1], param::ones.is(1), param::adversary.off()],
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("round for nothing"),
        par: 1,
        solution: || vec![(5 * MS, delay(P1, P2, 1, 30 * MS))],
    },
    Challenge {
        id: "a-short-sleep",
        title: "A short crash",
        caption: "The rule “Require t + 1 proposals” is off, so a single proposal is enough to decide. Make \
            two processes decide different values. One short crash is all it takes.",
        settings: &[EVEN[0], EVEN[1], param::adversary.off(), param::coin.on(), param::certain.off()],
        seed: 2,
        script: Vec::new,
        aim: Aim::Violate("Agreement"),
        par: 2,
        solution: || vec![(10 * MS, kill(P1)), (50 * MS, restart(P1))],
    },
];

/// The comparisons, in display order.
pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "coin",
        title: "Deterministic or randomized?",
        about: "The same adversary delays messages on both sides. On the left, processes adopt each other's \
            values and never decide. On the right, they flip coins until enough coins show the same value.",
        scene: "for-ever",
        with: None,
        right: &[param::coin.on()],
    },
    Comparison {
        id: "all-or-most",
        title: "Carry on, or wait for every process?",
        about: "p3 has crashed. On the left, the others carry on without it, but don't decide. On the right, \
            they wait for p3 for ever.",
        scene: "dead-or-slow",
        with: None,
        right: &[param::faults.is(0)],
    },
];
