//! The search for a violation: one random schedule after another, each on a run of its own.
//!
//! Run number `n` of a question is a pure function of both, so a search can be spread over any number of workers:
//! the answer is the failing run with the lowest number. If that one only stalls, the [shrinker](super::shrink) looks a little further.

use super::candidate::{Candidate, Moment, Outcome, SearchBase};
use super::schedule::Plan;
use crate::labs::{Lab, Settings};
use crate::scenario::link::{self, LinkError};
use crate::scenario::route;
use crate::scenario::{Scenario, ScenarioError};
use netsplit_kit::lab::{Faults, Prologue};
use netsplit_sim::{Micros, NodeId, Probability, RandomStream, Sim};
use serde::{Deserialize, Serialize};
use std::ops::Range;
use std::rc::Rc;

/// The seeds of the runs of two searches are so far apart.
const SEARCHES_APART: u64 = 1_000_000_000;

/// The same for a program, whose searches are much shorter.
const PROGRAM_SEARCHES_APART: u64 = 10_000;

/// How many runs after a liveness violation are tried for a safety violation.
const RUNS_FOR_SAFETY: u64 = 300;

/// What is to be searched. Plain data, which workers are sent.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchQuestion {
    /// The run, as the payload of a link: lab, settings, what was done, the instant shown.
    pub run: String,
    /// Whether to go on from the moment shown; otherwise from the start, with the run's settings alone.
    pub from_shown: bool,
    /// Whether to draw faults of all kinds; otherwise those that the lab's properties tolerate.
    pub any_fault: bool,
    /// The seed of the search: the same one finds the same thing.
    pub seed: u64,
}

/// Why a question cannot be searched.
#[derive(Debug, PartialEq, thiserror::Error)]
pub enum SearchError {
    /// Its run cannot be read.
    #[error(transparent)]
    Link(#[from] LinkError),
    /// Its run cannot be.
    #[error(transparent)]
    Scenario(#[from] ScenarioError),
}

/// A search.
#[derive(Clone)]
pub struct Search {
    ground: SearchBase,
    /// What runs are drawn from, and the settings they begin with: they take these in turn.
    casts: Vec<(Plan, Settings)>,
    /// The settings that the question came with.
    given: Settings,
    assumed: Settings,
    openings: Vec<Prologue>,
    lacks_a_rule: bool,
    seed: u64,
}

/// What came of one run.
#[derive(Debug)]
pub struct Attempt {
    /// How many events it had.
    pub events: u64,
    /// What it violates, if it does.
    pub failure: Option<Failure>,
    /// Whether it got stuck: see [`netsplit_sim::RunOutcome::Stuck`].
    pub stuck: bool,
}

/// A schedule that violates a property.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Failure {
    /// The number of the run in the search.
    pub run: u64,
    /// The property's name.
    pub property: String,
    /// Whether it's a safety property rather than a liveness property.
    pub is_safety: bool,
    /// What is wrong, in a sentence.
    pub text: String,
    /// The run as the payload of a link that shows the violation.
    pub link: String,
    /// How many inputs it takes, from the beginning of the search.
    pub inputs: u32,
    /// When the property is violated, µs.
    pub at: Micros,
}

impl Search {
    /// A search that answers this question.
    ///
    /// # Errors
    /// When the question's run cannot be read or played.
    pub fn new(question: &SearchQuestion) -> Result<Self, SearchError> {
        let mut scenario = link::decode(&question.run)?;
        let lab = scenario.check()?;
        if !question.from_shown {
            // A rule that was turned off on the way is off.
            scenario.settings = scenario.settings_at(scenario.shown);
        }
        let shown = scenario.settings_at(scenario.shown);
        let lacks_a_rule = lab.params().any(|param| param.rule && is_off(&shown, lab, param.key));
        let attack = &lab.about.fault_model;
        let build = |settings: &Settings| lab.build(settings, scenario.seed).map_err(ScenarioError::from);
        let plan = |world: &dyn Sim| {
            let tolerated = lab.tolerated_faults(world);
            let liars = if world.byzantine_faults().is_empty() { 0 } else { tolerated.liars + 1 };
            let faults = if question.any_fault { Faults { liars, ..Faults::ALL } } else { tolerated };
            let plan = Plan::of(world, attack.targets, faults, attack.length, attack.gap);
            Plan { command: attack.command, is_harsh: lab.program().is_some(), ..plan }
        };
        if question.from_shown {
            let moment = moment_of(&scenario, build(&scenario.settings)?);
            let casts = vec![(plan(&*moment.world), scenario.settings.clone())];
            let ground = SearchBase::new(lab, &*moment.world.fork(), Some(moment));
            return Ok(Search {
                ground,
                casts,
                given: scenario.settings,
                assumed: Vec::new(),
                openings: Vec::new(),
                lacks_a_rule,
                seed: question.seed,
            });
        }
        let assumed = assumed(&scenario, lab);
        let settings = [&scenario.settings[..], &assumed].concat();
        let world = build(&settings)?;
        let mut casts = Vec::new();
        let own: &[netsplit_kit::lab::Settings] = &[&[]];
        for cast in if attack.clusters.is_empty() { own } else { attack.clusters } {
            let mut settings = settings.clone();
            settings.extend(unset(&settings, cast));
            // They may not go with what was set.
            if let Ok(world) = build(&settings) {
                casts.push((plan(&*world), settings));
            }
        }
        if casts.is_empty() {
            casts.push((plan(&*world), settings));
        }
        let ground = SearchBase::new(lab, &*world, None);
        let off = attack.prologues.iter().filter(|(rule, _)| is_off(&scenario.settings, lab, rule));
        let openings = off.map(|(_, opening)| *opening).collect();
        Ok(Search {
            ground,
            casts,
            given: scenario.settings,
            assumed,
            openings,
            lacks_a_rule,
            seed: question.seed,
        })
    }

    /// Settings that the search adds because without them a rule's absence cannot show.
    pub fn assumed(&self) -> &Settings {
        &self.assumed
    }

    /// Whether the question came with this setting, rather than the search having chosen it.
    pub(super) fn is_given(&self, key: &str) -> bool {
        self.given.iter().any(|(given, _)| given == key)
    }

    /// The lab that is searched.
    pub fn lab(&self) -> &'static Lab {
        self.ground.lab
    }

    /// The faults that it draws.
    pub fn faults(&self) -> Faults {
        self.casts[0].0.faults
    }

    /// Tries a run.
    pub fn attempt(&self, run: u64) -> Attempt {
        let trial = self.trial(run);
        let Some(outcome) = self.ground.play(&trial, self.casts[0].0.length) else {
            return Attempt { events: 0, failure: None, stuck: false };
        };
        let failure = failure(&self.ground, run, &trial, &outcome);
        Attempt { events: outcome.events, failure, stuck: outcome.stuck }
    }

    /// The runs in which to look for something worse than this failure. A protocol that lacks a rule often stalls sooner than it goes
    /// wrong, but if it can go wrong, that is what the rule is for.
    pub(super) fn runs_for_safety(&self, found: &Failure) -> Range<u64> {
        let count = if self.lacks_a_rule && !found.is_safety { RUNS_FOR_SAFETY } else { 0 };
        found.run + 1..found.run + 1 + count
    }

    /// The run of this number. Each draws from some kinds of fault only, at a pace of its own: what breaks a
    /// protocol is rarely a bit of everything (Groce et al., *Swarm Testing*, 2012).
    pub(super) fn trial(&self, run: u64) -> Candidate {
        let (plan, settings) = &self.casts[run as usize % self.casts.len()];
        let seed = self.seed.wrapping_mul(SEARCHES_APART).wrapping_add(run);
        let mut rng = RandomStream::new(seed, NodeId(u16::MAX));
        let all = plan.faults;
        let mut some = || rng.random_in_range(0, 2) > 0;
        let faults = Faults {
            crash: all.crash && some(),
            restart: all.restart,
            pause: all.pause && some(),
            cut: all.cut && some(),
            network: all.network && some(),
            offset: if some() { all.offset } else { 0 },
            drift: if some() { all.drift } else { 0 },
            // Whoever promises to bear lies is always lied to.
            liars: all.liars,
        };
        let gap = (plan.gap / 2) << rng.random_in_range(0, 3);
        let chatter = Probability(rng.random_in_range(100_000, 700_000) as u32);
        let mut inputs = if plan.is_harsh && run % 4 == 3 {
            Plan { chatter, gap, ..plan.clone() }.draw_lasting_fault(&mut rng)
        } else {
            Plan { faults, chatter, gap, ..plan.clone() }.draw(&mut rng)
        };
        if let Some(opening) = self.openings.get(run as usize % (2 * self.openings.len()).max(1)) {
            inputs.extend(opening(&plan.cast, all));
            inputs.sort_by_key(|(at, _)| *at);
        }
        if let Some(drift) = plan.slight_drift(&mut rng) {
            inputs.insert(0, (0, drift));
        }
        // Students see the seed of the failing run above the stage, where ten digits would look like an error.
        let short = self.seed.saturating_sub(1).wrapping_mul(PROGRAM_SEARCHES_APART).wrapping_add(run);
        Candidate { settings: settings.clone(), seed: if plan.is_harsh { short } else { seed }, inputs }
    }

    /// What trials have in common, and how long they are.
    pub(super) fn ground(&self) -> (&SearchBase, Micros) {
        (&self.ground, self.casts[0].0.length)
    }
}

/// What a trial that ended like this violates.
pub(super) fn failure(
    ground: &SearchBase,
    run: u64,
    trial: &Candidate,
    outcome: &Outcome,
) -> Option<Failure> {
    let broken = outcome.broken.as_ref()?;
    Some(Failure {
        run,
        property: broken.property.to_owned(),
        is_safety: broken.is_safety,
        text: broken.text.clone(),
        link: ground.link(trial, outcome),
        inputs: outcome.applied.len() as u32,
        at: outcome.world.when().at,
    })
}

/// The moment that a scenario shows, in a world that stands at its start.
fn moment_of(scenario: &Scenario, mut world: Box<dyn Sim>) -> Moment {
    let seen = scenario.play(&mut *world, None);
    let inputs = scenario.inputs[..seen].to_vec();
    Moment { world: Rc::from(world), inputs, seed: scenario.seed, scene: scenario.scene.clone() }
}

/// Settings that make the absence of rules show, for the rules that are off, unless they were set already or don't go with
/// what was.
fn assumed(scenario: &Scenario, lab: &Lab) -> Settings {
    let mut assumed = Settings::new();
    let required = lab.about.fault_model.required_settings.iter();
    for (_, settings) in required.filter(|(rule, _)| is_off(&scenario.settings, lab, rule)) {
        let mut more = assumed.clone();
        for (key, value) in unset(&scenario.settings, settings) {
            route::set(&mut more, &key, value);
        }
        if lab.build(&[&scenario.settings[..], &more].concat(), scenario.seed).is_ok() {
            assumed = more;
        }
    }
    assumed
}

fn is_off(settings: &Settings, lab: &Lab, rule: &str) -> bool {
    let set = settings.iter().find(|(key, _)| key == rule).map(|(_, value)| *value);
    set.or_else(|| Some(lab.param(rule).ok()?.default)) == Some(0)
}

/// Those of `wanted` that are not `set`.
fn unset(set: &Settings, wanted: &[(&str, i64)]) -> Settings {
    let new = wanted.iter().filter(|(key, _)| set.iter().all(|(known, _)| known != key));
    new.map(|(key, value)| ((*key).to_owned(), *value)).collect()
}
