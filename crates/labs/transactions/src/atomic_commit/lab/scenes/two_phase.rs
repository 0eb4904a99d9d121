use super::{EVEN, ONE_NO, P2, QUIET, TM, bank_recovers, coordinator_crash, pays, transfer};
use crate::atomic_commit::param;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{kill, restart, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

/// The lab's scenes, in display order.
pub static TWO_PHASE: &[Scene] = &[
    Scene {
        id: "transfer",
        title: "A transfer commits",
        about: "Bank A pays Bank B €30. In the voting phase, the coordinator asks both banks to vote. Both \
            vote Yes, so in the decision phase, the coordinator tells them to commit.",
        settings: &[QUIET],
        seed: 1,
        script: transfer,
        until: 400 * MS,
        point: Aim::Reach("committed"),
        opens: 0,
    },
    ONE_NO,
    Scene {
        id: "in-doubt",
        title: "The coordinator crashes",
        about: "Both banks vote Yes, but the coordinator crashes before it can decide. The banks are in \
            doubt, so they keep their accounts locked until it recovers.",
        settings: &EVEN,
        seed: 1,
        script: || vec![pays(), (141 * MS, kill(TM)), (2_200 * MS, restart(TM))],
        until: 2_600 * MS,
        point: Aim::Reach("blocked"),
        opens: 600 * MS,
    },
    Scene {
        id: "coordinator-crash",
        title: "One crash blocks both banks",
        about: "Coordinator 1 crashes while both Yes votes are on their way. The banks are blocked: they \
            must keep their accounts locked until Coordinator 1 recovers. Meanwhile, Coordinator 2 starts \
            another transfer, which can't get the locks and is aborted.",
        settings: &[
            EVEN[0],
            EVEN[1],
            EVEN[2],
            param::coordinators.is(2),
            param::lock_timeout.ms(1_000),
            param::vote_timeout.ms(1_300),
        ],
        seed: 1,
        script: blocked,
        until: 3_000 * MS,
        point: Aim::Reach("blocked"),
        opens: 250 * MS,
    },
    Scene {
        id: "bank-recovers",
        title: "A bank recovers in doubt",
        about: "Bank B votes Yes, crashes and misses the decision. When it restarts, its DT log (distributed \
            transaction log) contains only the vote, so Bank B locks its account again and asks the others.",
        settings: &EVEN,
        seed: 1,
        script: bank_recovers,
        until: 900 * MS,
        point: Aim::Reach("helped"),
        opens: 0,
    },
    Scene {
        id: "bank-crashes-before-vote",
        title: "Bank B crashes before it can vote",
        about: "Bank B is down when its VOTE-REQ arrives. After the vote timeout, the coordinator aborts. \
            That's safe: without Bank B's Yes, no process can have committed.",
        settings: &EVEN,
        seed: 1,
        script: crash_before_vote,
        until: 800 * MS,
        point: Aim::Reach("aborted"),
        opens: 0,
    },
    Scene {
        id: "cooperative",
        title: "Bank A passes on the decision",
        about: "The coordinator crashes after telling only Bank A to commit. With cooperative termination, \
            Bank B asks Bank A and commits too.",
        settings: &EVEN,
        seed: 1,
        script: between_commits,
        until: 1_000 * MS,
        point: Aim::Reach("helped"),
        opens: 0,
    },
    Scene {
        id: "presumed-abort",
        title: "Presumed abort",
        about: "The coordinator crashes and restarts with no record of T1. When the banks ask, it presumes \
            that T1 was aborted. T2 commits, so the coordinator must remember T2 until both banks have sent \
            an ACK.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::presumed_abort.on()],
        seed: 1,
        script: presumed,
        until: 1_300 * MS,
        point: Aim::Reach("presumed abort"),
        opens: 0,
    },
    Scene {
        id: "impatient",
        title: "An impatient coordinator",
        about: "The coordinator waits just 25 ms for the votes, but a round trip takes 40 ms. It aborts, \
            although no process has failed and both banks vote Yes.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::vote_timeout.ms(25)],
        seed: 1,
        script: transfer,
        until: 400 * MS,
        point: Aim::Violate("AC3 Abort Justified"),
        opens: 0,
    },
    Scene {
        id: "alone-bug",
        title: "Bug: Bank B decides on its own",
        about: "The coordinator crashes after sending COMMIT only to Bank A. Bank B is in doubt, but it \
            stops waiting and aborts: Bank A has paid €30 that Bank B never receives.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::wait_in_doubt.off()],
        seed: 1,
        script: between_commits,
        until: 1_000 * MS,
        point: Aim::Violate("AC1 Agreement"),
        opens: 0,
    },
    Scene {
        id: "replicated",
        title: "A replicated coordinator",
        about: "With Paxos Commit, the banks send their Yes votes to three coordinators. The leader, \
            Coordinator 1, crashes before the votes arrive. Coordinator 2 takes over, finds the votes and \
            commits without waiting for Coordinator 1.",
        settings: &REPLICATED,
        seed: 1,
        script: coordinator_crash,
        until: 2_600 * MS,
        point: Aim::Reach("new leader"),
        opens: 125 * MS,
    },
    Scene {
        id: "no-majority",
        title: "Two of three coordinators crash",
        about: "Paxos Commit needs a majority of the coordinators. Coordinator 2 has both Yes votes, but it \
            can't decide alone, so the banks are blocked until Coordinator 3 recovers.",
        settings: &REPLICATED,
        seed: 1,
        script: no_majority,
        until: 4_000 * MS,
        point: Aim::Reach("blocked"),
        opens: 1_600 * MS,
    },
];

const REPLICATED: [Setting; 5] =
    [EVEN[0], EVEN[1], EVEN[2], param::coordinators.is(3), param::replicated.on()];

/// The second coordinator, in scenes that have several.
const TM2: NodeId = NodeId(1);
const TM3: NodeId = NodeId(2);

fn no_majority() -> Vec<(Micros, Input)> {
    vec![pays(), (130 * MS, kill(TM)), (130 * MS, kill(TM3)), (2_500 * MS, restart(TM3))]
}

fn blocked() -> Vec<(Micros, Input)> {
    let mut script = coordinator_crash();
    let other = run_command(TM2, "transfer", &[("from", "p2"), ("to", "p1"), ("amount", "10")]);
    script.insert(2, (900 * MS, other));
    script
}

fn crash_before_vote() -> Vec<(Micros, Input)> {
    vec![pays(), (110 * MS, kill(P2)), (600 * MS, restart(P2))]
}

/// Crashes the coordinator between its two COMMITs: p1's is sent at 142 ms, and p2's would follow 2 ms later.
fn between_commits() -> Vec<(Micros, Input)> {
    vec![pays(), (143 * MS, kill(TM))]
}

fn presumed() -> Vec<(Micros, Input)> {
    let again = run_command(TM, "transfer", &[("from", "p2"), ("to", "p1"), ("amount", "20")]);
    vec![pays(), (130 * MS, kill(TM)), (300 * MS, restart(TM)), (900 * MS, again)]
}
