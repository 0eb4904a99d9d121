//! Challenges and side-by-side comparisons.

use super::scenes::{BY_HAND, COORDINATOR, LAMPORT, MAEKAWA, P1, P2, P3, TOKEN_RING, delegate, print};
use crate::mutual_exclusion::param;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{kill, restart};
use netsplit_sim::{MS, NodeId};

/// The coordinator of three processes.
const C: NodeId = NodeId(3);

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "jump-the-queue",
        title: "Jump the queue",
        caption: "P5 is waiting for the token. In one action, get another process to make a request that \
            causally follows P5's but is granted first.",
        settings: &[TOKEN_RING, BY_HAND, param::processes.is(5)],
        seed: 1,
        script: || vec![(2 * MS, print(NodeId(4)))],
        aim: Aim::Violate("Happened-Before Order"),
        par: 1,
        solution: || vec![(5 * MS, delegate(NodeId(4), NodeId(3)))],
    },
    Challenge {
        id: "forgetful-coordinator",
        title: "The forgetful coordinator",
        caption: "P1 has started a long print job. All the rules are switched on, but the coordinator keeps \
            its state only in memory. Get a second process into the critical section.",
        settings: &[COORDINATOR, BY_HAND, param::printing.ms(1_500)],
        seed: 1,
        script: || vec![(2 * MS, print(P1))],
        aim: Aim::Violate("Mutual Exclusion"),
        par: 3,
        solution: || vec![(50 * MS, kill(C)), (60 * MS, restart(C)), (70 * MS, print(P2))],
    },
    Challenge {
        id: "circular-wait",
        title: "A circular wait",
        caption: "In this run of Maekawa's algorithm, voters never ask for their votes back. Make the \
            processes deadlock.",
        settings: &[MAEKAWA, BY_HAND, param::relinquish.off()],
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("deadlock"),
        par: 3,
        solution: || vec![(5 * MS, print(P1)), (6 * MS, print(P2)), (7 * MS, print(P3))],
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "crash-with-or-without-coordinator",
        title: "Is it safer without a coordinator?",
        about: "P2 crashes while it's idle. On the left, Ricart-Agrawala waits for P2's reply for ever. On \
            the right, the coordinator doesn't need P2, so the others keep printing.",
        scene: "bystander-crashes",
        with: None,
        right: &[COORDINATOR],
    },
    Comparison {
        id: "reply-or-release",
        title: "Ricart-Agrawala or Lamport",
        about: "On both sides, the same two requests are granted in the same order. On the left, \
            Ricart-Agrawala needs four messages for each request. On the right, Lamport's algorithm needs \
            six.",
        scene: "deferred-reply",
        with: None,
        right: &[LAMPORT],
    },
    Comparison {
        id: "votes-kept-or-returned",
        title: "How Maekawa avoids deadlock",
        about: "All three processes ask to print at the same time. On the left, each process keeps its own \
            vote for ever. On the right, a process with a later request gives up its vote, and all three \
            processes get to print.",
        scene: "deadlock-bug",
        with: None,
        right: &[param::relinquish.on()],
    },
];
