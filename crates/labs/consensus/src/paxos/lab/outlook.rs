//! The facts behind Paxos's status: which proposers can finish a proposal, and which learners will learn the value.

use super::live::World;
use super::picture::step;
use crate::paxos::Step;
use netsplit_kit::forecast::eventually;
use netsplit_kit::quorum::Tally;
use netsplit_kit::reach::{is_responsive, loses_everything};
use netsplit_sim::{Micros, NodeId, NodeSet};

/// Rivals and lost messages can spoil many attempts in a row.
const ATTEMPTS_PER_FORECAST: u64 = 20;

/// Returns the proposers that are running and haven't given way.
pub fn proposers(world: &World) -> impl Iterator<Item = NodeId> {
    world
        .config
        .proposers()
        .filter(|node| world.is_up(*node) && !matches!(step(world, *node), Step::GivesWay))
}

/// Whether a proposer has finished, or a learner has learned the value.
pub fn is_done(world: &World, node: NodeId) -> bool {
    matches!(step(world, node), Step::Done(_)) || world.node(node).disk.learned.is_some()
}

pub fn working_acceptors(world: &World) -> impl Iterator<Item = NodeId> {
    world.config.acceptors().filter(|node| is_responsive(world, *node))
}

/// Returns the working acceptors that a node is in touch with. A learner only has to hear them.
pub fn reached_by(world: &World, node: NodeId) -> NodeSet {
    let is_learner = world.config.learners().any(|learner| learner == node);
    let is_open = |from, to| !world.network.blocks(from, to);
    working_acceptors(world).filter(|it| is_open(*it, node) && (is_learner || is_open(node, *it))).collect()
}

pub fn has_quorum(world: &World, node: NodeId) -> bool {
    reached_by(world, node).len() as u64 >= world.config.quorum_size()
}

/// Whether a proposal by this proposer can finish if no rival interferes.
pub fn can_finish(world: &World, proposer: NodeId) -> bool {
    let network = &world.network.config;
    has_quorum(world, proposer)
        && !world.is_disk_stalled(proposer)
        && world.config.timeout > 2 * network.delay_min
        && !loses_everything(world.network)
}

/// What will happen without further faults. A learner that already knows the value needs nothing, so it is in no set.
pub struct Outlook {
    pub served: NodeSet,
    pub unserved: NodeSet,
    /// The learners that the messages in flight won't tell.
    pub uninformed: NodeSet,
    /// Whether some node is waiting in vain. An idle proposer isn't, even if it is unserved.
    pub is_stuck: bool,
    pub will_choose: bool,
}

impl Outlook {
    pub fn of(world: &World) -> Self {
        let learners = || world.config.learners().filter(|node| world.is_up(*node) && !is_done(world, *node));
        let nodes = || proposers(world).chain(learners());
        let mut future = world.future();
        let mut done = Tally::default();
        let mut wait_for = |awaited: &[NodeId], horizon| {
            eventually(&mut future, horizon, |later| {
                let later = later.live_context();
                done = nodes().filter(|node| is_done(&later, *node)).fold(done, Tally::with);
                awaited.iter().all(|node| done.contains(*node))
            });
            done
        };
        // A node without a quorum can only be helped by messages in flight, so the long wait leaves it out.
        let done_soon = wait_for(&nodes().collect::<Vec<_>>(), 2 * world.network.config.delay_max);
        let able: NodeSet = proposers(world).filter(|node| can_finish(world, *node)).collect();
        let listening = learners().filter(|node| !able.is_empty() && has_quorum(world, *node));
        let done = wait_for(&able.iter().chain(listening).collect::<Vec<_>>(), horizon(world));
        let served: NodeSet = able.iter().chain(learners()).filter(|node| done.contains(*node)).collect();
        Outlook {
            unserved: nodes().filter(|node| !served.contains(*node)).collect(),
            served,
            uninformed: learners().filter(|node| !done_soon.contains(*node)).collect(),
            is_stuck: nodes().any(|node| !done.contains(node)),
            will_choose: future.live_context().monitors.chosen.is_some(),
        }
    }
}

/// Long enough for every proposer to start, and for a learner to ask each of them twice.
fn horizon(world: &World) -> Micros {
    let config = world.config;
    config.proposers * (config.apart + 2 * config.learner_timeout)
        + ATTEMPTS_PER_FORECAST * (config.timeout + config.backoff)
}
