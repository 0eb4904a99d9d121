//! Plays runs whose inputs are written as in a scenario file.

use super::support::{Played, lab};
use netsplit_core::scenario::file;
use netsplit_sim::Trace;
use serde_json::{Map, json};

/// Plays a scenario file up to the moment that it shows.
pub fn replay_file(written: &str) -> Played {
    let scenario = file::read(written).expect("the file is a scenario");
    let (lab, mut trace) = (lab(&scenario.lab), Trace::default());
    let mut world = lab.build(&scenario.settings, scenario.seed).expect("the settings are valid");
    scenario.play(&mut *world, Some(&mut trace));
    Played { scene: &lab.about.scenes[0], world, trace }
}

/// Plays inputs such as `100 kill n1; 200 restart n1` under settings such as `rate=0 servers=2`. Every message
/// takes 10 ms.
pub fn replay(lab: &str, settings: &str, inputs: &str, until_ms: u64) -> Played {
    let settings = settings.split_whitespace().chain(["delay_min=10", "delay_max=10"]);
    let pairs = settings.map(|setting| setting.split_once('=').expect("a setting has a value"));
    let config: Map<_, _> = pairs.map(|(key, value)| (key.to_owned(), json!(value))).collect();
    let input = |text: &str| {
        let (at, action) = text.trim().split_once(' ').expect("an input has a time");
        json!({ "at_ms": at.parse::<u64>().expect("a time is a number"), "do": action })
    };
    let inputs: Vec<_> = inputs.split(';').map(input).collect();
    let show = json!({ "at_ms": until_ms });
    let file = json!({ "version": 1, "lab": lab, "config": config, "seed": 1, "inputs": inputs, "show": show });
    replay_file(&file.to_string())
}

/// Returns the time (ms) at which a safety property was violated.
pub fn violated_at(played: &Played, property: &str) -> Option<u64> {
    let verdict = played.world.verdicts().into_iter().find(|verdict| verdict.property.label.id() == property);
    Some(verdict.expect("the lab has this property").violation?.when.at / 1000)
}

/// Returns the ids of the broken assumptions.
pub fn broken(played: &Played) -> Vec<&'static str> {
    played.world.broken_assumptions().iter().map(|line| line.id).collect()
}
