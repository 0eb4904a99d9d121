//! The parts of a run that a replay can leave out. Everything else, above all the work, stays as it was.

use super::outcome::Outcome;
use crate::controls::primary_protocol_command;
use crate::lab::Settings;
use crate::player::{Player, Setup};
use crate::scenario::Origin;
use crate::scenario::preset;
use netsplit_sim::{
    Cause, CommandIssuer, Input, Micros, NetworkConfig, NodeId, Param, Sim, TimedInput, Verdict,
};

pub enum Change {
    /// An input, and its index among the run's inputs.
    Input(usize, Input),
    /// Settings that the run started with, and the values that a replay has instead.
    Settings { actual: Settings, instead: Settings },
}

pub struct Action {
    pub change: Change,
    pub at: Micros,
    pub is_readers: bool,
    /// Whether this action ends an earlier one, as a restart ends a crash. All other actions are called faults here.
    pub is_repair: bool,
    /// The index of the action that ends this one.
    pub ended_by: Option<usize>,
}

impl Action {
    fn new(change: Change, at: Micros, is_readers: bool) -> Self {
        Action { change, at, is_readers, is_repair: false, ended_by: None }
    }

    /// Returns the index among the run's inputs. Initial settings have none, and so sort first.
    pub fn place(&self) -> Option<usize> {
        if let Change::Input(place, _) = self.change { Some(place) } else { None }
    }

    pub fn input(&self) -> Option<&Input> {
        if let Change::Input(_, input) = &self.change { Some(input) } else { None }
    }

    /// Returns the node that this action stops, if any.
    pub fn victim(&self) -> Option<NodeId> {
        match self.input()? {
            Input::Crash(node) | Input::Wipe(node) | Input::Pause(node) => Some(*node),
            _ => None,
        }
    }

    /// Whether the stage shows this action as a fault, unlike a setting or a delay.
    pub fn is_visible_fault(&self) -> bool {
        self.victim().is_some()
            || matches!(self.input(), Some(Input::Stall(_) | Input::Cut { .. } | Input::Byzantine(_, 1..)))
    }

    /// Like [`Action::input`], but also expresses initial settings as inputs.
    pub fn inputs(&self) -> Vec<Input> {
        match &self.change {
            Change::Input(_, input) => vec![input.clone()],
            Change::Settings { actual, .. } => {
                actual.iter().cloned().map(|(key, value)| Input::Set { key, value }).collect()
            }
        }
    }
}

/// Returns the names of the commands that give the lab work.
pub fn work_commands(player: &Player) -> Vec<&'static str> {
    let world = player.world();
    let inputs = &player.current_branch().inputs;
    let button = world.work();
    let primary = primary_protocol_command(world).map(|command| command.name);
    let is_given_as_work = |name: &str| {
        let ongoing = inputs.iter().map(|timed| &timed.input).filter(|it| matches!(it, Input::Work { .. }));
        let all = ongoing.chain(button.as_ref().map(|work| &work.input));
        all.filter_map(Input::command).any(|(_, command)| command.name == name)
    };
    let mut commands = world.commands();
    commands.retain(|it| {
        it.issuer != CommandIssuer::User || primary == Some(it.name) || is_given_as_work(it.name)
    });
    commands.iter().map(|command| command.name).collect()
}

/// Returns the actions among the settings of `start` and among `inputs`, in order.
pub fn find(
    player: &Player,
    start: &dyn Sim,
    inputs: &[TimedInput],
    work: &[&str],
    outcome: &Outcome,
) -> Vec<Action> {
    let branch = player.current_branch();
    let verdicts = player.world().verdicts();
    let is_risky = |key: &str| {
        NetworkConfig::has_setting(key)
            || player.lab().param(key).is_ok_and(|param| param.rule)
            || verdicts.iter().flat_map(weakening_settings).flatten().any(|(param, _)| param.key == key)
    };
    let mut actions = initial_settings(&branch.setup, start);
    // An anomaly that the settings allow, such as a stale read, is a milestone instead of a violation.
    if matches!(outcome, Outcome::Sentence(kind) if kind.is_milestone) {
        actions.extend(settings_with_warning(&branch.setup, start, &actions));
    }
    let mut cuts = Vec::new();
    for (place, timed) in inputs.iter().enumerate() {
        match &timed.input {
            Input::Work { .. } | Input::Deliver(_) | Input::Reseed(_) => continue,
            Input::Command { command, .. } if work.contains(&command.name.as_str()) => continue,
            // A script changes other settings to start and stop its clients.
            Input::Set { key, .. } if !is_risky(key) && branch.origin_of(timed) == Origin::Script => continue,
            Input::Cut { .. } => cuts.push(place),
            _ => {}
        }
        let change = Change::Input(place, timed.input.clone());
        let mut action = Action::new(change, timed.when.at, player.timeline.is_by_reader(timed));
        let index = actions.len();
        for earlier in actions.iter_mut().filter(|it| !it.is_repair && it.ended_by.is_none()) {
            if ends(&timed.input, earlier, &cuts, start) {
                earlier.ended_by = Some(index);
                action.is_repair = true;
            }
        }
        actions.push(action);
    }
    actions
}

/// Whether `input` ends the action `earlier`. `cuts` has the place of each cut so far.
fn ends(input: &Input, earlier: &Action, cuts: &[usize], start: &dyn Sim) -> bool {
    let (place, fault) = match &earlier.change {
        Change::Input(place, fault) => (place, fault),
        Change::Settings { instead, .. } => {
            return matches!(input, Input::Set { key, value } if instead.contains(&(key.clone(), *value)));
        }
    };
    match (fault, input) {
        (Input::Crash(node) | Input::Wipe(node) | Input::Pause(node), Input::Restart(other))
        | (Input::Pause(node), Input::Resume(other))
        | (Input::Stall(node), Input::Unstall(other) | Input::Resume(other))
        | (Input::Byzantine(node, _), Input::Byzantine(other, 0))
        | (Input::Skew { node, .. }, Input::Skew { node: other, offset: 0, drift: 0 }) => node == other,
        (Input::Cut { .. }, Input::Heal(id)) => cuts.get((*id as usize).wrapping_sub(1)) == Some(place),
        (Input::Set { key, .. }, Input::Set { key: other, value }) => {
            key == other && start.setting(key) == Some(*value)
        }
        (Input::Cut { .. }, Input::HealAll)
        | (Input::Rule(_), Input::ClearRules)
        | (Input::Hold(true), Input::Hold(false)) => true,
        _ => false,
    }
}

/// Returns each group of settings that gives the verdict's property up.
fn weakening_settings(verdict: &Verdict) -> impl Iterator<Item = &Vec<(&'static Param, i64)>> {
    let causes = verdict.given_up_by.iter().chain(&verdict.causes);
    causes.filter_map(|cause| if let Cause::Settings(group) = cause { Some(group) } else { None })
}

/// Returns an action for each rule that is off, each way in which the network is unreliable, and each group of
/// settings that gives a guarantee up.
fn initial_settings(setup: &Setup, start: &dyn Sim) -> Vec<Action> {
    let mut replacements: Vec<Settings> = Vec::new();
    for param in setup.lab.params().filter(|param| param.rule || matches!(param.key, "loss" | "duplicate")) {
        let sound = i64::from(param.rule);
        if start.setting(param.key) != Some(sound) {
            replacements.push(vec![(param.key.to_owned(), sound)]);
        }
    }
    replacements.retain(|instead| setup.lab.build(&changed(&setup.settings, instead), setup.seed).is_ok());
    for verdict in start.verdicts() {
        for group in weakening_settings(&verdict) {
            let is_in_group = |key: &str| group.iter().any(|(param, _)| param.key == key);
            if !replacements.iter().flatten().any(|(key, _)| is_in_group(key)) {
                replacements.extend(stronger_settings(setup, start, &verdict, group));
            }
        }
    }
    let action = |instead: Settings| {
        let actual = instead.iter().filter_map(|(key, _)| Some((key.clone(), start.setting(key)?))).collect();
        Action::new(Change::Settings { actual, instead }, 0, false)
    };
    replacements.into_iter().map(action).collect()
}

/// Returns one action for the settings that the lab warns of, except for those among the `known` actions.
fn settings_with_warning(setup: &Setup, start: &dyn Sim, known: &[Action]) -> Option<Action> {
    let warnings = Some(start.setting_warnings()).filter(|warnings| !warnings.is_empty())?;
    let warnings_with = |instead: &Settings| {
        let world = setup.lab.build(&changed(&setup.settings, instead), setup.seed).ok()?;
        (world.node_names() == start.node_names()).then(|| world.setting_warnings())
    };
    let known: Vec<_> = known.iter().flat_map(Action::inputs).collect();
    let mut actual = Settings::new();
    let mut instead = Settings::new();
    for (key, value) in &setup.settings {
        let default = vec![(key.clone(), setup.lab.param(key).ok()?.default)];
        if !known.contains(&Input::Set { key: key.clone(), value: *value })
            && warnings_with(&default).is_some_and(|others| others != warnings)
        {
            actual.push((key.clone(), *value));
            instead.extend(default);
        }
    }
    let is_safer = warnings_with(&instead)?.len() < warnings.len();
    is_safer.then(|| Action::new(Change::Settings { actual, instead }, 0, false))
}

/// Finds values with which `group` no longer gives the property up: the defaults, or else a change to one setting.
fn stronger_settings(
    setup: &Setup,
    start: &dyn Sim,
    verdict: &Verdict,
    group: &[(&Param, i64)],
) -> Option<Settings> {
    let unusual = group.iter().filter(|(param, value)| param.default != *value);
    let defaults: Settings = unusual.map(|(param, _)| (param.key.to_owned(), param.default)).collect();
    let singles = group.iter().flat_map(|(param, value)| {
        [value + 1, value - 1, value + 2, param.max, param.min]
            .map(|other| vec![(param.key.to_owned(), other)])
    });
    let is_stronger = |other: &Verdict| {
        other.property.label.id() == verdict.property.label.id()
            && other.given_up_by.len() < verdict.given_up_by.len()
    };
    std::iter::once(defaults).chain(singles).find(|instead| {
        let world = setup.lab.build(&changed(&setup.settings, instead), setup.seed);
        world.is_ok_and(|world| {
            world.node_names() == start.node_names() && world.verdicts().iter().any(is_stronger)
        })
    })
}

pub fn changed(settings: &Settings, changes: &Settings) -> Settings {
    let mut settings = settings.clone();
    for (key, value) in changes {
        preset::set(&mut settings, key, *value);
    }
    settings
}
