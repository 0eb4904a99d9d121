//! Agreement and validity, which always hold, and termination, which only the coin can guarantee.

use super::instance::{Instance, configuration};
use super::message::digit;
use super::{Config, Disk, Outcomes, Process, Value, only_value, story, valence};
use netsplit_kit::quorum::Tally;
use netsplit_sim::prelude::*;

/// The deadline for every process to decide, in µs after the last fault. Only one run in many millions misses
/// it.
const DEADLINE: u64 = 20_000 * MS;

/// Termination is checked only if the deadline leaves time for this many consecutive retransmissions.
const RESENDS_BY_THEN: u64 = 40;

/// Termination is checked only if the deadline leaves time for this many message delays. A round takes two.
const DELAYS_BY_THEN: u64 = 400;

/// The monitor computes the valence only while the slowest process is at most this many rounds behind the
/// fastest. The cost grows with the gap, so for larger gaps only the panel computes the valence.
const LAG_MAX: u64 = 4;

netsplit_sim::properties! {
    AGREEMENT "Agreement": "No two processes decide differently.";
    VALIDITY "Validity": "If all processes start with the same value, only that value can be decided.";
    TERMINATION "Termination":
        "Every process that doesn't crash eventually decides, with probability 1. Only the coin ensures \
         this: without it, an adversary can postpone the decision for ever.", eventually DEADLINE;
    DURABILITY "Durability":
        "A decided value is never lost. At least one process remembers that it has decided or proposed it.",
        durability;
}

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// The latest instance. The other fields describe only this one.
    pub instance: Instance,
    deciders: Tally,
    /// The processes that are more than a round behind an undecided one.
    stragglers: Tally,
    /// When a process last decided.
    pub decided_at: Micros,
    /// The first value decided, and the process that decided it.
    decided: Option<(Value, NodeId)>,
    /// The slowest process's round and the possible outcomes, as of the last update to the story.
    narrated: Option<(u64, Outcomes)>,
    /// Whether 0, and whether 1, has been decided and hasn't been lost since.
    stored: Outcomes,
    /// A process that hasn't decided yet.
    undecided: Option<NodeId>,
}

impl Properties for Process {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        let disk = &seen.nodes[seen.node.index()].disk;
        if disk.instance > monitors.instance {
            *monitors = Monitors { instance: disk.instance, ..Monitors::default() };
        }
        if disk.instance == monitors.instance
            && let Some((value, _)) = disk.decided
        {
            if !monitors.deciders.contains(seen.node) {
                monitors.deciders.add(seen.node);
                monitors.decided_at = seen.when.at;
            }
            let (first, by) = *monitors.decided.get_or_insert((value, seen.node));
            monitors.stored[usize::from(value)] = true;
            if first != value && by == seen.node {
                let line = sentence!(story::DECIDES_AGAIN, by, digit(value), digit(first));
                report.add_violation(AGREEMENT, &[by], line);
            } else if first != value {
                let line = sentence!(story::TWO_VALUES, by, digit(first), seen.node, digit(value));
                report.add_violation(AGREEMENT, &[by, seen.node], line);
            }
            if seen.nodes.iter().all(|node| node.disk.input != value) {
                let line = sentence!(story::UNHEARD_OF, seen.node, digit(value));
                report.add_violation(VALIDITY, &[seen.node], line);
            }
        }

        if seen.is_wipe {
            monitors.deciders = monitors.deciders.without(seen.node);
            monitors.durability(seen, report);
        }
        monitors.undecided = seen.nodes.iter().position(|slot| slot.disk.decided.is_none()).map(NodeId::from);
        monitors.narrate_stragglers(seen, report);
        monitors.narrate_valence(seen, report);
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        let process = monitors.undecided.filter(|_| property == TERMINATION)?;
        Some(sentence!(story::UNDECIDED, process))
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        let has_time = RESENDS_BY_THEN * config.patience <= DEADLINE;
        property != TERMINATION || (config.coin && !config.by_hand && has_time)
    }

    /// Requires a fast, lossless network, because lost or slow messages leave time for too few coin flips.
    fn do_liveness_assumptions_hold(_: &[NodeState<Self>], _: &Config, network: &NetworkConfig) -> bool {
        network.loss == 0 && DELAYS_BY_THEN * network.delay_max <= DEADLINE
    }

    fn is_liveness_fulfilled(_: usize, slots: &[NodeState<Self>], _: &Config) -> bool {
        slots.iter().all(|slot| slot.disk.decided.is_some())
    }
}

impl Monitors {
    fn durability(&mut self, seen: &MonitorContext<Process>, report: &mut PropertyReport) {
        for (value, is_stored) in [false, true].into_iter().zip(&mut self.stored) {
            // Proposals are the second step of each round.
            let has_proposed =
                |disk: &Disk| disk.said.iter().skip(1).step_by(2).any(|vote| *vote == Some(value));
            let remembers = |disk: &Disk| disk.has_decided(value) || has_proposed(disk);
            if *is_stored && !configuration(seen.nodes).into_iter().any(remembers) {
                *is_stored = false;
                let line = sentence!(story::LOST, digit(value));
                report.add_story_line(line.clone());
                report.add_violation(DURABILITY, &[seen.node], line);
            }
        }
    }

    fn narrate_stragglers(&mut self, seen: &MonitorContext<Process>, report: &mut PropertyReport) {
        let disks = configuration(seen.nodes);
        let front = disks.iter().filter(|disk| disk.decided.is_none()).map(|disk| disk.step()).max();
        let before = std::mem::take(&mut self.stragglers);
        for (node, disk) in Tally::first(seen.config.processes).iter().zip(disks) {
            if Some(disk.step() + 2) < front {
                self.stragglers.add(node);
            }
        }
        for node in self.stragglers.except(before).iter() {
            report.add_story_line(sentence!(story::LEFT_BEHIND, node));
        }
    }

    /// Narrates the valence at the start, after each round that ends bivalent, and when the configuration
    /// becomes univalent.
    fn narrate_valence(&mut self, seen: &MonitorContext<Process>, report: &mut PropertyReport) {
        let disks = configuration(seen.nodes);
        let round = disks.iter().map(|disk| disk.round()).min().unwrap_or(1);
        if disks.iter().any(|disk| disk.round() > round + LAG_MAX) {
            return;
        }

        let outcomes = valence(&disks, seen.config).outcomes;
        let is_bivalent = outcomes == [true; 2];
        match (self.narrated.replace((round, outcomes)), only_value(outcomes)) {
            // Every instance starts from the same configuration.
            (None, _) if self.instance > Instance(0) => {}
            (None, Some(value)) => {
                report.add_story_line(sentence!(story::STARTS_UNIVALENT, digit(value)));
            }
            (None, None) if is_bivalent => {
                report.add_story_line(sentence!(story::STARTS_BIVALENT));
            }
            (Some((_, before)), Some(value)) if before != outcomes => {
                report.add_story_line(sentence!(story::ONLY_ONE, digit(value)));
            }
            (Some((before, _)), None) if is_bivalent && before < round => {
                report.add_story_line(sentence!(story::STILL_BIVALENT, round - 1));
            }
            _ => {}
        }
    }
}
