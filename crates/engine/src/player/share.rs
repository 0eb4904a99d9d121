//! Converts between a player and a scenario. A scenario is the form in which a run is stored in links and
//! files.

use super::{Branch, Player, Setup, pace};
use crate::lab::{Lab, Settings};
use crate::scenario::{EVENTS_MAX, Scenario, ScenarioError, payload};
use netsplit_sim::{Input, Micros, PropertyStatus, Verdict, When};

/// How much of a recording is played before its key moment, in seconds of playback.
const LEAD_IN: f64 = 8.0;

impl Branch {
    /// Returns the scenario that reproduces this branch from the start.
    pub(super) fn scenario(&self) -> Scenario {
        Scenario {
            lab: self.setup.lab.about.id.to_owned(),
            settings: self.setup.settings.clone(),
            seed: self.setup.seed,
            scene: self.setup.scene.map(str::to_owned),
            inputs: self.inputs.iter().filter(|timed| !self.is_unseen_work(timed)).cloned().collect(),
            caption: self.setup.caption.clone(),
            goal: self.setup.goal.clone(),
            ..Scenario::default()
        }
    }
}

impl Player {
    /// Returns the scenario of the current branch, at the instant shown (or the target instant, while
    /// catching up).
    pub fn to_scenario(&self) -> Scenario {
        let here = || self.quick_digest().map(|digest| digest as u32);
        let digest = self.catch_up.as_ref().map_or_else(here, |catch_up| catch_up.digest);
        Scenario { shown: self.destination(), digest, ..self.current_branch().scenario() }
    }

    /// Returns the URL of the instant shown.
    pub fn address(&self) -> String {
        payload::address(&self.to_scenario(), self.lab().compression())
    }

    /// Returns the settings in effect at the instant shown.
    pub fn settings(&self) -> Settings {
        self.current_branch().scenario().settings_at(self.current_instant())
    }

    /// Returns the scenarios of the current branch and of `other`, both positioned where the branches
    /// diverge, or at the start if they share no history.
    pub fn branch_comparison_scenarios(&self, other: usize) -> [Scenario; 2] {
        let part = self.fork_point(self.active, other).unwrap_or_default();
        [self.active, other].map(|branch| Scenario {
            shown: part,
            goal: None,
            ..self.branches[branch].scenario()
        })
    }

    /// The last instant that two branches share.
    fn fork_point(&self, a: usize, b: usize) -> Option<When> {
        let early = a.min(b);
        let late = a.max(b);
        if early == late {
            return Some(When { at: u64::MAX, events: u64::MAX });
        }
        // A branch's parent always has a lower index.
        let (parent, when) = self.branches[late].parent?;
        self.fork_point(early, parent).map(|before| before.min(when))
    }

    /// Adds a recorded run as a new branch called `name`, and plays it. Playback starts shortly before the
    /// scenario's instant, but not before `earliest`. The run is recorded up to that instant, so that
    /// upcoming events appear on the scrubber.
    ///
    /// # Errors
    /// Fails if the scenario is invalid for its lab. The player is then left unchanged.
    pub fn play_scenario_as_new_branch(
        &mut self,
        lab: &'static Lab,
        scenario: &Scenario,
        name: String,
        earliest: When,
    ) -> Result<(), ScenarioError> {
        scenario.check(lab)?;
        let setup = Setup { scene: None, ..Setup::from_scenario(lab, scenario) };
        self.add_run(setup, scenario.inputs.clone())?;
        self.branches[self.active].start_work(scenario.shown.at);
        // A search that starts mid-run begins with a reseed. Earlier inputs belong to the original run.
        let first = scenario.inputs.iter().rposition(|timed| matches!(timed.input, Input::Reseed(_)));
        self.mark_as_injected(&scenario.inputs[first.unwrap_or(0)..]);
        self.branches[self.active].name = name;
        self.seek(scenario.shown);
        self.after_catching_up(earliest, move |player| player.rewind_to_lead_in(earliest));
        self.set_playing(true);
        Ok(())
    }

    /// If the lab runs a user's program, returns a liveness property that is overdue at the instant shown, if
    /// any. Returns `None` if a safety property has been violated.
    pub fn missed_deadline(&self) -> Option<Verdict> {
        self.lab().program().filter(|_| self.world().violation_count() == 0)?;
        self.world().verdicts().into_iter().find(|verdict| verdict.standing == PropertyStatus::Violated)
    }

    /// Returns whether the playhead is exactly at a violation, or a program has missed a deadline.
    pub fn is_at_violation(&self) -> bool {
        self.current_branch().violations.contains(&self.current_instant()) || self.missed_deadline().is_some()
    }

    fn rewind_to_lead_in(&mut self, earliest: When) {
        // A missed deadline has no event of its own, and its causes lie several seconds earlier.
        if self.missed_deadline().is_some() {
            let here = self.current_instant();
            self.branches[self.active].violations.push(here);
            return self.seek(earliest);
        }
        // A module's failure is a story with long gaps, which its pace skips.
        if self.lab().module().is_some() {
            return self.seek(earliest);
        }
        let frames: Vec<f64> =
            pace::frames(self.trace(), self.world(), earliest.at, self.current_instant().at).collect();
        let opens = frames.into_iter().nth_back((LEAD_IN / pace::FRAME) as usize);
        self.seek(opens.map_or(earliest, |time| When::after_all_events_at(time as Micros)));
    }

    /// Creates a player positioned at the scenario's instant. Also returns whether the replay matches the
    /// recording. If the player has to catch up first, any mismatch is reported when it finishes instead.
    ///
    /// # Errors
    /// Fails if the scenario is invalid for its lab.
    pub fn from_scenario(lab: &'static Lab, scenario: &Scenario) -> Result<(Self, bool), ScenarioError> {
        scenario.check(lab)?;
        let setup = Setup::from_scenario(lab, scenario);
        let begins = || setup.initial_playhead_position(&scenario.inputs);
        let shown = if scenario.shown == When::default() { begins() } else { scenario.shown };
        // Cap the event count, because a link might give only a time, and the run might never reach that
        // time.
        let shown = When { events: shown.events.min(EVENTS_MAX), ..shown };
        let mut player = Player::from_recording(setup, scenario.inputs.clone(), shown)?;
        if let Some(catch_up) = &mut player.catch_up {
            catch_up.digest = scenario.digest;
            return Ok((player, true));
        }
        let faithful = scenario.digest.is_none_or(|digest| digest == player.digest() as u32);
        Ok((player, faithful))
    }
}
