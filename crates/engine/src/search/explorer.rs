//! Searches for a property violation by playing blind and aimed schedules in turn.
//!
//! Each run is a pure function of the query and the run number, so a search can be spread over any number of
//! workers. The result is the failing run with the lowest number. If that run merely stalls, the
//! [shrinker](super::shrink) searches a little further.

use super::candidate::{Candidate, Moment, Outcome, SearchBase};
use super::family::{FAMILIES, Family, family_of, is_blind};
use super::schedule::{Plan, one_in};
use crate::lab::{Lab, SearchMethod, SettingChanges, Settings};
use crate::scenario::payload::{self, LinkError};
use crate::scenario::{Scenario, ScenarioError};
use netsplit_kit::lab::{Faults, Prologue};
use netsplit_sim::{Input, Micros, NodeId, Probability, RandomStream, Setting, Sim};
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;

/// The distance between the run seeds of consecutive searches.
const SEARCHES_APART: u64 = 1_000_000_000;

/// The distance between the run seeds of consecutive harsh searches. These searches are much shorter.
const HARSH_SEARCHES_APART: u64 = 10_000;

/// The number of extra runs to try after a liveness violation, in the hope of finding a safety violation.
const RUNS_FOR_SAFETY: u64 = 300;

/// A search query. It is plain data, so it can be sent to workers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchQuestion {
    /// The run, encoded as a link payload: its lab, settings, inputs and displayed time.
    pub run: String,
    /// Whether to continue from the displayed moment. If false, the search starts from time 0 and uses only
    /// the run's settings.
    pub from_shown: bool,
    /// Whether to inject every kind of fault, rather than only the faults that the lab's properties tolerate.
    pub any_fault: bool,
    /// The seed of the search. The same seed always gives the same result.
    pub seed: u64,
}

#[derive(Debug, PartialEq, thiserror::Error)]
pub enum SearchError {
    #[error(transparent)]
    Link(#[from] LinkError),
    #[error(transparent)]
    Scenario(#[from] ScenarioError),
    /// The playground program has an error that prevents it from loading.
    #[error("{0}")]
    Program(String),
}

#[derive(Clone)]
pub struct Search {
    base: SearchBase,
    /// The plans that runs are generated from, each with its initial settings. Runs cycle through this list.
    plans: Vec<(Plan, Settings)>,
    /// The settings supplied with the query.
    given: Settings,
    assumed: SettingChanges,
    openings: Vec<Prologue>,
    lacks_a_rule: bool,
    seed: u64,
    /// The families in progress. They only save replaying earlier schedules, and never change a result.
    families: Rc<RefCell<[Family; FAMILIES as usize]>>,
}

#[derive(Debug)]
pub struct Attempt {
    pub events: u64,
    pub failure: Option<Failure>,
    /// Whether the run got stuck. See [`netsplit_sim::RunOutcome::Stuck`].
    pub stuck: bool,
}

/// A schedule that violates a property.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Failure {
    pub run: u64,
    /// The property's id.
    pub property: String,
    /// The property's name for readers.
    pub name: String,
    pub is_safety: bool,
    /// A one-sentence description of the violation, with the nodes' short names.
    pub text: String,
    /// The same sentence, with the names on the stage.
    pub stage_text: String,
    /// The run, encoded as the payload of a link that shows the violation.
    pub link: String,
    /// The number of inputs applied between the search's starting point and the violation.
    pub inputs: u32,
    pub at: Micros,
}

impl Search {
    /// Creates a search for the given query.
    ///
    /// # Errors
    /// Fails if the query's run cannot be decoded or played.
    pub fn new(lab: &'static Lab, question: &SearchQuestion) -> Result<Self, SearchError> {
        let mut scenario = payload::decode(&question.run, lab.compression())?;
        scenario.check(lab)?;
        if let Some(error) = lab.backend().load_error() {
            return Err(SearchError::Program(error.plain_text(&[])));
        }
        if !question.from_shown {
            // Treat a rule that was turned off mid-run as off from the start.
            scenario.settings = scenario.settings_at(scenario.shown);
        }
        let shown = scenario.settings_at(scenario.shown);
        let lacks_a_rule = lab.params().any(|param| param.rule && is_off(&shown, lab, param.key));
        let build = |settings: &Settings| lab.build(settings, scenario.seed).map_err(ScenarioError::from);

        let mut plans = Vec::new();
        let mut assumed = SettingChanges::new();
        let mut openings = Vec::new();
        let base = if question.from_shown {
            let moment = moment_of(&scenario, build(&scenario.settings)?);
            plans.push((plan(lab, &*moment.world, question), scenario.settings.clone()));
            SearchBase::new(lab, &*moment.world.fork(), Some(moment))
        } else {
            assumed = assumed_settings(&scenario, lab);
            let settings = scenario.settings.with(&assumed);
            let world = build(&settings)?;
            for cluster in lab.about.fault_model.clusters {
                let settings = settings.with(&unset(&settings, cluster));
                // The cluster's settings might conflict with the user's.
                if let Ok(world) = build(&settings) {
                    plans.push((plan(lab, &*world, question), settings));
                }
            }
            if plans.is_empty() {
                plans.push((plan(lab, &*world, question), settings));
            }
            let prologues = lab.about.fault_model.prologues.iter();
            let off = prologues.filter(|(rule, _)| is_off(&scenario.settings, lab, rule));
            openings.extend(off.map(|(_, opening)| *opening));
            SearchBase::new(lab, &*world, None)
        };
        Ok(Search {
            base,
            plans,
            given: scenario.settings,
            assumed,
            openings,
            lacks_a_rule,
            seed: question.seed,
            families: Rc::default(),
        })
    }

    /// Adds the schedules that a playground program always gets, such as very late messages and immediate restarts.
    /// They suit any protocol whose fault model hasn't been tuned to its timeouts.
    #[must_use]
    pub fn harsh(mut self) -> Self {
        for (plan, _) in &mut self.plans {
            plan.is_harsh = true;
        }
        self
    }

    /// Returns the settings that the search adds so that a disabled rule can cause a visible failure.
    pub fn assumed(&self) -> &SettingChanges {
        &self.assumed
    }

    /// Returns whether this setting came with the query rather than being chosen by the search.
    pub(super) fn is_given(&self, key: &str) -> bool {
        self.given.get(key).is_some()
    }

    pub fn lab(&self) -> &'static Lab {
        self.base.lab
    }

    pub fn faults(&self) -> Faults {
        self.plans[0].0.faults
    }

    /// Plays the run with the given number. This is fastest if the runs of a [`Shard`](super::Shard) are played
    /// in order, because a run can build on earlier ones.
    pub fn attempt(&self, run: u64) -> Attempt {
        let Some((trial, outcome)) = self.play(run) else {
            return Attempt { events: 0, failure: None, stuck: false };
        };
        let failure = failure(&self.base, run, &trial, &outcome);
        Attempt { events: outcome.events, failure, stuck: outcome.stuck }
    }

    fn play(&self, run: u64) -> Option<(Candidate, Outcome)> {
        if is_blind(run) {
            let trial = self.blind_schedule(run / 2);
            return self.base.play(&trial).map(|outcome| (trial, outcome));
        }
        let number = family_of(run);
        let family = &mut self.families.borrow_mut()[(number % FAMILIES) as usize];
        family.rewind_for(run);
        let (plan, settings) = &self.plans[(number % self.plans.len() as u64) as usize];
        loop {
            let member = family.next;
            let mut rng = RandomStream::new(self.schedule_seed(member), NodeId(u16::MAX - 1));
            let choice = rng.random_in_range(0, u32::MAX.into());
            let inputs = self.with_opening(Vec::new(), plan, choice, &mut rng);
            let seed = self.run_seed(member);
            let length = self.length(member);
            let opening = Candidate { settings: settings.clone(), seed, inputs, length };
            let played = family.play_next(&self.base, plan, opening, &mut rng);
            if member == run {
                return played;
            }
        }
    }

    /// Returns how long the faults of a run last. A program's blind runs are kept short because JavaScript is
    /// slow, but an adversary needs time for several elections.
    fn length(&self, run: u64) -> Micros {
        let plan = &self.plans[0].0;
        if plan.is_harsh && !is_blind(run) { 2 * plan.length } else { plan.length }
    }

    pub(super) fn schedule_of(&self, found: &Failure) -> Candidate {
        self.base.candidate(&found.link, self.length(found.run)).expect("the search wrote this link")
    }

    /// Returns the range of further runs to search for a safety violation. A protocol with a rule disabled
    /// often stalls before it does anything unsafe, but a safety violation is a better illustration of why
    /// the rule exists.
    pub(super) fn runs_for_safety(&self, found: &Failure) -> Range<u64> {
        let count = if self.lacks_a_rule && !found.is_safety { RUNS_FOR_SAFETY } else { 0 };
        found.run + 1..found.run + 1 + count
    }

    /// Generates the blind schedule with the given number. Each uses a random subset of the fault kinds and
    /// its own fault rate, because a little of everything rarely breaks a protocol (Groce et al., *Swarm
    /// Testing*, 2012).
    fn blind_schedule(&self, number: u64) -> Candidate {
        let (plan, settings) = &self.plans[(number % self.plans.len() as u64) as usize];
        let mut rng = RandomStream::new(self.schedule_seed(number), NodeId(u16::MAX));
        let all = plan.faults;
        let mut keep = || !one_in(3, &mut rng);
        let faults = Faults {
            crash: all.crash && keep(),
            restart: all.restart,
            pause: all.pause && keep(),
            cut: all.cut && keep(),
            network: all.network && keep(),
            offset: if keep() { all.offset } else { 0 },
            drift: if keep() { all.drift } else { 0 },
            wipe: all.wipe && keep(),
            stall: all.stall && keep(),
            slight_drift: all.slight_drift,
            // A protocol that claims to tolerate Byzantine nodes faces them in every run.
            byzantine_nodes: all.byzantine_nodes,
        };
        let gap = (plan.gap / 2) << rng.random_in_range(0, 3);
        let chatter = Probability(rng.random_in_range(100_000, 700_000) as u32);
        let plan = &Plan { chatter, gap, ..plan.clone() };

        // Late messages do most harm if nothing else gets in their way.
        let calm = Faults { crash: false, pause: false, cut: false, ..faults };
        let late =
            |faults| Plan { faults: Faults { network: false, ..faults }, gap: 2 * gap, ..plan.clone() };
        let knows_message_kinds = self.lab().capabilities.search == SearchMethod::CommonMistakes;
        let inputs = match number % 8 {
            1 if knows_message_kinds && all.network => {
                late(calm).draw_slow_kinds(self.lab().backend().message_kinds(), &mut rng)
            }
            1 | 2 if plan.is_harsh && all.network => late(calm).draw_stragglers(&mut rng),
            6 if plan.is_harsh && all.network => late(faults).draw_stragglers(&mut rng),
            3 | 7 if plan.is_harsh => plan.draw_lasting_fault(&mut rng),
            _ => Plan { faults, ..plan.clone() }.draw(&mut rng),
        };
        let inputs = self.with_opening(inputs, plan, number, &mut rng);
        Candidate { settings: settings.clone(), seed: self.run_seed(number), inputs, length: plan.length }
    }

    /// Adds a slight drift to some schedules, and a prologue for half of the values of `choice`.
    fn with_opening(
        &self,
        mut inputs: Vec<(Micros, Input)>,
        plan: &Plan,
        choice: u64,
        rng: &mut RandomStream,
    ) -> Vec<(Micros, Input)> {
        if let Some(opening) = self.openings.get((choice % (2 * self.openings.len() as u64).max(1)) as usize)
        {
            inputs.extend(opening(&plan.cast, plan.faults));
            inputs.sort_by_key(|(at, _)| *at);
        }
        if let Some(drift) = plan.slight_drift(rng) {
            inputs.insert(0, (0, drift));
        }
        inputs
    }

    fn schedule_seed(&self, number: u64) -> u64 {
        self.seed.wrapping_mul(SEARCHES_APART).wrapping_add(number)
    }

    fn run_seed(&self, number: u64) -> u64 {
        // Students see the seed of the failing run above the stage, where ten digits would look like an error.
        let short = self.seed.saturating_sub(1).wrapping_mul(HARSH_SEARCHES_APART).wrapping_add(number);
        if self.plans[0].0.is_harsh { short } else { self.schedule_seed(number) }
    }

    pub(super) fn base(&self) -> &SearchBase {
        &self.base
    }
}

fn plan(lab: &Lab, world: &dyn Sim, question: &SearchQuestion) -> Plan {
    let mut faults = lab.tolerated_faults(world);
    if question.any_fault {
        let byzantine_nodes =
            if world.byzantine_faults().is_empty() { 0 } else { faults.byzantine_nodes + 1 };
        faults = Faults { byzantine_nodes, wipe: true, stall: true, ..Faults::ALL };
    }
    let model = &lab.about.fault_model;
    let is_harsh = lab.capabilities.search == SearchMethod::CommonMistakes;
    let plan = Plan::of(world, model.targets, faults, model.length, model.gap);
    Plan { command: model.command, is_harsh, ..plan }
}

pub(super) fn failure(base: &SearchBase, run: u64, trial: &Candidate, outcome: &Outcome) -> Option<Failure> {
    let broken = outcome.broken.as_ref()?;
    Some(Failure {
        run,
        property: broken.property.to_owned(),
        name: broken.name.to_owned(),
        is_safety: broken.is_safety,
        text: broken.text.clone(),
        stage_text: broken.stage_text.clone(),
        link: base.link(trial, outcome),
        inputs: outcome.applied.len() as u32,
        at: outcome.world.when().at,
    })
}

/// Plays `scenario` in a fresh `world` and returns a snapshot of the displayed moment.
fn moment_of(scenario: &Scenario, mut world: Box<dyn Sim>) -> Moment {
    let seen = scenario.play(&mut *world, None);
    let inputs = scenario.inputs[..seen].to_vec();
    Moment { world: Rc::from(world), inputs, seed: scenario.seed, scene: scenario.scene.clone() }
}

/// Returns the settings needed to expose the effect of each disabled rule. Settings that are already set or
/// that conflict with the scenario's are skipped.
fn assumed_settings(scenario: &Scenario, lab: &Lab) -> SettingChanges {
    let mut all = scenario.settings.clone();
    let required = lab.about.fault_model.required_settings.iter();
    for (_, settings) in required.filter(|(rule, _)| is_off(&scenario.settings, lab, rule)) {
        let more = all.with(&unset(&scenario.settings, settings));
        if lab.build(&more, scenario.seed).is_ok() {
            all = more;
        }
    }
    all.values().filter(|(key, _)| scenario.settings.get(key).is_none()).cloned().collect()
}

fn is_off(settings: &Settings, lab: &Lab, rule: &str) -> bool {
    lab.param(rule).is_ok_and(|rule| lab.value_of(rule, settings) == 0)
}

/// Returns the entries of `wanted` whose keys are not in `set`.
fn unset(set: &Settings, wanted: &[Setting]) -> SettingChanges {
    wanted.iter().filter(|wanted| set.get(wanted.key).is_none()).map(Setting::to_pair).collect()
}
