//! MapReduce's status: whether the job will finish, and what work has to be done again.

use super::live::{World, count, needs_rerun};
use super::picture::{is_trusted, job, redoing, worker, workers};
use crate::mapreduce::{Job, MASTER, MapReduce, Task};
use netsplit_kit::status_words::{lost_replies, names};
use netsplit_sim::ServiceState::{Blocked, Finished, Partial, Recovering, Working};
use netsplit_sim::{
    Attempt, Condition, Description, Need, NodeId, NodeSet, Observation, Progress, Repair, Request, Service,
    SideNote, Timing, sentences,
};
use netsplit_text::{t, tn};

pub const SERVICE: Service<MapReduce> = Service {
    progress,
    condition,
    repairs,
    describe,
    ..Service::new(needs, |_, _| Request::default(), timing)
};

fn current_job<'a>(world: &World<'a>) -> Option<&'a Job> {
    job(world).filter(|_| world.is_up(MASTER))
}

/// The master wants the result of its current job, whose number is the part.
fn needs(world: &World) -> Vec<Need> {
    let unfinished = current_job(world).filter(|job| job.took.is_none());
    Vec::from_iter(unfinished.map(|job| Need { user: MASTER, part: job.id }))
}

fn progress(world: &World, attempt: &Attempt) -> Progress {
    Progress::served_if(job(world).is_some_and(|job| job.took.is_some() || job.id > attempt.need.part))
}

/// At worst, the slowest worker maps and reduces every word.
fn timing(world: &World) -> Timing {
    let config = world.config;
    let words = job(world).map_or(0, Job::word_count);
    Timing {
        hops: 2 * config.splits + 4 * config.parts + 2,
        work: 2 * words * config.word * config.straggler,
        timeout: 4 * config.ping,
    }
}

fn condition(world: &World) -> Condition {
    match current_job(world) {
        Some(job) if job.took.is_some() => Condition::Finished,
        Some(job) if setback(world, job).is_some() => Condition::Impaired,
        _ => Condition::Normal,
    }
}

fn repairs(world: &World) -> Vec<Repair> {
    let text = world.node(MASTER).disk.input(world.config);
    if text.is_empty() {
        return Vec::new();
    }
    let inputs = vec![count(text)];
    vec![Repair { text: t!("Start a new job.").to_owned(), inputs }]
}

fn describe(world: &World, observation: &Observation) -> Description {
    let done = t!("The job is done.");
    let description = match (observation.state, current_job(world)) {
        _ if job(world).is_none() => Description::new(
            t!("No job can run."),
            t!("{master} is down and has no standby.", master = the_master()),
        ),
        (Finished, Some(job)) if !job.exists() => {
            Description::new(t!("No job yet."), t!("{master} is waiting for a text.", master = the_master()))
        }
        (Finished, _) if needs_rerun(world) => Description::new(done, t!("Next, the job runs again.")),
        (Finished, _) => {
            Description::new(done, t!("{master} has the result of every reduce task.", master = the_master()))
        }
        (Working, Some(job)) => Description::new(t!("The job is running."), division(world, job)),
        (Recovering | Partial, Some(job)) => {
            let headline = if world.monitors.has_earlier_result(job.id) {
                t!("A new job is running, and will finish.")
            } else {
                t!("The job will still finish.")
            };
            Description::new(headline, setback(world, job).unwrap_or_default())
        }
        (Blocked, Some(job)) if !observation.is_network_to_blame() => {
            Description::new(t!("The job is stuck."), obstacle(world, job))
        }
        _ => Description::default(),
    };
    let reach = tn!(
        world.config.workers,
        "{master} can reach {count} of {n} worker.",
        "{master} can reach {count} of {n} workers.",
        master = the_master(),
        count = usable_workers(world).count()
    );
    let rule = match observation.state {
        Working | Recovering | Partial => {
            t!("It gives a failed worker's tasks to the others, and one worker is enough.")
        }
        _ => "",
    };
    let is_stuck = observation.state == Blocked;
    Description {
        evidence: if world.is_up(MASTER) { sentences(&[&reach, rule]) } else { String::new() },
        sides: world.sides().into_iter().map(|side| side_note(world, side, is_stuck)).collect(),
        ..description
    }
}

fn usable_workers(world: &World) -> impl Iterator<Item = NodeId> {
    workers(world).filter(|node| world.are_connected(MASTER, *node))
}

/// Says who does the work.
fn division(world: &World, job: &Job) -> String {
    let last = NodeId(world.config.workers as u16);
    // Before the first fault, the master hasn't given up on any worker, even if it has yet to hear from them.
    let has_had_fault = world.last_change_at.is_some();
    let unheard: NodeSet =
        usable_workers(world).filter(|node| has_had_fault && !is_trusted(world, *node)).collect();
    match usable_workers(world).count() as u64 {
        0 => String::new(),
        _ if !unheard.is_empty() => {
            t!(
                "{master} is waiting to hear from {workers}.",
                master = the_master(),
                workers = names(world, unheard.iter())
            )
        }
        _ if world.config.straggler > 1 && job.is_busy(last) => {
            t!("{worker} is a straggler.", worker = world.title(last))
        }
        count => {
            tn!(count, "{master} can use {n} worker.", "{master} can use {n} workers.", master = the_master())
        }
    }
}

/// Says which work a fault has undone, until it has been made up for.
fn setback(world: &World, job: &Job) -> Option<&'static str> {
    let is_stranded = |task: &Task| {
        !task.is_completed() && task.worker.is_some_and(|node| !world.are_connected(MASTER, node))
    };
    if world.config.again && is_output_lost(world, job) {
        Some(t!("Lost map tasks are rerun if needed."))
    } else if job.maps.iter().chain(&job.reduces).any(is_stranded) {
        Some(t!("An unfinished task will be reassigned."))
    } else {
        redoing(world).map(|_| t!("Lost map tasks have to be re-executed."))
    }
}

/// Whether the master counts on intermediate files that are gone or out of its reach.
fn is_output_lost(world: &World, job: &Job) -> bool {
    let serves = |node, split| {
        world.are_connected(MASTER, node)
            && worker(world, node).is_some_and(|it| it.files.contains(&(job.id, split, 0)))
    };
    (0..).zip(job.files()).any(|(split, holder)| holder.is_some_and(|node| !serves(node, split)))
}

fn obstacle(world: &World, job: &Job) -> String {
    let broken_link = usable_workers(world)
        .find_map(|a| Some((a, usable_workers(world).find(|b| world.network.blocks(a, *b))?)));
    if workers(world).all(|node| !world.is_up(node)) {
        t!("No worker is running.").to_owned()
    } else if usable_workers(world).next().is_none() {
        lost_replies(world, [MASTER], world.ids())
            .unwrap_or_else(|| t!("{master} can't reach any worker.", master = the_master()))
    } else if !world.config.again && is_output_lost(world, job) {
        t!("Some map output is missing, and re-execution is off.").to_owned()
    } else if let Some((one, other)) = broken_link {
        t!("{one} can't reach {other} for the shuffle.", one = world.title(one), other = world.title(other))
    } else {
        String::new()
    }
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

/// Returns the master as the subject of a sentence.
fn the_master() -> String {
    MASTER.given_name_or(t!("The master"))
}
