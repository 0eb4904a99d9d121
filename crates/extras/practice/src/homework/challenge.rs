//! A lab's challenge as a task of a homework.

use super::address::HomeworkError;
use crate::Claim;
use crate::plan::{self, POINTS};
use crate::replay::{RunError, replay};
use netsplit_catalogue::{labs, route};
use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::{Scenario, ScenarioError, preset};
use netsplit_kit::lab::Challenge;
use std::fmt;

pub const CHALLENGES_MAX: usize = 20;
const DEFAULT_POINTS: u32 = 6;

/// One challenge of a homework, written `LAB/ID` or `LAB/ID:POINTS`.
#[derive(Clone, Copy)]
pub struct ChallengeItem {
    pub lab: &'static Lab,
    pub challenge: &'static Challenge,
    /// The points for solving the challenge, or `None` for the default.
    pub points: Option<u32>,
}

impl ChallengeItem {
    /// Parses an entry of `challenges=…`. The lab must be loaded.
    pub(super) fn parse(entry: &str) -> Result<Self, HomeworkError> {
        let (name, points) =
            entry.split_once(':').map_or((entry, None), |(name, points)| (name, Some(points)));
        let (lab, id) = name.split_once('/').ok_or_else(|| HomeworkError::Syntax(plan::excerpt(entry)))?;
        let refuse = |why: ScenarioError| HomeworkError::Challenge(plan::excerpt(name), why.to_string());
        // Looking at the cards first keeps out playground programs, which `labs::find` would run.
        let card = labs::cards().find(|card| card.id == labs::id_for(lab));
        let lab = card.and_then(|card| labs::find(card.id)).ok_or_else(|| {
            let known = crate::address::joined(labs::cards().map(|card| card.id)).replace(',', ", ");
            refuse(ScenarioError::NoLab(plan::excerpt(lab), known))
        })?;
        preset::from_challenge(lab, id).map_err(refuse)?;
        let challenge = lab.challenge(id).expect("the challenge has just been opened");
        let points = points.map(|points| plan::parse_number("points", points, POINTS)).transpose()?;
        Ok(ChallengeItem { lab, challenge, points })
    }

    /// Returns `LAB/ID`.
    pub fn id(&self) -> String {
        format!("{}/{}", self.lab.about.id, self.challenge.id)
    }

    /// Returns the points for solving the challenge.
    pub fn worth(&self) -> u32 {
        self.points.unwrap_or(DEFAULT_POINTS)
    }

    pub fn address(&self) -> String {
        route::address(&self.start())
    }

    pub(super) fn start(&self) -> Scenario {
        preset::from_challenge(self.lab, self.challenge.id).expect("the challenge belongs to the lab")
    }

    /// Replays the run in a link, and returns the number of actions with which it solves the challenge.
    ///
    /// # Errors
    /// Fails if the link holds no run of this challenge, or if the run doesn't reach the goal within its limits.
    pub fn check(&self, link: &str) -> Result<usize, RunError> {
        let Claim::Unsafe(payload) = Claim::from_link(link).map_err(RunError::NoRun)? else {
            return Err(RunError::Missed);
        };
        replay(&self.start(), self.challenge, &payload)
    }
}

impl fmt::Display for ChallengeItem {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        out.write_str(&self.id())?;
        self.points.map_or(Ok(()), |points| write!(out, ":{points}"))
    }
}

impl fmt::Debug for ChallengeItem {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        fmt::Display::fmt(self, out)
    }
}

impl PartialEq for ChallengeItem {
    fn eq(&self, other: &Self) -> bool {
        (self.id(), self.points) == (other.id(), other.points)
    }
}
