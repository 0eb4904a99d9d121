//! Regular expressions with named groups that describe the lines of a log, written as for ShiViz.

use super::head;
use netsplit_text::t;
use regex_lite::{Regex, RegexBuilder};

/// The longest expression, bytes.
const SOURCE_MAX: usize = 1_000;
/// The largest compiled expression, bytes. Matching takes time in proportion, and a file can bring its own expression.
const COMPILED_MAX: usize = 16_000;
/// How much of one line is matched, bytes.
const LINE_MAX: usize = 4_000;

/// Why a text isn't a usable expression.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PatternError {
    /// The library's reason, in English.
    #[error("{}", t!("This isn't a valid regular expression: {why}.", why = .0))]
    Syntax(String),
    /// Longer than `SOURCE_MAX`.
    #[error("{}", t!("The regular expression is too long. Use at most {most} characters.", most = SOURCE_MAX))]
    TooLong,
    /// It doesn't say where the node is.
    #[error("{}", t!("The regular expression needs a group called “node”, such as {example}.", example = r"(?<node>\S+)"))]
    NoNode,
}

/// A compiled expression. Its groups are `node` (or `host`), `event` (or `text`), `clock`, `time` (or `timestamp`, `date`),
/// `topic` and `term`; only the first is required.
#[derive(Clone, Debug)]
pub struct Pattern {
    regex: Regex,
    /// How many lines one match covers.
    lines: usize,
    /// Whether the group `event` takes the rest of its line. It's then compiled as an empty group, which saves most of the time.
    has_open_end: bool,
}

/// What an expression found in one entry of a log. Missing groups are empty.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[allow(missing_docs, reason = "each field is the group of that name")]
pub struct Fields<'a> {
    pub node: &'a str,
    pub event: &'a str,
    pub clock: &'a str,
    pub time: &'a str,
    pub topic: &'a str,
    pub term: &'a str,
}

impl Pattern {
    /// Compiles an expression.
    ///
    /// # Errors
    /// When it's malformed, too large, or has no group for the node.
    pub fn new(source: &str) -> Result<Self, PatternError> {
        let regex = compile(source)?;
        // With a flag, `.` can mean something else.
        let has_flags = source.split("(?").skip(1).any(|rest| !rest.starts_with(['<', ':', 'P']));
        let start = source
            .trim_end_matches('$')
            .strip_suffix("(?<event>.*)")
            .filter(|start| !has_flags && !start.ends_with('\\'));
        let shorter = start.and_then(|start| compile(&format!("{start}(?<event>)")).ok());
        let lines = source.matches(r"\n").count() + 1;
        let pattern = Pattern { has_open_end: shorter.is_some(), regex: shorter.unwrap_or(regex), lines };
        if pattern.has_group("node") || pattern.has_group("host") {
            Ok(pattern)
        } else {
            Err(PatternError::NoNode)
        }
    }

    pub(super) fn has_clock(&self) -> bool {
        self.has_group("clock")
    }

    fn has_group(&self, name: &str) -> bool {
        self.regex.capture_names().flatten().any(|known| known == name)
    }

    /// The entries of a text: the number of each one's first line, that line, and its fields if the expression matches.
    pub fn entries<'a>(&self, text: &'a str) -> impl Iterator<Item = (u32, &'a str, Option<Fields<'a>>)> {
        let (mut rest, mut number) = (text, 1);
        std::iter::from_fn(move || {
            let (first, line) = (number, rest.lines().next()?);
            let found = self.match_at_start(rest);
            for _ in 0..found.map_or(1, |(_, lines)| lines) {
                rest = rest.split_once('\n').map_or("", |(_, after)| after);
                number += 1;
            }
            Some((first, line, found.map(|(fields, _)| fields)))
        })
    }

    /// The fields of a match that begins in the first line, and how many lines it covers. Looking at only a few lines at
    /// a time keeps the cost linear.
    fn match_at_start<'a>(&self, text: &'a str) -> Option<(Fields<'a>, usize)> {
        let length: usize = text.split_inclusive('\n').take(self.lines).map(str::len).sum();
        let window = head(&text[..length], self.lines * LINE_MAX).trim_end_matches(['\r', '\n']);
        let groups = self.regex.captures(window)?;
        let whole = groups.get(0).filter(|whole| !window[..whole.start()].contains('\n'))?;
        let group = |names: &[&str]| {
            names.iter().find_map(|name| groups.name(name)).map_or("", |found| found.as_str().trim())
        };
        let rest_of_line = groups
            .name("event")
            .filter(|_| self.has_open_end)
            .and_then(|start| window[start.end()..].split(['\r', '\n']).next());
        let fields = Fields {
            node: group(&["node", "host"]),
            event: rest_of_line.map_or_else(|| group(&["event", "text"]), str::trim),
            clock: group(&["clock"]),
            time: group(&["time", "timestamp", "date"]),
            topic: group(&["topic"]),
            term: group(&["term"]),
        };
        (!fields.node.is_empty()).then(|| (fields, whole.as_str().matches('\n').count() + 1))
    }
}

/// Compiles an expression in JavaScript's dialect, which ShiViz uses.
pub(super) fn compile(source: &str) -> Result<Regex, PatternError> {
    if source.len() > SOURCE_MAX {
        return Err(PatternError::TooLong);
    }
    let regex =
        RegexBuilder::new(&translated(source)).multi_line(true).crlf(true).size_limit(COMPILED_MAX).build();
    regex.map_err(|why| PatternError::Syntax(why.to_string()))
}

/// Escapes what JavaScript takes literally and `regex_lite` doesn't: braces that count nothing, and `[` inside a class.
/// A line break can be Windows's too.
fn translated(source: &str) -> String {
    let (mut out, mut in_class) = (String::new(), false);
    let mut letters = source.char_indices();
    while let Some((at, letter)) = letters.next() {
        match letter {
            '\\' => match letters.next().map(|(_, escaped)| escaped) {
                Some('n') if !in_class => out += r"(?:\r?\n)",
                Some(bracket @ ('<' | '>')) => out.push(bracket),
                escaped => out.extend(['\\'].into_iter().chain(escaped)),
            },
            '[' if in_class => out += r"\[",
            '{' if !is_count(&source[at + 1..]) => out += r"\{",
            _ => {
                in_class = letter == '[' || in_class && letter != ']';
                out.push(letter);
            }
        }
    }
    out
}

/// Whether what follows a `{` is a count such as `2}` or `2,5}`.
fn is_count(rest: &str) -> bool {
    let inside = rest.split_once('}').map_or("", |(inside, _)| inside);
    inside.starts_with(|letter: char| letter.is_ascii_digit())
        && inside.bytes().all(|byte| byte.is_ascii_digit() || byte == b',')
}
