//! Where a search stands: what was asked for, what its parts have told, what came of it. Pure data; who does the work
//! is told what to do [`WorkerInstruction`].

use super::describe;
use crate::player::Player;
use crate::scenario::{Scenario, link};
use crate::search::{Failure, Job, JobProgress, JobUpdate, SearchProgress, SearchQuestion};
use netsplit_sim::{Micros, NetworkConfig, When};

/// The command line marks a solution with as many.
const SCHEDULES_TO_PASS: u64 = 1_000;

/// What the reader can ask for.
#[derive(Clone, Debug, PartialEq)]
pub enum SearchCardAction {
    /// Show the card and search, unless that is going on.
    OpenAndStart,
    /// Search once more, as the form says now.
    Restart,
    /// Search on, with the next seed.
    ContinueWithNextSeed,
    /// Stop at once. A schedule that was being shortened is kept as short as it is.
    Cancel,
    /// Take the card away.
    Close,
    /// Something in the form was changed.
    EditRequest(SearchRequest),
    /// Play what was found, beside the card that tells of it.
    PlayBesideCard,
    /// Play what was found, and nothing else: where there is little room, the card goes.
    PlayAndCloseDrawer,
    /// Copy its link.
    CopyLink,
    /// Save it as a scenario file.
    SaveScenario,
}

/// What the form says.
#[derive(Clone, Debug, PartialEq)]
pub struct SearchRequest {
    /// From the moment shown, else from the start.
    pub from_shown: bool,
    /// Any fault, else those that are tolerated.
    pub any_fault: bool,
    /// How many schedules.
    pub runs: u64,
    /// For how long at most, seconds.
    pub seconds: u64,
    /// The search's seed.
    pub seed: u64,
}

impl Default for SearchRequest {
    fn default() -> Self {
        SearchRequest { from_shown: false, any_fault: false, runs: 100_000, seconds: 60, seed: 1 }
    }
}

/// A schedule that was found.
#[derive(Clone, Debug, PartialEq)]
pub struct FoundFailure {
    /// The failing schedule.
    pub failure: Failure,
    /// How many inputs it had at first.
    pub first: u32,
    /// How many shorter ones were tried.
    pub tried: u64,
    /// What is done in it, in words.
    pub steps: Vec<(Micros, String)>,
}

/// How far it is.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum SearchPhase {
    /// Nothing has been asked for yet.
    #[default]
    NotStarted,
    /// Schedules are tried.
    Searching,
    /// One violates something; it is being shortened.
    Shrinking(FoundFailure),
    /// One was found; whether nothing more can be taken away from it.
    Found(FoundFailure, bool),
    /// None was found in all schedules, or in the time there was.
    NothingFound {
        /// Whether the time was over first.
        late: bool,
    },
    /// It was stopped.
    Stopped,
    /// It cannot be done, and why.
    Refused(String),
}

impl SearchPhase {
    /// The word of `data-search`.
    pub fn as_str(&self) -> &'static str {
        match self {
            SearchPhase::NotStarted => "asking",
            SearchPhase::Searching => "searching",
            SearchPhase::Shrinking(_) => "shrinking",
            SearchPhase::Found(..) => "found",
            SearchPhase::NothingFound { .. } => "nothing",
            SearchPhase::Stopped => "stopped",
            SearchPhase::Refused(_) => "refused",
        }
    }
}

/// What the search workers should do next.
#[derive(Clone, Debug, PartialEq)]
pub enum WorkerInstruction {
    /// Go on.
    Continue,
    /// Leave everything and do this.
    Shrink(Box<Job>),
    /// Leave everything.
    Stop,
}

/// A search.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SearchState {
    /// Whether its card is shown.
    pub open: bool,
    /// What the form says.
    pub form: SearchRequest,
    /// How far it is.
    pub phase: SearchPhase,
    /// How long it has taken, seconds.
    pub seconds: f64,
    /// How many workers have been at it; none where the page itself did it.
    pub workers: usize,
    /// Whether the link has been copied.
    pub copied: bool,
    /// What it was begun with.
    begun: Option<(SearchQuestion, SearchRequest)>,
    parts: Vec<SearchProgress>,
    over: Vec<bool>,
}

impl SearchState {
    /// The run that the form asks to search. Unless the search continues from the moment shown, it doesn't inherit the
    /// faults of an earlier one: they would be missing from its report, and lasting loss excuses a lack of progress.
    pub fn scenario_to_search(&self, player: &Player) -> Scenario {
        if self.form.from_shown {
            return player.to_scenario();
        }
        let mut run = player.scenario_without_injected_faults();
        // An exercise is always marked on the default network.
        if player.lab().program().is_some_and(|program| program.exercise.is_some()) {
            run.settings = run.settings_at(run.shown);
            run.settings.retain(|(key, _)| !NetworkConfig::has_setting(key));
            run.inputs.clear();
        }
        run
    }

    /// Begins to search the run of `scenario`, in so many parts; returns their jobs.
    pub fn start_and_create_jobs(&mut self, scenario: &Scenario, parts: usize) -> Vec<Job> {
        let wish = self.form.clone();
        let question = SearchQuestion {
            run: link::encode(scenario),
            from_shown: wish.from_shown,
            any_fault: wish.any_fault,
            seed: wish.seed,
        };
        let (of, runs) = (parts as u64, wish.runs);
        let job = |shard| Job::Search { question: question.clone(), shard, of, runs };
        let jobs = (0..of).map(job).collect();
        self.parts = vec![SearchProgress::default(); parts];
        self.over = vec![false; parts];
        self.begun = Some((question, wish));
        (self.phase, self.seconds, self.copied) = (SearchPhase::Searching, 0.0, false);
        jobs
    }

    /// Whether it is searching or shrinking.
    pub fn is_running(&self) -> bool {
        matches!(self.phase, SearchPhase::Searching | SearchPhase::Shrinking(_))
    }

    /// What it was begun with.
    pub fn request(&self) -> &SearchRequest {
        self.begun.as_ref().map_or(&self.form, |(_, wish)| wish)
    }

    /// The run that is searched.
    pub fn searched_scenario(&self) -> Option<Scenario> {
        link::decode(&self.begun.as_ref()?.0.run).ok()
    }

    /// What was found, so far.
    pub fn found_failure(&self) -> Option<&FoundFailure> {
        match &self.phase {
            SearchPhase::Shrinking(found) | SearchPhase::Found(found, _) => Some(found),
            _ => None,
        }
    }

    /// How many schedules have been tried, and their events.
    pub fn schedule_and_event_counts(&self) -> (u64, u64) {
        let sum = |of: fn(&SearchProgress) -> u64| self.parts.iter().map(of).sum();
        (sum(|part| part.runs), sum(|part| part.events))
    }

    /// Whether it has found nothing in enough schedules from the start for an exercise to count as solved.
    pub fn has_passed(&self) -> bool {
        matches!(self.phase, SearchPhase::NothingFound { .. })
            && self.schedule_and_event_counts().0 >= SCHEDULES_TO_PASS
            && !self.request().from_shown
    }

    /// Settings that the search adds, because without them nothing could show.
    pub fn setting_overrides(&self) -> &[(String, i64)] {
        self.parts.iter().map(|part| &part.assumed[..]).max_by_key(|assumed| assumed.len()).unwrap_or(&[])
    }

    /// How much of the search is over, per cent: of its schedules or of its time, whichever is further.
    pub fn progress_percent(&self) -> u64 {
        let wish = self.request();
        let share = |done: f64, all: u64| done / all.max(1) as f64 * 100.0;
        share(self.schedule_and_event_counts().0 as f64, wish.runs)
            .max(share(self.seconds, wish.seconds))
            .clamp(0.0, 100.0) as u64
    }

    /// Hears from a part.
    pub fn on_worker_update(&mut self, part: usize, update: JobUpdate) -> WorkerInstruction {
        match (update.reply, &mut self.phase) {
            (JobProgress::Refused(why), _) => self.fail_with_reason(why),
            (JobProgress::SearchProgress(tried), SearchPhase::Searching) if part < self.parts.len() => {
                (self.parts[part], self.over[part]) = (tried, update.over);
                self.conclude()
            }
            (JobProgress::Shrunk { best, first, tried }, SearchPhase::Shrinking(found)) => {
                if best != found.failure {
                    found.steps = describe::describe_failure_inputs(&best);
                }
                (found.failure, found.first, found.tried) = (best, first, tried);
                if !update.over {
                    return WorkerInstruction::Continue;
                }
                self.phase = SearchPhase::Found(found.clone(), true);
                WorkerInstruction::Stop
            }
            _ => WorkerInstruction::Continue,
        }
    }

    /// Time passes: `seconds` since it began.
    pub fn on_time_passed(&mut self, seconds: f64) -> WorkerInstruction {
        self.seconds = seconds;
        let late = seconds >= self.request().seconds as f64;
        if late && self.phase == SearchPhase::Searching && self.lowest().is_none() {
            self.phase = SearchPhase::NothingFound { late };
            return WorkerInstruction::Stop;
        }
        WorkerInstruction::Continue
    }

    /// Stops. What has been found is kept.
    pub fn cancel(&mut self) {
        self.phase = match std::mem::take(&mut self.phase) {
            SearchPhase::Searching => SearchPhase::Stopped,
            SearchPhase::Shrinking(found) => SearchPhase::Found(found, false),
            other => other,
        };
    }

    /// It cannot be done.
    pub fn fail_with_reason(&mut self, why: String) -> WorkerInstruction {
        self.phase = SearchPhase::Refused(why);
        WorkerInstruction::Stop
    }

    /// The failure of the lowest number so far.
    fn lowest(&self) -> Option<&Failure> {
        self.parts.iter().filter_map(|part| part.failure.as_ref()).min_by_key(|failure| failure.run)
    }

    /// What follows from what the parts have tried. The answer is the failing schedule of the lowest number, however
    /// many parts there are and whichever is the fastest: so it stands once no part can find a lower one.
    fn conclude(&mut self) -> WorkerInstruction {
        let parts = || self.parts.iter().zip(&self.over);
        let Some(failure) = self.lowest().cloned() else {
            if !parts().all(|(_, over)| *over) {
                return WorkerInstruction::Continue;
            }
            self.phase = SearchPhase::NothingFound { late: false };
            return WorkerInstruction::Stop;
        };
        if !parts().all(|(part, over)| *over || part.next > failure.run) {
            return WorkerInstruction::Continue;
        }
        let Some((question, _)) = self.begun.clone() else { return WorkerInstruction::Stop };
        let job = Job::Shrink { question, failure: failure.clone() };
        let (first, steps) = (failure.inputs, describe::describe_failure_inputs(&failure));
        self.phase = SearchPhase::Shrinking(FoundFailure { failure, first, tried: 0, steps });
        WorkerInstruction::Shrink(Box::new(job))
    }

    /// From where what was found is played at the earliest: from the moment that was searched from, or from the start.
    pub fn replay_start_instant(&self) -> When {
        let from_shown = self.request().from_shown;
        self.searched_scenario().filter(|_| from_shown).map_or(When::after_all_events_at(0), |run| run.shown)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::labs;
    use crate::player::{Player, Setup};
    use crate::search::{BEGIN, RunningJob};

    /// A run of the first lab without its rule of this number.
    fn without(rule: usize) -> Scenario {
        let lab = labs::all()[0];
        let rule = lab.params().filter(|param| param.rule).nth(rule).expect("the lab has rules");
        let settings = vec![(rule.key.to_owned(), 0)];
        Scenario { lab: lab.about.id.to_owned(), settings, seed: 7, ..Scenario::default() }
    }

    /// Begins a job: outside the page all code is there.
    fn start(job: Job) -> RunningJob {
        BEGIN.get().expect("what begins jobs is there")(job)
    }

    /// Carries a search out, its parts in turn, the last ones faster by `haste` steps; returns it when it needs
    /// somebody to shorten what was found, or when it is over.
    fn searched(
        run: &Scenario,
        wish: SearchRequest,
        parts: usize,
        haste: usize,
    ) -> (SearchState, Option<Job>) {
        let mut search = SearchState { form: wish, ..SearchState::default() };
        let mut sessions: Vec<RunningJob> =
            search.start_and_create_jobs(run, parts).into_iter().map(start).collect();
        loop {
            for (part, session) in sessions.iter_mut().enumerate() {
                let mut steps = 1 + part * haste;
                let update = session.work(|| {
                    steps -= 1;
                    steps == 0
                });
                match search.on_worker_update(part, update) {
                    WorkerInstruction::Continue => {}
                    WorkerInstruction::Shrink(job) => return (search, Some(*job)),
                    WorkerInstruction::Stop => return (search, None),
                }
            }
        }
    }

    fn wish(runs: u64) -> SearchRequest {
        SearchRequest { runs, ..SearchRequest::default() }
    }

    #[test]
    fn the_same_is_found_by_any_number_of_workers() {
        for rule in [1, 2] {
            let find =
                |parts, haste| searched(&without(rule), wish(2_000), parts, haste).0.found_failure().cloned();
            let alone = find(1, 0).expect("the absence of the rule shows");
            for (parts, haste) in [(2, 0), (2, 7), (3, 1), (8, 3)] {
                assert_eq!(find(parts, haste).as_ref(), Some(&alone), "{parts} parts");
            }
        }
    }

    #[test]
    fn what_is_found_is_shortened_and_can_be_watched() {
        let (mut search, job) = searched(&without(2), wish(2_000), 2, 0);
        let mut session = start(job.expect("the absence of the rule shows"));
        let first = search.found_failure().expect("something was found").first;
        while search.on_worker_update(0, session.work(|| true)) == WorkerInstruction::Continue {}
        let SearchPhase::Found(found, true) = &search.phase else { panic!("{:?}", search.phase) };
        assert!(found.failure.inputs <= first && found.failure.inputs as usize == found.steps.len());
        let run = link::decode(&found.failure.link).expect("the link can be read");
        let mut player =
            Player::new(Setup::new(labs::all()[0], Vec::new(), 7)).expect("the lab's own settings are valid");
        player
            .play_scenario_as_new_branch(&run, "Broken".to_owned(), search.replay_start_instant())
            .expect("the run fits its lab");
        assert!(player.current_instant() < run.shown && player.current_branch().name == "Broken");
        assert_eq!(player.recording_end(), run.shown);
        while player.is_playing() {
            player.advance_by_real_seconds(0.1);
        }
        assert_eq!((player.current_instant(), player.world().violation_count()), (run.shown, 1));
        assert!(player.undo() && player.branches().len() == 1);
    }

    #[test]
    fn nothing_is_found_where_there_is_nothing() {
        let run = Scenario { settings: Vec::new(), ..without(0) };
        let (search, job) = searched(&run, wish(50), 3, 1);
        assert_eq!(
            (job, search.schedule_and_event_counts().0, &search.phase),
            (None, 50, &SearchPhase::NothingFound { late: false })
        );
        assert_eq!(search.progress_percent(), 100);
    }

    #[test]
    fn time_stops_a_search_and_so_does_the_reader() {
        let mut search =
            SearchState { form: SearchRequest { seconds: 10, ..wish(50) }, ..SearchState::default() };
        search.start_and_create_jobs(&without(0), 1);
        assert_eq!(
            (search.on_time_passed(5.0), search.progress_percent()),
            (WorkerInstruction::Continue, 50)
        );
        assert_eq!(
            (search.on_time_passed(10.0), &search.phase),
            (WorkerInstruction::Stop, &SearchPhase::NothingFound { late: true })
        );
        search.start_and_create_jobs(&without(0), 1);
        search.cancel();
        assert_eq!(search.phase, SearchPhase::Stopped);
        let late = JobUpdate {
            reply: JobProgress::SearchProgress(SearchProgress { runs: 9, ..SearchProgress::default() }),
            over: true,
        };
        assert_eq!(
            (search.on_worker_update(0, late), search.phase),
            (WorkerInstruction::Continue, SearchPhase::Stopped)
        );
    }

    #[test]
    fn a_question_that_cannot_be_searched_says_why() {
        let run = Scenario { lab: "nowhere".to_owned(), ..without(0) };
        let (search, _) = searched(&run, wish(50), 1, 0);
        assert!(
            matches!(&search.phase, SearchPhase::Refused(why) if why.contains("nowhere")),
            "{:?}",
            search.phase
        );
    }
}
