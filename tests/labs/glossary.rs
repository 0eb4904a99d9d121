//! Checks that the glossary is consistent across labs and covers every term that the lessons emphasise.

use netsplit_catalogue::{labs, lessons};
use netsplit_lesson_format::{Action, Block, Inline};
use std::collections::BTreeMap;

/// Words that lessons emphasise but that aren't technical terms: a variable name and plain English.
const PLAIN: [&str; 3] = ["x", "Yes", "refuses"];

#[test]
fn every_term_has_a_single_definition_across_labs() {
    let mut known: BTreeMap<String, (&str, &str)> = BTreeMap::new();
    for lab in labs::all() {
        let id = lab.about.id;
        let mut own: Vec<String> = labs::words_of(lab).iter().map(|(word, _)| word.to_lowercase()).collect();
        own.sort();
        let count = own.len();
        own.dedup();
        assert_eq!(own.len(), count, "{id} defines a word twice");
        for (word, about) in labs::words_of(lab) {
            let (other, before) = known.entry(word.to_lowercase()).or_insert((id, about));
            assert_eq!(before, about, "`{word}` means something else in {id} than in {other}");
        }
    }
    // Looking up a plural finds the singular, so plurals must not have their own entries.
    for word in known.keys().filter(|word| word.chars().count() > 1) {
        assert!(!known.contains_key(&format!("{word}s")), "`{word}s` is `{word}`");
    }
}

#[test]
fn emphasised_terms_in_lessons_match_a_glossary_word() {
    let mut unknown = Vec::new();
    for id in lessons::ids() {
        let lesson = lessons::find(id).expect("it was compiled");
        let lab = labs::find(&lesson.lab).expect("lessons are checked");
        let words: Vec<String> = labs::words_of(lab).iter().map(|(word, _)| word.to_lowercase()).collect();
        let is_a_rule = |term: &str| lab.params().any(|param| param.rule && param.label == term);
        let lines = lesson.steps.iter().flat_map(|step| &step.moves).filter_map(|one| match &one.what {
            Action::Say(Block::Paragraph(line)) => Some(line),
            Action::Ask(question) => Some(&question.text),
            _ => None,
        });
        for piece in lines.flatten() {
            let Inline::Emphasis(term) = piece else { continue };
            let term_lower = term.to_lowercase();
            let known = words.iter().any(|word| {
                term_lower
                    .split(|c: char| !c.is_alphanumeric())
                    .any(|part| part.trim_end_matches('s') == word.trim_end_matches('s'))
                    || term_lower.contains(word.as_str()) && word.chars().count() > 1
            });
            if !known && !is_a_rule(term) && !PLAIN.contains(&&**term) {
                unknown.push(format!("{id}: *{term}*"));
            }
        }
    }
    assert!(unknown.is_empty(), "in no glossary of their lab: {unknown:#?}");
}
