//! Builds the scenarios that come with a lab: its opening, its scenes and its challenges.

use crate::lab::{Lab, Settings};
use crate::scenario::text::InputFormat;
use crate::scenario::{Goal, RoleBinding, Scenario, ScenarioError};
use netsplit_kit::lab::Script;
use netsplit_sim::{GivenLine, Input, Micros, SettingError, TimedInput, When};

/// The seed used when a URL doesn't give one. It was chosen because the first minute of its run makes a good
/// introduction.
pub const DEFAULT_SEED: u64 = 1;

/// Returns a scenario with the lab's default settings, the default seed and no inputs.
pub fn fresh(lab: &Lab) -> Scenario {
    Scenario { lab: lab.about.id.to_owned(), seed: DEFAULT_SEED, ..Scenario::default() }
}

/// Builds the scenario for one of a lab's scenes.
///
/// # Errors
/// Fails if the lab has no such scene, or its text has a mistake.
pub fn from_scene(lab: &Lab, id: &str) -> Result<Scenario, ScenarioError> {
    let scene = lab.scene(id).ok_or_else(|| unknown_scene(lab, id))?;
    scripted(lab, scene.id, scene.seed, scene.script)
}

pub fn unknown_scene(lab: &Lab, id: &str) -> ScenarioError {
    let known = lab.about.scenes.iter().map(|scene| scene.id).collect::<Vec<_>>().join(", ");
    ScenarioError::Scene(id.chars().take(40).collect(), known)
}

/// Builds the scenario that a lab opens with when its URL has no parameters.
///
/// # Errors
/// Fails if the lab's opening scene doesn't exist.
pub fn from_opening(lab: &Lab) -> Result<Scenario, ScenarioError> {
    let Some(id) = lab.about.opening.scene else { return Ok(fresh(lab)) };
    Ok(Scenario { is_opening: true, ..from_scene(lab, id)? })
}

/// Reads the script of the scenario's scene or challenge again, for the scenario's nodes and seed.
///
/// # Errors
/// Fails if the script names a node that the scenario lacks.
pub fn rebind_roles(lab: &Lab, scenario: &mut Scenario) -> Result<(), ScenarioError> {
    scenario.inputs = read_script(lab, scenario.scene.as_deref(), &scenario.settings, scenario.seed)?;
    Ok(())
}

/// Returns the scripted inputs of the scene or challenge `id` for the given settings and seed, if they fit.
pub fn script(lab: &Lab, id: Option<&str>, settings: &Settings, seed: u64) -> Vec<TimedInput> {
    read_script(lab, id, settings, seed).unwrap_or_default()
}

fn read_script(
    lab: &Lab,
    id: Option<&str>,
    settings: &Settings,
    seed: u64,
) -> Result<Vec<TimedInput>, ScenarioError> {
    match id.map(|id| (lab.scene(id), lab.challenge(id))) {
        Some((Some(scene), _)) => Ok(RoleBinding::new(lab, scene, settings, seed)?.inputs),
        Some((None, Some(challenge))) => parse_actions(lab, challenge.script, settings),
        _ => Ok(Vec::new()),
    }
}

/// Parses the settings and the starting state of one of the lab's scenes or challenges.
///
/// # Errors
/// Fails if the lab has no such parameter, or a value doesn't fit.
pub fn settings(lab: &Lab, script: Script) -> Result<Settings, SettingError> {
    let mut settings: Settings = lab.parse_settings(script.settings)?.into_iter().collect();
    settings.give(script.given.lines().map(GivenLine::new));
    Ok(settings)
}

/// Parses the script of one of the lab's scenes or challenges. Returns the inputs with their times in µs.
///
/// # Panics
/// Panics if the script doesn't fit the lab, which `tests/labs/text.rs` reports with the file and the line.
pub fn inputs(lab: &Lab, script: Script) -> Vec<(Micros, Input)> {
    let own = settings(lab, script).map_err(ScenarioError::from);
    let inputs = own.and_then(|own| parse_actions(lab, script, &own)).unwrap_or_else(|why| panic!("{why}"));
    inputs.into_iter().map(|timed| (timed.when.at, timed.input)).collect()
}

/// Reads a script for a run with these settings, in which its nodes can have other ids.
pub(super) fn parse_actions(
    lab: &Lab,
    script: Script,
    settings: &Settings,
) -> Result<Vec<TimedInput>, ScenarioError> {
    if script.lines.is_empty() {
        return Ok(Vec::new());
    }
    let world = lab.build(settings, DEFAULT_SEED)?;
    let format = InputFormat { lab, nodes: world.node_names() };
    let mut inputs = Vec::new();
    for (at, action) in script.actions() {
        let input = format.parse(action).map_err(|why| ScenarioError::Script(action, Box::new(why)))?;
        inputs.push(TimedInput { when: When::after_all_events_at(at), input });
    }
    Ok(inputs)
}

/// Builds the scenario for one of a lab's challenges. To keep links short, the caption isn't copied into the
/// scenario.
///
/// # Errors
/// Fails if the lab has no such challenge, or its text has a mistake.
pub fn from_challenge(lab: &Lab, id: &str) -> Result<Scenario, ScenarioError> {
    let challenge = lab.challenge(id).ok_or_else(|| {
        let known = lab.about.challenges.iter().map(|challenge| challenge.id).collect::<Vec<_>>().join(", ");
        ScenarioError::Challenge(id.chars().take(40).collect(), known)
    })?;
    let mut scenario = scripted(lab, challenge.id, challenge.seed, challenge.script)?;
    let given = scenario.inputs.len() as u32;
    let aim = challenge.aim.map(|name| (*name).to_owned());
    scenario.goal = Some(Goal { aim, par: challenge.par, given });
    Ok(scenario)
}

/// Builds the scenario for the scene or challenge `id`.
fn scripted(lab: &Lab, id: &str, seed: u64, script: Script) -> Result<Scenario, ScenarioError> {
    let settings = settings(lab, script)?;
    Ok(Scenario {
        lab: lab.about.id.to_owned(),
        inputs: parse_actions(lab, script, &settings)?,
        settings,
        seed,
        scene: Some(id.to_owned()),
        ..Scenario::default()
    })
}
