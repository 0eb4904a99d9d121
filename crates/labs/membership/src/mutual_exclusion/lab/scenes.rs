//! One-click scenarios.

use crate::mutual_exclusion::{Algorithm, name, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{delay, kill, run_command};
use netsplit_sim::{Input, MS, NodeId, Setting};

pub(super) const P1: NodeId = NodeId(0);
pub(super) const P2: NodeId = NodeId(1);
pub(super) const P3: NodeId = NodeId(2);

pub(super) const COORDINATOR: Setting = param::algorithm.is(Algorithm::Coordinator);
pub(super) const TOKEN_RING: Setting = param::algorithm.is(Algorithm::TokenRing);
pub(super) const LAMPORT: Setting = param::algorithm.is(Algorithm::Lamport);
pub(super) const MAEKAWA: Setting = param::algorithm.is(Algorithm::Maekawa);
/// Processes make no random requests.
pub(super) const BY_HAND: Setting = param::pause.ms(0);

pub(super) fn print(process: NodeId) -> Input {
    run_command(process, "print", &[])
}

pub(super) fn delegate(from: NodeId, to: NodeId) -> Input {
    run_command(from, "delegate", &[("to", &name(to))])
}

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "deferred-reply",
        title: "Ricart-Agrawala: the reply that waits",
        about: "P1 and P3 want to print at the same time. Their timestamps are equal, so the process with \
            the lower number wins. P1 defers its reply until it has finished printing.",
        settings: &[],
        seed: 1,
        script: || vec![(2 * MS, print(P1)), (4 * MS, print(P3))],
        until: 200 * MS,
        point: Aim::Reach("reply deferred"),
        opens: 0,
    },
    Scene {
        id: "coordinator",
        title: "A coordinator keeps the queue",
        about: "All three processes ask the coordinator for permission. The coordinator grants one request \
            and queues the others. Each turn costs three messages: a request, a grant and a release.",
        settings: &[COORDINATOR, BY_HAND],
        seed: 1,
        script: || vec![(2 * MS, print(P2)), (12 * MS, print(P3)), (22 * MS, print(P1))],
        until: 320 * MS,
        point: Aim::Reach("request queued"),
        opens: 0,
    },
    Scene {
        id: "token-ring",
        title: "A token goes round",
        about: "Only the process that holds the token can print. P5 asks first, but the token reaches P3 first. \
            The token keeps moving even when no process needs it.",
        settings: &[TOKEN_RING, BY_HAND, param::processes.is(5)],
        seed: 1,
        script: || vec![(2 * MS, print(NodeId(4))), (12 * MS, print(P3))],
        until: 240 * MS,
        point: Aim::Reach("entered"),
        opens: 0,
    },
    Scene {
        id: "request-queue",
        title: "Lamport: every process keeps the queue",
        about: "P1 and P3 want to print. Every process sorts the two requests in the same way, so all \
            processes agree that P1 goes first.",
        settings: &[LAMPORT, BY_HAND],
        seed: 1,
        script: || vec![(2 * MS, print(P3)), (4 * MS, print(P1))],
        until: 210 * MS,
        point: Aim::Reach("entered"),
        opens: 0,
    },
    Scene {
        id: "voting-sets",
        title: "Maekawa: three votes out of seven",
        about: "P1 and P3 each ask only their own voting set. P4 belongs to both sets but has only one vote, \
            so P1 and P3 can't both enter the critical section.",
        settings: &[MAEKAWA, BY_HAND, param::processes.is(7)],
        seed: 1,
        script: || vec![(2 * MS, print(P1)), (14 * MS, print(P3))],
        until: 220 * MS,
        point: Aim::Reach("entered"),
        opens: 0,
    },
    Scene {
        id: "bystander-crashes",
        title: "One crash blocks every process",
        about: "P2 crashes without ever having asked for the printer. Ricart-Agrawala needs a reply from \
            every process, so P1 and P3 now wait for ever.",
        settings: &[BY_HAND],
        seed: 1,
        script: || vec![(10 * MS, kill(P2)), (20 * MS, print(P1)), (70 * MS, print(P3))],
        until: 200 * MS,
        point: Aim::Reach("waits for a crashed node"),
        opens: 0,
    },
    Scene {
        id: "tie-bug",
        title: "Bug: a tie with no winner",
        about: "P1 and P3 send requests with the same timestamp. Without a tie-break, neither request has \
            priority, so each process replies to the other and both print.",
        settings: &[BY_HAND, param::tie_break.off()],
        seed: 1,
        script: || vec![(2 * MS, print(P1)), (4 * MS, print(P3))],
        until: 80 * MS,
        point: Aim::Violate("Mutual Exclusion"),
        opens: 0,
    },
    Scene {
        id: "overtaken-bug",
        title: "Bug: an acknowledgement overtakes a request",
        about: "Without FIFO channels, P1's acknowledgement reaches P2 before P1's request does. As a \
            result, P1 and P2 each believe that their own request is first in the queue.",
        settings: &[LAMPORT, BY_HAND, param::processes.is(2), param::fifo.off(), param::printing.ms(100)],
        seed: 1,
        script: || vec![(2 * MS, print(P1)), (3 * MS, delay(P1, P2, 1, 30 * MS)), (4 * MS, print(P2))],
        until: 110 * MS,
        point: Aim::Violate("Mutual Exclusion"),
        opens: 0,
    },
    Scene {
        id: "deadlock-bug",
        title: "Bug: votes that never come back",
        about: "All three processes vote for themselves, but each one also needs its neighbour's vote. Votes \
            are never taken back, so Maekawa's algorithm deadlocks.",
        settings: &[MAEKAWA, BY_HAND, param::relinquish.off()],
        seed: 1,
        script: || vec![(2 * MS, print(P1)), (4 * MS, print(P2)), (6 * MS, print(P3))],
        until: 120 * MS,
        point: Aim::Reach("deadlock"),
        opens: 0,
    },
];
