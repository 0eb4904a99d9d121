//! Challenges and side-by-side comparisons.

use super::scenes::{N1, N2, SCRIPTED, one_after_the_other};
use crate::multi_leader::param;
use netsplit_kit::conflicts::Conflicts;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::delay;
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "unaware",
        title: "Create a conflict",
        caption: "c1 writes x = 1 at n1, and a little later c2 writes x = 2 at n2. Normally, the second \
            write just replaces the first. Make the two writes concurrent, so that they conflict.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], param::conflicts.is(Conflicts::KeepBoth)],
        seed: 1,
        script: one_after_the_other,
        aim: Aim::Reach("conflict"),
        par: 1,
        // At 65 ms, n1's write is in flight to n2.
        solution: || vec![(65 * MS, delay(N1, N2, 1, 100 * MS))],
    },
    Challenge {
        id: "apart-for-good",
        title: "Make the replicas diverge",
        caption: "Here, each leader keeps the write that reaches it last. c1 writes x = 1, then c2 writes x \
            = 2. Make two leaders end up with different values, although both have received both writes.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], param::by_stamp.off()],
        seed: 1,
        script: one_after_the_other,
        aim: Aim::Violate("Convergence"),
        par: 1,
        solution: || vec![(65 * MS, delay(N1, N2, 1, 100 * MS))],
    },
];

/// The side-by-side comparisons, in display order.
pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "arrival-or-stamp",
        title: "Resolving by arrival or by timestamp",
        about: "n1 and n2 receive two conflicting writes in opposite orders. On the left, each keeps the \
            write that arrives last, so they diverge. On the right, both keep the write with the later \
            timestamp.",
        scene: "by-arrival-bug",
        with: None,
        right: &[param::by_stamp.on()],
    },
    Comparison {
        id: "leaders-or-majority",
        title: "A partition: multi-leader or Raft",
        about: "Clients write on both sides of a network partition. On the left, both leaders accept their \
            writes, which then conflict. On the right, Raft commits only writes that a majority has stored, \
            so conflicts can't arise.",
        scene: "both-sides-write",
        with: Some("raft"),
        right: &[param::servers.is(3)],
    },
];
