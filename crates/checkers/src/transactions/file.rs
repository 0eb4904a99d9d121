//! Parses transaction histories from Jepsen-style JSON Lines files, as described in `docs/histories.md`.

use super::{End, History, Objects, Step, Transaction};
use crate::lines::{self, EventType, Line, Processes, Reason, Unreadable, datum, key, short, word, wrong};
use crate::slices::finish;
use netsplit_kit::model::Datum;
use serde_json::{Map, Value};
use std::collections::BTreeMap;

/// A parsed history, with the original values and names from its file.
#[derive(Debug)]
pub struct File {
    pub history: History,
    /// For each transaction, its most recent `value` field and the lines on which it began and ended.
    pub said: Vec<(Value, u32, Option<u32>)>,
    /// The process names as written in the file, indexed by process number.
    pub processes: Vec<String>,
    /// The number of lines skipped because their process isn't a client.
    pub skipped: usize,
}

/// A description of a valid `value` field, for error messages.
const WANTED: &str = r#"a list of what the transaction does, such as [["r","x",null],["append","y",1]] for lists or [["r","x",null],["w","y",1]] for registers"#;

/// Parses a history of transactions.
///
/// # Errors
/// Returns the first invalid line and the reason it is invalid.
pub fn read(bytes: &[u8]) -> Result<File, Unreadable> {
    finish(read_in_slices(bytes))
}

/// Does the same as [`read`], but [pauses](crate::slices) now and then.
///
/// # Errors
/// As for [`read`].
pub async fn read_in_slices(bytes: &[u8]) -> Result<File, Unreadable> {
    let history = History { objects: Objects::Lists, keys: Vec::new(), transactions: Vec::new() };
    let file = File { history, said: Vec::new(), processes: Vec::new(), skipped: 0 };
    let mut reader = Reader {
        file,
        processes: Processes::default(),
        keys: BTreeMap::new(),
        values: BTreeMap::new(),
        written: BTreeMap::new(),
        objects: None,
    };
    lines::each(bytes, |line, bytes| reader.line(line, bytes)).await?;
    reader.file.processes = reader.processes.names;
    Ok(reader.file)
}

struct Reader {
    file: File,
    processes: Processes,
    keys: BTreeMap<String, u32>,
    values: BTreeMap<(u32, Datum), u32>,
    /// The line on which each value was written.
    written: BTreeMap<u32, u32>,
    /// The kind of object that the history uses, and the line that first used it.
    objects: Option<(Objects, u32)>,
}

impl Reader {
    fn line(&mut self, line: u32, bytes: &[u8]) -> Result<(), Reason> {
        match lines::line(line, bytes)? {
            Line::Blank => {}
            Line::Nemesis => self.file.skipped += 1,
            Line::Event(process, EventType::Invoke, event) => self.invoke(line, process, &event)?,
            Line::Event(process, kind, event) => self.end(line, &process, kind, &event)?,
        }
        Ok(())
    }

    fn invoke(&mut self, line: u32, name: String, event: &Map<String, Value>) -> Result<(), Reason> {
        let f = word(event, "f")?;
        if f != "txn" {
            return Err(Reason::Function {
                f: f.to_owned(),
                model: "transactions",
                known: "`txn`".to_owned(),
            });
        }
        let steps = self.steps(line, event.get("value"), false)?;
        for step in &steps {
            let Step::Write(key, value) = step else { continue };
            if let Some(first) = self.written.insert(*value, line) {
                let value = self.values.iter().find(|(_, number)| *number == value);
                let value = value.map_or_else(String::new, |((_, value), _)| value.to_string());
                let key = self.file.history.key(*key).to_owned();
                return Err(Reason::Again { value, key, line: first });
            }
        }
        let process = self.processes.begin(name, self.file.said.len(), line)?;
        let invoked = line.into();
        let completed = u64::MAX;
        let transaction = Transaction { process, end: End::Unknown, invoked, completed, steps };
        self.file.history.transactions.push(transaction);
        self.file.said.push((event.get("value").cloned().unwrap_or_default(), line, None));
        Ok(())
    }

    fn end(
        &mut self,
        line: u32,
        name: &str,
        kind: EventType,
        event: &Map<String, Value>,
    ) -> Result<(), Reason> {
        let place = self.processes.end(name)?;
        let answered =
            if kind == EventType::Ok { Some(self.steps(line, event.get("value"), true)?) } else { None };
        let transaction = &mut self.file.history.transactions[place];
        let (latest, first_line, last_line) = &mut self.file.said[place];
        if let Some(steps) = answered {
            let value = event.get("value").cloned().unwrap_or_default();
            if !same(&steps, &transaction.steps) {
                let found = short(&value);
                let wanted = short(latest);
                let process = name.to_owned();
                return Err(Reason::Other { field: "value", process, line: *first_line, found, wanted });
            }
            transaction.steps = steps;
            *latest = value;
        } else {
            transaction.steps.retain(|step| matches!(step, Step::Write(..)));
        }
        (transaction.end, transaction.completed) = match kind {
            EventType::Ok => (End::Committed, line.into()),
            EventType::Fail => (End::Aborted, line.into()),
            EventType::Info | EventType::Invoke => return Ok(()),
        };
        *last_line = Some(line);
        Ok(())
    }

    fn steps(&mut self, line: u32, value: Option<&Value>, answered: bool) -> Result<Vec<Step>, Reason> {
        let Some(Value::Array(steps)) = value else { return Err(wrong("value", WANTED, value)) };
        steps.iter().map(|step| self.step(line, step, answered)).collect()
    }

    fn step(&mut self, line: u32, step: &Value, answered: bool) -> Result<Step, Reason> {
        let parts = step.as_array().map_or_default(Vec::as_slice);
        let (Some(Value::String(f)), Some(name), value) = (parts.first(), parts.get(1), parts.get(2)) else {
            return Err(wrong("value", WANTED, Some(step)));
        };
        let key = self.key(name)?;
        match (f.strip_prefix(':').unwrap_or(f), value) {
            ("append", Some(value)) => {
                self.uses(Objects::Lists, line)?;
                Ok(Step::Write(key, self.value(key, value)?))
            }
            ("w", Some(Value::Null)) => Err(wrong(
                "value",
                "without null in a write, which is what an unwritten register reads",
                Some(step),
            )),
            ("w", Some(value)) => {
                self.uses(Objects::Registers, line)?;
                Ok(Step::Write(key, self.value(key, value)?))
            }
            ("r", None | Some(Value::Null)) => Ok(Step::Read(key, Vec::new())),
            ("r", _) if !answered => Ok(Step::Read(key, Vec::new())),
            ("r", Some(Value::Array(seen))) => {
                self.uses(Objects::Lists, line)?;
                let seen = seen.iter().map(|value| self.value(key, value)).collect::<Result<_, _>>()?;
                Ok(Step::Read(key, seen))
            }
            ("r", Some(value)) => {
                self.uses(Objects::Registers, line)?;
                Ok(Step::Read(key, vec![self.value(key, value)?]))
            }
            _ => Err(wrong("value", WANTED, Some(step))),
        }
    }

    /// Records the kind of object used on `line`. Fails if an earlier line used the other kind.
    fn uses(&mut self, objects: Objects, line: u32) -> Result<(), Reason> {
        let (known, first) = *self.objects.get_or_insert((objects, line));
        self.file.history.objects = known;
        if known == objects {
            return Ok(());
        }
        Err(Reason::Mixed { here: objects.one(), there: known.one(), line: first })
    }

    /// Interns a key and returns its number.
    fn key(&mut self, name: &Value) -> Result<u32, Reason> {
        let event = Map::from_iter([("key".to_owned(), name.clone())]);
        let written = key(&event)?.ok_or_else(|| wrong("value", WANTED, Some(name)))?;
        let next = self.keys.len() as u32;
        let number = *self.keys.entry(written.clone()).or_insert(next);
        if number == next {
            self.file.history.keys.push(name.as_str().map_or(written, str::to_owned));
        }
        Ok(number)
    }

    /// Interns a value of the given key and returns its number.
    fn value(&mut self, key: u32, value: &Value) -> Result<u32, Reason> {
        let next = self.values.len() as u32;
        Ok(*self.values.entry((key, datum("value", Some(value))?)).or_insert(next))
    }
}

impl Objects {
    /// Returns the singular noun for this kind of object.
    pub fn one(self) -> &'static str {
        match self {
            Objects::Lists => "list",
            Objects::Registers => "register",
        }
    }
}

/// Returns whether a completion has the same steps as its invocation, ignoring the values read.
fn same(answer: &[Step], call: &[Step]) -> bool {
    let fits = |(answer, call): (&Step, &Step)| match (answer, call) {
        (Step::Read(key, _), Step::Read(other, _)) => key == other,
        (answer, call) => answer == call,
    };
    answer.len() == call.len() && answer.iter().zip(call).all(fits)
}
