//! Splits a directive into words, however it was typed: with any spaces, any quotation marks, or spaces around `=`.

use crate::ProblemKind;

/// Keyboards and word processors disagree about which of these opens a quotation and which closes it.
const QUOTATION_MARKS: [&str; 2] = ["\"“”„«»", "'‘’‚‹›"];

/// How far to look for a closing mark. A link could hold a line with thousands of opening ones.
const QUOTATION_MAX: usize = 2_000;

/// Removes the spaces around `text`, and the invisible characters that come with pasted text.
pub(crate) fn trim(text: &str) -> &str {
    text.trim_matches(is_blank)
}

pub(crate) fn is_blank(letter: char) -> bool {
    letter.is_whitespace() || matches!(letter, '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{2060}' | '\u{feff}')
}

/// Returns the first word of `text`, and the rest without the spaces around it.
pub(crate) fn first(text: &str) -> (&str, &str) {
    let text = trim(text);
    let (word, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    (trim(word), trim(rest))
}

/// Rewrites an action or a list of fields with single spaces and straight quotation marks. Quoted text is untouched.
pub fn tidy(text: &str) -> String {
    split(text).join(" ")
}

/// Returns the words of `text`. A quotation is part of one word, and so is a whole `name=value`.
pub(crate) fn split(text: &str) -> Vec<String> {
    let mut words = Vec::new();
    let mut rest = trim(text);
    while !rest.is_empty() {
        let (word, after) = match field_name(rest) {
            Some((name, after)) => {
                let (value, after) = value(after);
                (format!("{name}={value}"), after)
            }
            None => names(rest),
        };
        words.push(word);
        rest = trim(after);
    }
    words
}

/// If `text` starts with a name and `=`, returns the name and what follows the sign.
fn field_name(text: &str) -> Option<(&str, &str)> {
    let end = text.find(|letter: char| !letter.is_alphanumeric() && !"_-".contains(letter))?;
    let (name, after) = text.split_at(end);
    let value = after.trim_start_matches(is_blank).strip_prefix('=')?;
    (!name.is_empty()).then_some((name, value))
}

/// Reads what follows a field's `=`, and also returns the rest.
fn value(text: &str) -> (String, &str) {
    let start = trim(text);
    if text.starts_with(char::is_whitespace) && field_name(start).is_some() {
        return (String::new(), start);
    }
    if let Some((quoted, after)) = quotation(start) {
        let after = after.strip_prefix(',').filter(|rest| field_name(trim(rest)).is_some()).unwrap_or(after);
        if after.chars().next().is_none_or(is_blank) {
            return (format!("\"{quoted}\""), after);
        }
    }
    let (word, mut rest) = first(start);
    // With a straight mark, a quotation that is never closed gets refused.
    let open = word.strip_prefix(['“', '„']).filter(|_| quotation(start).is_none());
    let mut value = open.map_or_else(|| word.to_owned(), |text| format!("\"{text}"));
    // A comma either separates two fields, or continues a list.
    while value.ends_with(',') && !rest.is_empty() {
        if field_name(rest).is_some() {
            value.pop();
            break;
        }
        let (item, after) = first(rest);
        value += item;
        rest = after;
    }
    (value, rest)
}

/// Reads a word that might hold several names, such as `“New York”,Oslo`, and also returns the rest.
fn names(mut rest: &str) -> (String, &str) {
    let mut word = String::new();
    loop {
        if let Some((quoted, after)) = quotation(rest) {
            word += &format!("\"{quoted}\"");
            rest = after;
        }
        let end = rest.find(|letter: char| letter.is_whitespace() || ",|>".contains(letter));
        let (name, after) = rest.split_at(end.unwrap_or(rest.len()));
        word += trim(name);
        let Some(next) = after.strip_prefix([',', '|', '>']) else { return (word, after) };
        word += &after[..1];
        rest = next;
    }
}

/// If `text` starts with a quotation, returns its content as it would stand between straight marks, and the rest.
fn quotation(text: &str) -> Option<(String, &str)> {
    let opening = text.chars().next()?;
    let marks = QUOTATION_MARKS.into_iter().find(|marks| marks.contains(opening))?;
    let inside = &text[opening.len_utf8()..];
    // Between two straight marks, a curly one is part of the text.
    let straight = if opening == '"' { closed(inside, "\"") } else { None };
    straight.or_else(|| closed(inside, marks))
}

/// Reads up to the first of `marks` that ends a word.
fn closed<'t>(inside: &'t str, marks: &str) -> Option<(String, &'t str)> {
    let mut quoted = String::new();
    let mut letters = inside.chars();
    for _ in 0..QUOTATION_MAX {
        match letters.next()? {
            '\\' => quoted.extend(['\\', letters.next()?]),
            mark if marks.contains(mark) && !letters.as_str().starts_with(char::is_alphanumeric) => {
                return Some((quoted, letters.as_str()));
            }
            // This one opens the next quotation.
            '"' if marks.contains('"') => return None,
            '"' => quoted += "\\\"",
            letter => quoted.push(letter),
        }
    }
    None
}

/// Removes the quotation marks around the whole of `text`, if it has any.
pub(crate) fn unquoted(text: &str) -> &str {
    let is_whole = quotation(text).is_some_and(|(_, rest)| rest.is_empty());
    let mut letters = text.chars();
    if is_whole {
        letters.next();
        letters.next_back();
    }
    trim(letters.as_str())
}

/// Fails if two of these names are the same.
pub(crate) fn check_once<'n>(names: impl Iterator<Item = &'n str>) -> Result<(), ProblemKind> {
    let mut seen = std::collections::BTreeSet::new();
    let mut repeated = names.filter(|name| !seen.insert(name.to_lowercase()));
    repeated.next().map_or(Ok(()), |name| Err(ProblemKind::Twice(name.to_owned())))
}

#[cfg(test)]
mod tests {
    use super::tidy;

    #[test]
    fn spaces_and_quotation_marks_are_made_plain() {
        for (typed, plain) in [
            (" kill\t\u{a0}n1\u{200b} ", "kill n1"),
            ("n1 name = “New  York” term =3", "n1 name=\"New  York\" term=3"),
            ("n1 name=„Köln“, log=1, 1, 2, term= 3", "n1 name=\"Köln\" log=1,1,2 term=3"),
            (
                "n1 name='St John's' site=\"New York” x=\"y\"",
                "n1 name=\"St John's\" site=\"New York\" x=\"y\"",
            ),
            ("n1 name=“Oslo", "n1 name=\"Oslo"),
            ("cut ‘New York’,«Le Mans»|n3", "cut \"New York\",\"Le Mans\"|n3"),
            ("c1 say text=‘a \"b\"’", r#"c1 say text="a \"b\"""#),
        ] {
            assert_eq!(tidy(typed), plain);
        }
    }

    #[test]
    fn plain_lines_stay_as_they_are() {
        for line in [
            "c1 write key= value=1",
            r#"c1 write key="a “b”  = c" value="\"x\\""#,
            r#"c1 write key="a “b” \"c\" d""#,
            "c1 sql text=x='1' other='a'+'b' last=it's,",
            "drop n1>n2#5",
        ] {
            assert_eq!(tidy(line), line);
        }
    }
}
