//! Parses the columns at the start of a line: time, term, topic and node, in any order, with or without
//! brackets.

use crate::Fields;
use crate::builder::{Builder, TIME_MAX};
use crate::error::ImportError;
use netsplit_sim::{MS, Micros, parse_fixed_point};
use std::borrow::Cow;

/// A log line, split into columns.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Columns<'a> {
    pub time: Option<Time>,
    pub term: Option<u64>,
    /// The topic, or an empty string if the line has none.
    pub topic: &'a str,
    /// The node that printed the line, or `None` if the tester did.
    pub node: Option<Node<'a>>,
    /// The rest of the line.
    pub words: &'a str,
}

/// A timestamp from a log, in µs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Time {
    SinceStart(Micros),
    /// A time of day or a Unix time.
    Absolute(Micros),
}

impl Time {
    pub fn micros(self) -> Micros {
        let (Time::SinceStart(micros) | Time::Absolute(micros)) = self;
        micros
    }

    /// Returns the zero point for a log whose first timestamp is this one.
    pub fn origin(self) -> Micros {
        if let Time::Absolute(micros) = self { micros } else { 0 }
    }
}

/// A node that printed a line or is named in one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Node<'a> {
    Server(u64),
    Client(u64),
    /// Any other name. These are only found with a user-supplied regular expression.
    Named(&'a str),
}

impl<'a> Node<'a> {
    pub fn name(self) -> Cow<'a, str> {
        match self {
            Node::Server(number) => format!("S{number}").into(),
            Node::Client(number) => format!("C{number}").into(),
            Node::Named(name) => name.into(),
        }
    }

    pub fn lane(self, builder: &mut Builder) -> Result<u16, ImportError> {
        builder.lane(&self.name())
    }

    pub fn known_lane(self, builder: &Builder) -> Option<u16> {
        builder.known_lane(&self.name())
    }
}

/// The words that students put before a server's number.
pub const SERVER_WORDS: [&str; 6] = ["s", "n", "server", "node", "peer", "raft"];

/// Returns whether a character can separate two columns.
fn is_separator(letter: char) -> bool {
    matches!(letter, ' ' | '\t' | '[' | ']' | '(' | ')' | '{' | '}' | '|' | ',')
}

/// Splits a line into columns. Returns `None` unless the line begins with its node or has at least two of
/// time, topic and node.
pub fn read(line: &str) -> Option<Columns<'_>> {
    let mut columns = Columns { words: line, ..Columns::default() };
    while let Some(rest) = columns.take_one() {
        columns.words = rest;
    }
    // The tester's own errors have a time too, but no topic.
    let found = [columns.time.is_some(), !columns.topic.is_empty(), columns.node.is_some()];
    (found.into_iter().filter(|found| *found).count() >= 2 || node(line).is_some()).then_some(columns)
}

impl<'a> Columns<'a> {
    /// Consumes the next word if it fits a column that is still missing, and returns the rest of the line.
    fn take_one(&mut self) -> Option<&'a str> {
        let (word, rest) = next_word(self.words);
        let is_before_node = self.node.is_none();
        if is_before_node && (is_date(word) || word.contains(".go:")) {
            return Some(rest);
        }
        if let Some(time) = time(word).filter(|_| {
            self.time.is_none() && (is_before_node && node(self.words).is_none() || word.len() >= 5)
        }) {
            self.time = Some(time);
        } else if let Some(term) =
            term(word).filter(|_| self.term.is_none() && !rest.trim_start().starts_with(['-', '>', '<']))
        {
            self.term = Some(term);
        } else if let Some((node, rest)) = node(self.words).filter(|_| is_before_node) {
            self.node = Some(node);
            return Some(rest);
        } else if self.topic.is_empty() && self.is_topic(word, rest) {
            self.topic = word;
        } else {
            return None;
        }
        Some(rest)
    }

    /// Returns whether `word` is a topic. A topic is either a short word in capitals, or any word that
    /// directly precedes the node and is in brackets or comes after the time.
    fn is_topic(&self, word: &str, rest: &str) -> bool {
        let is_capitals = word.bytes().take(2).all(|byte| byte.is_ascii_uppercase())
            && word.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit());
        if self.node.is_some() {
            return is_capitals && word.len() == 4;
        }
        let is_set_apart =
            (self.time.is_some() || rest.starts_with(']')) && word.starts_with(char::is_alphabetic);
        is_capitals && (3..=6).contains(&word.len()) || is_set_apart && node(rest).is_some()
    }
}

fn next_word(text: &str) -> (&str, &str) {
    let text = text.trim_start_matches(is_separator).trim_start_matches(": ");
    let (word, rest) = text.split_at(text.find(is_separator).unwrap_or(text.len()));
    (word.trim_end_matches(':'), rest)
}

/// Builds the columns from the fields that a regular expression captured in `line`.
pub fn of<'a>(fields: Fields<'a>, line: &'a str) -> Columns<'a> {
    let server = fields.node.strip_prefix('S').unwrap_or(fields.node).parse().ok().map(Node::Server);
    Columns {
        time: fields
            .time
            .rsplit([' ', 'T'])
            .find_map(|word| time(&word.trim_end_matches('Z').replace(',', "."))),
        term: term(fields.term).or(fields.term.parse().ok()),
        topic: fields.topic,
        node: Some(server.unwrap_or(Node::Named(fields.node))),
        words: if fields.event.is_empty() { line } else { fields.event },
    }
}

fn is_date(word: &str) -> bool {
    word.len() == 10 && word.split(['/', '-']).map(str::len).eq([4, 2, 2]) && word.starts_with(['1', '2'])
}

/// Parses a timestamp: `000908` (tenths of a millisecond), `90.8ms`, `0.0908`, `15:04:05.0908` or a Unix
/// time.
fn time(word: &str) -> Option<Time> {
    word.bytes().next().filter(u8::is_ascii_digit)?;
    if let Ok(number) = word.parse::<u64>() {
        return Some(match word.len() {
            ..10 => Time::SinceStart(number * 100),
            10..13 => Time::Absolute(number * 1_000 * MS),
            13..16 => Time::Absolute(number * MS),
            16..19 => Time::Absolute(number),
            _ => Time::Absolute(number / 1_000),
        });
    }
    // Digits beyond a microsecond are dropped.
    let decimal = |text: &str, places: usize| {
        let kept = text.find('.').map_or(text, |point| text.get(..=point + places).unwrap_or(text));
        u64::try_from(parse_fixed_point(kept, places as u32)?).ok().filter(|micros| *micros < 4 * TIME_MAX)
    };
    if let Some((minutes, seconds)) = word.rsplit_once(':') {
        let (hours, minutes) = minutes.split_once(':').unwrap_or(("0", minutes));
        let minutes = u64::from(hours.parse::<u8>().ok()?) * 60 + u64::from(minutes.parse::<u8>().ok()?);
        return Some(Time::Absolute(minutes * 60_000 * MS + decimal(seconds, 6)?));
    }
    let micros = word
        .strip_suffix("ms")
        .map_or_else(|| decimal(word.trim_end_matches('s'), 6), |millis| decimal(millis, 3))?;
    Some(if micros > TIME_MAX / 2 { Time::Absolute(micros) } else { Time::SinceStart(micros) })
}

/// Parses a term such as `T0002`, `T:2` or `term=2`.
fn term(word: &str) -> Option<u64> {
    let number = ["term", "Term", "T"].iter().find_map(|prefix| word.strip_prefix(prefix))?;
    number.trim_start_matches([':', '=']).parse().ok()
}

/// Parses a node such as `S0`, `Server 0`, `[0]` or `C1` at the start of `text`, and returns it with the
/// remaining text.
fn node(text: &str) -> Option<(Node<'static>, &str)> {
    if let Some((number, rest)) = text.trim_start().strip_prefix('[').and_then(|rest| rest.split_once(']'))
        && let (1..=2, Ok(number)) = (number.len(), number.parse())
    {
        return Some((Node::Server(number), rest));
    }
    let text = text.trim_start_matches(is_separator);
    let (letters, rest) = text.split_at(text.find(|letter: char| !letter.is_ascii_alphabetic())?);
    let rest = if letters.len() > 1 { rest.trim_start_matches([' ', '[', '-', '=']) } else { rest };
    let (digits, rest) =
        rest.split_at(rest.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(rest.len()));
    let number =
        digits.parse().ok().filter(|_| !rest.starts_with(|letter: char| letter.is_ascii_alphabetic()))?;
    let is_any = |words: &[&str]| words.iter().any(|word| letters.eq_ignore_ascii_case(word));
    let node = if is_any(&SERVER_WORDS) {
        Node::Server(number)
    } else {
        is_any(&["c", "client"]).then_some(Node::Client(number))?
    };
    Some((node, rest))
}

/// Strips terminal colour escape sequences from `text`.
pub fn without_colours(text: &str) -> Cow<'_, str> {
    let Some((first, rest)) = text.split_once("\u{1b}[") else { return text.into() };
    let after_code = |part| {
        let rest = str::trim_start_matches(part, |letter: char| letter.is_ascii_digit() || letter == ';');
        rest.strip_prefix(['m', 'K']).unwrap_or(rest)
    };
    std::iter::once(first).chain(rest.split("\u{1b}[").map(after_code)).collect::<String>().into()
}
