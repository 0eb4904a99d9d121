//! Reads and writes client histories as JSON Lines, one event per line. The format is described in
//! `docs/histories.md`.

use super::history::{History, Op};
use super::lines::{self, EventType, Line, Processes, datum, key, word, wrong};
pub use super::lines::{Reason, Unreadable};
use netsplit_kit::model::{Answer, Call, Datum, Model};
use netsplit_sim::{Micros, Operation, Outcome, SharedVec};
use serde_json::{Map, Value, json};

#[derive(Debug)]
pub struct File {
    /// The history. Each operation's number is the line number of its invocation.
    pub history: History,
    /// The process names as written in the file, indexed by process number.
    pub processes: Vec<String>,
    /// The number of lines skipped because their process isn't a client.
    pub skipped: usize,
}

/// The meaning of a compare-and-set that ends with `fail`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailedCas {
    /// The operation had no effect, for any reason. This is what `fail` means in Jepsen and Knossos.
    NoEffect,
    /// The comparison ran and found a different value.
    Compared,
}

/// Parses a history for `model`, ignoring operations that failed.
///
/// # Errors
/// Returns the first invalid line and the reason it is invalid.
pub fn read(bytes: &[u8], model: Model) -> Result<File, Unreadable> {
    read_with(bytes, model, FailedCas::NoEffect)
}

/// Parses a history for `model`, interpreting a failed compare-and-set according to `failed_cas`.
///
/// # Errors
/// Returns the first invalid line and the reason it is invalid.
pub fn read_with(bytes: &[u8], model: Model, failed_cas: FailedCas) -> Result<File, Unreadable> {
    let mut reader = Reader::new(model, failed_cas);
    crate::slices::finish(lines::each(bytes, |line, bytes| reader.line(line, bytes)))?;
    Ok(reader.finish())
}

/// An operation that is still being parsed.
struct Draft {
    op: Op,
    f: String,
    key: String,
    /// Whether the operation had no effect and is omitted from the history.
    void: bool,
}

struct Reader {
    file: File,
    drafts: Vec<Draft>,
    processes: Processes,
    failed_cas: FailedCas,
}

impl Reader {
    fn new(model: Model, failed_cas: FailedCas) -> Self {
        let file = File { history: History::new(model), processes: Vec::new(), skipped: 0 };
        Reader { file, drafts: Vec::new(), processes: Processes::default(), failed_cas }
    }

    fn line(&mut self, line: u32, bytes: &[u8]) -> Result<(), Reason> {
        match lines::line(line, bytes)? {
            Line::Blank => {}
            Line::Nemesis => self.file.skipped += 1,
            Line::Event(process, EventType::Invoke, event) => self.invoke(line, process, &event)?,
            Line::Event(process, kind, event) => self.end(line, process, kind, &event)?,
        }
        Ok(())
    }

    fn invoke(&mut self, line: u32, name: String, event: &Map<String, Value>) -> Result<(), Reason> {
        let f = function(word(event, "f")?);
        let call = call(self.file.history.model, f, event.get("value"))?;
        let key = key(event)?.unwrap_or_default();
        let process = self.processes.begin(name, self.drafts.len(), line)?;
        let place = self.file.history.key(&key);
        let invoked = line.into();
        let op = Op { number: line, process, key: place, call, answer: None, invoked, completed: u64::MAX };
        self.drafts.push(Draft { op, f: f.to_owned(), key, void: false });
        Ok(())
    }

    fn end(
        &mut self,
        line: u32,
        name: String,
        kind: EventType,
        event: &Map<String, Value>,
    ) -> Result<(), Reason> {
        let draft = &mut self.drafts[self.processes.end(&name)?];
        draft.check_matches(name, event)?;
        match kind {
            EventType::Fail
                if self.failed_cas == FailedCas::Compared && matches!(draft.op.call, Call::Cas(..)) =>
            {
                draft.op.answer = Some(Answer::Refused);
            }
            EventType::Fail => draft.void = true,
            EventType::Ok => {
                draft.op.answer = Some(answer(self.file.history.model, &draft.op.call, event.get("value"))?);
            }
            EventType::Info | EventType::Invoke => return Ok(()),
        }
        draft.op.completed = line.into();
        Ok(())
    }

    fn finish(mut self) -> File {
        self.file.processes = self.processes.names;
        self.file.history.operations =
            self.drafts.into_iter().filter(|draft| !draft.void).map(|draft| draft.op).collect();
        self.file
    }
}

impl Draft {
    /// Checks that a completion event has the same function and key as its invocation. Omitted fields count
    /// as matching.
    fn check_matches(&self, process: String, event: &Map<String, Value>) -> Result<(), Reason> {
        let line = self.op.number;
        if event.get("f").is_some_and(|f| !f.is_null()) {
            let f = function(word(event, "f")?);
            if f != self.f {
                let found = format!("`{f}`");
                let wanted = format!("`{}`", self.f);
                return Err(Reason::Other { field: "f", process, line, found, wanted });
            }
        }
        match key(event)? {
            Some(key) if key != self.key => {
                let wanted = if self.key.is_empty() { "none".to_owned() } else { self.key.clone() };
                Err(Reason::Other { field: "key", process, line, found: key, wanted })
            }
            _ => Ok(()),
        }
    }
}

/// Returns the canonical name of an operation that has aliases.
pub fn function(f: &str) -> &str {
    match f {
        "get" => "read",
        "put" => "write",
        other => other,
    }
}

/// Parses the call in an invocation event.
///
/// # Errors
/// Fails if the model has no such operation, or if the value is invalid for the operation.
pub fn call(model: Model, f: &str, value: Option<&Value>) -> Result<Call, Reason> {
    if !model.functions().contains(&f) {
        let known = model.functions().iter().map(|f| format!("`{f}`")).collect::<Vec<_>>().join(", ");
        return Err(Reason::Function { f: f.to_owned(), model: model.name(), known });
    }
    let argument = match f {
        "cas" => {
            return match value {
                Some(Value::Array(pair)) if pair.len() == 2 => {
                    Ok(Call::Cas(datum("value", pair.first())?, datum("value", pair.get(1))?))
                }
                other => Err(wrong("value", "[from,to], what is replaced and by what", other)),
            };
        }
        "read" | "dequeue" | "acquire" | "release" => Datum::Null,
        _ => datum("value", value)?,
    };
    let wanted = match f {
        "append" => "a string",
        "add" => "a whole number",
        _ => "a string, a number, true or false: null is what an empty queue gives",
    };
    model.call(f, argument).ok_or_else(|| wrong("value", wanted, value))
}

/// Parses the result in an `ok` event.
///
/// # Errors
/// Fails if the value is invalid for the call.
pub fn answer(model: Model, call: &Call, value: Option<&Value>) -> Result<Answer, Reason> {
    match (model, call, value) {
        (_, call, _) if !call.asks() => Ok(Answer::Done),
        (Model::Set, _, Some(Value::Array(members))) => {
            let mut members =
                members.iter().map(|member| datum("value", Some(member))).collect::<Result<Vec<_>, _>>()?;
            members.sort();
            members.dedup();
            Ok(Answer::Members(members.into()))
        }
        (Model::Set, _, Some(Value::Null)) => Ok(Answer::Members([].into())),
        (Model::Set, _, other) => Err(wrong("value", "an array of the members that were read", other)),
        (Model::Counter, _, Some(Value::Null)) => Ok(Answer::Value(Datum::Int(0))),
        (_, _, None) => Err(wrong("value", "what was read, null if nothing was there", None)),
        _ => Ok(Answer::Value(datum("value", value)?)),
    }
}

/// Serializes a run's client history in the format that [`read`] parses. Times are in nanoseconds.
pub fn write(run: &SharedVec<Operation>, names: &[String]) -> String {
    // Within one simulation event, replies sort before requests, except that a reply always follows its own
    // request.
    let mut order: Vec<(u64, usize, bool)> = Vec::new();
    for (number, operation) in run.iter().enumerate() {
        let (began, ended) = operation.events;
        order.push((3 * began + 1, number, true));
        if operation.ended.is_some() {
            order.push((3 * ended + if began == ended { 2 } else { 0 }, number, false));
        }
    }
    order.sort_unstable();
    let mut out = String::new();
    let mut open: Vec<Option<usize>> = vec![None; names.len()];
    for (_, number, begins) in order {
        let Some(operation) = run.get(number) else { continue };
        let client = operation.client.index();
        let process = names.get(client).map_or("?", String::as_str);
        if !begins {
            open[client] = open[client].filter(|other| *other != number);
            out += &ended(process, operation);
            continue;
        }
        // A client that crashed can send a new request while its previous one is still unanswered.
        if let Some(old) = open[client].replace(number).and_then(|old| run.get(old)) {
            out += &event(process, "info", old, old.value.as_deref(), operation.invoked);
        }
        out += &event(process, "invoke", operation, operation.value.as_deref(), operation.invoked);
    }
    out
}

fn ended(process: &str, operation: &Operation) -> String {
    let input = operation.value.as_deref();
    match &operation.ended {
        None => String::new(),
        Some((at, _)) if operation.is_refused() => event(process, "fail", operation, input, *at),
        Some((at, Outcome::Ok(answer))) => event(process, "ok", operation, answer.as_deref().or(input), *at),
        Some((at, Outcome::Fail(_))) => event(process, "fail", operation, input, *at),
        Some((at, Outcome::Unknown)) => event(process, "info", operation, input, *at),
    }
}

fn event(process: &str, kind: &str, operation: &Operation, value: Option<&str>, at: Micros) -> String {
    let f = operation.f;
    let key = &operation.key;
    let time = at.saturating_mul(1_000);
    let value = if f == Operation::CAS { json!([operation.expected, value]) } else { json!(value) };
    let event = json!({ "process": process, "type": kind, "f": f, "key": key, "value": value, "time": time });
    format!("{event}\n")
}
