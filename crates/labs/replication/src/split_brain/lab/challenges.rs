//! Challenges and side-by-side comparisons.

use super::scenes::{NO_FENCING, NO_MAJORITY, NO_STONITH, QUIET, R1, R2, R3, STEADY, W1, W2, ask, w1_asks};
use crate::split_brain::param;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::cut;
use netsplit_sim::{Input, MS};

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "shot",
        title: "Shoot the other node",
        caption: "w1 has the lease. Get w2 to take over and power off w1 (STONITH). That only happens if w1 \
            hasn't released the lease cleanly.",
        settings: &[QUIET, STEADY[0], STEADY[1]],
        seed: 1,
        script: w1_asks,
        aim: Aim::Reach("STONITH"),
        par: 2,
        solution: || vec![(200 * MS, Input::Pause(W1)), (1_200 * MS, ask(W2))],
    },
    Challenge {
        id: "two-holders",
        title: "Two leaders",
        caption: "Here, a worker can get the lease without a majority, but it asks only when you tell it to. \
            Make both workers hold the lease at the same time.",
        settings: &[QUIET, STEADY[0], STEADY[1], NO_MAJORITY],
        seed: 1,
        script: Vec::new,
        aim: Aim::Violate("One Holder"),
        par: 3,
        solution: || {
            vec![(100 * MS, cut(&[&[R1, W1], &[R2, R3, W2]])), (200 * MS, ask(W1)), (200 * MS, ask(W2))]
        },
    },
    Challenge {
        id: "lost-deposit",
        title: "A lost deposit",
        caption: "w1 has the lease. Fencing tokens and STONITH are off. Make an acknowledged deposit \
            disappear without two workers ever holding the lease at the same time.",
        settings: &[QUIET, STEADY[0], STEADY[1], NO_FENCING, NO_STONITH],
        seed: 1,
        script: w1_asks,
        aim: Aim::Violate("Balance"),
        par: 3,
        solution: || {
            vec![(200 * MS, Input::Pause(W1)), (1_200 * MS, ask(W2)), (1_750 * MS, Input::Resume(W1))]
        },
    },
];

/// The side-by-side comparisons.
pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "split",
        title: "Without and with a majority",
        about: "In both runs, a network partition separates the workers. On the left, both get the lease. On \
            the right, only w2 can reach a majority, so only w2 gets it.",
        scene: "split",
        with: None,
        right: &[param::majority.on()],
    },
    Comparison {
        id: "pause",
        title: "Without and with fencing tokens",
        about: "After a pause, w1 writes with an expired lease. On the left, it overwrites w2's deposit. On \
            the right, the bank rejects w1's old token.",
        scene: "pause",
        with: None,
        right: &[param::fencing.on()],
    },
];
