//! MapReduce's status: whether the job will finish, and what work has to be done again.

use super::live::{World, needs_rerun};
use super::picture::{job, worker, workers};
use crate::mapreduce::{Job, MASTER, Task};
use netsplit_kit::forecast::eventually;
use netsplit_kit::reach::{is_open, loses_everything};
use netsplit_kit::remedy::find_remedy;
use netsplit_kit::status_words::{names, outages, sentences};
use netsplit_sim::ServiceState::{Blocked, Finished, Recovering, Working};
use netsplit_sim::{Health, NodeId, NodeSet, SideNote, Status};
use netsplit_text::{t, tn};

pub fn status(world: &World) -> Status {
    let status = match job(world).filter(|_| will_finish(world)) {
        Some(job) if job.took.is_some() => finished(world),
        Some(job) => under_way(world, job),
        None => stuck(world),
    };
    let count = usable_workers(world).count();
    let all = world.config.workers;
    let reach = || {
        tn!(
            all,
            "The master can reach {count} of {n} worker.",
            "The master can reach {count} of {n} workers.",
            count
        )
    };
    Status {
        evidence: if world.is_up(MASTER) { reach() } else { String::new() },
        sides: world
            .sides()
            .into_iter()
            .map(|side| side_note(world, side, status.state == Blocked))
            .collect(),
        ..status
    }
}

/// Stalled disks don't matter here, because a node writes only when it or a job starts.
fn are_linked(world: &World, a: NodeId, b: NodeId) -> bool {
    world.are_connected(a, b) && !loses_everything(world.network)
}

fn usable_workers(world: &World) -> impl Iterator<Item = NodeId> {
    workers(world).filter(|node| are_linked(world, MASTER, *node))
}

/// Returns two workers that answer the master's pings but can't exchange pairs.
fn broken_link(world: &World) -> Option<[NodeId; 2]> {
    usable_workers(world).find_map(|a| Some([a, usable_workers(world).find(|b| !are_linked(world, a, *b))?]))
}

fn will_finish(world: &World) -> bool {
    let Some(current) = job(world).filter(|_| world.is_up(MASTER)) else { return false };
    let config = world.config;
    let delay = world.network.config.delay_max;
    let can_replace_output = config.again || world.last_change_at.is_none();
    if can_replace_output && usable_workers(world).next().is_some() && broken_link(world).is_none() {
        return true;
    }
    // Otherwise, it depends on which worker has which task, and on the results that are in flight.
    let work = 3 * current.word_count() * config.word * config.straggler;
    let waiting = 8 * config.ping + 4 * (config.splits + config.parts) * delay;
    let can_report = workers(world).any(|node| world.is_up(node) && is_open(world.network, node, MASTER));
    eventually(&mut world.future(), if can_report { work + waiting } else { delay + 1 }, |future| {
        job(&future.live_context()).is_some_and(|job| job.took.is_some() || job.id > current.id)
    })
}

fn finished(world: &World) -> Status {
    let next = if needs_rerun(world) {
        t!("Next, the job runs again.")
    } else {
        t!("The master has the result of every reduce task.")
    };
    Status::new(Finished, t!("The job is done."), sentences(&[&faults(world), next]))
}

fn under_way(world: &World, job: &Job) -> Status {
    let config = world.config;
    let count = usable_workers(world).count() as u64;
    let detail = |why: &str| sentences(&[&faults(world), why]);
    if let Some(setback) = setback(world, job).filter(|_| count > 0) {
        return Status::new(Recovering, t!("The job will still finish."), detail(setback));
    }
    let last = NodeId(config.workers as u16);
    let why = match count {
        0 => t!("The last results will still reach the master.").to_owned(),
        _ if world.network.config.loss > 0 => {
            t!("Lost messages can make the master repeat tasks.").to_owned()
        }
        _ if config.straggler > 1 && job.is_busy(last) => {
            t!("{worker} is a straggler.", worker = world.title(last))
        }
        _ => tn!(count, "{n} worker does all the tasks.", "{n} workers share the tasks."),
    };
    Status::new(Working, t!("The job is running."), detail(&why))
}

/// Says which work a fault has undone, until it has been made up for.
fn setback(world: &World, job: &Job) -> Option<&'static str> {
    let is_stranded = |task: &Task| {
        !task.is_completed() && task.worker.is_some_and(|node| !are_linked(world, MASTER, node))
    };
    let is_redone = |(nth, task): (usize, &Task)| {
        !task.is_completed() && world.monitors.former_mapper(job.id, nth).is_some()
    };
    if world.config.again && is_output_lost(world, job) {
        Some(t!("Lost map tasks are rerun if needed."))
    } else if job.maps.iter().chain(&job.reduces).any(is_stranded) {
        Some(t!("An unfinished task will be reassigned."))
    } else {
        job.maps.iter().enumerate().any(is_redone).then(|| t!("Lost map tasks are being re-executed."))
    }
}

/// Whether the master counts on intermediate files that are gone or out of its reach.
fn is_output_lost(world: &World, job: &Job) -> bool {
    let serves = |node, split| {
        are_linked(world, MASTER, node)
            && worker(world, node).is_some_and(|it| it.files.contains(&(job.id, split, 0)))
    };
    (0..).zip(job.files()).any(|(split, holder)| holder.is_some_and(|node| !serves(node, split)))
}

fn stuck(world: &World) -> Status {
    let headline = if world.is_up(MASTER) { t!("The job is stuck.") } else { t!("No job can run.") };
    let mut status = Status::new(Blocked, headline, obstacle(world));
    let mut remedy = find_remedy(world, world.ids(), &will_finish);
    if remedy.inputs.is_empty() {
        t!("Start a new job.").clone_into(&mut remedy.text);
    }
    remedy.add_to(&mut status);
    Status { unserved: world.is_up(MASTER).then_some(MASTER).into_iter().collect(), ..status }
}

fn obstacle(world: &World) -> String {
    match broken_link(world) {
        _ if world.nodes[MASTER.index()].health == Health::Crashed => {
            t!("The master is down and has no standby. It will have to start the job from scratch.")
                .to_owned()
        }
        _ if !world.is_up(MASTER) => outages(world, [MASTER]),
        _ if loses_everything(world.network) => t!("The network loses every message.").to_owned(),
        _ if usable_workers(world).next().is_none() => {
            sentences(&[&faults(world), t!("The master needs at least one worker.")])
        }
        Some(ends) => t!("{workers} can't reach each other for the shuffle.", workers = names(world, ends)),
        None => t!("The reducers can't fetch some of the map output, and re-execution is off.").to_owned(),
    }
}

fn faults(world: &World) -> String {
    let is_cut_off = |node: &NodeId| world.is_up(*node) && !are_linked(world, MASTER, *node);
    let cut_off: Vec<NodeId> = workers(world).filter(is_cut_off).collect();
    let partition = match cut_off.len() as u64 {
        0 if world.network.cuts.is_empty() => String::new(),
        0 => t!("A link is cut.").to_owned(),
        count => tn!(count, "{nodes} is cut off.", "{nodes} are cut off.", nodes = names(world, cut_off)),
    };
    sentences(&[&outages(world, world.ids()), &partition])
}

fn side_note(world: &World, side: NodeSet, is_stuck: bool) -> SideNote {
    let (is_working, text) = match usable_workers(world).find(|node| side.contains(*node)) {
        Some(_) if is_stuck => (false, t!("can't finish the job")),
        Some(_) => (true, t!("this side can run tasks")),
        None if side.contains(MASTER) && world.is_up(MASTER) => (false, t!("master has no workers")),
        None => (false, t!("gets no tasks")),
    };
    SideNote::new(side, is_working, text)
}
