//! Converts histories from runs and files into boards.

use super::{BARS_MAX, Board, BoardOperation, Step};
use crate::history::{History, Op};
use netsplit_kit::model::{Answer, Call, Datum, Model};
use netsplit_sim::{Operation, SharedVec, SortedMap, SortedSet};
use netsplit_text::t;
use std::rc::Rc;

/// The number of recent operations from a run that are put on a board. A board of this size still fits in a
/// URL.
const RUN_MAX: usize = 100;

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NotOnBoard {
    /// An operation can't be shown as reads and writes.
    #[error(
        "{}",
        t!("the board can't show line {line} of the history. Use only reads, writes and compare-and-sets \
            that succeeded", line = .0)
    )]
    Call(u32),
    /// The history operates on lists instead of single values.
    #[error("{}", t!("this history appends to lists, which the board can't show. Open one that only reads \
        and writes"))]
    Lists,
    /// The history needs more bars than a board can hold.
    #[error("{}", t!("the history needs {count} bars, but the board has room for {most}. Open a shorter one", count = .0, most = BARS_MAX))]
    TooMany(usize),
    #[error("{}", t!("the history is empty. Open one with at least one operation"))]
    Empty,
    /// The file could not be parsed.
    #[error("{0}")]
    File(String),
}

/// Builds a board from a run's most recent operations, plus any older writes whose values those operations
/// read. `names` lists the run's node names.
///
/// # Errors
/// Fails if a client does anything other than read and write.
pub fn of_run(run: &SharedVec<Operation>, names: &[String]) -> Result<Board, NotOnBoard> {
    let mut history = History::of_run(run, Model::KeyValue).map_err(NotOnBoard::Call)?;
    let ops = &history.operations;
    let newest = ops.len().saturating_sub(RUN_MAX);
    let read: Vec<_> =
        ops[newest..].iter().filter_map(|op| Some((op.key, read_value(op)?.clone()))).collect();
    let wanted = |op: &Op| matches!(&op.call, Call::Write(value) if read.contains(&(op.key, value.clone())));
    let kept = (0..).zip(ops).filter(|(place, op)| *place >= newest || wanted(op)).map(|(_, op)| op.clone());
    history.operations = kept.collect();
    of_history(&history, |client| names.get(client as usize).map_or("?", String::as_str))
}

/// Returns the value that a completed read returned.
fn read_value(op: &Op) -> Option<&Datum> {
    if let (Call::Read, Some(Answer::Value(value))) = (&op.call, &op.answer) { Some(value) } else { None }
}

/// Builds a board from a history, keeping the order of events but not their timing. `name` maps a process
/// number to its name.
///
/// # Errors
/// Fails if the history is too long or has operations that can't be shown as reads and writes.
pub fn of_history<'a>(history: &History, name: impl Fn(u32) -> &'a str) -> Result<Board, NotOnBoard> {
    let mut lanes = Lanes::default();
    for op in &history.operations {
        let key: Rc<str> =
            if history.keys[op.key].is_empty() { "x".into() } else { plain(&history.keys[op.key]).into() };
        let steps = steps(op, &key)?;
        if !steps.is_empty() {
            lanes.put(name(op.process), (op.invoked, op.completed), steps);
        }
    }
    lanes.board()
}

/// Converts an operation into steps. A read without a reply has no steps.
fn steps(op: &Op, key: &Rc<str>) -> Result<Vec<Step>, NotOnBoard> {
    let value =
        |value: &Datum| -> Option<Rc<str>> { (*value != Datum::Null).then(|| value.to_string().into()) };
    let read = |from| Step::Read(key.clone(), value(from));
    let write = |to| Ok(vec![Step::Write(key.clone(), value(to).ok_or(NotOnBoard::Call(op.number))?)]);
    match (&op.call, &op.answer) {
        (Call::Read, Some(Answer::Value(found))) => Ok(vec![read(found)]),
        (Call::Read, None) => Ok(Vec::new()),
        (Call::Write(to), _) => write(to),
        (Call::Cas(from, to), Some(Answer::Done)) => Ok([vec![read(from)], write(to)?].concat()),
        _ => Err(NotOnBoard::Call(op.number)),
    }
}

/// Strips the quotation marks from a key, since keys from files are JSON-encoded.
fn plain(key: &str) -> &str {
    key.strip_prefix('"').and_then(|key| key.strip_suffix('"')).unwrap_or(key)
}

/// The bars collected for a board, each with its start and end positions in the history.
#[derive(Default)]
struct Lanes {
    clients: Vec<Rc<str>>,
    bars: Vec<(usize, (u64, u64), Vec<Step>)>,
}

impl Lanes {
    fn put(&mut self, client: &str, span: (u64, u64), steps: Vec<Step>) {
        let client = plain(client);
        let lane = self.clients.iter().position(|known| **known == *client).unwrap_or(self.clients.len());
        if lane == self.clients.len() {
            self.clients.push(client.into());
        }
        self.bars.push((lane, span, steps));
    }

    /// Builds the board, giving each distinct moment in the history its own tick.
    fn board(self) -> Result<Board, NotOnBoard> {
        if self.bars.len() > BARS_MAX {
            return Err(NotOnBoard::TooMany(self.bars.len()));
        }
        let moments: SortedSet<u64> = self.bars.iter().flat_map(|(_, (from, to), _)| [*from, *to]).collect();
        let ticks: SortedMap<u64, u32> = moments.into_iter().map(|(moment, ())| moment).zip(0..).collect();
        let tick = |moment: u64| if moment == u64::MAX { None } else { ticks.get(&moment).copied() };
        let bar = |(client, (from, to), steps)| BoardOperation {
            client,
            from: tick(from).unwrap_or(0),
            to: tick(to),
            steps,
        };
        Ok(Board { clients: self.clients, bars: self.bars.into_iter().map(bar).collect() })
    }
}

/// Builds a board from a file in the format that `netsplit judge` reads (see `docs/histories.md`). The file
/// holds either individual register operations or transactions.
///
/// # Errors
/// Fails if a line is invalid or the history can't be shown on a board.
pub fn of_file(bytes: &[u8]) -> Result<Board, NotOnBoard> {
    use crate::events;
    use crate::transactions::{End, Objects, file};
    let unreadable = |why: &dyn std::fmt::Display| NotOnBoard::File(why.to_string());
    let are_transactions = bytes.windows(4).any(|part| part == b"txn\"");
    if !are_transactions {
        let file = events::read(bytes, Model::KeyValue).map_err(|why| unreadable(&why))?;
        if file.processes.is_empty() {
            return Err(NotOnBoard::Empty);
        }
        return of_history(&file.history, |process| &file.processes[process as usize]);
    }
    let file = file::read(bytes).map_err(|why| unreadable(&why))?;
    if file.history.objects == Objects::Lists
        && file.history.transactions.iter().any(|txn| !txn.steps.is_empty())
    {
        return Err(NotOnBoard::Lists);
    }
    let mut lanes = Lanes::default();
    for (txn, (json, ..)) in
        file.history.transactions.iter().zip(&file.said).filter(|(txn, _)| txn.end != End::Aborted)
    {
        let steps = json.as_array().into_iter().flatten().filter_map(json_step);
        let steps: Vec<Step> = steps.filter(|step| step.writes() || txn.end == End::Committed).collect();
        if !steps.is_empty() {
            lanes.put(&file.processes[txn.process as usize], (txn.invoked, txn.completed), steps);
        }
    }
    lanes.board()
}

/// Converts an already validated step from its JSON form, such as `["w","x",1]`.
fn json_step(step: &serde_json::Value) -> Option<Step> {
    let text = |place: usize| {
        let value = step.get(place).filter(|value| !value.is_null())?.to_string();
        Some(Rc::<str>::from(plain(&value)))
    };
    let f = text(0)?;
    let key = text(1)?;
    if f.trim_start_matches(':') == "w" {
        Some(Step::Write(key, text(2)?))
    } else {
        Some(Step::Read(key, text(2)))
    }
}
