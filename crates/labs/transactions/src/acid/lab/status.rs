//! The database's status: who can commit, whose locks are in the way, and which anomalies are possible.

use super::live::{World, database, is_connected, is_idle};
use crate::acid::{Acid, Config, Kind, Level, Row, Transaction};
use crate::database_service::{headline, side_notes};
use netsplit_kit::script::{kill, run_command};
use netsplit_sim::ServiceState::Working;
use netsplit_sim::{
    Attempt, Description, Input, MS, Micros, Need, NodeId, NodeSet, Observation, Operation, Outcome,
    Progress, Repair, Request, Service, Timing,
};
use netsplit_text::t;

/// A client that has typed nothing for this long, in µs, has left its transaction open.
const IDLE_TIME: Micros = 300 * MS;
const ROWS: [Row; 2] = [Row::ALICE, Row::BOB];

pub const SERVICE: Service<Acid> = Service {
    progress,
    are_parts_exclusive: true,
    repairs,
    reliance,
    describe,
    ..Service::new(needs, request, timing)
};

fn reliance(kind: Kind, _: &Config) -> Option<&'static str> {
    matches!(kind, Kind::Database).then(|| t!("The database has no replica."))
}

/// Clients don't use their disks, so a stall doesn't stop them.
fn needs(world: &World) -> Vec<Need> {
    world.running(Kind::Terminal).map(|user| Need { user, part: user.0.into() }).collect()
}

fn commit(client: NodeId) -> Input {
    run_command(client, "commit", &[])
}

/// The client locks each row in a transaction of its own, which can't deadlock or break a constraint. A reader who
/// is still typing another transaction is expected to finish it.
fn request(world: &World, Need { user, .. }: Need) -> Request {
    let forgotten = forgotten_transaction(world).map(|open| open.client);
    let is_typing = |other: &NodeId| *other != user && Some(*other) != forgotten && !is_idle(world, *other);
    let mut inputs: Vec<Input> = world.running(Kind::Terminal).filter(is_typing).map(commit).collect();
    // An ordinary conflict can abort the first try. A client would retry immediately, and not notice a delay.
    for row in ROWS.into_iter().chain(ROWS) {
        inputs.push(run_command(user, "begin", &[]));
        inputs.push(run_command(user, "lock", &[("row", row.name())]));
        inputs.push(commit(user));
    }
    Request { inputs, mark: 0 }
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    let has_locked = |row: &Row| {
        let is_lock =
            |it: &&Operation| it.client == attempt.need.user && it.f == "read" && it.key == row.name();
        let mut locks = world.operations().iter_from(attempt.first_operation).filter(is_lock);
        locks.any(|lock| matches!(lock.ended, Some((_, Outcome::Ok(_)))))
    };
    Progress::served_if(ROWS.iter().all(has_locked))
}

/// The statements can wait behind the client's own transaction, and each lock behind another client's.
fn timing(_: &World) -> Timing {
    Timing { hops: 36, work: 0, timeout: 0 }
}

/// Looks one message delay ahead, because a client's last statement can still be on its way.
fn repairs(world: &World) -> Vec<Repair> {
    let future = world.after(world.slowest_delay() + 1);
    let then = future.live_context();
    let ending = forgotten_transaction(&then).map(|&Transaction { tx, client, .. }| Repair {
        text: t!("Commit or abort {tx}.", tx),
        inputs: vec![run_command(client, "abort", &[])],
    });
    let killing = deadlocked_transaction(world).map(|&Transaction { tx, client, .. }| Repair {
        text: t!("Kill {client} to roll {tx} back.", client = world.title(client), tx),
        inputs: vec![kill(client)],
    });
    ending.into_iter().chain(killing).collect()
}

/// Returns a transaction that its client knows nothing about, or has left open although another one is waiting for it.
fn forgotten_transaction<'a>(world: &'a World) -> Option<&'a Transaction> {
    let database = database(world)?;
    let is_in_the_way = |open: &&Transaction| {
        let latest = world.latest_operation(open.client).filter(|_| is_connected(world, open.client));
        latest.is_some_and(|latest| latest.ended.is_some() && world.now > latest.invoked + IDLE_TIME)
            && database.open.iter().any(|other| database.waits_for(other.tx).any(|tx| tx == open.tx))
    };
    database.open.iter().find(|open| is_unaware(world, open.client) || is_in_the_way(open))
}

/// A statement that outlives its connection begins a transaction, although its client has no reply to show for it.
fn is_unaware(world: &World, client: NodeId) -> bool {
    let Some(Acid::Terminal(terminal)) = world.node(client).state else { return false };
    terminal.sent.is_none() && terminal.screen.back().is_none_or(|line| line.answer.is_none())
}

fn deadlocked_transaction<'a>(world: &'a World) -> Option<&'a Transaction> {
    let database = database(world)?;
    database.open.iter().rev().find(|open| database.cycle(open.tx).is_some())
}

fn describe(world: &World, observation: &Observation) -> Description {
    let is_locked_out = observation.unmet.iter().any(|need| is_connected(world, need.user));
    let description = match observation.state {
        Working => Description::new("", guarantee(world.config)),
        _ if is_locked_out && let Some(why) = blocker(world) => Description {
            evidence: t!("Under strict two-phase locking, a transaction keeps its locks until it ends.")
                .to_owned(),
            ..Description::new(headline(world, observation, t!("Blocked by a lock.")), why)
        },
        _ if is_locked_out || observation.unmet.is_empty() => Description::default(),
        _ => Description {
            evidence: t!("Every statement needs a connection to the database, which has no replica.")
                .to_owned(),
            ..Description::new(headline(world, observation, ""), crash_effect(world))
        },
    };
    let lack = |side: &NodeSet| {
        let has_access = side.iter().any(|node| is_connected(world, node));
        if has_access { t!("can't commit") } else { t!("no database access") }
    };
    Description { sides: side_notes(world, observation, &lack), ..description }
}

/// Names a transaction that won't release its locks without help.
fn blocker(world: &World) -> Option<String> {
    if let Some(open) = deadlocked_transaction(world) {
        return Some(t!("{tx} is part of a deadlock that the database doesn't detect.", tx = open.tx));
    }
    let future = world.after(world.slowest_delay() + 1);
    let then = future.live_context();
    let Some(&Transaction { tx, client, .. }) = forgotten_transaction(&then) else {
        return paused_holder(&then);
    };
    let client = world.title(client);
    Some(t!("{client} has left {tx} open and keeps its locks.", client, tx))
}

/// Says what a crash of the database does to its rows.
fn crash_effect(world: &World) -> &'static str {
    let config = world.config;
    match database(world) {
        Some(_) => "",
        None if config.undo && config.redo && config.write_ahead && config.force_log => {
            t!("The database has crashed, but its log has every committed change.")
        }
        None => t!("The database crashed with a logging rule off, so rows might be corrupt."),
    }
}

fn paused_holder(world: &World) -> Option<String> {
    let database = database(world)?;
    let holds_lock = |open: &Transaction| database.locks.iter().any(|lock| lock.tx == open.tx);
    let open = database.open.iter().find(|open| !world.is_up(open.client) && holds_lock(open))?;
    let client = world.title(open.client);
    Some(t!("{client} is only paused, so {tx} keeps its locks.", client, tx = open.tx))
}

fn guarantee(config: &Config) -> &'static str {
    match config.isolation {
        _ if !config.force_log || !config.redo => {
            t!("A database crash can lose committed transactions.")
        }
        _ if !config.undo || !config.write_ahead => {
            t!("A database crash can leave a transaction half done.")
        }
        _ if !config.constraint => t!("Constraints aren't checked, so a commit can break them."),
        Level::Snapshot if !config.first_committer => {
            t!("Write conflicts aren't checked, so updates can be lost.")
        }
        Level::Snapshot => t!("Under snapshot isolation, reads don't wait, but write skew is possible."),
        _ if !config.two_phase => t!("Locks last for only one statement, so transactions aren't isolated."),
        _ if !config.deadlocks => t!("Deadlocks aren't detected, so transactions can wait for ever."),
        Level::ReadUncommitted => {
            t!("At read uncommitted, reads take no locks, so dirty reads are possible.")
        }
        Level::ReadCommitted => {
            t!("Read committed prevents dirty reads, but allows lost updates and read skew.")
        }
        Level::CursorStability => {
            t!("Cursor stability prevents lost updates only on the row under the cursor.")
        }
        Level::RepeatableRead => t!("Repeatable read keeps rows locked, but allows phantoms."),
        Level::Serializable => t!("Locks keep transactions serializable. The log makes commits durable."),
    }
}
