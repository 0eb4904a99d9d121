//! `netsplit judge`.

use super::isolation;
use crate::input;
use crate::table::field;
use clap::ValueEnum;
use netsplit_checkers::events::{self, FailedCas, File};
use netsplit_checkers::history::Op;
use netsplit_checkers::linearizability::{self, Judged};
use netsplit_checkers::sequential;
use netsplit_checkers::sessions::{self, Guarantee, GuaranteeVerdict, UnknownReason};
use netsplit_kit::model::{Answer, Call, Datum, Model};
use netsplit_kit::transactions::Level;
use netsplit_sim::PropertyStatus;
use netsplit_text::{counted, msg, noun, t, tr};
use serde_json::{Value, json};
use std::fmt::Write;
use std::path::PathBuf;
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  # Record the operations of Raft's clients in a history file
  netsplit run raft --set rate=10 --until 5s --history run.jsonl

  # Check whether that history is linearizable
  netsplit judge --model kv run.jsonl

  # Check your own database's transactions for snapshot isolation
  netsplit judge --model transactions --level snapshot-isolation jepsen.jsonl";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// Data model: `register`, `cas`, `kv`, `counter`, `queue`, `set`, `mutex` or `transactions`.
    ///
    /// Choose the model that matches the operations in the history. `register` supports `read` and `write`,
    /// `cas` adds compare-and-set, and `kv` also adds `append`. Each key is treated as a separate object.
    /// With `transactions`, each operation is a list of steps that read, write or append.
    #[arg(long, value_name = "MODEL", value_parser = data_model)]
    model: DataModel,
    /// The history file (one JSON object per line), or `-` for standard input.
    ///
    /// Each line is an event with the fields `process`, `type` (`invoke`, `ok`, `fail` or `info`), `f` (the
    /// operation), `key` and `value`. The lines must be in the order in which the events happened. See
    /// `docs/histories.md` for details.
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// Consistency model to check; can't be used with `--model transactions` [default: linearizable]
    #[arg(long, value_enum)]
    consistency: Option<Consistency>,
    /// Isolation level to check; requires `--model transactions` [default: serializable]
    ///
    /// The levels are `read-uncommitted`, `read-committed`, `repeatable-read`, `snapshot-isolation`,
    /// `serializable` and `strict-serializable`.
    ///
    /// `repeatable-read` follows Adya's definition and forbids write skew, unlike the level of that name in
    /// some databases.
    #[arg(long, value_name = "LEVEL", value_parser = isolation::level)]
    level: Option<Level>,
    /// Assume that a compare-and-set fails only if the register doesn't hold the expected value.
    ///
    /// By default, failed operations are ignored, because they might have failed for any reason, such as a
    /// refused connection. With this option, a failed compare-and-set counts as evidence that the register
    /// didn't hold the expected value, which makes the check stricter.
    #[arg(long)]
    failed_cas_compared: bool,
    /// Print the verdict and its details as JSON.
    #[arg(long)]
    json: bool,
    /// Maximum number of search states to try before giving up and reporting the verdict as unknown.
    ///
    /// In the output, a state is called a "configuration". For causal consistency, session guarantees and
    /// isolation levels, the search takes much cheaper steps, so the limit is multiplied by 100.
    #[arg(long, value_name = "N", default_value_t = 1_000_000, value_parser = clap::value_parser!(u64).range(1..))]
    limit: u64,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Consistency {
    /// Each operation appears to take effect at one instant between its request and its response.
    Linearizable,
    /// All operations appear to take effect in a single order that preserves each client's own order.
    Sequential,
    /// A client that sees a write also sees that write's dependencies; conflicts are resolved in one order.
    Causal,
    /// All four session guarantees hold (the next four values in this list).
    Sessions,
    /// A client sees its own earlier writes.
    ReadYourWrites,
    /// Once a client has seen a write, all its later reads see that write too.
    MonotonicReads,
    /// A client's writes take effect in order: a read that sees a write also sees that client's earlier
    /// writes.
    MonotonicWrites,
    /// A write is ordered after all writes that its client has seen, and is visible only where those writes
    /// are.
    WritesFollowReads,
    /// Reads return only values from completed or ongoing writes (convergence itself isn't checked).
    Eventual,
}

#[derive(Clone, Copy)]
enum DataModel {
    /// Single operations on one object, or on one object per key.
    Objects(Model),
    /// Transactions, which can span several objects.
    Transactions,
}

fn data_model(name: &str) -> Result<DataModel, String> {
    if name == "transactions" {
        return Ok(DataModel::Transactions);
    }
    let model = Model::ALL.into_iter().find(|model| model.name() == name);
    let names = Model::ALL.map(Model::name).join(", ");
    model.map(DataModel::Objects).ok_or_else(|| format!("the models are {names}, transactions"))
}

/// The result for one key, for all keys together, or for one session guarantee.
struct Part {
    /// The key as JSON if the history has keys, or the name of the guarantee.
    name: Option<Value>,
    status: PropertyStatus,
    operations: usize,
    order: Vec<usize>,
    wrong: Vec<usize>,
    why: Option<String>,
}

/// Checks a history and returns the text to print and the exit code.
pub fn judge(args: &Args) -> Result<(String, ExitCode), String> {
    let shown = args.file.display();
    let text = || input::text_or_stdin(&args.file);
    match (args.model, args.consistency, args.level) {
        (DataModel::Transactions, Some(_), _) => {
            Err("--consistency doesn't apply to transactions. Use --level instead".to_owned())
        }
        (DataModel::Transactions, None, level) => isolation::judge(
            &shown,
            text()?.as_bytes(),
            level.unwrap_or(Level::Serializable),
            steps(args),
            args.json,
        ),
        (DataModel::Objects(_), _, Some(_)) => Err("--level is for --model transactions".to_owned()),
        (DataModel::Objects(model), consistency, None) => {
            let failed_cas = if args.failed_cas_compared { FailedCas::Compared } else { FailedCas::NoEffect };
            let file = events::read_with(text()?.as_bytes(), model, failed_cas)
                .map_err(|why| format!("{shown}: {why}"))?;
            check_not_empty(&shown, &file.processes)?;
            Ok(operations(args, &file, consistency.unwrap_or(Consistency::Linearizable)))
        }
    }
}

/// Fails if a history has no client. It is consistent, but far more likely the output of a command that has failed.
pub fn check_not_empty(shown: &dyn std::fmt::Display, processes: &[String]) -> Result<(), String> {
    if processes.is_empty() {
        return Err(format!(
            "{shown}: the history is empty. Check the command or the test that should have written it"
        ));
    }
    Ok(())
}

/// Converts `--limit` for checkers that count steps. A step costs about a hundredth as much as a
/// configuration.
fn steps(args: &Args) -> u64 {
    args.limit.saturating_mul(100)
}

/// Returns 0 if the property holds, 1 if it is violated, and 3 if the verdict is unknown.
pub fn exit_code(status: PropertyStatus) -> ExitCode {
    ExitCode::from(match status {
        PropertyStatus::Holds => 0,
        PropertyStatus::Violated => 1,
        _ => 3,
    })
}

fn operations(args: &Args, file: &File, consistency: Consistency) -> (String, ExitCode) {
    crate::progress::begin(format!("checking {} operations", file.history.operations.len()));
    let guarantee = |guarantee: Guarantee| {
        let verdict = sessions::judge_one(&file.history, guarantee, steps(args));
        let name = if args.json { guarantee.name() } else { guarantee.full_name() };
        weak_part(file, Some(name.into()), verdict)
    };
    let parts = match consistency {
        Consistency::Linearizable => by_key(file, args.limit),
        Consistency::Sequential => {
            vec![part(None, file.history.operations.len(), sequential::judge(&file.history, args.limit))]
        }
        Consistency::Causal => vec![weak_part(file, None, sessions::causal(&file.history, steps(args)))],
        Consistency::Sessions => Guarantee::ALL.map(guarantee).into(),
        Consistency::ReadYourWrites => vec![guarantee(Guarantee::ReadYourWrites)],
        Consistency::MonotonicReads => vec![guarantee(Guarantee::MonotonicReads)],
        Consistency::MonotonicWrites => vec![guarantee(Guarantee::MonotonicWrites)],
        Consistency::WritesFollowReads => vec![guarantee(Guarantee::WritesFollowReads)],
        Consistency::Eventual => vec![weak_part(file, None, sessions::eventual(&file.history))],
    };

    let has_part = |status: &PropertyStatus| parts.iter().any(|part| part.status == *status);
    let worst = [PropertyStatus::Violated, PropertyStatus::Unknown].into_iter().find(has_part);
    let status = worst.unwrap_or(PropertyStatus::Holds);
    let output = if args.json {
        to_json(consistency, file, &parts, status)
    } else {
        to_text(args, consistency, file, &parts, status)
    };
    (output, exit_code(status))
}

fn by_key(file: &File, limit: u64) -> Vec<Part> {
    let judged = linearizability::judge(&file.history, limit);
    let counts = file.history.by_key();
    let keyed = file.history.keys.iter().zip(&counts).zip(judged);
    let mut parts: Vec<Part> =
        keyed.map(|((key, indices), judged)| part(parse_key(key), indices.len(), judged)).collect();
    if parts.iter().any(|part| part.status == PropertyStatus::Violated) {
        for part in parts.iter_mut().filter(|part| part.status == PropertyStatus::Unknown) {
            part.why = Some(t!("not searched to the end: another key has decided").to_owned());
        }
    }
    parts
}

/// Parses a key back into the JSON value that appeared in the file.
fn parse_key(key: &str) -> Option<Value> {
    serde_json::from_str(key).ok()
}

fn part(name: Option<Value>, operations: usize, judged: Judged) -> Part {
    let (status, order, wrong, why) = match judged {
        Judged::Linearizable(order) => (PropertyStatus::Holds, order, Vec::new(), None),
        Judged::Not { prefix, unplaced } => (PropertyStatus::Violated, prefix, unplaced, None),
        Judged::Unknown(looked) => {
            let why = t!(
                "the search was given up after {looked} configurations: a higher --limit may tell",
                looked
            );
            (PropertyStatus::Unknown, Vec::new(), Vec::new(), Some(why))
        }
    };
    Part { name, status, operations, order, wrong, why }
}

/// The result for a consistency model that is weaker than sequential consistency.
fn weak_part(file: &File, name: Option<Value>, verdict: GuaranteeVerdict) -> Part {
    let (status, wrong, why) = match verdict {
        GuaranteeVerdict::Holds => (PropertyStatus::Holds, Vec::new(), None),
        GuaranteeVerdict::Violated(wrong) => (PropertyStatus::Violated, wrong, None),
        GuaranteeVerdict::Unknown(why) => {
            let wrong = match why {
                UnknownReason::WrittenTwice(first, second) => vec![first, second],
                UnknownReason::NeverWritten(read) => vec![read],
                _ => Vec::new(),
            };
            (PropertyStatus::Unknown, wrong, Some(why.to_string()))
        }
    };
    Part { name, status, operations: file.history.operations.len(), order: Vec::new(), wrong, why }
}

impl Consistency {
    fn word(self) -> &'static str {
        match self {
            Consistency::Linearizable => msg!("linearizable"),
            Consistency::Sequential => msg!("sequentially consistent"),
            Consistency::Causal => msg!("causally consistent"),
            Consistency::Sessions => "the session guarantees",
            Consistency::ReadYourWrites => Guarantee::ReadYourWrites.name(),
            Consistency::MonotonicReads => Guarantee::MonotonicReads.name(),
            Consistency::MonotonicWrites => Guarantee::MonotonicWrites.name(),
            Consistency::WritesFollowReads => Guarantee::WritesFollowReads.name(),
            Consistency::Eventual => msg!("eventually consistent"),
        }
    }

    /// Whether this model requires a total order of all operations.
    fn has_order(self) -> bool {
        matches!(self, Consistency::Linearizable | Consistency::Sequential)
    }

    /// Whether this model is one of the session guarantees, or all four.
    fn is_guarantee(self) -> bool {
        !self.has_order() && !matches!(self, Consistency::Causal | Consistency::Eventual)
    }

    fn verdict(self, status: PropertyStatus) -> String {
        let word = tr(self.word());
        match (self, status) {
            (Consistency::Sessions, PropertyStatus::Holds) => t!("the session guarantees hold").to_owned(),
            (Consistency::Sessions, PropertyStatus::Violated) => {
                t!("a session guarantee is violated").to_owned()
            }
            (Consistency::Sessions, _) => t!("unknown whether the session guarantees hold").to_owned(),
            _ if self.is_guarantee() => format!("{word}: {}", tr(status.as_str())),
            (_, PropertyStatus::Holds) => word.to_owned(),
            (_, PropertyStatus::Violated) => t!("not {word}", word),
            _ => t!("unknown whether {word}", word),
        }
    }
}

/// The line on which an operation ends, if it has one.
fn last_line(op: &Op) -> Option<u64> {
    Some(op.completed).filter(|line| *line != u64::MAX)
}

fn op_json(file: &File, op: &Op) -> Value {
    json!({
        "line": op.number, "answered_in_line": last_line(op), "text": text(file, op),
        "process": parse_key(&file.processes[op.process as usize]),
    })
}

fn part_json(consistency: Consistency, file: &File, part: &Part) -> Value {
    let ops = &file.history.operations;
    let mut out = json!({});
    if consistency == Consistency::Linearizable {
        out["key"] = json!(part.name);
    } else if consistency.is_guarantee() {
        out["guarantee"] = json!(part.name);
    }
    out["verdict"] = json!(part.status.as_str());
    out["operations"] = json!(part.operations);
    if consistency.has_order() {
        out["order"] = part.order.iter().map(|index| ops[*index].number).collect();
    }
    let wrong = if consistency.has_order() { "unplaced" } else { "because" };
    out[wrong] = part.wrong.iter().map(|index| op_json(file, &ops[*index])).collect();
    out["why"] = json!(part.why);
    out
}

fn to_json(consistency: Consistency, file: &File, parts: &[Part], status: PropertyStatus) -> String {
    let ops = &file.history.operations;
    let out = json!({
        "model": file.history.model.name(), "consistency": consistency.word(), "verdict": status.as_str(),
        "operations": ops.len(), "processes": file.processes.len(), "skipped_lines": file.skipped,
        "parts": parts.iter().map(|part| part_json(consistency, file, part)).collect::<Value>(),
    });
    format!("{out:#}\n")
}

/// A short form of the operation, such as `x? = 1`.
fn text(file: &File, op: &Op) -> String {
    let name = &*file.history.keys[op.key];
    let key = match parse_key(name) {
        Some(Value::String(key)) => key,
        _ => name.to_owned(),
    };
    let answer = match &op.answer {
        None => format!(", {}", t!("outcome unknown")),
        Some(Answer::Value(value)) => format!(" = {}", quoted(value)),
        Some(Answer::Members(members)) => {
            let members: Vec<_> = members.iter().map(|value| quoted(value).to_string()).collect();
            format!(" = {{{}}}", members.join(", "))
        }
        Some(answer) => format!(", {answer}"),
    };
    let call = match &op.call {
        Call::Write(value) => Call::Write(quoted(value)),
        Call::Cas(from, to) => Call::Cas(quoted(from), quoted(to)),
        Call::Append(text) => Call::Append(json!(**text).to_string().into()),
        Call::Enqueue(value) => Call::Enqueue(quoted(value)),
        Call::Insert(value) => Call::Insert(quoted(value)),
        Call::Remove(value) => Call::Remove(quoted(value)),
        other => other.clone(),
    };
    format!("{}{answer}", call.text(&key))
}

/// A value as it is written in the file, so that `1` and `"1"` look different.
fn quoted(value: &Datum) -> Datum {
    match value {
        Datum::Null => Datum::Text("null".into()),
        Datum::Text(text) => Datum::Text(json!(**text).to_string().into()),
        other => other.clone(),
    }
}

/// The maximum number of operations to list for each key or guarantee.
const LISTED_MAX: usize = 10;

fn to_text(
    args: &Args,
    consistency: Consistency,
    file: &File,
    parts: &[Part],
    status: PropertyStatus,
) -> String {
    let ops = &file.history.operations;
    let mut out = String::new();
    let unknown = ops.iter().filter(|op| op.answer.is_none()).count();
    let history = t!(
        "{file}: {operations} ({unknown} of unknown outcome), {processes}, {keys}",
        file = args.file.display(),
        operations = count(ops.len(), noun!("operation")),
        unknown,
        processes = count(file.processes.len(), noun!("process")),
        keys = count(file.history.keys.len(), noun!("key"))
    );
    out += &field(t!("history"), history);
    out += &field(t!("model"), file.history.model.name());
    out += &field(t!("verdict"), consistency.verdict(status));

    for part in parts.iter().filter(|part| part.status != PropertyStatus::Holds || part.name.is_some()) {
        let name = match (&part.name, consistency) {
            (None, _) => t!(operations: "all").to_owned(),
            (Some(key), Consistency::Linearizable) => t!("key {key}", key),
            (Some(name), _) => tr(name.as_str().unwrap_or_default()).to_owned(),
        };
        let operations = count(part.operations, noun!("operation"));
        let _ = writeln!(out, "\n{name}: {} ({operations})", tr(part.status.as_str()));
        if let Some(why) = &part.why {
            let _ = writeln!(out, "  {why}");
        }
        if part.status == PropertyStatus::Violated {
            let _ = writeln!(out, "  {}", explanation(consistency, part));
        }
        for index in part.wrong.iter().take(LISTED_MAX) {
            let op = &ops[*index];
            let until = last_line(op).map_or_else(|| "…".to_owned(), |line| line.to_string());
            let lines = t!("lines {line}–{until}", line = op.number, until);
            let process = &file.processes[op.process as usize];
            let _ = writeln!(out, "  {lines:<18} {} {process:<6} {}", t!("process"), text(file, op));
        }
        if part.wrong.len() > LISTED_MAX {
            let more = t!("… and {count} more (--json lists all)", count = part.wrong.len() - LISTED_MAX);
            let _ = writeln!(out, "  {more}");
        }
    }
    out
}

/// Formats a count with a noun that is marked by `noun!`.
pub fn count(number: usize, noun: &str) -> String {
    counted(number as u64, noun)
}

fn explanation(consistency: Consistency, part: &Part) -> String {
    let placed = count(part.order.len(), noun!("operation"));
    match consistency {
        Consistency::Linearizable => t!(
            "no order explains all answers: {placed} can be put in order, and none of these can come next",
            placed
        ),
        Consistency::Sequential => {
            t!(
                "no order explains all answers: {placed} can be put in order, then these would be next",
                placed
            )
        }
        Consistency::Causal | Consistency::Eventual if part.wrong.len() == 1 => {
            t!("this returned a value that hadn't been written yet").to_owned()
        }
        _ => t!("these contradict each other").to_owned(),
    }
}
