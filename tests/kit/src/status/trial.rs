//! Checks a lab's status against what its clients go on to experience, after random inputs of every kind.
//!
//! Nothing here uses the status's code. The lab's judge sends its own requests, reads the results from the outside,
//! and waits for longer. Since luck plays a part, the status is wrong only if several futures all contradict it.
//!
//! Under loss or long delays, chance can decide who is served. The trial then accepts an outage that names other
//! users than the judge finds, or a status that is right about a future with other luck. It prints how often.

use super::inputs::{Dice, all_repairs, random_input};
use super::{apply, work_for};
use crate::effort::effort;
use crate::runs::schedules_or;
use netsplit_engine::lab::Lab;
use netsplit_kit::lab::Settings;
use netsplit_sim::{
    Condition, DelayDistribution, DelayRule, Input, MS, Margin, Micros, NodeId, NodeSet, Outcome,
    ServiceState, Setting, Sim, Status, When,
};
use std::collections::BTreeSet;

const INPUTS_MAX: u64 = 6;
const FUTURES: u64 = 3;
/// With delays of this length, the status is allowed to say that it can't tell.
const UNFORESEEABLE_DELAY: Micros = 1_000 * MS;
/// A slow network that serves no user for this long is unavailable, even if it gets a request through later.
const UNBEARABLE_WAIT: Micros = 60_000 * MS;
/// How many message delays a judge waits for a prompt reply, and for one that needs retries.
const PROMPT_DELAYS: u64 = 12;
const PATIENT_DELAYS: u64 = 100;
/// A request that takes this many times as long as a prompt one is late beyond doubt.
const LATE_FACTOR: u64 = 4;

/// How many rounds of requests show how often a user is served promptly.
const SAMPLED_ROUNDS: usize = 4;

/// The labs and seeds in which the status or the judge was once wrong. Every trial includes them.
const EARLIER_FAILURES: &[(&str, &[u64])] = &[
    ("acid", &[100_012]),
    ("chain", &[100_123]),
    ("clock-sync", &[100_340]),
    ("consumer-groups", &[307]),
    ("coordination", &[441]),
    ("dfs", &[372, 442, 100_024, 100_069, 100_223, 100_402, 100_534, 100_580, 100_979]),
    ("elections", &[143, 100_014]),
    ("flp", &[100_224]),
    ("load-balancing", &[100_486]),
    ("mapreduce", &[100_288]),
    ("messaging", &[100_276]),
    ("partitions", &[217]),
    ("paxos", &[100_327]),
    ("pbft", &[105, 109, 135, 203, 286]),
    ("primary-backup", &[100_062, 100_176]),
    ("proof-of-stake", &[468, 100_134, 100_496]),
    ("proof-of-work", &[100_206]),
    ("spanner", &[100_389]),
    ("split-brain", &[100_010]),
    ("web-app", &[75, 327, 391, 407, 426, 494]),
];

/// How well a status agrees with what happens.
#[derive(Clone, Copy, PartialEq)]
enum Agreement {
    Exact,
    UpToChance,
}

/// What happened when a copy of the world was given work and left alone. A node that got only a part of the
/// service is in both sets.
#[derive(Debug, Default)]
pub struct Experience {
    pub served: NodeSet,
    pub unserved: NodeSet,
    /// Whether the protocol had already done its one job.
    pub was_finished: bool,
    /// Whether the nodes' cards showed something wrong that no request reveals, such as too few replicas.
    pub was_impaired: bool,
    /// Whether future requests decide what a fault does, so that the status can only say what might happen.
    pub is_unpredictable: bool,
}

impl Experience {
    /// Sorts `nodes` into the served and the unserved.
    pub fn of(nodes: impl IntoIterator<Item = NodeId>, is_served: impl FnMut(&NodeId) -> bool) -> Self {
        let (served, unserved): (Vec<_>, Vec<_>) = nodes.into_iter().partition(is_served);
        Experience { served: served.into(), unserved: unserved.into(), ..Experience::default() }
    }

    pub fn record(&mut self, node: NodeId, is_served: bool) {
        if is_served {
            self.served.insert(node);
        } else {
            self.unserved.insert(node);
        }
    }

    fn is_flawless(&self) -> bool {
        self.unserved.is_empty() && !self.was_impaired
    }
}

pub struct StatusTrial {
    /// The runs take turns with these settings.
    pub settings: &'static [Settings],
    /// The longest time between two faults, in µs.
    pub gap: Micros,
    /// Gives work immediately, and reports who is served within the given time, in µs. It asks again after a failure.
    pub judge: fn(&mut dyn Sim, Micros) -> Experience,
    /// The most time that the judge's work takes on a healthy system, in µs.
    pub prompt: Micros,
    /// A time within which the system recovers if it ever does, with the usual delays, in µs.
    pub patience: Micros,
    /// The states that the runs must reach, so that the trial can't pass by testing nothing.
    pub states: &'static [ServiceState],
}

impl StatusTrial {
    /// Judges the status at the end of some random runs, or of as many as `NETSPLIT_SCHEDULES` says. `NETSPLIT_FIRST_RUN`
    /// chooses other runs than those on which the status was tuned.
    pub fn check(&self, lab: &Lab) {
        let mut states = Vec::new();
        let mut complaints = Vec::new();
        let mut by_chance = 0;
        let first = std::env::var("NETSPLIT_FIRST_RUN").map_or(0, |text| text.parse().expect("a number"));
        let random = first..first + schedules_or(effort(40, 500));
        let seeds: BTreeSet<u64> = random.chain(earlier_failures(lab)).collect();
        let runs = seeds.len();
        for seed in seeds {
            let run = self.random_run(lab, seed);
            let status = run.world.status().expect("the lab has its own status");
            let report = format!("seed {seed}, {:?}: [{:?}] “{}”", run.inputs, status.state, status.text());
            println!("{report}");
            states.push(status.state);
            match run.compare(&status) {
                Ok(agreement) => by_chance += u64::from(agreement == Agreement::UpToChance),
                Err(why) => complaints.push(format!("{report}, but {why}")),
            }
        }
        println!("{by_chance} of {runs} agree only up to chance");
        assert!(
            complaints.is_empty(),
            "{} of {runs} are wrong:\n{}",
            complaints.len(),
            complaints.join("\n")
        );
        assert!(self.states.iter().all(|state| states.contains(state)), "the runs reached only {states:?}");
    }

    fn random_run<'a>(&'a self, lab: &'a Lab, seed: u64) -> Run<'a> {
        let mut dice = Dice(seed);
        let settings =
            self.settings[seed as usize % self.settings.len()].iter().map(Setting::to_pair).collect();
        let mut world = lab.build(&settings, seed).expect("the settings are valid");
        let mut inputs = Vec::new();
        work_for(&mut *world, self.gap);
        for _ in 0..dice.below(INPUTS_MAX + 1) {
            for input in random_input(lab, &*world, &mut dice) {
                if world.apply_input(&input, None).is_ok() {
                    inputs.push((world.when().at, input));
                }
            }
            work_for(&mut *world, dice.below(self.gap) >> dice.below(4));
        }
        Run { trial: self, lab, world, inputs, seed }
    }
}

fn earlier_failures(lab: &Lab) -> impl Iterator<Item = u64> {
    EARLIER_FAILURES.iter().filter(|(id, _)| *id == lab.about.id).flat_map(|(_, seeds)| seeds.iter().copied())
}

struct Run<'a> {
    trial: &'a StatusTrial,
    lab: &'a Lab,
    world: Box<dyn Sim>,
    inputs: Vec<(Micros, Input)>,
    seed: u64,
}

impl Run<'_> {
    fn compare(&self, status: &Status) -> Result<Agreement, String> {
        // Retries can use up a forecast's events before the first slow reply is due. The status then claims nothing.
        if status.state == ServiceState::Unknown
            && (self.added_delay() >= UNFORESEEABLE_DELAY
                || self.judge(&*self.copy(0, &[]), self.prompt()).is_unpredictable)
        {
            return Ok(Agreement::Exact);
        }
        let Err(complaint) = self.compare_with_future(status, 0) else { return Ok(Agreement::Exact) };
        if (1..FUTURES).any(|future| self.compare_with_future(status, future).is_ok()) {
            return Ok(Agreement::Exact);
        }

        let is_right_with_other_luck = |future| {
            let other = self.copy(future, &[]).status();
            other.is_some_and(|other| self.compare_with_future(&other, future).is_ok())
        };
        let is_down_to_chance = (0..FUTURES).any(|future| self.is_outage_by_chance(status, future))
            || (1..FUTURES).any(is_right_with_other_luck);
        if is_down_to_chance { Ok(Agreement::UpToChance) } else { Err(complaint) }
    }

    /// Whether there is an outage on a poor network, in which those whom the status calls unserved fail at least half
    /// of the time, and the remedy helps.
    fn is_outage_by_chance(&self, status: &Status, future: u64) -> bool {
        let is_lossy = self.world.network_config().loss > 0;
        if !status.state.is_outage() || !is_lossy && self.added_delay() == 0 {
            return false;
        }
        if status.state == ServiceState::Blocked && self.added_delay() >= UNFORESEEABLE_DELAY {
            let serves = |inputs: &[Input]| {
                !self.judge(&*self.copy(future, inputs), UNBEARABLE_WAIT).served.is_empty()
            };
            if !serves(&[]) && serves(&status.remedy) {
                return true;
            }
        }
        let mut settled = self.settled(future, &[]);
        let lasting = self.judge(&*settled, self.patience());
        let rounds: Vec<Experience> =
            (0..SAMPLED_ROUNDS).map(|_| (self.trial.judge)(&mut *settled, self.prompt())).collect();
        let is_often_failed = |user| {
            let failures = rounds.iter().filter(|it| it.unserved.contains(user) || !it.served.contains(user));
            2 * failures.count() >= SAMPLED_ROUNDS
        };
        let fits = if status.state == ServiceState::Blocked {
            lasting.served.iter().all(is_often_failed)
        } else {
            status.unserved.iter().all(is_often_failed) && (is_lossy || !lasting.served.is_empty())
        };
        fits && !rounds.iter().all(Experience::is_flawless)
            && self.try_remedy(status, future, &lasting).is_ok()
    }

    fn compare_with_future(&self, status: &Status, future: u64) -> Result<(), String> {
        let settled = self.settled(future, &[]);
        let lasting = self.judge(&*settled, self.patience());
        let agrees = match status.state {
            ServiceState::Working => lasting.unserved.is_empty(),
            ServiceState::Recovering => lasting.is_flawless(),
            ServiceState::Partial => {
                self.unstalled(&lasting.unserved) == self.unstalled(&status.unserved)
                    && !lasting.served.is_empty()
            }
            ServiceState::Blocked => lasting.served.is_empty(),
            ServiceState::Finished => self.judge(&*self.copy(future, &[]), self.patience()).was_finished,
            ServiceState::Violated | ServiceState::Unknown => false,
        };
        if !agrees {
            return Err(format!("in the long run, what happens is {lasting:?}"));
        }
        self.compare_promptness(status, &*self.copy(future, &[]), &*settled)?;
        self.try_remedy(status, future, &lasting)?;
        status.margin.as_ref().map_or(Ok(()), |margin| self.try_margin(margin, future))
    }

    /// Tells `working` from `recovering`, and both from a service that stays worse.
    fn compare_promptness(&self, status: &Status, now: &dyn Sim, settled: &dyn Sim) -> Result<(), String> {
        let is_lossy = now.network_config().loss > 0;
        let prompt = self.prompt();
        let is_served_within = |world, time| self.judge(world, time).unserved.is_empty();
        let complaint = match status.state {
            ServiceState::Working if !is_lossy => {
                let is_passing =
                    !is_served_within(now, LATE_FACTOR * prompt) && is_served_within(settled, prompt);
                is_passing.then_some("requests are late now, and won't be later")
            }
            ServiceState::Recovering if !is_lossy => {
                let later = settled.status().map(|status| status.state);
                let is_fine =
                    self.judge(now, self.trial.prompt / 2).is_flawless() && !self.gets_impaired(now);
                let lasts =
                    (later == Some(ServiceState::Recovering)).then_some("it's still recovering much later");
                lasts.or(is_fine.then_some("nothing is wrong now"))
            }
            ServiceState::Partial if status.unserved.is_empty() && !is_lossy => {
                // Only the ongoing work might end an impairment, as a new write replaces a stale copy.
                if self.judge(now, prompt).was_impaired {
                    return Ok(());
                }
                let mut world = settled.fork();
                let is_fine =
                    (0..10).all(|_| (self.trial.judge)(&mut *world, self.trial.prompt).is_flawless());
                // A judge asks again after a failure, which can still be prompt.
                let mut operations = world.client_operations().iter_from(settled.client_operations().len());
                let has_failures = operations.any(|it| matches!(it.ended, Some((_, Outcome::Unknown))));
                (is_fine && !has_failures).then_some("ten rounds of requests are all served promptly")
            }
            _ => None,
        };
        complaint.map_or(Ok(()), |why| Err(why.to_owned()))
    }

    /// Whether the nodes' state goes on to show trouble, however briefly, although nothing is done to the world.
    fn gets_impaired(&self, now: &dyn Sim) -> bool {
        let mut world = now.fork();
        let end = now.when().at + self.patience() / 2;
        while world.next_event_time().is_some_and(|at| at <= end) {
            world.run(When { at: end, events: world.when().events + 1 }, None);
            if world.premises().is_some_and(|(condition, _)| condition == Condition::Impaired) {
                return true;
            }
        }
        false
    }

    fn try_remedy(&self, status: &Status, future: u64, lasting: &Experience) -> Result<(), String> {
        if lasting.unserved.is_empty() && status.remedy.is_empty() {
            return Ok(());
        }
        if status.remedy.is_empty() {
            let repairs = all_repairs(self.lab, &*self.world);
            let after = self.judge(&*self.settled(future, &repairs), self.patience());
            let is_cured = after.unserved.is_empty() && status.state != ServiceState::Finished;
            return if is_cured {
                Err("it names no remedy, although there is one".to_owned())
            } else {
                Ok(())
            };
        }
        let after = self.judge(&*self.settled(future, &status.remedy), self.patience());
        let gains = lasting.unserved.iter().any(|node| after.served.contains(node));
        let had_no_users = lasting.served.is_empty() && lasting.unserved.is_empty();
        let is_better = gains || (after.unserved.is_empty() || had_no_users) && !after.served.is_empty();
        if is_better { Ok(()) } else { Err(format!("after the remedy, what happens is {after:?}")) }
    }

    fn try_margin(&self, margin: &Margin, future: u64) -> Result<(), String> {
        let crashes: Vec<Input> = margin.among.iter().map(Input::Crash).collect();
        let survives = |first: u64, count: u64| {
            let some: Vec<_> =
                crashes.iter().cycle().skip(first as usize).take(count as usize).cloned().collect();
            self.judge(&*self.settled(future, &some), self.patience()).unserved.is_empty()
        };
        if !survives(self.seed % crashes.len() as u64, margin.crashes) {
            return Err(format!("it doesn't survive {margin:?}"));
        }
        if (0..crashes.len() as u64).all(|first| survives(first, margin.crashes + 1)) {
            return Err(format!("it survives more than {margin:?}"));
        }
        Ok(())
    }

    /// Returns a copy of the world that has received `inputs`. Each future has its own luck.
    fn copy(&self, future: u64, inputs: &[Input]) -> Box<dyn Sim> {
        let mut copy = self.world.future();
        if future > 0 {
            apply(&mut *copy, &Input::Reseed(self.seed * FUTURES + future));
        }
        for input in inputs {
            apply(&mut *copy, input);
        }
        copy
    }

    /// Like [`Run::copy`], after the system has had time to recover.
    fn settled(&self, future: u64, inputs: &[Input]) -> Box<dyn Sim> {
        let mut copy = self.copy(future, inputs);
        work_for(&mut *copy, self.patience() / 2);
        copy
    }

    fn judge(&self, world: &dyn Sim, time: Micros) -> Experience {
        (self.trial.judge)(&mut *world.fork(), time)
    }

    /// Leaves out the nodes with stalled disks, which are users only until they first have to write.
    fn unstalled(&self, nodes: &NodeSet) -> NodeSet {
        let frame = self.world.frame();
        nodes.iter().filter(|node| !frame.nodes[node.index()].is_disk_stalled).collect()
    }

    fn prompt(&self) -> Micros {
        self.trial.prompt + PROMPT_DELAYS * self.added_delay()
    }

    fn patience(&self) -> Micros {
        let jump = |(_, input): &(Micros, Input)| match input {
            Input::Skew { offset, .. } => offset.unsigned_abs(),
            _ => 0,
        };
        let longest_jump = self.inputs.iter().map(jump).max().unwrap_or(0);
        self.trial.patience + PATIENT_DELAYS * self.added_delay() + 2 * longest_jump
    }

    /// Returns the longest delay that an input has given to messages, in µs.
    fn added_delay(&self) -> Micros {
        let delay = |(_, input): &(Micros, Input)| match input {
            Input::Rule(rule) => rule.delay.sample(u64::MAX),
            Input::Set { key, value } if key == "delay_max" => *value as Micros,
            Input::Postpone(_, by) => *by,
            _ => 0,
        };
        self.inputs.iter().map(delay).max().unwrap_or(0)
    }
}

/// A service whose every message takes a minute must not say that it works.
pub fn assert_a_minutes_delay_is_noticed(world: &mut dyn Sim) {
    for key in ["delay_max", "delay_min"] {
        apply(world, &Input::Set { key: key.to_owned(), value: 60_000 * MS as i64 });
    }
    // A lab's own delay rules override those settings.
    let delay = DelayDistribution::Uniform { min: 60_000 * MS, max: 60_000 * MS };
    apply(
        world,
        &Input::Rule(DelayRule { from: NodeSet::default(), to: NodeSet::default(), kind: None, delay }),
    );
    work_for(world, 2_000 * MS);
    let status = world.status().expect("the lab has its own status");
    println!("with a minute's delay: [{:?}] {}", status.state, status.text());
    if status.state == ServiceState::Working {
        // That is true only of a job whose last message is already on its way.
        super::run_for(world, 60_000 * MS);
        assert_eq!(world.status().map(|later| later.state), Some(ServiceState::Finished), "{status:?}");
    }
}
