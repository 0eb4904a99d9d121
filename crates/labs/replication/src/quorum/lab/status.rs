//! The store's status: which clients can read and write the keys in use, and whether reads can be stale.

use super::live::{World, clients, main_key};
use super::reach::Success::{Always, Never, Sometimes};
use super::reach::{Access, Reach};
use crate::quorum::versioning::reconciled;
use netsplit_kit::forecast::eventually;
use netsplit_kit::reach::loses_everything;
use netsplit_kit::remedy::find_remedy;
use netsplit_kit::status_words::{outages, sentences};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{Input, Margin, NodeId, NodeSet, Outcome, SideNote, Status};
use netsplit_text::{t, tn};

pub fn status(world: &World) -> Status {
    let status = for_new_requests(world);
    let stuck: NodeSet =
        clients(world).filter(|client| status.state == Working && is_stuck(world, *client)).collect();
    if stuck.is_empty() {
        return status;
    }
    let detail = t!(
        "New requests work, but {clients} must first wait for an earlier one to fail.",
        clients = world.in_words(stuck.iter())
    );
    Status {
        evidence: status.evidence,
        sides: status.sides,
        ..Status::new(Recovering, t!("Recovering."), detail)
    }
}

fn for_new_requests(world: &World) -> Status {
    let x = key_status(&main_key(world));
    if world.config.rate == 0 {
        return x;
    }
    // The random workload uses a second key, which has other replicas. The key that fares worse is described.
    let y = key_status(&Reach { world, key: "y" });
    let health = |it: &Status| {
        (
            it.state == Working,
            it.state == Partial,
            it.unserved.is_empty(),
            it.margin.as_ref().map(|it| it.crashes),
        )
    };
    let (mut worse, better) = if health(&y) < health(&x) { (y, x) } else { (x, y) };
    if !worse.unserved.is_empty() && worse.state != better.state {
        worse.state = Partial;
        worse.headline = t!("Partly available.").into();
    }
    Status { unserved: worse.unserved.iter().chain(better.unserved.iter()).collect(), ..worse }
}

fn key_status(reach: &Reach) -> Status {
    let world = reach.world;
    let all: Vec<Access> = clients(world).map(|client| reach.access(client)).collect();
    let sides = world.sides().into_iter().map(|side| side_note(reach, &all, side)).collect();
    let Some(worst) = all.iter().min_by_key(|it| (it.worst(), it.best(), it.reached)) else {
        let remedy = find_remedy(world, world.ids(), &|after| clients(after).next().is_some());
        return Status {
            sides,
            remedy: remedy.inputs,
            ..Status::new(Blocked, t!("No client is running."), remedy.text)
        };
    };
    let unreliable = |why: &str| Status::new(Partial, t!("Unreliable."), why);
    let status = match worst.worst() {
        Never => impaired(reach, &all, worst),
        _ if world.network.config.loss > 0 => unreliable(t!(
            "Clients don't retry, so one lost message can make a request fail. Set message loss to 0%."
        )),
        Always => available(reach, &all),
        Sometimes => unreliable(t!(
            "Requests sometimes time out before a quorum's replies arrive. Increase the timeouts."
        )),
    };
    Status { evidence: evidence(reach, worst), sides, ..status }
}

fn available(reach: &Reach, all: &[Access]) -> Status {
    let world = reach.world;
    let config = reach.world.config;
    let key = reach.key;
    let reached_by = |it: &Access| {
        reach.voters().filter(|voter| reach.answers(it.coordinator, *voter)).collect::<NodeSet>()
    };
    let among = reached_by(&all[0]);
    if all.iter().any(|it| reached_by(it).iter().all(|voter| !among.contains(voter))) {
        let risk = t!("Each side has its own quorum for {key}, so writes can conflict.", key);
        let detail = sentences(&[&outages(world, world.ids()), &risk, t!("Heal the network.")]);
        return Status {
            remedy: vec![Input::HealAll],
            ..Status::new(Partial, t!("Available, but diverging."), detail)
        };
    }
    // The random workload has conflicts all the time, so the status would flicker.
    if config.rate == 0
        && reconciled(among.iter().flat_map(|node| world.node(node).disk.copies(key)), config).len() > 1
    {
        let siblings = t!("Concurrent writes to {key} remain siblings until a client merges them.", key);
        let detail = sentences(&[&faults(world), &siblings]);
        return Status::new(Working, t!("Available, with a conflict."), detail);
    }
    // With stand-ins or a partial partition, it matters which servers crash.
    let is_even = |node| reach.voters().all(|voter| reach.answers(node, voter) == among.contains(voter));
    let is_clear = !config.sloppy && !config.session && among.iter().chain(clients(world)).all(is_even);
    let count = among.len() as u64;
    let n = config.n;
    let faults = faults(world);
    let margin = is_clear.then(|| Margin { crashes: count - config.r.max(config.w), among });
    let strength = match margin.as_ref().map(|margin| margin.crashes) {
        None => t!("Every running client can read and write {key}.", key),
        Some(0) => t!("The quorums for {key} have no replica to spare.", key),
        Some(_) if count == n && !faults.is_empty() => t!("No replica of {key} is affected.", key),
        Some(crashes) if count < n => tn!(
            crashes,
            "The quorums for {key} can survive {n} more crash.",
            "The quorums for {key} can survive {n} more crashes.",
            key
        ),
        Some(crashes) => tn!(
            crashes,
            "The quorums for {key} can survive {n} crash.",
            "The quorums for {key} can survive {n} crashes.",
            key
        ),
    };
    let slow = reach.slow_link().filter(|_| faults.is_empty()).map_or_else(String::new, |(from, to)| {
        t!("{from}'s link to {to} is slow.", from = world.title(from), to = world.title(to))
    });
    let detail = sentences(&[&faults, &strength, &caveat(reach), &slow]);
    Status { margin, ..Status::new(Working, t!("Available."), detail) }
}

fn faults(world: &World) -> String {
    let cuts = if world.network.cuts.is_empty() { "" } else { t!("Some links are cut.") };
    sentences(&[&outages(world, world.ids()), cuts])
}

/// Says what can still go wrong while every client has a quorum.
fn caveat(reach: &Reach) -> String {
    let world = reach.world;
    let config = reach.world.config;
    let can_miss =
        || clients(world).any(|client| reach.servers().any(|server| !reach.answers(client, server)));
    let caveat = if config.rate > 0 && can_miss() {
        t!("However, requests sent to an unreachable server fail.")
    } else if config.r + config.w <= config.n {
        t!("Reads might be stale because R + W ≤ N.")
    } else if config.sloppy {
        t!("Reads might be stale because quorums can include stand-ins.")
    } else {
        t!("R + W > N, so read and write quorums overlap.")
    };
    // Non-breaking spaces keep the formula on one line.
    ["R + W ≤ N", "R + W > N"]
        .iter()
        .fold(caveat.to_owned(), |text, formula| text.replace(formula, &formula.replace(' ', "\u{a0}")))
}

/// Whether a client is waiting in vain for a request that it sent before the latest fault or repair.
fn is_stuck(world: &World, client: NodeId) -> bool {
    let Some(request) = world.latest_operation(client) else { return false };
    if request.ended.is_some() || world.last_change_at.is_none_or(|at| at < request.invoked) {
        return false;
    }
    !eventually(&mut world.future(), world.config.client_timeout, |future| {
        let then = future.live_context();
        let same =
            then.operations().iter().rev().find(|it| (it.client, it.invoked) == (client, request.invoked));
        same.is_some_and(|it| matches!(it.ended, Some((_, Outcome::Ok(_)))))
    })
}

/// At least one client can't read or can't write.
fn impaired(reach: &Reach, all: &[Access], worst: &Access) -> Status {
    let world = reach.world;
    let key = reach.key;
    let those = |is_served: bool| {
        all.iter().filter(|it| (it.worst() != Never) == is_served).map(|it| it.client).collect::<NodeSet>()
    };
    let served = those(true);
    let unserved = those(false);
    let (state, headline) = if all.iter().all(|it| it.best() == Never) {
        (Blocked, t!("Unavailable."))
    } else if all.iter().all(|it| it.write == Never && it.read != Never) {
        (Partial, t!("Read-only."))
    } else if all.iter().all(|it| it.read == Never && it.write != Never) {
        (Partial, t!("Write-only."))
    } else {
        (Partial, t!("Partly available."))
    };
    // It is better to bring back a replica that has every acknowledged write.
    let (fresh, stale): (Vec<NodeId>, Vec<NodeId>) = reach.voters().partition(|node| {
        let disk = world.node(*node).disk;
        world.monitors.acknowledged_writes(key).all(|dot| disk.copies(key).any(|copy| copy.cover(dot)))
    });
    let remedy = find_remedy(world, [fresh, stale].concat(), &|world| {
        unserved.iter().any(|client| Reach { world, key }.access(client).worst() == Always)
    });
    let lucky = if served.is_empty() {
        String::new()
    } else if served.iter().any(|client| is_stuck(world, client)) {
        t!(
            "{clients} can read and write once an earlier request times out.",
            clients = world.in_words(served.iter())
        )
    } else {
        t!("{clients} can read and write.", clients = world.in_words(served.iter()))
    };
    let mut why = obstacle(reach, all, worst);
    let config = world.config;
    let in_reach = reach.servers().filter(|node| reach.answers(worst.client, *node));
    let could_stand_in = (worst.reached + 1..=in_reach.count() as u64).contains(&config.r.max(config.w));
    if state == Blocked && !config.sloppy && could_stand_in {
        why = format!("{why} {}", t!("The quorum is strict, so stand-ins don't count."));
    }
    let detail = sentences(&[&lucky, &why, &remedy.text]);
    Status { unserved, remedy: remedy.inputs, ..Status::new(state, headline, detail) }
}

/// Says why the client that is worst off, and any others like it, aren't served.
fn obstacle(reach: &Reach, all: &[Access], worst: &Access) -> String {
    let config = reach.world.config;
    let key = reach.key;
    let count = worst.reached;
    let alike = all.iter().filter(|it| (it.read, it.write, it.reached) == (worst.read, worst.write, count));
    let clients = reach.world.in_words(alike.map(|it| it.client));
    let r = config.r;
    let w = config.w;
    let all = reach.voters().count();
    match (count < r, count < w) {
        _ if loses_everything(reach.world.network) => t!("The network loses every message.").to_owned(),
        _ if reach.voters().all(|node| !reach.world.is_up(node)) => {
            t!("No replica of {key} is running.", key)
        }
        _ if count == 0 => t!("{clients} can't reach any replica of {key}.", clients, key),
        (true, true) => t!(
            "{clients} can reach only {count} of the {all} servers for {key}, but R = {r} and W = {w}.",
            clients,
            count,
            all,
            key,
            r,
            w
        ),
        (false, true) => t!(
            "{clients} can reach only {count} of the {all} servers for {key}, but a write needs W = {w}.",
            clients,
            count,
            all,
            key,
            w
        ),
        (true, false) if config.read_first => t!(
            "{clients} can reach only {count} of the {all} servers for {key}, but R = {r}, and every write begins with a read.",
            clients,
            count,
            all,
            key,
            r
        ),
        (true, false) => t!(
            "{clients} can reach only {count} of the {all} servers for {key}, but a read needs R = {r}.",
            clients,
            count,
            all,
            key,
            r
        ),
        _ if !reach.finds_own_writes(worst.client, worst.coordinator) => t!(
            "{client} needs read-your-writes consistency, but no replica it can reach has its writes.",
            client = reach.world.title(worst.client)
        ),
        _ => t!(
            "{clients} can reach a quorum for {key}, but the replies arrive too late. Increase the \
             timeouts.",
            clients,
            key
        ),
    }
}

fn evidence(reach: &Reach, access: &Access) -> String {
    let config = reach.world.config;
    let client = reach.world.title(access.client);
    let count = access.reached;
    t!(
        "{client} can reach {count} of the servers for {key}. A read needs {r}, and a write needs {w}.",
        client,
        count,
        key = reach.key,
        r = config.r,
        w = config.w
    )
}

fn side_note(reach: &Reach, all: &[Access], nodes: NodeSet) -> SideNote {
    let access = all.iter().find(|it| nodes.contains(it.client));
    let key = reach.key;
    let text = match access.map(|it| (it.read != Never, it.write != Never)) {
        None => t!("no client running here").to_owned(),
        Some((true, true)) if access.is_some_and(|it| is_stuck(reach.world, it.client)) => {
            t!("new requests work").to_owned()
        }
        Some((true, true)) => t!("can read and write {key}", key),
        Some((true, false)) => t!("can only read {key}", key),
        Some((false, true)) => t!("can only write {key}", key),
        Some((false, false)) => t!("can't read or write {key}", key),
    };
    // A side without clients can still be serving them across a partial partition.
    let serves = |it: &Access| {
        it.worst() != Never
            && reach.voters().any(|voter| nodes.contains(voter) && reach.answers(it.coordinator, voter))
    };
    let is_working = access.map_or_else(|| all.iter().any(serves), |it| it.worst() != Never);
    SideNote::new(nodes, is_working, text)
}
