use super::{EVEN, ONE_NO, P1, P2, QUIET, TM, bank_recovers, coordinator_crash, pays, transfer};
use crate::atomic_commit::param;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, delay, heal, kill, restart, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

/// The lab's scenes, in display order.
pub static THREE_PHASE: &[Scene] = &[
    Scene {
        id: "transfer",
        title: "A transfer commits",
        about: "Bank A pays Bank B €30, and both banks vote Yes. PRE-COMMIT tells them that every vote was \
            Yes. The coordinator commits only once both have sent an ACK.",
        settings: &[QUIET],
        seed: 1,
        script: transfer,
        until: 400 * MS,
        point: Aim::Reach("committed"),
        opens: 0,
    },
    ONE_NO,
    Scene {
        id: "takes-over",
        title: "A crash after PRE-COMMIT",
        about: "Both banks have the PRE-COMMIT when the coordinator crashes. They know that every vote was \
            Yes, so Bank A takes over and they commit without waiting.",
        settings: &EVEN,
        seed: 1,
        script: || vec![pays(), (183 * MS, kill(TM)), (1_000 * MS, restart(TM))],
        until: 1_300 * MS,
        point: Aim::Reach("new coordinator"),
        opens: 150 * MS,
    },
    Scene {
        id: "coordinator-crash",
        title: "The banks elect a new coordinator",
        about: "The coordinator crashes before the Yes votes arrive. Bank A becomes the new coordinator. \
            Both banks are uncertain, so no process can have committed, and Bank A aborts. The old \
            coordinator asks for the decision later.",
        settings: &EVEN,
        seed: 1,
        script: coordinator_crash,
        until: 2_600 * MS,
        point: Aim::Reach("aborted"),
        opens: 0,
    },
    Scene {
        id: "crash-between",
        title: "A crash between two PRE-COMMITs",
        about: "The coordinator crashes after sending PRE-COMMIT to Bank A but not to Bank B. Bank A becomes \
            the new coordinator. Following termination rule TR4, it sends PRE-COMMIT to Bank B, then \
            commits.",
        settings: &EVEN,
        seed: 1,
        script: between_pre_commits,
        until: 1_300 * MS,
        point: Aim::Reach("new coordinator"),
        opens: 135 * MS,
    },
    Scene {
        id: "bank-recovers",
        title: "The others go on without Bank B",
        about: "Bank B votes Yes and crashes. The coordinator gets no ACK from Bank B and commits after a \
            timeout. When Bank B restarts, its log contains the Yes vote but no decision, so it asks the \
            others.",
        settings: &EVEN,
        seed: 1,
        script: bank_recovers,
        until: 1_200 * MS,
        point: Aim::Reach("helped"),
        opens: 145 * MS,
    },
    Scene {
        id: "total-failure",
        title: "Total failure",
        about: "All three processes crash before the coordinator can decide. Those that recover first must \
            wait, because a process that's still down might have decided. The coordinator can't abort until \
            Bank B is back.",
        settings: &EVEN,
        seed: 1,
        script: total_failure,
        until: 2_000 * MS,
        point: Aim::Reach("total failure"),
        opens: 980 * MS,
    },
    Scene {
        id: "split",
        title: "A partition breaks atomicity",
        about: "A network partition cuts Bank B off just before PRE-COMMIT can reach it. The coordinator \
            assumes that Bank B has crashed and commits with Bank A. Bank B assumes that the other two have \
            crashed and aborts.",
        settings: &EVEN,
        seed: 1,
        script: split,
        until: 2_600 * MS,
        point: Aim::Violate("AC1 Agreement"),
        opens: 235 * MS,
    },
    Scene {
        id: "pause",
        title: "The coordinator was only paused",
        about: "The coordinator is paused for over a second. The banks assume that it has crashed and abort. \
            When it resumes, it finds two Yes votes waiting and commits.",
        settings: &EVEN,
        seed: 1,
        script: pause,
        until: 2_600 * MS,
        point: Aim::Violate("AC1 Agreement"),
        opens: 600 * MS,
    },
    Scene {
        id: "late",
        title: "One vote arrives too late",
        about: "Bank B's Yes vote is delayed by 600 ms. The banks assume that the coordinator has crashed, \
            elect Bank A and abort. Then the vote arrives, and the coordinator commits. No process has \
            failed: one slow message was enough.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::vote_timeout.ms(1_000)],
        seed: 1,
        script: late,
        until: 1_200 * MS,
        point: Aim::Violate("AC1 Agreement"),
        opens: 125 * MS,
    },
    Scene {
        id: "late-pre-commit",
        title: "PRE-COMMIT arrives too late",
        about: "The PRE-COMMIT to Bank B is delayed. The coordinator times out, commits and tells only Bank \
            A. Then the coordinator and Bank A crash. Bank B is still uncertain, so it aborts. 3PC is safe \
            only if messages arrive on time.",
        settings: &EVEN,
        seed: 1,
        script: late_pre_commit,
        until: 1_800 * MS,
        point: Aim::Violate("AC1 Agreement"),
        opens: 145 * MS,
    },
    Scene {
        id: "quorum",
        title: "Quorums keep a partition safe",
        about: "A network partition cuts Bank C off before it gets PRE-COMMIT. Bank A and Bank B form a \
            quorum, so they commit. Bank C can't reach a quorum and must not abort. It's blocked until the \
            partition heals, then commits too.",
        settings: &QUORUM,
        seed: 1,
        script: minority_cut_off,
        until: 2_800 * MS,
        point: Aim::Reach("blocked"),
        opens: 600 * MS,
    },
    Scene {
        id: "abort-quorum",
        title: "The majority aborts",
        about: "During a network partition, the coordinator can reach only Bank A, and one ACK isn't enough \
            to commit. Bank B and Bank C form an abort quorum and abort. Once the partition heals, Bank A \
            aborts too.",
        settings: &QUORUM,
        seed: 1,
        script: majority_cut_off,
        until: 2_800 * MS,
        point: Aim::Reach("aborted"),
        opens: 1_000 * MS,
    },
];

const QUORUM: [Setting; 5] = [EVEN[0], EVEN[1], EVEN[2], param::participants.is(3), param::quorum.on()];
const P3: NodeId = NodeId(3);

/// p1 pays both other banks. The first PRE-COMMIT leaves at 144 ms, and the network is partitioned just
/// afterwards.
fn split_three_banks(sides: &[&[NodeId]]) -> Vec<(Micros, Input)> {
    let pays = run_command(TM, "transfer", &[("from", "p1"), ("to", "p2,p3"), ("amount", "30")]);
    vec![(100 * MS, pays), (145 * MS, cut(sides)), (2_200 * MS, heal())]
}

fn minority_cut_off() -> Vec<(Micros, Input)> {
    split_three_banks(&[&[TM, P1, P2], &[P3]])
}

fn majority_cut_off() -> Vec<(Micros, Input)> {
    split_three_banks(&[&[TM, P1], &[P2, P3]])
}

/// Crashes the coordinator between its two PRE-COMMITs: p1's is sent at 142 ms, and p2's would follow 2 ms
/// later.
fn between_pre_commits() -> Vec<(Micros, Input)> {
    vec![pays(), (143 * MS, kill(TM))]
}

fn total_failure() -> Vec<(Micros, Input)> {
    let crash = [TM, P1, P2].map(|node| (130 * MS, kill(node)));
    let back = [(500 * MS, P1), (900 * MS, TM), (1_400 * MS, P2)].map(|(at, node)| (at, restart(node)));
    [pays()].into_iter().chain(crash).chain(back).collect()
}

fn split() -> Vec<(Micros, Input)> {
    vec![pays(), (143 * MS, cut(&[&[TM, P1], &[P2]])), (2_000 * MS, heal())]
}

fn pause() -> Vec<(Micros, Input)> {
    vec![pays(), (130 * MS, Input::Pause(TM)), (1_500 * MS, Input::Resume(TM))]
}

fn late() -> Vec<(Micros, Input)> {
    vec![pays(), (130 * MS, delay(P2, TM, 1, 600 * MS))]
}

/// Delays p2's PRE-COMMIT, then crashes the coordinator between its two COMMITs: p1's is sent at 244 ms, and
/// p2's would follow 2 ms later.
fn late_pre_commit() -> Vec<(Micros, Input)> {
    vec![pays(), (150 * MS, delay(TM, P2, 2, 1_300 * MS)), (245 * MS, kill(TM)), (400 * MS, kill(P1))]
}
