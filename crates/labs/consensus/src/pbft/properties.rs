//! The properties of §4.5. They are checked after every event, and apply only to replicas that have never
//! been Byzantine.

use super::client::Client;
use super::disk::{Disk, Executed};
use super::signature::{Digest, Signed};
use super::{Config, Pbft, Request, story};
use crate::committed::{self, Write};
use netsplit_kit::durability::{Copies, DurabilityMonitor};
use netsplit_kit::linearizability_monitor::{self, LinearizabilityMonitor};
use netsplit_kit::liveness::LivenessMonitor;
use netsplit_kit::model::Model;
use netsplit_kit::quorum::Tally;
use netsplit_sim::SharedVec;
use netsplit_sim::prelude::*;

/// Liveness is checked this long after the last fault has healed.
const DEADLINE: Micros = 15_000 * MS;
/// The longest that a client may have been waiting when liveness is checked.
const WAIT_MAX: Micros = 10_000 * MS;

/// The sequential model that clients' operations are checked against.
pub const MODEL: Model = Model::KeyValue;

// These properties come from §4.5.1, §4.2, §3 and §4.5.2 respectively.
netsplit_sim::properties! {
    SAFETY "Safety":
        "No two honest replicas execute different requests with the same sequence number.";
    CERTIFICATE "Certificate":
        "An honest replica executes a request only if it's prepared at f + 1 or more honest replicas.";
    LINEARIZABILITY "Linearizability":
        linearizability_monitor::ABOUT;
    LIVENESS "Liveness":
        "Once the network recovers, every waiting client eventually gets its result. This is only guaranteed \
         if at most f replicas are faulty.", eventually DEADLINE;
    DURABILITY "Durability":
        committed::ABOUT, durability;
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// The replicas that have been Byzantine at any time.
    liars: Tally,
    /// The latest view that an honest backup has entered.
    view: u64,
    /// How many sequence numbers each replica had executed when it was last checked.
    checked: Vec<usize>,
    /// The request executed at each sequence number, and the honest replica that executed it first.
    executed: SharedVec<Option<(NodeId, Digest)>>,
    pub(super) answers: LinearizabilityMonitor,
    writes: DurabilityMonitor<Write>,
    waits: LivenessMonitor,
}

impl Properties for Pbft {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let replicas = seen.config.replicas() as usize;
        for place in (0..replicas).filter(|place| seen.nodes[*place].fault > 0) {
            monitors.liars.add(NodeId::from(place));
        }

        let place = seen.node.index();
        if place >= replicas {
            monitors.waits.observe_client(seen);
            monitors.linearizability(seen, report);
            return;
        }

        // Every view has a primary, so only clients ever wait.
        monitors.waits.observe_server(seen, true);
        monitors.checked.resize(replicas, 0);
        let disk = &seen.nodes[place].disk;
        monitors.narrate_view(disk, seen, report);
        let before = std::mem::replace(&mut monitors.checked[place], disk.executed.len());
        monitors.durability(before, seen, report);
        if before == disk.executed.len() || monitors.liars.contains(seen.node) {
            return;
        }
        for (place, executed) in disk.executed.iter_from(before).enumerate() {
            let Some(executed) = executed else { continue };
            let n = (before + place + 1) as u64;
            monitors.safety(seen.node, n, executed, report);
            if Self::is_property_enabled(CERTIFICATE, seen.config) {
                monitors.certificate(n, executed, seen, report);
            }
        }
    }

    /// A replica that has lost its disk can contradict its own votes, so it counts as faulty. A crashed replica
    /// forgets nothing here, so it only holds up progress.
    fn check_assumptions(run: &mut Assumptions, _: &Monitors, nodes: &[NodeState<Self>], config: &Config) {
        let replicas = Tally::first(config.replicas());
        let affected = run.faults.byzantine.iter().chain(run.faults.wiped.iter());
        let faulty = affected.fold(Tally::default(), Tally::with).among(replicas);
        let down = replicas.iter().filter(|node| nodes[node.index()].state.is_none());
        let faulty_or_down = down.fold(faulty, Tally::with);
        let args = |faulty_set: Tally| [faulty_set.count().into(), replicas.count().into(), config.f.into()];
        if faulty.count() > config.f {
            run.add_broken(story::TOO_MANY_FAULTY.fill_placeholders(args(faulty)));
        } else if faulty_or_down.count() > config.f {
            let line = story::TOO_MANY_DOWN.fill_placeholders(args(faulty_or_down));
            run.only_for(&[LIVENESS], |run| run.add_broken_for_now(line));
        }
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        match property {
            // Without the commit phase, executing a request doesn't imply that it is prepared at other
            // replicas.
            CERTIFICATE => config.commit_phase,
            // With longer timeouts, a long wait wouldn't indicate a liveness failure.
            LIVENESS => 4 * (config.client_timeout + config.view_timeout + config.resend) <= WAIT_MAX,
            _ => true,
        }
    }

    /// Requires a lossless, timely network. If messages are lost, or the timeout has to double many times, a
    /// request can miss any deadline.
    fn do_liveness_assumptions_hold(
        nodes: &[NodeState<Self>],
        config: &Config,
        network: &NetworkConfig,
    ) -> bool {
        let replicas = || nodes.iter().take(config.replicas() as usize);
        let has_backed_off =
            replicas().any(|node| node.state.is_some() && node.disk.patience(config) > DEADLINE);
        // With too many liars, long timeouts are a result of the failure and don't excuse it.
        let has_too_many_liars = replicas().filter(|node| node.fault > 0).count() as u64 > config.f;
        network.loss == 0
            && network.delay_max < config.view_timeout
            && (!has_backed_off || has_too_many_liars)
    }

    /// Checks liveness: no client has been waiting for longer than `WAIT_MAX`.
    fn is_liveness_fulfilled(_property: usize, slots: &[NodeState<Self>], config: &Config) -> bool {
        let waited = |client: &Client| client.memory.silences * config.client_timeout;
        slots.iter().all(|slot| match &slot.state {
            Some(Pbft::Client(client)) => {
                client.requests.outstanding().is_none() || waited(client) <= WAIT_MAX
            }
            _ => true,
        })
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        monitors.waits.describe_wait().filter(|_| property == LIVENESS)
    }
}

impl Monitors {
    /// Narrates the start of a new view, which is when an honest backup accepts the NEW-VIEW (§4.4), not when
    /// the primary sends it.
    fn narrate_view(&mut self, disk: &Disk, seen: &MonitorContext<Pbft>, report: &mut PropertyReport) {
        let primary = seen.config.primary(disk.view);
        if disk.view > self.view && !disk.changing && primary != seen.node && !self.liars.contains(seen.node)
        {
            self.view = disk.view;
            report.add_story_line(sentence!(story::VIEW_BEGUN, disk.view, primary));
        }
    }

    /// Passes a client's operations to the linearizability monitor. If the client has crashed, its
    /// outstanding requests have unknown outcomes.
    fn linearizability(&mut self, seen: &MonitorContext<Pbft>, report: &mut PropertyReport) {
        if seen.nodes[seen.node.index()].state.is_none() {
            self.answers.give_up(seen.node, None);
        }
        if !seen.operations.is_empty() {
            self.answers.observe(MODEL, &seen.operations, LINEARIZABILITY, report);
        }
    }

    /// Records the writes that a replica has executed after sequence number `before`, and looks for lost ones.
    /// A replica that has yet to execute a request has a copy too.
    fn durability(&mut self, before: usize, seen: &MonitorContext<Pbft>, report: &mut PropertyReport) {
        let disk = &seen.nodes[seen.node.index()].disk;
        if seen.is_wipe {
            self.writes.unsettle();
        }
        for place in before..disk.executed.len() {
            if matches!(disk.executed.get(place), Some(None)) {
                // A state transfer has replaced all that this replica had executed.
                self.writes.unsettle();
            } else if let Some(Some(request)) = disk.applied.get(place) {
                committed::watch(&mut self.writes, place as u64 + 1, Some(request.t), &request.o);
            }
        }

        let disks = || seen.nodes.iter().map(|node| &node.disk);
        let is_request_for = |request: &Signed<Request>, write: &Write| {
            Some(request.t) == write.origin && request.o == write.op
        };
        let is_applied = |write: &Write| {
            let mut applied = disks().filter_map(|disk| disk.applied.get(write.index as usize - 1)?.as_ref());
            applied.any(|request| is_request_for(request, write))
        };
        let is_logged = |write: &Write| {
            disks().flat_map(|disk| disk.requests.iter()).any(|(_, request)| is_request_for(request, write))
        };
        let find = |write: &Write| Copies::from(is_applied(write)).or_transient(|| is_logged(write));
        self.writes.check(seen.node, find, DURABILITY, report);
    }

    fn safety(&mut self, node: NodeId, n: u64, executed: &Executed, report: &mut PropertyReport) {
        let place = n as usize - 1;
        while self.executed.len() <= place {
            self.executed.push(None);
        }
        let Some(first) = self.executed.get_mut(place) else { return };
        match first {
            Some((_, d)) if *d == executed.d => {}
            Some((other, d)) => {
                let new = executed.d.to_string().into();
                let old = d.to_string().into();
                let line = if *other == node {
                    committed::contradiction([node.into(), n.into(), new, old])
                } else {
                    sentence!(story::EXECUTED_OTHER, node, n, new, *other, old)
                };
                report.add_violation(SAFETY, &[node, *other], line);
            }
            None => *first = Some((node, executed.d.clone())),
        }
    }

    /// Checks that a request executed by an honest replica has prepared at f + 1 honest replicas (§4.2), so
    /// that any 2f + 1 VIEW-CHANGEs include one from those replicas.
    fn certificate(
        &self,
        n: u64,
        executed: &Executed,
        seen: &MonitorContext<Pbft>,
        report: &mut PropertyReport,
    ) {
        let replicas = seen.nodes.iter().enumerate().take(seen.config.replicas() as usize);
        let honest = replicas.filter(|(place, _)| !self.liars.contains(NodeId::from(*place)));
        let prepared = honest.filter(|(_, slot)| has_prepared(&slot.disk, n, &executed.d)).count() as u64;
        if prepared <= seen.config.f {
            let node = seen.node;
            let needed = seen.config.f + 1;
            let line = sentence!(story::UNPREPARED, node, n, executed.d.to_string(), prepared, needed);
            report.add_violation(CERTIFICATE, &[node], line);
        }
    }
}

/// Returns whether request `d` has prepared with sequence number `n` at a replica, or a stable checkpoint
/// already covers `n`.
fn has_prepared(disk: &Disk, n: u64, d: &Digest) -> bool {
    let entry = disk.log.get(&n).and_then(|entry| entry.prepared.as_ref());
    n <= disk.low_water_mark() || entry.is_some_and(|certificate| certificate.pre_prepare.d == *d)
}
