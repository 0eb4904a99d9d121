//! Tests for sites and for *What can it survive?*

mod arithmetic;
mod cases;
mod command;
mod placements;
mod products;
mod rows;
mod short_forecasts;
mod sites;
mod sources;
mod timeouts;

use netsplit_catalogue::file;
use netsplit_engine::scenario::Scenario;
use netsplit_survival::{Kind, Survey};
use netsplit_test_support::runs::lab;
use serde_json::json;

/// Returns a scenario file in which all `lines` happen at the start.
fn file_of(lab: &str, settings: &[(&str, String)], lines: &[String]) -> String {
    let config: serde_json::Map<_, _> =
        settings.iter().map(|(key, value)| ((*key).to_owned(), json!(value))).collect();
    let inputs: Vec<_> = lines.iter().map(|line| json!({ "at_ms": 0, "do": line })).collect();
    json!({ "version": 1, "lab": lab, "config": config, "seed": 1, "inputs": inputs }).to_string()
}

/// Returns the lines that put `n1`, `n2` and so on into these sites.
fn placed_in(sites: &[&str]) -> Vec<String> {
    (1..).zip(sites).map(|(number, site)| format!("given n{number} site={site}")).collect()
}

fn setup(lab: &str, settings: &[(&str, String)], lines: &[String]) -> Scenario {
    file::read(&file_of(lab, settings, lines)).expect("the setup is valid")
}

/// Tries the failures in their order, up to and including the first one that `is_last` accepts.
fn survey_until(setup: &Scenario, is_last: impl Fn(Kind, usize) -> bool) -> Survey {
    let mut survey = Survey::new(lab(&setup.lab), setup).expect("the settings are valid");
    while let Some(finding) = survey.advance() {
        if is_last(finding.failure.kind, finding.failure.sides[0].len()) {
            break;
        }
    }
    survey
}
