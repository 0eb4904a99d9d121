//! Rewrites a line of a `netsplit` block in the one spelling that the parsers know. Prose and names stay as they are.

use crate::words;

/// Returns the line without its indentation.
pub fn directive(line: &str) -> String {
    let line = words::trim(line);
    if line.starts_with("//") {
        return line.to_owned();
    }
    if let Some(choice) = choice(line) {
        return choice;
    }
    let (word, rest) = words::first(line);
    let word = word.to_lowercase();
    let rest = match word.as_str() {
        "given" => given(rest),
        "do" if let Some(line) = tidy_given(rest) => return line,
        "do" | "solution" | "begin" => words::tidy(rest),
        "wait" | "goal" => condition(rest),
        "ring" if rest.contains('{') => single_spaced(rest),
        "show" | "hide" | "focus" | "ring" | "detail" | "pace" | "allow" => {
            lower_outside_braces(&single_spaced(rest))
        }
        "call" | "name" | "spare" => single_spaced(rest),
        _ => rest.to_owned(),
    };
    if rest.is_empty() { word } else { format!("{word} {rest}") }
}

/// Rewrites a line that starts with `given`, or returns `None` for any other line.
pub fn tidy_given(line: &str) -> Option<String> {
    words::first(line).0.eq_ignore_ascii_case("given").then(|| directive(line))
}

fn single_spaced(text: &str) -> String {
    text.split_whitespace().map(words::trim).collect::<Vec<_>>().join(" ")
}

/// Reads a question's choice with any bullet, and with any spaces in or around its box.
fn choice(line: &str) -> Option<String> {
    let after_bullet = words::trim(line.strip_prefix(['-', '*', '+', '–', '—', '•'])?);
    let (mark, text) = after_bullet.strip_prefix('[')?.split_once(']')?;
    let mark = match words::trim(mark) {
        "" => ' ',
        "x" | "X" => 'x',
        _ => return None,
    };
    Some(format!("- [{mark}] {}", words::trim(text)))
}

fn given(text: &str) -> String {
    let word = |word: String| match word.split_once('=') {
        Some((name, value)) if !name.starts_with('"') => format!("{}={value}", name.to_lowercase()),
        _ => word,
    };
    words::split(text).into_iter().map(word).collect::<Vec<_>>().join(" ")
}

/// Rewrites what follows `wait` or `goal`.
fn condition(text: &str) -> String {
    const OTHERWISE: &str = "otherwise";
    let lower = text.to_ascii_lowercase();
    let is_whole_word = |at: &usize| text[at + OTHERWISE.len()..].starts_with(char::is_whitespace);
    if let Some(at) = lower.match_indices(OTHERWISE).map(|(at, _)| at).find(is_whole_word) {
        return format!(
            "{} {OTHERWISE} {}",
            condition(&text[..at]),
            words::trim(&text[at + OTHERWISE.len()..])
        );
    }
    let mut words = words::split(text);
    let lower: Vec<String> = words.iter().map(|word| word.to_lowercase()).collect();
    // The name of a milestone or a property keeps its capitals. It can have a `within` of its own.
    let name_start = match lower.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["for", "violation", "of", ..] => 3,
        ["violation", "of", ..] | ["status", ..] => 2,
        ["for", ..] => 1,
        _ => 0,
    };
    let name_end = lower.iter().rposition(|word| word == "within").unwrap_or(0);
    for (place, lower) in lower.into_iter().enumerate() {
        if !(name_start..name_end).contains(&place) {
            words[place] = lower;
        }
    }
    words.join(" ")
}

fn lower_outside_braces(text: &str) -> String {
    let part = |part: &str| {
        let (outside, role) = part.split_at(part.find('{').unwrap_or(part.len()));
        outside.to_lowercase() + role
    };
    text.split_inclusive('}').map(part).collect()
}
