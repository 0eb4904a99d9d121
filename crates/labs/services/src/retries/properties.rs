//! The guarantees that well-behaved callers give their service.

use super::breaker::Circuit;
use super::contention::ROW;
use super::traffic::Traffic;
use super::{Config, Crowd, Layer, Retries, last_service, story};
use netsplit_kit::durability::{DurabilityMonitor, Durable, Loss};
use netsplit_kit::load::ResponseTimes;
use netsplit_sim::prelude::*;

/// The longest that the service can go without a sign of recovery after the last fault, in µs.
const WITHIN: Micros = 10_000 * MS;
/// How much the backlog must shrink for that to count as a sign of recovery, in µs of work.
const PROGRESS: Micros = 500 * MS;
/// The highest load at which recovery is guaranteed, in hundredths of a per cent.
const LOAD_MAX: u64 = 5_000;
/// The most drift that leaves the load about the same, in ppm. A slow clock makes a service slower.
const DRIFT_MAX: u32 = 10_000;

netsplit_sim::properties! {
    COMES_DOWN "Load Comes Down":
        "The service catches up after the last fault. Its queue shrinks until its replies arrive in time \
         again. This is checked only for a single service with a load of up to 50%.", eventually WITHIN;
    ONE_PROBE "One Probe": "A half-open circuit breaker never has more than one probe in flight.";
    DURABILITY "Durability": "The row never loses an update that it has confirmed to a client.", durability;
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    pub waits: ResponseTimes,
    pub traffic: Traffic,
    backlog: Backlog,
    /// The number of clients that have updated the row.
    done: u32,
    /// Whether each client knew after its latest event that it had updated the row.
    is_confirmed: SortedMap<NodeId, bool>,
    updates: DurabilityMonitor<UpdateBy>,
}

#[derive(Clone, Copy, Debug)]
struct UpdateBy(NodeId);

impl Durable for UpdateBy {
    fn loss(&self, _: NodeId) -> Loss {
        Loss::acknowledged(self.0, t!("its update to the row"))
    }
}

/// Distinguishes a backlog that is being cleared from a retry storm. The queue also dips during a storm,
/// because calls arrive at random, but only a service that is catching up keeps reaching new lows.
#[derive(Clone, Debug, Default)]
struct Backlog {
    /// The time since which the service has been busy without a timely reply or a new low in queue length, in
    /// µs.
    behind_since: Option<Micros>,
    /// The queue's length at its latest low since `disturbed_at`.
    low: u64,
    /// When the service last went down or came back, or a setting last changed, in µs.
    disturbed_at: Micros,
    is_up: bool,
    config: Config,
}

impl Properties for Retries {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        monitors.waits.watch(seen.when.at, &seen.operations);
        if seen.config.contend {
            monitors.check_updates(seen, report);
        } else {
            let is_timely = monitors.traffic.observe(seen, report);
            monitors.backlog.watch(is_timely, seen);
        }
        match &seen.nodes[seen.node.index()].state {
            Some(Retries::Crowd(Crowd { caller, .. }) | Retries::Layer(Layer { caller })) => {
                if let Circuit::HalfOpen(probes @ 2..) = caller.breaker.circuit {
                    let line = sentence!(story::PROBES, seen.node, probes);
                    report.add_violation(ONE_PROBE, &[seen.node], line);
                }
            }
            Some(Retries::Contender(contender)) if contender.done => monitors.count_done(seen, report),
            _ => {}
        }
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        match property {
            COMES_DOWN => !config.contend && config.load <= LOAD_MAX && config.layers == 1,
            DURABILITY => config.contend,
            _ => !config.contend,
        }
    }

    /// Recovery is guaranteed only if replies can arrive in time and the deadline is long enough for many
    /// calls. Duplicates count towards the load. There must be no message loss, because it keeps causing
    /// retries.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], config: &Config, network: &NetworkConfig) -> bool {
        let load = config.load * (10_000 + network.duplicate) / 10_000;
        network.loss == 0
            && load <= LOAD_MAX
            && 2 * (network.delay_max + config.work) < config.patience
            && 100 * config.work <= WITHIN
    }

    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.backlog.behind_since
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let since = monitors.backlog.behind_since.filter(|_| property == COMES_DOWN)?;
        Some(sentence!(story::STILL_BEHIND, Value::Time(since)))
    }

    /// The row is kept in memory, and no property rests on a disk.
    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], _: &Config) {
        run.assume_no_crashes(&["database"]);
        run.only_for(&[COMES_DOWN], |run| run.assume_drift_within(ALL_ROLES, DRIFT_MAX));
    }
}

fn has_updated_row(slot: &NodeState<Retries>) -> bool {
    matches!(&slot.state, Some(Retries::Contender(client)) if client.done)
}

impl Backlog {
    fn watch(&mut self, is_timely: bool, seen: &MonitorContext<Retries>) {
        let now = seen.when.at;
        let slot = &seen.nodes[last_service(seen.config).index()];
        let length = match &slot.state {
            Some(Retries::Service(service)) => service.queue.len() as u64,
            _ => 0,
        };
        let is_up = slot.health == Health::Up;
        if is_up != self.is_up || *seen.config != self.config {
            self.disturbed_at = now;
            self.is_up = is_up;
            self.config = seen.config.clone();
        }
        let is_new_low = self.low.saturating_sub(length) * seen.config.work >= PROGRESS;
        // When a paused service resumes, all the calls sent during the pause arrive at the same instant.
        if is_timely || length == 0 || is_new_low || now == self.disturbed_at {
            self.low = length;
            self.behind_since = None;
        } else {
            self.behind_since.get_or_insert(now);
        }
    }
}

impl Monitors {
    fn check_updates(&mut self, seen: &MonitorContext<Retries>, report: &mut PropertyReport) {
        let is_done = has_updated_row(&seen.nodes[seen.node.index()]);
        let was_done = std::mem::replace(self.is_confirmed.get_or_insert_default(seen.node), is_done);
        if is_done && !was_done {
            self.updates.watch(UpdateBy(seen.node));
        }
        let row = &seen.nodes[ROW.index()].state;
        if row.is_none() {
            self.updates.unsettle();
        }
        let is_stored =
            |update: &UpdateBy| matches!(row, Some(Retries::Row(row)) if row.updated_by.contains(update.0));
        self.updates.check(seen.node, is_stored, DURABILITY, report);
    }

    fn count_done(&mut self, seen: &MonitorContext<Retries>, report: &mut PropertyReport) {
        let done = seen.nodes.iter().filter(|slot| has_updated_row(slot)).count() as u32;
        let writes = match &seen.nodes[0].state {
            Some(Retries::Row(row)) => row.writes,
            _ => 0,
        };
        if done > self.done && u64::from(done) == seen.config.clients {
            report.add_story_line(sentence!(story::EVERYBODY, done, writes));
        }
        self.done = done;
    }
}
