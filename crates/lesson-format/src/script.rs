//! The lines that all scripts share: those of lessons, scenes, challenges, demonstrations and scripted tests.
//!
//! An action such as `kill n1` stays text here. Only `netsplit_engine::scenario::text` parses actions, because their
//! meaning depends on the lab.

use crate::ProblemKind;
use netsplit_text::msg;

/// The longest allowed wait: one day, in µs.
const WAIT_MAX: u64 = 24 * 3_600_000_000;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ScriptLine<'a> {
    /// A node and its starting state, such as `n1 term=3`.
    Given(&'a str),
    /// An action, such as `kill n1`.
    Do(&'a str),
    /// A time in µs.
    Wait(u64),
    /// What follows `wait for`.
    WaitFor(&'a str),
    /// A line whose meaning depends on the kind of script.
    Other { word: &'a str, rest: &'a str },
}

impl<'a> ScriptLine<'a> {
    /// Parses a line without its indentation.
    ///
    /// # Errors
    /// Fails if `given`, `do` or `wait` lacks a valid argument.
    pub fn read(line: &'a str) -> Result<Self, ProblemKind> {
        let form = |form| ProblemKind::Form(line.to_owned(), form);
        let (word, rest) = line.split_once(' ').unwrap_or((line, ""));
        let rest = rest.trim();
        match word {
            "given" if rest.is_empty() => Err(form("`given n1 term=3 log=1,1,2`")),
            "given" => Ok(ScriptLine::Given(rest)),
            "do" if rest.is_empty() => Err(form(msg!("`do` and an action: `do kill {leader}`"))),
            "do" => Ok(rest.strip_prefix("given ").map_or(ScriptLine::Do(rest), ScriptLine::Given)),
            "wait" => match rest.strip_prefix("for ") {
                Some(condition) => Ok(ScriptLine::WaitFor(condition.trim())),
                None => time(rest).map(ScriptLine::Wait).ok_or_else(|| {
                    form(msg!("`wait 500 ms`, `wait 1.5 s` (a day at most) or `wait for` a milestone"))
                }),
            },
            _ => Ok(ScriptLine::Other { word, rest }),
        }
    }
}

/// Parses a duration such as `500 ms` or `1.5 s` into µs.
pub fn time(text: &str) -> Option<u64> {
    let text = text.trim();
    let number = text.trim_end_matches(char::is_alphabetic);
    let scale = match text[number.len()..].to_lowercase().as_str() {
        "ms" | "millisecond" | "milliseconds" => 1_000,
        "s" | "sec" | "second" | "seconds" => 1_000_000,
        _ => return None,
    };
    let (whole, fraction) = number.trim().split_once('.').unwrap_or((number.trim(), ""));
    let digits = u32::try_from(fraction.len()).ok().filter(|digits| *digits <= 3)?;
    let fraction: u64 = if fraction.is_empty() { 0 } else { fraction.parse().ok()? };
    let whole: u64 = whole.parse().ok()?;
    let time = whole.checked_mul(scale)?.checked_add(fraction * scale / 10_u64.pow(digits))?;
    (1..=WAIT_MAX).contains(&time).then_some(time)
}
