//! Finds glossary terms in text, so that each term can be shown with its definition.

use netsplit_text::tr_as;

/// A lab's terms, each with its definition.
pub type Glossary = &'static [(&'static str, &'static str)];

/// The kinds of row and cell on a lab's cards: each id with the sentence in its tooltip.
pub type Legend = &'static [(&'static str, &'static str)];

/// A span of text: either plain text or a glossary term.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Piece<'a> {
    Plain(&'a str),
    /// A glossary term as written in the text, and its index in the glossary.
    Word {
        text: &'a str,
        place: usize,
    },
}

/// Splits `text` at glossary terms. Terms match as whole words, ignoring ASCII case and allowing a plural
/// `s`, and the longest match wins.
pub fn split_at_terms<'a>(text: &'a str, glossary: &[(&str, &str)]) -> Vec<Piece<'a>> {
    split_at_forms(text, &forms_in(glossary))
}

/// Returns the forms of each term in the reader's language.
pub fn forms_in<'a>(glossary: &[(&'a str, &str)]) -> Vec<Vec<&'a str>> {
    glossary.iter().map(|(word, _)| forms(word).collect()).collect()
}

/// Like [`split_at_terms`], for those who search many texts and look up the forms only once.
pub fn split_at_forms<'a>(text: &'a str, forms: &[Vec<&str>]) -> Vec<Piece<'a>> {
    let mut pieces = Vec::new();
    let mut plain = 0;
    let mut at = 0;
    let mut inside = false;
    while let Some(letter) = text[at..].chars().next() {
        if !inside && let Some((length, word)) = longest(&text[at..], forms) {
            if plain < at {
                pieces.push(Piece::Plain(&text[plain..at]));
            }
            pieces.push(Piece::Word { text: &text[at..at + length], place: word });
            at += length;
            plain = at;
            inside = true;
            continue;
        }
        inside = part_of_word(letter);
        at += letter.len_utf8();
    }
    if plain < text.len() {
        pieces.push(Piece::Plain(&text[plain..]));
    }
    pieces
}

/// Finds the longest term, in any of its forms, at the start of `text`. Returns the length of the match and
/// the term's index.
fn longest(text: &str, words: &[Vec<&str>]) -> Option<(usize, usize)> {
    let fits = |(place, forms): (usize, &Vec<&str>)| {
        let length = forms.iter().filter_map(|form| begins(text, form)).max()?;
        Some((length, place))
    };
    words.iter().enumerate().filter_map(fits).max_by_key(|(length, _)| *length)
}

/// If `text` starts with `form` as a whole word, returns the length of the match, including any plural `s`.
fn begins(text: &str, form: &str) -> Option<usize> {
    let length = form.len();
    let same = text.get(..length).is_some_and(|start| start.eq_ignore_ascii_case(form));
    let whole =
        |length: usize| text.get(length..).is_some_and(|rest| !rest.chars().next().is_some_and(part_of_word));
    if !same || form.is_empty() {
        None
    } else if whole(length) {
        Some(length)
    } else {
        (text[length..].starts_with('s') && whole(length + 1)).then_some(length + 1)
    }
}

/// Returns the forms of a term in the reader's language, starting with the headword.
fn forms(word: &str) -> impl Iterator<Item = &str> {
    tr_as(Some("word"), word).split('|')
}

/// Returns a term's glossary headword in the reader's language.
pub fn head(word: &str) -> &str {
    forms(word).next().unwrap_or(word)
}

fn part_of_word(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// Returns whether `text` contains `part`, ignoring ASCII case.
pub fn contains(text: &str, part: &str) -> bool {
    let text = text.as_bytes();
    let part = part.as_bytes();
    text.windows(part.len().max(1)).any(|window| window.eq_ignore_ascii_case(part))
}

/// Splits `text` into parts, flagging those that are formulas, such as `3f + 1`. A line break would make a
/// formula hard to read.
pub fn split_at_formulas(text: &str) -> impl Iterator<Item = (&str, bool)> {
    let words: Vec<&str> = text.split(' ').collect();
    let is_operator = |i: usize| words.get(i).is_some_and(|word| OPERATORS.contains(word));
    let mut parts = Vec::new();
    let mut plain = 0;
    let mut start = None;
    let mut at = 0;
    for (i, word) in words.iter().enumerate() {
        let end = at + word.len();
        if is_operator(i + 1) {
            start.get_or_insert(at);
        } else if let Some(start) = start.take_if(|_| !is_operator(i)) {
            parts.extend([(&text[plain..start], false), (&text[start..end], true)]);
            plain = end;
        }
        at = end + 1;
    }
    parts.push((&text[plain..], false));
    parts.into_iter().filter(|(part, _)| !part.is_empty())
}

const OPERATORS: [&str; 8] = ["+", "−", "×", "=", "<", ">", "≤", "≥"];

#[cfg(test)]
mod tests {
    use super::*;

    const WORDS: &[(&str, &str)] = &[("term", "a number"), ("log", "a list"), ("log entry", "an item")];

    fn marked(text: &str) -> String {
        let piece = |piece: Piece| match piece {
            Piece::Plain(words) => words.to_owned(),
            Piece::Word { text: word, place } => format!("[{word}:{place}]"),
        };
        split_at_terms(text, WORDS).into_iter().map(piece).collect()
    }

    #[test]
    fn glossary_terms_match_whole_words_and_the_longest_wins() {
        assert_eq!(marked("the log entry of term 4"), "the [log entry:2] of [term:0] 4");
        assert_eq!(
            marked("logs, Terms; determine the catalog"),
            "[logs:1], [Terms:0]; determine the catalog"
        );
        assert_eq!(marked("term"), "[term:0]");
        assert_eq!(marked("term term"), "[term:0] [term:0]");
    }

    #[test]
    fn splitting_at_terms_preserves_the_text() {
        for text in ["", "x←5 in a log", "{n1 n2 | n3}", "…", "logé", "logss", "élog"] {
            let all: String = split_at_terms(text, WORDS)
                .into_iter()
                .map(|piece| match piece {
                    Piece::Plain(words) | Piece::Word { text: words, .. } => words,
                })
                .collect();
            assert_eq!(all, text);
        }
        assert_eq!(split_at_terms("any text", &[]), [Piece::Plain("any text")]);
    }

    #[test]
    fn text_search_is_case_insensitive() {
        assert!(contains("AppendEntries T4", "entries"));
        assert!(contains("AppendEntries T4", "t4"));
        assert!(!contains("Vote", "voter") && !contains("", "x"));
    }

    #[test]
    fn a_formula_is_kept_in_one_piece() {
        let parts: Vec<_> = split_at_formulas("So n − f ≥ 2f + 1, or R > W").collect();
        assert_eq!(parts, [("So ", false), ("n − f ≥ 2f + 1,", true), (" or ", false), ("R > W", true)]);
        assert!(split_at_formulas("a +").eq([("a +", false)]));
    }
}
