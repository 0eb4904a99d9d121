//! A worker's card: its fencing token, its lease, and the deposit that it is making.

use super::World;
use crate::split_brain::{Job, JobStep, SplitBrain, Timer, Worker};
use netsplit_kit::quorum::majority;
use netsplit_sim::{Card, NodeId, Note, Part, ProtocolView as _, Row, STOPWATCH, Tone, Votes};
use netsplit_text::t;

fn running<'a>(world: &World<'a>, node: NodeId) -> Option<&'a Worker> {
    match world.node(node).state {
        Some(SplitBrain::Worker(worker)) => Some(worker),
        _ => None,
    }
}

/// Returns whether a worker believes that it has the lease, or carries on as if it had.
pub fn acts_as_leader(world: &World, node: NodeId) -> bool {
    running(world, node).is_some_and(|worker| worker.lease.is_some() || worker.job.is_some())
}

pub fn card(world: &World, node: NodeId) -> Card {
    let worker = running(world, node);
    let lease = worker.and_then(|worker| worker.lease.as_ref());
    let job = worker.and_then(|worker| worker.job);
    let token = lease.map(|lease| lease.token).or(job.map(|job| job.token));
    let name = if world.config.fencing { t!("fencing token") } else { t!("token") };
    let token = token.map_or_else(|| Row::new(t!("no lease"), ""), |token| Row::new(name, token.to_string()));
    let note = match (lease, job) {
        (Some(lease), _) => Note {
            since: Some(world.true_time(node, lease.since)),
            until: Some(world.true_time(node, lease.until)),
            ..Note::new(t!("its lease: {time}", time = STOPWATCH))
        },
        (None, Some(_)) => Note::toned(t!("lease expired"), Tone::Bad),
        (None, None) => Note::default(),
    };
    let activity = worker.map_or(Part::Row(Row::default()), |worker| activity(world, worker));
    let role = SplitBrain::glyph(&world.node(node)).role.text();
    let is_plain = worker.is_none_or(Worker::is_idle);
    Card {
        status: if is_plain { String::new() } else { role.to_owned() },
        // Two workers just fit side by side on a phone.
        width: 166,
        timeout: lease.and_then(|_| world.countdown(node, Timer::Expiry)),
        parts: vec![Part::Row(Row { is_large: true, ..token }), activity, Part::Note(note)],
        ..world.card(node)
    }
}

fn activity(world: &World, worker: &Worker) -> Part {
    let config = world.config;
    if let Some(asking) = &worker.asking {
        return Part::Tally(Votes {
            yes: asking.yes.count(),
            no: asking.no.count(),
            voters: config.replicas,
            needed: if config.majority { majority(config.replicas) } else { 1 },
            label: t!("grants").to_owned(),
        });
    }
    let euros = |amount: u64| t!("€{amount}", amount);
    Part::Row(match worker.job {
        Some(Job { step: JobStep::Reading, .. }) => Row::new(t!("reading the balance"), ""),
        Some(Job { step: JobStep::Working(read), .. }) => {
            Row::new(t!("will write"), euros(read + config.amount))
        }
        Some(Job { step: JobStep::Writing { balance, .. }, .. }) => Row::new(t!("writing"), euros(balance)),
        None if worker.lease.as_ref().is_some_and(|lease| !lease.victims.is_empty()) => {
            Row::new(t!("waiting for STONITH"), "")
        }
        None => Row::default(),
    })
}
