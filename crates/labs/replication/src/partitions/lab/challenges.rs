//! Challenges and side-by-side comparisons.

use super::scenes::{C1, C2, N1, N2, SCRIPTED, isolate_n1, write};
use crate::partitions::{Strategy, param};
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::delay;
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "no-answer",
        title: "Make the store unavailable",
        caption: "c1 is writing x = 1 at n1, which needs replies from a majority of the servers. Make n1 \
            refuse the write.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], param::strategy.is(Strategy::AskMajority)],
        seed: 1,
        script: || vec![(50 * MS, write(C1, "1"))],
        aim: Aim::Reach("refused"),
        par: 1,
        solution: || vec![(60 * MS, isolate_n1())],
    },
    Challenge {
        id: "kept-both",
        title: "Create siblings",
        caption: "Here, servers accept writes without coordinating. c1 writes x = 1, then c2 writes x = 2, \
            which normally replaces it. Make the two writes concurrent, so that a server keeps both values \
            as siblings.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], param::strategy.is(Strategy::KeepBoth)],
        seed: 1,
        script: || vec![(50 * MS, write(C1, "1")), (80 * MS, write(C2, "2"))],
        aim: Aim::Reach("conflict"),
        par: 1,
        // At 85 ms, the write x←1 is in flight to n2.
        solution: || vec![(85 * MS, delay(N1, N2, 1, 100 * MS))],
    },
];

/// The side-by-side comparisons, in display order.
pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "right-or-at-all",
        title: "Consistency or availability",
        about: "A network partition cuts off n1 and c1. On the left (CP), n1 can't reach a majority, so it \
            refuses c1's write. On the right (AP), n1 accepts the write, but c2's later write overwrites it \
            when the partition heals.",
        scene: "split-majority",
        with: None,
        right: &[param::strategy.is(Strategy::LatestWins)],
    },
    Comparison {
        id: "right-or-quick",
        title: "Consistency or latency",
        about: "The network is healthy in both runs. On the left, n1 waits for a majority, so c1's write \
            takes 120 ms. On the right, n1 replies immediately and the write takes 40 ms, but reads can be \
            stale.",
        scene: "without-split",
        with: None,
        right: &[param::strategy.is(Strategy::KeepBoth)],
    },
    Comparison {
        id: "majority-or-raft",
        title: "Majority quorums or Raft",
        about: "In both runs, every write needs a majority. On the left, any server can coordinate a write. \
            On the right, Raft has to elect a leader first.",
        scene: "split-majority",
        with: Some("raft"),
        right: &[param::servers.is(3)],
    },
    Comparison {
        id: "stale-or-refused",
        title: "A stale answer or none",
        about: "n1 is cut off and has missed a write. On the left (AP), it answers c1's read with stale data, \
            which violates Linearizability. On the right (CP), it refuses, which violates Availability.",
        scene: "read-stale",
        with: None,
        right: &[param::strategy.is(Strategy::AskMajority)],
    },
];
