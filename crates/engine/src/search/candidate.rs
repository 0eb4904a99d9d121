//! A candidate run for the search, made up of its starting point and timed inputs, and any violation that it
//! causes.

use crate::lab::{Lab, SearchMethod, Settings};
use crate::scenario::{RunCheck, Scenario, payload};
use netsplit_sim::{
    FormattedMs, Input, Micros, PropertyKind, PropertyStatus, RunOutcome, Sim, TimedInput, Verdict, When,
};
use netsplit_text::{Label, t, tr};
use std::rc::Rc;

/// How many more calm periods a program's clients get to finish their commands.
const BACKLOG_PERIODS_MAX: u32 = 25;

/// The state shared by all trials in a search.
#[derive(Clone)]
pub struct SearchBase {
    pub lab: &'static Lab,
    /// The moment at which trials begin, or `None` if they begin at the start of a run.
    pub moment: Option<Moment>,
    /// How long a trial keeps running after all faults have healed, in µs.
    pub calm: Micros,
}

/// A snapshot of a run from which trials begin.
#[derive(Clone)]
pub struct Moment {
    pub world: Rc<dyn Sim>,
    pub inputs: Vec<TimedInput>,
    /// The seed of the original run.
    pub seed: u64,
    /// The scene that the original run started from.
    pub scene: Option<String>,
}

/// A run for the search to try.
#[derive(Clone, Debug, PartialEq)]
pub struct Candidate {
    /// The settings that differ from the lab's defaults.
    pub settings: Settings,
    /// The run's seed. If the trial begins at a snapshot, the simulation is reseeded with this value.
    pub seed: u64,
    /// The inputs to apply, each with its time in µs since the start of the trial.
    pub inputs: Vec<(Micros, Input)>,
    /// How long faults last, in µs. The calm period follows.
    pub length: Micros,
}

pub struct Trial {
    pub world: Box<dyn Sim>,
    start_time: Micros,
    violations_before: usize,
    /// The number of events that don't count as this trial's work.
    events_before: u64,
    applied: Vec<When>,
}

impl Clone for Trial {
    fn clone(&self) -> Self {
        Trial { world: self.world.fork(), applied: self.applied.clone(), ..*self }
    }
}

impl Trial {
    /// Runs until `at` µs after the trial's start. Returns `false` if a property is violated or the run is stuck.
    pub fn run_until(&mut self, at: Micros) -> bool {
        if self.world.violation_count() > self.violations_before {
            return false;
        }
        let stop = self.world.run(When::after_all_events_at(self.start_time + at), None);
        stop != RunOutcome::Stuck && self.world.violation_count() == self.violations_before
    }

    /// Applies an input now, and returns whether it was valid.
    pub fn apply(&mut self, input: &Input) -> bool {
        let when = self.world.when();
        let is_valid = self.world.apply_input(input, None).is_ok();
        self.applied.extend(is_valid.then_some(when));
        is_valid
    }

    /// Leaves the events so far out of the outcome's count, because another trial has counted them.
    pub fn restart_event_count(&mut self) {
        self.events_before = self.world.when().events;
    }
}

pub struct Outcome {
    /// The final state of the simulation. If there is a violation, the simulation stops there.
    pub world: Box<dyn Sim>,
    pub broken: Option<Broken>,
    pub events: u64,
    /// The instant at which each input was applied. Inputs that the trial never reached have no entry.
    pub applied: Vec<When>,
    /// Whether simulated time stopped advancing. If so, the trial reveals nothing about the rest of its
    /// schedule.
    pub stuck: bool,
}

#[derive(Clone, Debug)]
pub struct Broken {
    pub property: &'static str,
    /// The property's name for readers.
    pub name: &'static str,
    /// A one-sentence description of the violation, with the nodes' short names.
    pub text: String,
    /// The same sentence, with the names on the stage.
    pub stage_text: String,
    /// Whether a safety property was violated. If false, a liveness property missed its deadline.
    pub is_safety: bool,
}

impl Broken {
    fn new(world: &dyn Sim, property: Label, is_safety: bool, text: impl Fn(&[String]) -> String) -> Self {
        Broken {
            property: property.id(),
            name: property.text(),
            text: text(world.short_titles()),
            stage_text: text(&world.node_titles()),
            is_safety,
        }
    }
}

impl SearchBase {
    pub fn new(lab: &'static Lab, world: &dyn Sim, moment: Option<Moment>) -> Self {
        let waits = world.verdicts().into_iter().map(|verdict| match verdict.property.kind {
            PropertyKind::Eventually(within) => within + 1,
            PropertyKind::Safety => 0,
        });
        SearchBase { lab, moment, calm: waits.max().unwrap_or(0) }
    }

    pub fn start_time(&self) -> Micros {
        self.moment.as_ref().map_or(0, |moment| moment.world.when().at)
    }

    fn world(&self, candidate: &Candidate) -> Option<Box<dyn Sim>> {
        let Some(moment) = &self.moment else {
            return self.lab.build(&candidate.settings, candidate.seed).ok();
        };
        let mut world = moment.world.fork();
        world.apply_input(&Input::Reseed(candidate.seed), None).ok()?;
        Some(world)
    }

    /// Starts a trial without applying its inputs. Returns `None` if its settings are invalid.
    pub fn begin(&self, candidate: &Candidate) -> Option<Trial> {
        let world = self.world(candidate)?;
        let violations_before = world.violation_count();
        let events_before = world.when().events;
        Some(Trial {
            world,
            start_time: self.start_time(),
            violations_before,
            events_before,
            applied: Vec::new(),
        })
    }

    /// Runs a trial for its length plus the calm period, stopping at the first violation. Returns `None` if
    /// the trial's settings or inputs are invalid.
    pub fn play(&self, candidate: &Candidate) -> Option<Outcome> {
        let mut trial = self.begin(candidate)?;
        for (at, input) in candidate.inputs.iter().take_while(|(at, _)| *at <= candidate.length) {
            if !trial.run_until(*at) {
                break;
            }
            if !trial.apply(input) {
                return None;
            }
        }
        Some(self.finish(trial, candidate.length))
    }

    /// Runs a trial to the end of the calm period that follows `length`, and judges it.
    pub fn finish(&self, mut trial: Trial, length: Micros) -> Outcome {
        trial.run_until(length + self.calm);
        self.judge(trial)
    }

    /// Like [`SearchBase::finish`], but skips most of the calm period if a program has nothing left to wait for.
    pub fn finish_once_settled(&self, mut trial: Trial, length: Micros) -> Outcome {
        trial.run_until(length + self.calm / 4);
        let is_settled = trial.world.verdicts().iter().all(|verdict| verdict.awaited.is_none());
        if is_settled { self.judge(trial) } else { self.finish(trial, length) }
    }

    fn judge(&self, trial: Trial) -> Outcome {
        let Trial { world, violations_before, events_before, applied, .. } = trial;
        let events = world.when().events - events_before;
        let stuck = world.is_stuck() && world.violation_count() == violations_before;
        let broken = if stuck { None } else { self.broken(&*world, violations_before) };
        let broken =
            broken.filter(|broken| broken.is_safety || !self.is_only_busy(&*world, violations_before));
        Outcome { world, broken, events, applied, stuck }
    }

    /// Whether a program has missed a deadline only because its clients are still working through the commands
    /// that the search gave them.
    fn is_only_busy(&self, world: &dyn Sim, violations_before: usize) -> bool {
        if self.lab.capabilities.search != SearchMethod::CommonMistakes {
            return false;
        }
        let mut later = world.fork();
        for _ in 0..BACKLOG_PERIODS_MAX {
            let now = later.when().at;
            let is_recent = |(at, _): &(Micros, _)| at + self.calm / 2 > now;
            let operations = later.client_operations();
            if !operations.iter().any(|operation| operation.ended.as_ref().is_some_and(is_recent)) {
                return false;
            }
            later.run(When::after_all_events_at(now + self.calm), None);
            if self.broken(&*later, violations_before).is_none() {
                return true;
            }
        }
        false
    }

    /// Returns the newest safety violation if there are more than before, or else any overdue liveness
    /// property.
    fn broken(&self, world: &dyn Sim, violations_before: usize) -> Option<Broken> {
        if world.violation_count() > violations_before {
            let verdicts = world.verdicts().into_iter();
            let violations = verdicts.filter_map(|verdict| Some((verdict.property, verdict.violation?)));
            let (property, newest) = violations.max_by_key(|(_, violation)| violation.when)?;
            return Some(Broken::new(world, property.label, true, |names| newest.line.plain_text(names)));
        }
        if self.calm == 0 {
            return None;
        }
        let overdue =
            |verdict: &Verdict| verdict.standing == PropertyStatus::Violated && verdict.violation.is_none();
        let Verdict { property, awaited, .. } = world.verdicts().into_iter().find(overdue)?;
        // `calm` ends a microsecond after the deadline.
        let time = FormattedMs(self.calm - 1);
        let text = |names: &[String]| match awaited.as_ref().map(|line| line.plain_text(names)) {
            Some(missing) => t!("It's still false {time} after the last fault. {missing}", time, missing)
                .trim_end()
                .to_owned(),
            None => t!(
                "{time} after the last fault ended, this still isn't true: {about}",
                time,
                about = tr(property.about)
            ),
        };
        Some(Broken::new(world, property.label, false, text))
    }

    /// Recovers a trial from its [link](Self::link).
    pub fn candidate(&self, link: &str, length: Micros) -> Option<Candidate> {
        let Scenario { settings, mut seed, inputs, .. } =
            payload::decode(link, self.lab.compression()).ok()?;
        let mut inputs = inputs.into_iter();
        if let Some(moment) = &self.moment {
            let Input::Reseed(reseed) = inputs.nth(moment.inputs.len())?.input else { return None };
            seed = reseed;
        }
        let begin = self.start_time();
        let inputs = inputs.map(|timed| (timed.when.at.saturating_sub(begin), timed.input)).collect();
        Some(Candidate { settings, seed, inputs, length })
    }

    /// Returns the link payload for a scenario that replays a trial and opens at its end.
    pub fn link(&self, trial: &Candidate, outcome: &Outcome) -> String {
        let begin = self.start_time();
        let shown = outcome.world.when();
        let timed = |((at, input), applied): (&(Micros, Input), &When)| {
            // An input at the same time as the violation must precede the violating event, so keep its exact
            // instant rather than just its time.
            let when = if applied.at == shown.at { *applied } else { When::after_all_events_at(begin + at) };
            TimedInput { when, input: input.clone() }
        };
        let inputs = trial.inputs.iter().zip(&outcome.applied).map(timed);
        let mut scenario = Scenario {
            lab: self.lab.about.id.to_owned(),
            settings: trial.settings.clone(),
            seed: trial.seed,
            shown,
            run_check: Some(RunCheck::of(&*outcome.world)),
            ..Scenario::default()
        };
        if let Some(moment) = &self.moment {
            scenario.seed = moment.seed;
            scenario.scene.clone_from(&moment.scene);
            scenario.inputs.clone_from(&moment.inputs);
            let reseed = TimedInput { when: moment.world.when(), input: Input::Reseed(trial.seed) };
            scenario.inputs.push(reseed);
        }
        scenario.inputs.extend(inputs);
        payload::encode(&scenario, self.lab.compression())
    }
}
