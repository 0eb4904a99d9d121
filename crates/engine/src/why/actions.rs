//! The parts of a run that a replay can leave out. Everything else, above all the work, stays as it was.

use super::outcome::Outcome;
use super::settings::{self, weakening_settings};
use crate::controls::primary_protocol_command;
use crate::lab::SettingChanges;
use crate::player::Player;
use crate::scenario::Origin;
use netsplit_sim::{CommandIssuer, Input, Micros, NetworkConfig, NodeId, Sim, Site, TimedInput};

#[derive(Clone)]
pub enum Change {
    /// An input, and its index among the run's inputs.
    Input(usize, Input),
    /// Settings that the run started with, and the values that a replay has instead.
    Settings { actual: SettingChanges, instead: SettingChanges },
}

#[derive(Clone)]
pub struct Action {
    pub change: Change,
    pub at: Micros,
    pub is_readers: bool,
    /// Whether this action ends an earlier one, as a restart ends a crash. All other actions are called faults here.
    pub is_repair: bool,
    /// Whether this is a setting that isn't known to be risky. It's a suspect only if no other fault is to blame.
    pub is_tuning: bool,
    /// The index of the action that ends this one.
    pub ended_by: Option<usize>,
}

impl Action {
    fn new(change: Change, at: Micros, is_readers: bool) -> Self {
        Action { change, at, is_readers, is_repair: false, is_tuning: false, ended_by: None }
    }

    fn from_settings(start: &dyn Sim, instead: SettingChanges) -> Self {
        let actual = instead.iter().filter_map(|(key, _)| Some((key.clone(), start.setting(key)?))).collect();
        Action::new(Change::Settings { actual, instead }, 0, false)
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
    let mut risky = settings::risky(&branch.setup, start);
    // An anomaly that the settings allow, such as a stale read, is a milestone instead of a violation.
    if matches!(outcome, Outcome::Sentence(kind) if kind.is_milestone) {
        risky.extend(settings::with_warning(&branch.setup, start, &risky));
    }
    let tuning =
        if outcome.is_outage() { settings::others(&branch.setup, start, &risky) } else { Vec::new() };
    let mut actions: Vec<_> =
        risky.into_iter().map(|instead| Action::from_settings(start, instead)).collect();
    for instead in tuning {
        actions.push(Action { is_tuning: true, ..Action::from_settings(start, instead) });
    }
    // The main button's setting gets a lab going, so a replay without it could be blocked for another reason.
    let button = start.work().map(|work| work.input).filter(|_| outcome.is_outage());
    let mut cuts = Vec::new();
    for (place, timed) in inputs.iter().enumerate() {
        match &timed.input {
            Input::Work { .. } | Input::Deliver(_) | Input::Reseed(_) => continue,
            Input::Command { command, .. } if work.contains(&command.name.as_str()) => continue,
            // A script changes other settings to start and stop its clients.
            Input::Set { key, .. } if !is_risky(key) && branch.origin_of(timed) == Origin::Script => continue,
            Input::Rule(rule) if Site::is_distance(start.sites(), rule) => continue,
            Input::Cut { .. } => cuts.push(place),
            _ => {}
        }
        let change = Change::Input(place, timed.input.clone());
        let mut action = Action::new(change, timed.when.at, player.timeline.is_by_reader(timed));
        action.is_tuning = button.as_ref() == Some(&timed.input);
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
