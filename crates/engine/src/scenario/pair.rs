//! Derives the second run of a side-by-side comparison from the first.

use super::text::{InputFormat, TextError};
use crate::lab::{Lab, RejectedInput, Settings};
use crate::scenario::{DryRun, Scenario, ScenarioError, preset};
use netsplit_sim::{Input, TimedInput, When};

#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum TranslateError {
    /// The input names something that the other run doesn't have.
    #[error(transparent)]
    Text(#[from] TextError),
    /// The other run rejects the input.
    #[error(transparent)]
    Input(#[from] RejectedInput),
}

/// Filters `settings` down to the keys that `lab` recognises.
fn known(settings: &Settings, lab: &Lab) -> Settings {
    settings.iter().filter(|(key, _)| lab.param(key).is_ok()).cloned().collect()
}

/// Maps each node name in `from` to its counterpart in `to`. A name that appears in both maps to itself, and
/// the rest are paired in order. For example, `n1` maps to `r0` if `to` has no `n1`.
fn counterparts(from: &[String], to: &[String]) -> Vec<String> {
    let mut others = to.iter().filter(|name| !from.contains(name));
    let counterpart = |name| if to.contains(name) { name } else { others.next().unwrap_or(name) };
    from.iter().map(counterpart).cloned().collect()
}

/// Translates the inputs of one run into inputs for another.
pub struct Translation<'a> {
    from: InputFormat<'a>,
    to: InputFormat<'a>,
    /// The target run's name for each source node, or `None` if both runs use the same names.
    nodes: Option<Vec<String>>,
}

impl<'a> Translation<'a> {
    pub fn new(from: InputFormat<'a>, to: InputFormat<'a>) -> Self {
        let nodes = (from.nodes != to.nodes).then(|| counterparts(from.nodes, to.nodes));
        Translation { from, to, nodes }
    }

    /// Translates an input of the source run for the target run.
    ///
    /// # Errors
    /// Fails if the input names something that the target run doesn't have.
    pub fn translate(&self, input: &Input) -> Result<Input, TextError> {
        let mut input = input.clone();
        let Some(nodes) = &self.nodes else { return Ok(input) };
        if let Input::Command { command, .. } | Input::Work { command, .. } = &mut input {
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

/// Derives a matching run in `lab` from a run in `here`, with `changes` applied to the settings. The new run
/// starts from time 0 with the same seed and the same inputs at the same times. Also returns the number of
/// inputs that were dropped because they don't apply to it.
///
/// # Errors
/// Fails if either run cannot be built.
pub fn counterpart(
    here: &'static Lab,
    run: &Scenario,
    lab: &'static Lab,
    changes: &[(String, i64)],
) -> Result<(Scenario, usize), ScenarioError> {
    let changed = |settings: &Settings| {
        let mut settings = known(settings, lab);
        for (key, value) in changes {
            preset::set(&mut settings, key, *value);
        }
        settings
    };
    // The changes were chosen with the current settings in mind, so they might conflict with the initial
    // settings.
    let at_start = changed(&run.settings);
    let go_together = lab.build(&at_start, run.seed).is_ok();
    let settings = if go_together { at_start } else { changed(&run.settings_at(run.shown)) };
    // Drop inputs that overwrite a changed setting, because they would make the two runs identical again.
    let undoes =
        |input: &Input| matches!(input, Input::Set { key, .. } if changes.iter().any(|(k, _)| k == key));
    let inputs: Vec<TimedInput> =
        run.inputs.iter().filter(|stamped| !undoes(&stamped.input)).cloned().collect();
    let asked = inputs.len();
    let scene = run.scene.clone().filter(|_| run.lab == lab.about.id);
    let lab_id = lab.about.id.to_owned();
    let seed = run.seed;
    let inputs = fitting(here, &Scenario { inputs, ..run.clone() }, lab, &settings)?;
    let left_out = asked - inputs.len();
    Ok((Scenario { lab: lab_id, settings, seed, scene, inputs, ..Scenario::default() }, left_out))
}

/// Returns the inputs of `run` that are valid in `lab` with the given settings, translated and scheduled by
/// time alone.
fn fitting(
    here: &'static Lab,
    run: &Scenario,
    lab: &'static Lab,
    settings: &Settings,
) -> Result<Vec<TimedInput>, ScenarioError> {
    let world = here.build(&run.settings, run.seed)?;
    let mut other = DryRun::new(lab, settings, run.seed)?;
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

/// Returns a copy of `run` for a comparison, rewound to the start and with its goal removed.
pub fn from_start(run: &Scenario) -> Scenario {
    Scenario { shown: When::default(), digest: None, goal: None, ..run.clone() }
}

/// Restarts both runs with only the left run's scripted inputs. If `seed` is given, the runs instead use that
/// seed, their current settings and no inputs.
///
/// # Errors
/// Fails if either run cannot be built.
pub fn restart_both(
    [left_lab, right_lab]: [&'static Lab; 2],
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
    let mut left = start(left);
    let mut right = start(right);
    left.inputs = preset::script(left_lab, left.scene.as_deref(), &left.settings, left.seed);
    right.inputs = fitting(left_lab, &left, right_lab, &right.settings)?;
    Ok([left, right])
}
