//! Passes a history to the checker that suits its operations.

use super::{Operation, part};
use crate::builder::{Builder, printable};
use crate::{Check, Finding};
use netsplit_checkers::consistency_board::{self, of_history};
use netsplit_checkers::events;
use netsplit_checkers::history::{History, Op};
use netsplit_checkers::linearizability::{self, Judged};
use netsplit_checkers::lines::EventType;
use netsplit_checkers::transactions::{self, Verdict};
use netsplit_kit::model::{Answer, Call, Datum, Model};
use netsplit_kit::transactions::Level;
use netsplit_sim::PropertyStatus;
use netsplit_text::{capital, t, tn, tr};
use serde_json::json;

pub const NOT_LINEARIZABLE: &str = "not-linearizable";

/// The number of configurations that the search may examine, in addition to a few per operation. A file
/// should open within seconds.
const LIMIT: u64 = 200_000;
/// The maximum number of operations shown on the board or listed in a finding.
const SHOWN_MAX: usize = 40;

/// Adds the verdict and findings to the run. `is_damaged` means that some unparsed lines might have been
/// operations.
pub fn judge(builder: &mut Builder, operations: &[Operation], is_damaged: bool) {
    let outcome = if operations.iter().all(|operation| operation.call.f == "txn") {
        isolation(builder, operations)
    } else {
        history(operations).map(|history| linearizability(builder, operations, history))
    };
    if let Err(why) = outcome {
        unknown(builder, why);
    } else if let Some(check) = builder.run.checks.last_mut().filter(|_| is_damaged) {
        check.detail = format!(
            "{} {}",
            check.detail,
            t!("Some lines couldn't be read, so this verdict might be wrong.")
        );
    }
}

pub fn verdict(status: PropertyStatus) -> &'static str {
    match status {
        PropertyStatus::Holds => t!("Linearizable"),
        PropertyStatus::Violated => t!("Not linearizable"),
        _ => t!("No verdict"),
    }
}

pub fn unknown(builder: &mut Builder, detail: String) {
    let status = PropertyStatus::Unknown;
    builder.run.checks.push(Check { name: verdict(status).to_owned(), status, detail });
}

/// Returns the first model that supports all the operations. Counters and sets both have `add` and `read`,
/// but reading a set returns a list.
fn model(operations: &[Operation]) -> Result<Model, String> {
    let reads_lists = operations
        .iter()
        .any(|operation| operation.end.is_some_and(|(_, end)| end.f == "read" && end.value.is_array()));
    let knows = |model: Model, operation: &Operation| {
        model.functions().contains(&events::function(&operation.call.f))
    };
    let mut models = Model::ALL.into_iter().filter(|model| !reads_lists || *model == Model::Set);
    models.find(|model| operations.iter().all(|operation| knows(*model, operation))).ok_or_else(|| {
        let mut names: Vec<&str> = operations.iter().map(|operation| &*operation.call.f).collect();
        names.sort_unstable();
        names.dedup();
        t!(
            "Netsplit doesn't recognise any data type that has these operations: {names}.",
            names = printable(&names.join(", "), 80)
        )
    })
}

/// Builds a history of the operations that might have taken effect, each numbered by its index in
/// `operations`.
fn history(operations: &[Operation]) -> Result<History, String> {
    let mut history = History::new(model(operations)?);
    for (number, operation) in
        (0..).zip(operations).filter(|(_, operation)| operation.kind() != EventType::Fail)
    {
        let record = operation.call;
        let unfit = |_| {
            t!("The operation on line {line} has a value that the checker can't use.", line = record.line)
        };
        let call =
            events::call(history.model, events::function(&record.f), Some(&record.value)).map_err(unfit)?;
        let end = operation.end.filter(|(_, end)| end.kind == EventType::Ok);
        let answer = end
            .map(|(_, end)| events::answer(history.model, &call, Some(&end.value)))
            .transpose()
            .map_err(unfit)?;
        let (invoked, completed) =
            (2 * u64::from(operation.after), end.map_or(u64::MAX, |(event, _)| 2 * u64::from(event) + 1));
        let key = history.key(&record.key);
        history.operations.push(Op { number, process: number, key, call, answer, invoked, completed });
    }
    Ok(history)
}

/// Treats 0 as the initial value if no read finds an empty register and 0 is seen before it could have been
/// written. Returns whether it did so. Many tests initialise their registers to 0, which the history doesn't
/// record.
fn start_at_zero(history: &mut History) -> bool {
    let zero = Datum::Int(0);
    let sees = |op: &Op, value: &Datum| match (&op.call, &op.answer) {
        (Call::Read, Some(Answer::Value(seen))) | (Call::Cas(seen, _), Some(Answer::Done)) => seen == value,
        _ => false,
    };
    let mut written = vec![u64::MAX; history.keys.len()];
    for op in history
        .operations
        .iter()
        .rev()
        .filter(|op| matches!(&op.call, Call::Write(to) | Call::Cas(_, to) if *to == zero))
    {
        written[op.key] = op.invoked;
    }
    let ops = &mut history.operations;
    if history.model.initial() != Model::Register.initial()
        || ops.iter().any(|op| sees(op, &Datum::Null))
        || !ops.iter().any(|op| sees(op, &zero) && op.completed < written[op.key])
    {
        return false;
    }
    for op in ops {
        let values = match (&mut op.call, &mut op.answer) {
            (Call::Cas(from, to), _) => vec![from, to],
            (Call::Write(value), _) | (_, Some(Answer::Value(value))) => vec![value],
            _ => Vec::new(),
        };
        values.into_iter().filter(|value| **value == zero).for_each(|value| *value = Datum::Null);
    }
    true
}

fn linearizability(builder: &mut Builder, operations: &[Operation], mut history: History) {
    let starts_at_zero = start_at_zero(&mut history);
    let history = &history;
    let judged = linearizability::judge(history, LIMIT + 4 * operations.len() as u64);
    let stuck = judged.iter().filter_map(|judged| match judged {
        Judged::Not { unplaced, .. } => unplaced.first().copied(),
        _ => None,
    });
    let status = match stuck.min_by_key(|place| history.operations[*place].completed) {
        Some(stuck) => {
            report_part(builder, operations, history, stuck);
            PropertyStatus::Violated
        }
        None if judged.iter().any(|judged| matches!(judged, Judged::Unknown(_))) => {
            let why =
                t!("Netsplit gave up the search: too many operations are concurrent or have an unknown \
                    outcome. Try a shorter history or fewer clients.");
            return unknown(builder, why.to_owned());
        }
        None => {
            builder.run.board = board(operations, history);
            PropertyStatus::Holds
        }
    };
    let count = operations.len() as u64;
    let detail = tn!(
        count,
        "{n} operation, checked against the model “{model}”.",
        "{n} operations, checked against the model “{model}”.",
        model = history.model.name()
    );
    let detail = if starts_at_zero {
        format!("{detail} {}", t!("The initial value is taken to be 0."))
    } else {
        detail
    };
    builder.run.checks.push(Check { name: verdict(status).to_owned(), status, detail });
}

fn report_part(builder: &mut Builder, operations: &[Operation], history: &History, stuck: usize) {
    let part = part::smallest(history, stuck);
    let shown = if part.whole.operations.len() <= SHOWN_MAX { &part.whole.operations } else { &part.core };
    let shown = &shown[shown.len().saturating_sub(SHOWN_MAX)..];
    let events = shown.iter().flat_map(|op| operations[op.number as usize].events()).collect();
    let culprit = &operations[history.operations[stuck].number as usize];
    let (client, operation) = (builder.run.lane(builder.run.event(culprit.event).lane), culprit.label());
    let message = t!(
        "No valid order of operations explains the result that {client} got: {operation}",
        client,
        operation
    );
    let count = part.whole.operations.len() as u64;
    let hint = tn!(
        count,
        "The smallest counterexample that Netsplit found has {n} operation.",
        "The smallest counterexample that Netsplit found has {n} operations."
    );
    let at = culprit.events().last().unwrap_or(culprit.event);
    builder.report(Finding { at, ..Finding::new(NOT_LINEARIZABLE, events, message, &hint) });
    builder.run.board = board(operations, &part.whole);
}

/// Returns a link to the history on the consistency board, if the board can show it.
fn board(operations: &[Operation], history: &History) -> Option<String> {
    let name = |number: u32| operations[number as usize].call.process.as_deref().unwrap_or_default();
    let board = (history.operations.len() <= SHOWN_MAX).then(|| of_history(history, name).ok())??;
    let bars = consistency_board::write(&board);
    consistency_board::read(&bars).is_ok().then(|| format!("#/board?model=linearizable&bars={bars}"))
}

/// Checks transactions in the same way as `netsplit judge --model transactions`.
fn isolation(builder: &mut Builder, operations: &[Operation]) -> Result<(), String> {
    let mut records: Vec<_> =
        operations.iter().map(|operation| (operation.after, "invoke", operation.call)).collect();
    let kind = |operation: &Operation| {
        if operation.kind() == EventType::Ok {
            "ok"
        } else if operation.kind() == EventType::Fail {
            "fail"
        } else {
            "info"
        }
    };
    records.extend(
        operations
            .iter()
            .filter_map(|operation| operation.end.map(|(event, end)| (event, kind(operation), end))),
    );
    records.sort_by_key(|(event, ..)| *event);
    let line = |(_, kind, record): &(u32, &str, &super::Record)| {
        format!("{}\n", json!({ "process": record.process, "type": kind, "f": "txn", "value": record.value }))
    };
    let file =
        transactions::file::read(records.iter().map(line).collect::<String>().as_bytes()).map_err(|why| {
            t!(
                "The operation on line {line} has a value that the checker can't use.",
                line = records[why.line as usize - 1].2.line
            )
        })?;
    let (judged, steps) = (transactions::judge(&file.history), 20 * LIMIT);
    let (status, name) = match judged.verdict(Level::Serializable, steps) {
        Verdict::Holds(_) => (PropertyStatus::Holds, t!("Serializable")),
        Verdict::Violated => (PropertyStatus::Violated, t!("Not serializable")),
        Verdict::Unknown => (PropertyStatus::Unknown, verdict(PropertyStatus::Unknown)),
    };
    for anomaly in judged.anomalies.iter().filter(|anomaly| Level::Serializable.forbids(anomaly.phenomenon)) {
        let operation = |number: u32| &operations[number as usize - 1];
        let events = anomaly
            .cycle
            .iter()
            .flat_map(|edge| [edge.from, edge.to])
            .flat_map(|number| operation(number).events());
        let why = printable(&anomaly.explain(|number| format!("T{}", operation(number).call.line)), 600);
        let (title, name) = (capital(tr(anomaly.phenomenon.title())), anomaly.phenomenon.name());
        let message = if name.starts_with('G') {
            format!("{title} ({name}): {why}")
        } else {
            format!("{title}: {why}")
        };
        builder.report(Finding::new(
            "anomaly",
            events.collect(),
            message,
            t!("Transactions are named after their lines: T12 is the one invoked on line 12."),
        ));
    }
    let detail = match judged.strongest(steps) {
        Some(level) => {
            t!("The strongest level that Netsplit could verify is {level}.", level = tr(level.name()))
        }
        None => t!("The history satisfies none of the isolation levels that Netsplit checks.").to_owned(),
    };
    builder.run.checks.push(Check { name: name.to_owned(), status, detail });
    Ok(())
}
