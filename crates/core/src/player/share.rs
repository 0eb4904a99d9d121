//! From a player to a scenario and back: what links and files carry.

use super::{Branch, Player, Setup, pace};
use crate::labs::Settings;
use crate::scenario::{EVENTS_MAX, Scenario, ScenarioError};
use netsplit_sim::{Input, Micros, PropertyStatus, Verdict, When};

/// A recording is played from this many seconds of watching before the instant that it is about.
const LEAD_IN: f64 = 8.0;

impl Branch {
    /// What it is made of, from its start.
    pub(super) fn scenario(&self) -> Scenario {
        Scenario {
            lab: self.setup.lab.about.id.to_owned(),
            settings: self.setup.settings.clone(),
            seed: self.setup.seed,
            scene: self.setup.scene.map(str::to_owned),
            inputs: self.inputs.clone(),
            caption: self.setup.caption.clone(),
            goal: self.setup.goal.clone(),
            ..Scenario::default()
        }
    }
}

impl Player {
    /// The scenario of the branch on the screen, at the instant shown or about to be shown.
    pub fn to_scenario(&self) -> Scenario {
        let digest =
            self.catch_up.as_ref().map_or_else(|| Some(self.digest() as u32), |catch_up| catch_up.digest);
        Scenario { shown: self.destination(), digest, ..self.current_branch().scenario() }
    }

    /// The settings in force at the instant shown.
    pub fn settings(&self) -> Settings {
        self.current_branch().scenario().settings_at(self.current_instant())
    }

    /// The branch on the screen and another one, both at the instant at which they part: from the start, if they have
    /// nothing in common.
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
        let (early, late) = (a.min(b), a.max(b));
        if early == late {
            return Some(When { at: u64::MAX, events: u64::MAX });
        }
        // A branch leaves one that was there before it.
        let (parent, when) = self.branches[late].parent?;
        self.fork_point(early, parent).map(|before| before.min(when))
    }

    /// Plays a recorded run beside those there are, under a name. It opens shortly before the instant that the scenario
    /// shows, but not before `earliest`. It is recorded up to that instant, so that what is coming stands on the scrubber.
    ///
    /// # Errors
    /// When the scenario does not fit its lab; then nothing has changed.
    pub fn play_scenario_as_new_branch(
        &mut self,
        scenario: &Scenario,
        name: String,
        earliest: When,
    ) -> Result<(), ScenarioError> {
        let setup = Setup { scene: None, ..Setup::from_scenario(scenario.check()?, scenario) };
        self.add_run(setup, scenario.inputs.clone())?;
        // A search from a moment begins with a new seed, and the inputs before that were already there.
        let first = scenario.inputs.iter().rposition(|timed| matches!(timed.input, Input::Reseed(_)));
        self.mark_as_injected(&scenario.inputs[first.unwrap_or(0)..]);
        self.branches[self.active].name = name;
        self.seek(scenario.shown);
        self.after_catching_up(earliest, move |player| player.rewind_to_lead_in(earliest));
        self.set_playing(true);
        Ok(())
    }

    /// A program's liveness property that is overdue at the instant shown, unless a safety property has been violated.
    pub fn missed_deadline(&self) -> Option<Verdict> {
        self.lab().program().filter(|_| self.world().violation_count() == 0)?;
        self.world().verdicts().into_iter().find(|verdict| verdict.standing == PropertyStatus::Violated)
    }

    fn rewind_to_lead_in(&mut self, earliest: When) {
        // No event marks a missed deadline, and its causes lie seconds before it.
        if self.missed_deadline().is_some() {
            let here = self.current_instant();
            self.branches[self.active].violations.push(here);
            return self.seek(earliest);
        }
        let frames: Vec<f64> =
            pace::frames(self.trace(), self.world(), earliest.at, self.current_instant().at).collect();
        let opens = frames.into_iter().nth_back((LEAD_IN / pace::FRAME) as usize);
        self.seek(opens.map_or(earliest, |time| When::after_all_events_at(time as Micros)));
    }

    /// A player of a scenario, at its instant; and whether it is played here as it was recorded. If it has to catch up
    /// first, its arrival tells that.
    ///
    /// # Errors
    /// When the scenario does not fit its lab.
    pub fn from_scenario(scenario: &Scenario) -> Result<(Self, bool), ScenarioError> {
        let lab = scenario.check()?;
        let setup = Setup::from_scenario(lab, scenario);
        let begins = || setup.initial_playhead_position(&scenario.inputs);
        let shown = if scenario.shown == When::default() { begins() } else { scenario.shown };
        // One that says a time alone could be made to say a time that is never reached.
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
