//! Chord's status: whether the running nodes form one ring, on which every lookup ends at the right node.

use super::live::{World, looks_up};
use super::overlay::{is_ring, members};
use crate::chord::{Chord, Timer, identifier};
use crate::coverage::needs_of;
use netsplit_kit::reach::{components, is_responsive};
use netsplit_kit::status_words::names;
use netsplit_sim::{
    Attempt, Condition, Description, Need, NodeId, NodeSet, Observation, Outcome, Progress, Request, Service,
    ServiceState, SideNote, Timing,
};
use netsplit_text::{t, tn};

/// On a large ring, the nodes look up only some of the arcs, and wrong successors give the other arcs away.
const LOOKUPS_MAX: usize = 150;
/// An arc that none of this many keys falls into is left out.
const KEYS_SEARCHED: u32 = 500;

pub const SERVICE: Service<Chord> =
    Service { progress, condition, describe, ..Service::new(needs, request, timing) };

fn key(part: u32) -> String {
    format!("file{part}")
}

/// Returns the one of `nodes` that is responsible for an identifier.
fn owner(world: &World, nodes: &[NodeId], id: u32) -> Option<NodeId> {
    nodes.iter().copied().min_by_key(|node| world.node(*node).disk.me.id.wrapping_sub(id))
}

fn joining(world: &World) -> impl Iterator<Item = NodeId> {
    let outside =
        world.ids().filter(|node| is_responsive(world, *node) && !world.node(*node).disk.is_member());
    outside.filter(|node| world.countdown(*node, Timer::Join).is_some())
}

/// Every node looks up one key of every node, including those that are about to join.
fn needs(world: &World) -> Vec<Need> {
    let mut nodes = members(world);
    nodes.extend(joining(world));
    let arcs = nodes.len().min(LOOKUPS_MAX / nodes.len().max(1)).max(1);
    let mut owners = Vec::new();
    let mut parts = Vec::new();
    for part in 1..=KEYS_SEARCHED {
        let owner = owner(world, &nodes, identifier(&key(part), world.config));
        if !owners.contains(&owner) {
            owners.push(owner);
            parts.push(part);
        }
        if parts.len() == arcs {
            break;
        }
    }
    needs_of(nodes.into_iter(), &parts)
}

fn request(world: &World, need: Need) -> Request {
    let key = key(need.part);
    Request { inputs: vec![looks_up(need.user, &key)], mark: identifier(&key, world.config).into() }
}

/// Chord can't tell that an answer is wrong, but it counts as a failure.
fn progress(world: &World, attempt: &Attempt) -> Progress {
    let Some((_, outcome)) = world.operations().get(attempt.first_operation).and_then(|it| it.ended.as_ref())
    else {
        return Progress::Waiting;
    };
    let owner = owner(world, &members(world), attempt.mark as u32).map(|node| world.name(node));
    if matches!(outcome, Outcome::Ok(found) if found.as_deref() == owner) {
        Progress::Served
    } else {
        Progress::Failed
    }
}

/// However slow the network is, a hop ends at the timeout. Stale fingers cost a lookup a few of those, and it takes
/// several rounds to replace a successor.
fn timing(world: &World) -> Timing {
    let config = world.config;
    let delay = world.slowest_delay();
    Timing {
        hops: 0,
        work: 16 * delay.min(config.patience) + 3 * config.patience,
        timeout: 5 * config.period + delay,
    }
}

fn condition(world: &World) -> Condition {
    let is_whole = is_ring(world, &members(world)) && joining(world).next().is_none();
    if is_whole { Condition::Normal } else { Condition::Impaired }
}

fn describe(world: &World, observation: &Observation) -> Description {
    let members = members(world);
    let count = components(members.clone(), &|a, b| world.are_connected(a, b)).len();
    let nodes = names(world, joining(world));
    let description = match observation.state {
        ServiceState::Working => whole(world, members.len() as u64),
        ServiceState::Recovering if !is_ring(world, &members) => Description::new(
            t!("Stabilizing."),
            t!("Lookups can go wrong until every node has found its new successor."),
        ),
        ServiceState::Recovering if !nodes.is_empty() => {
            let why =
                t!("To join, {nodes} must find a successor and then be noticed by a predecessor.", nodes);
            Description::new(t!("Stabilizing."), why)
        }
        ServiceState::Partial if count > 1 => {
            let why = t!("Each of the {count} sides ends up claiming every key.", count);
            Description::new(t!("Lookups can go wrong."), why)
        }
        ServiceState::Partial if observation.is_network_to_blame() => Description {
            evidence: t!("Lost or late replies make running nodes look dead, so lookups can go wrong.")
                .to_owned(),
            ..Description::new(t!("Lookups can go wrong."), "")
        },
        ServiceState::Partial if !is_ring(world, &members) => Description::new(
            t!("Broken ring."),
            t!("Some nodes can't find their true successors, so lookups go wrong."),
        ),
        _ => Description::default(),
    };
    let sides = world.sides().into_iter().map(|side| side_note(world, &members, side)).collect();
    Description { sides, ..description }
}

fn whole(world: &World, count: u64) -> Description {
    let ring = tn!(
        count,
        "{n} node is left, and is responsible for every key.",
        "Any of its {n} nodes can look up any key."
    );
    let mut description = Description::new(t!("One ring."), ring);
    if count > 1 && world.last_change_at.is_some() && world.config.between {
        let repair = t!(
            "A node that loses its successor tries the next in its list, or else any node that it hears from. \
             It then follows predecessor pointers to the right one."
        );
        repair.clone_into(&mut description.evidence);
    }
    description
}

fn side_note(world: &World, members: &[NodeId], side: NodeSet) -> SideNote {
    let own: Vec<NodeId> = members.iter().copied().filter(|node| side.contains(*node)).collect();
    let is_closed = !own.is_empty() && is_ring(world, &own);
    let text = match own.len() as u64 {
        0 => t!("no node on the ring").to_owned(),
        1 => t!("{node} is alone", node = world.title(own[0])),
        count if is_closed => tn!(count, "a ring of {n} node", "a ring of {n} nodes"),
        _ => t!("ring not closed").to_owned(),
    };
    SideNote::new(side, own.len() > 1 && is_closed, text)
}
