//! The status of the clocks: which processes can still learn of whose events, and which events must be concurrent.

use super::live::{World, is_example, running};
use netsplit_kit::reach::is_open;
use netsplit_kit::remedy::find_remedy;
use netsplit_kit::status_words::{names, outages, sentences};
use netsplit_sim::ServiceState::{Blocked, Finished, Partial, Working};
use netsplit_sim::{MS, Micros, NodeId, NodeSet, SideNote, Status};
use netsplit_text::t;

/// A silence that is longer than any gap in the script of a scene.
const REST: Micros = 2_000 * MS;

pub fn status(world: &World) -> Status {
    let running = running(world);
    let unserved = unserved(world);
    let mut status = match running[..] {
        [] => Status::new(
            Blocked,
            t!("No process is running."),
            t!("With no events, logical clocks stand still."),
        ),
        [last] => Status::new(
            Blocked,
            t!("{process} is on its own.", process = world.title(last)),
            t!("It can still timestamp its own events, but no other process hears about them."),
        ),
        _ if unserved.is_empty() && is_at_rest(world) => Status::new(
            Finished,
            t!("The clocks are idle."),
            t!("Logical clocks tick only when an event occurs. Send a message."),
        ),
        _ if unserved.is_empty() => connected(world),
        _ => divided(world, &running, &unserved),
    };
    if matches!(status.state, Blocked | Partial) {
        let works = |after: &World| !self::running(after).is_empty() && self::unserved(after).is_empty();
        let remedy = find_remedy(world, world.ids(), &works);
        remedy.add_to(&mut status);
    }
    let independence =
        || t!("Logical clocks need no leader or quorum: each process keeps its own.").to_owned();
    let evidence = unserved.iter().next().map_or_else(independence, |process| {
        let known = sources(world, process);
        let others = world.in_words(world.ids().filter(|other| !known.contains(*other)));
        t!(
            "No new message from {others} can reach {process}, even indirectly.",
            others,
            process = world.title(process)
        )
    });
    let sides = world.sides().into_iter().map(|side| side_note(world, side)).collect();
    Status { evidence, unserved, sides, ..status }
}

/// Returns the processes from which a chain of messages can lead to `process`, including itself.
fn sources(world: &World, process: NodeId) -> NodeSet {
    let running = running(world);
    let mut found = NodeSet::from(vec![process]);
    let is_next = |from: NodeId, found: &NodeSet| {
        !found.contains(from) && found.iter().any(|to| is_open(world.network, from, to))
    };
    while let Some(next) = running.iter().find(|from| is_next(**from, &found)) {
        found.insert(*next);
    }
    found
}

/// Returns the running processes that are alone, or that can't hear from one of the others.
fn unserved(world: &World) -> NodeSet {
    let running = running(world);
    running.iter().copied().filter(|process| sources(world, *process).len() < running.len().max(2)).collect()
}

fn is_at_rest(world: &World) -> bool {
    is_example(world)
        && world.now >= world.last_command_at.unwrap_or(0) + REST + world.network.config.delay_max
}

fn connected(world: &World) -> Status {
    let down = outages(world, world.ids());
    let detail = if !world.config.merge || !world.config.tick {
        t!("With a clock rule off, vector clocks don't capture the happened-before relation.")
    } else if !world.network.cuts.is_empty() {
        t!("Some links are cut, but timestamps can still be relayed to every running process.")
    } else if !down.is_empty() {
        t!("A stopped process's clock stands still. The others go on ordering their events.")
    } else if world.network.config.loss > 0 {
        t!("Some messages are lost, so more events are concurrent.")
    } else if world.config.rate == 0 && world.nodes.iter().all(|slot| slot.disk.events == 0) {
        t!("There are no events yet. Send a message to make the clocks tick.")
    } else {
        t!("Messages carry timestamps, so every process can learn of the others' events.")
    };
    let headline = if down.is_empty() { t!("Connected.") } else { t!("Still working.") };
    Status::new(Working, headline, sentences(&[&down, detail]))
}

fn divided(world: &World, running: &[NodeId], unserved: &NodeSet) -> Status {
    if running.iter().all(|process| sources(world, *process).len() == 1) {
        return Status::new(
            Blocked,
            t!("Disconnected."),
            t!("No messages get through, so the processes' new events are concurrent."),
        );
    }
    // The smallest set of sources is a group whose members hear only from each other.
    let group =
        unserved.iter().map(|process| sources(world, process)).min_by_key(NodeSet::len).unwrap_or_default();
    let others = || running.iter().copied().filter(|process| !group.contains(*process));
    let is_heard = others().any(|other| sources(world, other).iter().any(|source| group.contains(source)));
    let group = names(world, group.iter());
    let others = names(world, others());
    let detail = if is_heard {
        t!("{group} can send messages but can't learn of new events on {others}.", group, others)
    } else {
        t!(
            "The clocks still tick, but new events on {group} are concurrent with those on {others}.",
            group,
            others
        )
    };
    Status::new(Partial, t!("Partitioned."), detail)
}

fn side_note(world: &World, nodes: NodeSet) -> SideNote {
    let member = running(world).into_iter().find(|process| nodes.contains(*process));
    let known = member.map(|member| sources(world, member)).unwrap_or_default();
    let text = match known.len() {
        0 => t!("no running process").to_owned(),
        1 => t!("{process} is cut off", process = world.in_words(known.iter())),
        _ => t!("connected on this side").to_owned(),
    };
    SideNote::new(nodes, known.len() > 1, text)
}
