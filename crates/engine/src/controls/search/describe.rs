//! User-facing descriptions of a search and its results.

use super::{FoundFailure, SearchPhase, SearchRequest, SearchState};
use crate::lab::{Lab, SearchMethod};
use crate::moment::NodeNames;
use crate::player::describe_input;
use crate::scenario::given_names::takes_nodes;
use crate::scenario::{Scenario, payload};
use crate::search::Failure;
use netsplit_sim::{
    DelayDistribution, DelayRule, Input, MS, Micros, NetworkConfig, NodeSet, Param, Sim, format_decimal,
};
use netsplit_text::{marked, shown, t, thousands, tn, tr};

/// Formats a count, rounding it if it is large: `412,000`, `38.2 million`.
pub fn format_approximate_count(count: u64) -> String {
    if count < 1_000_000 {
        return thousands(count);
    }
    t!("{count} million", count = shown(count as f64 / 1e6, 1))
}

/// Describes the run being searched: its lab, the rules that are off, and the starting time.
pub fn describe_searched_run(lab: &Lab, run: &Scenario, request: &SearchRequest) -> String {
    let settings = run.settings_at(run.shown);
    let off = lab.params().filter(|param| param.rule && lab.value_of(param, &settings) == 0);
    let off = off.filter(|param| lab.offers(param.key, &settings));
    let off: Vec<String> = off.map(|param| t!("“{rule}”", rule = tr(param.label))).collect();
    let rules = match &off[..] {
        [] => None,
        [one] => Some(one.clone()),
        [most @ .., last] => Some(t!("{one} and {other}", one = most.join(", "), other = last)),
    };
    let has_rules = lab.params().any(|param| param.rule);
    let lab = tr(lab.about.title);
    let time = marked(format_decimal((run.shown.at / 1_000) as i64, 3));
    match (rules, request.from_shown) {
        (None, false) if !has_rules => t!("{lab}, from the start", lab),
        (None, true) if !has_rules => t!("{lab}, from {time} s", lab, time),
        (None, false) => t!("{lab} with all rules on, from the start", lab),
        (None, true) => t!("{lab} with all rules on, from {time} s", lab, time),
        (Some(rules), false) => t!("{lab} without {rules}, from the start", lab, rules),
        (Some(rules), true) => t!("{lab} without {rules}, from {time} s", lab, rules, time),
    }
}

fn label_and_value(param: &Param, value: i64) -> String {
    format!("{} {}", tr(param.label), param.format_with_unit(value))
}

/// Lists the settings that the search changed from the original run while finding or shrinking the failing
/// schedule. Settings in `assumed` are reported separately.
pub fn describe_changed_settings(
    lab: &Lab,
    run: &Scenario,
    failure: &Failure,
    assumed: &[(String, i64)],
) -> Vec<String> {
    let Ok(found) = payload::decode(&failure.link, lab.compression()) else { return Vec::new() };
    // A search that starts mid-run continues the original run, so the settings are the same.
    if found.inputs.iter().any(|timed| matches!(timed.input, Input::Reseed(_))) {
        return Vec::new();
    }
    let before = run.settings_at(run.shown);
    let changed =
        lab.params().filter(|param| lab.value_of(param, &found.settings) != lab.value_of(param, &before));
    let unreported = changed.filter(|param| assumed.iter().all(|(key, _)| key != param.key));
    unreported.map(|param| label_and_value(param, lab.value_of(param, &found.settings))).collect()
}

pub fn describe_custom_network(lab: &Lab, run: &Scenario) -> Option<String> {
    let settings = run.settings_at(run.shown);
    let describe = |param: &Param| {
        let value = lab.value_of(param, &settings);
        (NetworkConfig::has_setting(param.key) && value != param.default)
            .then(|| label_and_value(param, value))
    };
    let settings = lab.params().filter_map(describe).collect::<Vec<_>>().join(", ");
    (!settings.is_empty())
        .then(|| t!("Every schedule starts with these custom network settings: {settings}.", settings))
}

pub fn describe_setting_overrides(lab: &Lab, settings: &[(String, i64)]) -> Option<String> {
    let describe = |(key, value): &(String, i64)| {
        let param = lab.param(key).ok()?;
        Some(t!("{rule}: {value}", rule = tr(param.label), value = param.format_with_unit(*value)))
    };
    let settings = settings.iter().filter_map(describe).collect::<Vec<_>>().join(", ");
    (!settings.is_empty()).then(|| {
        t!(
            "The search also changes these settings, because the problem can't occur otherwise: {settings}.",
            settings
        )
    })
}

pub fn describe_failure(failure: &Failure) -> String {
    let property = &failure.name;
    let what = &failure.stage_text;
    if failure.inputs == 0 {
        return t!("The property “{property}” is violated in an undisturbed run: {what}", property, what);
    }
    tn!(
        failure.inputs.into(),
        "The property “{property}” is violated after {n} action: {what}",
        "The property “{property}” is violated after {n} actions: {what}",
        property,
        what,
    )
}

pub fn failure_branch_name(failure: &Failure) -> String {
    t!("“{property}” broken (actions: {inputs})", property = &failure.name, inputs = failure.inputs)
}

/// Describes how much work was done by a search that found no violation.
pub fn describe_nothing_found(search: &SearchState, title: &str, late: bool) -> String {
    let (runs, events) = search.schedule_and_event_counts();
    let events = format_approximate_count(events);
    let method = search.searched_lab().map(|lab| lab.capabilities.search);
    let tried = if search.request().any_fault {
        tn!(
            runs,
            "No violation in {n} schedule with faults of any kind ({events} events).",
            "No violation in {n} schedules with faults of any kind ({events} events).",
            events,
        )
    } else if method == Some(SearchMethod::CommonMistakes) {
        tn!(
            runs,
            "No violation in {n} schedule ({events} events). That's a test, not a proof.",
            "No violation in {n} schedules ({events} events). That's a test, not a proof.",
            events,
        )
    } else {
        tn!(
            runs,
            "No violation in {n} schedule ({events} events) with faults that {lab} should tolerate. That's a \
             test, not a proof.",
            "No violation in {n} schedules ({events} events) with faults that {lab} should tolerate. That's \
             a test, not a proof.",
            events,
            lab = tr(title),
        )
    };
    if !late {
        return tried;
    }
    tried + " " + &t!("Time ran out after {seconds} s.", seconds = search.request().seconds)
}

pub fn describe_stopped(search: &SearchState) -> String {
    tn!(
        search.schedule_and_event_counts().0,
        "You stopped the search after {n} schedule. No violation so far.",
        "You stopped the search after {n} schedules. No violation so far."
    )
}

pub fn describe_discovery_and_shrinking(found: &FoundFailure, is_minimal: bool) -> String {
    let run = thousands(found.failure.run);
    let inputs = tn!(found.first.into(), "{n} action", "{n} actions");
    let variants = tn!(found.tried, "{n} variant of that schedule", "{n} variants of that schedule");
    if is_minimal {
        t!(
            "Found in schedule {run}, which had {inputs} at first. The search then tried {variants} and found that \
             nothing more can be left out.",
            run,
            inputs,
            variants,
        )
    } else {
        t!(
            "Found in schedule {run}, which had {inputs} at first. The search then tried {variants} until you stopped \
             it. An even shorter schedule might exist.",
            run,
            inputs,
            variants,
        )
    }
}

pub fn screen_reader_text(search: &SearchState, title: &str) -> Option<String> {
    match &search.phase {
        SearchPhase::Searching => {
            let runs = search.request().runs;
            Some(tn!(
                runs,
                "Searching up to {n} schedule for a violation.",
                "Searching up to {n} schedules for a violation."
            ))
        }
        SearchPhase::Found { failure: found, .. } => {
            Some(t!("Found: {what}", what = describe_failure(&found.failure)))
        }
        SearchPhase::NothingFound { late } => Some(describe_nothing_found(search, title, *late)),
        SearchPhase::Stopped => Some(describe_stopped(search)),
        SearchPhase::Refused(why) => Some(t!("The search can't be started: {why}", why)),
        SearchPhase::NotStarted | SearchPhase::Shrinking(_) => None,
    }
}

/// Describes a failure's inputs, with the names that the stage has for nodes and commands.
pub fn describe_failure_inputs(lab: &Lab, failure: &Failure) -> Vec<(Micros, String)> {
    let Ok(run) = payload::decode(&failure.link, lab.compression()) else { return Vec::new() };
    let Ok(world) = lab.build(&run.settings, run.seed) else { return Vec::new() };
    // Inputs from before the search's starting point aren't part of the schedule.
    let first = run.inputs.len().saturating_sub(failure.inputs as usize);
    let titles = world.node_titles();
    let names = NodeNames { short: world.node_names(), titles: &titles, given: &[], sites: world.sites() };
    run.inputs[first..]
        .iter()
        .map(|timed| (timed.when.at, describe_with_values(lab, &*world, &timed.input, names)))
        .collect()
}

fn describe_with_values(lab: &Lab, world: &dyn Sim, input: &Input, names: NodeNames) -> String {
    match input {
        Input::Set { key, value } => match lab.param(key) {
            Ok(param) => {
                t!(
                    "{setting} set to {value}",
                    setting = tr(param.label),
                    value = param.format_with_unit(*value)
                )
            }
            Err(_) => describe_input(input, names),
        },
        Input::Rule(DelayRule { from, to, kind: None, delay: DelayDistribution::Uniform { min, max } }) => {
            let list = |nodes: &NodeSet| {
                if nodes.is_empty() { t!("all nodes").to_owned() } else { nodes.names_or_count(names.titles) }
            };
            t!(
                "messages from {from} to {to} take {min}–{max} ms",
                from = list(from),
                to = list(to),
                min = min / MS,
                max = max / MS
            )
        }
        Input::Rule(DelayRule {
            from,
            to,
            kind: Some(kind),
            delay: DelayDistribution::Uniform { min, max },
        }) if from.is_empty() && to.is_empty() => {
            t!("{kind} messages take {min}–{max} ms", kind, min = min / MS, max = max / MS)
        }
        Input::ClearRules => t!("no more slow links").to_owned(),
        Input::Skew { offset, drift, .. } => {
            let offset = marked(format_decimal(*offset, 3));
            let drift = marked(format_decimal(i64::from(*drift), 4));
            t!(
                "{action}: offset {offset} ms, drift {drift}%",
                action = describe_input(input, names),
                offset,
                drift
            )
        }
        Input::Command { node, command } | Input::Work { node, command } => {
            let in_words = |(key, value): &(String, String)| {
                if takes_nodes(world, &command.name, key) {
                    names.list_with_titles(value)
                } else {
                    value.clone()
                }
            };
            let values: Vec<String> =
                command.args.iter().filter(|(key, _)| key != "to").map(in_words).collect();
            let node = names.titles.get(node.index()).map_or("?", String::as_str);
            let values = if values.is_empty() { String::new() } else { format!(" ({})", values.join(", ")) };
            let spec = world.commands().into_iter().find(|spec| spec.name == command.name);
            let command_name = format!("{}{values}", spec.map_or(&*command.name, |spec| tr(spec.label)));
            match command.arg("to") {
                Some(to) => t!(
                    "{node}: {command} to {to}",
                    node,
                    command = command_name,
                    to = names.list_with_titles(to)
                ),
                None => format!("{node}: {command_name}"),
            }
        }
        _ => describe_input(input, names),
    }
}
