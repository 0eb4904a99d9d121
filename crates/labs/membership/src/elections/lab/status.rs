//! The status of an election: who leads, who is going to, and what keeps the processes from agreeing.

use super::inputs::elect;
use super::live::World;
use super::outlook::{
    highest, is_agreed, is_electing, is_ring, leaders, outlook, outlook_at, ring_gap, settled,
};
use netsplit_kit::outlook::Outlook;
use netsplit_kit::remedy::{Remedy, after, find_remedy};
use netsplit_kit::script::{kill, restart};
use netsplit_sim::ServiceState::{Blocked, Finished, Partial, Recovering, Working};
use netsplit_sim::{NodeId, NodeSet, SideNote, Status};
use netsplit_text::{t, tn};

pub fn status(world: &World) -> Status {
    let Some(top) = highest(world) else {
        let mut status = Status::new(Blocked, t!("No process is running."), "");
        remedy(world, &Outlook::default()).add_to(&mut status);
        return status;
    };
    let future = settled(world);
    let end = future.live_context();
    let next = outlook_at(&end);
    let status = if !is_ring(world) && world.network.config.loss > 0 {
        let reason = t!("A lost message looks like a crash. Set the loss to 0%.");
        Status::new(Partial, t!("A second leader can appear at any time."), reason)
    } else if next.state() == Working {
        progress(world, top)
    } else {
        let (headline, reason) =
            if is_ring(world) { ring_trouble(world) } else { bully_trouble(world, &end, top) };
        let mut status = Status { evidence: reason.clone(), ..Status::new(next.state(), headline, reason) };
        remedy(world, &next).add_to(&mut status);
        status
    };
    let sides = world.sides().into_iter().map(|side| side_note(world, &end, side)).collect();
    Status { sides, unserved: next.unserved, ..status }
}

/// Describes a run in which all processes follow `top`, or are going to.
fn progress(world: &World, top: NodeId) -> Status {
    let node = world.title(top);
    let count = world.running(()).count() as u64;
    let all = world.config.processes;
    let census = tn!(
        count,
        "{n} of {all} processes is running, but {node} doesn't need a majority.",
        "{n} of {all} processes are running, and {node} has the highest number.",
        all,
        node
    );
    if is_agreed(world) {
        let is_whole = world.network.cuts.is_empty();
        let detail = if is_whole {
            &census
        } else {
            t!("Its messages reach every running process despite the partition.")
        };
        return Status::new(Finished, t!("{node} is the leader.", node), detail);
    }
    let headline = match leaders(world)[..] {
        [] => t!("No leader yet. {node} will win the election.", node),
        [.., last] if last == top => t!("Not every process follows {node} yet.", node),
        _ => t!("{node} is about to take over.", node),
    };
    Status::new(if world.last_change_at.is_some() { Recovering } else { Working }, headline, census)
}

fn ring_trouble(world: &World) -> (String, String) {
    let (headline, reason) = match ring_gap(world) {
        Some(gap) if world.is_up(gap) => (
            t!("No new election can finish."),
            t!("The partition stops election messages from going round the ring.").to_owned(),
        ),
        Some(gap) => {
            let count = world.ids().filter(|node| !world.is_up(*node)).count() as u64;
            let reason = if count == 1 {
                t!("The ring is broken, because {node} is down.", node = world.title(gap))
            } else {
                t!("The ring is broken, because {count} processes are down.", count)
            };
            (t!("No new election can finish."), reason)
        }
        None if !world.config.discard => {
            (t!("The wrong process can win."), t!("Lower numbers get all the way round the ring.").to_owned())
        }
        None if world.ids().any(|node| is_electing(world, node)) => {
            (t!("The election is stuck."), t!("A message was lost, and the ring has no timeouts.").to_owned())
        }
        None => (t!("The processes haven't agreed on a leader."), String::new()),
    };
    (headline.to_owned(), reason)
}

fn bully_trouble(world: &World, end: &World, top: NodeId) -> (String, String) {
    let now = leaders(world);
    let later = leaders(end);
    let headline = match (now.len(), later.len()) {
        (2, _) => t!("Split brain: {nodes} both lead.", nodes = world.in_words(now)),
        (count @ 3.., _) => t!("Split brain: {count} processes lead.", count),
        (_, 2) => t!("Split brain is coming: {nodes} will both lead.", nodes = world.in_words(later)),
        (_, count @ 3..) => t!("Split brain is coming: {count} processes will lead.", count),
        (0, 0) => t!("No leader.").to_owned(),
        _ => t!("Not every process will hear from the leader.").to_owned(),
    };
    let reason = if world.running(()).any(|node| !world.are_connected(top, node)) {
        t!("A timeout can't tell a partition from a crash.")
    } else if !world.config.retry && end.running(()).any(|node| is_electing(end, node)) {
        t!("Without a timeout, a process waits for ever for the winner's announcement.")
    } else if world.config.automatic {
        t!("Messages arrive after their timeouts.")
    } else {
        t!("Without heartbeats, this goes unnoticed.")
    };
    (headline, reason.to_owned())
}

fn remedy(world: &World, before: &Outlook) -> Remedy {
    let is_better = |after: &World| outlook(after).served.len() > before.served.len();
    if is_ring(world) && ring_gap(world).is_some() {
        let mut repair = find_remedy(world, world.ids(), &|after| ring_gap(after).is_none());
        let repaired = after(world, &repair.inputs);
        if !is_better(&repaired.live_context()) {
            let sequel = fresh_election(&repaired.live_context(), &is_better);
            if sequel.inputs.is_empty() {
                return sequel;
            }
            repair.text = format!("{} {}", repair.text, sequel.text);
            repair.inputs.extend(sequel.inputs);
        }
        return repair;
    }
    let repair = find_remedy(world, world.config.all().rev(), &is_better);
    if repair.inputs.is_empty() { fresh_election(world, &is_better) } else { repair }
}

/// Makes the highest process stand again. Only a restart gets it out of an election that is stuck.
fn fresh_election(world: &World, is_better: &dyn Fn(&World) -> bool) -> Remedy {
    let attempts = |top| {
        let node = world.title(top);
        [
            Remedy { text: t!("Tell {node} to start an election.", node), inputs: vec![elect(top)] },
            Remedy { text: t!("Kill and restart {node}.", node), inputs: vec![kill(top), restart(top)] },
        ]
    };
    let helps = |remedy: &Remedy| is_better(&after(world, &remedy.inputs).live_context());
    let new_run = || Remedy { text: t!("Start a new run.").to_owned(), inputs: Vec::new() };
    highest(world).into_iter().flat_map(attempts).find(helps).unwrap_or_else(new_run)
}

fn side_note(world: &World, end: &World, nodes: NodeSet) -> SideNote {
    let leader = |world: &World| leaders(world).into_iter().rfind(|node| nodes.contains(*node));
    let text = match (leader(world), leader(end)) {
        _ if is_ring(world) => t!("can't elect a leader").to_owned(),
        (Some(node), _) => t!("{node} leads", node = world.title(node)),
        (None, Some(node)) => t!("will elect {node}", node = world.title(node)),
        (None, None) => t!("no leader on this side").to_owned(),
    };
    let is_working = !is_ring(world) && leaders(end).len() == 1 && leader(end) == highest(world);
    SideNote::new(nodes, is_working, text)
}
