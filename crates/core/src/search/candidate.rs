//! A candidate run for the search, made up of its starting point and timed inputs, and any violation that it
//! causes.

use crate::labs::{Lab, Settings};
use crate::scenario::{Scenario, link};
use netsplit_sim::{
    FormattedMs, Input, Micros, PropertyKind, PropertyStatus, RunOutcome, Sim, TimedInput, Verdict, When,
};
use netsplit_text::{t, tr};
use std::rc::Rc;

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
    /// The state of the simulation at this moment.
    pub world: Rc<dyn Sim>,
    /// The inputs applied before this moment.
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
}

/// The result of a trial.
pub struct Outcome {
    /// The final state of the simulation. If there is a violation, the simulation stops there.
    pub world: Box<dyn Sim>,
    /// The violation found, if any.
    pub broken: Option<Broken>,
    /// The number of events processed during the trial.
    pub events: u64,
    /// The instant at which each input was applied. Inputs that the trial never reached have no entry.
    pub applied: Vec<When>,
    /// Whether simulated time stopped advancing. If so, the trial reveals nothing about the rest of its
    /// schedule.
    pub stuck: bool,
}

/// A property violation found by a trial.
#[derive(Clone, Debug)]
pub struct Broken {
    /// The property's name.
    pub property: &'static str,
    /// A one-sentence description of the violation.
    pub text: String,
    /// Whether a safety property was violated. If false, a liveness property missed its deadline.
    pub is_safety: bool,
}

impl SearchBase {
    /// Creates the base for trials in `lab`, beginning at `moment` or at the start of a run.
    pub fn new(lab: &'static Lab, world: &dyn Sim, moment: Option<Moment>) -> Self {
        let wait = |kind: PropertyKind| match kind {
            PropertyKind::Eventually(within) => within + 1,
            PropertyKind::Safety => 0,
        };
        let waits = world.verdicts().into_iter().map(|verdict| wait(verdict.property.kind));
        SearchBase { lab, moment, calm: waits.max().unwrap_or(0) }
    }

    /// Returns the simulated time at which trials begin, in µs.
    pub fn start_time(&self) -> Micros {
        self.moment.as_ref().map_or(0, |moment| moment.world.when().at)
    }

    /// Returns a trial's initial world, or `None` if its settings are invalid.
    pub fn world(&self, trial: &Candidate) -> Option<Box<dyn Sim>> {
        let Some(moment) = &self.moment else {
            return self.lab.build(&trial.settings, trial.seed).ok();
        };
        let mut world = moment.world.fork();
        world.apply_input(&Input::Reseed(trial.seed), None).ok()?;
        Some(world)
    }

    /// Runs a trial for `length` µs plus the calm period, stopping at the first violation. Returns `None` if
    /// the trial's settings or inputs are invalid.
    pub fn play(&self, trial: &Candidate, length: Micros) -> Option<Outcome> {
        let mut world = self.world(trial)?;
        let (begin, known, before) = (self.start_time(), world.violation_count(), world.when().events);
        let mut applied = Vec::new();
        for (at, input) in trial.inputs.iter().take_while(|(at, _)| *at <= length) {
            let stop = world.run(When::after_all_events_at(begin + at), None);
            if stop == RunOutcome::Stuck || world.violation_count() > known {
                break;
            }
            applied.push(world.when());
            world.apply_input(input, None).ok()?;
        }
        if world.violation_count() == known {
            world.run(When::after_all_events_at(begin + length + self.calm), None);
        }
        let events = world.when().events - before;
        let stuck = world.is_stuck() && world.violation_count() == known;
        let broken = if stuck { None } else { self.broken(&*world, known) };
        Some(Outcome { world, broken, events, applied, stuck })
    }

    /// Returns the newest safety violation if there are more than `known`, or else any overdue liveness
    /// property.
    fn broken(&self, world: &dyn Sim, known: usize) -> Option<Broken> {
        if world.violation_count() > known {
            let of = |verdict: Verdict| Some((verdict.property.label.id(), verdict.violation?));
            let newest = world.verdicts().into_iter().filter_map(of).max_by_key(|(_, found)| found.when)?;
            let (property, found) = newest;
            return Some(Broken {
                property,
                text: found.line.plain_text(world.node_names()),
                is_safety: true,
            });
        }
        if self.calm == 0 {
            return None;
        }
        let overdue =
            |verdict: &Verdict| verdict.standing == PropertyStatus::Violated && verdict.violation.is_none();
        let Verdict { property, awaited, .. } = world.verdicts().into_iter().find(overdue)?;
        // `calm` ends a microsecond after the deadline.
        let time = FormattedMs(self.calm - 1);
        let text = match awaited.map(|line| line.plain_text(world.node_names())) {
            Some(missing) => t!("It's still false {time} after the last fault. {missing}", time, missing)
                .trim_end()
                .to_owned(),
            None => t!(
                "{time} after the last fault ended, this still isn't true: {about}",
                time,
                about = tr(property.about)
            ),
        };
        Some(Broken { property: property.label.id(), text, is_safety: false })
    }

    /// Returns the link payload for a scenario that replays a trial and opens at its end.
    pub fn link(&self, trial: &Candidate, outcome: &Outcome) -> String {
        let (begin, shown) = (self.start_time(), outcome.world.when());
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
            digest: Some(outcome.world.digest() as u32),
            ..Scenario::default()
        };
        if let Some(moment) = &self.moment {
            (scenario.seed, scenario.scene) = (moment.seed, moment.scene.clone());
            scenario.inputs.clone_from(&moment.inputs);
            let reseed = TimedInput { when: moment.world.when(), input: Input::Reseed(trial.seed) };
            scenario.inputs.push(reseed);
        }
        scenario.inputs.extend(inputs);
        link::encode(&scenario)
    }
}
