use super::scenes::{QUIET, change_map};
use crate::placement::{FailureDomain, Scheme, param};
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::run_command;
use netsplit_sim::{Input, MS, NodeId};

/// The node that has k1 before n6 joins.
const OLD: NodeId = NodeId(4);

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "move-some",
        title: "Move some keys",
        caption: "Change the cluster map so that some keys have to move to a different node.",
        settings: &[QUIET],
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("keys move"),
        par: 1,
        solution: || vec![(50 * MS, change_map("take-in", "n6"))],
    },
    Challenge {
        id: "no-such-key",
        title: "Lose track of a key",
        caption: "n6 is about to join, and nodes reply without waiting for keys that are still on their way. \
            In two actions, make a client believe that k1 doesn't exist.",
        settings: &[QUIET, param::way.is(Scheme::Modulo), param::wait.off()],
        seed: 1,
        script: || vec![(50 * MS, change_map("take-in", "n6"))],
        aim: Aim::Violate("Found Where It Is"),
        par: 2,
        solution: || {
            vec![(60 * MS, Input::Pause(OLD)), (70 * MS, run_command(NodeId(7), "read", &[("key", "k1")]))]
        },
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "modulo-or-ring",
        title: "Modulo or consistent hashing?",
        about: "n6 joins five other nodes. On the left, with modulo, 36 of the 40 keys move. On the right, \
            with consistent hashing, only 8 keys move: those that n6 takes over.",
        scene: "modulo",
        with: None,
        right: &[param::way.is(Scheme::Ring)],
    },
    Comparison {
        id: "racks-or-nodes",
        title: "Different racks, or just different nodes?",
        about: "Every key has two replicas, and rack A loses power. On the left, the replicas are in \
            different racks, so every key can still be read. On the right, they're only on different nodes, \
            and some keys had both in rack A.",
        scene: "rack-fails",
        with: None,
        right: &[param::domain.is(FailureDomain::Node)],
    },
];
