//! The simulated network: delays, loss, duplication and cuts. A message's fate is decided at send time, by
//! random draws that depend only on the message's id and the seed.

use super::ids::{Micros, NodeId, NodeSet};
use super::live::{SLOW_DELAY, default_delay_max};
use super::param::Unit;
use super::rng::{DelayDistribution, Probability};
use netsplit_text::t;
use serde::{Deserialize, Serialize};

crate::config! {
    /// The network settings that every lab has.
    pub struct NetworkConfig {
        delay_min: u64 = 10_000, 0..=60_000_000, Unit::Ms, live, "Minimum delay",
            "The shortest time that a message takes to arrive.";
        delay_max: u64 = 20_000, 0..=60_000_000, Unit::Ms, live, "Maximum delay",
            "The longest time that a message takes to arrive. Each delay is chosen at random between the \
             minimum and the maximum.";
        loss: u64 = 0, 0..=10_000, Unit::Percent, live, "Loss",
            "Share of messages that the network loses.";
        duplicate: u64 = 0, 0..=10_000, Unit::Percent, live, "Duplication",
            "Share of messages that the network duplicates. Each copy arrives with its own delay.";
    }
    conflict |network| (network.delay_min > network.delay_max).then(||
        t!("the minimum delay must not be greater than the maximum delay").to_owned());
    pub mod network_param;
}

impl NetworkConfig {
    /// Whether `key` names a network setting rather than a protocol setting.
    pub fn has_setting(key: &str) -> bool {
        <Self as super::Config>::params().iter().any(|param| param.key == key)
    }
}

/// Returns by how much a lab's timeouts must grow to keep their proportion to `delay`. They don't grow for ever,
/// because a delay that people notice is a fault.
pub fn timeout_factor(delay: Micros) -> u64 {
    delay.min(SLOW_DELAY).div_ceil(default_delay_max()).max(1)
}

/// The kind of channel that connects a protocol's nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum LinkKind {
    /// Messages are independent and can be lost, duplicated or reordered.
    Datagram,
    /// Messages arrive in order and are never lost silently: a cut or a crash is reported to both ends as a
    /// disconnect. A one-way cut breaks the connection in both directions.
    Stream,
    /// Like `Stream`, but only a crash is reported, and only to the nodes that can reach the crashed one. A partition
    /// loses messages silently, so the protocol has to repeat them, as TCP would.
    QuietStream,
    /// Reliable FIFO channels, as textbooks assume them. Each message arrives once and in order, unless its
    /// receiver is down. During a partition, messages wait.
    Fifo,
}

/// Overrides the delay of matching messages. The first matching rule wins.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct DelayRule {
    /// The senders to match. An empty set matches every sender.
    pub from: NodeSet,
    /// The receivers to match. An empty set matches every receiver.
    pub to: NodeSet,
    /// The message kind to match. `None` matches every kind.
    pub kind: Option<String>,
    pub delay: DelayDistribution,
}

impl DelayRule {
    pub fn for_message_kind(kind: &str, delay: DelayDistribution) -> Self {
        DelayRule { from: NodeSet::default(), to: NodeSet::default(), kind: Some(kind.to_owned()), delay }
    }

    /// Returns the typical delay, in µs.
    pub fn median(&self) -> Micros {
        self.delay.sample(u64::MAX / 2)
    }

    /// Returns a delay that about one message in a thousand exceeds. A long tail can lie at either end of the draws.
    pub fn longest_likely(&self) -> Micros {
        let rare_draw = u64::MAX / 1_000;
        self.delay.sample(rare_draw).max(self.delay.sample(u64::MAX - rare_draw))
    }

    /// Whether some message could match both rules.
    pub(crate) fn overlaps(&self, other: &DelayRule) -> bool {
        let meet =
            |a: &NodeSet, b: &NodeSet| a.is_empty() || b.is_empty() || a.iter().any(|node| b.contains(node));
        let share_kind = self.kind.is_none() || other.kind.is_none() || self.kind == other.kind;
        share_kind && meet(&self.from, &other.from) && meet(&self.to, &other.to)
    }

    fn matches(&self, from: NodeId, to: NodeId, kind: &str) -> bool {
        let on = |set: &NodeSet, node| set.is_empty() || set.contains(node);
        on(&self.from, from) && on(&self.to, to) && self.kind.as_deref().is_none_or(|k| k == kind)
    }
}

/// Identifies a cut. Cuts are numbered from 1.
pub type CutId = u32;

/// A network partition, which blocks messages between its sides.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Cut {
    pub id: CutId,
    /// The groups of nodes that are separated from each other.
    pub sides: Vec<NodeSet>,
    /// Whether only messages leaving the first side are blocked.
    pub one_way: bool,
}

impl Cut {
    pub fn blocks(&self, from: NodeId, to: NodeId) -> bool {
        let side = |node| self.sides.iter().position(|side| side.contains(node));
        match (side(from), side(to)) {
            (Some(a), Some(b)) => a != b && (!self.one_way || a == 0),
            _ => false,
        }
    }
}

/// A loss rate of 100%, in the setting's unit of hundredths of a per cent.
pub(crate) const TOTAL_LOSS: u64 = 10_000;

/// A missed deadline only counts if the time allowed was at least this many message delays.
const DELAYS_PER_DEADLINE: u64 = 25;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Network {
    pub config: NetworkConfig,
    /// The delay rules added during the run. The first match wins.
    pub rules: Vec<DelayRule>,
    /// The rules that only give the [distance](crate::Site::is_distance) between sites, newest first. They are tried
    /// after `rules`. They are no faults, so clearing the rules leaves them in force.
    #[serde(skip)]
    pub distances: Vec<DelayRule>,
    /// The lab's own delay rules, tried last. They are derived from the settings, so they are left
    /// out of the digest.
    #[serde(skip)]
    pub usual: Vec<DelayRule>,
    /// The active cuts.
    pub cuts: Vec<Cut>,
    /// The number of cuts made so far, including healed ones.
    pub cuts_made: CutId,
    /// Whether messages are held until delivered by hand.
    pub held: bool,
}

impl Network {
    /// Whether any cut blocks messages from `from` to `to`.
    pub fn blocks(&self, from: NodeId, to: NodeId) -> bool {
        self.cuts.iter().any(|cut| cut.blocks(from, to))
    }

    /// Groups the nodes that are on the same side of every cut. Returns nothing if there is no cut.
    pub fn sides(&self, node_count: usize) -> Vec<NodeSet> {
        let mut groups: Vec<(Vec<Option<usize>>, NodeSet)> = Vec::new();
        for node in (0..node_count).map(NodeId::from).filter(|_| !self.cuts.is_empty()) {
            let side_of = |cut: &Cut| cut.sides.iter().position(|side| side.contains(node));
            let place: Vec<_> = self.cuts.iter().map(side_of).collect();
            match groups.iter_mut().find(|(known, _)| *known == place) {
                Some((_, group)) => group.insert(node),
                None => groups.push((place, vec![node].into())),
            }
        }
        groups.into_iter().map(|(_, group)| group).collect()
    }

    /// Returns the added rules up to the first that matches every message, which hides the later ones.
    pub(crate) fn effective_rules(&self) -> &[DelayRule] {
        let matches_all =
            |rule: &DelayRule| rule.from.is_empty() && rule.to.is_empty() && rule.kind.is_none();
        self.rules.iter().position(matches_all).map_or(&self.rules[..], |last| &self.rules[..=last])
    }

    /// Whether some nodes can't reach each other at all.
    pub(crate) fn is_partitioned(&self) -> bool {
        !self.cuts.is_empty() || self.config.loss == TOTAL_LOSS
    }

    /// Whether the network is so lossy or slow that even a correct protocol might miss `deadline` (in µs).
    pub(crate) fn is_too_poor_for(&self, deadline: Micros) -> bool {
        let medians = self.rules.iter().chain(&self.distances).map(DelayRule::median);
        let delay = medians.fold(self.config.delay_max, Micros::max);
        self.config.loss >= TOTAL_LOSS / 2 || delay.saturating_mul(DELAYS_PER_DEADLINE) > deadline
    }

    /// Maps the random `draw` to a delay on this link, in µs.
    pub fn sample_delay(&self, from: NodeId, to: NodeId, kind: &str, draw: u64) -> Micros {
        let all = [&self.rules, &self.distances, &self.usual];
        let rule = all.into_iter().find_map(|rules| rules.iter().find(|rule| rule.matches(from, to, kind)));
        let dial = DelayDistribution::Uniform { min: self.config.delay_min, max: self.config.delay_max };
        rule.map_or(dial, |rule| rule.delay).sample(draw)
    }

    pub fn loss_chance(&self) -> Probability {
        Probability(self.config.loss as u32 * 100)
    }

    pub fn duplication_chance(&self) -> Probability {
        Probability(self.config.duplicate as u32 * 100)
    }
}
