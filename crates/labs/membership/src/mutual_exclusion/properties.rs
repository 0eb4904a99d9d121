//! The three requirements of mutual exclusion, which textbooks number ME1 to ME3.

use super::parameters::PROCESSES_MAX;
use super::{Algorithm, Body, Config, Phase, Process, param, story};
use netsplit_kit::quorum::Tally;
use netsplit_sim::prelude::*;
use netsplit_sim::{Causality, LogicalClock};

/// How long a request can wait once all faults have ended, in µs.
const WITHIN: Micros = 4_000 * MS;
const ENTRIES_KEPT: usize = 4 * PROCESSES_MAX;

netsplit_sim::properties! {
    EXCLUSION "Mutual Exclusion": "At most one process is in the critical section at a time. (ME1)";
    SERVED "No Starvation":
        "Every request is eventually granted, which also rules out deadlock. (ME2)", eventually WITHIN;
    ORDER "Happened-Before Order":
        "If one request happened before another, the earlier request is granted first. Only Lamport's \
         algorithm and Ricart-Agrawala guarantee this order. (ME3)";
}

/// A request that hasn't been granted yet.
#[derive(Clone, Debug)]
struct Wait {
    process: NodeId,
    since: Micros,
    /// The simulator's vector clock at the request. It is exact, whatever the processes' own clocks say.
    clock: LogicalClock,
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// The waiting requests, oldest first.
    waits: Vec<Wait>,
    /// The processes in the critical section.
    pub(super) inside: Tally,
    /// The waiting processes whose hopeless wait has been narrated.
    stuck: Tally,
    /// When each process last left the critical section.
    pub(super) left_at: [Micros; PROCESSES_MAX],
    /// The processes that crashed during a request, and haven't sent a release since.
    pub(super) abandoned: Tally,
    /// The processes that have lost their Lamport clock in a crash, if timestamps decide the order.
    clocks_lost: Tally,
    /// Whether no message is in flight.
    pub(super) is_quiet: bool,
    pub(super) is_token_lost: bool,
    pub(super) is_deadlocked: bool,
    /// How often a process has entered the critical section.
    pub(super) entry_count: usize,
    /// The processes that entered most recently, oldest first.
    latest_entries: Vec<NodeId>,
}

impl Properties for Process {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let me = seen.node;
        let phase = seen.nodes[me.index()].state.as_ref().map_or(Phase::Idle, |process| process.phase);
        let place = monitors.waits.iter().position(|wait| wait.process == me);
        match (phase, place) {
            (Phase::Waiting(_), None) => {
                monitors.waits.push(Wait { process: me, since: seen.when.at, clock: seen.clock.clone() });
            }
            (Phase::Printing(_), Some(place)) => monitors.on_entry(place, report),
            (Phase::Idle, _) => monitors.on_idle(seen, place.is_some()),
            _ => {}
        }

        monitors.is_quiet = seen.in_flight().next().is_none();
        monitors.narrate_crashed_peers(seen, report);
        if seen.config.algorithm == Algorithm::TokenRing {
            monitors.narrate_lost_token(seen, report);
        }
        if seen.config.algorithm == Algorithm::Maekawa && !seen.config.relinquish {
            monitors.narrate_deadlock(seen, report);
        }
    }

    /// A request that waits for a crashed node is judged, because that is these algorithms' weakness.
    fn is_crash_stop(_: &Config) -> bool {
        true
    }

    fn is_violation_expected(property: usize, config: &Config) -> bool {
        property == ORDER && !config.keeps_order()
    }

    /// A request might have to wait for every other process, and a handover takes up to four messages.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], config: &Config, network: &NetworkConfig) -> bool {
        2 * config.processes * (config.printing + 4 * network.delay_max) < WITHIN
    }

    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        monitors.waits.first().map(|wait| wait.since)
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let wait = monitors.waits.first().filter(|_| property == SERVED)?;
        Some(sentence!(story::STILL_WAITING, wait.process))
    }

    fn check_assumptions(run: &mut Assumptions, _: &Monitors, _: &[NodeState<Self>], config: &Config) {
        run.assume_no_crashes(ALL_ROLES);
        run.assume_no_message_loss();
        run.assume_no_duplicates();
        // Only its disk tells the first process that it has already created the token.
        if config.algorithm == Algorithm::TokenRing && run.faults.wiped.contains(NodeId(0)) {
            run.assume_disks_survive(ALL_ROLES);
        }
        if !config.keeps_order() {
            run.give_up(&[ORDER], &[param::algorithm.key]);
        }
    }
}

impl Monitors {
    /// Returns when the newest of the waiting requests was made.
    pub(super) fn latest_wait(&self) -> Option<Micros> {
        self.waits.last().map(|wait| wait.since)
    }

    /// Returns the processes that have entered since the first `count` entries, unless those are forgotten.
    pub(super) fn entries_since(&self, count: usize) -> Option<&[NodeId]> {
        self.latest_entries.get((self.latest_entries.len() + count).checked_sub(self.entry_count)?..)
    }

    fn on_entry(&mut self, place: usize, report: &mut PropertyReport) {
        let Wait { process, clock, .. } = self.waits.remove(place);
        if let Some(other) = self.inside.iter().next() {
            let line = sentence!(story::BOTH_INSIDE, process, other);
            report.add_violation(EXCLUSION, &[process, other], line);
        }
        if let Some(earlier) = self.waits.iter().find(|wait| wait.clock.compare(&clock) == Causality::Before)
        {
            let line = if self.clocks_lost.contains(process) {
                sentence!(story::OVERTAKES_AFTER_RESTART, process, earlier.process)
            } else {
                sentence!(story::OVERTAKES, process, earlier.process)
            };
            report.add_violation(ORDER, &[process, earlier.process], line);
        }
        self.inside.add(process);
        self.entry_count += 1;
        self.latest_entries.push(process);
        if self.latest_entries.len() > ENTRIES_KEPT {
            self.latest_entries.remove(0);
        }
    }

    fn on_idle(&mut self, seen: &MonitorContext<Process>, was_waiting: bool) {
        let me = seen.node;
        let was_inside = self.inside.contains(seen.node);
        if was_inside && seen.nodes[me.index()].state.is_some() {
            self.left_at[me.index()] = seen.when.at;
            self.abandoned = self.abandoned.without(me);
        } else if was_inside || was_waiting {
            self.abandoned.add(me);
        }
        if seen.nodes[me.index()].state.is_none() && seen.config.keeps_order() {
            self.clocks_lost.add(me);
        }
        self.waits.retain(|wait| wait.process != me);
        self.inside = self.inside.without(me);
        self.stuck = self.stuck.without(me);
    }

    fn narrate_crashed_peers(&mut self, seen: &MonitorContext<Process>, report: &mut PropertyReport) {
        let Some(process) = &seen.nodes[seen.node.index()].state else { return };
        let awaited = process.awaited(seen.config);
        let Some(peer) = awaited.iter().next() else { return };
        if awaited.count() == 1 && seen.nodes[peer.index()].state.is_none() && !self.stuck.contains(seen.node)
        {
            self.stuck.add(seen.node);
            report.add_story_line(sentence!(story::BLOCKED, seen.node, peer));
        }
    }

    fn narrate_lost_token(&mut self, seen: &MonitorContext<Process>, report: &mut PropertyReport) {
        let is_travelling = seen.in_flight().any(|message| matches!(message.body, Body::Token));
        let is_lost = seen.nodes[0].disk.has_started && self.inside.count() == 0 && !is_travelling;
        if is_lost && !self.is_token_lost {
            report.add_story_line(sentence!(story::TOKEN_LOST));
        }
        self.is_token_lost = is_lost;
    }

    /// Looks for waiting processes that each need a vote which another of them holds. If votes are never taken
    /// back, none of them can continue.
    fn narrate_deadlock(&mut self, seen: &MonitorContext<Process>, report: &mut PropertyReport) {
        let state = |node: NodeId| seen.nodes[node.index()].state.as_ref();
        let mut group = self.waits.iter().fold(Tally::default(), |group, wait| group.with(wait.process));
        loop {
            let held = group
                .iter()
                .filter_map(state)
                .fold(Tally::default(), |all, process| all.union(process.permissions));
            let is_unblocked = |node: &NodeId| {
                state(*node).is_none_or(|process| process.awaited(seen.config).among(held).count() == 0)
            };
            let Some(unblocked) = group.iter().find(is_unblocked) else { break };
            group = group.without(unblocked);
        }

        self.is_deadlocked = group.count() > 1;
        if self.is_deadlocked && group.among(self.stuck).count() == 0 {
            self.stuck = self.stuck.union(group);
            report.add_story_line(sentence!(story::DEADLOCK, group));
        }
    }
}
