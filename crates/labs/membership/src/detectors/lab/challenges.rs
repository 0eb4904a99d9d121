//! Challenges and side-by-side comparisons.

use super::scenes::{N1, N3};
use crate::detectors::{Method, param};
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{cut, heal, set};
use netsplit_sim::{Input, MS, NodeId};

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "accuse-the-innocent",
        title: "Accuse the innocent",
        caption: "In one action, make a member suspect another one that is still running.",
        settings: &[],
        seed: 1,
        script: || vec![(200 * MS, set(param::every.ms(500)))],
        aim: Aim::Reach("wrongly suspected"),
        par: 1,
        solution: || {
            vec![(
                300 * MS,
                Input::Cut {
                    sides: vec![[N3].into_iter().collect(), [N1].into_iter().collect()],
                    one_way: true,
                },
            )]
        },
    },
    Challenge {
        id: "risen",
        title: "Back from the dead",
        caption: "Get the others to suspect a member that is still running. Then let that member hear of the \
            suspicion, so that it can refute it. Two actions are enough.",
        settings: &[param::method.is(Method::Swim)],
        seed: 1,
        script: || vec![(200 * MS, set(param::every.ms(500)))],
        aim: Aim::Reach("contradicts"),
        par: 2,
        solution: || {
            let others: Vec<NodeId> = [0, 1, 3, 4].map(NodeId).into();
            vec![(300 * MS, cut(&[&[N3], &others])), (1_700 * MS, heal())]
        },
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "fixed-or-learned",
        title: "Fixed timeout or φ accrual",
        about: "n3's heartbeats take up to 1.6 s to arrive. On the left, the fixed timeout keeps causing \
            false suspicions. On the right, φ accrual has learned how irregular the heartbeats are, so it \
            waits longer.",
        scene: "uneven",
        with: None,
        right: &[param::method.is(Method::Accrual)],
    },
    Comparison {
        id: "slow-or-guarded",
        title: "What Lifeguard adds",
        about: "Messages take 700 ms to reach n3. On the left, with plain SWIM, n3 wrongly suspects the \
            others. On the right, with Lifeguard, n3 realises that it might be the slow one and waits \
            longer.",
        scene: "slow-member",
        with: None,
        right: &[param::lifeguard.on()],
    },
];
