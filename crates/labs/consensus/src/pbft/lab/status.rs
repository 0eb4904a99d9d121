//! PBFT's status: which replicas are faulty, and whether the others make a quorum.

use super::live::World;
use super::outlook::{
    Group, clients, has_fault, is_held_up, is_honest, presumed_primary, replicas_where, served,
};
use crate::absent_clients::mention_absent_clients;
use crate::pbft::Kind;
use crate::pbft::byzantine::SLOW;
use netsplit_kit::quorum::Tally;
use netsplit_kit::reach::is_responsive;
use netsplit_kit::remedy::{Remedy, after, find_remedy};
use netsplit_kit::status_words::{names, outages, sentences};
use netsplit_sim::{Input, Margin, NodeId, NodeSet, ServiceState, SideNote, Status};
use netsplit_text::{t, tn};

/// A longer list of faults would push the remedy off a phone's screen.
const FAULTS_LENGTH_MAX: usize = 50;

pub fn status(world: &World) -> Status {
    let group = Group::largest(world);
    let served = served(world);
    let unserved: NodeSet = clients(world).filter(|client| !served.contains(*client)).collect();
    let is_blocked = served.is_empty() && (!unserved.is_empty() || !can_serve(world));
    let mut status = match group.primary(world) {
        _ if is_blocked => Status::new(ServiceState::Blocked, t!("Unavailable."), obstacle(world, group)),
        _ if !served.is_empty() && group.has_backed_off(world) => backed_off(),
        None if group.has_quorum(world) => recovering(world, group),
        _ if !unserved.is_empty() => partial(world, &served, &unserved),
        Some(primary) if has_fault(world, primary, &SLOW) => slow(world, primary),
        _ => delayed(world, group).unwrap_or_else(|| available(world, group)),
    };
    if is_blocked || status.state == ServiceState::Partial && !unserved.is_empty() {
        let remedy = remedy(world, &|after| {
            if unserved.is_empty() { can_serve(after) } else { self::served(after).len() > served.len() }
        });
        remedy.add_to(&mut status);
    }
    mention_absent_clients(&mut status, world, Kind::Client);
    let sides = world.sides().into_iter().map(|side| side_note(world, side)).collect();
    Status { evidence: evidence(world, group, &unserved), unserved, sides, ..status }
}

/// Stands in for a request while no client is running.
fn can_serve(world: &World) -> bool {
    let group = Group::largest(world);
    group.has_quorum(world) && (world.config.new_primary || group.primary(world).is_some())
}

/// Says what is wrong with the replicas in `among`. Each is named once, so a crashed liar is merely down.
fn faults(world: &World, group: Group, among: Tally) -> String {
    let tell = |nodes: Tally, sentence: fn(u64, String) -> String| {
        let nodes = nodes.among(among);
        match nodes.count() {
            0 => String::new(),
            count => sentence(count, names(world, nodes.iter())),
        }
    };
    let working = replicas_where(world, |it| is_responsive(world, it));
    let down = outages(world, among.except(working).iter());
    let cut_off = tell(working.except(group.members), |count, nodes| {
        tn!(count, "{nodes} is cut off.", "{nodes} are cut off.", nodes)
    });
    let lying = tell(group.members.except(group.honest), |count, nodes| {
        tn!(count, "{nodes} is Byzantine.", "{nodes} are Byzantine.", nodes)
    });
    sentences(&[&down, &cut_off, &lying])
}

fn available(world: &World, group: Group) -> Status {
    let all = world.config.replicas();
    let needed = world.config.quorum();
    let count = group.honest.count();
    let faults = faults(world, group, Tally::first(all));
    if count < needed {
        let luck = if group.has_quorum(world) {
            t!("There is a quorum only because Byzantine replicas happen to be cooperating.")
        } else {
            t!("Enough votes still get through.")
        };
        let detail = sentences(&[&faults, luck]);
        return Status::new(ServiceState::Working, t!("Available, but not guaranteed."), detail);
    }
    let is_clear = group.is_sure_to_progress(world)
        && clients(world).all(|client| Group::around(world, client) == group)
        && world.network.cuts.iter().all(|cut| !cut.one_way);
    // A liar that votes correctly might carry the service through one crash more than PBFT guarantees.
    let crashes = count - needed;
    let is_exact = is_clear && group.voters == group.honest;
    let reserve = match crashes {
        _ if !is_clear => {
            t!("{count} honest replicas can reach each other; a quorum is {needed}.", count, needed)
        }
        0 if is_exact => {
            t!("A quorum needs all {count} remaining replicas, with none to spare.", count)
        }
        0 => t!("A quorum needs {count}, so the service might stop if an honest replica crashes.", count),
        _ => tn!(
            crashes,
            "A quorum needs {needed} replicas, so the service can survive {n} more crash.",
            "A quorum needs {needed} replicas, so the service can survive {n} more crashes.",
            needed
        ),
    };
    let reserve = detour(world, group).unwrap_or(reserve);
    Status {
        margin: is_exact.then(|| Margin { crashes, among: group.honest.iter().collect() }),
        ..Status::new(ServiceState::Working, t!("Available."), sentences(&[&faults, &reserve]))
    }
}

/// Explains why a request has gone to a backup.
fn detour(world: &World, group: Group) -> Option<String> {
    let primary = group.primary(world)?;
    clients(world).find_map(|client| {
        let replica = world.title(presumed_primary(world, client).filter(|it| *it != primary)?);
        Some(t!(
            "{client} still thinks that {replica} is the primary.",
            client = world.title(client),
            replica
        ))
    })
}

/// The service hasn't recovered until the clients that were held up have their results.
fn delayed(world: &World, group: Group) -> Option<Status> {
    let waiting: NodeSet = clients(world).filter(|client| is_held_up(world, *client)).collect();
    if waiting.is_empty() {
        return None;
    }
    let wait = tn!(
        waiting.len() as u64,
        "{clients} is still waiting, but enough replicas can vote on the request.",
        "{clients} are still waiting, but enough replicas can vote on the requests.",
        clients = world.in_words(waiting.iter())
    );
    let faults = faults(world, group, Tally::first(world.config.replicas()).except(group.members));
    Some(Status::new(ServiceState::Recovering, t!("Recovering."), sentences(&[&faults, &wait])))
}

fn slow(world: &World, primary: NodeId) -> Status {
    let remedy = vec![Input::Byzantine(primary, 0)];
    let primary = world.title(primary);
    let detail = t!(
        "The primary, {primary}, is Byzantine and is slowing every request down. Make it honest.",
        primary
    );
    Status { remedy, ..Status::new(ServiceState::Partial, t!("Available, but slow."), detail) }
}

fn recovering(world: &World, group: Group) -> Status {
    let primary = world.config.primary(group.view(world));
    let detail = if group.members.except(group.honest).contains(primary) {
        t!(
            "The current primary, {primary}, is Byzantine. The next view change will replace it.",
            primary = world.title(primary)
        )
    } else {
        let plan = t!("A quorum is still connected and will complete a view change.");
        sentences(&[&faults(world, group, Tally::default().with(primary)), plan])
    };
    Status::new(ServiceState::Recovering, t!("A new primary is needed."), detail)
}

fn backed_off() -> Status {
    let detail =
        t!("Service will resume, but that might take a while: each failed view has doubled the timeout.");
    Status::new(ServiceState::Recovering, t!("Recovering."), detail)
}

fn partial(world: &World, served: &NodeSet, unserved: &NodeSet) -> Status {
    let is_cut_off = unserved.iter().all(|client| !Group::around(world, client).has_quorum(world));
    let served = world.in_words(served.iter());
    let unserved = world.in_words(unserved.iter());
    let detail = if is_cut_off {
        t!("{served} can write, but {unserved} can't reach a quorum of replicas.", served, unserved)
    } else {
        t!("{served} can write, but requests from {unserved} keep timing out.", served, unserved)
    };
    Status::new(ServiceState::Partial, t!("Partly available."), detail)
}

fn obstacle(world: &World, group: Group) -> String {
    let count = group.voters.count();
    let needed = world.config.quorum();
    let all = Tally::first(world.config.replicas());
    // A liar whose votes count doesn't explain why votes are missing.
    let culprits = if count < needed { all.except(group.voters) } else { all };
    let reason = if group.members.count() == 0 {
        return t!("No replica is working.").to_owned();
    } else if count < needed {
        let votes = t!("Requests get {count} of the {needed} votes needed.", count, needed);
        let faults = faults(world, group, culprits);
        return if faults.len() <= FAULTS_LENGTH_MAX {
            sentences(&[&faults, &votes])
        } else {
            t!("Too few honest replicas can reach each other; a quorum is {needed}.", needed)
        };
    } else if !can_serve(world) {
        t!("The primary needs to be replaced, but view changes are turned off.").to_owned()
    } else if clients(world).all(|client| !Group::around(world, client).has_quorum(world)) {
        return t!("The replicas have a quorum, but no client can reach it.").to_owned();
    } else if world.network.config.loss > 0 && group.honest.count() >= needed {
        return t!("A quorum of replicas is up, but too many messages are lost.").to_owned();
    } else {
        t!("Requests keep timing out without enough matching replies.").to_owned()
    };
    sentences(&[&faults(world, group, culprits), &reason])
}

/// Leaves the liars alone if anything else helps.
fn remedy(world: &World, works: &dyn Fn(&World) -> bool) -> Remedy {
    let honest = replicas_where(world, |it| is_honest(world, it));
    let liars = Tally::first(world.config.replicas()).except(honest);
    let repair = |world: &World| find_remedy(world, honest.iter().chain(liars.iter()), works);
    let remedy = repair(world);
    if !remedy.inputs.is_empty() || liars.count() == 0 {
        return remedy;
    }
    let inputs: Vec<Input> = liars.iter().map(|liar| Input::Byzantine(liar, 0)).collect();
    let text = t!("Make {nodes} honest.", nodes = world.in_words(liars.iter()));
    let reformed = after(world, &inputs);
    if works(&reformed.live_context()) {
        return Remedy { text, inputs };
    }
    match repair(&reformed.live_context()) {
        rest if rest.inputs.is_empty() => rest,
        rest => Remedy { text: sentences(&[&text, &rest.text]), inputs: [inputs, rest.inputs].concat() },
    }
}

fn side_note(world: &World, nodes: NodeSet) -> SideNote {
    let group = Group::largest_around(
        world,
        replicas_where(world, |it| nodes.contains(it) && is_responsive(world, it)),
    );
    let is_working = group.has_quorum(world);
    let text = if group.members.count() == 0 {
        t!("no running replica")
    } else if is_working {
        t!("this side has a quorum")
    } else {
        t!("no quorum on this side")
    };
    SideNote::new(nodes, is_working, text)
}

fn evidence(world: &World, group: Group, unserved: &NodeSet) -> String {
    let all = world.config.replicas();
    if let Some(client) = unserved.iter().next().filter(|_| group.has_quorum(world)) {
        let count = Group::around(world, client).members.among(group.members).count();
        let client = world.title(client);
        let needed = world.config.replies();
        return t!(
            "{client} can reach {count} of the replicas in the quorum, and needs matching replies from \
             {needed}.",
            client,
            count,
            needed
        );
    }
    let count = group.voters.count();
    let needed = world.config.quorum();
    let votes = t!(
        "{count} of the {all} replicas can cast matching votes. A request needs {needed}.",
        count,
        all,
        needed
    );
    sentences(&[&faults(world, group, Tally::first(all)), &votes])
}
