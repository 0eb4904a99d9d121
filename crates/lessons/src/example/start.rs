//! How an example starts: its lab, its settings and what each node is given. This is what *Set up* edits.

use netsplit_catalogue::examples;
use netsplit_engine::lab::{Lab, Settings};
use netsplit_engine::player::Player;
use netsplit_engine::scenario::given_names::renaming;
use netsplit_engine::scenario::site_delays::{self, SiteDelay};
use netsplit_engine::scenario::{Scenario, preset, silence};
use netsplit_engine::search::outcomes;
use netsplit_kit::starting_values;
use netsplit_sim::{
    FieldSyntax, GivenLine, Health, Input, NodeId, Param, Setting, SettingError, Sim, StateField, TimedInput,
    Value, When, quote_argument,
};
use netsplit_text::t;

/// These settings only bring our own story, input or faults, which nobody expects in a blank example.
const SAMPLE_SETTINGS: [&str; 10] =
    ["accounts", "adversary", "asks", "by_itself", "euros", "liar", "order", "pause", "rate", "slow"];

/// The start of a run. It is always valid for its lab.
#[derive(Clone, Debug, PartialEq)]
pub struct Start {
    pub lab: &'static Lab,
    /// The settings without the `given` lines.
    settings: Settings,
    seed: u64,
    /// Each given value: the node's short name, the field's key and the text.
    values: Vec<(String, String, String)>,
    pub(super) delays: Vec<SiteDelay>,
}

/// One node as the editor shows it.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeForm {
    pub id: NodeId,
    /// The name in `given` lines, such as `n1`.
    pub name: String,
    /// What the page calls the node.
    pub title: String,
    pub role: &'static str,
    /// Each field with its text, which is empty if nothing is given. The [common](StateField::COMMON) ones come first.
    pub fields: Vec<(&'static StateField, String)>,
}

impl Start {
    /// Returns the start of a valid run.
    pub fn of(lab: &'static Lab, run: &Scenario) -> Self {
        let settings = run.settings.without_given();
        let mut start = Start { lab, settings, seed: run.seed, values: Vec::new(), delays: Vec::new() };
        let is_plain = !run.settings.has_given() && run.inputs.is_empty();
        let world = (!is_plain).then(|| lab.build(&run.settings, run.seed).ok()).flatten();
        start.delays = site_delays::read(&run.inputs, world.as_deref().map_or(&[], Sim::sites));
        // Short names stay valid when a node is renamed again.
        for line in run.settings.given() {
            let short = world.as_deref().map(|it| line.with_short_names(&renaming(it), it.state_fields()));
            let line = short.as_ref().unwrap_or(line);
            for (key, text) in line.fields() {
                start.put(line.node(), key, text);
            }
        }
        start
    }

    /// Returns a start with nothing given, and without requests or faults of the lab's own.
    pub fn blank(lab: &'static Lab) -> Self {
        let settings = blank_settings(lab).map(|setting| setting.to_pair()).collect();
        Start { lab, settings, seed: preset::DEFAULT_SEED, values: Vec::new(), delays: Vec::new() }
    }

    /// Returns a start from the nodes' state at the playhead. Messages in flight, timers and any value that a field
    /// can't hold are left behind.
    pub fn from_screen(player: &Player) -> Self {
        let lab = player.lab();
        let world = player.world();
        let mut run = super::run_so_far(player);
        let is_only_network_changed =
            run.inputs.iter().all(|timed| matches!(timed.input, Input::Cut { .. } | Input::Rule(_)));
        let is_as_typed = run.shown.at == 0 && is_only_network_changed && run.settings.has_given();
        // Fields that were left empty should go on following the others. A swarm has too many nodes to copy.
        if is_as_typed || player.frame().is_swarm() {
            return Start::of(lab, &run);
        }
        run.settings = run.settings_at(run.shown);
        // Without a state to protect, the requests on the screen can go on.
        for Setting { key, value, .. } in blank_settings(lab).filter(|_| !world.state_fields().is_empty()) {
            // The nodes have to stay as they are.
            if lab.param(key).is_ok_and(|param| param.live) {
                run.settings.set(key, value);
            }
        }
        let mut start = Start::of(lab, &run);
        if lab.build(&run.settings, run.seed).is_err() {
            start.settings = Start::of(lab, &super::run_so_far(player)).settings;
        }
        let naming_keys =
            [StateField::NAME.key, StateField::SITE.key, StateField::EVENTS.key, StateField::ITEMS_KEY];
        start.values.retain(|(_, key, _)| naming_keys.iter().any(|naming| key == naming));
        for (node, name) in player.frame().nodes.iter().zip(world.node_names()) {
            let mut state = printed_state(lab, world, node.id);
            if node.health == Health::Crashed && !start.begins_down(node.id) {
                state.push((StateField::HEALTH.key, "crashed".to_owned()));
            }
            for (key, text) in state {
                let _ = start.set_field(name, key, &text);
            }
        }
        for field in world.state_fields().iter().filter(|field| field.is_derived) {
            start.drop_if_implied(|_, key, _| key == field.key);
            start.drop_if_implied(|_, key, text| key == field.key && text == "0");
        }
        // Replicas that agree follow the first one, so that one field changes them all.
        for name in world.node_names().iter().rev() {
            start.drop_if_implied(|node, key, _| node == name && key == starting_values::KEY);
        }
        start
    }

    /// Takes away the values that `is_meant` picks by node, key and text, unless that changes the state.
    fn drop_if_implied(&mut self, is_meant: impl Fn(&str, &str, &str) -> bool) {
        let mut without = self.clone();
        without.values.retain(|(node, key, text)| !is_meant(node, key, text));
        if without.values.len() < self.values.len() && without.booted_state() == self.booted_state() {
            *self = without;
        }
    }

    /// Returns the text of each node's fields once it has booted. This includes those that follow from others.
    pub fn booted_state(&self) -> Vec<Vec<(&'static str, String)>> {
        let Some(world) = outcomes::booted(self.lab, &self.all_settings()) else { return Vec::new() };
        (0..world.node_names().len()).map(|node| printed_state(self.lab, &*world, node.into())).collect()
    }

    /// Returns the inputs that put the partitions at the playhead in force at the start of a run.
    pub fn partitions_on_screen(player: &Player) -> Vec<TimedInput> {
        let cut = |cut: &netsplit_sim::Cut| Input::Cut { sides: cut.sides.clone(), one_way: cut.one_way };
        let when = When::after_all_events_at(0);
        player.frame().cuts.iter().map(|it| TimedInput { when, input: cut(it) }).collect()
    }

    /// Returns the run, at the instant at which its nodes have booted.
    pub fn scenario(&self) -> Scenario {
        let settings = self.all_settings();
        let inputs = site_delays::inputs(&self.delays, self.lab, &settings);
        let shown = When::after_all_events_at(0);
        Scenario { settings, seed: self.seed, inputs, shown, ..preset::fresh(self.lab) }
    }

    fn all_settings(&self) -> Settings {
        let mut settings = self.settings.clone();
        settings.give(self.given());
        settings
    }

    /// Returns every node with its fields.
    pub fn nodes(&self) -> Vec<NodeForm> {
        let Ok(world) = self.build() else { return Vec::new() };
        let titles = world.node_titles();
        let form = |(node, title): (netsplit_sim::NodeFrame, String)| {
            let name = world.node_names()[node.id.index()].clone();
            let fields = StateField::all_for(node.kind, world.state_fields());
            let fields = fields.map(|field| (field, self.text(&name, field.key).to_owned())).collect();
            NodeForm { id: node.id, name, title, role: node.kind, fields }
        };
        world.frame().nodes.into_iter().zip(titles).map(form).collect()
    }

    /// Returns the settings that decide which nodes and fields there are, and those with which a blank start changes
    /// the protocol, with their values.
    pub fn structural_settings(&self) -> Vec<(&'static Param, i64)> {
        let bare = |settings: &Settings| self.lab.build(settings, self.seed).ok();
        let Some(world) = bare(&self.settings) else { return Vec::new() };
        let differs = |other: Box<dyn Sim>| {
            other.node_names() != world.node_names() || other.state_fields() != world.state_fields()
        };
        let blank = examples::of(self.lab).blank;
        let matters = |(param, value): &(&Param, i64)| {
            !SAMPLE_SETTINGS.contains(&param.key) && blank.iter().any(|setting| setting.key == param.key)
                || [1, -1, 2, -2].into_iter().any(|step| {
                    let mut changed = self.settings.clone();
                    changed.set(param.key, value + step);
                    bare(&changed).is_some_and(differs)
                })
        };
        let all = self.lab.params().filter(|param| !param.live);
        all.filter_map(|param| Some((param, world.setting(param.key)?))).filter(matters).collect()
    }

    /// Returns the value of any setting.
    pub fn setting(&self, param: &Param) -> i64 {
        self.lab.value_of(param, &self.settings)
    }

    /// Gives a node a value. An empty text takes it away.
    ///
    /// # Errors
    /// Says what the value should be. Nothing is changed then.
    pub fn set_field(&mut self, node: &str, key: &str, text: &str) -> Result<(), String> {
        let world = self.build().map_err(|why| explain(&why))?;
        let names = renaming(&*world);
        let node = names.first(node);
        let names_nodes =
            world.state_fields().iter().any(|field| field.key == key && field.syntax.names_nodes());
        let is_default = (key, text) == (StateField::HEALTH.key, "up");
        let text = if names_nodes { names.all(text.trim()) } else { text.trim().to_owned() };
        let mut changed = self.clone();
        changed.put(&node, key, if is_default { "" } else { &text });
        let built = changed.build().map_err(|why| explain(&why));
        let titles =
            built.map_err(|why| if names_nodes { names.reversed().all(&why) } else { why })?.node_titles();
        if key == StateField::NAME.key
            && let Some((_, name)) = world.node_names().iter().zip(&titles).find(|(short, _)| **short == node)
            && titles.iter().filter(|title| *title == name).count() > 1
        {
            return Err(t!("another node is already called {name}", name));
        }
        *self = changed;
        Ok(())
    }

    /// Changes a setting, and drops the values that no longer fit, such as those of a node that has gone.
    ///
    /// # Errors
    /// Says why the lab refuses the setting. Nothing is changed then.
    pub fn set_setting(&mut self, key: &str, value: i64) -> Result<(), String> {
        let mut changed = Start { values: Vec::new(), ..self.clone() };
        changed.settings.set(key, value);
        changed.build().map_err(|why| explain(&why))?;
        for (node, key, text) in &self.values {
            let _ = changed.set_field(node, key, text);
        }
        *self = changed;
        Ok(())
    }

    /// Says why no real run gets to this state, if the lab knows a reason.
    pub fn objections(&self) -> Vec<String> {
        outcomes::objections(self.lab, examples::of(self.lab), &self.all_settings())
    }

    /// Whether two runs of one lab start in the same way, however their settings are written.
    pub(super) fn is_same(one: &Scenario, other: &Scenario) -> bool {
        let Some(lab) = netsplit_catalogue::labs::find(&one.lab).filter(|_| one.lab == other.lab) else {
            return false;
        };
        let [one, other] = [one, other].map(|run| Start::of(lab, run));
        one.front_lines() == other.front_lines() && one.given_lines() == other.given_lines()
    }

    pub(super) fn front_lines(&self) -> Vec<String> {
        let silenced = silence::silenced_setting(self.lab, &self.all_settings()).map(|rate| rate.key);
        let default = |param: &Param| self.lab.default_of(param, &self.settings);
        let changed =
            self.settings_text(|param| if Some(param.key) == silenced { 0 } else { default(param) });
        let mut lines = vec![format!("lab: {}", self.lab.about.id)];
        lines.extend((!changed.is_empty()).then(|| format!("settings:{changed}")));
        lines.push(format!("seed: {}", self.seed));
        lines
    }

    /// Returns the lines with which a lesson goes from the `previous` run to this one.
    pub(super) fn begin_lines(&self, previous: &Start) -> Vec<String> {
        let changed = self.settings_text(|param| previous.setting(param));
        let seed = if self.seed == previous.seed { String::new() } else { format!(" seed={}", self.seed) };
        let mut given = self.given_lines();
        if given == previous.given_lines() {
            given.clear();
        } else if let (true, Some(node)) = (given.is_empty(), self.nodes().first()) {
            // Any line replaces all those of the previous run.
            given.push(GivenLine::new(&node.name).to_string());
        }
        [vec![format!("begin{changed}{seed}")], given].concat()
    }

    /// Returns a line for each node that is given anything, in the order of the nodes and of their fields.
    pub fn given_lines(&self) -> Vec<String> {
        self.given().iter().map(ToString::to_string).collect()
    }

    fn given(&self) -> Vec<GivenLine> {
        let Ok(world) = self.lab.build(&self.settings, self.seed) else { return Vec::new() };
        let fields = StateField::COMMON.iter().chain(world.state_fields());
        let keys: Vec<_> = fields.map(|field| field.key).collect();
        let line = |node: &String| {
            let mut own: Vec<_> = self.values.iter().filter(|(other, ..)| other == node).collect();
            own.sort_by_key(|(_, key, _)| keys.iter().position(|known| known == key));
            let arguments: Vec<_> =
                own.iter().map(|(_, key, text)| format!("{key}={}", quote_argument(text))).collect();
            (!arguments.is_empty()).then(|| GivenLine::new(&format!("{node} {}", arguments.join(" "))))
        };
        world.node_names().iter().filter_map(line).collect()
    }

    /// Writes the settings that differ from `usual`, each after a space.
    fn settings_text(&self, usual: impl Fn(&Param) -> i64) -> String {
        let changed = self.lab.params().filter(|param| self.setting(param) != usual(param));
        changed
            .map(|param| format!(" {}={}", param.key, param.format_plain(self.setting(param))))
            .collect::<Vec<_>>()
            .concat()
    }

    pub(super) fn build(&self) -> Result<Box<dyn Sim>, SettingError> {
        self.lab.build(&self.all_settings(), self.seed)
    }

    /// Whether the settings alone keep a node down at the start, as they do a spare.
    fn begins_down(&self, node: NodeId) -> bool {
        let world = self.lab.build(&self.settings, self.seed);
        world.is_ok_and(|world| world.frame().nodes[node.index()].health == Health::Crashed)
    }

    fn text(&self, node: &str, key: &str) -> &str {
        let found = self.values.iter().find(|(other, other_key, _)| other == node && other_key == key);
        found.map_or("", |(.., text)| text)
    }

    pub(super) fn put(&mut self, node: &str, key: &str, text: &str) {
        self.values.retain(|(other, other_key, _)| other != node || other_key != key);
        if !text.is_empty() {
            self.values.push((node.to_owned(), key.to_owned(), text.to_owned()));
        }
    }
}

fn blank_settings(lab: &'static Lab) -> impl Iterator<Item = Setting> {
    let own = examples::of(lab).blank;
    let workload = silence::workload_setting(lab).filter(|param| own.iter().all(|it| it.key != param.key));
    own.iter().copied().chain(workload.map(|param| Setting::unchecked(param.key, 0)))
}

/// Leaves out the `given` line, which somebody who types into a field has never seen.
pub(crate) fn explain(why: &SettingError) -> String {
    if let SettingError::Given(_, why) = why { why.clone() } else { why.to_string() }
}

/// Returns a node's state as the keys and texts of its fields.
fn printed_state(lab: &Lab, world: &dyn Sim, node: NodeId) -> Vec<(&'static str, String)> {
    let printed = |(key, value): (&'static str, Value)| {
        let field = world.state_fields().iter().find(|field| field.key == key)?;
        Some((key, print(field.syntax, &value, world.node_names())))
    };
    (examples::of(lab).state)(world, node).into_iter().filter_map(printed).collect()
}

/// Writes a value as a field with this syntax reads it.
fn print(syntax: FieldSyntax, value: &Value, names: &[String]) -> String {
    match (syntax, value.items()) {
        _ if *value == Value::None => String::new(),
        (FieldSyntax::Pair(first, second), [one, other]) => {
            format!("{}:{}", print(*first, one, names), print(*second, other, names))
        }
        (FieldSyntax::List(item, _), items) => {
            items.iter().map(|value| print(*item, value, names)).collect::<Vec<_>>().join(",")
        }
        _ => value.display_text(names),
    }
}
