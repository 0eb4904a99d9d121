//! *Set up*: changing how the example starts.

use super::editor::{self, ExampleEditor, Request, Shown};
use super::history::Change;
use super::{outcomes, set_up_sites};
use netsplit_engine::controls::{Msg, Playback, Selection};
use netsplit_engine::player::Player;
use netsplit_engine::scenario::site_delays::SiteDelay;
use netsplit_lessons::example::{Example, Start};
use netsplit_sim::{Micros, Param, StateField, TimedInput};
use serde::{Deserialize, Serialize};

pub const SECTION_ID: &str = "set-up";

pub enum Event {
    /// Holds the node's short name, the field's key and the text.
    Field(String, &'static str, String),
    Setting(&'static Param, String),
    Site(set_up_sites::Event),
    Blank,
    FromScreen,
    Done,
    /// Like `Done`, and opens *What can it survive?*
    Survey,
}

pub struct SetUp {
    pub start: Start,
    /// The settings that decide which nodes there are.
    pub structural: Vec<&'static Param>,
    /// The names of the sites, in the order of their rows. Unlike `start`, this has those without a node too.
    pub sites: Vec<String>,
    pub typed: Vec<Typed>,
    /// What was on the screen, if the forms began with the example's own start instead.
    pub screen: Option<Screen>,
    /// The start before the setting that is being changed, so that typing 10 doesn't lose any node at 1.
    before_setting: Option<(&'static str, Start)>,
}

/// A field's text exactly as it was typed.
#[derive(Clone, Deserialize, Serialize)]
pub struct Typed {
    pub id: String,
    pub text: String,
    pub mistake: Option<String>,
}

pub struct Screen {
    pub at: Micros,
    start: Start,
    partitions: Vec<TimedInput>,
}

impl SetUp {
    fn new(start: Start, screen: Option<Screen>) -> Self {
        let structural = structural(&start);
        let mut set_up =
            SetUp { structural, start, sites: Vec::new(), typed: Vec::new(), screen, before_setting: None };
        set_up.list_new_sites();
        set_up
    }

    /// A setting can bring sites with it.
    fn list_new_sites(&mut self) {
        for site in self.start.sites() {
            if !self.sites.contains(&site.name) {
                self.sites.push(site.name);
            }
        }
    }

    fn set_setting(&mut self, param: &'static Param, text: &str) -> Result<(), String> {
        self.before_setting.take_if(|(key, _)| *key != param.key);
        let mut start = self.before_setting.get_or_insert_with(|| (param.key, self.start.clone())).1.clone();
        start.set_setting(param.key, param.parse(text).map_err(|why| why.to_string())?)?;
        self.start = start;
        self.list_new_sites();
        // Other fields might have gone or lost their values, and a value that was refused might fit now.
        let refused = self.refused();
        self.typed.clear();
        for (node, key) in self.fields() {
            if let Some(typed) = refused.iter().find(|typed| typed.id == field_id(&node, key)) {
                let result = self.start.set_field(&node, key, &typed.text);
                self.note(&typed.id, typed.text.clone(), result);
            }
        }
        // A control that vanished would take the focus with it.
        let known = self.structural.clone();
        let is_new = |param: &&Param| known.iter().all(|other| other.key != param.key);
        self.structural.extend(structural(&self.start).into_iter().filter(is_new));
        Ok(())
    }

    pub fn refused(&self) -> Vec<Typed> {
        self.typed.iter().filter(|typed| typed.mistake.is_some()).cloned().collect()
    }

    /// Returns the node's short name and the key of every field.
    fn fields(&self) -> Vec<(String, &'static str)> {
        let mut fields = Vec::new();
        for node in self.start.nodes() {
            fields.extend(node.fields.iter().map(|(field, _)| (node.name.clone(), field.key)));
        }
        fields
    }

    fn first_field_id(&self) -> Option<String> {
        let setting = self.structural.first().map(|param| setting_id(param));
        setting.or_else(|| self.start.nodes().first().map(|node| field_id(&node.name, "name")))
    }

    pub(super) fn note(&mut self, id: &str, text: String, result: Result<(), String>) {
        self.typed.retain(|typed| typed.id != id);
        self.typed.push(Typed { id: id.to_owned(), text, mistake: result.err() });
    }
}

fn structural(start: &Start) -> Vec<&'static Param> {
    start.structural_settings().into_iter().map(|(param, _)| param).collect()
}

/// Returns the actions that outlive a change in the forms: the partitions, or all of a clock diagram that has been
/// drawn by hand, so that its events can be named afterwards.
fn lasting_actions(player: &Player) -> Vec<TimedInput> {
    if player.world().clock_display().is_some() && player.current_instant().at == 0 {
        let is_drawn = |timed: &&TimedInput| SiteDelay::of(timed, player.world().sites()).is_none();
        player.timeline.applied_inputs().iter().filter(is_drawn).cloned().collect()
    } else {
        Start::partitions_on_screen(player)
    }
}

/// Returns the lasting actions on the screen, unless `start` has other nodes.
fn actions_for(start: &Start, playback: &Playback) -> Vec<TimedInput> {
    let player = playback.player();
    let has_same_nodes = start.nodes().iter().map(|node| &node.name).eq(player.node_names());
    if has_same_nodes { lasting_actions(&player) } else { Vec::new() }
}

pub fn field_id(node: &str, key: &str) -> String {
    format!("given-{node}-{key}")
}

/// Returns the id that `setting_control_view` gives the control.
pub fn setting_id(param: &Param) -> String {
    format!("{SECTION_ID}-{}", param.key)
}

/// Returns the id of the first field in the form of a node that has been clicked on the stage.
pub fn form_id(selection: Option<Selection>, player: &Player) -> Option<String> {
    let Some(Selection::Node(node)) = selection else { return None };
    Some(field_id(player.node_names().get(node.index())?, "name"))
}

impl ExampleEditor {
    pub(super) fn begin_set_up(&mut self, playback: &mut Playback) {
        let Some(own) = self.document.start().map(|run| Start::of(self.lab, run)) else {
            return self.show(Shown::Text, playback);
        };
        self.focus = Some(SECTION_ID.to_owned());
        if self.set_up.is_some() {
            return;
        }
        playback.tool = playback.default_tool;
        self.selected = None;
        let player = playback.player();
        self.remember(Change::Edit);
        let screen = Screen {
            at: player.current_instant().at,
            start: Start::from_screen(&player),
            partitions: Start::partitions_on_screen(&player),
        };
        drop(player);
        // Somebody who has watched their own example wants to correct what they typed, and not to lose it.
        let actions = if self.is_written {
            let actions = actions_for(&own, playback);
            self.set_up = Some(SetUp::new(own, Some(screen).filter(|screen| screen.at > 0)));
            actions
        } else {
            let mut example = self.document.example.clone().unwrap_or_else(|| Example::new(&own));
            example.set_start(&screen.start);
            self.load(example.text());
            self.set_up = Some(SetUp::new(screen.start, None));
            screen.partitions
        };
        self.show_refused();
        self.show_start(actions, playback);
    }

    /// Puts the refused values back into those of their fields that still exist.
    fn show_refused(&mut self) {
        let Some(set_up) = self.set_up.as_mut().filter(|_| !self.refused.is_empty()) else { return };
        let mut ids: Vec<_> = set_up.fields().iter().map(|(node, key)| field_id(node, key)).collect();
        ids.extend(self.lab.params().map(setting_id));
        set_up.typed = self.refused.iter().filter(|typed| ids.contains(&typed.id)).cloned().collect();
    }

    /// Fills the forms from the text, which has been changed in another way.
    pub(super) fn refill_set_up(&mut self, playback: &mut Playback) {
        let Some(old) = self.set_up.take() else { return };
        let Some(start) = self.document.start().map(|run| Start::of(self.lab, run)) else { return };
        let actions = actions_for(&start, playback);
        self.set_up = Some(SetUp::new(start, old.screen));
        self.show_refused();
        self.show_start(actions, playback);
    }

    pub(super) fn on_set_up_event(&mut self, event: Event, playback: &mut Playback) {
        let Some(set_up) = &mut self.set_up else { return };
        let mut actions = lasting_actions(&playback.player());
        let mut id = String::new();
        match event {
            Event::Field(node, key, text) => {
                id = field_id(&node, key);
                if key == StateField::HEALTH.key {
                    // A crashed node can't have done what was drawn.
                    actions = Start::partitions_on_screen(&playback.player());
                }
                let result = set_up.start.set_field(&node, key, &text);
                set_up.before_setting = None;
                set_up.note(&id, text, result);
            }
            Event::Setting(param, text) => {
                id = setting_id(param);
                let result = set_up.set_setting(param, &text);
                set_up.note(&id, text, result);
                actions = actions_for(&set_up.start, playback);
            }
            Event::Site(event) => {
                id = event.field_id();
                self.focus = event.next_focus();
                set_up.on_site_event(event);
                set_up.before_setting = None;
            }
            Event::Blank => {
                *set_up = SetUp::new(Start::blank(self.lab), set_up.screen.take());
                let text = Example::new(&set_up.start).text();
                self.focus = set_up.first_field_id();
                self.start_new_example(text);
                return self.show_start(Vec::new(), playback);
            }
            Event::FromScreen => {
                let Some(screen) = set_up.screen.take() else { return };
                *set_up = SetUp::new(screen.start, None);
                actions = screen.partitions;
                self.focus = Some(SECTION_ID.to_owned());
            }
            Event::Done => return self.finish_set_up(),
            Event::Survey => {
                self.finish_set_up();
                if self.set_up.is_none() {
                    self.dispatch.emit(Msg::SurvivalTable { is_open: true });
                }
                return;
            }
        }
        let start = set_up.start.clone();
        if set_up.refused().iter().any(|typed| typed.id == id) {
            self.remember_edit(&id);
        }
        self.edit(&id, |example| example.set_start(&start));
        self.show_start(actions, playback);
    }

    fn show_start(&mut self, actions: Vec<TimedInput>, playback: &mut Playback) {
        let Some(set_up) = &self.set_up else { return };
        let mut run = set_up.start.scenario();
        let delays = editor::actions(&run.inputs);
        // Once there are steps, they make the partitions.
        if self.document.steps().is_empty() {
            run.inputs.extend(actions);
        }
        self.show_run(&run, playback);
        self.kept_actions = delays;
    }

    fn finish_set_up(&mut self) {
        let mut typed = self.set_up.iter().flat_map(|set_up| &set_up.typed);
        if let Some(wrong) = typed.find(|typed| typed.mistake.is_some()) {
            self.focus = Some(wrong.id.clone());
            return;
        }
        self.set_up = None;
        self.focus = Some(outcomes::BUTTON_ID.to_owned());
        // From the start, the author would play on without the steps' actions.
        if let Some(last) = self.document.steps().len().checked_sub(1) {
            self.request = Some(Request::Visit(Some(last)));
        }
    }
}
