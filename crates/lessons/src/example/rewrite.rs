//! Changes single lines of an example's text, and leaves the others as their author wrote them.

use super::directive_block;
use netsplit_lesson_format::{Action, Lesson, SourcePos};
use netsplit_sim::{GivenLine, choice_name_to_id, quote_argument};

/// Returns `text` with the seed and the settings of `changed`, a lesson that was read from it, and with more `given`
/// lines. These replace the values that the text gives to the same fields.
pub fn with_start(text: &str, changed: &Lesson, given: &[GivenLine]) -> String {
    let source = lines_of(text);
    let mut lines: Vec<Option<String>> = source.iter().cloned().map(Some).collect();
    let header = header_lines(&source, changed);
    for (line, source) in lines.iter_mut().zip(&source).take(header.end).skip(header.start) {
        let name = source.split(':').next().unwrap_or_default().trim().to_lowercase();
        line.take_if(|_| name == "seed" || name == "settings");
    }
    for one in changed.steps.iter().flat_map(|step| &step.moves) {
        if let Action::Begin { settings, .. } = &one.what {
            lines[index(one.place)] = Some(format!("begin{}", pairs(settings)));
        }
    }
    for (place, old) in &changed.given {
        lines[index(*place)] = without_fields_of(given, &GivenLine::new(old));
    }
    let mut add_below = |line: usize, added: &str| lines[line].get_or_insert_default().extend(["\n", added]);
    let lab_line = index(changed.places[0]);
    if !changed.settings.is_empty() {
        add_below(lab_line, &format!("settings:{}", pairs(&changed.settings)));
    }
    if let Some(seed) = changed.seed {
        add_below(lab_line, &format!("seed: {seed}"));
    }
    let given: Vec<String> = given.iter().map(|line| format!("given {}", line.text())).collect();
    match (changed.given.last(), directive_block(&given)) {
        (_, None) => {}
        (Some((place, _)), _) => add_below(index(*place), &given.join("\n")),
        (None, Some(block)) => add_below(header.end, &format!("\n{block}\n")),
    }
    lines.into_iter().flatten().collect::<Vec<_>>().join("\n")
}

/// Returns `text` without the speaker notes of `lesson`, which was read from it.
pub fn without_notes(text: &str, lesson: &Lesson) -> String {
    let notes: Vec<usize> = note_places(lesson).map(index).collect();
    let kept = lines_of(text).into_iter().enumerate().filter(|(line, _)| !notes.contains(line));
    kept.map(|(_, line)| line).collect::<Vec<_>>().join("\n")
}

pub fn has_notes(lesson: &Lesson) -> bool {
    note_places(lesson).next().is_some()
}

fn note_places(lesson: &Lesson) -> impl Iterator<Item = SourcePos> {
    let moves = lesson.steps.iter().flat_map(|step| &step.moves);
    moves.filter(|one| matches!(one.what, Action::Note(_))).map(|one| one.place)
}

fn lines_of(text: &str) -> Vec<String> {
    text.replace("\r\n", "\n").split(['\n', '\r']).map(str::to_owned).collect()
}

/// Returns the `given` line `old` without the fields that the `new` lines set, unless nothing is left of it.
fn without_fields_of(new: &[GivenLine], old: &GivenLine) -> Option<String> {
    let same_node = new.iter().filter(|line| line.node() == old.node());
    let replaced: Vec<&String> = same_node.flat_map(GivenLine::fields).map(|(key, _)| key).collect();
    let kept = old.fields().iter().filter(|(key, _)| !replaced.contains(&key));
    let kept: Vec<String> = kept.map(|(key, value)| format!("{key}={}", quote_argument(value))).collect();
    if kept.len() == old.fields().len() {
        return Some(format!("given {}", old.text()));
    }
    (!kept.is_empty()).then(|| format!("given {} {}", old.node(), kept.join(" ")))
}

fn index(place: SourcePos) -> usize {
    place.line as usize - 1
}

/// Returns the indices of the lines between the header's two rules.
fn header_lines(lines: &[String], lesson: &Lesson) -> std::ops::Range<usize> {
    let is_rule = |line: &usize| lines[*line].contains("---") && !lines[*line].contains(':');
    let lab_line = index(lesson.places[0]);
    let start = (0..lab_line).rfind(is_rule).map_or(0, |rule| rule + 1);
    start..(lab_line..lines.len()).find(is_rule).unwrap_or(lab_line)
}

/// Writes each setting once, with its last value, and with a space before it.
fn pairs(settings: &[(String, String)]) -> String {
    let mut text = String::new();
    for (nth, (key, value)) in settings.iter().enumerate() {
        if settings[nth + 1..].iter().all(|(later, _)| later != key) {
            text.extend([" ", key, "=", &choice_name_to_id(value.trim())]);
        }
    }
    text
}
