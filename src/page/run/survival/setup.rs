//! The cluster that the table is about.

use netsplit_engine::controls::{delays_for_new_run, settings_for_new_run};
use netsplit_engine::player::Player;
use netsplit_engine::scenario::given_names::renaming;
use netsplit_engine::scenario::{Scenario, preset};
use netsplit_sim::{GivenLine, StateField, quote_argument};

/// Returns a fresh run with the player's settings, names, sites and delays. The seed is always the same, so that two
/// tables differ only if their setups do.
pub fn of(player: &Player) -> Scenario {
    let world = player.world();
    let full = settings_for_new_run(player);
    let mut settings = full.without_given();
    // *Set up* copies the state on the screen, but the table must not depend on who happened to lead or be down.
    settings.give(full.given().filter_map(|line| stateless(&line.with_short_names(&renaming(world), &[]))));
    let inputs = delays_for_new_run(player).iter().filter_map(|delay| delay.input(world.sites())).collect();
    Scenario { settings, inputs, ..preset::fresh(player.lab()) }
}

/// Whether two setups have the same values and delays. A player can't change the nodes' sites within a branch.
pub fn are_alike(one: &Scenario, other: &Scenario) -> bool {
    one.settings.values().eq(other.settings.values()) && one.inputs == other.inputs
}

fn stateless(line: &GivenLine) -> Option<GivenLine> {
    let keys = [StateField::NAME.key, StateField::SITE.key];
    let kept = line.fields().iter().filter(|(key, _)| keys.contains(&key.as_str()));
    let fields: Vec<String> = kept.map(|(key, text)| format!("{key}={}", quote_argument(text))).collect();
    (!fields.is_empty()).then(|| GivenLine::new(&format!("{} {}", line.node(), fields.join(" "))))
}
