//! Line-by-line parsing shared by all history files. The format is described in `docs/histories.md`.

use crate::slices::pause_sometimes;
use netsplit_kit::model::Datum;
use serde_json::{Map, Value};
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line}: {why}")]
pub struct Unreadable {
    /// The line number, starting at 1.
    pub line: u32,
    pub why: Reason,
}

/// A problem with a line. Each message also suggests a fix.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Reason {
    #[error("this is not UTF-8 text: save the file as UTF-8")]
    NotText,
    #[error("this is not JSON ({0}): each line should be one event, such as {EXAMPLE}")]
    NotJson(String),
    /// The line is valid JSON but not an object.
    #[error("this is {0}, not an event: each line should be one object, such as {EXAMPLE}")]
    NotAnEvent(&'static str),
    #[error("this is a JSON array: write one event a line, for example with `jq -c '.[]' FILE`")]
    Array,
    /// A field is missing or has the wrong type.
    #[error("`{field}` should be {wanted}, but {found}")]
    Field {
        field: &'static str,
        /// A description of the expected value.
        wanted: String,
        /// A description of the actual value.
        found: String,
    },
    #[error("the model `{model}` has no `{f}`: it has {known}. Choose another with --model")]
    Function {
        f: String,
        model: &'static str,
        /// The functions that the model supports.
        known: String,
    },
    #[error("process {0} ends an operation that it never invoked: an `invoke` line must come first")]
    NotInvoked(String),
    #[error(
        "process {process} invokes an operation while its operation of line {line} is open: end that one with \
         `ok`, `fail` or `info` first, or give this one to another process"
    )]
    StillOpen {
        process: String,
        /// The line on which the open operation was invoked.
        line: u32,
    },
    /// A completion event doesn't match its invocation.
    #[error(
        "`{field}` is {found}, but the operation that process {process} invoked in line {line} has {wanted}"
    )]
    Other {
        field: &'static str,
        process: String,
        /// The line on which the operation was invoked.
        line: u32,
        /// The field's value in the completion.
        found: String,
        /// The field's value in the invocation.
        wanted: String,
    },
    /// The history mixes lists and registers.
    #[error(
        "this transaction uses a {here}, but that of line {line} a {there}: append to everything (`append`) or overwrite \
         everything (`w`), and judge the two apart"
    )]
    Mixed {
        /// The kind of object that this transaction uses.
        here: &'static str,
        /// The kind of object that the earlier transaction uses.
        there: &'static str,
        /// The line of the earlier transaction.
        line: u32,
    },
    /// The same value is written to a key twice, so reads can't distinguish the two writes.
    #[error(
        "{value} is written under {key} a second time (first in line {line}): nobody could tell which of the two was read. \
         Let every write write a value of its own"
    )]
    Again {
        value: String,
        key: String,
        /// The line of the first write.
        line: u32,
    },
    /// The file has more lines than a `u32` can count.
    #[error("the file has too many lines: at most {} can be read", u32::MAX)]
    TooLong,
}

const EXAMPLE: &str = r#"{"process":0,"type":"invoke","f":"write","key":"x","value":1}"#;

/// Calls `read` on each line of a file.
///
/// # Errors
/// Returns the first error from `read`, with its line number.
pub async fn each(
    bytes: &[u8],
    mut read: impl FnMut(u32, &[u8]) -> Result<(), Reason>,
) -> Result<(), Unreadable> {
    let bytes = bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes);
    for (number, line) in (1_u64..).zip(bytes.split(|byte| *byte == b'\n')) {
        let at = u32::try_from(number).unwrap_or(u32::MAX);
        pause_sometimes(at as usize).await;
        let read = if number == u64::from(at) { read(at, line) } else { Err(Reason::TooLong) };
        read.map_err(|why| Unreadable { line: at, why })?;
    }
    Ok(())
}

/// The `type` field of an event: an invocation or one of three outcomes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum EventType {
    Invoke,
    /// The operation took effect.
    Ok,
    /// The operation had no effect.
    Fail,
    /// The outcome of the operation is unknown.
    Info,
}

pub enum Line {
    Blank,
    /// An event from the nemesis (the fault injector), which isn't a client.
    Nemesis,
    /// A client event: the process name, the event type and all of the event's fields.
    Event(String, EventType, Map<String, Value>),
}

/// Parses a line.
///
/// # Errors
/// Fails if the line is neither blank nor a valid event.
pub fn line(number: u32, bytes: &[u8]) -> Result<Line, Reason> {
    let text = std::str::from_utf8(bytes).map_err(|_| Reason::NotText)?.trim();
    if text.is_empty() {
        return Ok(Line::Blank);
    }
    let event = match serde_json::from_str(text) {
        Ok(Value::Object(event)) => event,
        Ok(Value::Array(_)) => return Err(Reason::Array),
        Ok(other) => return Err(Reason::NotAnEvent(type_name(&other))),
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

/// Tracks the processes in a file and each process's open operation.
#[derive(Debug, Default)]
pub struct Processes {
    /// The process names, indexed by process number.
    pub names: Vec<String>,
    /// Maps each name to its process number and, if the process has an open operation, to that operation's
    /// index and line.
    known: BTreeMap<String, (u32, Option<(usize, u32)>)>,
}

impl Processes {
    /// Records that a process has invoked an operation, and returns the process number.
    ///
    /// # Errors
    /// Fails if the process already has an open operation.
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

    /// Closes a process's open operation and returns the operation's index.
    ///
    /// # Errors
    /// Fails if the process has no open operation.
    pub fn end(&mut self, name: &str) -> Result<usize, Reason> {
        let open = self.known.get_mut(name).and_then(|(_, open)| open.take());
        open.map(|(place, _)| place).ok_or_else(|| Reason::NotInvoked(name.to_owned()))
    }
}

/// Describes the type of a JSON value, for error messages.
fn type_name(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "true or false",
        Value::Number(_) => "a number",
        Value::String(_) => "a string",
        Value::Array(_) => "an array",
        Value::Object(_) => "an object",
    }
}

/// Builds the error for a missing or invalid field.
pub fn wrong(field: &'static str, wanted: &str, found: Option<&Value>) -> Reason {
    let found = found.map_or_else(|| "is missing".to_owned(), |value| format!("is {}", short(value)));
    Reason::Field { field, wanted: wanted.to_owned(), found }
}

/// Formats a value for an error message, truncated to 40 characters.
pub fn short(value: &Value) -> String {
    let text = value.to_string();
    let short: String = text.chars().take(40).collect();
    if short.len() < text.len() { short + "…" } else { short }
}

/// Returns a string field, without the leading colon if it is a Clojure keyword.
///
/// # Errors
/// Fails if the field is missing or isn't a string.
pub fn word<'a>(event: &'a Map<String, Value>, field: &'static str) -> Result<&'a str, Reason> {
    match event.get(field) {
        Some(Value::String(text)) => Ok(text.strip_prefix(':').unwrap_or(text)),
        other => Err(wrong(field, "a string", other)),
    }
}

/// Returns the event's key as JSON text, so that `1` and `"1"` are different keys.
///
/// # Errors
/// Fails if the key is an array or an object.
pub fn key(event: &Map<String, Value>) -> Result<Option<String>, Reason> {
    match event.get("key") {
        None | Some(Value::Null) => Ok(None),
        Some(key @ (Value::Array(_) | Value::Object(_))) => {
            Err(wrong("key", "a string, a number, true or false", Some(key)))
        }
        Some(key) => Ok(Some(key.to_string())),
    }
}

/// Parses a scalar. Equal numbers yield the same value, however they are written.
///
/// # Errors
/// Fails if the value isn't a scalar or can't be represented exactly.
pub fn datum(field: &'static str, value: Option<&Value>) -> Result<Datum, Reason> {
    match value {
        Some(Value::Null) => Ok(Datum::Null),
        Some(Value::Bool(value)) => Ok(Datum::Bool(*value)),
        Some(Value::String(text)) => Ok(Datum::Text(text.as_str().into())),
        Some(Value::Number(number)) => match (number.as_i64(), number.as_f64()) {
            (Some(int), _) => Ok(Datum::Int(int)),
            // From 2^53 upwards, a float can't represent every integer exactly.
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
