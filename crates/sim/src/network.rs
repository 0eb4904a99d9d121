//! The network: delays, loss, duplication, cuts. What becomes of a message is decided when it is sent, from draws
//! that only its name and the seed determine.

use super::ids::{Micros, NodeId, NodeSet};
use super::param::Unit;
use super::rng::{DelayDistribution, Probability};
use netsplit_text::t;
use serde::{Deserialize, Serialize};

crate::config! {
    /// The dials that every lab's network has.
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
}

impl NetworkConfig {
    /// Whether this setting belongs to the network and not to a protocol.
    pub fn has_setting(key: &str) -> bool {
        <Self as super::Config>::params().iter().any(|param| param.key == key)
    }
}

/// What kind of channel a protocol's links are.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum LinkKind {
    /// Messages are independent and can be lost, duplicated or reordered.
    Datagram,
    /// In order, nothing lost silently; a cut or crash tells both ends that they are disconnected. A cut in one
    /// direction breaks the connection in both.
    Stream,
}

/// Overrides the delay of the messages it matches. The first rule that matches decides.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct DelayRule {
    /// Senders; none named = all.
    pub from: NodeSet,
    /// Receivers; none named = all.
    pub to: NodeSet,
    /// Message kind; none = all.
    pub kind: Option<String>,
    /// The delay instead.
    pub delay: DelayDistribution,
}

impl DelayRule {
    /// The delay of all messages of a kind.
    pub fn for_message_kind(kind: &str, delay: DelayDistribution) -> Self {
        DelayRule { from: NodeSet::default(), to: NodeSet::default(), kind: Some(kind.to_owned()), delay }
    }

    fn matches(&self, from: NodeId, to: NodeId, kind: &str) -> bool {
        let on = |set: &NodeSet, node| set.is_empty() || set.contains(node);
        on(&self.from, from) && on(&self.to, to) && self.kind.as_deref().is_none_or(|k| k == kind)
    }
}

/// A cut's number: the first is 1.
pub type CutId = u32;

/// A cut: messages do not pass between its sides.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Cut {
    /// Its number in this run.
    pub id: CutId,
    /// The groups that it separates.
    pub sides: Vec<NodeSet>,
    /// Whether only what leaves the first side is cut.
    pub one_way: bool,
}

impl Cut {
    /// Whether a message from `from` to `to` is stopped.
    pub fn blocks(&self, from: NodeId, to: NodeId) -> bool {
        let side = |node| self.sides.iter().position(|side| side.contains(node));
        match (side(from), side(to)) {
            (Some(a), Some(b)) => a != b && (!self.one_way || a == 0),
            _ => false,
        }
    }
}

/// In hundredths of a per cent, as the setting has it.
const TOTAL_LOSS: u64 = 10_000;

/// Missing a deadline means something only if it leaves time for this many messages, one after another.
const DELAYS_PER_DEADLINE: u64 = 25;

/// The network's state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Network {
    /// The dials.
    pub config: NetworkConfig,
    /// Delay rules, first match first.
    pub rules: Vec<DelayRule>,
    /// The lab's own delay rules, which come after those. They follow from its settings, so they are no part of the
    /// digest.
    #[serde(skip)]
    pub usual: Vec<DelayRule>,
    /// The cuts in force.
    pub cuts: Vec<Cut>,
    /// How many cuts were ever made.
    pub cuts_made: CutId,
    /// Whether messages are held until delivered by hand.
    pub held: bool,
}

impl Network {
    /// Whether a cut stops messages from `from` to `to`.
    pub fn blocks(&self, from: NodeId, to: NodeId) -> bool {
        self.cuts.iter().any(|cut| cut.blocks(from, to))
    }

    /// Whether some nodes can't reach each other at all.
    pub(crate) fn is_partitioned(&self) -> bool {
        !self.cuts.is_empty() || self.config.loss == TOTAL_LOSS
    }

    /// Whether so many messages are lost or slow that even a correct protocol might miss this deadline (µs).
    pub(crate) fn is_too_poor_for(&self, deadline: Micros) -> bool {
        let medians = self.rules.iter().map(|rule| rule.delay.sample(u64::MAX / 2));
        let delay = medians.fold(self.config.delay_max, Micros::max);
        self.config.loss >= TOTAL_LOSS / 2 || delay.saturating_mul(DELAYS_PER_DEADLINE) > deadline
    }

    /// The delay that `draw` stands for on this link, µs.
    pub fn sample_delay(&self, from: NodeId, to: NodeId, kind: &str, draw: u64) -> Micros {
        let rule = self.rules.iter().chain(&self.usual).find(|rule| rule.matches(from, to, kind));
        let dial = DelayDistribution::Uniform { min: self.config.delay_min, max: self.config.delay_max };
        rule.map_or(dial, |rule| rule.delay).sample(draw)
    }

    /// The chance that a message is lost.
    pub fn loss_chance(&self) -> Probability {
        Probability(self.config.loss as u32 * 100)
    }

    /// The probability that a message is duplicated.
    pub fn duplication_chance(&self) -> Probability {
        Probability(self.config.duplicate as u32 * 100)
    }
}
