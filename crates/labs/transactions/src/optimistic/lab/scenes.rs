//! In all scenes, a message takes 10 ms. A transfer that starts at 0 therefore locks its rows at 70 and 90 ms, and
//! commits them at 130 and 150 ms.

use crate::optimistic::{BOB, JOE, account, client_id, param};
use netsplit_kit::lab::{Aim, Comparison, Scene, Settings};
use netsplit_kit::script::{delay, kill, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const FIRST: NodeId = client_id(0);
pub(super) const SECOND: NodeId = client_id(1);

const MIN: Setting = param::delay_min.ms(10);
const MAX: Setting = param::delay_max.ms(10);
const IDLE: Setting = param::rate.per_second(0);
/// Long enough for a client that is alive, and short enough to watch.
const LIFETIME: Setting = param::lifetime.ms(100);

pub(super) const QUIET: Settings = &[MIN, MAX, IDLE, LIFETIME];
pub(super) const NO_VALIDATION: Settings = &[MIN, MAX, IDLE, LIFETIME, param::validate.off()];

/// The lab's scenes, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "transfer",
        title: "A transfer and a reader",
        about: "Client 1 locks both rows and commits a transfer of €1. Client 2's start timestamp is later \
            than the commit timestamp, so Client 2 sees the whole transfer.",
        settings: &[MIN, MAX],
        seed: 1,
        script: || vec![(0, order(FIRST, "transfer", BOB, 1)), (108 * MS, read(SECOND))],
        until: 175 * MS,
        point: Aim::Reach("secondary locked"),
        opens: 58 * MS,
    },
    Scene {
        id: "figure-4",
        title: "Bob pays Joe €7",
        about: "This scene follows Figure 4 of the paper. The client locks and prewrites both rows at its \
            start timestamp, 7. Then it replaces the locks with write records at its commit timestamp, 8, \
            beginning with the primary lock.",
        settings: &[MIN, MAX],
        seed: 1,
        script: || vec![(0, transfer())],
        until: 160 * MS,
        point: Aim::Reach("secondary locked"),
        opens: 58 * MS,
    },
    Scene {
        id: "conflict",
        title: "The first committer wins",
        about: "Both clients have read Bob's balance of €10 and want to add to it. Client 1 commits first. \
            Client 2 finds that newer commit when it tries to prewrite, so it aborts and starts again.",
        settings: QUIET,
        seed: 1,
        script: two_deposits,
        until: 270 * MS,
        point: Aim::Reach("write-write conflict"),
        opens: 68 * MS,
    },
    Scene {
        id: "roll-back",
        title: "A crash before the commit point",
        about: "Client 1 crashes while both rows are locked. Client 2 finds the primary lock still in place, \
            which means that the transfer hasn't committed. Client 2 therefore rolls both rows back.",
        settings: QUIET,
        seed: 1,
        script: || vec![(0, transfer()), (95 * MS, kill(FIRST)), (145 * MS, read(SECOND))],
        until: 315 * MS,
        point: Aim::Reach("rolled back"),
        opens: 163 * MS,
    },
    Scene {
        id: "roll-forward",
        title: "A crash after the commit point",
        about: "Client 1 commits the primary row and crashes, leaving Joe's row locked. Client 2 follows \
            that lock to the primary row, finds a write record, and finishes the transfer.",
        settings: QUIET,
        seed: 1,
        script: crash_after_the_primary,
        until: 275 * MS,
        point: Aim::Reach("rolled forward"),
        opens: 193 * MS,
    },
    Scene {
        id: "slow-client",
        title: "The client was only slow",
        about: "Client 1's commit is delayed until its locks have expired, and Client 2 rolls the \
            transaction back. The rollback is safe: the primary lock is gone, so the delayed commit fails.",
        settings: QUIET,
        seed: 1,
        script: || vec![(0, transfer()), (121 * MS, delay(FIRST, BOB, 3, 75 * MS)), (145 * MS, read(SECOND))],
        until: 220 * MS,
        point: Aim::Reach("primary lock lost"),
        opens: 173 * MS,
    },
    Scene {
        id: "contention",
        title: "Four clients, one row",
        about: "Four clients pay into Bob's account at the same time. Only one client can commit in each \
            round, and the others throw their work away.",
        settings: &[MIN, MAX, IDLE, LIFETIME, param::clients.is(4)],
        seed: 1,
        script: || {
            (0..4)
                .map(|index| (u64::from(index) * 2 * MS, order(client_id(index), "deposit", BOB, 1)))
                .collect()
        },
        until: 620 * MS,
        point: Aim::Reach("write-write conflict"),
        opens: 20 * MS,
    },
    Scene {
        id: "write-skew-bug",
        title: "Write skew under snapshot isolation",
        about: "As in Percolator itself, reads aren't validated. Each client sees a total of €12 and \
            withdraws €10 from a different account. The writes don't conflict, so both transactions commit, \
            and the total drops below zero.",
        settings: NO_VALIDATION,
        seed: 1,
        script: || vec![(0, order(FIRST, "withdraw", BOB, 10)), (4 * MS, order(SECOND, "withdraw", JOE, 10))],
        until: 150 * MS,
        point: Aim::Violate("Serializability"),
        opens: 88 * MS,
    },
    Scene {
        id: "lost-update-bug",
        title: "Bug: a lost update",
        about: "Client 2 writes Bob's row even though Client 1 has changed it since Client 2 took its \
            snapshot. Bob starts with €10 and receives €5 and €3, but ends up with only €13.",
        settings: &[MIN, MAX, IDLE, LIFETIME, param::write_check.off()],
        seed: 1,
        script: two_deposits,
        until: 165 * MS,
        point: Aim::Violate("No Lost Update"),
        opens: 104 * MS,
    },
    Scene {
        id: "half-a-transfer-bug",
        title: "Bug: clean-up ignores the primary",
        about: "Client 2 erases the expired lock in Joe's row without checking the primary row, which shows \
            that the transfer has committed. Bob has paid €7, but Joe never gets the money.",
        settings: &[MIN, MAX, IDLE, LIFETIME, param::ask_primary.off()],
        seed: 1,
        script: crash_after_the_primary,
        until: 275 * MS,
        point: Aim::Violate("Atomicity"),
        opens: 193 * MS,
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "locking",
        title: "Optimistic or pessimistic?",
        about: "Four clients want to update the same row. On the left, the clients that lose the race abort \
            and try again. On the right, each client locks the row before reading it, so clients wait but \
            never abort.",
        scene: "contention",
        with: None,
        right: &[param::pessimistic.on()],
    },
    Comparison {
        id: "validation",
        title: "Snapshot isolation or serializability?",
        about: "On the left, only writes are checked, and both withdrawals commit. On the right, each client \
            also checks the row that it only read, so the conflict is detected.",
        scene: "write-skew-bug",
        with: None,
        right: &[param::validate.on()],
    },
];

/// Returns the command with this name for an account and an amount in euros.
pub(super) fn order(client: NodeId, name: &str, row: NodeId, amount: u64) -> Input {
    run_command(client, name, &[("account", account(row)), ("amount", &amount.to_string())])
}

pub(super) fn read(client: NodeId) -> Input {
    run_command(client, "read", &[])
}

pub(super) fn transfer() -> Input {
    order(FIRST, "transfer", BOB, 7)
}

/// Client 2 reads before Client 1 locks the row, and its prewrite arrives after Client 1 has committed.
fn two_deposits() -> Vec<(Micros, Input)> {
    vec![
        (0, order(FIRST, "deposit", BOB, 5)),
        (5 * MS, order(SECOND, "deposit", BOB, 3)),
        (46 * MS, delay(SECOND, BOB, 2, 45 * MS)),
    ]
}

fn crash_after_the_primary() -> Vec<(Micros, Input)> {
    vec![(0, transfer()), (135 * MS, kill(FIRST)), (145 * MS, read(SECOND))]
}
