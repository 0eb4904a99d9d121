//! Runs the violation search for the page: starts the search, handles worker updates and shows the result.

use super::{LoadedLabPanels, scroll_to_stage};
use crate::page::run::search::{SearchWorkers, WorkerUpdate, panel};
use crate::page::run::solved_challenges::mark_solved;
use crate::platform;
use netsplit_catalogue::file;
use netsplit_catalogue::labs::find_lab;
use netsplit_catalogue::link;
use netsplit_engine::controls::search::describe::{failure_branch_name, screen_reader_text};
use netsplit_engine::controls::search::{
    SearchCardAction, SearchPhase, SearchRequest, SearchState, WorkerInstruction,
};
use netsplit_engine::controls::{Msg, Notice, Playback, Tab};
use netsplit_engine::player::queries;
use netsplit_engine::search::JobUpdate;
use netsplit_text::{t, tr};
use std::rc::Rc;
use yew::Callback;

/// The time between redraws of the search's progress, in seconds.
const DRAWN: f64 = 0.2;

/// The state of the page's violation search, and the workers that run it.
pub struct SearchRunner {
    pub state: Rc<SearchState>,
    team: SearchWorkers,
    /// The time at which the search began, in milliseconds since the page loaded.
    began: f64,
    since_drawn: f64,
    /// The last status announced to screen readers.
    announced: String,
    /// The id of the card's button to focus once it is rendered.
    wants_focus: Option<&'static str>,
    wants_scroll: bool,
}

impl SearchRunner {
    /// Creates an idle runner. `on_update` receives the workers' updates.
    pub fn new(on_update: Callback<WorkerUpdate>) -> Self {
        SearchRunner {
            state: Rc::default(),
            team: SearchWorkers::new(on_update),
            began: 0.0,
            since_drawn: 0.0,
            announced: String::new(),
            wants_focus: None,
            wants_scroll: false,
        }
    }

    fn state(&mut self) -> &mut SearchState {
        Rc::make_mut(&mut self.state)
    }

    /// Carries out any pending request to focus the card or scroll to it, once the card has been rendered.
    pub fn focus_card_if_requested(&mut self) {
        self.wants_focus.take_if(|id| platform::focus(id));
        self.wants_scroll = self.wants_scroll && !panel::scroll_into_view();
    }

    /// Stops the search and discards its result, which applied to the old code. The form is kept.
    pub fn forget(&mut self) {
        self.team.stop();
        let form = self.state.form.clone();
        self.state = Rc::default();
        self.state().form = form;
        self.announced.clear();
    }

    /// Stops the workers and marks the search as cancelled.
    fn cancel(&mut self) {
        self.team.stop();
        self.state().cancel();
    }

    /// Handles a worker's update. Returns `false` if the update only reports progress.
    fn on_update(&mut self, part: usize, update: JobUpdate) -> bool {
        let next = self.state().on_worker_update(part, update);
        self.follow(next)
    }

    fn follow(&mut self, next: WorkerInstruction) -> bool {
        match next {
            WorkerInstruction::Continue => return false,
            WorkerInstruction::Stop => self.team.stop(),
            WorkerInstruction::Shrink(job) => {
                if self.state.workers == 0 || !self.team.start(std::slice::from_ref(&job)) {
                    self.team.start_on_main_thread(*job);
                }
            }
        }
        true
    }
}

/// Whether the card shares the page with a code editor, which leaves less room for everything else.
fn has_editor(playback: &Playback) -> bool {
    playback.player().lab().capabilities.is_editable
}

impl LoadedLabPanels {
    /// Handles an action from the search card.
    pub(super) fn handle_search_msg(&mut self, ask: SearchCardAction, playback: &mut Playback) {
        match ask {
            SearchCardAction::OpenAndStart => {
                // In the playground, a list of causes would hide the card.
                if has_editor(playback) {
                    self.dispatch.emit(Msg::Select(None));
                }
                self.try_to_break_it(playback);
            }
            SearchCardAction::Restart => self.begin_search(playback),
            SearchCardAction::ContinueWithNextSeed => {
                let state = self.search.state();
                state.form.seed = state.request().seed.wrapping_add(1);
                self.begin_search(playback);
            }
            SearchCardAction::Cancel => {
                self.search.cancel();
                // Without this, the previous failure would stay on the stage next to the description of the
                // new failure.
                if has_editor(playback) {
                    self.play_found(playback);
                }
            }
            SearchCardAction::Close => {
                self.search.cancel();
                self.search.state().open = false;
            }
            SearchCardAction::EditRequest(wish) => self.search.state().form = wish,
            SearchCardAction::PlayBesideCard => self.play_found(playback),
            SearchCardAction::PlayAndCloseDrawer => {
                self.play_found(playback);
                self.are_panels_open = false;
            }
            SearchCardAction::CopyLink => self.copy_found(),
            SearchCardAction::SaveScenario => self.save_found(playback),
        }
        self.announce_search(playback);
    }

    /// Opens the search card and starts a search, unless one is already running.
    fn try_to_break_it(&mut self, playback: &Playback) {
        if self.tab != Some(Tab::BreakIt) {
            self.tab = Some(Tab::BreakIt);
            // Switching tabs can remove the focused element, except in the playground, where the search
            // button stays in place.
            self.search.wants_focus = (!has_editor(playback)).then_some("hunt-go");
        }
        self.are_panels_open = true;
        self.is_table_open = false;
        if self.search.state.form == SearchRequest::default() {
            self.search.state().form = SearchRequest::for_lab(playback.player().lab());
        }
        self.search.state().open = true;
        if !self.search.state.is_running() {
            self.begin_search(playback);
        }
    }

    fn begin_search(&mut self, playback: &Playback) {
        let scenario = self.search.state.scenario_to_search(&playback.player());
        let search = &mut self.search;
        search.began = platform::now();
        search.wants_scroll = true;
        let workers = platform::cores_to_spare();
        let jobs = search.state().start_and_create_jobs(playback.player().lab(), &scenario, workers);
        search.state().workers = workers;
        if !search.team.start(&jobs) {
            self.search_without_workers(playback);
        }
    }

    /// Runs the search on the main thread.
    fn search_without_workers(&mut self, playback: &Playback) {
        let Some(run) = self
            .search
            .state
            .searched_scenario()
            .or_else(|| Some(queries::to_scenario(&playback.player().timeline)))
        else {
            return;
        };
        let state = self.search.state();
        state.workers = 0;
        if let Some(lab) = state.searched_lab()
            && let Some(job) = state.start_and_create_jobs(lab, &run, 1).pop()
        {
            self.search.team.start_on_main_thread(job);
        }
    }

    /// Handles a worker's update and returns whether the page needs to re-render immediately.
    pub(super) fn on_worker_update(&mut self, report: WorkerUpdate, playback: &mut Playback) -> bool {
        if !self.search.team.is_from_current_search(&report) {
            return false;
        }
        let news = match report.update {
            Some(update) => self.search.on_update(report.part, update),
            // The worker failed before doing any work, so assume that workers are unavailable.
            None if self.search.state.schedule_and_event_counts().0 == 0 => {
                self.search_without_workers(playback);
                true
            }
            None => {
                let why = t!("a search worker crashed. Start the search again").to_owned();
                let next = self.search.state().fail_with_reason(why);
                self.search.follow(next)
            }
        };
        if news {
            self.on_search_news(playback);
        }
        news
    }

    /// Advances the search by one animation frame, running a slice on the main thread if needed. Returns
    /// whether the page needs to re-render.
    pub(super) fn advance_search(&mut self, passed: f64, playback: &mut Playback) -> bool {
        let search = &mut self.search;
        if !search.state.is_running() {
            return false;
        }
        let mut news = search.team.run_main_thread_slice().is_some_and(|update| search.on_update(0, update));
        search.since_drawn += passed;
        let due = search.since_drawn >= DRAWN;
        if due {
            search.since_drawn = 0.0;
            let seconds = (platform::now() - search.began) / 1_000.0;
            let next = search.state().on_time_passed(seconds);
            news |= search.follow(next);
        }
        if news {
            self.on_search_news(playback);
        }
        news || (due && self.search.state.open)
    }

    /// Announces a change in the search's status and immediately plays any violation that was found.
    fn on_search_news(&mut self, playback: &mut Playback) {
        if matches!(self.search.state.phase, SearchPhase::Found { is_fully_shrunk: true, .. }) {
            self.dispatch.emit(Msg::Search(SearchCardAction::PlayBesideCard));
        }
        let lab = playback.player().lab();
        if let Some(exercise) = lab.backend().exercise()
            && self.search.state.has_passed()
        {
            mark_solved(lab.short_id(), exercise);
        }
        // The button that started the search can vanish during the replay, and would take the keyboard's focus along.
        let is_found = matches!(self.search.state.phase, SearchPhase::Found { .. });
        if is_found && platform::exists(":is(.hunt-start, #hunt-go):focus-visible") {
            self.search.wants_focus = Some("hunt-play");
        }
        self.search.wants_scroll = true;
        self.announce_search(playback);
    }

    /// Announces the search's status to screen readers, if it has changed.
    fn announce_search(&mut self, playback: &mut Playback) {
        let text = screen_reader_text(&self.search.state, tr(playback.player().lab().about.title));
        if let Some(text) = text.filter(|text| *text != self.search.announced) {
            self.search.announced.clone_from(&text);
            playback.announce_to_screen_reader(text);
        }
    }

    fn play_found(&self, playback: &mut Playback) {
        let Some(found) = self.search.state.found_failure().cloned() else { return };
        let from = self.search.state.replay_start_instant();
        let Ok(scenario) = link::decode(&found.failure.link) else { return };
        // The playground's branch list is too narrow to fit a property name.
        let name = if has_editor(playback) {
            t!("Violation").to_owned()
        } else {
            failure_branch_name(&found.failure)
        };
        // On a phone's cards, vector clocks take the place of the state that the replay is about.
        playback.shows_vector_clocks &= !platform::media("(max-width: 480px)");
        let played = find_lab(&scenario.lab)
            .and_then(|lab| playback.play_scenario_as_new_branch(lab, &scenario, name, from));
        if let Err(why) = played {
            playback.notice = Some(Notice::Error(format!("{why}.")));
        }
        // If the panels are closed, the reader has gone back to the code, so don't scroll.
        if self.are_panels_open {
            scroll_to_stage();
        }
    }

    fn save_found(&self, playback: &mut Playback) {
        let Some(found) = self.search.state.found_failure() else { return };
        let Ok(scenario) = link::decode(&found.failure.link) else { return };
        let name = format!("{}-broken-in-{}.json", playback.player().lab().short_id(), found.failure.inputs);
        panel::save(&name, file::write(&scenario).ok().as_deref(), playback);
    }

    fn copy_found(&mut self) {
        if let SearchPhase::Found { failure: found, .. } = &self.search.state.phase {
            panel::copy_link(&found.failure.link);
            self.search.state().copied = true;
        }
    }
}
