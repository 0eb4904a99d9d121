//! The lab's challenges and side-by-side comparisons.

use super::scenes::{C1, C2, EVEN, N1, N2, N3, N4, N5, PATIENT, QUIET, lead, write};
use crate::multi_paxos::param;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{cut, lose};
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "gap",
        title: "The second overtakes the first",
        caption: "Server 1 is about to propose commands for slots 1 and 2. Get the command for slot 2 \
            chosen first, so that slot 1 becomes a gap.",
        settings: &[QUIET, param::servers.is(3), EVEN[0], EVEN[1], PATIENT[0], PATIENT[1]],
        seed: 1,
        script: || {
            let c1 = N4;
            let c2 = N5;
            vec![(10 * MS, lead(N1)), (300 * MS, write(c1, "n1", "1")), (305 * MS, write(c2, "n1", "2"))]
        },
        aim: Aim::Reach("out of order"),
        par: 2,
        // The first accept request leaves n1 at 320 ms, after one prepare request and five heartbeats.
        solution: || [N2, N3].map(|server| (325 * MS, lose(N1, server, 7))).to_vec(),
    },
    Challenge {
        id: "no-memory-of-it",
        title: "Two commands, one slot",
        caption: "Here, a new leader ignores what other servers have accepted. Get two different commands \
            chosen for the same slot.",
        settings: &[QUIET, EVEN[0], EVEN[1], param::adopt.off()],
        seed: 1,
        script: || vec![(10 * MS, lead(N1)), (300 * MS, write(C1, "n1", "1"))],
        aim: Aim::Violate("Agreement"),
        par: 2,
        // At 360 ms, only n1 has learned that its command is chosen.
        solution: || vec![(361 * MS, cut(&[&[N1], &[N2, N3, N4, N5]])), (1_000 * MS, write(C2, "n2", "2"))],
    },
];

/// The comparisons, in display order.
pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "raft",
        title: "The leader crashes: Multi-Paxos and Raft",
        about: "In Multi-Paxos, any server can become leader: the promises tell it what the others have \
            accepted. In Raft, only a server whose log is up to date can win an election.",
        scene: "leader-dies",
        with: Some("raft"),
        right: &[],
    },
    Comparison {
        id: "load",
        title: "Steady load: Multi-Paxos and Raft",
        about: "In both protocols, a stable leader needs one round trip to a majority for each command. \
            Multi-Paxos announces every decision in a separate message; Raft includes it in the next \
            AppendEntries request.",
        scene: "steady",
        with: Some("raft"),
        right: &[],
    },
    Comparison {
        id: "minority",
        title: "Leader in the minority: Multi-Paxos and Raft",
        about: "In both protocols, a leader that can't reach a majority can't commit anything. Watch the \
            servers on the majority side elect a new leader.",
        scene: "leader-in-minority",
        with: Some("raft"),
        right: &[],
    },
    Comparison {
        id: "zab",
        title: "Primary order: Multi-Paxos and Zab",
        about: "Multi-Paxos can choose a leader's second command without its first. Zab never delivers a \
            change without the earlier ones from the same primary, so each change can safely build on them.",
        scene: "figure-1",
        with: Some("zab"),
        right: &[],
    },
    Comparison {
        id: "in-order",
        title: "Execute early or in slot order?",
        about: "On the left, servers execute a command as soon as they know it's chosen, and they end up \
            with different data. On the right, they execute all commands in slot order, so they all have the \
            same data.",
        scene: "out-of-order-bug",
        with: None,
        right: &[param::in_order.on()],
    },
];
