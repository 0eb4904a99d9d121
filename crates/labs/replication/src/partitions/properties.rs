//! The properties. Every strategy is judged on both halves of the CAP theorem, and gives up one of them.

use super::durability::Durability;
use super::{Config, Level, Register, Strategy, param, story};
use crate::{losses, write_order};
use netsplit_kit::linearizability_monitor::LinearizabilityMonitor;
use netsplit_kit::model::Model;
use netsplit_sim::prelude::*;
use netsplit_sim::{GivenWrite, Operation, SharedVec};
use std::rc::Rc;

/// The specification that clients' histories are checked against.
pub const MODEL: Model = Model::KeyValue;

/// The deadline for the replicas to converge, in µs after the last fault.
const CONVERGES_WITHIN: Micros = 7_000_000;
/// How long the replicas are allowed to differ after a write, in µs.
const RECENT: Micros = 1_500_000;
/// The number of recent operations to search for a write that a read has missed.
const LOOK_BACK: usize = 100;

netsplit_sim::properties! {
    ATOMIC "Linearizability":
        "The store acts like a single copy. This is the C in CAP: every operation appears to take effect at \
         one instant between its request and its reply. The AP strategies give it up. The CP strategies give \
         it up only for local reads, which aren't checked.";
    AVAILABILITY "Availability":
        "No running server refuses a request. This is the A in CAP. The CP strategies give it up: a server \
         that can't reach a quorum replies with an error.";
    CONVERGENCE "Convergence":
        "All replicas eventually agree. Once clients stop writing, the replicas end up with the same \
         data.", eventually CONVERGES_WITHIN;
    DURABILITY "Durability": losses::ABOUT, durability;
    LATER_SURVIVES "Later Write Survives": write_order::ABOUT, durability;
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    answers: LinearizabilityMonitor,
    durability: Durability,
    given: Vec<GivenWrite>,
    pub is_inconsistent: bool,
    pub is_unavailable: bool,
    /// The servers that have refused a request, and haven't reached a quorum since.
    pub refusing: Vec<NodeId>,
    /// Whether any read has been stale, including a local one.
    pub has_stale_read: bool,
    /// The clients whose latest request was refused or returned stale data.
    let_down: Vec<NodeId>,
    /// The latest acknowledged value of each key.
    pub acknowledged: SortedMap<Rc<str>, Rc<str>>,
}

impl Monitors {
    pub(super) fn assume_writes(&mut self, writes: Vec<GivenWrite>) {
        self.answers.assume_writes(&writes);
        for write in writes.iter().filter(|write| write.is_complete) {
            self.acknowledged.insert(write.key.as_str().into(), write.value.as_str().into());
        }
        self.given = writes;
    }

    pub fn is_let_down(&self, client: NodeId) -> bool {
        self.let_down.contains(&client)
    }

    fn check_availability(&mut self, seen: &MonitorContext<Register>, report: &mut PropertyReport) {
        let Some(Register::Server(server)) = &seen.nodes[seen.node.index()].state else { return };
        let has_quorum = server
            .rounds
            .iter()
            .any(|round| round.storing && (seen.config.ask_first || round.op.value.is_none()));
        if has_quorum {
            self.refusing.retain(|node| *node != seen.node);
        }

        let Some((origin, op)) = &server.refused else { return };
        if !self.refusing.contains(&seen.node) {
            self.refusing.push(seen.node);
        }
        let line = sentence!(story::UNAVAILABLE, seen.node, origin.client, op.to_string());
        report.add_violation(AVAILABILITY, &[seen.node, origin.client], line);
        self.is_unavailable = true;
        if let Some(Register::Client(client)) = &seen.nodes[origin.client.index()].state
            && client.outstanding_for(*origin).is_some()
        {
            self.let_down.push(origin.client);
        }
    }

    fn observe_replies(&mut self, seen: &MonitorContext<Register>, report: &mut PropertyReport) {
        let updates = &seen.operations;
        for operation in updates.ended.iter().filter_map(|number| updates.operation_by_number(*number)) {
            if let (Some(value), Some((_, Outcome::Ok(_)))) = (&operation.value, &operation.ended) {
                self.acknowledged.insert(operation.key.as_str().into(), value.as_str().into());
            } else if let Some(line) = stale_read(operation, updates.history, &self.given) {
                report.add_story_line(line);
                self.has_stale_read = true;
                self.let_down.push(operation.client);
            }
        }
        if updates.history.len() > updates.first_new_operation as usize {
            self.let_down.retain(|client| *client != seen.node);
        }
    }
}

impl Properties for Register {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        monitors.check_availability(seen, report);
        let state = &seen.nodes[seen.node.index()].state;
        if state.is_none() {
            monitors.answers.give_up(seen.node, None);
        }
        if !seen.operations.is_empty() {
            monitors.observe_replies(seen, report);
            monitors.answers.observe(MODEL, &seen.operations, ATOMIC, report);
            monitors.is_inconsistent |= report.violation_lines().next().is_some();
            // A local read opts out of a CP store's guarantee, so the monitor drops it as soon as it begins.
            if let Some(Register::Client(client)) = state
                && let Some(request) = client.requests.outstanding()
                && request.what.with == Level::Local
                && seen.config.is_cp()
            {
                monitors.answers.on_no_effect(&request.what.op.key, request.operation);
            }
        }
        monitors.durability.observe(seen, DURABILITY, report);

        let disk = &seen.nodes[seen.node.index()].disk;
        let prefers = |key: &str, earlier, later| {
            disk.seen.get(key).is_some_and(|dots| dots.contains(later))
                && disk
                    .store
                    .get(key)
                    .is_some_and(|stored| stored.iter().any(|version| version.dot == earlier))
        };
        monitors.durability.order.check(seen.node, prefers, LATER_SURVIVES, report);
    }

    fn check_after_message_loss(
        monitors: &mut Monitors,
        seen: &MonitorContext<Self>,
        report: &mut PropertyReport,
    ) {
        monitors.durability.check(seen, DURABILITY, report);
    }

    /// No store is both linearizable and available during a partition (Gilbert and Lynch 2002, theorem 1).
    fn is_violation_expected(property: usize, config: &Config) -> bool {
        property == LATER_SURVIVES || property == if config.is_cp() { AVAILABILITY } else { ATOMIC }
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        property != LATER_SURVIVES || config.strategy == Strategy::LatestWins
    }

    /// There is no bound on how long anti-entropy takes if messages can be lost.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], config: &Config, network: &NetworkConfig) -> bool {
        !config.repair || network.loss == 0
    }

    fn is_liveness_fulfilled(_: usize, slots: &[NodeState<Self>], config: &Config) -> bool {
        let servers = &slots[..config.servers as usize];
        let is_idle = |slot: &NodeState<Self>| match &slot.state {
            Some(Register::Server(server)) => slot.disk.changed + RECENT < server.last_sync,
            _ => true,
        };
        let same = |pair: &[NodeState<Self>]| pair[0].disk.store == pair[1].disk.store;
        !servers.iter().all(is_idle) || servers.windows(2).all(same)
    }

    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], config: &Config) {
        run.only_for(&[ATOMIC, DURABILITY], |run| run.assume_disks_survive(&["server"]));
        run.give_up(if config.is_cp() { &[AVAILABILITY] } else { &[ATOMIC] }, &[param::strategy.key]);
        if Self::is_property_enabled(LATER_SURVIVES, config) {
            run.give_up(&[LATER_SURVIVES], &[param::strategy.key]);
        }
    }
}

/// Returns a story line if the value that `read` returned had definitely been overwritten before the read
/// began.
fn stale_read(read: &Operation, history: &SharedVec<Operation>, given: &[GivenWrite]) -> Option<StoryLine> {
    let (None, Some((_, Outcome::Ok(found)))) = (&read.value, &read.ended) else { return None };
    let writes =
        || history.iter().rev().take(LOOK_BACK).filter(|op| op.value.is_some() && op.key == read.key);
    let precedes = |first: &Operation, second: &Operation| {
        matches!(first.ended, Some((_, Outcome::Ok(_)))) && first.ended_in() <= second.began_in()
    };

    let missed = writes().find(|write| precedes(write, read))?;
    let mut sources = writes().filter(|write| write.value == *found).peekable();
    let is_given = given.iter().any(|write| write.key == read.key && Some(&write.value) == found.as_ref());
    let has_source = is_given || sources.peek().is_some();
    let is_stale = found.is_none() || (has_source && sources.all(|write| precedes(write, missed)));
    if !is_stale {
        return None;
    }
    let write = format!("{}←{}", missed.key, missed.value.as_deref()?);
    Some(sentence!(story::STALE, read.client, missed.client, write))
}
