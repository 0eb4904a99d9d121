//! The status: who delivers whose messages, and in which order.

use super::delivery::Delivery;
use super::live::World;
use crate::broadcast::{Node, Order};
use netsplit_kit::forecast::eventually;
use netsplit_kit::reach::loses_everything;
use netsplit_kit::remedy::find_remedy;
use netsplit_kit::status_words::{names, outages, sentences};
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{MS, NodeSet, SideNote, Status};
use netsplit_text::{t, tn};

pub fn status(world: &World) -> Status {
    let delivery = Delivery::of(world);
    let status = if delivery.is_complete() { delivering(world) } else { interrupted(world, &delivery) };
    let sides = world.sides().into_iter().map(|side| side_note(world, &delivery, side)).collect();
    Status { sides, unserved: delivery.unserved, ..status }
}

fn waits_for_places(world: &World) -> bool {
    world.config.order.is_total() && world.config.wait
}

fn delivering(world: &World) -> Status {
    let config = world.config;
    let down = outages(world, world.ids());
    if is_catching_up(world) {
        let detail = t!("Overdue messages are resent until they have been acknowledged.");
        return Status::new(Recovering, t!("Catching up."), sentences(&[detail, &down]));
    }
    let is_causal = config.order == Order::Causal && config.sequence && config.vector;
    let headline = match config.order {
        _ if waits_for_places(world) => t!("Delivering in total order."),
        _ if is_causal => t!("Delivering in causal order."),
        Order::Causal | Order::Fifo if config.sequence => t!("Delivering in FIFO order."),
        _ => t!("Delivering in no guaranteed order."),
    };
    let detail = if !world.network.cuts.is_empty() {
        t!("Messages still reach every running member despite the cut.")
    } else if !config.resend {
        t!("A lost message is never resent.")
    } else if !config.discard {
        t!("Duplicates are delivered too.")
    } else if world.network.config.loss > 0 {
        t!("Lost messages are resent, so some arrive late.")
    } else if !down.is_empty() {
        t!("The others carry on and will resend any missed messages.")
    } else if waits_for_places(world) {
        dependency(world)
    } else if !config.relay {
        t!("Without relaying, a crashed sender's message might reach only some members.")
    } else if is_causal {
        t!("All members get all messages, but concurrent ones can be ordered differently.")
    } else {
        t!("All members get all messages, but a reply can come before its question.")
    };
    Status::new(Working, headline, sentences(&[&down, detail]))
}

/// Whether a post from before the latest fault or repair has to be resent, or is waiting for one that does.
fn is_catching_up(world: &World) -> bool {
    let usual = 4 * world.network.config.delay_max + 30 * MS;
    let running: Vec<_> = world.running(Node::Member).collect();
    let backlog = |later: &World| {
        later.monitors.oldest_undelivered(&running).filter(|sent| Some(*sent) <= world.last_change_at)
    };
    let will_be_late = |sent| {
        let deadline = sent + usual;
        world.now >= deadline
            || !eventually(&mut world.future(), deadline - world.now, |future| {
                backlog(&future.live_context()).is_none()
            })
    };
    world.config.resend && !world.monitors.was_wiped && backlog(world).is_some_and(will_be_late)
}

fn dependency(world: &World) -> &'static str {
    if world.config.order == Order::Sequencer {
        t!("Every message needs a number from the sequencer.")
    } else {
        t!("Every message needs a proposal from every member.")
    }
}

fn interrupted(world: &World, delivery: &Delivery) -> Status {
    let state = if delivery.served.is_empty() { Blocked } else { Partial };
    let evidence = obstacle(world, delivery).to_owned();
    let detail = sentences(&[&outages(world, world.ids()), &evidence]);
    let mut status = Status { evidence, ..Status::new(state, who_misses_out(world, delivery), detail) };
    let mut remedy = find_remedy(world, world.ids(), &|after| Delivery::of(after).is_complete());
    if remedy.inputs.is_empty() {
        remedy = find_remedy(world, world.ids(), &|after| {
            Delivery::of(after).served.len() > delivery.served.len()
        });
    }
    if remedy.inputs.is_empty() {
        t!("A message is lost for good, so start a new run.").clone_into(&mut remedy.text);
    }
    remedy.add_to(&mut status);
    status
}

fn who_misses_out(world: &World, delivery: &Delivery) -> String {
    let left_out: Vec<_> =
        delivery.unserved.iter().filter(|member| !delivery.served.contains(*member)).collect();
    let count = left_out.len() as u64;
    let nodes = names(world, left_out);
    match (delivery.served.is_empty(), count) {
        (true, 0) => t!("No member is running.").to_owned(),
        (true, 1) => t!("{nodes} has no one left to talk to.", nodes),
        (true, _) if waits_for_places(world) => t!("The chat is stuck.").to_owned(),
        (true, _) => t!("The members can't hear each other.").to_owned(),
        (false, 0) => t!("Not every member gets every message.").to_owned(),
        (false, _) => {
            tn!(count, "{nodes} is left out of the chat.", "{nodes} are left out of the chat.", nodes)
        }
    }
}

fn obstacle(world: &World, delivery: &Delivery) -> &'static str {
    if !delivery.stuck.is_empty() {
        t!("New messages are held back behind a missing one.")
    } else if world.running(Node::Member).count() < 2 {
        ""
    } else if loses_everything(world.network) {
        t!("The network loses every message.")
    } else if waits_for_places(world) {
        dependency(world)
    } else if world.network.cuts.is_empty() {
        ""
    } else {
        t!("Each side delivers only its own messages.")
    }
}

fn side_note(world: &World, delivery: &Delivery, side: NodeSet) -> SideNote {
    let members: Vec<_> = world.running(Node::Member).filter(|member| side.contains(*member)).collect();
    let hears_across = delivery.routes.iter().any(|(from, to)| !side.contains(*from) && side.contains(*to));
    let has_sequencer = world.config.sequencer().is_some_and(|node| side.contains(node) && world.is_up(node));
    let (is_working, text) = if members.is_empty() {
        (false, t!("no running member"))
    } else if hears_across {
        (true, t!("still hears the other side"))
    } else if members.iter().all(|member| delivery.stuck.contains(*member))
        || waits_for_places(world) && !has_sequencer
    {
        (false, t!("holds new messages back"))
    } else if members.len() > 1 {
        (true, t!("can still chat"))
    } else {
        (false, t!("alone on this side"))
    };
    SideNote::new(side, is_working, text)
}
