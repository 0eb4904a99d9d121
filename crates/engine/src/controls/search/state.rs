//! The state of a search: the request, the workers' progress and the result. This is pure data; the caller
//! controls the workers by following each [`WorkerInstruction`] that is returned.

use super::describe;
use crate::lab::{EventCost, Lab};
use crate::player::{Player, queries};
use crate::scenario::{Scenario, payload};
use crate::search::{Failure, Job, JobProgress, JobUpdate, SearchProgress, SearchQuestion};
use netsplit_sim::{Micros, NetworkConfig, When};

/// The number of schedules that a solution must pass. The command line uses the same number when marking
/// solutions.
pub const SCHEDULES_TO_PASS: u64 = 1_000;

const SLOW_LAB_RUNS: u64 = 10_000;

#[derive(Clone, Debug, PartialEq)]
pub enum SearchCardAction {
    /// Show the card and start a search, unless one is already running.
    OpenAndStart,
    /// Search again with the form's current values.
    Restart,
    ContinueWithNextSeed,
    /// Stop immediately. If a schedule was being shrunk, the shortest version so far is kept.
    Cancel,
    Close,
    EditRequest(SearchRequest),
    /// Play the failing schedule, and keep the card open.
    PlayBesideCard,
    /// Play the failing schedule, and close the card if space is tight.
    PlayAndCloseDrawer,
    CopyLink,
    SaveScenario,
}

/// The options in the search form.
#[derive(Clone, Debug, PartialEq)]
pub struct SearchRequest {
    /// Whether to search from the instant shown rather than from the start.
    pub from_shown: bool,
    /// Whether to inject any kind of fault, rather than only those that the protocol should tolerate.
    pub any_fault: bool,
    /// The maximum number of schedules to try.
    pub runs: u64,
    /// The time limit, in seconds.
    pub seconds: u64,
    pub seed: u64,
}

impl Default for SearchRequest {
    fn default() -> Self {
        SearchRequest { from_shown: false, any_fault: false, runs: 100_000, seconds: 60, seed: 1 }
    }
}

impl SearchRequest {
    /// Returns the default request, with as many schedules as `lab` can afford.
    pub fn for_lab(lab: &Lab) -> Self {
        match lab.capabilities.event_cost {
            EventCost::SlowEveryTime => SearchRequest { runs: SLOW_LAB_RUNS, ..SearchRequest::default() },
            EventCost::Negligible | EventCost::Memoised => SearchRequest::default(),
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct FoundFailure {
    pub failure: Failure,
    /// The number of inputs before shrinking.
    pub first: u32,
    /// The number of shorter schedules tried.
    pub tried: u64,
    /// The time and description of each input.
    pub steps: Vec<(Micros, String)>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub enum SearchPhase {
    #[default]
    NotStarted,
    Searching,
    Shrinking(FoundFailure),
    /// A failing schedule was found.
    Found {
        failure: FoundFailure,
        is_fully_shrunk: bool,
    },
    /// No schedule failed before the schedule limit or the time limit was reached.
    NothingFound {
        /// Whether the search ran out of time.
        late: bool,
    },
    Stopped,
    Refused(String),
}

impl SearchPhase {
    /// Returns the value of the `data-search` attribute.
    pub fn as_str(&self) -> &'static str {
        match self {
            SearchPhase::NotStarted => "asking",
            SearchPhase::Searching => "searching",
            SearchPhase::Shrinking(_) => "shrinking",
            SearchPhase::Found { .. } => "found",
            SearchPhase::NothingFound { .. } => "nothing",
            SearchPhase::Stopped => "stopped",
            SearchPhase::Refused(_) => "refused",
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum WorkerInstruction {
    Continue,
    /// Abandon the current jobs and run this job to shrink the failing schedule.
    Shrink(Box<Job>),
    /// Abandon all jobs.
    Stop,
}

/// The state of the search card and its search.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SearchState {
    /// Whether the search card is shown.
    pub open: bool,
    pub form: SearchRequest,
    pub phase: SearchPhase,
    /// The elapsed time of the search, in seconds.
    pub seconds: f64,
    /// The number of workers used, or 0 if the search ran on the page's own thread.
    pub workers: usize,
    pub copied: bool,
    /// The question and options that the search was started with.
    started: Option<(SearchQuestion, SearchRequest)>,
    /// The lab being searched. The player moves on to another lab when the user edits a program.
    lab: Option<&'static Lab>,
    progress_by_shard: Vec<SearchProgress>,
    finished: Vec<bool>,
}

impl SearchState {
    /// Returns the run to search. Unless the search continues from the moment shown, faults injected by an
    /// earlier search are removed. If they were kept, they would affect the run without appearing in the
    /// report, and permanent message loss would excuse a lack of progress.
    pub fn scenario_to_search(&self, player: &Player) -> Scenario {
        if self.form.from_shown {
            return queries::to_scenario(&player.timeline);
        }
        let mut run = queries::scenario_without_injected_faults(&player.timeline);
        // An exercise is always marked on the default network.
        if player.lab().backend().exercise().is_some() {
            run.settings = run.settings_at(run.shown);
            run.settings.retain_values(|(key, _)| !NetworkConfig::has_setting(key));
            run.inputs.clear();
        }
        run
    }

    pub fn start_and_create_jobs(
        &mut self,
        lab: &'static Lab,
        scenario: &Scenario,
        shard_count: usize,
    ) -> Vec<Job> {
        let SearchRequest { from_shown, any_fault, seed, runs, .. } = self.form;
        let run = payload::encode(scenario, lab.compression());
        let question = SearchQuestion { run, from_shown, any_fault, seed };
        let of = shard_count as u64;
        let jobs = (0..of).map(|shard| Job::Search { question: question.clone(), shard, of, runs }).collect();

        self.progress_by_shard = vec![SearchProgress::default(); shard_count];
        self.finished = vec![false; shard_count];
        self.lab = Some(lab);
        self.started = Some((question, self.form.clone()));
        self.phase = SearchPhase::Searching;
        self.seconds = 0.0;
        self.copied = false;
        jobs
    }

    pub fn is_running(&self) -> bool {
        matches!(self.phase, SearchPhase::Searching | SearchPhase::Shrinking(_))
    }

    /// Returns the options that the search was started with, or the form's values if it hasn't started.
    pub fn request(&self) -> &SearchRequest {
        self.started.as_ref().map_or(&self.form, |(_, request)| request)
    }

    pub fn searched_lab(&self) -> Option<&'static Lab> {
        self.lab
    }

    pub fn searched_scenario(&self) -> Option<Scenario> {
        payload::decode(&self.started.as_ref()?.0.run, self.lab?.compression()).ok()
    }

    /// Returns the shortest failing schedule found so far.
    pub fn found_failure(&self) -> Option<&FoundFailure> {
        match &self.phase {
            SearchPhase::Shrinking(found) | SearchPhase::Found { failure: found, .. } => Some(found),
            _ => None,
        }
    }

    pub fn schedule_and_event_counts(&self) -> (u64, u64) {
        (self.schedule_count(), self.progress_by_shard.iter().map(|shard| shard.events).sum())
    }

    fn schedule_count(&self) -> u64 {
        self.progress_by_shard.iter().map(|shard| shard.runs).sum()
    }

    /// Returns whether an exercise counts as solved: enough schedules were run from the start, and none
    /// failed.
    pub fn has_passed(&self) -> bool {
        matches!(self.phase, SearchPhase::NothingFound { .. })
            && self.schedule_count() >= SCHEDULES_TO_PASS
            && !self.request().from_shown
    }

    /// Returns the settings that the search had to override to make a violation possible.
    pub fn setting_overrides(&self) -> &[(String, i64)] {
        self.progress_by_shard
            .iter()
            .map(|shard| &shard.assumed[..])
            .max_by_key(|assumed| assumed.len())
            .unwrap_or(&[])
    }

    /// Returns the percentage of the schedule limit or of the time limit that has been used, whichever is
    /// higher.
    pub fn progress_percent(&self) -> u64 {
        let request = self.request();
        let of_runs = self.schedule_count() as f64 / request.runs.max(1) as f64;
        let of_time = self.seconds / request.seconds.max(1) as f64;
        (of_runs.max(of_time) * 100.0).clamp(0.0, 100.0) as u64
    }

    pub fn on_worker_update(&mut self, shard: usize, update: JobUpdate) -> WorkerInstruction {
        match (update.reply, &mut self.phase) {
            (JobProgress::Refused(why), _) => self.fail_with_reason(why),
            (JobProgress::SearchProgress(tried), SearchPhase::Searching)
                if shard < self.progress_by_shard.len() =>
            {
                self.progress_by_shard[shard] = tried;
                self.finished[shard] = update.over;
                self.conclude()
            }
            (JobProgress::Shrunk { best, first, tried }, SearchPhase::Shrinking(found)) => {
                if let Some(lab) = self.lab
                    && best.link != found.failure.link
                {
                    found.steps = describe::describe_failure_inputs(lab, &best);
                    found.failure = best;
                }
                found.first = first;
                found.tried = tried;
                if !update.over {
                    return WorkerInstruction::Continue;
                }
                self.phase = SearchPhase::Found { failure: found.clone(), is_fully_shrunk: true };
                WorkerInstruction::Stop
            }
            _ => WorkerInstruction::Continue,
        }
    }

    /// Records that `seconds` have elapsed since the search began, and enforces the time limit.
    pub fn on_time_passed(&mut self, seconds: f64) -> WorkerInstruction {
        self.seconds = seconds;
        let late = seconds >= self.request().seconds as f64;
        if late && self.phase == SearchPhase::Searching && self.lowest_failure().is_none() {
            self.phase = SearchPhase::NothingFound { late };
            return WorkerInstruction::Stop;
        }
        WorkerInstruction::Continue
    }

    /// Stops the search, keeping any failure already found.
    pub fn cancel(&mut self) {
        self.phase = match std::mem::take(&mut self.phase) {
            SearchPhase::Searching => SearchPhase::Stopped,
            SearchPhase::Shrinking(found) => SearchPhase::Found { failure: found, is_fully_shrunk: false },
            other => other,
        };
    }

    pub fn fail_with_reason(&mut self, why: String) -> WorkerInstruction {
        self.phase = SearchPhase::Refused(why);
        WorkerInstruction::Stop
    }

    fn lowest_failure(&self) -> Option<&Failure> {
        self.progress_by_shard
            .iter()
            .filter_map(|shard| shard.failure.as_ref())
            .min_by_key(|failure| failure.run)
    }

    /// Decides what to do next, given each shard's progress. The search always reports the lowest-numbered
    /// failing schedule, regardless of the number or speed of the workers. A failure is therefore only final
    /// once no shard can find a lower-numbered one.
    fn conclude(&mut self) -> WorkerInstruction {
        let Some(failure) = self.lowest_failure().cloned() else {
            if self.finished.contains(&false) {
                return WorkerInstruction::Continue;
            }
            self.phase = SearchPhase::NothingFound { late: false };
            return WorkerInstruction::Stop;
        };
        let mut searches = self.progress_by_shard.iter().zip(&self.finished);
        if !searches.all(|(shard, finished)| *finished || shard.next > failure.run) {
            return WorkerInstruction::Continue;
        }
        let Some(((question, _), lab)) = self.started.clone().zip(self.lab) else {
            return WorkerInstruction::Stop;
        };
        let job = Job::Shrink { question, failure: failure.clone() };
        let first = failure.inputs;
        let steps = describe::describe_failure_inputs(lab, &failure);
        self.phase = SearchPhase::Shrinking(FoundFailure { failure, first, tried: 0, steps });
        WorkerInstruction::Shrink(Box::new(job))
    }

    /// Returns the earliest instant from which to replay the failure, which is where the search started.
    pub fn replay_start_instant(&self) -> When {
        match self.searched_scenario() {
            Some(run) if self.request().from_shown => run.shown,
            _ => When::after_all_events_at(0),
        }
    }
}
