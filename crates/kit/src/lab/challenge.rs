//! Challenges: goals for the user to achieve by hand.

use super::Script;
use netsplit_sim::{MS, Micros};
use serde::{Deserialize, Serialize};

/// The time allowed between the last action and reaching the goal, in simulated µs. Every challenge can be
/// solved within this limit, so an attempt that takes longer has failed.
pub const GOAL_TIMEOUT: Micros = 2_000 * MS;

/// The condition that completes a challenge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Aim<Name> {
    /// The named property is violated.
    Violate(Name),
    /// A line of the story marks the named milestone.
    Reach(Name),
}

impl<Name> Aim<Name> {
    pub fn name(&self) -> &Name {
        match self {
            Aim::Violate(name) | Aim::Reach(name) => name,
        }
    }

    pub fn map<Other>(&self, by: impl FnOnce(&Name) -> Other) -> Aim<Other> {
        match self {
            Aim::Violate(name) => Aim::Violate(by(name)),
            Aim::Reach(name) => Aim::Reach(by(name)),
        }
    }
}

/// What the reader is allowed to do in a challenge, as it was written. Each list has spaces between its words.
#[derive(Clone, Copy, Debug)]
pub struct WrittenLimits {
    /// The kinds of action. If there are none, any kind is allowed.
    pub allowed: &'static str,
    /// The keys of the settings that can be changed.
    pub adjustable: &'static str,
    /// The nodes that no fault is allowed to strike.
    pub spared: &'static str,
    /// The most nodes that the reader can act on.
    pub victims: Option<u16>,
}

/// A goal for the user to achieve in as few actions as possible.
#[derive(Debug)]
pub struct Challenge {
    /// The id used in links, such as `two-leaders`. It must differ from the ids of the lab's scenes.
    pub id: &'static str,
    /// The display title, such as `Two leaders at once`.
    pub title: &'static str,
    /// Instructions for the learner, in a sentence or two.
    pub caption: &'static str,
    pub seed: u64,
    /// The setup. The challenge starts after its last action.
    pub script: Script,
    /// The condition that completes the challenge.
    pub aim: Aim<&'static str>,
    pub limits: WrittenLimits,
    /// The number of actions in `solution`.
    pub par: u16,
    /// The shortest known solution.
    pub solution: Script,
}
