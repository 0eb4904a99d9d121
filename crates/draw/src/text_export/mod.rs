//! Text exports of a run. The command line and the page share this code, so their output is identical.

mod file_name;
mod json;
mod shiviz;

pub use file_name::stem;
pub use json::json;
pub use shiviz::{NoVectorClocks, shiviz};

use netsplit_engine::lab::Lab;
use netsplit_engine::player::{Player, queries, stop_slicing};
use netsplit_engine::scenario::{Scenario, ScenarioError};
use netsplit_sim::When;

/// Replays a scenario from the start up to its saved instant, keeping every detail, and returns the player.
///
/// # Errors
/// Fails if the scenario is invalid for its lab.
pub fn play_scenario(lab: &'static Lab, scenario: &Scenario) -> Result<Player, ScenarioError> {
    stop_slicing();
    let start = Scenario { shown: When::default(), run_check: None, ..scenario.clone() };
    let (mut player, _) = Player::from_scenario(lab, &start)?;
    player.timeline.set_detailed_events_max(u64::MAX);
    player.seek(scenario.shown);
    Ok(player)
}

/// Returns a fresh recording of the run up to the instant shown, or `None` if the player hasn't pruned any
/// events.
pub fn again(player: &Player) -> Option<Player> {
    let forgotten = player.trace().events.first_kept_index() > 0;
    forgotten.then(|| {
        play_scenario(player.lab(), &queries::to_scenario(&player.timeline))
            .expect("what is played can be played again")
    })
}
