//! Two runs that are compared: which can be, and how the second is made from the first.

use super::dry_run::DryRun;
use super::route::{self, RouteError};
use super::scenario::{Scenario, ScenarioError, find_lab};
use super::text::{InputFormat, TextError};
use crate::labs::{Lab, Settings};
use netsplit_kit::lab::Comparison;
use netsplit_sim::{Input, InputError, TimedInput, When};

/// Why an input of one run cannot be in another.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum TranslateError {
    /// It names what there is not.
    #[error(transparent)]
    Text(#[from] TextError),
    /// The run does not take it.
    #[error(transparent)]
    Input(#[from] InputError),
}

/// Those of the settings that a lab knows.
fn known(settings: &Settings, lab: &Lab) -> Settings {
    settings.iter().filter(|(key, _)| lab.param(key).is_ok()).cloned().collect()
}

/// A run's nodes under the names that they have in another: who is in both keeps his, the others go by their places. So `n1` is `r0`
/// where there is no `n1`.
fn counterparts(from: &[String], to: &[String]) -> Vec<String> {
    let mut others = to.iter().filter(|name| !from.contains(name));
    let counterpart = |name| if to.contains(name) { name } else { others.next().unwrap_or(name) };
    from.iter().map(counterpart).cloned().collect()
}

/// Says what is done in one run as it is done in another.
pub struct Translation<'a> {
    from: InputFormat<'a>,
    to: InputFormat<'a>,
    /// The nodes of the one, by the names of their counterparts in the other; none where both have the same.
    nodes: Option<Vec<String>>,
}

impl<'a> Translation<'a> {
    /// From one run to another.
    pub fn new(from: InputFormat<'a>, to: InputFormat<'a>) -> Self {
        let nodes = (from.nodes != to.nodes).then(|| counterparts(from.nodes, to.nodes));
        Translation { from, to, nodes }
    }

    /// An input of the one as it is in the other, if that has what it names.
    ///
    /// # Errors
    /// When it does not.
    pub fn translate(&self, input: &Input) -> Result<Input, TextError> {
        let mut input = input.clone();
        let Some(nodes) = &self.nodes else { return Ok(input) };
        if let Input::Command { command, .. } = &mut input {
            let whom = command.args.iter_mut().filter(|(key, _)| key == "to").map(|(_, whom)| whom);
            whom.for_each(|whom| {
                if let Some(place) = self.from.nodes.iter().position(|name| name == whom) {
                    whom.clone_from(&nodes[place]);
                }
            });
        }
        self.to.parse(&InputFormat { lab: self.from.lab, nodes }.print(&input))
    }
}

/// The same run in a lab, with changes to its settings, from its start: the same seed, the same done at the same times;
/// and how many inputs were left out because they cannot be there.
///
/// # Errors
/// When one of the two cannot be at all.
pub fn counterpart(
    run: &Scenario,
    lab: &'static Lab,
    changes: &[(String, i64)],
) -> Result<(Scenario, usize), ScenarioError> {
    let changed = |settings: &Settings| {
        let mut settings = known(settings, lab);
        for (key, value) in changes {
            route::set(&mut settings, key, *value);
        }
        settings
    };
    // What is to differ was chosen among the settings in force, and may not go with those of the start.
    let at_start = changed(&run.settings);
    let go_together = lab.build(&at_start, run.seed).is_ok();
    let settings = if go_together { at_start } else { changed(&run.settings_at(run.shown)) };
    // What sets a setting that is to differ would make it the same again.
    let undoes =
        |input: &Input| matches!(input, Input::Set { key, .. } if changes.iter().any(|(k, _)| k == key));
    let inputs: Vec<TimedInput> =
        run.inputs.iter().filter(|stamped| !undoes(&stamped.input)).cloned().collect();
    let asked = inputs.len();
    let scene = run.scene.clone().filter(|_| run.lab == lab.about.id);
    let (lab_id, seed) = (lab.about.id.to_owned(), run.seed);
    let inputs = fitting(&Scenario { inputs, ..run.clone() }, lab, &settings)?;
    let left_out = asked - inputs.len();
    Ok((Scenario { lab: lab_id, settings, seed, scene, inputs, ..Scenario::default() }, left_out))
}

/// The inputs of a run that can be in a run of a lab with these settings, by their times.
fn fitting(run: &Scenario, lab: &'static Lab, settings: &Settings) -> Result<Vec<TimedInput>, ScenarioError> {
    let here = find_lab(&run.lab)?;
    let (world, mut other) = (here.build(&run.settings, run.seed)?, DryRun::new(lab, settings, run.seed)?);
    let nodes = other.world().node_names().to_vec();
    let from = InputFormat { lab: here, nodes: world.node_names() };
    let translation = Translation::new(from, InputFormat { lab, nodes: &nodes });
    let fit = |stamped: &TimedInput| {
        let input = translation.translate(&stamped.input).ok()?;
        other.input(&input).ok()?;
        Some(TimedInput { when: When::after_all_events_at(stamped.when.at), input })
    };
    Ok(run.inputs.iter().filter_map(fit).collect())
}

/// A run from its start, to be compared: without the instant shown, and without a goal.
pub fn from_start(run: &Scenario) -> Scenario {
    Scenario { shown: When::default(), digest: None, goal: None, ..run.clone() }
}

/// Two runs from their starts, with what is done in the left one by itself and nothing else; or with another seed, the
/// settings in force, and nothing done.
///
/// # Errors
/// When one of them cannot be.
pub fn restart_both(
    [left, right]: &[Scenario; 2],
    seed: Option<u64>,
) -> Result<[Scenario; 2], ScenarioError> {
    let start = |run: &Scenario| {
        let settings = run.settings_at(run.shown);
        let run = Scenario { inputs: Vec::new(), ..from_start(run) };
        match seed {
            None => run,
            Some(seed) => Scenario { seed, scene: None, settings, ..run },
        }
    };
    let (mut left, mut right) = (start(left), start(right));
    left.inputs = route::script(find_lab(&left.lab)?, left.scene.as_deref(), &left.settings, left.seed);
    right.inputs = fitting(&left, find_lab(&right.lab)?, &right.settings)?;
    Ok([left, right])
}

/// The two runs of a one-click comparison; what to watch is the caption of the left one.
///
/// # Errors
/// When the lab's scene, or the other lab, is not there.
pub fn of_comparison(lab: &'static Lab, comparison: &Comparison) -> Result<[Scenario; 2], RouteError> {
    let left = route::from_scene(lab, comparison.scene)?;
    let other = comparison.with.map_or(Ok(lab), find_lab)?;
    let changes: Settings = comparison.right.iter().map(|(key, value)| ((*key).to_owned(), *value)).collect();
    let (right, _) = counterpart(&left, other, &changes)?;
    Ok([Scenario { caption: comparison.about.to_owned(), ..left }, right])
}
