//! Challenges and side-by-side comparisons.

use super::scenes::{BY_HAND, P2, P3, P4, P5, RING, elect, suspect};
use crate::elections::{RingOrder, param};
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::kill;
use netsplit_sim::{Input, MS};

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "usurper",
        title: "Leader without a crash",
        caption: "All the rules of the Bully algorithm are switched on. In one action, make a process \
            declare itself the leader while a higher-numbered process is still running.",
        settings: &[],
        seed: 1,
        script: Vec::new,
        aim: Aim::Violate("Highest Number Wins"),
        par: 1,
        solution: || vec![(20 * MS, Input::Pause(P5))],
    },
    Challenge {
        id: "second-attempt",
        title: "A second attempt",
        caption: "P5 has crashed, but no process has noticed yet. Make a process restart its election after \
            it has already received an OK message.",
        settings: &[BY_HAND],
        seed: 1,
        script: || vec![(5 * MS, kill(P5))],
        aim: Aim::Reach("election repeated"),
        par: 2,
        solution: || vec![(10 * MS, suspect(P3)), (55 * MS, kill(P4))],
    },
    Challenge {
        id: "discarded",
        title: "A number that goes nowhere",
        caption: "If just one process starts a ring election, numbers are only forwarded or replaced. Make a \
            process discard a number.",
        settings: &[RING, BY_HAND],
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("number discarded"),
        par: 2,
        solution: || vec![(5 * MS, elect(P2)), (6 * MS, elect(P5))],
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "two-leaders-or-none",
        title: "A partition: two leaders or none",
        about: "P1 and P2 are cut off, and P1 starts an election. On the left, the Bully algorithm elects a \
            second leader after a timeout. On the right, the ring algorithm has no timeouts, so the election \
            stalls.",
        scene: "partition",
        with: None,
        right: &[RING],
    },
    Comparison {
        id: "descending-or-ascending",
        title: "The order on the ring matters",
        about: "All five processes start an election at the same time. On the left, the numbers decrease \
            along the ring, and finding the winner takes 15 messages. On the right, the numbers increase, \
            and only 9 messages are needed.",
        scene: "all-start",
        with: None,
        right: &[param::order.is(RingOrder::Ascending)],
    },
];
