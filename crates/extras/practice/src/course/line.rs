//! Tells a course file's entries from its prose, however the list was typed.

use super::{Activity, Contents, Entry};
use crate::words::is_invisible;

/// What comes before a line's words.
#[derive(Clone, Copy, PartialEq)]
pub enum Marker {
    /// `-` or `*`, which never start prose.
    Dash,
    /// Any other bullet, or a number. Prose can start like that too.
    Other,
    None,
}

/// A line, split as if it were a list of entries.
pub struct ListLine<'a> {
    pub marker: Marker,
    /// The line without its marker.
    pub text: &'a str,
    words: Vec<&'a str>,
}

/// Replaces each run of spaces of any kind with one plain space, and removes those at the ends.
pub fn spaced(line: &str) -> String {
    let words = line.split_whitespace().map(|word| word.trim_matches(['\u{200b}', '\u{2060}', '\u{feff}']));
    words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

/// Returns whether a character is a hyphen, or what a word processor makes of one.
pub fn is_dash(c: char) -> bool {
    matches!(c, '-' | '\u{2010}'..='\u{2015}' | '\u{2212}')
}

pub fn is_quote(c: char) -> bool {
    matches!(c, '"' | '\'' | '`' | '“' | '”' | '„' | '‘' | '’' | '‚' | '«' | '»')
}

/// Spells an ID or a date with plain hyphens and small letters.
pub fn plain(word: &str) -> String {
    let visible = word.chars().filter(|c| !is_invisible(*c));
    visible.map(|c| if is_dash(c) { '-' } else { c.to_ascii_lowercase() }).collect()
}

/// Returns whether a word is a bullet, a tick box or a number such as `2.`, `ii.` or `(b)`.
fn is_marker(word: &str) -> bool {
    let letters = word.trim_start_matches('(').strip_suffix(['.', ')']);
    letters.is_some_and(|letters| letters.len() == 1 || letters.chars().all(|c| "ivxIVX".contains(c)))
        || matches!(word, "o" | "[x]" | "[X]")
        || !word.contains(char::is_alphabetic)
}

impl<'a> ListLine<'a> {
    /// Splits a line that is [`spaced`].
    pub fn of(line: &'a str) -> Self {
        let mut text = line;
        while let Some((_, rest)) = text.split_once(' ').filter(|(first, _)| is_marker(first)) {
            text = rest;
        }
        // A marker might touch the first word.
        let text = text.trim_start_matches(|c: char| !c.is_alphabetic() && !is_quote(c));
        let marker = match line.split(' ').next() {
            Some("-" | "*") => Marker::Dash,
            _ if text.len() < line.len() => Marker::Other,
            _ => Marker::None,
        };
        let is_decoration = |c: char| is_quote(c) || matches!(c, '*' | '_' | '.');
        let words = text.split([' ', ',', ';']).map(|word| word.trim_matches(is_decoration));
        ListLine { marker, text, words: words.filter(|word| !word.is_empty()).collect() }
    }

    /// Returns the activity that the first word names.
    pub fn activity(&self) -> Option<Activity> {
        let word = plain(self.words.first()?.trim_end_matches([':', '*', '_']));
        let word = word.strip_suffix('s').unwrap_or(&word);
        Activity::ALL.into_iter().find(|activity| activity.keyword() == word)
    }

    /// Returns the entries that follow the first word, without checking their IDs.
    pub fn entries(&self) -> Option<Vec<Entry>> {
        let entries = entries(self.activity()?, &self.words[1..]);
        (!entries.is_empty()).then_some(entries)
    }

    /// Returns the line's entries, if it only continues the IDs of an `activity` from the line above.
    pub fn continued(&self, activity: Activity, contents: &Contents) -> Option<Vec<Entry>> {
        let has_only_ids = !self.words.is_empty() && self.words.iter().all(|word| is_id(word, contents));
        (has_only_ids && self.activity().is_none()).then(|| entries(activity, &self.words))
    }

    /// Returns whether the line is meant as entries, even if it has a mistake. `1. Chapter 3 of the book` and
    /// `Homework is due on Friday` are prose.
    pub fn is_meant_as_entries(&self, contents: &Contents) -> bool {
        let rest = self.words.get(1..).unwrap_or_default();
        let is_id_in_any_case = |word: &&str| is_id(&plain(word), contents);
        match (self.marker, self.activity(), rest) {
            (Marker::Dash, ..) => true,
            (_, _, []) | (Marker::None, None, _) => false,
            (Marker::None, Some(_), _) => rest.iter().all(is_id_in_any_case),
            (Marker::Other, Some(_), [only]) => {
                only.starts_with(char::is_alphabetic) || is_id_in_any_case(only)
            }
            (Marker::Other, Some(_), [first, ..]) => is_id_in_any_case(first),
            (Marker::Other, None, _) => rest.iter().all(|word| is_id(word, contents)),
        }
    }
}

fn entries(activity: Activity, ids: &[&str]) -> Vec<Entry> {
    ids.iter().map(|id| Entry::new(activity, plain(id))).collect()
}

/// Returns whether a word is an ID, or has the shape of one.
fn is_id(word: &str, contents: &Contents) -> bool {
    let has_parts = word.trim_end_matches(':').contains(|c| is_dash(c) || c == '/' || c == ':');
    let is_shaped = has_parts && word.starts_with(|c: char| c.is_ascii_lowercase()) && !word.contains('.');
    is_shaped || Activity::ALL.into_iter().any(|activity| contents.title(activity, word).is_some())
}
