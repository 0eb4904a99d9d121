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

fn adapt_settings(settings: &Settings, lab: &Lab, changes: &[(String, i64)]) -> Settings {
    let mut settings = settings.clone();
    settings.retain_values(|(key, _)| lab.param(key).is_ok());
    for (key, value) in changes {
        settings.set(key, *value);
    }
    lab.drop_unfit_given_lines(&mut settings);
    settings
}

/// Maps each node name in `from` to its counterpart in `to`. A name that appears in both maps to itself, and
/// the rest are paired in order. For example, `n1` maps to `r0` if `to` has no `n1`.
fn counterparts(from: &[String], to: &[String]) -> Vec<String> {
    let mut others = to.iter().filter(|name| !from.contains(name));
    let counterpart = |name| if to.contains(name) { name } else { others.next().unwrap_or(name) };
    from.iter().map(counterpart).cloned().collect()
}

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
            for (_, receiver) in command.args.iter_mut().filter(|(key, _)| key == "to") {
                if let Some(index) = self.from.nodes.iter().position(|name| name == receiver) {
                    receiver.clone_from(&nodes[index]);
                }
            }
        }
        self.to.parse(&InputFormat { lab: self.from.lab, nodes }.print(&input))
    }
}

/// Derives a matching run in `lab` from a run in `source_lab`, with `changes` applied to the settings. The new run
/// starts from time 0 with the same seed and the same inputs at the same times. Also returns the number of
/// inputs that were dropped because they don't apply to it.
///
/// # Errors
/// Fails if either run cannot be built.
pub fn counterpart(
    source_lab: &'static Lab,
    run: &Scenario,
    lab: &'static Lab,
    changes: &[(String, i64)],
) -> Result<(Scenario, usize), ScenarioError> {
    // The changes were chosen with the current settings in mind, so they might conflict with the initial
    // settings.
    let mut settings = adapt_settings(&run.settings, lab, changes);
    if lab.build(&settings, run.seed).is_err() {
        settings = adapt_settings(&run.settings_at(run.shown), lab, changes);
    }

    // Drop inputs that overwrite a changed setting, because they would make the two runs identical again.
    let is_changed = |key: &String| changes.iter().any(|(changed, _)| changed == key);
    let mut source = run.clone();
    source.inputs.retain(|timed| !matches!(&timed.input, Input::Set { key, .. } if is_changed(key)));
    let inputs = translate_inputs(source_lab, &source, lab, &settings)?;
    let left_out = source.inputs.len() - inputs.len();

    let scene = if run.lab == lab.about.id { source.scene } else { None };
    Ok((Scenario { settings, seed: run.seed, scene, inputs, ..preset::fresh(lab) }, left_out))
}

/// Returns the inputs of `run` that are valid in `lab` with the given settings, translated and scheduled by
/// time alone.
fn translate_inputs(
    source_lab: &'static Lab,
    run: &Scenario,
    lab: &'static Lab,
    settings: &Settings,
) -> Result<Vec<TimedInput>, ScenarioError> {
    let world = source_lab.build(&run.settings, run.seed)?;
    let mut dry_run = DryRun::new(lab, settings, run.seed)?;
    let nodes = dry_run.world().node_names().to_vec();
    let from = InputFormat { lab: source_lab, nodes: world.node_names() };
    let translation = Translation::new(from, InputFormat { lab, nodes: &nodes });
    let fit = |timed: &TimedInput| {
        let input = translation.translate(&timed.input).ok()?;
        dry_run.input(&input).ok()?;
        Some(TimedInput { when: When::after_all_events_at(timed.when.at), input })
    };
    Ok(run.inputs.iter().filter_map(fit).collect())
}

/// Returns a copy of `run` for a comparison, rewound to the start and with its goal removed.
pub fn from_start(run: &Scenario) -> Scenario {
    Scenario { shown: When::default(), run_check: None, goal: None, ..run.clone() }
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
    right.inputs = translate_inputs(left_lab, &left, right_lab, &right.settings)?;
    Ok([left, right])
}
