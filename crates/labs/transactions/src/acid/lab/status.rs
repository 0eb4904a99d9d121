//! The database's status: who can commit, whose locks are in the way, and which anomalies are possible.

use super::live::{World, database};
use crate::acid::{Config, DATABASE, Kind, Level, Row, Target, Transaction, Tx};
use crate::database_service::{available, explanation, impaired, network_fault, side_notes};
use netsplit_kit::forecast::later;
use netsplit_kit::outlook::Outlook;
use netsplit_kit::remedy::Remedy;
use netsplit_kit::script::{kill, run_command};
use netsplit_sim::ServiceState::Working;
use netsplit_sim::{MS, Micros, NodeId, Status};
use netsplit_text::t;

/// A client that has typed nothing for this long, in µs, has left its transaction open.
const IDLE_TIME: Micros = 300 * MS;

/// A transaction that won't release its locks without help.
#[derive(Clone, Copy)]
struct Blocker {
    tx: Tx,
    client: NodeId,
    cause: Cause,
}

#[derive(Clone, Copy, PartialEq)]
enum Cause {
    Paused,
    Deadlocked,
    Idle,
}

pub fn status(world: &World) -> Status {
    let outlook = outlook_of(world);
    let status = match blocker(world) {
        _ if outlook.state() == Working => available(world, guarantee(world.config)),
        Some(blocker) if outlook.unserved.iter().any(|client| is_connected(world, client)) => {
            locked_out(world, &outlook, blocker)
        }
        _ => disconnected(world, &outlook),
    };
    Status {
        sides: side_notes(world, &outlook, &|_| t!("no database access")),
        unserved: outlook.unserved,
        ..status
    }
}

pub fn is_connected(world: &World, client: NodeId) -> bool {
    world.are_connected(client, DATABASE) && !world.is_disk_stalled(DATABASE)
}

fn outlook_of(world: &World) -> Outlook {
    let blocker = blocker(world);
    Outlook::new(world.running(Kind::Terminal), |client| {
        is_connected(world, client) && blocker.is_none_or(|it| it.cause == Cause::Idle && it.client == client)
    })
}

fn blocker(world: &World) -> Option<Blocker> {
    stuck_transaction(world).or_else(|| idle_transaction(world))
}

/// Looks ahead, because the statements that are under way can still take or release locks.
fn stuck_transaction(world: &World) -> Option<Blocker> {
    if world.config.deadlocks && world.ids().all(|node| world.is_up(node)) {
        return None;
    }
    let future = later(world, 16 * world.network.config.delay_max + 1);
    let then = future.live_context();
    let database = database(&then)?;
    let in_demand = [Target::Every, Target::Row(Row::ALICE), Target::Row(Row::BOB)];
    database.open.iter().rev().find_map(|&Transaction { tx, client, .. }| {
        let holds_lock =
            database.locks.iter().any(|lock| lock.tx == tx && in_demand.contains(&lock.request.on));
        let cause = match database.cycle(tx) {
            Some(_) if tx.0 <= world.node(DATABASE).disk.begun => Cause::Deadlocked,
            _ if holds_lock && !world.is_up(client) => Cause::Paused,
            _ => return None,
        };
        Some(Blocker { tx, client, cause })
    })
}

fn idle_transaction(world: &World) -> Option<Blocker> {
    let database = database(world)?;
    database.open.iter().find_map(|&Transaction { tx, client, .. }| {
        let latest = world.latest_operation(client).filter(|_| is_connected(world, client))?;
        let is_idle = latest.ended.is_some() && world.now > latest.invoked + IDLE_TIME;
        let is_awaited = database.open.iter().any(|other| database.waits_for(other.tx).any(|it| it == tx));
        (is_idle && is_awaited).then_some(Blocker { tx, client, cause: Cause::Idle })
    })
}

fn locked_out(world: &World, outlook: &Outlook, Blocker { tx, client: node, cause }: Blocker) -> Status {
    let client = world.title(node);
    let why = match cause {
        Cause::Paused => t!("{client} is paused but still connected, so {tx} keeps its locks.", client, tx),
        Cause::Deadlocked => t!("{tx} is part of a deadlock that the database doesn't detect.", tx),
        Cause::Idle => t!("{client} has left {tx} open, and another transaction needs its lock.", client, tx),
    };
    let mut status = impaired(world, outlook, t!("Blocked by a lock."), &why);
    t!("Under strict two-phase locking, a transaction keeps its locks until it ends.")
        .clone_into(&mut status.evidence);
    let (text, input) = match cause {
        Cause::Paused => return outlook.complete(status, world, world.ids(), &outlook_of),
        Cause::Deadlocked => (t!("Kill {client} to roll {tx} back.", client, tx), kill(node)),
        Cause::Idle => (t!("Commit or abort {tx}.", tx), run_command(node, "commit", &[])),
    };
    Remedy { text, inputs: vec![input] }.add_to(&mut status);
    status
}

fn disconnected(world: &World, outlook: &Outlook) -> Status {
    let config = world.config;
    let consequence = match database(world) {
        Some(_) if outlook.served.is_empty() => "",
        Some(_) => t!("Disconnecting aborts open transactions."),
        None if config.undo && config.redo && config.write_ahead && config.force_log => {
            t!("Recovery will keep only the committed changes.")
        }
        None => t!("A logging rule is off, so rows might be corrupt."),
    };
    let why = explanation(world, &network_fault(world, outlook, &[DATABASE]), consequence);
    let mut status = impaired(world, outlook, t!("Unavailable."), &why);
    t!("Every statement needs a connection to the database, which has no replica.")
        .clone_into(&mut status.evidence);
    outlook.complete(status, world, world.ids(), &outlook_of)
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
        Level::Serializable => t!("Locks keep transactions serializable, and the log makes commits durable."),
    }
}
