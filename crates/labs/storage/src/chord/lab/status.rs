//! Chord's status: whether the running nodes form one ring, on which every lookup ends at the right node.

use super::live::World;
use super::overlay::{are_connected, is_ring, members, will_close};
use crate::chord::Timer;
use crate::chord::stabilise::MAX_MISSES;
use crate::coverage::{faults, settled};
use netsplit_kit::forecast::later;
use netsplit_kit::reach::{can_talk, components};
use netsplit_kit::remedy::find_remedy;
use netsplit_kit::status_words::{names, outages, sentences};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{NodeId, NodeSet, SideNote, Status};
use netsplit_text::{t, tn};

/// Messages in flight and stale fingers can reconnect a ring for about this many rounds.
const FORECAST_ROUNDS: u64 = 10;

pub fn status(world: &World) -> Status {
    let members = members(world);
    let unreliable =
        |why| Status::new(Partial, t!("Unreliable."), sentences(&[&outages(world, world.ids()), why]));
    let status = if members.is_empty() {
        with_remedy(world, Status::new(Blocked, t!("Unavailable."), t!("No node on the ring is running.")))
    } else if !are_connected(world, &members) {
        with_remedy(world, partitioned(world, members.clone()))
    } else if world.network.config.loss > 0 {
        unreliable(t!(
            "Lost messages make running nodes look dead, so lookups can go wrong. Set the loss to 0%."
        ))
    } else if !world.config.waits_long_enough(&world.network.config) {
        unreliable(t!(
            "Late replies make running nodes look dead. Increase the timeout or the stabilize interval."
        ))
    } else if is_ring(world, &members) && !is_suspicion_pending(world) {
        whole(world, members.len() as u64)
    } else {
        broken(world)
    };
    Status {
        sides: world.sides().into_iter().map(|side| side_note(world, &members, side)).collect(),
        ..status
    }
}

/// Whether a node is about to drop a successor that has only just come back.
fn is_suspicion_pending(world: &World) -> bool {
    world.last_change_at.is_some_and(|at| world.now < at + 2 * world.config.period)
        && world.running(()).any(|node| world.node(node).state.is_some_and(|it| it.missed >= MAX_MISSES))
}

fn will_recover(world: &World) -> bool {
    if !are_connected(world, &members(world)) {
        return false;
    }
    let horizon = FORECAST_ROUNDS * world.config.period;
    // Without merging, one more timeout can undo what the tables promise.
    let future =
        if world.config.merge { settled(world, horizon, will_close) } else { later(world, horizon / 2) };
    will_close(&future.live_context())
}

fn whole(world: &World, count: u64) -> Status {
    let is_joining =
        |node: &NodeId| world.countdown(*node, Timer::Join).is_some() && !world.node(*node).disk.is_member();
    let nodes = names(world, world.running(()).filter(is_joining));
    let has_contact =
        |node: NodeId| {
            world.node(node).disk.known_nodes.first().is_some_and(|contact| {
                can_talk(world, node, *contact) && world.node(*contact).disk.is_member()
            })
        };
    if world.config.between && world.running(()).filter(is_joining).any(has_contact) {
        let detail =
            t!("To join, {nodes} must find a successor and then be noticed by a predecessor.", nodes);
        return Status::new(Recovering, t!("Stabilizing."), sentences(&[&faults(world), &detail]));
    }
    let joining = if nodes.is_empty() { nodes } else { t!("{nodes} can't join yet.", nodes) };
    let ring = tn!(
        count,
        "{n} node is left, and is responsible for every key.",
        "{n} nodes have the right successors, so any of them can look up any key."
    );
    let mut status = Status::new(Working, t!("One ring."), sentences(&[&faults(world), &joining, &ring]));
    if count > 1 && world.last_change_at.is_some() && world.config.between {
        let repair = t!(
            "A node that loses its successor tries the next in its list, or else any node that it hears from. \
             It then follows predecessor pointers to the right one."
        );
        repair.clone_into(&mut status.evidence);
    }
    status
}

fn broken(world: &World) -> Status {
    let detail = |effect| sentences(&[&faults(world), effect]);
    if will_recover(world) {
        return Status::new(
            Recovering,
            t!("Stabilizing."),
            detail(t!("Lookups can go wrong until every node has found its new successor.")),
        );
    }
    let evidence = t!("Some nodes can't find their true successors, so lookups go wrong.");
    with_remedy(
        world,
        Status {
            evidence: evidence.to_owned(),
            ..Status::new(Partial, t!("Broken ring."), detail(evidence))
        },
    )
}

fn partitioned(world: &World, members: Vec<NodeId>) -> Status {
    let count = components(members, &|a, b| can_talk(world, a, b)).len();
    let evidence = if count == 1 {
        t!("Some nodes can't reach each other, so lookups can go wrong.").to_owned()
    } else {
        t!("The {count} sides stabilize separately. Each ends up claiming every key.", count)
    };
    let detail = sentences(&[&outages(world, world.ids()), &evidence]);
    Status { evidence, ..Status::new(Partial, t!("Partitioned."), detail) }
}

fn with_remedy(world: &World, mut status: Status) -> Status {
    let mut remedy = find_remedy(world, world.ids(), &will_recover);
    if remedy.inputs.is_empty() {
        let advice = match (world.config.merge, world.config.between) {
            (false, _) => t!("Switch on “Merge separate rings”."),
            (_, false) => t!("Switch on “Adopt nodes in between”."),
            _ => t!("This can't be fixed. Start a new run."),
        };
        advice.clone_into(&mut remedy.text);
    }
    remedy.add_to(&mut status);
    Status { unserved: members(world).into(), ..status }
}

fn side_note(world: &World, members: &[NodeId], side: NodeSet) -> SideNote {
    let own: Vec<NodeId> = members.iter().copied().filter(|node| side.contains(*node)).collect();
    let is_closed = !own.is_empty() && is_ring(world, &own);
    let text = match own.len() as u64 {
        0 => t!("no node on the ring").to_owned(),
        1 => t!("{node} is alone", node = world.title(own[0])),
        count if is_closed => tn!(count, "a ring of {n} node", "a ring of {n} nodes"),
        _ => t!("this side is stabilizing").to_owned(),
    };
    SideNote::new(side, own.len() > 1, text)
}
