//! Spanner's status: who can commit across both shards, which locks are stuck, and what the uncertainty costs.

use super::inputs::{A, B, read};
use super::live::{World, open_transaction, reaches_shards, transfer};
use super::time_axis::reading_at;
use crate::database_service::{headline, is_any_held_up, side_notes};
use crate::spanner::{
    CLIENTS, Config, Entry, Kind, Node, RESEND, SHARDS, Stage, TIME_MASTER, Timer, account,
};
use crate::status::separate_needs;
use netsplit_kit::reach::delivers;
use netsplit_sim::ServiceState::{Partial, Recovering, Unknown, Working};
use netsplit_sim::{
    Condition, Description, MS, Micros, Need, NodeId, NodeSet, Observation, Progress, Request, Service,
    Timing,
};
use netsplit_text::t;

/// The message delays of two transfers in a row, of which the second is wounded once.
const HOPS: u64 = 12;
/// With this time between polls, in µs, a reader might never see one.
const RARE_POLL: Micros = 10_000 * MS;

pub const SERVICE: Service<Node> = Service {
    progress: |world, attempt| Progress::served_if(latest_finished(world, attempt.need.user) > attempt.mark),
    are_parts_exclusive: true,
    condition,
    reliance,
    describe,
    is_replicated: |kind| kind != Kind::Client,
    ..Service::new(|world| separate_needs(world, world.running(Kind::Client)), request, timing)
};

fn reliance(kind: Kind, _: &Config) -> Option<&'static str> {
    matches!(kind, Kind::Shard).then(|| t!("Two-phase commit needs both shards."))
}

/// Returns the number of the attempt that a client finished last.
fn latest_finished(world: &World, client: NodeId) -> u64 {
    world.node(client).disk.finished.map_or(0, |finished| finished.txn.number.into())
}

/// A busy client ignores the request, so its open transaction stands in for it. Without wound-wait, a transfer
/// could deadlock with the other client's, so a read stands in.
fn request(world: &World, Need { user, .. }: Need) -> Request {
    let could_deadlock =
        !world.config.wound_wait && CLIENTS.iter().any(|client| is_contending(world, *client));
    let input = if could_deadlock { read(user) } else { transfer(world, user, 1).input };
    Request { inputs: vec![input], mark: latest_finished(world, user) }
}

fn is_contending(world: &World, client: NodeId) -> bool {
    reaches_shards(world, client) && open_transaction(world, client).is_some()
}

fn timing(world: &World) -> Timing {
    Timing { hops: HOPS, work: 3 * (commit_wait_ms(world) + 1) * MS, timeout: 3 * RESEND }
}

/// Returns the longest time that a transfer takes while nothing is wrong, in µs.
fn usual_time(world: &World) -> Micros {
    HOPS * world.slowest_delay() + timing(world).work
}

fn condition(world: &World) -> Condition {
    if half_connected_client(world).is_some() {
        return Condition::Unpredictable;
    }
    let is_impaired = is_uncertainty_growing(world)
        || lagging_shard(world).is_some()
        || absent_holder(world).is_some()
        || is_any_held_up(world, usual_time(world), &|client| world.monitors.open_since(client));
    if is_impaired { Condition::Impaired } else { Condition::Normal }
}

/// Returns an idle client that can take a lock, but can't commit. Its next transaction blocks the other client's,
/// unless it is read-only.
fn half_connected_client(world: &World) -> Option<NodeId> {
    world.running(Kind::Client).find(|client| {
        open_transaction(world, *client).is_none()
            && SHARDS.iter().any(|shard| world.is_up(*shard) && !world.are_connected(*client, *shard))
            && SHARDS.iter().any(|shard| delivers(world, *client, *shard))
    })
}

/// Returns a client that has stopped in the middle of a transaction, and whose locks have yet to time out.
fn absent_holder(world: &World) -> Option<NodeId> {
    let locks = SHARDS.into_iter().flat_map(|shard| entries(world, shard));
    let waiting = locks.filter(|entry| entry.stage.write().is_none() || entry.silence > 0);
    waiting.map(|entry| entry.txn.client).find(|client| !world.is_up(*client))
}

/// Returns a shard whose clock is far behind another clock, or behind a timestamp that has been used. Its commit wait
/// has to make up the difference, but a forecast's transfer might have the other shard as its coordinator.
fn lagging_shard(world: &World) -> Option<NodeId> {
    let clock = |node| reading_at(world, node, world.now).earliest;
    let slowest = SHARDS.into_iter().min_by_key(|shard| clock(*shard))?;
    let readers = CLIENTS.into_iter().filter(|client| reaches_shards(world, *client));
    let used = SHARDS.map(|shard| world.node(shard).disk.shard.s_max);
    let newest = SHARDS.into_iter().chain(readers).map(clock).chain(used).max()?;
    let harmless = usual_time(world) + 2 * world.config.epsilon;
    (world.config.commit_wait && newest.abs_diff(clock(slowest)) > harmless).then_some(slowest)
}

fn is_uncertainty_growing(world: &World) -> bool {
    let config = world.config;
    let can_poll = SHARDS.iter().all(|shard| world.are_connected(*shard, TIME_MASTER));
    !can_poll && config.commit_wait && config.uncertainty && config.drift_bound > 0
}

fn describe(world: &World, observation: &Observation) -> Description {
    let mut description = match observation.state {
        Working => Description {
            evidence: next_poll(world).unwrap_or_default(),
            ..Description::new("", guarantee(world))
        },
        Unknown if let Some(client) = half_connected_client(world) => {
            let why =
                t!("A transfer by {client} would take a lock, but not finish.", client = world.title(client));
            Description::new(t!("Transfers might get blocked."), why)
        }
        _ if !observation.unmet.is_empty() => stuck(world, observation),
        Partial | Recovering if let Some(shard) = lagging_shard(world) => held_up(world, shard),
        Partial if is_uncertainty_growing(world) => slowing_down(world),
        Recovering if let Some(client) = absent_holder(world) => {
            let client = world.title(client);
            Description::new(
                "",
                t!("{client}'s unfinished transaction keeps its locks until it times out.", client),
            )
        }
        Recovering if observation.delayed.is_empty() => {
            Description::new("", t!("The transactions that were held up can now finish."))
        }
        _ => Description::default(),
    };
    let sides = side_notes(world, observation, &|side| lack(world, side));
    // Cutting off the time master doesn't change who can commit.
    if sides.len() != 2 || !sides.iter().any(|side| side.nodes.iter().eq([TIME_MASTER])) {
        description.sides = sides;
    }
    description
}

fn lack(world: &World, side: &NodeSet) -> &'static str {
    match SHARDS.map(|shard| side.contains(shard) && world.is_up(shard)) {
        [false, false] => t!("no shard"),
        [true, true] => t!("can't commit"),
        _ => t!("only one shard"),
    }
}

fn entries<'a>(world: &'a World, shard: NodeId) -> impl Iterator<Item = &'a Entry> {
    world.nodes[shard.index()].disk.shard.entries.iter()
}

fn stuck(world: &World, observation: &Observation) -> Description {
    let are_contending = CLIENTS.iter().all(|client| is_contending(world, *client));
    if !world.config.wound_wait && are_contending && !observation.is_network_to_blame() {
        return Description::new(
            t!("Deadlock."),
            t!("Each transaction needs a lock that the other won't release."),
        );
    }
    // The coordinator's decision can still be in flight.
    let future = world.after(world.slowest_delay() + 1);
    let soon = future.live_context();
    let is_prepared = |shard: &NodeId| {
        let holds = |world: &World| entries(world, *shard).any(|it| matches!(it.stage, Stage::Prepared(..)));
        holds(world) && holds(&soon)
    };
    let prepared = world.running(Kind::Shard).find(is_prepared).filter(|_| !world.are_connected(A, B));
    let why = prepared.map_or_else(String::new, |shard| {
        t!(
            "{shard} is prepared, so {account} stays locked.",
            account = account(shard),
            shard = world.title(shard)
        )
    });
    let evidence =
        t!("A transfer needs both shards. In the real Spanner, each is a Paxos group that survives a crash.");
    let headline = headline(world, observation, t!("Transfers are blocked."));
    Description { evidence: evidence.to_owned(), ..Description::new(headline, why) }
}

fn held_up(world: &World, shard: NodeId) -> Description {
    let why = t!("{shard}'s clock lags, which prolongs its commit wait.", shard = world.title(shard));
    Description::new(t!("Some transfers are held up."), why)
}

fn slowing_down(world: &World) -> Description {
    let why = t!("With no time master, commit wait ({wait} ms) grows.", wait = commit_wait_ms(world));
    Description {
        evidence: t!("Between polls, ε grows by {drift} µs per second.", drift = world.config.drift_bound),
        ..Description::new(t!("Available, but slowing down."), why)
    }
}

fn guarantee(world: &World) -> String {
    let config = world.config;
    let risk = if !config.commit_wait {
        t!("Without commit wait, a read can miss a commit that has finished.")
    } else if !config.uncertainty {
        t!("TrueTime claims that ε is 0, so the commit wait ends too early.")
    } else if !config.safe_time {
        t!("Reads ignore the safe time, so they can see half of a transfer.")
    } else if !config.wound_wait {
        t!("Without wound-wait, two transactions can deadlock.")
    } else {
        return t!(
            "Commit wait is twice the clock uncertainty ε: about {wait} ms.",
            wait = commit_wait_ms(world)
        );
    };
    risk.to_owned()
}

/// Announces a poll if they are so rare that a reader might never see one.
fn next_poll(world: &World) -> Option<String> {
    const SECOND: u64 = 1_000 * MS;
    let polls = SHARDS.into_iter().filter_map(|shard| world.countdown(shard, Timer::Poll));
    let seconds = (polls.map(|poll| poll.due).min()? + SECOND / 2) / SECOND;
    (world.config.poll >= RARE_POLL && world.ids().all(|node| world.are_connected(node, TIME_MASTER)))
        .then(|| t!("The next poll, at {seconds} s, resets ε.", seconds))
}

/// Returns twice the larger of the shards' uncertainties, rounded.
fn commit_wait_ms(world: &World) -> u64 {
    let [a, b] = SHARDS.map(|shard| reading_at(world, shard, world.now).epsilon().unsigned_abs());
    (2 * a.max(b) + MS / 2) / MS
}
