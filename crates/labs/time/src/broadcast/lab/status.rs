//! The status: who delivers whose messages, and in which order.

use super::inputs::say;
use super::live::World;
use crate::broadcast::link::ROUND;
use crate::broadcast::{Node, Order, Post, PostId};
use netsplit_kit::reach::{can_talk, delivers, is_responsive};
use netsplit_kit::status_words::names;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{
    Attempt, Description, Need, NodeId, NodeSet, Observation, Progress, Request, Service, SideNote, Timing,
};
use netsplit_text::t;

pub const SERVICE: Service<Node> = Service { progress, describe, ..Service::new(needs, request, timing) };

/// The text of the posts with which the status tries the chat out.
const PROBE: &str = "?";

fn members(world: &World) -> impl Iterator<Item = NodeId> {
    world.running(Node::Member).filter(|member| is_responsive(world, *member))
}

/// Every member wants the posts of every other. The part is the sender.
fn needs(world: &World) -> Vec<Need> {
    let mut needs = Vec::new();
    for user in members(world) {
        needs.extend(members(world).filter(|it| *it != user).map(|it| Need { user, part: it.0.into() }));
    }
    needs
}

fn sender(need: Need) -> NodeId {
    NodeId(need.part as u16)
}

/// One post does for all receivers. The mark is its number.
fn request(world: &World, need: Need) -> Request {
    let written = &world.node(sender(need)).disk.written;
    let is_awaited =
        |post: &&Post| post.text == PROBE && !world.node(need.user).disk.delivered.contains(post.id);
    match written.last().filter(is_awaited) {
        Some(post) if world.last_command_at == Some(world.now) => {
            Request { inputs: Vec::new(), mark: post.id.number.into() }
        }
        _ => Request { inputs: vec![say(sender(need), PROBE)], mark: written.len() as u64 + 1 },
    }
}

/// A later post counts too, because the first might be lost for good.
fn progress(world: &World, attempt: &Attempt) -> Progress {
    let sender = sender(attempt.need);
    let delivered = &world.node(attempt.need.user).disk.delivered;
    let mut numbers = attempt.mark as u32..=world.node(sender).disk.written.len() as u32;
    Progress::served_if(numbers.any(|number| delivered.contains(PostId { sender, number })))
}

/// In a total order, a post can also have to wait for a concurrent one. A message is first resent in its second round.
fn timing(world: &World) -> Timing {
    Timing { hops: if waits_for_places(world) { 6 } else { 3 }, work: 0, timeout: 2 * ROUND }
}

fn waits_for_places(world: &World) -> bool {
    world.config.order.is_total() && world.config.wait
}

fn describe(world: &World, observation: &Observation) -> Description {
    let description = match observation.state {
        Working => delivering(world),
        Recovering if world.config.resend => {
            let reason = t!("Overdue messages are resent until they have been acknowledged.");
            Description::new(t!("Catching up."), reason)
        }
        Partial | Blocked if !observation.unmet.is_empty() => interrupted(world, observation),
        // A lone member still broadcasts, although the status has no receiver to try.
        Blocked if members(world).count() == 1 => {
            let member = world.in_words(members(world));
            Description::new(t!("No other member hears {member}.", member), "")
        }
        _ => Description::default(),
    };
    let sides = world.sides().into_iter().map(|side| side_note(world, observation, side)).collect();
    Description { sides, ..description }
}

fn delivering(world: &World) -> Description {
    let config = world.config;
    let is_causal = config.order == Order::Causal && config.sequence && config.vector;
    let headline = match config.order {
        _ if waits_for_places(world) => t!("Delivering in total order."),
        _ if is_causal => t!("Delivering in causal order."),
        Order::Causal | Order::Fifo if config.sequence => t!("Delivering in FIFO order."),
        _ => t!("Delivering in no guaranteed order."),
    };
    let reason = if !world.network.cuts.is_empty() {
        t!("Messages still reach every running member despite the cut.")
    } else if !config.resend {
        t!("A lost message is never resent.")
    } else if waits_for_places(world) {
        dependency(world)
    } else if !config.relay {
        t!("Without relaying, a crashed sender's message might reach only some members.")
    } else if is_causal {
        t!("Members can order concurrent messages differently.")
    } else {
        t!("A reply can come before its question.")
    };
    Description::new(headline, reason)
}

fn dependency(world: &World) -> &'static str {
    if world.config.order == Order::Sequencer {
        t!("Every message needs a number from the sequencer.")
    } else {
        t!("Every message needs a proposal from every member.")
    }
}

/// Whether a post that isn't delivered gets to its receiver nevertheless.
fn is_held_back(world: &World, need: Need) -> bool {
    world.network.config.loss == 0 && delivers(world, sender(need), need.user)
}

/// Says why a member can't reach a node that it needs for the total order, if it can't.
fn missing_places(world: &World) -> Option<String> {
    let needed = || world.ids().filter(|node| world.config.sequencer().is_none_or(|it| it == *node));
    let is_out_of_reach = |node| members(world).any(|member| !can_talk(world, member, node));
    if !waits_for_places(world) || !needed().any(is_out_of_reach) {
        return None;
    }
    let nodes = names(world, needed().filter(|node| !is_responsive(world, *node)));
    Some(if nodes.is_empty() {
        t!("Total order has to wait for the partition to heal.").to_owned()
    } else {
        t!("Total order has to wait for {nodes}.", nodes)
    })
}

fn interrupted(world: &World, observation: &Observation) -> Description {
    let is_stuck = observation.met.is_empty();
    let headline =
        if is_stuck { t!("The chat is stuck.") } else { t!("Not every member gets every message.") };
    if observation.is_network_to_blame() {
        return Description::new(headline, "");
    }
    if let Some(reason) = missing_places(world) {
        return Description { evidence: dependency(world).to_owned(), ..Description::new(headline, reason) };
    }
    let sides = world.sides();
    let reason = if observation.unmet.iter().any(|need| is_held_back(world, *need)) {
        t!("New messages are held back behind a missing one.")
    } else if !sides.is_empty() && !sides.iter().any(|side| hears_across(observation, side)) {
        // An older message can still cross, if it has reached a member that is now on the other side.
        t!("New messages don't cross the partition.")
    } else {
        ""
    };
    Description { evidence: reason.to_owned(), ..Description::new(headline, reason) }
}

fn hears_across(observation: &Observation, side: &NodeSet) -> bool {
    observation.met.iter().any(|need| side.contains(need.user) && !side.contains(sender(*need)))
}

fn side_note(world: &World, observation: &Observation, side: NodeSet) -> SideNote {
    let is_working = observation.met.iter().any(|need| side.contains(need.user));
    let text = if hears_across(observation, &side) {
        t!("still hears the other side")
    } else if is_working {
        t!("can still chat")
    } else if members(world).any(|member| side.contains(member)) {
        t!("can't chat")
    } else {
        t!("no running member")
    };
    SideNote::new(side, is_working, text)
}
