//! Percolator's status: who can commit across both rows, and what becomes of the locks that a client leaves behind.

use super::live::{World, open_transaction};
use crate::database_service::{
    available, change, delayed, explanation, impaired, network_fault, recovering, side_notes,
};
use crate::optimistic::{BOB, Config, JOE, Kind, Lock, ORACLE, ROWS, param};
use netsplit_kit::forecast::later;
use netsplit_kit::outlook::Outlook;
use netsplit_kit::reach::can_talk;
use netsplit_kit::remedy::after;
use netsplit_sim::ServiceState::{Blocked, Working};
use netsplit_sim::{NodeId, NodeSet, Status};
use netsplit_text::t;

const SERVERS: [NodeId; 3] = [BOB, JOE, ORACLE];

/// A lock that its owner isn't going to remove.
#[derive(Clone, Copy)]
struct StrandedLock {
    owner: NodeId,
    is_committed: bool,
}

pub fn status(world: &World) -> Status {
    let mut outlook = outlook_of(world);
    let stranded = stranded_lock(world);
    let can_clean_up = world.config.clean_up && world.config.respect_locks;
    let mut status = match stranded {
        Some(lock) if !can_clean_up && !outlook.served.is_empty() => {
            outlook = Outlook::new(world.running(Kind::Client), |_| false);
            let why = t!(
                "{client} left a lock behind, and readers won't clean it up.",
                client = world.title(lock.owner)
            );
            Status::new(Blocked, t!("Transfers are blocked."), why)
        }
        _ if outlook.state() != Working => unreachable_server(world, &outlook),
        Some(lock) => recovering(world, &fate(world, lock)),
        None => serving(world),
    };
    if !can_clean_up && stranded_lock(&after(world, &status.remedy).live_context()).is_some() {
        restore_clean_up(world.config, &mut status);
    }
    let lack = |side: &NodeSet| match SERVERS.map(|server| side.contains(server) && world.is_up(server)) {
        [false, false, false] => t!("no server"),
        [_, _, false] => t!("no oracle"),
        [false, false, _] => t!("no shard"),
        [true, true, _] => t!("can't commit"),
        _ => t!("only one shard"),
    };
    if !outlook.unserved.is_empty() {
        t!("A transfer needs two timestamps from the oracle and a lock in each row.")
            .clone_into(&mut status.evidence);
    }
    // On the side that works, a caption would seem to describe whichever server is next to it.
    let sides = side_notes(world, &outlook, &lack).into_iter().filter(|side| !side.is_working).collect();
    Status { sides, unserved: outlook.unserved, ..status }
}

pub fn reaches_servers(world: &World, client: NodeId) -> bool {
    SERVERS.iter().all(|server| can_talk(world, client, *server))
}

fn outlook_of(world: &World) -> Outlook {
    Outlook::new(world.running(Kind::Client), |client| reaches_servers(world, client))
}

/// Looks one message delay ahead, because a client's last prewrite or commit can still be on its way.
fn stranded_lock(world: &World) -> Option<StrandedLock> {
    let is_tended = |world: &World, lock: Lock| {
        reaches_servers(world, lock.owner)
            && open_transaction(world, lock.owner).is_some_and(|txn| txn.lock() == lock)
    };
    let future = later(world, world.network.config.delay_max + 1);
    let then = future.live_context();
    let mut locks = ROWS.into_iter().filter_map(|row| then.node(row).disk.row.held());
    let lock = locks.find(|lock| !is_tended(world, *lock) && !is_tended(&then, *lock))?;
    Some(StrandedLock {
        owner: lock.owner,
        is_committed: then.node(lock.primary).disk.row.commit_of(lock).is_some(),
    })
}

fn fate(world: &World, lock: StrandedLock) -> String {
    let client = world.title(lock.owner);
    if lock.is_committed && world.config.ask_primary {
        t!("Once the lock expires, a reader rolls {client}'s transaction forward.", client)
    } else {
        t!("Once the lock expires, a reader rolls {client}'s transaction back.", client)
    }
}

fn unreachable_server(world: &World, outlook: &Outlook) -> Status {
    let has_timestamps = outlook.unserved.iter().any(|client| can_talk(world, client, ORACLE));
    let consequence = if !outlook.served.is_empty() {
        ""
    } else if has_timestamps {
        t!("A transfer must lock both rows.")
    } else {
        t!("Even a read needs a timestamp.")
    };
    let why = explanation(world, &network_fault(world, outlook, &SERVERS), consequence);
    outlook.complete(
        impaired(world, outlook, t!("Transfers are blocked."), &why),
        world,
        world.ids(),
        &outlook_of,
    )
}

/// A reader that ignores locks never finds an expired one, so clean-up takes two rules.
fn restore_clean_up(config: &Config, status: &mut Status) {
    if !config.clean_up {
        change(param::clean_up.on(), t!("Switch on “Clean up expired locks”.")).add_to(status);
    }
    if !config.respect_locks {
        change(param::respect_locks.on(), t!("Switch on “Wait for earlier locks”.")).add_to(status);
    }
}

fn serving(world: &World) -> Status {
    let issued = world.node(ORACLE).disk.issued;
    if ROWS.iter().any(|row| world.node(*row).disk.row.writes.last().is_some_and(|it| it.commit > issued)) {
        return recovering(
            world,
            t!("The oracle is repeating old timestamps, so writes abort until it catches up."),
        );
    }
    let usual = 16 * world.network.config.delay_max;
    delayed(world, usual, &|client| world.monitors.open_since(client))
        .unwrap_or_else(|| available(world, guarantee(world)))
}

fn guarantee(world: &World) -> &'static str {
    let config = world.config;
    if !config.write_check {
        t!("Prewrites ignore newer writes, so an update can be lost.")
    } else if !config.respect_locks {
        t!("Reads ignore locks, so a snapshot can miss a commit.")
    } else if !config.ask_primary {
        t!("Clean-up ignores the primary, so a crash can leave a transfer half done.")
    } else if !config.clean_up {
        t!("Without clean-up, a client that crashes can leave a row locked for ever.")
    } else if config.lifetime < 6 * world.network.config.delay_max {
        t!("Locks can expire during a commit, so clients might keep rolling each other back.")
    } else if config.pessimistic {
        t!("Writers queue for their rows, so they wait instead of aborting.")
    } else if !config.validate {
        t!("Only writes are checked for conflicts. That's snapshot isolation.")
    } else {
        t!("Transactions check for conflicts when they commit, and the loser retries.")
    }
}
