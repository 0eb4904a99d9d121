//! A worker's card: its fencing token, its lease, and the deposit that it is making.

use super::{World, bank};
use crate::split_brain::{Job, JobStep, SplitBrain, Timer, Worker};
use netsplit_kit::quorum::majority;
use netsplit_sim::{
    Card, Health, NodeId, Note, Part, ProtocolView as _, Row, STOPWATCH, Tone, Votes, format_amount,
};
use netsplit_text::{t, tn};

pub fn running<'a>(world: &World<'a>, node: NodeId) -> Option<&'a Worker> {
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
    let is_idle = worker.is_none_or(Worker::is_idle);
    let has_lost_lease = lease.is_none() && job.is_some();

    let rejected =
        bank::rejected_token(world, node).filter(|old| token.map_or(is_idle, |token| token == *old));
    let mut token_row = match rejected.or(token) {
        Some(token) => Row::new(name, token.to_string()).legend("token"),
        None => Row::new(t!("no lease"), "").legend("no-lease"),
    };
    let mut activity = match rejected {
        Some(_) if has_lost_lease => Row::new(t!("lease"), t!("expired")).legend("expired"),
        Some(_) => Row::new(t!("last request"), t!("rejected")).legend("rejected"),
        None => worker.map_or_default(|worker| activity(world, worker)),
    };
    if rejected.is_some() {
        token_row.tone = Some(Tone::Bad);
        activity.tone = Some(Tone::Bad);
    }

    let grants = worker.filter(|_| rejected.is_none()).and_then(|worker| grants(world, worker));

    // The header has no room for “former leader”.
    let role =
        if has_lost_lease { t!("ex-leader") } else { SplitBrain::glyph(&world.node(node)).role.text() };
    Card {
        status: if is_idle { String::new() } else { role.to_owned() },
        // Two workers just fit side by side on a phone.
        width: 166,
        timeout: lease.and_then(|_| world.countdown(node, Timer::Expiry)),
        parts: vec![
            Part::Row(Row { is_large: true, ..token_row }),
            grants.map_or(Part::Row(activity), Part::Tally),
            Part::Note(lease_age(world, node)),
        ],
        ..world.card(node)
    }
}

/// Shows the age of a worker's lease when that is the story: while the worker is paused, has a rival, or is cut
/// off from a replica.
fn lease_age(world: &World, node: NodeId) -> Note {
    let lease_of = |node: NodeId| running(world, node)?.lease.as_ref();
    let is_paused = world.nodes[node.index()].health == Health::Paused;
    let has_rival = world.ids().any(|other| other != node && lease_of(other).is_some());
    let is_cut_off = world.config.replicas_ids().any(|replica| world.network.blocks(node, replica));
    match lease_of(node) {
        Some(lease) if is_paused || has_rival || is_cut_off => {
            let until = Some(world.true_time(node, lease.until));
            Note { until, ..Note::new(t!("lease: {time}", time = STOPWATCH)) }
        }
        _ => Note::default(),
    }
}

/// Counts the replicas that have granted the lease for which a worker is asking.
fn grants(world: &World, worker: &Worker) -> Option<Votes> {
    let config = world.config;
    let needed = if config.majority { majority(config.replicas) } else { 1 };
    let words = |yes| tn!(yes, "{n} grant", "{n} grants");
    Some(Votes::from_senders(worker.asking.as_ref()?.yes.iter(), config.replicas, needed, words))
}

fn activity(world: &World, worker: &Worker) -> Row {
    let config = world.config;
    match worker.job {
        Some(Job { step: JobStep::Reading, .. }) => Row::new(t!("reading the value"), "").legend("reading"),
        Some(Job { step: JobStep::Working(read), .. }) => {
            Row::new(t!("will write"), format_amount(read + config.amount)).legend("working")
        }
        Some(Job { step: JobStep::Writing { balance, .. }, .. }) => {
            Row::new(t!("writing"), format_amount(balance)).legend("writing")
        }
        None if worker.lease.as_ref().is_some_and(|lease| !lease.victims.is_empty()) => {
            Row::new(t!("waiting for STONITH"), "").legend("stonith")
        }
        None => Row::default(),
    }
}
