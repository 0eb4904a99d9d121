use super::scenes::{EVEN, P1, P2, TM, transfer};
use crate::atomic_commit::param;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{cut, kill, restart};
use netsplit_sim::{MS, Setting};

/// Leaves the player enough time to intervene between two sends.
const SLOW: Setting = param::send_gap.ms(20);

/// The lab's challenges, in order of difficulty.
pub static TWO_PHASE: &[Challenge] = &[
    Challenge {
        id: "block",
        title: "Leave a bank blocked",
        caption: "Bank A pays Bank B €30. In one action, leave a bank blocked. A bank is blocked if it has \
            voted Yes but can't reach any process that knows the decision.",
        settings: &EVEN,
        seed: 1,
        script: transfer,
        aim: Aim::Reach("blocked"),
        par: 1,
        // Crash the coordinator while both votes are in flight.
        solution: || vec![(130 * MS, kill(TM))],
    },
    Challenge {
        id: "helper",
        title: "Ask the other bank",
        caption: "Get a bank to learn the decision from the other bank instead of the coordinator. Here, the \
            coordinator waits 20 ms between two messages.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], SLOW],
        seed: 1,
        script: transfer,
        aim: Aim::Reach("helped"),
        par: 1,
        // COMMIT goes to p1 at 160 ms, and would go to p2 at 180 ms.
        solution: || vec![(170 * MS, kill(TM))],
    },
    Challenge {
        id: "forgotten-promise",
        title: "A forgotten Yes vote",
        caption: "Here, banks send a Yes vote without forcing it to disk first. Get one bank to commit and \
            the other to abort.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::force_vote.off()],
        seed: 1,
        script: transfer,
        aim: Aim::Violate("AC1 Agreement"),
        par: 2,
        // p2 forgets its vote, and is back up by the time COMMIT arrives.
        solution: || vec![(130 * MS, kill(P2)), (150 * MS, restart(P2))],
    },
];

/// The lab's challenges, in order of difficulty.
pub static THREE_PHASE: &[Challenge] = &[
    Challenge {
        id: "commit-and-abort",
        title: "Commit and abort",
        caption: "In one action, get one bank to commit and the other to abort. A single crash won't be \
            enough.",
        settings: &EVEN,
        seed: 1,
        script: transfer,
        aim: Aim::Violate("AC1 Agreement"),
        par: 1,
        // p1's PRE-COMMIT arrives, but p2's doesn't.
        solution: || vec![(150 * MS, cut(&[&[TM, P1], &[P2]]))],
    },
    Challenge {
        id: "without-pre-commit",
        title: "Without PRE-COMMIT",
        caption: "Here, the coordinator skips PRE-COMMIT and commits as soon as every bank has voted Yes. \
            Get one bank to commit and the other to abort. Two crashes are enough.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], SLOW, param::precommit.off()],
        seed: 1,
        script: transfer,
        aim: Aim::Violate("AC1 Agreement"),
        par: 2,
        // p1 has committed, but p2 is left alone and uncertain, so it aborts.
        solution: || vec![(170 * MS, kill(TM)), (190 * MS, kill(P1))],
    },
];

/// The comparisons with two-phase commit on the left.
pub static TWO_PHASE_COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "coordinator-crash",
        title: "A coordinator crash in 2PC and 3PC",
        about: "On the left (2PC), the banks are blocked and keep their accounts locked until the \
            coordinator recovers. On the right (3PC), they elect a new coordinator, abort and release their \
            locks.",
        scene: "coordinator-crash",
        with: Some("three-phase-commit"),
        right: &[],
    },
    Comparison {
        id: "price",
        title: "The price of not blocking",
        about: "With no failures, both protocols commit. But 3PC needs one more round trip, PRE-COMMIT and \
            ACK, so the banks hold their locks for longer.",
        scene: "transfer",
        with: Some("three-phase-commit"),
        right: &[],
    },
    Comparison {
        id: "replicated",
        title: "A crash with and without replication",
        about: "On the left (Paxos Commit), Coordinator 2 takes over and commits. On the right (plain 2PC), \
            only Coordinator 1 can decide, so the banks are blocked until it recovers and aborts.",
        scene: "replicated",
        with: None,
        right: &[param::replicated.off()],
    },
];

/// The comparisons with three-phase commit on the left.
pub static THREE_PHASE_COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "split",
        title: "A partition in 3PC and 2PC",
        about: "On the left (3PC), each side assumes that the other has crashed, so Bank A commits and Bank \
            B aborts. On the right (2PC), Bank B is blocked until the partition heals, but then it commits \
            as well.",
        scene: "split",
        with: Some("two-phase-commit"),
        right: &[],
    },
    Comparison {
        id: "quorum",
        title: "A partition with and without quorums",
        about: "On the left, Bank C can't reach a quorum, so it waits and later commits like the others. On \
            the right (plain 3PC), Bank C assumes that the others have crashed, so it aborts.",
        scene: "quorum",
        with: None,
        right: &[param::quorum.off()],
    },
];
