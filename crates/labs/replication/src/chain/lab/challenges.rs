//! Challenges and side-by-side comparisons.

use super::scenes::{C1, C2, M, N1, N2, N3, QUIET, read, write};
use crate::chain::param;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{cut, kill};
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "shorter-chain",
        title: "A new tail",
        caption: "n3 is the tail. Get another server to take its place.",
        settings: &[QUIET],
        seed: 1,
        script: || vec![(30 * MS, write("1"))],
        aim: Aim::Reach("new tail"),
        par: 1,
        solution: || vec![(200 * MS, kill(N3))],
    },
    Challenge {
        id: "two-answers",
        title: "Two answers",
        caption: "Here, the tail answers reads without a lease. Get a client to read an old value after a \
            newer one has been acknowledged.",
        settings: &[QUIET, param::leased.off()],
        seed: 1,
        script: || vec![(30 * MS, write("1"))],
        aim: Aim::Violate("Strong Consistency"),
        par: 3,
        solution: || {
            vec![
                (200 * MS, cut(&[&[N1, N2, C1, M], &[N3, C2]])),
                (800 * MS, write("2")),
                (1_000 * MS, read(C2)),
            ]
        },
    },
];

/// The comparisons, in display order.
pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "which-end",
        title: "Reply from the head or the tail?",
        about: "c1 changes x from 1 to 2. On the left, the head acknowledges the write, but c2 then reads 1 \
            at the tail: a stale read. On the right, the write hasn't been acknowledged yet, so 1 is still a \
            correct answer.",
        scene: "head-answers-bug",
        with: None,
        right: &[param::tail_answers.on()],
    },
    Comparison {
        id: "sure",
        title: "Why a lease?",
        about: "n3 has been cut off and replaced as the tail. On the left, it still answers c2, with stale \
            data. On the right, n3's lease has expired, so it doesn't answer.",
        scene: "stale-tail-bug",
        with: None,
        right: &[param::leased.on()],
    },
    Comparison {
        id: "chain-primary",
        title: "When the first server crashes: chain or primary-backup?",
        about: "n1 crashes. In the chain, on the left, the master makes n2 the new head. With \
            primary-backup, on the right, there is no master: n2 has to notice the crash itself and fetch \
            another server's log before it takes over.",
        scene: "head-fails",
        with: Some("primary-backup"),
        right: &[],
    },
    Comparison {
        id: "throughput",
        title: "Who does the work: chain or primary-backup?",
        about: "c1's update takes 50 ms to compute. On the left, the tail answers c2's reads while the head \
            is busy. On the right, the primary handles both updates and reads, so the reads have to wait. \
            However, the update finishes sooner there, because the backups store it in parallel.",
        scene: "shared-work",
        with: Some("primary-backup"),
        right: &[],
    },
];
