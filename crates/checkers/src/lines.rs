//! Histories in files, line by line: what all of them have in common. The format is described in `docs/histories.md`.

use netsplit_kit::model::Datum;
use serde_json::{Map, Value};
use std::collections::BTreeMap;

/// Why a file cannot be read: the line (from 1) and the reason.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line}: {why}")]
pub struct Unreadable {
    /// The line.
    pub line: u32,
    /// The reason.
    pub why: Reason,
}

/// What is wrong with a line, and what to do about it.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Reason {
    /// Not text.
    #[error("this is not UTF-8 text: save the file as UTF-8")]
    NotText,
    /// Not JSON.
    #[error("this is not JSON ({0}): each line should be one event, such as {EXAMPLE}")]
    NotJson(String),
    /// JSON, but not an event.
    #[error("this is {0}, not an event: each line should be one object, such as {EXAMPLE}")]
    NotAnEvent(&'static str),
    /// One array instead of lines.
    #[error("this is a JSON array: write one event a line, for example with `jq -c '.[]' FILE`")]
    Array,
    /// A field is missing or of a wrong kind.
    #[error("`{field}` should be {wanted}, but {found}")]
    Field {
        /// Which.
        field: &'static str,
        /// What it should be.
        wanted: String,
        /// What is there.
        found: String,
    },
    /// The model has no such function.
    #[error("the model `{model}` has no `{f}`: it has {known}. Choose another with --model")]
    Function {
        /// What the file says.
        f: String,
        /// The model.
        model: &'static str,
        /// What it has.
        known: String,
    },
    /// An operation ends that was never invoked.
    #[error("process {0} ends an operation that it never invoked: an `invoke` line must come first")]
    NotInvoked(String),
    /// A process asks two things at a time.
    #[error(
        "process {process} invokes an operation while its operation of line {line} is open: end that one with \
         `ok`, `fail` or `info` first, or give this one to another process"
    )]
    StillOpen {
        /// The process.
        process: String,
        /// Where the open operation began.
        line: u32,
    },
    /// An operation ends as another one than it began.
    #[error(
        "`{field}` is {found}, but the operation that process {process} invoked in line {line} has {wanted}"
    )]
    Other {
        /// Which field differs.
        field: &'static str,
        /// The process.
        process: String,
        /// Where the operation began.
        line: u32,
        /// What is there.
        found: String,
        /// What was there.
        wanted: String,
    },
    /// Lists and registers in one history.
    #[error(
        "this transaction uses a {here}, but that of line {line} a {there}: append to everything (`append`) or overwrite \
         everything (`w`), and judge the two apart"
    )]
    Mixed {
        /// What this one uses.
        here: &'static str,
        /// What the other uses.
        there: &'static str,
        /// Where the other is.
        line: u32,
    },
    /// Two writes that cannot be told apart.
    #[error(
        "{value} is written under {key} a second time (first in line {line}): nobody could tell which of the two was read. \
         Let every write write a value of its own"
    )]
    Again {
        /// What is written.
        value: String,
        /// Where.
        key: String,
        /// The line of the first time.
        line: u32,
    },
    /// Too many lines to count.
    #[error("the file has too many lines: at most {} can be read", u32::MAX)]
    TooLong,
}

const EXAMPLE: &str = r#"{"process":0,"type":"invoke","f":"write","key":"x","value":1}"#;

/// Goes through the lines of a file.
///
/// # Errors
/// The first line that `read` refuses, and why.
pub fn each(bytes: &[u8], mut read: impl FnMut(u32, &[u8]) -> Result<(), Reason>) -> Result<(), Unreadable> {
    let bytes = bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes);
    for (number, line) in (1_u64..).zip(bytes.split(|byte| *byte == b'\n')) {
        let at = u32::try_from(number).unwrap_or(u32::MAX);
        let read = if number == u64::from(at) { read(at, line) } else { Err(Reason::TooLong) };
        read.map_err(|why| Unreadable { line: at, why })?;
    }
    Ok(())
}

/// How an operation ends, or that it begins.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum EventType {
    /// It begins.
    Invoke,
    /// It took effect.
    Ok,
    /// It had no effect.
    Fail,
    /// Nobody knows.
    Info,
}

/// What a line says.
pub enum Line {
    /// Nothing.
    Blank,
    /// What somebody did who is no client.
    Nemesis,
    /// What a client did: who, what happened, and all that is said of it.
    Event(String, EventType, Map<String, Value>),
}

/// Reads a line.
///
/// # Errors
/// Why it is no event.
pub fn line(number: u32, bytes: &[u8]) -> Result<Line, Reason> {
    let text = std::str::from_utf8(bytes).map_err(|_| Reason::NotText)?.trim();
    if text.is_empty() {
        return Ok(Line::Blank);
    }
    let event = match serde_json::from_str(text) {
        Ok(Value::Object(event)) => event,
        Ok(Value::Array(_)) => return Err(Reason::Array),
        Ok(other) => return Err(Reason::NotAnEvent(sort(&other))),
        Err(_) if number == 1 && text.starts_with('[') => return Err(Reason::Array),
        Err(why) => return Err(Reason::NotJson(why.to_string())),
    };
    let process = match event.get("process") {
        Some(Value::String(name)) if name.trim_start_matches(':') == "nemesis" => return Ok(Line::Nemesis),
        Some(process @ (Value::Number(_) | Value::String(_))) => process.to_string(),
        other => return Err(wrong("process", "a number or a string", other)),
    };
    let kind = match word(&event, "type")? {
        "invoke" => EventType::Invoke,
        "ok" => EventType::Ok,
        "fail" => EventType::Fail,
        "info" => EventType::Info,
        _ => return Err(wrong("type", "`invoke`, `ok`, `fail` or `info`", event.get("type"))),
    };
    Ok(Line::Event(process, kind, event))
}

/// Who does what at the moment.
#[derive(Debug, Default)]
pub struct Processes {
    /// What they are called, by their number.
    pub names: Vec<String>,
    /// Their numbers, and what each has begun: its place among all that was, and its line.
    known: BTreeMap<String, (u32, Option<(usize, u32)>)>,
}

impl Processes {
    /// A process begins something; its number.
    ///
    /// # Errors
    /// It has something else to end first.
    pub fn begin(&mut self, name: String, place: usize, line: u32) -> Result<u32, Reason> {
        let next = self.names.len() as u32;
        let (process, open) = self.known.entry(name.clone()).or_insert((next, None));
        if let Some((_, line)) = *open {
            return Err(Reason::StillOpen { process: name, line });
        }
        *open = Some((place, line));
        if *process == next {
            self.names.push(name);
        }
        Ok(*process)
    }

    /// A process ends what it had begun, at this place.
    ///
    /// # Errors
    /// It had begun nothing.
    pub fn end(&mut self, name: &str) -> Result<usize, Reason> {
        let open = self.known.get_mut(name).and_then(|(_, open)| open.take());
        open.map(|(place, _)| place).ok_or_else(|| Reason::NotInvoked(name.to_owned()))
    }
}

/// What kind of JSON value this is.
fn sort(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "true or false",
        Value::Number(_) => "a number",
        Value::String(_) => "a string",
        Value::Array(_) => "an array",
        Value::Object(_) => "an object",
    }
}

/// That a field is not what it should be.
pub fn wrong(field: &'static str, wanted: &str, found: Option<&Value>) -> Reason {
    let found = found.map_or_else(|| "is missing".to_owned(), |value| format!("is {}", short(value)));
    Reason::Field { field, wanted: wanted.to_owned(), found }
}

/// The beginning of a value.
pub fn short(value: &Value) -> String {
    let text = value.to_string();
    let short: String = text.chars().take(40).collect();
    if short.len() < text.len() { short + "…" } else { short }
}

/// A word, with or without the colon of a Clojure keyword.
///
/// # Errors
/// When there is none.
pub fn word<'a>(event: &'a Map<String, Value>, field: &'static str) -> Result<&'a str, Reason> {
    match event.get(field) {
        Some(Value::String(text)) => Ok(text.strip_prefix(':').unwrap_or(text)),
        other => Err(wrong(field, "a string", other)),
    }
}

/// The key as it is written in JSON, so that `1` and `"1"` are two keys.
///
/// # Errors
/// It is no scalar.
pub fn key(event: &Map<String, Value>) -> Result<Option<String>, Reason> {
    match event.get("key") {
        None | Some(Value::Null) => Ok(None),
        Some(key @ (Value::Array(_) | Value::Object(_))) => {
            Err(wrong("key", "a string, a number, true or false", Some(key)))
        }
        Some(key) => Ok(Some(key.to_string())),
    }
}

/// A scalar. Numbers that are equal are the same value, however they are written.
///
/// # Errors
/// It is none, or cannot be kept exactly.
pub fn datum(field: &'static str, value: Option<&Value>) -> Result<Datum, Reason> {
    match value {
        Some(Value::Null) => Ok(Datum::Null),
        Some(Value::Bool(value)) => Ok(Datum::Bool(*value)),
        Some(Value::String(text)) => Ok(Datum::Text(text.as_str().into())),
        Some(Value::Number(number)) => match (number.as_i64(), number.as_f64()) {
            (Some(int), _) => Ok(Datum::Int(int)),
            // From 2^53 on a float no longer tells which whole number was written.
            (None, Some(float)) if float.abs() < 9_007_199_254_740_992.0 => {
                if float == libm::trunc(float) {
                    return Ok(Datum::Int(float as i64));
                }
                Ok(Datum::Number(number.to_string().into()))
            }
            _ => Err(wrong(field, "a number that 64 bits can hold exactly, or a string", value)),
        },
        other => Err(wrong(field, "a string, a number, true, false or null", other)),
    }
}
