//! Gossip's status: how far the newest update can get. Counts appear only once they have stopped changing.

use super::live::{World, needs_new_update, new_update};
use super::reach::{Reach, has_expired, has_update, is_spreader};
use crate::gossip::{FIRST, param};
use netsplit_kit::reach::loses_everything;
use netsplit_kit::remedy::Remedy;
use netsplit_kit::script::set;
use netsplit_kit::status_words::{outages, sentences};
use netsplit_sim::ServiceState::{Blocked, Finished, Partial, Recovering, Unknown, Working};
use netsplit_sim::{Health, Input, NodeId, NodeSet, SWARM_THRESHOLD, SideNote, Status, network_param};
use netsplit_text::t;

pub fn status(world: &World) -> Status {
    let reach = Reach::of(world);
    let mut status = if reach.running() == 0 {
        revive(world, FIRST, Status::new(Blocked, t!("No node is running."), ""))
    } else if world.monitors.epidemic.update.is_none() {
        return Status::new(Working, t!("No news yet."), t!("The nodes are waiting for the first update."));
    } else if has_expired(world) {
        return expired(world);
    } else if reach.depends_on_luck {
        repair_network(
            world,
            Status::new(
                Unknown,
                t!("Update #{number} might not reach every node.", number = number(world)),
                t!("A rumour can cross a one-way cut, but anti-entropy can't."),
            ),
        )
    } else if reach.missed.is_empty() && reach.waiting.is_empty() {
        complete(world, &reach)
    } else if reach.missed.is_empty() {
        spreading(world)
    } else if !reach.waiting.is_empty() || reach.informed.iter().any(|node| is_spreader(world, *node)) {
        confined(world, &reach)
    } else {
        stopped(world, &reach)
    };
    // A swarm is drawn from glyphs, which can't tell an older update from the newest one.
    let looks_informed = |node: &NodeId| world.node(*node).disk.held.is_some();
    if world.nodes.len() > SWARM_THRESHOLD && reach.missed.iter().any(looks_informed) {
        status = advise(status, t!("Nodes with only an earlier update are still coloured."), []);
    }
    let number = number(world);
    if needs_new_update(world, &reach) {
        status = advise(status, &t!("Next, the lab makes update #{next}.", next = number + 1), []);
    }
    let count = reach.informed.len();
    let all = reach.running();
    // Once every node has the update, the cards say all that there is to say.
    let sides = reach.sides.iter().filter(|_| count < all);
    let evidence = if is_on_both_sides(world, &reach) {
        t!(
            "Update #{number} had already reached both sides of the partition. A new update would stay on one side.",
            number
        )
    } else {
        t!("Update #{number} has reached {count} of the {all} running nodes.", number, count, all)
    };
    Status {
        evidence,
        sides: sides.map(|side| side_note(&reach, side, number)).collect(),
        unserved: reach.missed.into(),
        ..status
    }
}

/// Whether the network is split in two, and each side has the update.
fn is_on_both_sides(world: &World, reach: &Reach) -> bool {
    let [one, other] = &reach.sides[..] else { return false };
    let holder = |side: &NodeSet| reach.informed.iter().copied().find(|node| side.contains(*node));
    holder(one)
        .zip(holder(other))
        .is_some_and(|(a, b)| world.network.blocks(a, b) && world.network.blocks(b, a))
}

/// Returns the number of the newest update.
fn number(world: &World) -> usize {
    world.monitors.updates.len()
}

fn advise(mut status: Status, advice: &str, inputs: impl IntoIterator<Item = Input>) -> Status {
    Remedy { text: advice.to_owned(), inputs: inputs.into_iter().collect() }.add_to(&mut status);
    status
}

fn revive(world: &World, node: NodeId, status: Status) -> Status {
    let nodes = world.title(node);
    let advice = match world.nodes[node.index()].health {
        Health::Crashed => t!("Restart {nodes}.", nodes),
        _ if world.is_disk_stalled(node) => t!("End the disk stall on {nodes}.", nodes),
        _ => t!("Resume {nodes}.", nodes),
    };
    advise(status, &advice, world.inputs_that_revive(node))
}

fn repair_network(world: &World, mut status: Status) -> Status {
    if loses_everything(world.network) {
        status = advise(status, t!("Set the loss to 0%."), [set(network_param::loss.percent(0))]);
    }
    if world.network.cuts.is_empty() {
        status
    } else {
        advise(status, t!("Heal the network."), [Input::HealAll])
    }
}

fn expired(world: &World) -> Status {
    let has_copy = world.nodes.iter().any(|slot| slot.disk.update().is_some_and(|it| !it.is_certificate));
    let detail = if has_copy {
        t!("A stale copy of the deleted item survives, with no certificate left to remove it.")
    } else {
        t!("Every copy of the item is gone.")
    };
    Status::new(Finished, t!("The death certificate has expired."), detail)
}

fn complete(world: &World, reach: &Reach) -> Status {
    let is_missing = world.ids().any(|node| !has_update(world, node));
    let detail = if !is_missing && !world.network.cuts.is_empty() {
        t!("The cut affects only later updates.")
    } else if is_missing && world.config.anti_entropy() {
        t!("Nodes that return catch up by anti-entropy.")
    } else if is_missing {
        t!("Once the rumour dies out, no node can catch up.")
    } else if reach.running() < world.nodes.len() {
        t!("The update is still on every disk.")
    } else {
        t!("It's on every disk, so it will survive any crash.")
    };
    let is_deletion = world.monitors.epidemic.update.is_some_and(|update| update.is_certificate);
    let headline = if is_deletion {
        t!("Every running node has the death certificate.").to_owned()
    } else {
        t!("Every running node has update #{number}.", number = number(world))
    };
    Status::new(Finished, headline, sentences(&[&outages(world, world.ids()), detail]))
}

fn spreading(world: &World) -> Status {
    let config = world.config;
    let counts = world.monitors.epidemic.counts;
    let detail = if !config.newest_wins {
        t!("The update can reach every running node, but an earlier update might overwrite it.")
    } else if config.rumours() && config.anti_entropy() && counts.infective == 0 {
        return Status::new(
            Recovering,
            t!("The rumour of update #{number} has died out.", number = number(world)),
            t!("Anti-entropy will carry the update to the rest of the running nodes."),
        );
    } else if !world.network.cuts.is_empty() {
        t!("Despite the cut, the update can still reach every running node.")
    } else if config.anti_entropy() {
        t!("Anti-entropy guarantees that every running node eventually gets the update.")
    } else if u64::from(counts.total()) < config.nodes {
        t!("Some calls are wasted, but the rumour can still reach running nodes.")
    } else {
        t!("The rumour can reach every running node, but it might die out first.")
    };
    let headline = t!("Update #{number} is spreading.", number = number(world));
    Status::new(Working, headline, sentences(&[&outages(world, world.ids()), detail]))
}

/// The update is being passed on, but can't reach every node.
fn confined(world: &World, reach: &Reach) -> Status {
    let count = reach.missed.len();
    let all = reach.running();
    let status = |why: &str| {
        Status::new(Partial, t!("Update #{number} can't reach every node.", number = number(world)), why)
    };
    if loses_everything(world.network) {
        repair_network(world, status(t!("The network loses every message.")))
    } else if world.network.cuts.is_empty() {
        let why = t!(
            "No node ever picks {node} as its partner.",
            node = world.title(NodeId::from(world.nodes.len() - 1))
        );
        advise(status(&why), t!("Turn on “Pick any partner”."), [set(param::choose_all.on())])
    } else {
        let why = t!("The partition cuts off {count} of the {all} running nodes.", count, all);
        let advice = if world.config.anti_entropy() {
            t!("Heal the network.")
        } else {
            t!("Heal the network before the rumour dies out.")
        };
        advise(status(&why), advice, [Input::HealAll])
    }
}

/// Some nodes lack the update, and no running node passes it on.
fn stopped(world: &World, reach: &Reach) -> Status {
    let state = if reach.informed.is_empty() { Blocked } else { Partial };
    if let Some(node) = world.ids().find(|node| is_spreader(world, *node)) {
        let status = Status::new(
            state,
            t!("Update #{number} is stuck.", number = number(world)),
            t!("None of the nodes that would spread it are running."),
        );
        return revive(world, node, repair_network(world, status));
    }
    let residue = t!(
        "It missed {count} of the {all} running nodes.",
        count = reach.missed.len(),
        all = reach.running()
    );
    let status = match state {
        Blocked => Status::new(
            state,
            t!("Update #{number} has stopped spreading.", number = number(world)),
            t!("No running node has it."),
        ),
        _ => Status::new(
            state,
            t!("The rumour of update #{number} has died out.", number = number(world)),
            residue,
        ),
    };
    if state == Partial && world.last_change_at.is_none() && !loses_everything(world.network) {
        let usual = t!("Without anti-entropy, such a residue is normal.");
        return advise(Status { state: Finished, ..status }, usual, []);
    }
    let advice = if state == Partial && world.network.cuts.is_empty() && !world.config.anti_entropy() {
        t!("Anti-entropy is off, so make a new update.")
    } else {
        t!("Make a new update.")
    };
    advise(repair_network(world, status), advice, new_update(world))
}

fn side_note(reach: &Reach, side: &NodeSet, number: usize) -> SideNote {
    let has = |group: &[NodeId]| group.iter().any(|node| side.contains(*node));
    let (text, is_working) = match (has(&reach.informed), has(&reach.missed)) {
        _ if has(&reach.waiting) => (t!("update #{number} is spreading", number), true),
        (true, false) => (t!("has update #{number}", number), true),
        (true, true) => (t!("only some have #{number}", number), false),
        (false, true) => (t!("this side can't get #{number}", number), false),
        (false, false) => (t!("no running node").to_owned(), false),
    };
    SideNote::new(side.clone(), is_working, text)
}
