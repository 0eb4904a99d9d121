//! The properties: safety is accountable (§2.1), no honest validator is slashed, and finalization continues.

use super::slashing::is_slashable;
use super::validator::KEPT;
use super::vote_set::VoteSet;
use super::{Chain, Config, Disk, Evidence, Validator, param, story};
use netsplit_kit::durability::{DurabilityMonitor, Durable, Loss};
use netsplit_kit::quorum::Tally;
use netsplit_kit::sha256::Hash;
use netsplit_sim::SortedSet;
use netsplit_sim::prelude::*;

/// The deadline for finalizing a new checkpoint, in µs after the last fault.
const DEADLINE: u64 = 10_000 * MS;

netsplit_sim::properties! {
    SAFETY "Accountable Safety":
        "Undoing finality costs a third of the stake. Two conflicting checkpoints can't both be finalized unless \
         validators with at least a third of the stake have broken a slashing condition.";
    HONEST "No Honest Loss": "An honest validator is never slashed.";
    LIVENESS "Plausible Liveness" => "Liveness":
        "New checkpoints are eventually finalized. For that, the faults must have ended, honest validators must \
         hold two thirds of the stake, and votes must arrive in time. Casper itself only proves plausible \
         liveness: finalizing always remains possible without anybody being slashed.", eventually DEADLINE;
    FINALITY "Finality":
        "Honest validators never finalize conflicting checkpoints. This is only guaranteed if Byzantine \
         validators hold less than a third of the stake.";
    DURABILITY "Durability": "A finalized block is never lost. At least one validator stores it.", durability;
}

/// Liveness is checked only if the deadline leaves time for this many checkpoints.
const CHECKPOINTS_BY_THEN: u64 = 25;

/// How far back from a validator's finalized checkpoint the monitors look for new votes, in checkpoints.
const RECENT: u64 = 2;

#[derive(Clone, Debug, Default)]
pub struct Monitors {
    /// Every block that any validator has ever held.
    pub blocks: Chain,
    /// How many blocks and votes each validator had when it was last checked.
    block_counts: Vec<usize>,
    vote_counts: Vec<usize>,
    /// Each validator's finalized checkpoint when it was last checked.
    last: Vec<Hash>,
    /// The checkpoints that any validator has finalized.
    pub finalized: SortedSet<Hash>,
    /// When a new checkpoint was last finalized.
    finalized_at: Micros,
    /// The highest finalized checkpoint, and the validator that finalized it first.
    highest: Option<(Hash, NodeId)>,
    /// Whether conflicting checkpoints have been finalized. The conflict is reported only once.
    pub has_split: bool,
    /// The recent votes of all validators.
    votes: VoteSet,
    /// Votes for checkpoints below this height have been dropped from `votes`.
    oldest: u64,
    /// The validators that have broken a commandment.
    pub guilty: SortedSet<NodeId>,
    /// The validators that have been Byzantine at any time.
    liars: SortedSet<NodeId>,
    /// The honest validators that haven't finalized a checkpoint near the tip of their chain.
    behind: Tally,
    /// Whether half of the deadline has passed since `finalized_at`. A shorter wait isn't worth describing.
    is_stalled: bool,
    /// The finalized checkpoints, except those that a later one builds on.
    checkpoints: DurabilityMonitor<Checkpoint>,
}

#[derive(Clone, Copy, Debug)]
struct Checkpoint {
    hash: Hash,
    height: u64,
}

impl Durable for Checkpoint {
    fn loss(&self, node: NodeId) -> Loss {
        Loss { nodes: vec![node], line: sentence!(story::LOST, self.height) }
    }
}

impl Monitors {
    /// Records a validator's new blocks and votes, and checks the votes against the commandments.
    fn learn(&mut self, node: NodeId, slot: &NodeState<Validator>) {
        for entry in slot.disk.chain.since(self.block_counts[node.index()]) {
            if self.blocks.is_empty() {
                self.blocks.begin(entry.block.clone());
            }
            self.blocks.add(entry.block.clone());
        }
        self.block_counts[node.index()] = slot.disk.chain.len();
        if std::mem::replace(&mut self.vote_counts[node.index()], slot.disk.votes.len())
            == slot.disk.votes.len()
        {
            return;
        }

        // Skip votes for checkpoints that were finalized long ago; they were checked when they were new.
        for vote in slot.disk.votes.since((slot.disk.finalized_height + 1).saturating_sub(RECENT)) {
            if self.votes.contains(vote) {
                continue;
            }
            if self.votes.cast_by(vote.by).any(|other| is_slashable(vote, other)) {
                self.guilty.insert(vote.by, ());
            }
            self.votes.insert(*vote);
        }

        let oldest = slot.disk.finalized_height.saturating_sub(2 * KEPT);
        self.votes.forget_before(oldest);
        self.oldest = self.oldest.max(oldest);
    }

    fn durability(&mut self, seen: &MonitorContext<Validator>, report: &mut PropertyReport) {
        let disks =
            || seen.nodes.iter().flat_map(|node| node.disk.twin.as_deref().into_iter().chain([&node.disk]));
        let is_stored =
            |checkpoint: &Checkpoint| disks().any(|disk| disk.chain.place(checkpoint.hash).is_some());
        self.checkpoints.unsettle();
        self.checkpoints.check(seen.node, is_stored, DURABILITY, report);
    }

    /// Records a newly finalized checkpoint. At the first conflict, returns the validator that finalized the
    /// rival checkpoint and the height of the fork. Until then all finalized checkpoints are on one chain, so
    /// only the highest needs comparing.
    fn finalize(&mut self, new: Hash, by: NodeId) -> Option<(NodeId, u64)> {
        self.finalized.insert(new, ());
        if let Some(entry) = self.blocks.get(new) {
            self.checkpoints.release(|old| self.blocks.common_ancestor(old.hash, new).block.hash == old.hash);
            self.checkpoints.watch(Checkpoint { hash: new, height: entry.block.height });
        }
        let Some((highest, first)) = self.highest else {
            self.highest = Some((new, by));
            return None;
        };
        let common = &self.blocks.common_ancestor(highest, new).block;
        let fork = common.hash;
        let height = common.height;
        if fork == highest {
            self.highest = Some((new, by));
        }
        let is_first_conflict = fork != highest && fork != new && !self.has_split;
        self.has_split |= is_first_conflict;
        is_first_conflict.then_some((first, height))
    }

    fn report_conflict(
        &self,
        rival: NodeId,
        fork: u64,
        seen: &MonitorContext<Validator>,
        report: &mut PropertyReport,
    ) {
        let head = seen.nodes[seen.node.index()].disk.head_block();
        let lost: u64 = self.guilty.iter().map(|(node, ())| head.deposit(*node, seen.config)).sum();
        let total = head.deposits(seen.config);
        let height = seen.nodes[seen.node.index()].disk.finalized_height;
        let blocks = height * seen.config.spacing;
        let args = [rival.into(), seen.node.into(), blocks.into(), lost.into(), total.into()];
        if 3 * lost >= total {
            report.add_story_line(story::TWO_FINAL.fill_placeholders(args));
        } else if fork < self.oldest * seen.config.spacing {
            // The votes that prove a validator guilty might have been dropped already.
            report.mark_undecided(SAFETY);
        } else {
            let line = story::TWO_FINAL_FOR_NOTHING.fill_placeholders(args);
            report.add_violation(SAFETY, &[rival, seen.node], line);
        }

        let line = if rival == seen.node {
            sentence!(story::FINALIZES_AGAIN, rival, blocks)
        } else {
            sentence!(story::CONFLICT, rival, seen.node, fork)
        };
        report.add_violation(FINALITY, &[rival, seen.node], line);
    }
}

impl Properties for Validator {
    type Monitors = Monitors;

    const PROPERTIES: &'static [PropertyDescription] = PROPERTIES;

    fn check_after_event(monitors: &mut Monitors, seen: &MonitorContext<Self>, report: &mut PropertyReport) {
        monitors.block_counts.resize(seen.nodes.len(), 0);
        monitors.vote_counts.resize(seen.nodes.len(), 0);
        monitors.last.resize(seen.nodes.len(), Hash::default());
        let slot = &seen.nodes[seen.node.index()];
        if slot.fault > 0 {
            monitors.liars.insert(seen.node, ());
        }
        monitors.learn(seen.node, slot);

        let last = slot.disk.finalized;
        let is_new = std::mem::replace(&mut monitors.last[seen.node.index()], last) != last;
        if is_new && !monitors.liars.contains(&seen.node) && !monitors.finalized.contains(&last) {
            monitors.finalized_at = seen.when.at;
            if let Some((rival, fork)) = monitors.finalize(last, seen.node) {
                monitors.report_conflict(rival, fork, seen, report);
            }
        }
        if seen.is_wipe {
            monitors.durability(seen, report);
        }

        monitors.is_stalled = seen.when.at >= monitors.finalized_at + DEADLINE / 2;
        monitors.behind = monitors.behind.without(seen.node);
        if !monitors.liars.contains(&seen.node) && !is_close(&slot.disk, seen.config) {
            monitors.behind.add(seen.node);
        }

        let mut slashed = slot.disk.head_block().evidence.iter().map(Evidence::culprit);
        if let Some(honest) = slashed.find(|node| !monitors.liars.contains(node)) {
            report.add_violation(HONEST, &[honest], sentence!(story::HONEST_LOSES, honest));
        }
    }

    /// A validator needs its disk to remember how it has voted.
    fn check_assumptions(run: &mut Assumptions, _: &Monitors, slots: &[NodeState<Self>], config: &Config) {
        run.assume_disks_survive(ALL_ROLES);
        let head = slots[0].disk.head_block();
        let stake: u64 = run.faults.byzantine.iter().map(|node| head.deposit(node, config)).sum();
        if 3 * stake >= head.deposits(config) {
            let line = sentence!(story::TOO_MUCH_STAKE, stake, head.deposits(config));
            run.only_for(&[FINALITY, LIVENESS], |run| run.add_broken(line));
        }
        if config.leak {
            run.give_up(&[SAFETY, FINALITY], &[param::leak.key]);
        }
    }

    fn is_property_enabled(property: usize, config: &Config) -> bool {
        property != LIVENESS || CHECKPOINTS_BY_THEN * config.spacing * config.slot <= DEADLINE
    }

    fn do_liveness_assumptions_hold(
        slots: &[NodeState<Self>],
        config: &Config,
        network: &NetworkConfig,
    ) -> bool {
        let head = slots[0].disk.head_block();
        let honest = slots.iter().enumerate().filter(|(_, slot)| slot.fault == 0);
        let stake: u64 = honest.map(|(place, _)| head.deposit(NodeId::from(place), config)).sum();
        // Votes are never resent, so message loss can delay finality by any number of checkpoints.
        network.loss == 0 && network.delay_max < config.slot && 3 * stake >= 2 * head.deposits(config)
    }

    fn waiting_since(_: usize, monitors: &Monitors) -> Option<Micros> {
        Some(monitors.finalized_at)
    }

    fn describe_wait(property: usize, monitors: &Monitors) -> Option<StoryLine> {
        match property {
            LIVENESS if monitors.is_stalled => {
                Some(sentence!(story::NOTHING_FINAL, Value::Time(monitors.finalized_at)))
            }
            LIVENESS => Some(sentence!(story::IS_BEHIND, monitors.behind.iter().next()?)),
            _ => None,
        }
    }

    fn is_liveness_fulfilled(_: usize, slots: &[NodeState<Self>], config: &Config) -> bool {
        let is_slashed = |node: NodeId| slots.iter().any(|slot| slot.disk.evidence.contains(&node));
        let mut honest = slots
            .iter()
            .enumerate()
            .filter(|(place, slot)| slot.fault == 0 && !is_slashed(NodeId::from(*place)));
        honest.all(|(_, slot)| is_close(&slot.disk, config))
    }
}

/// The number of checkpoints by which finality may lag behind the tip. A validator that has missed some votes
/// might have to wait for a proposer to include those votes in a block.
const BEHIND: u64 = 30;

/// Returns whether a validator's finalized checkpoint is close to the tip of its chain.
fn is_close(disk: &Disk, config: &Config) -> bool {
    disk.finalized_height > 0 && disk.height() / config.spacing <= disk.finalized_height + BEHIND
}
