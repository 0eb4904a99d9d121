//! The pseudocode as a reader sees it: one variant, translated, with marks, values and struck-out rules.

use super::{has_run, is_rule_off, is_struck_out, settings_of};
use netsplit_engine::player::Player;
use netsplit_engine::player::queries::offered_params;
use netsplit_lesson_format::algorithm::{
    Algorithm, Line, LineKind, Presence, SettingLookup, Span, TRANSLATION_CONTEXT, spans,
};
use netsplit_sim::{Execution, Value};
use netsplit_text::{t, tr_as};

/// A longer value is cut off, because it would bury its line.
const VALUE_LENGTH_MAX: usize = 32;

#[derive(Clone, Debug, PartialEq)]
pub struct Section {
    pub title: &'static str,
    pub is_folded: bool,
    pub rows: Vec<Row>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The line's index in the [`Algorithm`].
    pub index: usize,
    pub words: Vec<Words>,
    pub has_run: bool,
    /// Whether the line is a test that ran without any of its body.
    pub is_body_skipped: bool,
    /// The key of the rule whose switch sits here. A rule with several lines has its switch on the first.
    pub switch: Option<&'static str>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Words {
    Plain(&'static str),
    /// Words that don't apply, because their rule is off.
    Struck(&'static str),
    /// What happens instead.
    Inserted(&'static str),
    /// The value of the variable before it.
    Value(String),
}

/// Returns the listing for the settings at the playhead, with the lines of `execution` marked.
pub fn listing(
    algorithm: &Algorithm<'static>,
    player: &Player,
    execution: Option<&Execution>,
) -> Vec<Section> {
    let setting = settings_of(player.lab(), player.world());
    let mut sections = Vec::new();
    let mut switches = Vec::new();
    let offered: Vec<&str> = offered_params(&player.timeline).map(|param| param.key).collect();
    for (index, line) in algorithm.shown(&setting) {
        if let LineKind::Heading { is_folded } = line.kind {
            sections.push(Section { title: translated(line), is_folded, rows: Vec::new() });
        } else if let Some(section) = sections.last_mut() {
            let execution = execution.filter(|execution| has_run(algorithm, index, execution, &setting));
            // A line in a loop shows the values of its last pass.
            let ran =
                execution.and_then(|execution| execution.lines.iter().rfind(|ran| line.id == Some(ran.id)));
            let values = ran.iter().flat_map(|ran| &ran.values).map(|value| value_text(value, player));
            let words = words_of(line, &values.collect::<Vec<_>>(), &setting);
            let is_body_skipped =
                execution.is_some_and(|execution| skips_body(algorithm, index, execution, &setting));
            let switch = line.rule.filter(|rule| offered.contains(rule) && !switches.contains(rule));
            switches.extend(switch);
            section.rows.push(Row { index, words, has_run: execution.is_some(), is_body_skipped, switch });
        }
    }
    sections
}

fn skips_body(algorithm: &Algorithm, index: usize, execution: &Execution, setting: SettingLookup) -> bool {
    let mut body = index + 1..index + algorithm.with_body(index).len();
    let is_test = algorithm.lines[index].depth > 0 && !body.is_empty();
    is_test && !body.any(|inner| has_run(algorithm, inner, execution, setting))
}

fn translated(line: &Line<'static>) -> &'static str {
    tr_as(Some(TRANSLATION_CONTEXT), line.text)
}

fn words_of(line: &Line<'static>, values: &[String], setting: SettingLookup) -> Vec<Words> {
    let is_off = is_rule_off(line, setting);
    let is_struck = is_struck_out(line, setting);
    let mut all = Vec::new();
    for Span { words, presence, value } in spans(translated(line)) {
        let value = value.and_then(|number| values.get(number)).cloned().map(Words::Value);
        let (words, value) = match presence {
            Presence::WithoutRule if is_off => (Words::Inserted(words), value),
            Presence::WithoutRule => continue,
            _ if is_struck || (is_off && presence == Presence::WithRule) => (Words::Struck(words), None),
            _ => (Words::Plain(words), value),
        };
        all.push(words);
        all.extend(value);
    }
    all
}

fn value_text(value: &Value, player: &Player) -> String {
    let text = value.display_text(player.node_titles());
    match text.char_indices().nth(VALUE_LENGTH_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        // In a formula, the inspector's dash would read as a minus sign.
        None if matches!(text.as_str(), "" | "–") => t!("nothing").to_owned(),
        None => text,
    }
}
