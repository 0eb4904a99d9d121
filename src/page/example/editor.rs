//! The editor's state. Every edit makes a new text, from which the rest follows.

use super::document::Document;
use super::drafts::{self, Place};
use super::history::{Change, History};
use super::outcomes::{self, Answers};
use super::set_up::{self, SetUp};
use super::{Editor, Purpose, Slots, changes_picture, list, stage, steps, text, text_in};
use crate::page::run::dialogs::share_example::EditedExample;
use crate::page::widgets::memo::memo_view_by_version;
use crate::platform::{self, Listener};
use netsplit_catalogue::{examples, link as run_link};
use netsplit_draw::class::class;
use netsplit_draw::stage::content::look::Highlights;
use netsplit_engine::controls::{Dialog, Msg, Playback};
use netsplit_engine::lab::{Lab, Settings};
use netsplit_engine::player::{mark_as_example, queries, replace_run};
use netsplit_engine::scenario::{Scenario, query};
use netsplit_engine::search::outcomes::objections;
use netsplit_lessons::example::{Content, Example, Start, TEXT_MAX, link, run_so_far};
use netsplit_sim::{Input, TimedInput};
use netsplit_text::t;
use std::rc::Rc;
use yew::prelude::*;

pub enum Event {
    Open(Purpose),
    Show(Shown),
    Undo,
    Title(String),
    List(list::Event),
    SetUp(set_up::Event),
    Outcomes(outcomes::Event),
    Steps(steps::Event),
    Text(text::Event),
}

/// What stands beside the stage.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Shown {
    Steps,
    Text,
    /// The lab's usual panels, with a way back to the example.
    OtherPanels,
    Nothing,
}

/// A request that has to wait until the example has been played, or until the run has caught up.
pub enum Request {
    /// Shows the end of a step, or the example's start.
    Visit(Option<usize>),
    AddStep(Content),
    Ask,
}

/// Returns the inputs without their instants, which a replay can stamp anew.
pub fn actions(inputs: &[TimedInput]) -> Vec<Input> {
    inputs.iter().map(|timed| timed.input.clone()).collect()
}

pub struct ExampleEditor {
    pub lab: &'static Lab,
    pub send: Callback<Event>,
    pub dispatch: Callback<Msg>,
    pub document: Document,
    /// The latest text that fits into a link, as the link holds it.
    pub payload: String,
    /// Whether somebody has written the text. Until then it only describes the run on the screen.
    pub is_written: bool,
    pub place: Place,
    pub needs_saving: bool,
    pub unload_warning: Option<Listener>,
    /// The rows of *Your examples*, while that list is open.
    pub list: Option<Vec<list::Row>>,
    _other_tabs: Listener,
    pub history: History,
    /// The id of the field that made the latest change. Its keystrokes are undone together.
    pub last_field: String,
    /// The actions of the run on the screen that the text holds too. Any other would be lost with the run.
    pub kept_actions: Vec<Input>,
    pub shown: Shown,
    pub title: String,
    /// The caption of the step that has yet to be added.
    pub caption: String,
    /// The step on the stage, and what its form holds, which might not be complete.
    pub selected: Option<(usize, Option<Content>)>,
    /// The step that has just been added or resumed, until it has been brought into view.
    pub added: Option<usize>,
    /// The step that was visited or added last. What it hides stays hidden while the author plays on.
    pub staged_step: Option<usize>,
    pub highlights: Rc<Highlights>,
    pub set_up: Option<SetUp>,
    /// The values that *Set up* has refused. They are still in their fields when it opens again.
    pub refused: Vec<set_up::Typed>,
    /// Those values and a half-made question, as a link holds them.
    pub unfinished: String,
    pub answers: Option<Answers>,
    pub request: Option<Request>,
    pub objections: Vec<String>,
    /// The settings that the objections are about.
    checked_settings: Settings,
    /// The id of the element that gets the focus after the next render.
    pub focus: Option<String>,
    /// The line that gets the cursor after the next render.
    pub cursor_line: Option<u32>,
    /// The views, which playing the run doesn't change.
    slots: Slots,
    version: u64,
}

impl ExampleEditor {
    pub fn new(playback: &Playback, send: Callback<Event>, dispatch: Callback<Msg>) -> Self {
        let lab = playback.player().lab();
        drafts::migrate();
        let changed = send.reform(|()| Event::List(list::Event::ChangedInOtherTab));
        let mut editor = ExampleEditor {
            lab,
            send,
            dispatch,
            document: Document::default(),
            payload: String::new(),
            is_written: false,
            place: Place::default(),
            needs_saving: false,
            unload_warning: None,
            list: None,
            _other_tabs: platform::listen("storage", move |_| changed.emit(())),
            history: History::default(),
            last_field: String::new(),
            kept_actions: Vec::new(),
            shown: Shown::OtherPanels,
            title: String::new(),
            caption: String::new(),
            selected: None,
            added: None,
            staged_step: None,
            highlights: Rc::default(),
            set_up: None,
            refused: Vec::new(),
            unfinished: String::new(),
            answers: None,
            request: None,
            objections: Vec::new(),
            checked_settings: Settings::new(),
            focus: None,
            cursor_line: None,
            slots: Slots::default(),
            version: 0,
        };
        let mut example = Example::new(&Start::of(lab, &run_so_far(&playback.player())));
        example.set_staging(stage::staging_on_screen(playback));
        editor.load(example.text());
        editor.history.note_run(&playback.player());
        editor
    }

    fn open(&mut self, purpose: Purpose, playback: &mut Playback) {
        if purpose == Purpose::Objections {
            self.check_start(playback);
            if self.objections.is_empty() {
                self.shown = Shown::Nothing;
            }
            return;
        }
        playback.set_playing(false);
        playback.close_question();
        if self.shown != Shown::Text || matches!(purpose, Purpose::Outcomes | Purpose::List) {
            self.shown = Shown::Steps;
        }
        match purpose {
            Purpose::SetUp => {
                self.begin_set_up(playback);
                // Opening the forms changes nothing yet, and the author might rather go on with another example.
                self.needs_saving = false;
                self.list = (!self.has_work()).then(list::rows).filter(|rows| !rows.is_empty());
            }
            Purpose::List => {
                self.set_up = None;
                self.list = Some(list::rows());
                self.focus = Some(list::BUTTON_ID.to_owned());
            }
            Purpose::Outcomes => {
                self.set_up = None;
                self.request = Some(Request::Ask);
            }
            Purpose::AddStep => {
                self.set_up = None;
                self.focus = Some(steps::CAPTION_ID.to_owned());
            }
            Purpose::Link => self.open_link(&platform::hash(), playback),
            Purpose::Objections => {}
        }
    }

    fn open_link(&mut self, address: &str, playback: &mut Playback) {
        let Ok(text) = text_in(address) else { return };
        let has = |name| query::pairs(address).any(|(other, _)| other == name);
        let (place, work) = Place::open(address);
        self.place = place;
        self.is_written = true;
        self.caption = link::decode(&work.caption).unwrap_or_default();
        self.kept_actions = actions(&queries::to_scenario(&playback.player().timeline).inputs);
        self.load(text);
        self.resume_unfinished(&work.unfinished);
        if has("as-text") || !self.document.mistakes.is_empty() {
            self.shown = Shown::Text;
        }
        let run = run_link::decode(&work.run).ok();
        let run = run.filter(|run| run.lab == self.lab.about.id && run.check(self.lab).is_ok());
        if let Some(run) = &run {
            self.show_run(run, playback);
            self.kept_actions.clear();
        }
        if has("set-up") {
            self.begin_set_up(playback);
            self.history.clear();
        } else if run.is_none() {
            let step = self.selected.as_ref().map(|(step, _)| *step);
            self.request = Some(Request::Visit(step.or_else(|| self.document.step_at(u32::MAX))));
        }
    }

    pub fn load(&mut self, text: String) {
        if text.len() <= TEXT_MAX {
            self.payload = link::encode(&text);
        }
        let earlier = std::mem::replace(&mut self.document, Document::new(text, self.lab));
        self.document.note_lost_nodes(earlier);
        if let Some(example) = &self.document.example {
            self.title = example.title();
        }
    }

    /// Replaces the text. `field` is the id of the field that is being typed in, or else empty.
    pub fn change(&mut self, field: &str, text: String) {
        if text == self.document.text {
            return;
        }
        self.remember_edit(field);
        self.is_written = true;
        self.needs_saving = true;
        self.history.has_backup = false;
        self.load(text);
    }

    /// Gives *Undo* a new step, unless the author is still typing in the same field.
    pub fn remember_edit(&mut self, field: &str) {
        if field.is_empty() || field != self.last_field {
            self.remember(Change::Edit);
            self.history.note_field(field);
        }
        field.clone_into(&mut self.last_field);
    }

    pub fn edit(&mut self, field: &str, change: impl FnOnce(&mut Example)) {
        if let Some(mut example) = self.document.example.clone() {
            change(&mut example);
            self.change(field, example.text());
        }
    }

    /// Puts `run` on the stage, paused, in place of all branches.
    pub fn show_run(&mut self, run: &Scenario, playback: &mut Playback) {
        playback.set_playing(false);
        self.kept_actions = actions(&run.inputs);
        mark_as_example(&mut playback.player_mut());
        let is_shown = Scenario { run_check: run.run_check, ..run_so_far(&playback.player()) } == *run;
        if is_shown || replace_run(&mut playback.player_mut(), run).is_err() {
            return;
        }
        self.history.note_replaced_run(&playback.player());
        self.answers = None;
        playback.selection = None;
        playback.announce_to_screen_reader(String::new());
        // As after an edit of a lab's code, whatever refers to the old run has to go.
        self.dispatch.emit(Msg::CodeChanged);
    }

    /// Returns the run on the screen, if it has actions that are in no step. *Undo* and the address keep such a run.
    pub fn loose_run(&self, playback: &Playback) -> Option<Scenario> {
        let run = queries::to_scenario(&playback.player().timeline);
        (!self.kept_actions.starts_with(&actions(&run.inputs))).then_some(run)
    }

    fn serve_request(&mut self, playback: &mut Playback) {
        let is_waiting = match self.request {
            Some(Request::Visit(step)) => {
                let played = self.document.ends().map_or(0, |ends| ends.instants().len());
                self.document.is_busy && step.is_some_and(|step| step >= played)
            }
            _ => self.document.is_busy || playback.is_catching_up(),
        };
        let Some(request) = self.request.take_if(|_| !is_waiting) else { return };
        self.history.note_run(&playback.player());
        match request {
            Request::Visit(step) => {
                let run = match step {
                    Some(step) => self.document.ends().and_then(|ends| ends.get(step)),
                    None => self.document.start().cloned(),
                };
                if let Some(run) = run {
                    if self.loose_run(playback).is_some() {
                        self.remember(Change::Edit);
                    }
                    self.show_run(&run, playback);
                    self.staged_step = step;
                }
            }
            Request::AddStep(content) => self.add_step(content, playback),
            Request::Ask => self.ask(playback),
        }
    }

    /// Brings the objections up to date with the run, and returns whether they were about another.
    fn check_start(&mut self, playback: &Playback) -> bool {
        let player = playback.player();
        let setup = &player.current_branch().setup;
        let settings = if setup.scene.is_none() { &setup.settings } else { &Settings::new() };
        let is_new = self.checked_settings != *settings;
        if is_new {
            self.objections = objections(self.lab, examples::of(self.lab), settings);
            self.checked_settings = settings.clone();
        }
        is_new
    }

    fn refresh(&mut self, playback: &mut Playback) {
        self.follow_actions(&playback.player());
        self.serve_request(playback);
        self.update_stage(playback);
        self.save(playback);
        self.check_start(playback);
        self.slots = self.view(&playback.player());
        self.version += 1;
    }
}

impl Editor for ExampleEditor {
    fn on_event(&mut self, event: Event, playback: &mut Playback) {
        if !self.may_handle(&event) {
            return;
        }
        self.follow_actions(&playback.player());
        self.history.note_run(&playback.player());
        let old_text = self.payload.clone();
        match event {
            Event::Open(purpose) => self.open(purpose, playback),
            Event::Show(shown) => self.show(shown, playback),
            Event::List(event) => self.on_list_event(event),
            Event::Undo if self.has_unfinished_question() => self.selected = None,
            Event::Undo => self.undo(playback),
            Event::Title(title) => {
                self.edit("title", |example| example.set_title(&title));
                self.title = title;
            }
            Event::SetUp(event) => self.on_set_up_event(event, playback),
            Event::Outcomes(event) => self.on_outcomes_event(event, playback),
            Event::Steps(event) => self.on_steps_event(event, playback),
            Event::Text(event) => self.on_text_event(event),
        }
        self.refresh(playback);
        if self.payload != old_text {
            // A notice's *Undo* would no longer be about the action that it names.
            playback.notice = None;
        }
        // This also makes the page write its address.
        playback.refresh_after_change();
    }

    fn handle_msg(&mut self, mut msg: Msg, playback: &mut Playback) -> Option<Msg> {
        self.follow_actions(&playback.player());
        if changes_picture(&msg) {
            self.restage(msg, playback);
            self.refresh(playback);
            playback.refresh_after_change();
            return None;
        }
        self.sort_sides(&mut msg, playback);
        match &msg {
            Msg::Undo => {
                self.on_event(Event::Undo, playback);
                return None;
            }
            Msg::Select(selection) if self.set_up.is_some() => {
                self.focus = set_up::form_id(*selection, &playback.player());
                return None;
            }
            // Somebody who has written steps wants to present those.
            Msg::Present if !self.document.steps().is_empty() && self.document.mistakes.is_empty() => {
                if self.may_leave() {
                    platform::go(&format!("{}&present=on", self.document.lesson_address()?));
                }
                return None;
            }
            // *Share* says why there is nothing to embed.
            Msg::Dialog(Some(Dialog::Embed)) if !self.document.mistakes.is_empty() => {
                return Some(Msg::Dialog(Some(Dialog::Share)));
            }
            Msg::CodeChanged | Msg::Select(_) | Msg::Dialog(_) | Msg::Tool(_) => return Some(msg),
            Msg::Act(_) | Msg::ActAll(_) => {}
            Msg::Tab(_) | Msg::Search(_) | Msg::SurvivalTable { .. } => {
                self.set_up = None;
                self.shown = Shown::OtherPanels;
            }
            _ => self.set_up = None,
        }
        self.leave_step();
        self.last_field.clear();
        self.refresh(playback);
        self.history.note_msg(&msg, &playback.player());
        Some(msg)
    }

    fn on_animation_frame(&mut self, playback: &mut Playback) -> bool {
        self.follow_actions(&playback.player());
        let has_acted = self.needs_saving;
        let was_busy = self.is_busy();
        let had_request = self.request.is_some();
        self.document.advance();
        let has_changed = self.follow_answers(playback) | self.check_start(playback) | was_busy | has_acted;
        if has_changed {
            self.refresh(playback);
        }
        if has_acted || had_request && self.request.is_none() {
            playback.refresh_after_change();
        }
        has_changed
    }

    fn after_render(&mut self) {
        if let Some(id) = self.focus.take() {
            platform::focus(&id);
        }
        if let Some(step) = self.added.take() {
            platform::scroll_to(&format!("#example-step-{step}, .text-lines > .current"));
        }
        if let Some(line) = self.cursor_line.take() {
            text::put_cursor(&self.document.text, line);
        }
    }

    fn slots(&self) -> Slots {
        let memoised = |view: &Html| {
            let view = view.clone();
            memo_view_by_version((self.version, 0), move || view.clone())
        };
        Slots { at_stage: memoised(&self.slots.at_stage), panel: memoised(&self.slots.panel) }
    }

    fn stage_highlights(&self) -> Option<Rc<Highlights>> {
        self.owns_stage().then(|| self.highlights.clone())
    }

    fn css_classes(&self) -> String {
        class!(
            self.covers_panels().then_some("example-open open-right"),
            (self.shown == Shown::Text).then_some("as-text"),
            self.set_up.as_ref().map(|_| "setting-up")
        )
    }

    fn covers_panels(&self) -> bool {
        matches!(self.shown, Shown::Steps | Shown::Text)
    }

    fn address(&self, playback: &Playback) -> Option<String> {
        let work = self.work(playback)?.address(self.place.draft.as_ref());
        let set_up = if self.set_up.is_some() { "&set-up" } else { "" };
        let as_text = if self.shown == Shown::Text { "&as-text" } else { "" };
        Some(format!("{work}{set_up}{as_text}"))
    }

    fn shared(&self, playback: &Playback) -> Option<EditedExample> {
        let left_out = [
            self.loose_run(playback)
                .map(|_| t!("Your latest actions aren't in a step yet. Add a step to include them.")),
            (!self.caption.trim().is_empty())
                .then(|| t!("Your latest caption isn't in a step yet. Press “Add a step” to include it.")),
            self.has_unfinished_question()
                .then(|| t!("Your question isn't finished, so its new choices aren't included.")),
        ];
        self.has_work().then(|| EditedExample {
            text: self.document.text.clone(),
            address: self.document.lesson_address(),
            left_out: left_out.into_iter().flatten().collect(),
        })
    }

    fn can_undo(&self) -> bool {
        !self.history.is_empty() || self.has_unfinished_question()
    }

    fn is_busy(&self) -> bool {
        self.document.is_busy
            || self.request.is_some()
            || self.answers.as_ref().is_some_and(Answers::is_searching)
    }

    fn is_closed(&self) -> bool {
        self.shown == Shown::Nothing
    }
}
