//! The status of the clocks: which processes can still learn of whose events, and which events must be concurrent.

use super::live::{World, running};
use netsplit_kit::remedy::find_remedy;
use netsplit_sim::ServiceState::{Blocked, Partial, Working};
use netsplit_sim::{NodeId, NodeSet, SideNote, Status, network_param};
use netsplit_text::{t, tn};

pub fn status(world: &World) -> Status {
    let (running, unserved) = (running(world), unserved(world));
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
        _ if unserved.is_empty() => connected(world, &running),
        _ => divided(world, &running, &unserved),
    };
    if status.state != Working {
        let works = |after: &World| !self::running(after).is_empty() && self::unserved(after).is_empty();
        let remedy = find_remedy(world, world.ids(), &works);
        remedy.add_to(&mut status);
    }
    let evidence = unserved.iter().next().map_or_else(String::new, |process| {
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
    let (running, mut found) = (running(world), NodeSet::from(vec![process]));
    let is_all_lost = world.network.config.loss as i64 == network_param::loss.percent(100).value;
    let is_next = |from: NodeId, found: &NodeSet| {
        !is_all_lost && !found.contains(from) && found.iter().any(|to| !world.network.blocks(from, to))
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

fn connected(world: &World, running: &[NodeId]) -> Status {
    let stopped: Vec<NodeId> = world.ids().filter(|process| !running.contains(process)).collect();
    let detail = match () {
        () if !world.config.merge || !world.config.tick => {
            t!("Messages get through, but with a clock rule off, vector clocks don't capture the \
         happened-before relation.")
            .to_owned()
        }
        () if !stopped.is_empty() => tn!(
            stopped.len() as u64,
            "{running} can still hear about each other's events. {stopped} isn't running, so its clocks \
             stand still.",
            "{running} can still hear about each other's events. {stopped} aren't running, so their \
             clocks stand still.",
            running = world.in_words(running.iter().copied()),
            stopped = world.in_words(stopped.iter().copied())
        ),
        () if !world.network.cuts.is_empty() => {
            t!("Some links are cut, but news of any event can still be relayed to every process.").to_owned()
        }
        () if world.config.rate == 0 && world.nodes.iter().all(|slot| slot.disk.events == 0) => {
            t!("There are no events yet. Send a message to make the clocks tick.").to_owned()
        }
        () => t!("News of any event can reach every process.").to_owned(),
    };
    Status::new(Working, t!("Connected."), detail)
}

fn divided(world: &World, running: &[NodeId], unserved: &NodeSet) -> Status {
    if running.iter().all(|process| sources(world, *process).len() == 1) {
        return Status::new(
            Blocked,
            t!("Disconnected."),
            t!("No messages get through, so from now on, events on different processes are concurrent."),
        );
    }
    // The smallest set of sources is a group whose members hear only from each other.
    let group =
        unserved.iter().map(|process| sources(world, process)).min_by_key(NodeSet::len).unwrap_or_default();
    let others = || running.iter().copied().filter(|process| !group.contains(*process));
    let is_heard = others().any(|other| sources(world, other).iter().any(|source| group.contains(source)));
    let (group, others) = (world.in_words(group.iter()), world.in_words(others()));
    let detail = if is_heard {
        t!("{group} can send messages but can't learn of new events on {others}.", group, others)
    } else {
        t!(
            "Both sides keep running, but every new event on {group} is concurrent with every new event \
             on {others}.",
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
        1 => t!("{process} hears no others", process = world.in_words(known.iter())),
        _ => t!("hears {processes}", processes = world.in_words(known.iter())),
    };
    SideNote { nodes, text, is_working: known.len() > 1 }
}
