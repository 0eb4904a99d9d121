//! Parses Jepsen and Maelstrom histories. A history is either a series of EDN or JSON maps (one per event,
//! optionally wrapped in a vector) or the lines that Jepsen prints during a test.

use super::{Record, add, is_transaction, isolation, judge, nemesis, plain, shapes};
use crate::builder::Builder;
use crate::json::{self, LineNumbers};
use crate::{Format, ImportError, Log, Progress, head, numbered};
use clojure_reader::edn::{self, Edn};
use netsplit_checkers::lines::EventType;
use netsplit_checkers::slices::{drop_in_slices, pause, pause_sometimes};
use serde_json::Value;

/// The maximum nesting depth. Deeper values are dropped to avoid overflowing the stack.
const DEPTH_MAX: usize = 60;
/// The fields of an event that the importer uses.
const FIELDS: [&str; 7] = ["process", "type", "f", "value", "key", "time", "final?"];
const TYPES: [(&str, EventType); 4] = [
    ("invoke", EventType::Invoke),
    ("ok", EventType::Ok),
    ("fail", EventType::Fail),
    ("info", EventType::Info),
];

pub async fn read(text: &str, progress: &Progress) -> Result<Log, ImportError> {
    let start = head(text, 500_000);
    if ![":invoke", "\"invoke\""].iter().any(|word| start.contains(word)) {
        return Err(ImportError::Unrecognised);
    }
    let mut records = Vec::new();
    let mut unread = Vec::new();
    let is_printed =
        start.lines().any(|line| printed(0, line).is_some_and(|record| record.kind == EventType::Invoke));
    if is_printed {
        for (line, raw) in numbered(text).filter(|(_, raw)| !raw.trim().is_empty()) {
            progress.reach(line, 0..60).await;
            match printed(line, raw) {
                Some(record) => records.push(record),
                None => unread.push((line, raw)),
            }
        }
    } else {
        let lines = LineNumbers::new(text);
        for (line, raw) in maps(text).await.into_iter().map(|raw| (lines.of(raw), raw)) {
            progress.reach(line, 0..60).await;
            match fields(raw).and_then(|fields| record(line, fields, raw)) {
                Some(record) => records.push(record),
                None => unread.push((line, raw)),
            }
        }
    }
    if records.iter().all(|record| record.process.is_none()) {
        return Err(ImportError::Unrecognised);
    }
    shapes::normalise(&mut records).await;
    pause().await;
    let mut builder = Builder::default();
    let operations = add(&mut builder, &records, &unread, progress).await?;
    nemesis::add_faults(&mut builder, &records).await;
    // Jepsen's log has many other lines, including its settings and results as maps.
    let is_damaged = unread.iter().any(|(_, raw)| {
        if is_printed {
            split_printed(raw).is_some()
        } else {
            raw.contains(":process") || raw.contains("\"process\"") || raw.contains('{')
        }
    });
    judge::judge(&mut builder, &operations, is_damaged, isolation::required_level(start)).await;
    drop_in_slices(records).await;
    Ok(Log::new(Format::Jepsen, vec![builder.finish()]))
}

/// Returns the top-level maps in `text`, and any lines between them that contain words. If a map is still
/// open when another starts in the same column, it is treated as damaged and ends there.
async fn maps(text: &str) -> Vec<&str> {
    let mut found = Vec::new();
    let mut open = None::<(usize, usize)>;
    let mut depth = 0_usize;
    let mut end = 0;
    let has_words = |line: &&str| {
        line.contains(char::is_alphanumeric)
            && !line.trim_start_matches([' ', '[', '(']).starts_with(['#', ';'])
    };
    for (at, bracket) in json::brackets(text).filter(|(_, bracket)| matches!(bracket, b'{' | b'}')) {
        if bracket == b'}' {
            pause_sometimes(found.len()).await;
            depth = depth.saturating_sub(1);
            if depth == 0
                && let Some((start, _)) = open.take()
            {
                end = at + 1;
                // `#_` discards the next form.
                if !text[..start].trim_end_matches(' ').ends_with("#_") {
                    found.push(&text[start..end]);
                }
            }
            continue;
        }
        // Limit the look-back, so that a file with one huge line stays fast to parse.
        let column =
            text.as_bytes()[..at].iter().rev().take(40).position(|byte| *byte == b'\n').unwrap_or(at);
        if let Some((start, _)) = open.take_if(|(_, own)| *own == column) {
            depth = 0;
            end = at;
            found.push(text[start..at].trim_end());
        }
        if depth == 0 {
            found.extend(text[end..at].lines().filter(has_words));
            open = Some((at, column));
        }
        depth += 1;
    }
    found.extend(text[open.map_or(end, |(start, _)| start)..].lines().filter(has_words));
    found
}

fn is_json(text: &str) -> bool {
    text.trim_start_matches(['{', ' ', '\r', '\n', '\t']).starts_with('"')
}

/// Parses a map and returns the values of [`FIELDS`].
fn fields(text: &str) -> Option<[Option<Value>; 7]> {
    if is_json(text) {
        let mut map: serde_json::Map<_, _> = serde_json::from_str(text).ok()?;
        return Some(FIELDS.map(|name| map.remove(name)));
    }
    with_edn(text, |edn| {
        let Edn::Map(entries) = edn else { return None };
        let mut fields = [const { None }; 7];
        for (key, value) in entries {
            if let Edn::Key(key) | Edn::Symbol(key) | Edn::Str(key) = key
                && let Some(place) = FIELDS.iter().position(|name| *name == key.trim_start_matches(':'))
            {
                fields[place] = Some(to_json(value, 1));
            }
        }
        Some(fields)
    })?
}

/// Parses a single JSON or EDN value.
pub fn parse(text: &str) -> Option<Value> {
    // An EDN map with strings as its keys starts just as JSON does.
    let json = if is_json(text) { serde_json::from_str(text).ok() } else { None };
    json.or_else(|| with_edn(text, |edn| to_json(edn, 0)))
}

/// Parses EDN and converts the result. The parser rejects integers that don't fit into an `i64`, as random
/// IDs often don't, so those are read as strings.
fn with_edn<T>(text: &str, convert: impl Fn(&Edn) -> T) -> Option<T> {
    if let Ok(edn) = edn::read_string(text) {
        return Some(convert(&edn));
    }
    let is_delimiter = |letter: char| letter.is_whitespace() || ",[](){}".contains(letter);
    let mut quoted = String::new();
    for piece in text.split_inclusive(is_delimiter) {
        let token = piece.trim_end_matches(is_delimiter);
        let number = token.trim_end_matches('N');
        let digits = number.trim_start_matches('-');
        let is_integer = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
        let quote = if is_integer && number.parse::<i64>().is_err() { "\"" } else { "" };
        quoted.extend([quote, if is_integer { number } else { token }, quote, &piece[token.len()..]]);
    }
    edn::read_string(&quoted).ok().map(|edn| convert(&edn))
}

/// Converts EDN to JSON. Keywords and symbols become strings, sets become arrays, and tags are dropped.
fn to_json(edn: &Edn, depth: usize) -> Value {
    let inner = |edn| to_json(edn, depth + 1);
    match edn {
        _ if depth > DEPTH_MAX => Value::Null,
        Edn::Vector(items) | Edn::List(items) => items.iter().map(inner).collect(),
        Edn::Set(items) => items.iter().map(inner).collect(),
        Edn::Map(entries) => entries.iter().map(|(key, value)| (plain(inner(key)), inner(value))).collect(),
        Edn::Key(text) | Edn::Symbol(text) | Edn::Str(text) => Value::from(&**text),
        Edn::Tagged(_, value) => inner(value),
        Edn::Int(number) => (*number).into(),
        Edn::Double(number) => number.0.into(),
        Edn::Bool(value) => (*value).into(),
        Edn::Nil => Value::Null,
        other => other.to_string().into(),
    }
}

fn record(
    line: u32,
    [process, kind, f, value, key, time, is_final]: [Option<Value>; 7],
    raw: &str,
) -> Option<Record> {
    let kind = plain(kind?);
    let (_, kind) = TYPES.into_iter().find(|(name, _)| *name == kind)?;
    let value = value.unwrap_or_default();
    // Elle's own examples leave out the function.
    let f = match f {
        Some(f) => plain(f),
        None if kind != EventType::Invoke || is_transaction(&value) => "txn".to_owned(),
        None => return None,
    };
    Some(Record {
        line,
        at: time.as_ref().and_then(Value::as_u64).map(|nanos| nanos / 1_000),
        process: Some(plain(process?)).filter(|process| process != "nemesis"),
        kind,
        f,
        key: key.filter(|key| !key.is_null()).map_or_default(|key| key.to_string()),
        value,
        text: if raw.contains('\n') {
            raw.split_whitespace().collect::<Vec<_>>().join(" ")
        } else {
            raw.to_owned()
        },
        label: None,
        operation: None,
        is_final: is_final.is_some_and(|flag| flag == true),
        tag: None,
    })
}

/// Splits a printed event into its process, its type and the rest.
fn split_printed(raw: &str) -> Option<[&str; 3]> {
    let (at, kind) = raw.match_indices(':').take(8).find_map(|(at, _)| {
        let word = raw[at + 1..].split([' ', '\t']).next()?;
        Some((at, TYPES.iter().find(|(name, _)| *name == word)?.0))
    })?;
    let process = raw[..at]
        .split_whitespace()
        .next_back()
        .filter(|word| *word == ":nemesis" || word.parse::<u64>().is_ok())?;
    Some([process, kind, raw[at + 1 + kind.len()..].trim_start()])
}

/// Parses a log line that ends in a process, a type, a function and a value, such as
/// `INFO jepsen.util - 3 :ok :read 1`.
fn printed(line: u32, raw: &str) -> Option<Record> {
    let [process, kind, rest] = split_printed(raw)?;
    // A nemesis can have a vector as its function.
    let parts = if rest.starts_with('[') { rest.split_once(']') } else { rest.split_once([' ', '\t']) };
    let (f, rest) = parts.unwrap_or((rest, "nil"));
    // An error can follow the value.
    let value =
        parse(rest.trim_start().split('\t').next()?).or((process == ":nemesis").then_some(Value::Null))?;
    let fields = [Some(process.into()), Some(kind.into()), Some(f.into()), Some(value), None, None, None];
    record(line, fields, raw)
}
