//! Plays short runs whose settings and inputs are written as a person would type them.

use super::support::{Played, lab};
use netsplit_sim::{Cause, Trace, Verdict};
use serde_json::{Map, json};

/// Plays a run such as `typed("rpc rate=0", "100 ann pay; 300 wipe payment", 400)`. Times are in ms.
pub fn typed(setup: &str, inputs: &str, until_ms: u64) -> Played {
    let settings = setup.split(' ').filter_map(|word| word.split_once('='));
    let config: Map<_, _> = settings.map(|(key, value)| (key.to_owned(), json!(value))).collect();
    let input = |(at, what): (&str, &str)| json!({"at_ms": at.parse::<u64>().expect("a time"), "do": what});
    let inputs: Vec<_> = inputs.split(';').filter_map(|text| text.trim().split_once(' ')).map(input).collect();
    let (lab, show) = (setup.split(' ').next(), json!({"at_ms": until_ms}));
    let file = json!({"version": 1, "lab": lab, "seed": 1, "config": config, "inputs": inputs, "show": show});
    replay_file(&file.to_string())
}

/// Plays a scenario file up to the moment that it shows.
pub fn replay_file(file: &str) -> Played {
    let scenario = netsplit_catalogue::file::read(file).expect("the file is a scenario");
    let (lab, mut trace) = (lab(&scenario.lab), Trace::default());
    let mut world = lab.build(&scenario.settings, scenario.seed).expect("the settings are valid");
    scenario.play(&mut *world, Some(&mut trace));
    Played { scene: &lab.about.scenes[0], world, trace }
}

/// Returns the ids of the sentences that name broken assumptions.
pub fn broken(played: &Played) -> Vec<&'static str> {
    played.world.broken_assumptions().iter().map(|line| line.id).collect()
}

/// Returns the kinds of cause that are given for the violation of a property.
pub fn causes(played: &Played, property: &str) -> Vec<&'static str> {
    let is_wanted = |verdict: &Verdict| verdict.property.label.id() == property;
    let verdict = played.world.verdicts().into_iter().find(is_wanted).expect("the property is checked");
    verdict.causes.iter().map(Cause::kind).collect()
}

/// Like [`typed`], but every message takes 10 ms.
pub fn replay(lab: &str, settings: &str, inputs: &str, until_ms: u64) -> Played {
    typed(&format!("{lab} {settings} delay_min=10 delay_max=10"), inputs, until_ms)
}

/// Returns the time (ms) at which a safety property was violated.
pub fn violated_at(played: &Played, property: &str) -> Option<u64> {
    let verdict = played.world.verdicts().into_iter().find(|verdict| verdict.property.label.id() == property);
    Some(verdict.expect("the lab has this property").violation?.when.at / 1000)
}
