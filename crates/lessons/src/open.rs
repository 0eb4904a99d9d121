//! Sets up the run that a lesson starts with.

use crate::check;
use netsplit_catalogue::labs::find_lab;
use netsplit_catalogue::resolve;
use netsplit_engine::lab::Lab;
use netsplit_engine::player::{Player, Setup, mark_as_example};
use netsplit_engine::scenario::given_names::parse_input;
use netsplit_engine::scenario::text::{TextError, parse_setting};
use netsplit_engine::scenario::{Scenario, ScenarioError, preset, silence};
use netsplit_lesson_format::{Lesson, SourcePos};
use netsplit_sim::{GivenLine, SettingError, StateField, TimedInput, When};
use netsplit_text::t;

#[derive(Debug, thiserror::Error)]
#[error("{why}")]
pub struct OpenError {
    /// The position of the error in the lesson's source.
    pub place: SourcePos,
    #[source]
    pub why: Why,
}

/// The reason why a lesson's initial run could not be set up.
#[derive(Debug, thiserror::Error)]
pub enum Why {
    /// The lab doesn't exist, or the scenario is not valid for it.
    #[error(transparent)]
    Scenario(#[from] ScenarioError),
    #[error(transparent)]
    Setting(#[from] SettingError),
    /// The lab has no such scenario. Holds the requested id and a list of the valid ids.
    #[error("{}", t!("this lab has no scenario `{id}`. Available scenarios: {known}", id = .0, known = .1))]
    Scene(String, String),
    /// The delay between sites at this position can't be read.
    #[error("{1}")]
    Delay(SourcePos, Box<TextError>),
    /// A task has a goal that can never be reached, for this reason.
    #[error("{0}")]
    Goal(String),
}

/// Creates a player at the start of a lesson's run.
///
/// # Errors
/// Fails if the lesson's lab, scenario, settings or goals are invalid.
pub fn player(lesson: &Lesson) -> Result<Player, OpenError> {
    let player = player_with_any_goals(lesson)?;
    match check::first_unknown_goal(lesson, &player) {
        Some((place, why)) => Err(OpenError { place, why: Why::Goal(why) }),
        None => Ok(player),
    }
}

/// Like [`player`], for a caller that lists all of a lesson's mistakes.
pub(crate) fn player_with_any_goals(lesson: &Lesson) -> Result<Player, OpenError> {
    let [lab, scenario, settings, ..] = lesson.places;
    in_lab(lesson).map_err(|why| {
        let place = match &why {
            Why::Scenario(ScenarioError::Setting(SettingError::Given(line, _))) => lesson
                .given
                .iter()
                .find(|(_, other)| other == line.text())
                .map_or(settings, |(place, _)| *place),
            Why::Scenario(ScenarioError::NoLab(..)) => lab,
            Why::Scene(..) => scenario,
            Why::Delay(place, _) => *place,
            _ => settings,
        };
        OpenError { place, why }
    })
}

/// Returns a player at the start of the same run, with more `given` lines.
///
/// # Errors
/// Fails if a line doesn't fit the run.
pub fn renamed(player: &Player, given: &[GivenLine]) -> Result<Player, SettingError> {
    let branch = player.current_branch();
    let mut setup = branch.setup.clone();
    setup.settings.give(given.iter().cloned());
    let mut renamed = Player::from_recording(setup, branch.inputs.clone(), When::after_all_events_at(0))?;
    if branch.is_example {
        mark_as_example(&mut renamed);
    }
    Ok(renamed)
}

fn in_lab(lesson: &Lesson) -> Result<Player, Why> {
    let lab = find_lab(&lesson.lab)?;
    let mut run = match &lesson.scenario {
        Some(id) => preset::from_scene(lab, id).map_err(|_| {
            let known = lab.about.scenes.iter().map(|scene| scene.id).collect::<Vec<_>>().join(", ");
            Why::Scene(id.clone(), known)
        })?,
        None => Scenario { lab: lesson.lab.clone(), seed: preset::DEFAULT_SEED, ..Scenario::default() },
    };
    run.seed = lesson.seed.unwrap_or(run.seed);
    for (key, value) in &lesson.settings {
        let (key, value) = parse_setting(lab, key, value)?;
        run.settings.set(key, value);
    }
    run.settings.give(lesson.given.iter().map(|(_, line)| GivenLine::new(line)));
    if !lesson.given.is_empty() {
        silence::fill_in_rate(lab, &mut run.settings, |_| 0);
        check_names(lab, &run)?;
    }
    preset::rebind_roles(lab, &mut run)?;
    run.inputs.splice(..0, delays(lesson, lab, &run)?);
    resolve::check(&run)?;
    let mut player =
        Player::from_recording(Setup::from_scenario(lab, &run), run.inputs, When::after_all_events_at(0))?;
    if lesson.is_example() && lesson.scenario.is_none() {
        mark_as_example(&mut player);
    }
    Ok(player)
}

fn delays(lesson: &Lesson, lab: &Lab, run: &Scenario) -> Result<Vec<TimedInput>, Why> {
    if lesson.delays.is_empty() {
        return Ok(Vec::new());
    }
    let world = lab.build(&run.settings, run.seed)?;
    let read = |(place, line): &(SourcePos, String)| {
        let input = parse_input(lab, &*world, line).map_err(|why| Why::Delay(*place, Box::new(why)))?;
        Ok(TimedInput { when: When::after_all_events_at(0), input })
    };
    lesson.delays.iter().map(read).collect()
}

/// Refuses a name that two nodes have.
fn check_names(lab: &Lab, run: &Scenario) -> Result<(), ScenarioError> {
    let world = lab.build(&run.settings, run.seed)?;
    let titles = world.node_titles();
    for (node, short) in world.node_names().iter().enumerate() {
        let Some(name) = world.given_name(node.into()) else { continue };
        let gives_the_name = |line: &&GivenLine| line.node() == short && line.sets(&StateField::NAME);
        if titles.iter().filter(|title| *title == name).count() > 1
            && let Some(line) = run.settings.given().rfind(gives_the_name)
        {
            return Err(line.error(t!("another node is already called {name}", name)).into());
        }
    }
    Ok(())
}
