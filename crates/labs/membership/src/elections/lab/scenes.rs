//! One-click scenarios.

use crate::elections::{Algorithm, RingOrder, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, kill, restart, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const P1: NodeId = NodeId(0);
pub(super) const P2: NodeId = NodeId(1);
pub(super) const P3: NodeId = NodeId(2);
pub(super) const P4: NodeId = NodeId(3);
pub(super) const P5: NodeId = NodeId(4);

pub(super) const BULLY: Setting = param::algorithm.is(Algorithm::Bully);
pub(super) const RING: Setting = param::algorithm.is(Algorithm::Ring);
pub(super) const DESCENDING: Setting = param::order.is(RingOrder::Descending);
/// Processes start an election only when they are told to.
pub(super) const BY_HAND: Setting = param::automatic.off();

pub(super) fn elect(process: NodeId) -> Input {
    run_command(process, "elect", &[])
}

pub(super) fn suspect(process: NodeId) -> Input {
    run_command(process, "suspect", &[])
}

/// P4 answers P3, and crashes before it can announce that it has won.
fn winner_crashes() -> Vec<(Micros, Input)> {
    vec![(5 * MS, kill(P5)), (10 * MS, suspect(P3)), (55 * MS, kill(P4))]
}

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "next-in-line",
        title: "Bully: the next in line takes over",
        about: "The leader, P5, crashes, and P3 notices. P3 sends an ELECTION message to P4 and P5. P4 \
            answers OK but gets no answer from P5, so P4 announces its victory with a COORDINATOR message.",
        settings: &[],
        seed: 1,
        script: || vec![(2 * MS, kill(P5)), (5 * MS, suspect(P3))],
        until: 120 * MS,
        point: Aim::Reach("leader elected"),
        opens: 0,
    },
    Scene {
        id: "leader-crashes",
        title: "Bully: three elections for one crash",
        about: "P5 crashes, and P2 is the first to notice. P2 contacts the higher-numbered processes, which \
            start their own elections. P4 gets no answer from P5, so P4 wins.",
        settings: &[],
        seed: 1,
        script: || vec![(5 * MS, kill(P5)), (10 * MS, suspect(P2))],
        until: 130 * MS,
        point: Aim::Reach("leader elected"),
        opens: 0,
    },
    Scene {
        id: "bully-returns",
        title: "The bully returns",
        about: "P4 has replaced P5 and is doing the job well. Then P5 restarts and takes over anyway, \
            because it has the higher number. That's how the Bully algorithm got its name.",
        settings: &[BY_HAND],
        seed: 1,
        script: || vec![(5 * MS, kill(P5)), (10 * MS, suspect(P4)), (60 * MS, restart(P5))],
        until: 110 * MS,
        point: Aim::Reach("leader replaced"),
        opens: 0,
    },
    Scene {
        id: "winner-crashes",
        title: "The winner crashes too",
        about: "P4 answers P3 with an OK, but crashes before it can announce its victory. P3 waits for a \
            while, then starts a new election and wins.",
        settings: &[BY_HAND],
        seed: 1,
        script: winner_crashes,
        until: 250 * MS,
        point: Aim::Reach("election repeated"),
        opens: 0,
    },
    Scene {
        id: "partition",
        title: "A partition gives two leaders",
        about: "P1 and P2 are cut off from the others. P2 gets no answer and declares itself the leader, \
            while P5 still leads the other side. In Raft, two servers out of five couldn't elect a leader.",
        settings: &[BY_HAND],
        seed: 1,
        script: || vec![(5 * MS, cut(&[&[P1, P2], &[P3, P4, P5]])), (10 * MS, elect(P1))],
        until: 130 * MS,
        point: Aim::Reach("two leaders"),
        opens: 0,
    },
    Scene {
        id: "ring",
        title: "Ring: the highest number goes round",
        about: "P1 starts an election. Each process forwards any number that is higher than its own, and \
            replaces a lower number with its own. P5 wins when its own number comes back, and a second round \
            announces the result.",
        settings: &[RING, BY_HAND],
        seed: 1,
        script: || vec![(2 * MS, elect(P1))],
        until: 230 * MS,
        point: Aim::Reach("number replaced"),
        opens: 0,
    },
    Scene {
        id: "all-start",
        title: "Ring: all start at the same time",
        about: "The numbers decrease along the ring, so each number travels as far as possible before P5 \
            discards it. This is the worst case, which takes N(N + 1)/2 election messages.",
        settings: &[RING, BY_HAND, DESCENDING],
        seed: 1,
        script: || [P1, P2, P3, P4, P5].map(|process| (2 * MS, elect(process))).into(),
        until: 180 * MS,
        point: Aim::Reach("number discarded"),
        opens: 0,
    },
    Scene {
        id: "late-ok-bug",
        title: "Bug: the OK comes too late",
        about: "P3 waits for less than one round-trip time. It declares itself the leader while P4's OK is \
            still on its way, and then P4 declares itself the leader too.",
        settings: &[BY_HAND, param::full_wait.off(), param::delay_min.ms(16)],
        seed: 1,
        script: || vec![(5 * MS, kill(P5)), (10 * MS, suspect(P3))],
        until: 90 * MS,
        point: Aim::Reach("two leaders"),
        opens: 0,
    },
    Scene {
        id: "no-retry-bug",
        title: "Bug: waiting for a crashed winner",
        about: "P4 answers P3 with an OK and then crashes. P3 waits for the announcement without a timeout, so the \
            group never gets a leader.",
        settings: &[BY_HAND, param::retry.off()],
        seed: 1,
        script: winner_crashes,
        until: 250 * MS,
        point: Aim::Reach("winner crashed"),
        opens: 0,
    },
    Scene {
        id: "no-discard-bug",
        title: "Bug: every number gets round",
        about: "P1 and P3 both start an election on the ring. No process discards lower numbers, so P1 and \
            P3 both get their own numbers back, and both win.",
        settings: &[RING, BY_HAND, param::processes.is(3), param::discard.off()],
        seed: 1,
        script: || vec![(2 * MS, elect(P1)), (2 * MS, elect(P3))],
        until: 70 * MS,
        point: Aim::Reach("two leaders"),
        opens: 0,
    },
];
