//! The lab's scenes, each a script of statements typed at the terminals.

use crate::acid::DATABASE as DB;
use crate::acid::parameters::Dataset;
use crate::acid::{Level, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{kill, restart, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub const C1: NodeId = NodeId(1);
pub const C2: NodeId = NodeId(2);
const C3: NodeId = NodeId(3);

/// No random transactions.
pub const QUIET: Setting = param::rate.per_second(0);
/// Settings with a fixed message delay of 20 ms, so that scripts can predict when replies arrive.
pub const EVEN: [Setting; 3] = [QUIET, param::delay_min.ms(20), param::delay_max.ms(20)];

/// Returns the `EVEN` settings with the given isolation level.
const fn at(level: Level) -> [Setting; 4] {
    [EVEN[0], EVEN[1], EVEN[2], param::isolation.is(level)]
}

pub const READ_UNCOMMITTED: [Setting; 4] = at(Level::ReadUncommitted);
pub const READ_COMMITTED: [Setting; 4] = at(Level::ReadCommitted);
const REPEATABLE_READ: [Setting; 4] = at(Level::RepeatableRead);
/// Settings for the doctors dataset under snapshot isolation.
pub const DOCTORS: [Setting; 5] =
    [EVEN[0], EVEN[1], EVEN[2], param::isolation.is(Level::Snapshot), param::keeps.is(Dataset::Doctors)];
const DOCTORS_SERIALIZABLE: [Setting; 5] =
    [EVEN[0], EVEN[1], EVEN[2], param::isolation.is(Level::Serializable), param::keeps.is(Dataset::Doctors)];

/// Turns a line such as `add alice -50` into an input for `client` at `at` ms.
pub fn type_line(at: Micros, client: NodeId, line: &str) -> (Micros, Input) {
    let mut words = line.split(' ');
    let command = words.next().unwrap_or_default();
    let second = if command == "add" { "more" } else { "value" };
    let args: Vec<(&str, &str)> = ["row", second].into_iter().zip(words).collect();
    (at * MS, run_command(client, command, &args))
}

/// Builds a script from (time in ms, client, statement) triples.
fn dialogue(lines: &[(Micros, NodeId, &str)]) -> Vec<(Micros, Input)> {
    lines.iter().map(|(at, client, line)| type_line(*at, *client, line)).collect()
}

/// The lab's scenes, in display order. A message takes 20 ms, so a reply arrives 40 ms after its statement is
/// typed.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "transfer",
        title: "Bank transfer",
        about: "Client 1 moves €50 from alice to bob in one transaction. The balances stay red until it \
            commits, because both changes can still be rolled back.",
        settings: &EVEN,
        seed: 1,
        script: transfer,
        until: 250 * MS,
        point: Aim::Reach("told"),
        opens: 0,
    },
    Scene {
        id: "reader-waits",
        title: "A reader waits for a lock",
        about: "Client 1 moves €50 from alice to bob and locks both rows. Client 2 wants the sum of the \
            balances, so it has to wait until Client 1 commits. It never sees half a transfer.",
        settings: &EVEN,
        seed: 1,
        script: reader_waits,
        until: 300 * MS,
        point: Aim::Reach("waits"),
        opens: 50 * MS,
    },
    Scene {
        id: "crash",
        title: "A crash mid-transfer",
        about: "When the database crashes, Client 1's uncommitted change is already in the rows on disk, but \
            Client 2's committed change is only in the log. Watch recovery redo Client 2's change and undo \
            Client 1's.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::write_after.ms(70)],
        seed: 1,
        script: crash,
        until: 350 * MS,
        point: Aim::Reach("undone"),
        // Open just after c1's first change, while the reply is in flight.
        opens: 30 * MS,
    },
    Scene {
        id: "power-goes",
        title: "Committed, then lost in a crash",
        about: "Client 1 is told that its transfer has committed, but the log isn't on disk yet. The \
            database crashes, and the transfer is lost.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::force_log.off(), param::write_after.ms(1_000)],
        seed: 1,
        script: power_goes,
        until: 350 * MS,
        point: Aim::Violate("Durable"),
        // Open once the money has left alice's account.
        opens: 50 * MS,
    },
    Scene {
        id: "dirty-read",
        title: "Dirty read",
        about: "Client 1 adds €900 to alice's balance, Client 2 reads it, and Client 1 aborts. Client 2 has \
            seen a balance of €1,000, which alice never had.",
        settings: &READ_UNCOMMITTED,
        seed: 1,
        script: || {
            dialogue(&[
                (10, C1, "add alice 900"),
                (50, C2, "read alice"),
                (90, C1, "abort"),
                (130, C2, "commit"),
            ])
        },
        until: 250 * MS,
        point: Aim::Reach("dirty read"),
        opens: 0,
    },
    Scene {
        id: "non-repeatable-read",
        title: "Non-repeatable read",
        about: "Client 1 reads alice's balance twice in one transaction. Client 2 commits a change in \
            between, so the second read returns a different value: a non-repeatable (or fuzzy) read.",
        settings: &READ_COMMITTED,
        seed: 1,
        script: || {
            dialogue(&[
                (10, C1, "read alice"),
                (30, C2, "add alice -50"),
                (70, C2, "commit"),
                (90, C1, "read alice"),
                (130, C1, "commit"),
            ])
        },
        until: 250 * MS,
        point: Aim::Reach("non-repeatable read"),
        opens: 0,
    },
    Scene {
        id: "lost-update",
        title: "Lost update",
        about: "Both clients read a balance of €100. Client 1 adds €30 and writes €130; Client 2 adds €20 \
            and writes €120. Both commit, but Client 1's update is lost: the balance should be €150.",
        settings: &READ_COMMITTED,
        seed: 1,
        script: || {
            dialogue(&[
                (10, C1, "read alice"),
                (15, C2, "read alice"),
                (50, C1, "write alice 130"),
                (55, C2, "write alice 120"),
                (90, C1, "commit"),
                (130, C2, "commit"),
            ])
        },
        until: 250 * MS,
        point: Aim::Violate("Total Money"),
        // Open just before both clients receive alice's balance.
        opens: 35 * MS,
    },
    Scene {
        id: "read-skew",
        title: "Read skew",
        about: "Client 1 reads alice's balance. Then Client 2 moves €50 from alice to bob, and Client 1 \
            reads bob's balance. Client 1 gets a total of €250, although the real total was always €200.",
        settings: &READ_COMMITTED,
        seed: 1,
        script: || {
            dialogue(&[
                (10, C1, "read alice"),
                (15, C2, "add alice -50"),
                (55, C2, "add bob 50"),
                (95, C2, "commit"),
                (100, C1, "read bob"),
                (140, C1, "commit"),
            ])
        },
        until: 250 * MS,
        point: Aim::Reach("read skew"),
        opens: 0,
    },
    Scene {
        id: "phantom",
        title: "Phantom",
        about: "Client 1 adds up all balances twice. Repeatable read locks the rows that Client 1 has read, \
            but Client 2 can still open a new account. The new row turns up in the second sum: a phantom.",
        settings: &REPEATABLE_READ,
        seed: 1,
        script: || {
            dialogue(&[
                (10, C1, "sum"),
                (30, C2, "write carol 70"),
                (70, C2, "commit"),
                (90, C1, "sum"),
                (130, C1, "commit"),
            ])
        },
        until: 250 * MS,
        point: Aim::Reach("phantom"),
        opens: 0,
    },
    Scene {
        id: "write-skew",
        title: "Write skew: doctors on call",
        about: "At least one doctor must stay on call. Under snapshot isolation, two doctors each see the \
            other on call and sign off, so neither is left. PostgreSQL calls this level repeatable read; \
            Oracle calls it serializable.",
        settings: &DOCTORS,
        seed: 1,
        script: doctors,
        until: 250 * MS,
        point: Aim::Violate("Consistent"),
        opens: 0,
    },
    Scene {
        id: "write-skew-serialisable",
        title: "Write skew prevented",
        about: "Two doctors try to go off call, but the isolation level is serializable. Both transactions \
            have locked the rows that they read, so neither can write: a deadlock. The database rolls one \
            back, and a doctor stays on call.",
        settings: &DOCTORS_SERIALIZABLE,
        seed: 1,
        script: doctors,
        until: 250 * MS,
        point: Aim::Reach("deadlock"),
        opens: 0,
    },
    Scene {
        id: "deadlock",
        title: "Deadlock",
        about: "Client 1 has locked alice's row and waits for bob's; Client 2 has locked bob's and waits for \
            alice's. The database detects the deadlock and rolls back the younger transaction.",
        settings: &EVEN,
        seed: 1,
        script: || {
            dialogue(&[
                (10, C1, "add alice -10"),
                (15, C2, "add bob -20"),
                (50, C1, "add bob 10"),
                (55, C2, "add alice 20"),
                (90, C1, "commit"),
            ])
        },
        until: 250 * MS,
        point: Aim::Reach("deadlock"),
        opens: 0,
    },
    Scene {
        id: "for-update",
        title: "SELECT … FOR UPDATE",
        about: "The level is read committed. Both clients want to add to alice's €100, and each locks the \
            row when reading it. Client 2 waits until Client 1 commits, then reads €130 and writes €150. No \
            update is lost.",
        settings: &READ_COMMITTED,
        seed: 1,
        script: || {
            dialogue(&[
                (10, C1, "lock alice"),
                (15, C2, "lock alice"),
                (50, C1, "write alice 130"),
                (90, C1, "commit"),
                (135, C2, "write alice 150"),
                (175, C2, "commit"),
            ])
        },
        until: 250 * MS,
        point: Aim::Reach("waits"),
        opens: 0,
    },
    Scene {
        id: "retry",
        title: "Aborted, then retried",
        about: "Under snapshot isolation, both doctors lock alice's row. Client 2 waits until Client 1 \
            commits. By then, Client 2's snapshot is stale, so its transaction is aborted. On retrying, \
            Client 2 finds alice off call, so bob stays on call.",
        settings: &DOCTORS,
        seed: 1,
        script: || {
            dialogue(&[
                (10, C1, "lock alice"),
                (15, C2, "lock alice"),
                (50, C1, "lock bob"),
                (90, C1, "write alice off"),
                (130, C1, "commit"),
                (175, C2, "lock alice"),
                (215, C2, "commit"),
            ])
        },
        until: 300 * MS,
        point: Aim::Reach("too late"),
        opens: 30 * MS,
    },
    Scene {
        id: "read-only-anomaly",
        title: "Read-only anomaly",
        about: "Taking the total below €200 costs a €1 fee. Client 2 sees €200, withdraws €10 and pays the \
            fee, while Client 1 deposits €20. Client 3 sees the deposit but not the withdrawal. In a serial \
            order, the deposit would come first and Client 2 would pay no fee. Yet snapshot isolation allows \
            this run.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::isolation.is(Level::Snapshot), param::clients.is(3)],
        seed: 1,
        script: || {
            dialogue(&[
                (10, C2, "sum"),
                (15, C1, "add bob 20"),
                (55, C1, "commit"),
                (60, C3, "sum"),
                (65, C2, "add alice -11"),
                (100, C3, "commit"),
                (105, C2, "commit"),
            ])
        },
        until: 250 * MS,
        point: Aim::Reach("read-only anomaly"),
        opens: 20 * MS,
    },
];

/// Transfers €50 from alice to bob, one statement at a time.
pub fn transfer() -> Vec<(Micros, Input)> {
    dialogue(&[(10, C1, "add alice -50"), (50, C1, "add bob 50"), (90, C1, "commit")])
}

fn reader_waits() -> Vec<(Micros, Input)> {
    let typed = [
        (5, C1, "begin"),
        (15, C2, "begin"),
        (45, C1, "add alice -50"),
        (60, C2, "sum"),
        (85, C1, "add bob 50"),
        (170, C1, "commit"),
        (220, C2, "commit"),
    ];
    dialogue(&typed)
}

/// Crashes the database mid-transfer. Rows are flushed 70 ms after the first change, so the uncommitted
/// change to alice's row reaches the disk at 100 ms. The crash happens before c2's committed change to bob's
/// row is flushed.
fn crash() -> Vec<(Micros, Input)> {
    let typed =
        [(10, C1, "add alice -50"), (85, C2, "add bob 20"), (125, C2, "commit"), (150, C1, "add bob 50")];
    [dialogue(&typed), vec![(168 * MS, kill(DB)), (250 * MS, restart(DB))]].concat()
}

fn power_goes() -> Vec<(Micros, Input)> {
    [transfer(), vec![(140 * MS, kill(DB)), (250 * MS, restart(DB))]].concat()
}

/// Each doctor checks how many doctors are on call, then goes off call.
fn doctors() -> Vec<(Micros, Input)> {
    dialogue(&[
        (10, C1, "sum"),
        (15, C2, "sum"),
        (50, C1, "write alice off"),
        (55, C2, "write bob off"),
        (80, C1, "commit"),
        (80, C2, "commit"),
    ])
}
