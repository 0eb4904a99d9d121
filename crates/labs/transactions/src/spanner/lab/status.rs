//! Spanner's status: who can commit across both shards, which locks are stuck, and what the uncertainty costs.

use super::inputs::{A, B};
use super::live::{World, open_transaction};
use super::time_axis::reading_at;
use crate::database_service::{
    are_separated, available, change, delayed, explanation, impaired, network_fault, recovering, side_notes,
};
use crate::spanner::{CLIENTS, Entry, Kind, RESEND, SHARDS, Stage, TIME_MASTER, Timer, account, param};
use netsplit_kit::forecast::{eventually, later};
use netsplit_kit::outlook::Outlook;
use netsplit_kit::reach::can_talk;
use netsplit_kit::remedy::{after, find_remedy};
use netsplit_kit::status_words::sentences;
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{MS, NodeId, NodeSet, Status};
use netsplit_text::t;

pub fn status(world: &World) -> Status {
    let mut outlook = outlook_of(world);
    let mut status = if outlook.state() != Working {
        let status = impaired(world, &outlook, t!("Transfers are blocked."), &reason(world, &outlook));
        outlook.complete(status, world, world.ids(), &outlook_of)
    } else if will_deadlock(world) {
        outlook = Outlook::new(CLIENTS, |_| false);
        Status::new(
            Blocked,
            if is_a_writer_waiting(world) { t!("Deadlock.") } else { t!("Heading for a deadlock.") },
            t!("Each transaction needs a lock that the other won't release."),
        )
    } else {
        serving(world)
    };
    if !world.config.wound_wait && will_deadlock(&after(world, &status.remedy).live_context()) {
        change(param::wound_wait.on(), t!("Switch on “Wound younger transactions”.")).add_to(&mut status);
    }
    let lack = |side: &NodeSet| match SHARDS.map(|shard| side.contains(shard) && world.is_up(shard)) {
        [false, false] => t!("no shard"),
        [true, true] => t!("can't commit"),
        _ => t!("only one shard"),
    };
    if !outlook.unserved.is_empty() {
        t!("A transfer needs both shards. In the real Spanner, each is a Paxos group that survives a crash.")
            .clone_into(&mut status.evidence);
    }
    let mut sides = side_notes(world, &outlook, &lack);
    // Cutting off the time master doesn't change who can commit.
    if sides.len() == 2 && sides.iter().any(|side| side.nodes.iter().eq([TIME_MASTER])) {
        sides.clear();
    }
    Status { sides, unserved: outlook.unserved, ..status }
}

pub fn reaches_shards(world: &World, client: NodeId) -> bool {
    can_talk(world, A, B) && SHARDS.iter().all(|shard| can_talk(world, client, *shard))
}

fn outlook_of(world: &World) -> Outlook {
    Outlook::new(world.running(Kind::Client), |client| {
        reaches_shards(world, client) && stuck_holder(world).is_none()
    })
}

fn entries<'a>(world: &'a World, shard: NodeId) -> impl Iterator<Item = &'a Entry> {
    world.nodes[shard.index()].disk.shard.entries.iter()
}

/// Returns a client that can't finish, but whose repeated requests still arrive and keep its lock alive.
fn stuck_holder(world: &World) -> Option<NodeId> {
    let client = world.running(Kind::Client).find(|client| !reaches_shards(world, *client))?;
    if SHARDS.iter().all(|shard| world.network.blocks(client, *shard)) {
        return None;
    }
    // By then, a silent client's locks have timed out.
    let future = later(world, 7 * RESEND);
    let holds = |shard| entries(&future.live_context(), shard).any(|entry| entry.txn.client == client);
    SHARDS.into_iter().any(holds).then_some(client)
}

/// Whether the two open transactions are never going to finish, although nothing else is wrong.
fn will_deadlock(world: &World) -> bool {
    let open =
        |world: &World| CLIENTS.map(|client| open_transaction(world, client).map(|open| open.txn.born));
    let now = open(world);
    let horizon = 7 * RESEND + usual_duration(world);
    if world.config.wound_wait || now.contains(&None) || !CLIENTS.iter().all(|it| reaches_shards(world, *it))
    {
        return false;
    }
    let mut future = world.future();
    !eventually(&mut future, horizon, |future| open(&future.live_context()) != now)
        && is_a_writer_waiting(&future.live_context())
}

fn is_a_writer_waiting(world: &World) -> bool {
    SHARDS.iter().any(|shard| entries(world, *shard).any(|it| matches!(it.stage, Stage::WantsWriteLock(_))))
}

fn reason(world: &World, outlook: &Outlook) -> String {
    if outlook.unserved.iter().any(|client| reaches_shards(world, client))
        && let Some(holder) = stuck_holder(world)
    {
        return t!(
            "{client} is partly cut off and can't finish, but keeps renewing a lock.",
            client = world.title(holder)
        );
    }
    if world.are_connected(A, B) {
        return explanation(world, &network_fault(world, outlook, &SHARDS), "");
    }
    let fault = if are_separated(world, A, B) {
        t!("The shards are separated.").to_owned()
    } else {
        network_fault(world, outlook, &SHARDS)
    };
    let is_prepared =
        |shard: &NodeId| entries(world, *shard).any(|it| matches!(it.stage, Stage::Prepared(..)));
    let consequence = match world.running(Kind::Shard).find(is_prepared) {
        Some(shard) => t!(
            "{shard} is prepared, so {account} stays locked.",
            account = account(shard),
            shard = world.title(shard)
        ),
        None => t!("Two-phase commit needs both shards.").to_owned(),
    };
    explanation(world, &fault, &consequence)
}

/// Describes a system in which every running client will be served.
fn serving(world: &World) -> Status {
    let is_abandoned = |entry: &&Entry| {
        let client = entry.txn.client;
        entry.stage.write().is_none_or(|_| entry.silence > 0)
            && !(world.is_up(client) && open_transaction(world, client).is_some())
    };
    let abandoned = SHARDS.into_iter().find_map(|shard| entries(world, shard).find(is_abandoned));
    let recovery = |entry: &Entry| {
        let client = world.title(entry.txn.client);
        recovering(
            world,
            &t!("{client}'s unfinished transaction keeps its locks until it times out.", client),
        )
    };
    growing_uncertainty(world)
        .or_else(|| future_timestamp(world))
        .or_else(|| abandoned.map(recovery))
        .or_else(|| delayed(world, usual_duration(world), &|client| world.monitors.open_since(client)))
        .unwrap_or_else(|| available(world, &guarantee(world)))
}

fn growing_uncertainty(world: &World) -> Option<Status> {
    let config = world.config;
    let can_poll = |world: &World| SHARDS.iter().all(|shard| world.are_connected(*shard, TIME_MASTER));
    if can_poll(world) || !config.commit_wait || !config.uncertainty || config.drift_bound == 0 {
        return None;
    }
    let cut = if world.is_up(TIME_MASTER) { t!("The time master is cut off.") } else { "" };
    let why = t!("Commit wait ({wait} ms) grows until a poll resets ε.", wait = commit_wait_ms(world));
    let mut status = Status::new(Partial, t!("Available, but slowing down."), explanation(world, cut, &why));
    status.evidence = t!("Between polls, ε grows by {drift} µs per second.", drift = config.drift_bound);
    find_remedy(world, [TIME_MASTER], &can_poll).add_to(&mut status);
    Some(status)
}

/// A clock that is far outside its bound can leave a shard with a timestamp that every later commit must wait out.
fn future_timestamp(world: &World) -> Option<Status> {
    let is_ahead = |shard: NodeId| {
        let now = reading_at(world, shard, world.now);
        world.node(shard).disk.shard.s_max > now.latest + usual_duration(world) as i64
    };
    let shard = world.title(
        SHARDS
            .into_iter()
            .find(|shard| world.config.commit_wait && world.config.uncertainty && is_ahead(*shard))?,
    );
    let why = t!("{shard} must wait for its clock to pass a future timestamp.", shard);
    Some(Status::new(Partial, t!("Slow."), explanation(world, "", &why)))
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
        let wait = t!(
            "Commit wait is twice the clock uncertainty ε: about {wait} ms.",
            wait = commit_wait_ms(world)
        );
        return sentences(&[&wait, &next_poll(world).unwrap_or_default()]);
    };
    risk.to_owned()
}

/// Announces a poll if they are so rare that a reader might never see one.
fn next_poll(world: &World) -> Option<String> {
    const SECOND: u64 = 1_000 * MS;
    let seconds = (world.countdown(A, Timer::Poll)?.due + SECOND / 2) / SECOND;
    (world.config.poll >= 10 * SECOND && world.ids().all(|node| world.are_connected(node, TIME_MASTER)))
        .then(|| t!("The next poll, at {seconds} s, resets ε.", seconds))
}

/// Returns twice the larger of the shards' uncertainties, rounded.
fn commit_wait_ms(world: &World) -> u64 {
    let [a, b] = SHARDS.map(|shard| reading_at(world, shard, world.now).epsilon().unsigned_abs());
    (2 * a.max(b) + MS / 2) / MS
}

/// Returns the time in µs for two transfers in a row.
fn usual_duration(world: &World) -> u64 {
    10 * world.network.config.delay_max + 3 * commit_wait_ms(world) * MS
}
