//! The lab's challenges and side-by-side comparisons.

use super::scenes::lying::lie;
use super::scenes::{QUIET, R0, R1, R2, R3, time_out};
use crate::pbft::{byzantine, param};
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_sim::{MS, Setting};

/// A setting that makes clients send requests frequently.
const BUSY: Setting = param::rate.per_second(4);

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "one-liar",
        title: "One Byzantine replica is enough",
        caption: "A quorum here is only f + 1 replicas, not 2f + 1. Use one Byzantine replica to make two \
            honest ones disagree about the order of requests.",
        settings: &[BUSY, param::quorums.off()],
        seed: 1,
        script: Vec::new,
        aim: Aim::Violate("Safety"),
        par: 1,
        solution: || vec![(100 * MS, lie(R0, &byzantine::TWO_FACED))],
    },
    Challenge {
        id: "new-primary",
        title: "A new primary",
        caption: "The primary is healthy, and no client is sending requests. Get the replicas to move to the \
            next view. How many of them have to time out first?",
        settings: &[QUIET],
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("view changed"),
        par: 2,
        solution: || vec![(100 * MS, time_out(R1)), (100 * MS, time_out(R2))],
    },
    Challenge {
        id: "accomplice",
        title: "One fault too many",
        caption: "Here, PBFT tolerates only one Byzantine replica (f = 1), and every rule is on. Make two \
            honest replicas execute different requests with the same sequence number.",
        settings: &[BUSY],
        seed: 1,
        script: Vec::new,
        aim: Aim::Violate("Safety"),
        par: 2,
        solution: || {
            vec![(100 * MS, lie(R0, &byzantine::TWO_FACED)), (100 * MS, lie(R3, &byzantine::TWO_FACED))]
        },
    },
];

/// The comparisons, in display order.
pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "price",
        title: "The price of Byzantine faults",
        about: "PBFT and Raft both tolerate one faulty node here. PBFT needs four replicas and three phases, \
            because a replica might lie. Raft gets by with three servers, but tolerates only crashes. \
            Compare the number of messages.",
        scene: "price",
        with: Some("raft"),
        right: &[crate::raft::param::servers.is(3)],
    },
    Comparison {
        id: "commit",
        title: "Execute now, or wait for COMMITs?",
        about: "In both runs, the same messages are lost and r0 crashes. On the left, r0 has already \
            executed a request that isn't prepared anywhere else. On the right, r0 hasn't executed it. Watch \
            which request gets number 1 in the next view.",
        scene: "no-commit-bug",
        with: None,
        right: &[param::commit_phase.on()],
    },
    Comparison {
        id: "silence",
        title: "Replace the primary, or wait?",
        about: "The primary stops sending messages. On the left, the backups time out and replace it in a \
            view change. On the right, they wait for ever.",
        scene: "silent-primary",
        with: None,
        right: &[param::new_primary.off()],
    },
    Comparison {
        id: "quorums",
        title: "Quorums of 2f + 1 or f + 1 replicas?",
        about: "r0 is two-faced in both runs. On the left, any two quorums share an honest replica. On the \
            right, two quorums might share only r0, which votes for both requests.",
        scene: "two-faced",
        with: None,
        right: &[param::quorums.off()],
    },
    Comparison {
        id: "first-reply",
        title: "f + 1 matching replies, or just one?",
        about: "r3 sends c2 a wrong result. On the left, c2 waits for f + 1 matching replies. On the right, \
            it accepts the first reply.",
        scene: "forged-reply",
        with: None,
        right: &[param::equal_replies.off()],
    },
    Comparison {
        id: "proofs",
        title: "Check the NEW-VIEW, or trust it?",
        about: "The new primary, r1, leaves out a request that has already been executed. On the left, the \
            other replicas check its NEW-VIEW and refuse it. On the right, they trust it.",
        scene: "hidden-votes",
        with: None,
        right: &[param::proofs.off()],
    },
];
