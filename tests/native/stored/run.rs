//! Describes the inputs of a stored run.

use super::samples::{Meaning, Opened, list};
use netsplit_catalogue::resolve;
use netsplit_catalogue::route::{self, Route};
use netsplit_engine::scenario::Scenario;
use netsplit_engine::scenario::text::InputFormat;
use netsplit_kit::lab::Aim;
use netsplit_sim::When;

/// Returns the run in a link, or both runs of a comparison.
pub fn open(link: &str) -> Opened<Vec<Scenario>> {
    let (_, address) = link.trim().split_once('#').ok_or("it isn't a link")?;
    match route::parse(address)? {
        Route::Lab(run) => Ok(vec![*run]),
        Route::Compare(runs) => Ok(runs.to_vec()),
        other => Err(format!("it leads to {other:?}").into()),
    }
}

pub fn describe_link(link: &str) -> Meaning {
    let runs: Opened<Vec<_>> = open(link)?.iter().map(describe).collect();
    Ok(runs?.concat())
}

/// Opens a run in a player, and describes all that it was given.
pub fn describe(run: &Scenario) -> Meaning {
    let (player, _) = resolve::player(run)?;
    let lab = player.lab();
    let mut lines = describe_start(run)?;
    if let Some(scene) = &run.scene {
        lab.titled(scene).ok_or_else(|| format!("the lab no longer has `{scene}`"))?;
        lines.push(format!("scene: {scene}"));
    }
    let format = InputFormat { lab, nodes: player.node_names() };
    for timed in &run.inputs {
        lines.push(format!("action at {}: {}", instant(timed.when), format.print(&timed.input)));
    }
    lines.push(format!("moment: {}", instant(run.shown)));
    if !run.caption.is_empty() {
        lines.push(format!("caption: {}", run.caption));
    }
    if let Some(goal) = &run.goal {
        let verb = if matches!(goal.aim, Aim::Violate(_)) { "violate" } else { "reach" };
        lines.push(format!("goal: {verb} {}, par {}, {} given", goal.aim.name(), goal.par, goal.given));
    }
    Ok(lines)
}

/// Describes a run before its first event.
pub fn describe_start(run: &Scenario) -> Meaning {
    let lab = resolve::check(run)?;
    let world = lab.build(&run.settings, run.seed)?;
    let mut settings = Vec::new();
    for (key, value) in run.settings.values() {
        settings.push(format!("{key}={}", lab.param(key)?.format_plain(*value)));
    }
    let nodes = world.node_names().iter().enumerate().map(|(number, name)| format!("{number}={name}"));
    let mut lines = vec![
        format!("lab: {}", lab.short_id()),
        list("settings", settings),
        format!("seed: {}", run.seed),
        list("nodes", nodes),
    ];
    lines.extend(run.settings.given().map(|line| format!("state: {line}")));
    Ok(lines)
}

/// Describes the settings that a link leaves out.
pub fn describe_defaults(run: &Scenario) -> Opened<String> {
    let params = resolve::check(run)?.params();
    Ok(list("defaults", params.map(|param| format!("{}={}", param.key, param.format_plain(param.default)))))
}

fn instant(when: When) -> String {
    if when == When::after_all_events_at(when.at) {
        format!("{} µs", when.at)
    } else {
        format!("{} µs, after event {}", when.at, when.events)
    }
}
