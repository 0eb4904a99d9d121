//! Challenges and side-by-side comparisons.

use super::scenes::{C1, C2, N1, N2, N3, N4, N5, delete, read, write};
use crate::quorum::param;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{cut, kill, restart};
use netsplit_sim::{Input, MS, Micros};

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "outdated",
        title: "A stale read",
        caption: "R and W are both 1, so a read quorum and a write quorum needn't overlap. x is 1 on every \
            replica. Get a client to read an old value of x after a new one has been acknowledged.",
        settings: &[param::r.is(1), param::w.is(1), param::rate.per_second(0), param::read_repair.off()],
        seed: 3,
        script: x_is_1,
        aim: Aim::Reach("stale read"),
        par: 3,
        solution: || {
            vec![
                (400 * MS, cut(&[&[N3], &[N1, N2, N4, N5]])),
                (410 * MS, write(C1, "n1", "x", "2")),
                (600 * MS, read(C2, "n3")),
            ]
        },
    },
    Challenge {
        id: "two-values",
        title: "One key, two values",
        caption: "Make two writes to x conflict, so that the store keeps both versions as siblings and a \
            client reads them.",
        settings: &[param::rate.per_second(0)],
        seed: 3,
        script: x_is_1,
        aim: Aim::Reach("siblings"),
        par: 3,
        solution: || {
            vec![
                (400 * MS, write(C1, "n1", "x", "2")),
                (400 * MS, write(C2, "n2", "x", "2")),
                (800 * MS, read(C1, "n3")),
            ]
        },
    },
    Challenge {
        id: "back-from-the-dead",
        title: "Back from the dead",
        caption: "x is 1 on n1, n2 and n3, and tombstones are purged after 500 ms. Delete x, then make the \
            deleted value return to a replica without writing it again.",
        settings: &[param::keep_tombstones.off(), param::rate.per_second(0)],
        seed: 3,
        script: x_is_1,
        aim: Aim::Violate("No Resurrection"),
        par: 3,
        solution: || vec![(400 * MS, kill(N3)), (410 * MS, delete(C1, "n1")), (1_600 * MS, restart(N3))],
    },
];

fn x_is_1() -> Vec<(Micros, Input)> {
    vec![(100 * MS, write(C1, "n1", "x", "1"))]
}

/// The side-by-side comparisons, in display order.
pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "quorum-sizes",
        title: "R = W = 1 or R = W = 2?",
        about: "There are N = 3 replicas. On the left, R + W = 2: the read misses the replica with the new \
            value. On the right, R + W = 4: every read quorum overlaps with every write quorum, and c2 reads \
            x = 2.",
        scene: "stale-read",
        with: None,
        right: &[param::r.is(2), param::w.is(2)],
    },
    Comparison {
        id: "sloppy-and-strict",
        title: "A sloppy quorum or a strict one?",
        about: "In both runs, a network partition cuts c1 off from two replicas. On the left, other nodes \
            stand in for them, so c1 can write, but c2 reads a stale value. On the right, c1's write fails, \
            and c2 never reads stale data.",
        scene: "sloppy-stale",
        with: None,
        right: &[param::sloppy.off()],
    },
    Comparison {
        id: "siblings-and-last-write",
        title: "Siblings or last write wins?",
        about: "Two clients fill the same cart concurrently. On the left, the store keeps both versions, and \
            a client merges them. On the right, the later timestamp wins, and an item is lost.",
        scene: "siblings",
        with: None,
        right: &[param::siblings.off()],
    },
    Comparison {
        id: "grace-periods",
        title: "A short grace period or a long one?",
        about: "n3 is down for 650 ms and misses a delete. On the left, tombstones are purged after 300 ms, \
            and the deleted value comes back. On the right, they are kept for a second, long enough to reach \
            n3.",
        scene: "resurrection",
        with: None,
        right: &[param::grace.ms(1_000)],
    },
];
