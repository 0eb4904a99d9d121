//! Describes a variant, asks about it and marks the answer.

use super::behaviour;
use super::replay::Violation;
use super::variant::{Truth, Variant};
use crate::kinds::selection::verdict;
use crate::run::link_to;
use crate::words::list;
use crate::{Answer, Claim, Form, Level, Part, Verdict};
use netsplit_catalogue::link;
use netsplit_engine::scenario::Scenario;
use netsplit_kit::lab::Participants;
use netsplit_kit::lab::Product;
use netsplit_sim::{GivenLine, Param, Unit, When};
use netsplit_text::{t, tn, tr};
use std::rc::Rc;

fn values<'a>(variant: &Variant, params: impl IntoIterator<Item = &'a Param>) -> String {
    let pair =
        |param: &Param| format!("{} = {}", tr(param.label), param.format_with_unit(variant.value(param)));
    params.into_iter().map(pair).collect::<Vec<_>>().join("; ")
}

/// Returns a sentence with those of the lab's defaults that an answer is most likely to depend on: its sizes, its
/// modes and, if the protocol relies on them, the network's delays.
pub fn defaults(variant: &Variant) -> String {
    let matters = |param: &&Param| match param.unit {
        Unit::Count => param.default > 0,
        Unit::Choice(_) => param.key != Product::KEY,
        _ => param.key.starts_with("delay_") && !variant.is_free(param.key),
    };
    let pair = |param: &Param| format!("{} = {}", tr(param.label), param.format_with_unit(param.default));
    let settings: Vec<String> = variant.lab.params().filter(matters).map(pair).collect();
    if settings.is_empty() {
        return String::new();
    }
    t!("Unless a variant changes them, the main settings are: {settings}.", settings = settings.join("; "))
}

/// Returns the paragraph that describes a variant and its faults.
pub fn description(opening: &str, variant: &Variant) -> String {
    // Switching off the automatic requests only keeps a model run short. Mentioning it would give away that
    // there is such a run.
    let is_mentioned = |param: &&Param| param.unit != Unit::PerSecond || variant.value(param) > 0;
    let (rules, settings): (Vec<&Param>, Vec<&Param>) =
        variant.changes().filter(is_mentioned).partition(|param| param.rule);
    let mut sentences = vec![opening.to_owned()];
    for rule in rules {
        sentences.push(t!("The rule “{rule}” is switched off.", rule = tr(rule.label)));
        sentences.extend(behaviour(variant.lab.about.id, rule.key).map(|behaviour| tr(behaviour).to_owned()));
    }
    if !settings.is_empty() {
        sentences.push(t!("These settings apply: {settings}.", settings = values(variant, settings)));
    }
    let nodes: Vec<&str> = variant.start.settings.given().map(GivenLine::text).collect();
    if !nodes.is_empty() {
        sentences.push(t!("The nodes start in this state: {state}.", state = nodes.join("; ")));
    }
    sentences.extend(faults(variant));
    sentences.join(" ")
}

fn faults(variant: &Variant) -> Vec<String> {
    let faults = variant.faults();
    let targets = variant.targets();
    let nodes = Participants::of(&*variant.world);
    let mut sentences = vec![t!("Faults that you can add to a run: {faults}.", faults = faults.describe())];
    let spared: Vec<&str> =
        nodes.all().filter(|node| !targets.contains(node)).map(|node| nodes.name(node)).collect();
    if (faults.crash || faults.pause) && !spared.is_empty() {
        sentences.push(tn!(
            spared.len() as u64,
            "The node {nodes} never fails.",
            "The nodes {nodes} never fail.",
            nodes = list(spared)
        ));
    }
    if faults.crash && !faults.restart {
        sentences.push(t!("Fewer than half of the nodes can crash.").to_owned());
    }
    if faults.byzantine_nodes > 0 {
        sentences.push(tn!(
            faults.byzantine_nodes.into(),
            "At most {n} of the nodes that can fail is Byzantine.",
            "At most {n} of the nodes that can fail are Byzantine."
        ));
    }
    sentences
}

/// Asks whether a variant is safe. Above the first level, the reader must also give a run if it isn't. Returns
/// `None` if the judge doesn't accept the variant's model run.
pub fn part(question: &str, variant: Variant, level: Level) -> Option<Part> {
    let (violation, reasoning) = match &variant.truth {
        Truth::Safe(argument) => (None, vec![tr(argument).to_owned()]),
        Truth::Unsafe(run) => {
            let violation = variant.judge(run).ok()?;
            let reasoning = [causes(&variant), variant.story(&violation)].concat();
            (Some(violation), reasoning)
        }
    };

    let asks_for_run = level != Level::Recognise;
    let claim = match &violation {
        None => Claim::Safe,
        Some(_) if !asks_for_run => Claim::Unsafe(String::new()),
        Some(Violation { run, .. }) => {
            Claim::Unsafe(link::encode(&Scenario { run_check: None, ..run.clone() }))
        }
    };

    let definition = t!("That property says: “{definition}”", definition = tr(variant.property.about));
    let mut question = format!("{question} {definition}");
    let form = if asks_for_run {
        question += &format!(" {}", t!("If the answer is no, give a run that violates the property."));
        let task = t!(
            "Build a run that violates “{property}”, then go back to the exercise.",
            property = variant.property.label.text()
        );
        Form::Run { start: start_link(&variant, &task) }
    } else {
        Form::One(Claim::options())
    };

    let judge = move |answer: &Answer| match (Claim::of(answer), &variant.truth) {
        (Some(Claim::Unsafe(payload)), _) if asks_for_run => judge_run(&variant, &payload),
        (claim, Truth::Safe(argument)) => {
            verdict(claim == Some(Claim::Safe), &[tr(argument).to_owned()], |text| start_link(&variant, text))
        }
        (claim, Truth::Unsafe(_)) => match &violation {
            Some(violation) if !asks_for_run => {
                show_violation(&variant, claim != Some(Claim::Safe), violation)
            }
            // Showing the model run would leave the reader nothing to build.
            _ => refusal(
                &variant,
                t!("There is a run that violates the property. Try to build one in the lab.").to_owned(),
            ),
        },
    };
    Some(Part {
        question,
        form,
        focus: Vec::new(),
        points: level.points() / 2,
        accepted: vec![claim.answer()],
        reasoning,
        judge: Rc::new(judge),
    })
}

/// Returns the first steps of an unsafe variant's solution: why the change matters, and how the network behaves.
fn causes(variant: &Variant) -> Vec<String> {
    let mut steps: Vec<String> =
        variant.changes().filter(|param| param.rule).map(|rule| tr(rule.about).to_owned()).collect();
    let is_unusual = |param: &&Param| variant.is_free(param.key) && variant.value(param) != param.default;
    let network = values(variant, variant.lab.params().filter(is_unusual));
    if !network.is_empty() {
        steps.push(t!("The run starts with these network settings: {network}.", network));
    }
    steps
}

fn judge_run(variant: &Variant, payload: &str) -> Verdict {
    let run = link::decode(payload).map_err(|why| t!("This run can't be played: {why}.", why));
    match run.and_then(|run| variant.judge(&run)) {
        Ok(violation) => show_violation(variant, true, &violation),
        Err(why) => refusal(variant, why),
    }
}

fn show_violation(variant: &Variant, is_right: bool, Violation { run, text }: &Violation) -> Verdict {
    verdict(is_right, std::slice::from_ref(text), |text| link_to(variant.lab, run, text))
}

fn refusal(variant: &Variant, why: String) -> Verdict {
    verdict(false, &[why], |text| start_link(variant, text))
}

fn start_link(variant: &Variant, caption: &str) -> String {
    link_to(variant.lab, &Scenario { shown: When::after_all_events_at(0), ..variant.start.clone() }, caption)
}
