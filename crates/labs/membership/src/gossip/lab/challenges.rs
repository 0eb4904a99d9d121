//! Side-by-side comparisons, and challenges with their minimal solutions.

use super::scenes::{N4, N8, RUMOUR, SHORT_RETENTION, SPLIT};
use crate::gossip::param;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{kill, restart, run_command, set};
use netsplit_sim::{MS, NodeId};

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "all-hear",
        title: "Reach every node",
        caption: "If you do nothing, this rumour dies out before all 20 nodes have heard it. Make it reach \
            every one of them.",
        settings: &RUMOUR,
        seed: 9,
        script: Vec::new,
        aim: Aim::Reach("everybody knows"),
        par: 1,
        solution: || vec![(250 * MS, set(param::k.is(4)))],
    },
    Challenge {
        id: "overwritten",
        title: "Stale data wins",
        caption: "Here, a node accepts any update that differs from its own, even an older one. Make an \
            older update overwrite a newer one.",
        settings: &[SPLIT[0], SPLIT[1], SPLIT[2], param::newest_wins.off()],
        seed: 5,
        script: Vec::new,
        aim: Aim::Violate("Newest Wins"),
        par: 1,
        solution: || vec![(400 * MS, run_command(NodeId(10), "tell", &[]))],
    },
    Challenge {
        id: "resurrect",
        title: "Resurrect the item",
        caption: "n4 has just deleted the item, and the nodes keep the death certificate for only 700 ms. In \
            two actions, make the deleted item come back.",
        settings: &SHORT_RETENTION,
        seed: 1,
        script: || vec![(750 * MS, run_command(N4, "delete", &[]))],
        aim: Aim::Violate("No Resurrection"),
        par: 2,
        solution: || vec![(780 * MS, kill(N8)), (1_550 * MS, restart(N8))],
    },
];

pub static COMPARISONS: &[Comparison] = &[Comparison {
    id: "certificate-or-erasure",
    title: "Deleting with and without a death certificate",
    about: "n4 deletes the item. On the left, the death certificate spreads to every node. On the right, n4 \
        just erases its copy, and another node gives it the item again in the next cycle.",
    scene: "deleted",
    with: None,
    right: &[param::certificates.off()],
}];
