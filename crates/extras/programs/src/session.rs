//! What `netsplit test` and *Try to break it* both do: try seeds until one fails, then shrink that failure.
//! If none fails, they [look further](crate::Beyond).

use crate::{Beyond, Options, Plan, PlanError, Report, SECOND, Summary, Test, Variation, Verdict, shrink};
use netsplit_checkers::slices::{advance, pause};
use netsplit_text::t;
use serde::{Deserialize, Serialize};
use std::pin::pin;

/// Roughly how much [work](Test::work) a machine does in a second.
const WORK_PER_SECOND: u64 = 1_000_000_000;
/// The work for the further runs after a pass, which the variations share equally.
const FURTHER_WORK: u64 = 3 * WORK_PER_SECOND;
/// The most further runs with one variation. A trivial program could afford thousands.
const FURTHER_RUNS_MAX: u64 = 10;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Session {
    pub plans: Plans,
    /// The most runs to try, each with the next seed.
    pub runs: u64,
    /// No further run starts if it would probably end after this much real time.
    pub search_seconds: Option<u32>,
    pub shrink_seconds: u32,
    /// Whether a run that passes keeps its messages and logs too.
    pub is_recorded: bool,
    /// Whether further runs follow a pass. They never do for a native program or a saved failure.
    pub looks_further: bool,
}

/// Where the requests and faults come from.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Plans {
    Generated { options: Options, first_seed: u64 },
    Saved(Plan),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Progress {
    pub phase: Phase,
    pub seed: u64,
    /// The time spent in this phase, which is simulated during a run, real when shrinking, and otherwise estimated.
    pub seconds: u64,
    pub seconds_max: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Phase {
    Requests,
    Checks,
    Shrinking,
    LookingFurther,
}

/// What a session needs from the command line or the page.
pub trait Host {
    /// Returns a test with fresh processes. `is_repeat` says that the verdict is already known.
    ///
    /// # Errors
    /// Fails if the program can't be started.
    fn test(&self, is_repeat: bool) -> Result<Test, String>;

    /// The real time since any fixed moment. It decides how much is tried, but never a run's result.
    fn seconds(&self) -> f64;

    fn is_interrupted(&self) -> bool {
        false
    }

    fn on_progress(&self, progress: Progress);

    /// Receives the verdict before a failure is shrunk, or before the further runs after a pass.
    fn on_verdict(&self, _: &Summary, _: &Report) {}
}

impl Plans {
    /// Returns the plan of a run, counting from 0.
    ///
    /// # Errors
    /// Fails if an option is out of range.
    pub fn nth(&self, run: u64) -> Result<Plan, PlanError> {
        let seed = self.first_seed().wrapping_add(run);
        match self {
            Plans::Generated { options, .. } => Plan::generate(options.clone(), seed),
            Plans::Saved(saved) => {
                let mut plan = saved.clone();
                plan.seed = seed;
                Ok(plan)
            }
        }
    }

    pub fn first_seed(&self) -> u64 {
        let (Plans::Generated { first_seed: seed, .. } | Plans::Saved(Plan { seed, .. })) = self;
        *seed
    }

    pub fn is_saved(&self) -> bool {
        matches!(self, Plans::Saved(_))
    }
}

impl Session {
    pub const FIRST_SEED: u64 = 1;
    pub const SHRINK_SECONDS: u32 = 15;

    /// Returns a session of a single run.
    pub fn new(plans: Plans) -> Self {
        Session {
            plans,
            runs: 1,
            search_seconds: None,
            shrink_seconds: Self::SHRINK_SECONDS,
            is_recorded: false,
            looks_further: false,
        }
    }

    /// Returns the summary, and the report of the last run or of the shrunk failure.
    ///
    /// # Errors
    /// Fails if the options are invalid, the program can't be started, or a run is interrupted.
    pub async fn run(&self, host: &dyn Host) -> Result<(Summary, Report), String> {
        let (mut summary, mut report) = self.search(host).await?;
        summary.explain(&report);
        if summary.repeatable && summary.failure.is_some() {
            host.on_verdict(&summary, &report);
            report = Box::pin(self.shrink_and_record(&host.test(true)?, report, host)).await;
            summary.explain(&report);
        }
        let has_passed = summary.verdict == Verdict::Pass;
        if self.looks_further && has_passed && summary.repeatable && !self.plans.is_saved() {
            host.on_verdict(&summary, &report);
            summary.beyond = Box::pin(look_further(&report, host)).await;
        }
        Ok((summary, report))
    }

    async fn search(&self, host: &dyn Host) -> Result<(Summary, Report), String> {
        let began = host.seconds();
        let mut runs = 0;
        loop {
            let plan = self.plans.nth(runs).map_err(|why| why.to_string())?;
            let test = host.test(false)?;
            // A native run can't be repeated later to record it.
            let is_recorded = self.is_recorded || !test.is_repeatable();
            let work = async { if is_recorded { test.record(&plan).await } else { test.run(&plan).await } };
            let report = play(&test, &plan, work, host).await;
            let report = report.ok_or(t!("the test ended without a verdict"))?;
            runs += 1;
            let next_end = (host.seconds() - began) / runs as f64 * (runs + 1) as f64;
            let is_late = self.search_seconds.is_some_and(|limit| next_end > limit.into());
            if runs >= self.runs || is_late || report.verdict() != Verdict::Pass {
                return Ok((Summary::new(&report, runs), report));
            }
        }
    }

    async fn shrink_and_record(&self, test: &Test, mut failure: Report, host: &dyn Host) -> Report {
        let budget = if self.plans.is_saved() { 0 } else { self.shrink_seconds.into() };
        let began = host.seconds();
        let seed = failure.plan.seed;
        let progress = || {
            let seconds = (host.seconds() - began) as u64;
            let progress = Progress { phase: Phase::Shrinking, seed, seconds, seconds_max: Some(budget) };
            (seconds < budget).then_some(progress)
        };
        Box::pin(watch(shrink(test, &mut failure), progress, host)).await;
        // The extra reads can change the run, and then it is shown without them.
        if let Some(kind) = failure.wrong_final_read()
            && let Some(shown) = play(test, &failure.plan, test.demonstrate(&failure.plan), host).await
            && shown.wrong_final_read() == Some(kind)
        {
            return shown;
        }
        if failure.trace.is_some() {
            return failure;
        }
        let recorded = play(test, &failure.plan, test.record(&failure.plan), host).await;
        recorded.filter(|report| report.verdict() == Verdict::Violation).unwrap_or(failure)
    }
}

/// Stops at the first finding. It counts work and not time, so it finds the same on every machine.
async fn look_further(pass: &Report, host: &dyn Host) -> Beyond {
    let variations = Variation::all_for(&pass.plan.options);
    let share = FURTHER_WORK / variations.len() as u64;
    let mut beyond = Beyond::default();
    for (finished, variation) in (0..).zip(variations) {
        let options = variation.options(pass, share);
        let mut spent = 0;
        for run in 1..=FURTHER_RUNS_MAX {
            let Ok(plan) = Plan::generate(options.clone(), pass.plan.seed.wrapping_add(run)) else { break };
            let Ok(test) = host.test(true) else { break };
            let progress = || {
                let seconds = (finished * share + share.min(spent + test.work())) / WORK_PER_SECOND;
                let seconds_max = Some(FURTHER_WORK / WORK_PER_SECOND);
                // A shorter test is hardly cheaper if the nodes gossip all the time, so a run can exceed the share.
                let is_affordable = test.work() <= pass.work + share;
                let seed = pass.plan.seed;
                is_affordable.then_some(Progress { phase: Phase::LookingFurther, seed, seconds, seconds_max })
            };
            let Some(report) = watch(test.run(&plan), progress, host).await else { break };
            beyond.add(variation, &report);
            if beyond.finding.is_some() {
                return beyond;
            }
            spent += report.work;
            if spent + report.work > share {
                break;
            }
        }
    }
    beyond
}

/// Does `work`, which is a run of `plan` by `test`, and reports its progress.
async fn play(
    test: &Test,
    plan: &Plan,
    work: impl Future<Output = Report>,
    host: &dyn Host,
) -> Option<Report> {
    let limit = plan.options.time_limit_us.div_ceil(SECOND);
    let progress = || {
        let (phase, seconds, seconds_max) = match test.elapsed() / SECOND {
            seconds if seconds <= limit => (Phase::Requests, seconds, Some(limit)),
            seconds => (Phase::Checks, seconds - limit, None),
        };
        Some(Progress { phase, seed: plan.seed, seconds, seconds_max })
    };
    Box::pin(watch(work, progress, host)).await
}

/// Does `work` until it ends, `progress` returns `None`, or the user interrupts it.
async fn watch<T>(
    work: impl Future<Output = T>,
    progress: impl Fn() -> Option<Progress>,
    host: &dyn Host,
) -> Option<T> {
    let mut work = pin!(work);
    let mut reported = None;
    while !host.is_interrupted() {
        let now = progress()?;
        if reported.replace(now) != Some(now) {
            host.on_progress(now);
        }
        if let Some(result) = advance(work.as_mut()) {
            return Some(result);
        }
        pause().await;
    }
    None
}
