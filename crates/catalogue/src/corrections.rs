//! The labs whose protocols have been corrected since links of versions 1 to 4 were written. Those links can't
//! notice it by themselves, unless their number of events has changed.

use netsplit_engine::scenario::Scenario;
use netsplit_sim::Input;

/// Any run of these labs can differ.
const IN_EVERY_RUN: [&str; 6] = ["cdn", "consumer-groups", "dns", "kubernetes", "spark", "web-search"];
/// In these labs, last write wins orders writes differently if they are delivered by hand or follow a given value.
const IN_EXAMPLES: [&str; 4] = ["consistency", "multi-leader", "partitions", "quorum"];

/// Returns whether a correction can have changed the run of an older link.
pub fn affect(scenario: &Scenario) -> bool {
    let lab = scenario.lab.as_str();
    let is_by_hand = scenario.inputs.iter().any(|timed| timed.input == Input::Hold(true));
    let is_example = is_by_hand || scenario.settings.given().next().is_some();
    IN_EVERY_RUN.contains(&lab) || is_example && IN_EXAMPLES.contains(&lab)
}
