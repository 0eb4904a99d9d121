//! Browser-independent playback of one run, or of two runs in lockstep. Given the elapsed time and the user's
//! actions, this module works out what to draw, what to announce and what to put in the URL. The pages in
//! `src/page` are views of its state.

pub mod achievement;
mod action_bar;
mod announcements;
mod by_hand;
mod carry_over;
mod catching_up;
mod clicker;
mod comparison_target;
mod disk_actions;
mod handle;
pub mod host_events;
pub mod keys;
mod looping;
mod msg;
mod msg_handling;
mod no_effect;
mod notice;
mod pair_controller;
mod permissions;
pub mod presentation_messages;
mod questions;
pub mod requests;
pub mod resizing;
pub mod rounds;
mod runs;
mod screen_reader;
pub mod search;
pub mod sites;
pub mod splits;
mod status_logs;
pub mod text_editing;

pub use action_bar::{Action, ActionBar};
pub use by_hand::next_by_hand;
pub use carry_over::carry_over_inputs;
pub use clicker::Clicker;
pub use comparison_target::ComparisonTarget;
pub use disk_actions::disk_actions;
pub use handle::PlayerHandle;
pub use msg::{Dialog, LessonAction, Msg, Question, Selection, Tab, Tool, primary_protocol_command};
pub use notice::{Notice, caption_of_run, current_challenge, describe_violation};
pub use permissions::Permissions;
pub use questions::OpenQuestion;
pub use runs::{RunController, delays_for_new_run, settings_for_new_run};
pub use screen_reader::{describe_current_moment, describe_events_since, describe_pruned_history};

use crate::lab::{Lab, SearchMethod};
use crate::player::{Cues, Player, Setup, Side, StopReason, in_slices, queries, stop_if_overdue};
use crate::scenario::{BrokenLimit, Scenario, ScenarioError};
use announcements::{Announcer, on_side};
use netsplit_sim::{Micros, SortedSet, When};
use netsplit_text::{t, tr};
use questions::StepReplay;
use runs::SingleRun;
use std::cell::{Ref, RefMut};
use std::rc::Rc;

const PANEL_REFRESH_SECONDS: f64 = 0.1;
/// Seconds between URL updates during playback. Browsers rate-limit these updates.
const URL_UPDATE_SECONDS: f64 = 2.0;
/// After this many events, the URL is updated less often, because it includes a hash of the state, and the
/// state keeps growing.
const URL_SLOWDOWN_EVENTS: u64 = 200_000;

/// What needs redrawing after time has advanced.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AdvanceOutcome {
    Unchanged,
    /// Time has passed, so the parts that update on every frame need redrawing.
    TimePassed,
    /// The throttled panels need redrawing too.
    PanelsDue,
    /// Something other than the time has changed, so the caller must
    /// [refresh](Playback::refresh_after_change) the playback.
    Jumped,
    /// Playback paused for the given reason. The caller must refresh the playback.
    Stopped(StopReason),
}

/// If the goal was reached, the instant at which that happened and the number of actions taken. The flag is
/// set if the goal was missed, and is followed by the limit that was broken.
type GoalStatus = (Option<(When, usize)>, bool, Option<BrokenLimit>);

fn goal_status(player: &Player) -> GoalStatus {
    queries::goal_progress(&player.timeline).map_or_default(|now| (now.reached, now.missed, now.broken))
}

/// A single run stands for both sides.
fn of_side(players: &[PlayerHandle], side: Side) -> &PlayerHandle {
    &players[(side as usize).min(players.len() - 1)]
}

/// One run, or two runs in lockstep, along with the user's selection, tool and notices.
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent of each other")]
pub struct Playback {
    runs: Box<dyn RunController>,
    current_players: Vec<PlayerHandle>,
    /// Handles to the players as of the last panel refresh. The panels are refreshed ten times a second
    /// during playback.
    throttled: Vec<PlayerHandle>,
    throttled_at: Micros,
    throttled_age: f64,
    address_age: f64,
    /// How far the status logs have overrun their share of the frames. The next frames make up for it.
    status_log_debt_ms: f64,
    has_status_log_work: bool,
    /// The side on which something was last selected.
    pub side: Side,
    pub selection: Option<Selection>,
    /// What was selected just before, so that the two vector clocks can be compared.
    pub previous_selection: Option<Selection>,
    /// The selection whose action bar has closed because the reader turned to something else.
    dismissed: Option<Selection>,
    pub tool: Tool,
    /// The tool that becomes active again once the reader has drawn a cut or pressed Escape.
    pub default_tool: Tool,
    is_tool_unused: bool,
    /// Whether the reader has picked the speed *By hand* in this run, even if they have left it since.
    has_chosen_by_hand: bool,
    /// Whether the reader has pressed *Play* or acted while a script was holding the messages.
    wants_flow: bool,
    pub shows_vector_clocks: bool,
    /// Whether the stage draws nodes as plain discs instead of cards.
    pub is_outline: bool,
    pub notice: Option<Notice>,
    pub is_caption_hidden: bool,
    highlight: Rc<SortedSet<u64>>,
    question: Option<OpenQuestion>,
    is_paused_by_question: bool,
    /// Whether the run has paused by itself to show something, such as a violation.
    resumes_on_action: bool,
    step_replay: Option<StepReplay>,
    /// The goal's status at the last check.
    goal: GoalStatus,
    announcer: Announcer,
    /// Whether screen readers are told what has become of the reader's request.
    pub announces_outcomes: bool,
    /// Whether the run is catching up after an edit. If so, any violation still needs to be shown.
    is_replaying_edit: bool,
    opened_at: When,
    /// If set, playback loops back to `opened_at` after this much simulated time.
    pub loop_after_us: Option<Micros>,
}

impl Playback {
    pub fn new(runs: Box<dyn RunController>) -> Self {
        let players = runs.player_handles();
        let first = players[0].clone();
        let first = first.get();
        Playback {
            runs,
            throttled: players.clone(),
            announcer: Announcer::new(players.len()),
            announces_outcomes: false,
            current_players: players,
            throttled_at: first.current_instant().at,
            throttled_age: 0.0,
            address_age: 0.0,
            status_log_debt_ms: 0.0,
            has_status_log_work: false,
            side: Side::Left,
            selection: None,
            previous_selection: None,
            dismissed: None,
            tool: Tool::Select,
            default_tool: Tool::Select,
            is_tool_unused: false,
            has_chosen_by_hand: false,
            wants_flow: false,
            shows_vector_clocks: false,
            is_outline: false,
            notice: Notice::for_stuck_run(&first)
                .or_else(|| Notice::for_reached_goal(&first))
                .or_else(|| Notice::for_missed_goal(&first)),
            is_caption_hidden: false,
            highlight: Rc::default(),
            question: None,
            is_paused_by_question: false,
            resumes_on_action: false,
            step_replay: None,
            goal: goal_status(&first),
            is_replaying_edit: false,
            opened_at: first.timeline.destination(),
            loop_after_us: None,
        }
    }

    pub fn from_player(player: Player) -> Self {
        Playback::new(Box::new(SingleRun(PlayerHandle::new(player))))
    }

    /// Opens the scenario from a URL. The run starts playing, unless the URL links to a specific moment.
    ///
    /// # Errors
    /// Fails if the scenario is invalid for its lab.
    pub fn open(lab: &'static Lab, scenario: &Scenario) -> Result<Self, ScenarioError> {
        let mut scenario = scenario.clone();
        if scenario.shown == When::default() {
            scenario.check(lab)?;
            scenario.shown = Setup::from_scenario(lab, &scenario).opening_for_reader(&scenario.inputs);
        }
        let (mut player, faithful) = in_slices(|| Player::from_scenario(lab, &scenario))?;
        let fell_short = Notice::fell_short(&player, scenario.shown.at);
        // A link doesn't record who changed the network, so the lab has to tell.
        player.timeline.injected.add(lab.backend().injected_inputs(&scenario.inputs));
        player.pace.set_cues(Cues::PaceAndPause);
        player.pace.set_follows_reader(true);
        // Until the reader acts, a link with only a seed and settings is the run that the command line computes.
        let is_bare = scenario.scene.is_none() && scenario.inputs.is_empty();
        if !is_bare || lab.capabilities.search == SearchMethod::OwnTests {
            player.timeline.start_work();
        }
        player.pace.set_playing(scenario.run_check.is_none() && fell_short.is_none());
        if player.pace.is_playing() {
            player.narrator.begin_in_silence(&player.timeline);
        } else if !player.timeline.is_catching_up() {
            stop_if_overdue(&mut player.timeline);
        }
        let violation = Notice::for_violation_here(&player);
        let mut playback = Playback::from_player(player);
        playback.notice =
            if faithful { fell_short.or(playback.notice).or(violation) } else { Some(Notice::OtherVersion) };
        Ok(playback)
    }

    /// Returns the only player, or the left player of a pair.
    pub fn player(&self) -> Ref<'_, Player> {
        self.current_players[0].get()
    }

    /// Mutably borrows the only (or left) player. Call [`Playback::refresh_after_change`] afterwards.
    pub fn player_mut(&self) -> RefMut<'_, Player> {
        self.current_players[0].get_mut()
    }

    pub fn current_player(&self, side: Side) -> &PlayerHandle {
        of_side(&self.current_players, side)
    }

    pub fn player_at_last_panel_refresh(&self, side: Side) -> &PlayerHandle {
        of_side(&self.throttled, side)
    }

    /// Returns the player handles that the controls should use. They are throttled during playback and up to
    /// date while paused.
    pub fn players_for_controls(&self) -> &[PlayerHandle] {
        if self.is_playing() { &self.throttled } else { &self.current_players }
    }

    pub fn revision_at_last_panel_refresh(&self) -> u64 {
        self.throttled.iter().fold(0, |sum, run| sum.wrapping_add(run.revision()))
    }

    /// The time advances even when there are no events.
    pub fn time_at_last_panel_refresh(&self) -> Micros {
        self.throttled_at
    }

    pub fn playhead_time_us(&self) -> f64 {
        self.player().timeline.playhead.time_us()
    }

    pub fn is_playing(&self) -> bool {
        self.player().pace.is_playing()
    }

    /// Whether anything is under way that goes on without the reader. Otherwise the page can stop asking for frames.
    pub fn needs_frames(&self) -> bool {
        self.is_playing() || self.is_catching_up() || self.step_replay.is_some() || self.has_status_log_work
    }

    pub fn set_playing(&mut self, running: bool) {
        self.cancel_resuming();
        self.for_each_player(|player| player.pace.set_playing(running));
    }

    /// Pauses to show something. Unlike the reader's own pause, this one ends with their next action.
    pub fn pause_until_next_action(&mut self) {
        self.set_playing(false);
        self.resumes_on_action = true;
    }

    /// Makes the current pause the reader's own.
    fn cancel_resuming(&mut self) {
        self.step_replay = None;
        self.is_paused_by_question = false;
        self.resumes_on_action = false;
    }

    fn for_each_player(&self, act: impl Fn(&mut Player)) {
        self.current_players.iter().for_each(|run| act(&mut run.get_mut()));
    }

    /// Returns the causes found by the latest *Why?* request.
    pub fn highlighted_events(&self) -> &Rc<SortedSet<u64>> {
        &self.highlight
    }

    pub fn screen_reader_text(&self) -> &str {
        &self.announcer.text
    }

    pub fn announce_to_screen_reader(&mut self, words: String) {
        self.announcer.announce(&self.current_players, words);
    }

    pub fn url_fragment(&self) -> String {
        self.runs.url_fragment()
    }

    /// Returns whether the URL is due for an update, and restarts the timer if so.
    pub fn take_url_update_due(&mut self) -> bool {
        let slowdown = 1 + self.player().current_instant().events / URL_SLOWDOWN_EVENTS;
        let due = self.address_age >= URL_UPDATE_SECONDS * slowdown as f64;
        if due {
            self.address_age = 0.0;
        }
        due
    }

    /// Advances playback by `seconds` of real time. `clock` returns the time in ms, and is used to limit how
    /// long a tick takes.
    pub fn advance_by_real_seconds(&mut self, seconds: f64, clock: fn() -> f64) -> AdvanceOutcome {
        if self.is_catching_up() {
            return self.catch_up(seconds);
        }
        self.announcer.age_seconds += seconds;
        self.for_each_player(|player| player.narrator.age_status(seconds));
        if self.question.is_some() && self.is_playing() {
            self.close_question();
        }
        if self.step_replay.is_some() {
            return self.advance_step_replay(seconds);
        }
        if !self.is_playing() {
            return if self.announcer.announce_news(&self.current_players, self.announces_outcomes) {
                AdvanceOutcome::TimePassed
            } else {
                AdvanceOutcome::Unchanged
            };
        }
        if self.is_time_stopped() {
            self.set_playing(false);
            return AdvanceOutcome::Jumped;
        }
        if by_hand::release_if_script_is_left(self) {
            return AdvanceOutcome::Jumped;
        }

        let had_work = queries::work_limit(&self.player().timeline).is_none();
        let start_ms = clock();
        let stops = self.runs.tick(seconds);
        let took_ms = clock() - start_ms;
        self.for_each_player(|player| player.pace.adapt_event_budget(took_ms, seconds));
        for (stop, side) in stops.into_iter().zip(Side::BOTH) {
            self.report_stop(stop, side);
        }
        if let Some(stop) = stops.into_iter().find(|stop| *stop != StopReason::NotStopped) {
            // A lesson decides for itself when its run continues.
            self.resumes_on_action =
                stop == StopReason::Violation && !self.player().timeline.branches.is_current_read_only();
            if self.resumes_on_action && looping::end(self).is_some() {
                self.set_playing(true);
                return AdvanceOutcome::Jumped;
            }
            return AdvanceOutcome::Stopped(stop);
        }

        let limit = queries::work_limit(&self.player().timeline);
        if had_work && let Some(text) = limit {
            self.notice = Some(Notice::WorkStopped(text));
            return AdvanceOutcome::Jumped;
        }
        if looping::repeat_if_due(self) {
            return AdvanceOutcome::Jumped;
        }

        self.current_players = self.runs.player_handles();
        self.address_age += seconds;
        self.announcer.announce_news(&self.current_players, self.announces_outcomes);
        self.throttled_age += seconds;
        if self.throttled_age < PANEL_REFRESH_SECONDS {
            return AdvanceOutcome::TimePassed;
        }
        self.update_throttled();
        if goal_status(&self.player()) == self.goal {
            AdvanceOutcome::PanelsDue
        } else {
            AdvanceOutcome::Jumped
        }
    }

    fn update_throttled(&mut self) {
        self.throttled.clone_from(&self.current_players);
        let now = self.player().current_instant().at;
        self.throttled_at = now;
        self.throttled_age = 0.0;
    }

    /// Shows a notice that explains why a side has stopped.
    fn report_stop(&mut self, stop: StopReason, side: Side) {
        match stop {
            StopReason::NotStopped | StopReason::Goal | StopReason::WaitEnded => {}
            StopReason::Violation => {
                let mut notice = Notice::for_latest_violation(&self.current_player(side).get());
                if let Some(Notice::Violation { text, .. }) = &mut notice {
                    *text = on_side(&self.current_players, side, std::mem::take(text));
                }
                self.notice = notice;
            }
            StopReason::RecordingFull => {
                self.show_error(tr(notice::RECORDING_FULL).to_owned());
            }
            StopReason::Stuck => self.say_stuck(),
            StopReason::SceneEnd => self.notice = Some(Notice::SceneEnd),
            StopReason::ReadersTurn => self.notice = Some(Notice::ReadersTurn),
        }
    }

    fn show_error(&mut self, text: String) {
        self.notice = Some(Notice::Error(text));
    }

    fn say_stuck(&mut self) {
        if let Some(notice) = self.current_players.iter().find_map(|run| Notice::for_stuck_run(&run.get())) {
            self.notice = Some(notice);
        }
    }

    /// Brings the handles, notices and announcements up to date with the runs. Returns whether the goal has
    /// just been reached.
    pub fn refresh_after_change(&mut self) -> bool {
        let reached = self.update_goal();
        self.drop_past_cue();
        self.current_players = self.runs.player_handles();
        self.update_throttled();
        self.address_age = f64::INFINITY;
        self.announcer.announce_news(&self.current_players, self.announces_outcomes);
        reached
    }

    /// Clears the notice about a scripted pause or a halt once that is over.
    fn drop_past_cue(&mut self) {
        let is_past = match self.notice {
            Some(Notice::SceneEnd) => {
                self.is_playing() || self.player().pace.cue_at_playhead(&self.player().timeline).is_none()
            }
            Some(Notice::ReadersTurn) => self.is_playing(),
            Some(Notice::Halted(_)) => !self.current_players.iter().any(|run| run.get().world().is_stuck()),
            _ => false,
        };
        if is_past {
            self.notice = None;
        }
    }

    /// Returns whether the goal has just been reached.
    fn update_goal(&mut self) -> bool {
        let now = goal_status(&self.player());
        if now == self.goal {
            return false;
        }
        self.goal = now;
        let done = Notice::for_reached_goal(&self.player());
        let missed = Notice::for_missed_goal(&self.player());
        let reached = done.is_some();
        if let Some(Notice::GoalReached { text, .. }) = &done {
            self.set_playing(false);
            self.announce_to_screen_reader(t!("Goal reached. {text}", text));
        } else if let Some(Notice::GoalMissed(text)) = &missed {
            self.announce_to_screen_reader(text.clone());
        }
        self.notice.take_if(|notice| notice.is_result());
        self.notice = done.or(missed).or(self.notice.take());
        reached
    }

    /// Resets the selection, highlight and notice when switching to another run.
    fn clear_selection(&mut self) {
        self.close_question();
        self.selection = None;
        self.notice = None;
        self.is_caption_hidden = false;
        self.has_chosen_by_hand = false;
        self.wants_flow = false;
    }

    /// Plays a recorded run as a new branch called `name`, starting shortly before its end but not before
    /// `earliest`.
    ///
    /// # Errors
    /// Fails if the scenario is invalid for its lab.
    pub fn play_scenario_as_new_branch(
        &mut self,
        lab: &'static Lab,
        run: &Scenario,
        name: String,
        earliest: When,
    ) -> Result<(), ScenarioError> {
        self.clear_selection();
        let before = self.player().node_names().len();
        self.player_mut().play_scenario_as_new_branch(lab, run, name, earliest)?;
        if self.player().node_names().len() < before {
            let why = t!("This replay leaves out the nodes that play no part in the problem.");
            self.notice = Some(Notice::Explanation(why.to_owned()));
        }
        Ok(())
    }
}
