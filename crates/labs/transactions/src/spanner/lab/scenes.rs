//! In all scenes, a message takes 3 ms unless the script delays it.

use crate::spanner::{CLIENTS, SHARDS, TIME_MASTER, account, param};
use netsplit_kit::lab::{Aim, Comparison, Scene, Settings};
use netsplit_kit::script::{delay, kill, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const A: NodeId = SHARDS[0];
pub(super) const B: NodeId = SHARDS[1];
pub(super) const ALICE: NodeId = CLIENTS[0];
pub(super) const BOB: NodeId = CLIENTS[1];

const MIN: Setting = param::delay_min.ms(3);
const MAX: Setting = param::delay_max.ms(3);
const IDLE: Setting = param::rate.per_second(0);

pub(super) const QUIET: Settings = &[MIN, MAX, IDLE];
pub(super) const POOR_CLOCKS_NO_WAIT: Settings =
    &[MIN, MAX, IDLE, param::epsilon.ms(20), param::commit_wait.off()];

/// The lab's scenes, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "commit-wait",
        title: "Wait out the uncertainty",
        about: "Alice transfers €10. Shard A picks the upper end of its clock's interval as the commit \
            timestamp, and then waits until that time has definitely passed. Bob's clock is slow, but he \
            still sees the transfer.",
        settings: &[MIN, MAX],
        seed: 1,
        script: || vec![(4 * MS, transfer(ALICE, A)), (28 * MS, read(BOB))],
        until: 38 * MS,
        point: Aim::Reach("commit wait ends"),
        opens: 10 * MS,
    },
    Scene {
        id: "safe-time",
        title: "A read waits for the safe time",
        about: "Shard A has committed the transfer, but its message to Shard B is slow. Shard B doesn't know \
            yet whether the transfer belongs in Bob's snapshot, so Bob's read has to wait.",
        settings: QUIET,
        seed: 1,
        script: slow_outcome,
        until: 46 * MS,
        point: Aim::Reach("read waits for safe time"),
        opens: 23 * MS,
    },
    Scene {
        id: "wound-wait",
        title: "The older transaction wins",
        about: "Alice and Bob both hold a read lock on account x, and both need the write lock. Bob's \
            transaction started earlier, so it wounds (aborts) Alice's transaction, and Alice tries again.",
        settings: QUIET,
        seed: 1,
        script: two_deposits,
        until: 48 * MS,
        point: Aim::Reach("transaction wounded"),
        opens: 3 * MS,
    },
    Scene {
        id: "after-a-poll",
        title: "A poll shortens the wait",
        about: "The machines poll the time master, and the uncertainty ε drops from 7 ms to 1 ms. The commit \
            wait for Alice's deposit is then only 2 ms.",
        settings: QUIET,
        seed: 1,
        script: || vec![(15_006 * MS, deposit(ALICE, A))],
        until: 15_024 * MS,
        point: Aim::Reach("uncertainty reset"),
        opens: 14_996 * MS,
    },
    Scene {
        id: "master-down",
        title: "The time master is down",
        about: "The machines can't poll the time master, so ε keeps growing. After 40 seconds, ε is 12 ms, \
            and each commit waits 24 ms. Spanner gets slower, but it stays correct.",
        settings: QUIET,
        seed: 1,
        script: || vec![(14_000 * MS, kill(TIME_MASTER)), (40_001 * MS, deposit(ALICE, A))],
        until: 40_042 * MS,
        point: Aim::Reach("commit wait begins"),
        opens: 40_000 * MS,
    },
    Scene {
        id: "no-wait-bug",
        title: "Bug: no commit wait",
        about: "Shard A's clock is fast, and the shard commits without waiting. Bob starts to read after \
            Alice's deposit has been acknowledged. But his slow clock gives him an earlier timestamp, so he \
            misses the deposit.",
        settings: &[MIN, MAX, IDLE, param::commit_wait.off()],
        seed: 1,
        script: read_after_deposit,
        until: 30 * MS,
        point: Aim::Violate("External Consistency"),
        opens: 10 * MS,
    },
    Scene {
        id: "exact-clock-bug",
        title: "Bug: the clocks claim to be exact",
        about: "TrueTime reports an uncertainty of 0, although Shard A's clock is 3 ms fast and Bob's clock \
            is 3 ms slow. The commit wait ends immediately, and Bob misses a deposit that has already \
            finished.",
        settings: &[MIN, MAX, IDLE, param::uncertainty.off()],
        seed: 1,
        script: read_after_deposit,
        until: 30 * MS,
        point: Aim::Violate("External Consistency"),
        opens: 10 * MS,
    },
    Scene {
        id: "half-a-transfer-bug",
        title: "Bug: a read ignores the safe time",
        about: "Shard B answers Bob's read while the transfer is prepared there but not yet committed. Bob \
            sees that €10 has left account x, but not that the money has reached account y.",
        settings: &[MIN, MAX, IDLE, param::safe_time.off()],
        seed: 1,
        script: slow_outcome,
        until: 46 * MS,
        point: Aim::Violate("Serializable in Timestamp Order"),
        opens: 23 * MS,
    },
    Scene {
        id: "deadlock-bug",
        title: "Bug: each waits for the other",
        about: "Without the wound-wait rule, Alice and Bob each wait for the other to release a read lock on \
            account x. Neither deposit ever commits.",
        settings: &[MIN, MAX, IDLE, param::wound_wait.off()],
        seed: 1,
        script: two_deposits,
        until: 24 * MS,
        point: Aim::Reach("spanner.waits-for-lock"),
        opens: 3 * MS,
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "waiting",
        title: "With or without commit wait?",
        about: "On both sides, Bob's read misses Alice's deposit. On the left, the deposit was acknowledged \
            before the read began. On the right, Alice is still waiting, so the two transactions are \
            concurrent.",
        scene: "no-wait-bug",
        with: None,
        right: &[param::commit_wait.on()],
    },
    Comparison {
        id: "safe-reads",
        title: "With or without the safe time?",
        about: "On the left, Bob gets a quick answer, but the balances add up to €190. On the right, he \
            waits and sees the full €200.",
        scene: "half-a-transfer-bug",
        with: None,
        right: &[param::safe_time.on()],
    },
];

pub(super) fn transfer(client: NodeId, from: NodeId) -> Input {
    run_command(client, "transfer", &[("account", account(from))])
}

pub(super) fn deposit(client: NodeId, into: NodeId) -> Input {
    run_command(client, "deposit", &[("account", account(into))])
}

pub(super) fn read(client: NodeId) -> Input {
    run_command(client, "read", &[])
}

fn read_after_deposit() -> Vec<(Micros, Input)> {
    vec![(4 * MS, deposit(ALICE, A)), (17 * MS, read(BOB))]
}

fn slow_outcome() -> Vec<(Micros, Input)> {
    vec![(4 * MS, transfer(ALICE, A)), (25 * MS, delay(A, B, 1, 12 * MS)), (28 * MS, read(BOB))]
}

fn two_deposits() -> Vec<(Micros, Input)> {
    vec![(4 * MS, deposit(BOB, A)), (5 * MS, deposit(ALICE, A))]
}
