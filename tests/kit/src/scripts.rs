//! Plays a lab's `scripts.md`: the tests that only give inputs and compare answers.
//! docs/contributing/lab-text.md describes the format.

use crate::inspect::standing;
use crate::replay::{
    all_causes, broken, case_text, causes, replay_file, replay_until, scripted, violated_at,
};
use crate::runs::{self, Played};
use crate::status::{traced_work_for, with_instruction};
use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::text::InputFormat;
use netsplit_lab_folders::folder_of;
use netsplit_lesson_format::ScriptLine;
use netsplit_sim::{MS, Micros};
use std::fs::read_to_string;
use std::panic::{AssertUnwindSafe, catch_unwind};

pub fn check(lab: &'static Lab) {
    let folder = folder_of(lab.about.id);
    let path = folder.tests().join(folder.own("scripts.md"));
    if !path.exists() {
        return;
    }
    let text = read_to_string(&path).expect("the file can be read");
    let mut title = "";
    let mut run = None;
    let mut failures = Vec::new();
    for (line, number) in text.lines().zip(1..) {
        if let Some(heading) = line.strip_prefix("## ") {
            title = heading;
            run = None;
        } else if let Some(step) = line.strip_prefix("    ") {
            // The helpers that we share with the tests in Rust panic at a mistake, without naming its line.
            let outcome = catch_unwind(AssertUnwindSafe(|| play_line(lab, &mut run, step)));
            if let Err(why) = outcome.unwrap_or_else(|_| Err("see the panic above".to_owned())) {
                failures.push(format!("{}:{number}: {title}\n    {step}\n    {why}", path.display()));
            }
        } else if line.contains(" → ") {
            failures.push(format!("{}:{number}: indent this line, or it isn't checked", path.display()));
        }
    }
    assert!(failures.is_empty(), "\n{}", failures.join("\n"));
}

fn play_line(lab: &'static Lab, run: &mut Option<Played>, line: &str) -> Result<(), String> {
    let (verb, rest) = line.split_once(' ').unwrap_or((line, ""));
    match verb {
        "//" => {}
        "scenario" => *run = Some(runs::played(lab, rest)),
        "start" => *run = Some(start(lab, rest)),
        "file" => *run = Some(open(lab, rest)),
        _ => {
            let run = run.as_mut().ok_or("begin with `scenario`, `start` or `file`")?;
            return match line.split_once(" → ") {
                Some((question, expected)) => check_answer(run, question, expected),
                None => perform(lab, run, line),
            };
        }
    }
    Ok(())
}

fn start(lab: &'static Lab, words: &str) -> Played {
    let (settings, seed) = words.split_once("seed=").unwrap_or((words, "1"));
    scripted(lab, settings, seed.parse().expect("the seed comes last"), &[], 0)
}

fn open(lab: &'static Lab, words: &str) -> Played {
    let (name, end) = words.split_once(" until ").map_or((words, None), |(name, end)| (name, Some(end)));
    let text = case_text(lab, name);
    let Some(end) = end else { return replay_file(lab, &text) };
    replay_until(lab, runs::read_file(lab, &text), time(end) / MS)
}

fn time(text: &str) -> Micros {
    netsplit_lesson_format::time(text).expect("a time is positive and has a unit")
}

fn perform(lab: &Lab, run: &mut Played, line: &str) -> Result<(), String> {
    let now = run.world.when().at;
    match ScriptLine::read(line).map_err(|why| why.to_string())? {
        ScriptLine::Wait(span) => runs::run(&mut *run.world, now + span, &mut run.trace),
        ScriptLine::Other { word: "work", rest: span } => {
            traced_work_for(&mut *run.world, time(span), Some(&mut run.trace));
        }
        ScriptLine::Other { word: "until", rest: end } if time(end) < now => {
            return Err("that time has passed".to_owned());
        }
        ScriptLine::Other { word: "until", rest: end } => {
            runs::run(&mut *run.world, time(end), &mut run.trace);
        }
        ScriptLine::Other { word: "at", rest } => {
            let (at, action) = rest.split_once(": ").ok_or("a colon must follow the time")?;
            perform(lab, run, &format!("until {at}"))?;
            perform(lab, run, action)?;
        }
        _ => {
            let format = InputFormat { lab, nodes: run.world.node_names() };
            let input = format.parse(line).map_err(|why| why.to_string())?;
            run.world.apply_input(&input, Some(&mut run.trace)).map_err(|why| why.to_string())?;
        }
    }
    Ok(())
}

fn check_answer(run: &mut Played, question: &str, expected: &str) -> Result<(), String> {
    if question == "status" {
        return check_status(run, expected);
    }
    if let Some(period) = question.strip_prefix("status during ") {
        let (looks, interval) = period.split_once(" × ").ok_or("write a period like `10 × 50 ms`")?;
        return (0..number(looks)).try_for_each(|_| {
            traced_work_for(&mut *run.world, time(interval), Some(&mut run.trace));
            check_status(run, expected)
        });
    }
    let answer = answer(run, question)?;
    if fits(&answer, expected) { Ok(()) } else { Err(format!("the answer is {answer:?}")) }
}

fn check_status(run: &Played, expected: &str) -> Result<(), String> {
    let (state, words) = expected.split_once(": ").unwrap_or((expected, ""));
    let status = run.world.status().ok_or("the lab has no status of its own")?;
    let text = with_instruction(&status);
    let fits = status.state.as_str() == state && text.contains(words);
    if fits { Ok(()) } else { Err(format!("the status is {}: {text}", status.state.as_str())) }
}

fn answer(run: &Played, question: &str) -> Result<Vec<String>, String> {
    if let Some((question, place)) = question.rsplit_once(" #") {
        let items = answer(run, question)?;
        let item = if place == "last" { items.last() } else { items.get(number(place) - 1) };
        return Ok(vec![item.ok_or_else(|| format!("the whole list is {items:?}"))?.clone()]);
    }
    let (kind, subject) = question.split_once(" of ").unwrap_or((question, ""));
    Ok(match (kind, kind.split_once(' ')) {
        ("violated", _) => texts(violated_with_causes(run)?),
        ("unexpected violations", _) => texts([run.world.violation_count()]),
        ("broken assumptions", _) => texts(broken(run)),
        ("sides", _) => texts(run.world.status().into_iter().flat_map(|it| it.sides).map(|side| side.text)),
        ("causes", _) if subject.is_empty() => texts(all_causes(run)),
        ("causes", _) => texts(causes(run, subject)),
        ("violation time", _) => texts(violated_at(run, subject)),
        ("standing", _) => texts([standing(&*run.world, subject).as_str()]),
        ("count", _) => texts([run.milestones(subject)]),
        ("times", _) => texts(run.told(subject).iter().map(|(at, _)| at)),
        ("text", _) => texts(run.told(subject).iter().map(|(_, text)| text)),
        ("facts", _) => texts(run.facts(subject).iter().map(|facts| facts.join(", "))),
        (_, Some(("fact", place))) => texts(run.facts(subject).iter().map(|facts| &facts[number(place) - 1])),
        ("role", _) => texts([run.role(node(run, subject).into())]),
        ("reads", _) => {
            texts(run.reads(node(run, subject)).iter().map(|(_, value)| value.as_deref().unwrap_or("none")))
        }
        (_, Some(("field", _))) => {
            let (owner, field) =
                question["field ".len()..].split_once(' ').ok_or("name a node and a field")?;
            vec![run.field(node(run, owner), field)]
        }
        _ => return Err("there is no such question".to_owned()),
    })
}

/// Returns the violated properties, which must also be the only ones for which causes are given.
fn violated_with_causes(run: &Played) -> Result<Vec<&'static str>, String> {
    let verdicts = run.world.verdicts().into_iter().filter(|verdict| !verdict.causes.is_empty());
    let explained: Vec<_> = verdicts.map(|verdict| verdict.property.label.id()).collect();
    let violated = run.violated();
    if explained == violated {
        Ok(violated)
    } else {
        Err(format!("{violated:?}, with causes for {explained:?}"))
    }
}

/// Returns whether an answer meets the expectation after the arrow.
pub fn fits(answer: &[String], expected: &str) -> bool {
    let all = |test: &dyn Fn(&str) -> bool| !answer.is_empty() && answer.iter().all(|item| test(item));
    match expected.split_once(' ').unwrap_or((expected, "")) {
        ("nothing", "") => answer.is_empty(),
        ("with", wanted) => answer.iter().any(|item| item == wanted),
        ("without", unwanted) => answer.iter().all(|item| item != unwanted),
        ("all", wanted) => all(&|item| item == wanted),
        ("containing", words) => all(&|item| item.contains(words)),
        ("at", bound) => match bound.split_once(' ') {
            Some(("least", least)) => all(&|item| number(item) >= number(least)),
            Some(("most", most)) => all(&|item| number(item) <= number(most)),
            _ => false,
        },
        _ => answer.join("; ") == expected,
    }
}

fn texts(items: impl IntoIterator<Item = impl ToString>) -> Vec<String> {
    items.into_iter().map(|item| item.to_string()).collect()
}

fn number(text: &str) -> usize {
    text.parse().unwrap_or_else(|_| panic!("`{text}` isn't a whole number"))
}

fn node(run: &Played, name: &str) -> u16 {
    run.world.node_names().iter().position(|known| known == name).expect("the run has this node") as u16
}
