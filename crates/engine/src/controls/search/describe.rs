//! User-facing descriptions of a search and its results.

use super::{FoundFailure, SearchPhase, SearchRequest, SearchState};
use crate::lab::{Lab, SearchMethod};
use crate::player::describe_input;
use crate::scenario::{Scenario, payload};
use crate::search::Failure;
use netsplit_sim::{
    DelayDistribution, DelayRule, Input, MS, Micros, NetworkConfig, NodeSet, Param, TimedInput,
    format_decimal,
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
pub fn describe_searched_run(lab: &Lab, run: &Scenario, wish: &SearchRequest) -> String {
    let off: Vec<String> = rules_off(lab, run).into_iter().map(|rule| t!("“{rule}”", rule)).collect();
    let rules = match &off[..] {
        [] => None,
        [one] => Some(one.clone()),
        [most @ .., last] => Some(t!("{one} and {other}", one = most.join(", "), other = last)),
    };
    let has_rules = lab.params().any(|param| param.rule);
    let lab = tr(lab.about.title);
    let time = marked(format_decimal((run.shown.at / 1_000) as i64, 3));
    match (rules, wish.from_shown) {
        (None, false) if !has_rules => t!("{lab}, from the start", lab),
        (None, true) if !has_rules => t!("{lab}, from {time} s", lab, time),
        (None, false) => t!("{lab} with all rules on, from the start", lab),
        (None, true) => t!("{lab} with all rules on, from {time} s", lab, time),
        (Some(rules), false) => t!("{lab} without {rules}, from the start", lab, rules),
        (Some(rules), true) => t!("{lab} without {rules}, from {time} s", lab, rules, time),
    }
}

/// Returns a parameter's value in `settings`, or its default if it isn't listed.
fn value(settings: &[(String, i64)], param: &Param) -> i64 {
    settings.iter().find(|(key, _)| key == param.key).map_or(param.default, |(_, value)| *value)
}

/// Returns the labels of the rules that are turned off in a run.
fn rules_off(lab: &Lab, run: &Scenario) -> Vec<&'static str> {
    let settings = run.settings_at(run.shown);
    lab.params()
        .filter(|param| param.rule && value(&settings, param) == 0)
        .map(|param| tr(param.label))
        .collect()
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
    let before = run.settings_at(run.shown);
    let begins = |param: &Param| value(&found.settings, param);
    // A search that starts mid-run continues the original run, so the settings are the same.
    let fresh = !found.inputs.iter().any(|stamped| matches!(stamped.input, Input::Reseed(_)));
    let told = |param: &Param| assumed.iter().any(|(key, _)| key == param.key);
    let other = lab.params().filter(|param| fresh && !told(param) && begins(param) != value(&before, param));
    other.map(|param| format!("{} {}", tr(param.label), param.format_with_unit(begins(param)))).collect()
}

/// Describes how the searched run's network settings differ from the lab's defaults, if they do.
pub fn describe_custom_network(lab: &Lab, run: &Scenario) -> Option<String> {
    let settings = run.settings_at(run.shown);
    let describe = |param: &Param| {
        let value = value(&settings, param);
        (NetworkConfig::has_setting(param.key) && value != param.default)
            .then(|| format!("{} {}", tr(param.label), param.format_with_unit(value)))
    };
    let settings = lab.params().filter_map(describe).collect::<Vec<_>>().join(", ");
    (!settings.is_empty())
        .then(|| t!("Every schedule starts with these custom network settings: {settings}.", settings))
}

/// Describes the settings that the search overrides, if any.
pub fn describe_setting_overrides(lab: &Lab, settings: &[(String, i64)]) -> Option<String> {
    let set = |(key, value): &(String, i64)| {
        let param = lab.param(key).ok()?;
        Some(t!("{rule}: {value}", rule = tr(param.label), value = param.format_with_unit(*value)))
    };
    let set: Vec<String> = settings.iter().filter_map(set).collect();
    let settings = set.join(", ");
    (!set.is_empty()).then(|| {
        t!(
            "The search also changes these settings, because the problem can't occur otherwise: {settings}.",
            settings
        )
    })
}

pub fn describe_failure(lab: &Lab, failure: &Failure) -> String {
    let property = lab.property_in_sentence(&failure.property);
    let what = &failure.text;
    if failure.inputs == 0 {
        return t!("{property} is violated in an undisturbed run: {what}", property, what);
    }
    tn!(
        failure.inputs.into(),
        "{property} is violated after {n} action: {what}",
        "{property} is violated after {n} actions: {what}",
        property,
        what,
    )
}

pub fn failure_branch_name(failure: &Failure) -> String {
    t!("{property} broken (actions: {inputs})", property = &failure.property, inputs = failure.inputs)
}

/// Describes how much work was done by a search that found no violation.
pub fn describe_nothing_found(search: &SearchState, title: &str, late: bool) -> String {
    let (runs, events) = search.schedule_and_event_counts();
    let events = format_approximate_count(events);
    let tried = if search.request().any_fault {
        tn!(
            runs,
            "No violation in {n} schedule with faults of any kind ({events} events).",
            "No violation in {n} schedules with faults of any kind ({events} events).",
            events,
        )
    } else if search.searched_lab().is_some_and(|lab| lab.capabilities.search == SearchMethod::CommonMistakes)
    {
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

/// Describes how far the search had got when the user stopped it.
pub fn describe_stopped(search: &SearchState) -> String {
    tn!(
        search.schedule_and_event_counts().0,
        "You stopped the search after {n} schedule. No violation so far.",
        "You stopped the search after {n} schedules. No violation so far."
    )
}

/// Describes how a failing schedule was found and shrunk.
pub fn describe_discovery_and_shrinking(found: &FoundFailure, whole: bool) -> String {
    let run = thousands(found.failure.run);
    let inputs = tn!(found.first.into(), "{n} action", "{n} actions");
    let variants = tn!(found.tried, "{n} variant of that schedule", "{n} variants of that schedule");
    if whole {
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

/// Returns the screen reader announcement for the search's current phase.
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
        SearchPhase::Found(it, _) => {
            Some(t!("Found: {what}", what = describe_failure(search.searched_lab()?, &it.failure)))
        }
        SearchPhase::NothingFound { late } => Some(describe_nothing_found(search, title, *late)),
        SearchPhase::Stopped => Some(describe_stopped(search)),
        SearchPhase::Refused(why) => Some(t!("The search can't be started: {why}", why)),
        SearchPhase::NotStarted | SearchPhase::Shrinking(_) => None,
    }
}

/// Returns the time and description of each input in a failing schedule.
pub fn describe_failure_inputs(lab: &Lab, failure: &Failure) -> Vec<(Micros, String)> {
    let Ok(run) = payload::decode(&failure.link, lab.compression()) else { return Vec::new() };
    let Ok(world) = lab.build(&run.settings, run.seed) else { return Vec::new() };
    // Inputs from before the search's starting point aren't part of the schedule.
    let first = run.inputs.len().saturating_sub(failure.inputs as usize);
    let step = |stamped: &TimedInput| (stamped.when.at, step(lab, &stamped.input, world.node_names()));
    run.inputs[first..].iter().map(step).collect()
}

/// Describes an input, including its values.
fn step(lab: &Lab, input: &Input, names: &[String]) -> String {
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
            let who = |nodes: &NodeSet| {
                if nodes.is_empty() { t!("all nodes").to_owned() } else { nodes.names_or_count(names) }
            };
            let from = who(from);
            let to = who(to);
            let min = min / MS;
            let max = max / MS;
            t!("messages from {from} to {to} take {min}–{max} ms", from, to, min, max)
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
            let values: Vec<&str> =
                command.args.iter().filter(|(key, _)| key != "to").map(|(_, value)| &value[..]).collect();
            let who = names.get(node.index()).map_or("?", String::as_str);
            let values = if values.is_empty() { String::new() } else { format!("({})", values.join(", ")) };
            let command_name = format!("{}{values}", command.name);
            match command.arg("to") {
                Some(to) => t!("{node}: {command} to {to}", node = who, command = command_name, to),
                None => format!("{who}: {command_name}"),
            }
        }
        _ => describe_input(input, names),
    }
}
