//! Percolator's status: who can commit across both rows, and what becomes of the locks that a client leaves behind.

use super::live::{SERVERS, World, open_transaction, payment, reaches_servers};
use crate::database_service::{headline, is_any_held_up, side_notes};
use crate::optimistic::{Config, Kind, Lock, Node, ORACLE, ROWS, Timestamp};
use crate::status::separate_needs;
use netsplit_kit::reach::is_responsive;
use netsplit_sim::ServiceState::{Recovering, Working};
use netsplit_sim::{
    Condition, Description, MS, Micros, Need, NodeId, NodeSet, Observation, Progress, Request, Service,
    Timing,
};
use netsplit_text::t;

/// The message delays of one transfer.
const HOPS: u64 = 16;
/// The longest pause after a first and a second abort, in µs.
const BACKOFF: Micros = 240 * MS;

pub const SERVICE: Service<Node> = Service {
    progress: |world, attempt| Progress::served_if(latest_finished(world, attempt.need.user) != attempt.mark),
    are_parts_exclusive: true,
    condition,
    reliance,
    describe,
    ..Service::new(|world| separate_needs(world, world.running(Kind::Client)), request, timing)
};

fn reliance(kind: Kind, _: &Config) -> Option<&'static str> {
    match kind {
        Kind::Shard => Some(t!("A transfer locks rows on both shards.")),
        Kind::Oracle => Some(t!("Only the oracle issues timestamps.")),
        Kind::Client => None,
    }
}

/// Returns the start timestamp of the transaction that a client finished last.
fn latest_finished(world: &World, client: NodeId) -> Timestamp {
    world.node(client).disk.finished.map_or(0, |txn| txn.start)
}

/// A busy client ignores the request, so its open transaction stands in for it.
fn request(world: &World, need: Need) -> Request {
    Request { inputs: vec![payment(world, need.user, 1).input], mark: latest_finished(world, need.user) }
}

/// A transfer can lose against another one and start again. Each attempt takes the oracle only a little further.
fn timing(world: &World) -> Timing {
    let catching_up = repeated_timestamps(world) * BACKOFF / 8;
    Timing { hops: 3 * HOPS, work: BACKOFF, timeout: 2 * world.config.lifetime + catching_up }
}

fn condition(world: &World) -> Condition {
    let Timing { hops, work, .. } = timing(world);
    let usual = work + hops * world.slowest_delay();
    let is_impaired = stranded_lock(world).is_some()
        || repeated_timestamps(world) > 0
        || is_any_held_up(world, usual, &|client| world.monitors.open_since(client));
    if is_impaired { Condition::Impaired } else { Condition::Normal }
}

/// Returns by how much a wiped oracle is behind the newest commit.
fn repeated_timestamps(world: &World) -> u64 {
    let commits = ROWS.iter().filter_map(|row| Some(world.node(*row).disk.row.writes.last()?.commit));
    commits.max().unwrap_or(0).saturating_sub(world.node(ORACLE).disk.issued)
}

fn locks(world: &World) -> impl Iterator<Item = Lock> {
    ROWS.into_iter().filter_map(|row| world.node(row).disk.row.held())
}

/// Returns a lock whose owner is down or cut off.
fn stranded_lock(world: &World) -> Option<Lock> {
    locks(world).find(|lock| !reaches_servers(world, lock.owner))
}

fn describe(world: &World, observation: &Observation) -> Description {
    let description = match observation.state {
        Working => Description::new("", guarantee(world)),
        Recovering if let Some(fate) = fate(world) => Description::new("", fate),
        Recovering if repeated_timestamps(world) == 0 && stranded_lock(world).is_none() => {
            Description::new("", t!("The transactions that were held up can now finish."))
        }
        _ if observation.unmet.is_empty() => Description::default(),
        _ => Description {
            evidence: t!("A transfer needs two timestamps from the oracle and a lock in each row.")
                .to_owned(),
            ..Description::new(
                headline(world, observation, t!("Transfers are blocked.")),
                obstacle(world, observation),
            )
        },
    };
    let mut sides = side_notes(world, observation, &|side| lack(world, side));
    // On the side that works, a caption would seem to describe whichever server is next to it.
    sides.retain(|side| !side.is_working);
    Description { sides, ..description }
}

fn lack(world: &World, side: &NodeSet) -> &'static str {
    match SERVERS.map(|server| side.contains(server) && world.is_up(server)) {
        [false, false, false] => t!("no server"),
        [_, _, false] => t!("no oracle"),
        [false, false, _] => t!("no shard"),
        [true, true, _] => t!("can't commit"),
        _ => t!("only one shard"),
    }
}

/// Looks one message delay ahead, because a client's last commit can still be on its way.
fn fate(world: &World) -> Option<String> {
    let future = world.after(world.slowest_delay() + 1);
    let then = future.live_context();
    let lock = stranded_lock(&then)?;
    let client = world.title(lock.owner);
    Some(if then.node(lock.primary).disk.row.commit_of(lock).is_some() && world.config.ask_primary {
        t!("Once the lock expires, a reader rolls {client}'s transaction forward.", client)
    } else {
        t!("Once the lock expires, a reader rolls {client}'s transaction back.", client)
    })
}

fn obstacle(world: &World, observation: &Observation) -> String {
    if observation.unmet.iter().any(|need| reaches_servers(world, need.user)) {
        return abandoned_lock(world).unwrap_or_default();
    }
    let lacks_only_oracle =
        !is_responsive(world, ORACLE) && ROWS.iter().all(|row| is_responsive(world, *row));
    if lacks_only_oracle { t!("Without the oracle, not even a read gets a timestamp.") } else { "" }
        .to_owned()
}

/// Names a lock that stays for ever. A reader that ignores locks never finds an expired one.
fn abandoned_lock(world: &World) -> Option<String> {
    let is_tended = |lock: &Lock| {
        reaches_servers(world, lock.owner)
            && open_transaction(world, lock.owner).is_some_and(|txn| txn.lock() == *lock)
    };
    let can_clean_up = world.config.clean_up && world.config.respect_locks;
    let lock = locks(world).find(|lock| !can_clean_up && !is_tended(lock))?;
    Some(t!("{client} left a lock behind, and readers won't clean it up.", client = world.title(lock.owner)))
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
    } else if config.pessimistic {
        t!("Writers queue for their rows, so they wait instead of aborting.")
    } else if !config.validate {
        t!("Under snapshot isolation, only writes are checked for conflicts.")
    } else {
        t!("Transactions check for conflicts when they commit, and the loser retries.")
    }
}
