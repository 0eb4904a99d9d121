//! The lab's challenges and side-by-side comparisons.

use super::scenes::{A1, A2, DUEL, EVEN, P1, P2, slow_accepts};
use crate::paxos::param;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{delay, kill, restart};
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "end-the-duel",
        title: "End the duel",
        caption: "p1 and p2 are in a livelock: they keep outbidding each other, so no value is ever chosen. \
            Get a value chosen with a single action.",
        settings: DUEL,
        seed: 1,
        script: slow_accepts,
        aim: Aim::Reach("chosen"),
        par: 1,
        solution: || vec![(300 * MS, kill(P2))],
    },
    Challenge {
        id: "late",
        title: "A late accept request",
        caption: "Here, acceptors break their promises and accept proposals that they should refuse. Get two \
            different values chosen.",
        settings: &[EVEN[0], EVEN[1], param::promise.off(), param::apart.ms(200)],
        seed: 1,
        script: Vec::new,
        aim: Aim::Violate("Agreement"),
        par: 2,
        // The accept requests leave p1 at 90 ms, and p2 begins at 250 ms.
        solution: || vec![(100 * MS, delay(P1, A1, 2, 400 * MS)), (100 * MS, delay(P1, A2, 2, 400 * MS))],
    },
    Challenge {
        id: "bad-memory",
        title: "Bad memory",
        caption: "Here, an acceptor that restarts forgets what it has promised and accepted. Get two \
            different values chosen.",
        settings: &[EVEN[0], EVEN[1], param::stable.off()],
        seed: 1,
        script: Vec::new,
        aim: Aim::Violate("Agreement"),
        par: 4,
        solution: || {
            vec![(300 * MS, kill(A1)), (310 * MS, restart(A1)), (320 * MS, kill(A2)), (330 * MS, restart(A2))]
        },
    },
];

/// The comparisons, in display order.
pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "back-off",
        title: "Retry immediately or back off?",
        about: "On the left, both proposers retry immediately, which leads to a livelock. On the right, each \
            proposer first waits for a random time, so one of them gets through and a value is chosen.",
        scene: "duel",
        with: None,
        right: &[param::backoff.ms(200)],
    },
    Comparison {
        id: "own-value",
        title: "Insist on your own value or adopt the accepted one?",
        about: "On the left, p2 insists on its own value, and a second value is chosen. On the right, p2 \
            adopts p1's value, so only one value is chosen.",
        scene: "own-value-bug",
        with: None,
        right: &[param::adopt.on()],
    },
];
