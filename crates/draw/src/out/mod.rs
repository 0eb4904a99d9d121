//! What of a run leaves the program as a text: for the command line and for the page, which write the same bytes.

mod json;
mod shiviz;
mod stem;

pub use json::json;
pub use shiviz::{NoVectorClocks, shiviz};
pub use stem::stem;

use netsplit_core::player::{Player, stop_slicing};
use netsplit_core::scenario::{Scenario, ScenarioError};
use netsplit_sim::When;

/// A player that has recorded a scenario from its start to the instant it shows.
///
/// # Errors
/// When the scenario does not fit its lab.
pub fn play_scenario(scenario: &Scenario) -> Result<Player, ScenarioError> {
    stop_slicing();
    let start = Scenario { shown: When::default(), digest: None, ..scenario.clone() };
    let (mut player, _) = Player::from_scenario(&start)?;
    player.set_detailed_events_max(u64::MAX);
    player.seek(scenario.shown);
    Ok(player)
}

/// A player's run up to the instant shown, recorded again, if the player has forgotten some of it.
pub fn again(player: &Player) -> Option<Player> {
    let forgotten = player.trace().events.first_kept_index() > 0;
    forgotten.then(|| play_scenario(&player.to_scenario()).expect("what is played can be played again"))
}
