//! The progress of an epidemic and its metrics: residue, traffic and delay (§1.4).
//!
//! No node knows these figures. The monitors update them after each event by looking only at the node where
//! it happened, so an event costs the same with ten nodes as with ten thousand.

use super::update::Update;
use super::{Config, Gossip, Phase, story};
use netsplit_sim::{
    Cut, Health, Micros, MonitorContext, NodeState, PropertyReport, SharedVec, Value, format_decimal,
    sentence,
};
use netsplit_text::marked;

/// The number of cycles needed to reach all nodes by pushing to one partner per cycle: log₂ n + ln n + O(1)
/// (Pittel 1987).
pub fn pittel(nodes: u64) -> f64 {
    let nodes = nodes as f64;
    libm::log2(nodes) + libm::log(nodes)
}

/// The epidemic of the newest update.
#[derive(Clone, Debug, Default)]
pub struct Epidemic {
    /// The update being spread, or `None` before the first update.
    pub update: Option<Update>,
    /// The number of epidemics so far, including this one.
    number: u32,
    pub began: Micros,
    /// The current number of nodes in each phase. The residue s is the fraction still susceptible when no
    /// node is infective.
    pub counts: Counts,
    /// The counts at the end of each cycle in which they changed, keyed by the number of cycles since the
    /// epidemic began.
    pub course: SharedVec<(u32, Counts)>,
    /// The number of times the update was sent. Divided by the number of nodes, this is the traffic m.
    pub sent: u64,
    /// The number of nodes that the update has reached, and the sum of their delays in cycles. The average
    /// delay is `t_ave`.
    pub reached: (u32, u64),
    /// The cycle in which the update last reached a new node: the delay `t_last`.
    pub last: u32,
    /// When the update last reached a new node, in µs.
    pub last_arrival: Option<Micros>,
    /// The partitions that were in force when the last infective node stopped.
    pub final_cuts: Vec<Cut>,
    /// Whether that node crashed while most of the others still lacked the update.
    pub was_cut_short: bool,
}

/// The number of running nodes in each phase.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Nodes that don't have the update.
    pub susceptible: u32,
    /// Nodes that are spreading the update.
    pub infective: u32,
    /// Nodes that no longer spread the update.
    pub removed: u32,
}

/// A node's state as last observed by the monitors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Seen {
    pub update: Option<Update>,
    /// The node's phase, or `None` if it has crashed.
    pub phase: Option<Phase>,
    /// The number of times the node has sent its update.
    pub sent: u32,
    /// The newest death certificate that the node has held, or the newest version that it has erased. The
    /// node itself might have no record of either.
    pub deleted: Option<Update>,
}

impl Seen {
    pub fn of(slot: &NodeState<Gossip>) -> Self {
        // A paused node still counts, because it will resume.
        let node = if slot.health == Health::Crashed { None } else { slot.state.as_ref() };
        let (phase, sent) = node.map_or((None, 0), |node| (Some(node.phase), node.sent));
        let update = slot.disk.update();
        Seen { update, phase, sent, deleted: update.filter(|update| update.is_certificate) }
    }

    /// Captures the node's state after an event, carrying over its record of deletions.
    pub fn next(&self, slot: &NodeState<Gossip>, is_wipe: bool) -> Self {
        let now = Seen::of(slot);
        let erased = if now.update.is_none() && !is_wipe { self.update } else { None };
        Seen { deleted: self.deleted.max(now.deleted).max(erased), ..now }
    }

    /// Returns the node's phase in the epidemic of `newest`, or `None` if it has crashed.
    fn phase_in(&self, newest: Option<Update>) -> Option<Phase> {
        let phase = self.phase?;
        if self.update == newest {
            return Some(phase);
        }
        // A node that has discarded the death certificate doesn't count towards the residue.
        let has_discarded = self.deleted == newest && newest.is_some_and(|update| update.is_certificate);
        Some(if has_discarded { Phase::Removed } else { Phase::Susceptible })
    }
}

impl Counts {
    fn all(nodes: &[Seen], newest: Option<Update>) -> Self {
        let mut counts = Counts::default();
        for phase in nodes.iter().filter_map(|node| node.phase_in(newest)) {
            *counts.of(phase) += 1;
        }
        counts
    }

    fn of(&mut self, phase: Phase) -> &mut u32 {
        match phase {
            Phase::Susceptible => &mut self.susceptible,
            Phase::Infective => &mut self.infective,
            Phase::Removed => &mut self.removed,
        }
    }

    /// Returns the number of running nodes.
    pub fn total(self) -> u32 {
        self.susceptible + self.infective + self.removed
    }
}

impl Epidemic {
    /// Returns the initial state, before any update has been made.
    pub fn none(nodes: &[Seen]) -> Self {
        Epidemic { counts: Counts::all(nodes, None), ..Epidemic::default() }
    }

    /// Returns one of the counts in each cycle, as the points of a curve.
    pub fn points(&self, of: fn(Counts) -> u32) -> Vec<(f64, f64)> {
        self.course.iter().map(|(cycle, counts)| (f64::from(*cycle), f64::from(of(*counts)))).collect()
    }

    /// Starts the epidemic of an update that is newer than all others.
    pub fn next(&self, update: Option<Update>, nodes: &[Seen], began: Micros) -> Self {
        let counts = Counts::all(nodes, update);
        let mut epidemic = Epidemic { update, number: self.number + 1, began, counts, ..Epidemic::default() };
        epidemic.course.push((0, counts));
        epidemic
    }

    pub fn count(
        &mut self,
        before: &Seen,
        after: &Seen,
        seen: &MonitorContext<Gossip>,
        report: &mut PropertyReport,
    ) {
        let old_phase = before.phase_in(self.update);
        let new_phase = after.phase_in(self.update);
        if after.update == self.update {
            let counted = if before.update == after.update { before.sent } else { 0 };
            self.sent += u64::from(after.sent.saturating_sub(counted));
        }
        if old_phase == new_phase {
            return;
        }

        let old_counts = self.counts;
        if let Some(phase) = old_phase {
            *self.counts.of(phase) -= 1;
        }
        if let Some(phase) = new_phase {
            *self.counts.of(phase) += 1;
        }
        if self.update.is_none() {
            return;
        }
        if old_counts.infective > 0 && self.counts.infective == 0 {
            self.final_cuts = seen.cuts.to_vec();
            self.was_cut_short = new_phase.is_none() && self.counts.susceptible > self.counts.removed;
        }
        let cycle = self.cycle(seen);
        if before.update != self.update && after.update == self.update {
            let (nodes, delays) = self.reached;
            self.reached = (nodes + 1, delays + u64::from(cycle));
            self.last_arrival = Some(seen.when.at);
            self.last = cycle;
        }
        self.record(cycle);
        self.narrate(old_counts, cycle, seen.config, report);
    }

    /// Returns the number of cycle boundaries passed since the epidemic began.
    fn cycle(&self, seen: &MonitorContext<Gossip>) -> u32 {
        (seen.when.at / seen.config.period - self.began / seen.config.period) as u32
    }

    /// Records the counts for `cycle`, replacing any earlier record for the same cycle.
    fn record(&mut self, cycle: u32) {
        let last = self.course.len().saturating_sub(1);
        match self.course.get_mut(last) {
            Some((recorded, counts)) if *recorded == cycle => *counts = self.counts,
            _ => self.course.push((cycle, self.counts)),
        }
    }

    /// Narrates the two events that no node can observe: the update reaching all nodes, and the rumour dying
    /// out.
    fn narrate(&self, before: Counts, cycle: u32, config: &Config, report: &mut PropertyReport) {
        let Counts { susceptible, infective, .. } = self.counts;
        let total = self.counts.total();
        if before.susceptible > 0 && susceptible == 0 && total > 0 {
            let is_deletion = self.update.is_some_and(|update| update.is_certificate);
            report.add_story_line(if is_deletion {
                story::ALL_DELETED.fill_placeholders([total, cycle].map(Value::from))
            } else {
                story::ALL_KNOW.fill_placeholders([total, cycle, self.number].map(Value::from))
            });
        }
        if before.infective > 0 && infective == 0 && config.rumours() {
            if susceptible == 0 && total > 0 {
                report.add_story_line(story::ENDS.fill_placeholders([cycle, self.number].map(Value::from)));
                return;
            }
            let per_mille = (susceptible * 1_000 + total / 2) / total.max(1);
            let residue = marked(format_decimal(per_mille.into(), 1));
            let line = sentence!(story::DIES_OUT, cycle, susceptible, total, residue, self.number);
            report.add_story_line(line);
        }
    }
}
