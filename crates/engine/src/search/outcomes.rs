//! *What can happen?* Searches for a short run that gives each answer to one of a lab's questions.
//!
//! The first run changes nothing. After that, the lab's aimed schedules take turns with blind ones, until every
//! answer that no rule excludes has been seen.

use super::schedule::Plan;
use crate::lab::{Lab, Settings};
use crate::scenario::{RunCheck, Scenario, ScenarioError};
use netsplit_kit::lab::{Candidate, ExampleCode, Faults, Question, Schedule};
use netsplit_sim::{
    Health, Input, Micros, NodeId, Probability, RandomStream, RunOutcome, Sim, TimedInput, Value, When,
};
use netsplit_text::{t, tn};

/// How many runs a question gets by default.
pub const OUTCOME_RUNS: u64 = 2_000;
/// A run that has had this many events without an answer gives none.
const RUN_EVENTS_MAX: u64 = 20_000;
/// A question gets no more runs after this many events, whatever the example's settings are.
const QUESTION_EVENTS_MAX: u64 = 5_000_000;

/// What is known about one answer.
#[derive(Clone, Debug, PartialEq)]
pub enum Possibility {
    /// This run gives the answer, at the instant that it shows.
    Shown(Box<Scenario>),
    /// One of the protocol's rules excludes it.
    Impossible,
    NotFound,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    pub answer: Value,
    pub possibility: Possibility,
    /// Why the answer is impossible, how it comes about, or how long it was searched for. Can be empty.
    pub reason: String,
}

/// The search for the answers to one question.
pub struct OutcomeSearch {
    question: Question,
    /// The run up to the end of the premise.
    scenario: Scenario,
    start: Box<dyn Sim>,
    plan: Plan,
    /// The run for each candidate, once it has been found.
    found: Vec<Option<Scenario>>,
    /// The answer of the run that changes nothing.
    undisturbed: Option<Value>,
    runs: u64,
    /// How many runs had been tried when the latest answer was found.
    runs_at_last_find: u64,
    events: u64,
}

/// A run that has given an answer.
struct Answered {
    answer: Value,
    world: Box<dyn Sim>,
    inputs: Vec<TimedInput>,
}

impl OutcomeSearch {
    /// Returns a search for each of the lab's questions about the instant that `scenario` shows.
    ///
    /// # Errors
    /// Fails if the scenario is invalid for its lab.
    pub fn all(
        lab: &'static Lab,
        code: &ExampleCode,
        scenario: &Scenario,
    ) -> Result<Vec<Self>, ScenarioError> {
        scenario.check(lab)?;
        // No node has booted at the very first instant.
        let shown =
            if scenario.shown == When::default() { When::after_all_events_at(0) } else { scenario.shown };
        let shown = When { events: shown.events.min(crate::scenario::EVENTS_MAX), ..shown };
        let mut past = Scenario { shown, scene: None, goal: None, is_opening: false, ..scenario.clone() };
        let mut world = lab.build(&past.settings, past.seed)?;
        let applied = past.play(&mut *world, None);
        past.inputs.truncate(applied);
        let search = |question| OutcomeSearch::new(lab, question, past.clone(), world.fork());
        Ok((code.questions)(&*world).into_iter().map(search).collect())
    }

    fn new(lab: &Lab, question: Question, mut scenario: Scenario, mut start: Box<dyn Sim>) -> Self {
        let release = start.holds_messages().then_some(Input::Hold(false));
        for input in release.iter().chain(&question.premise) {
            scenario.inputs.extend(apply(&mut *start, input));
        }
        let model = &lab.about.fault_model;
        let tolerated = lab.tolerated_faults(&*start);
        // A schedule heals all partitions when it heals its own.
        let cut = tolerated.cut && (question.allows_repairs || start.frame().cuts.is_empty());
        let faults = Faults { cut, byzantine_nodes: 0, offset: 0, drift: 0, ..tolerated };
        let plan = Plan::of(&*start, model.targets, faults, question.horizon / 2, model.gap);
        let found = vec![None; question.candidates.len()];
        OutcomeSearch {
            question,
            scenario,
            start,
            plan,
            found,
            undisturbed: None,
            runs: 0,
            runs_at_last_find: 0,
            events: 0,
        }
    }

    pub fn question(&self) -> &Question {
        &self.question
    }

    /// Returns the world from which all runs start.
    pub fn start(&self) -> &dyn Sim {
        &*self.start
    }

    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// Whether another run could add anything, within a limit of `runs_max`.
    pub fn is_open(&self, runs_max: u64) -> bool {
        let has_budget = self.runs < runs_max && self.events < QUESTION_EVENTS_MAX;
        has_budget && (self.runs == 0 || self.unsettled().next().is_some())
    }

    /// Tries the next run, and shortens it if its answer is new.
    pub fn step(&mut self) {
        let schedule = self.schedule(self.runs);
        self.runs += 1;
        let Some(run) = self.play(&schedule) else { return };
        if self.runs == 1 {
            self.undisturbed = Some(run.answer.clone());
        }
        let candidates = &mut self.question.candidates;
        let place = candidates.iter().position(|it| it.answer == run.answer).unwrap_or_else(|| {
            candidates.push(Candidate::possible(run.answer.clone(), "", Vec::new()));
            self.found.push(None);
            candidates.len() - 1
        });
        if self.found[place].is_none() {
            self.runs_at_last_find = self.runs;
            let Answered { world, inputs, .. } = self.shortened(schedule, run);
            self.found[place] = Some(Scenario {
                inputs: [&self.scenario.inputs[..], &inputs].concat(),
                shown: world.when(),
                run_check: Some(RunCheck::of(&*world)),
                ..self.scenario.clone()
            });
        }
    }

    /// Returns what is known so far, in the lab's order. A run outweighs a rule.
    pub fn outcomes(&self) -> Vec<Outcome> {
        let outcome = |(candidate, run): (&Candidate, &Option<Scenario>)| {
            // An answer about the present, such as a table, can still change by itself.
            let is_about_future = run.as_ref().is_some_and(|run| run.shown.at > self.scenario.shown.at);
            let is_usual = is_about_future && self.undisturbed.as_ref() == Some(&candidate.answer);
            let (possibility, reason) = match (run.clone().map(Box::new), candidate.is_impossible) {
                (Some(run), false) if is_usual => {
                    let remark = if self.question.premise.is_empty() {
                        t!("If nothing interferes, this is the result.")
                    } else {
                        t!("If nothing else interferes, this is the result.")
                    };
                    (
                        Possibility::Shown(run),
                        format!("{} {remark}", candidate.reason).trim_start().to_owned(),
                    )
                }
                (Some(run), false) => (Possibility::Shown(run), candidate.reason.clone()),
                (Some(run), true) => (Possibility::Shown(run), String::new()),
                (None, true) => (Possibility::Impossible, candidate.reason.clone()),
                (None, false) => (Possibility::NotFound, not_found_in(self.runs)),
            };
            Outcome { answer: candidate.answer.clone(), possibility, reason }
        };
        self.question.candidates.iter().zip(&self.found).map(outcome).collect()
    }

    /// Returns what the runs take for granted about the faults that are in force, if there are any.
    pub fn proviso(&self) -> Option<&'static str> {
        let frame = self.start.frame();
        let is_down = frame.nodes.iter().any(|node| node.health != Health::Up);
        match (self.question.allows_repairs, is_down, !frame.cuts.is_empty()) {
            (_, false, false) => None,
            (true, ..) => Some(t!("Nodes can come back, and the network can heal.")),
            (false, true, false) => Some(t!("Nodes that are down stay down.")),
            (false, false, true) => Some(t!("The partition doesn't heal.")),
            (false, true, true) => Some(t!("Nodes that are down stay down, and the partition doesn't heal.")),
        }
    }

    fn unsettled(&self) -> impl Iterator<Item = &Candidate> {
        let all = self.question.candidates.iter().zip(&self.found);
        all.filter(|(candidate, run)| run.is_none() && !candidate.is_impossible)
            .map(|(candidate, _)| candidate)
    }

    /// Returns the schedule of the run with this number.
    fn schedule(&self, run: u64) -> Schedule {
        let mut rng = RandomStream::new(run, NodeId(u16::MAX));
        let aimed: Vec<_> = self.unsettled().map(|it| &it.schedules).filter(|all| !all.is_empty()).collect();
        let is_aimed = !aimed.is_empty() && !run.is_multiple_of(4);
        let mut schedule = match run {
            0 => Vec::new(),
            _ if is_aimed => {
                let schedules = choose(&aimed, &mut rng);
                // The plain schedules come first, and the others come within reach as runs fail.
                let failures = (run - self.runs_at_last_find) as usize;
                let reach = (1 + failures / (2 * aimed.len())).min(schedules.len());
                choose(&schedules[..reach], &mut rng).clone()
            }
            _ if run.is_multiple_of(8) => self.blind_schedule(&mut rng),
            _ => Vec::new(),
        };
        if run > 0 {
            schedule.insert(0, (0, Input::Reseed(run)));
        }
        let delay_max = self.start.network_config().delay_max;
        for message in self.start.held_messages() {
            let at = if run == 0 || is_aimed { 0 } else { rng.random_in_range(0, 4 * delay_max) };
            schedule
                .insert(schedule.partition_point(|(other, _)| *other <= at), (at, Input::Deliver(message)));
        }
        schedule
    }

    fn blind_schedule(&self, rng: &mut RandomStream) -> Schedule {
        let gap = self.plan.gap >> rng.random_in_range(0, 3);
        let mut schedule = Plan { gap: gap.max(1), chatter: Probability(0), ..self.plan.clone() }.draw(rng);
        let frame = self.start.frame();
        if self.question.allows_repairs {
            let at = rng.random_in_range(0, self.plan.length);
            let down = frame.nodes.iter().filter(|node| node.health != Health::Up);
            let repairs = down.flat_map(|node| [Input::Resume(node.id), Input::Restart(node.id)]);
            let place = schedule.partition_point(|(other, _)| *other <= at);
            schedule.splice(place..place, repairs.chain([Input::HealAll]).map(|input| (at, input)));
        } else {
            schedule.retain(|(_, input)| match input {
                Input::Restart(node) | Input::Resume(node) => frame.nodes[node.index()].health == Health::Up,
                Input::HealAll => frame.cuts.is_empty(),
                _ => true,
            });
        }
        schedule
    }

    fn play(&mut self, schedule: &[(Micros, Input)]) -> Option<Answered> {
        let mut world = self.start.fork();
        let began = world.when();
        let mut inputs = Vec::new();
        let mut answer = None;
        let steps = schedule.iter().map(|(at, input)| (*at, Some(input)));
        for (at, input) in steps.chain([(self.question.horizon, None)]) {
            let until = When { at: began.at + at, events: began.events + RUN_EVENTS_MAX };
            answer = self.run_until_answered(&mut *world, until);
            if answer.is_some() || world.when().events >= until.events {
                break;
            }
            inputs.extend(input.and_then(|input| apply(&mut *world, input)));
        }
        self.events += world.when().events - began.events;
        Some(Answered { answer: answer?, world, inputs })
    }

    fn run_until_answered(&self, world: &mut dyn Sim, until: When) -> Option<Value> {
        loop {
            if let Some(answer) = (self.question.answer)(world) {
                return Some(answer);
            }
            let Some(next) = world.next_event_time().filter(|next| *next <= until.at) else {
                world.run(until, None);
                return None;
            };
            let events = world.when().events + 1;
            if events > until.events || world.run(When { at: next, events }, None) == RunOutcome::Stuck {
                return None;
            }
        }
    }

    /// Leaves out every input that the answer doesn't need.
    fn shortened(&mut self, mut schedule: Schedule, mut best: Answered) -> Answered {
        let length = best.world.when().at - self.start.when().at;
        schedule.retain(|(at, _)| *at <= length);
        for place in (0..schedule.len()).rev() {
            let removed = schedule.remove(place);
            match self.play(&schedule).filter(|run| run.answer == best.answer) {
                Some(shorter) => best = shorter,
                None => schedule.insert(place, removed),
            }
        }
        best
    }
}

/// Applies an input, and returns it with its instant unless it was rejected.
fn apply(world: &mut dyn Sim, input: &Input) -> Option<TimedInput> {
    let when = world.when();
    world.apply_input(input, None).ok().map(|()| TimedInput { when, input: input.clone() })
}

fn choose<'a, T>(items: &'a [T], rng: &mut RandomStream) -> &'a T {
    &items[rng.random_in_range(0, items.len() as u64 - 1) as usize]
}

fn not_found_in(runs: u64) -> String {
    tn!(runs, "Not found in {n} run.", "Not found in {n} runs.")
}

/// Returns the world in which the nodes have just booted, or `None` if the settings are invalid.
pub fn booted(lab: &Lab, settings: &Settings) -> Option<Box<dyn Sim>> {
    let mut world = lab.build(settings, 1).ok()?;
    let boots = world.frame().nodes.iter().filter(|node| node.health == Health::Up).count() as u64;
    while world.run(When { at: 0, events: boots }, None) == RunOutcome::Violated {}
    Some(world)
}

/// Says why no real run gets to the state that the settings give, in one sentence for each reason.
pub fn objections(lab: &Lab, code: &ExampleCode, settings: &Settings) -> Vec<String> {
    let Some(world) = booted(lab, settings).filter(|world| world.is_state_given()) else {
        return Vec::new();
    };
    let protocol = netsplit_text::tr(lab.about.title);
    let sentence = |reason| t!("No run of {protocol} gets here: {reason}.", protocol, reason);
    (code.objections)(&*world).into_iter().map(sentence).collect()
}
