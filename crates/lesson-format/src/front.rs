//! Parses a lesson's front matter, which specifies its lab, settings and topic.

use crate::{Lesson, Problem, ProblemKind, SourcePos, words};
use netsplit_text::msg;
use std::collections::BTreeMap;

pub const NAMES: [&str; 11] =
    ["lab", "topic", "about", "needs", "scenario", "settings", "seed", "rule", "terms", "stage", "move"];

/// The fields whose lines add up.
const REPEATABLE: [&str; 2] = ["stage", "move"];

/// Parses the lines between the two `---` delimiters, each with its number.
pub fn read<'t>(
    lines: impl Iterator<Item = (u32, &'t String)>,
    lesson: &mut Lesson,
    problems: &mut Vec<Problem>,
) {
    let mut fields = BTreeMap::new();
    for (number, line) in lines.filter(|(_, line)| !line.is_empty()) {
        let Some((name, value)) = line.split_once(':') else {
            let wrong = ProblemKind::FrontLine(line.clone());
            problems.push(Problem { place: SourcePos { line: number, column: 1 }, wrong });
            continue;
        };
        let skipped = name.chars().count() + 1 + value.chars().take_while(|c| c.is_whitespace()).count();
        let place = SourcePos { line: number, column: skipped as u32 + 1 };
        let value = words::unquoted(words::trim(value));
        if *fields.entry(name).or_insert(value) != value && !REPEATABLE.contains(&name) {
            problems.push(Problem { place, wrong: ProblemKind::Twice(name.to_owned()) });
        } else if let Err(wrong) = set(name, value, place, lesson) {
            problems.push(Problem { place, wrong });
        }
    }
    if lesson.lab.is_empty() {
        let place = SourcePos { line: 1, column: 1 };
        problems.push(Problem { place, wrong: ProblemKind::FrontMissing("lab") });
    }
}

fn set(name: &str, value: &str, place: SourcePos, lesson: &mut Lesson) -> Result<(), ProblemKind> {
    match name {
        "lab" => (lesson.lab, lesson.places[0]) = (id(value), place),
        "topic" => value.clone_into(&mut lesson.topic),
        "about" => value.clone_into(&mut lesson.about),
        "needs" => lesson.needs = Some(id(value)),
        "scenario" => (lesson.scenario, lesson.places[1]) = (Some(id(value)), place),
        "settings" => (lesson.settings, lesson.places[2]) = (settings(value)?, place),
        "seed" => lesson.seed = Some(value.parse().map_err(|_| ProblemKind::Seed(value.to_owned()))?),
        "rule" => (lesson.rule, lesson.places[3]) = (Some(value.to_owned()), place),
        "stage" => lesson.staging.get_or_insert_default().read_stage(&value.to_lowercase())?,
        "move" => lesson.staging.get_or_insert_default().read_move(value)?,
        "terms" => {
            let terms = value.split(';').map(str::trim).filter(|term| !term.is_empty());
            lesson.terms = terms.map(str::to_owned).collect();
            lesson.places[4] = place;
        }
        _ => return Err(ProblemKind::FrontName(name.to_owned(), NAMES.join(", "))),
    }
    Ok(())
}

/// Our own ids have no capitals. The id of somebody's program has a colon, and must stay as it is.
pub fn id(value: &str) -> String {
    if value.contains(':') { value.to_owned() } else { value.to_lowercase() }
}

/// Parses a space-separated list of `name=value` pairs.
///
/// # Errors
/// Fails if a pair has no `=`, or if a name occurs twice.
pub fn settings(value: &str) -> Result<Vec<(String, String)>, ProblemKind> {
    let form = msg!("`servers=5 loss=2`, with spaces only between settings");
    let wrong = |pair: &str| ProblemKind::Form(pair.to_owned(), form);
    let read = |pair: &String| {
        let (name, value) = pair.split_once('=').ok_or_else(|| wrong(pair))?;
        Ok((name.to_owned(), words::unquoted(value).to_owned()))
    };
    let pairs: Vec<_> = words::split(value).iter().map(read).collect::<Result<_, _>>()?;
    words::check_once(pairs.iter().map(|(name, _)| name.as_str()))?;
    Ok(pairs)
}
