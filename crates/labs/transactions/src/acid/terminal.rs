//! A client is a terminal at which statements are typed. It sends one statement at a time and queues further
//! input until the reply arrives.

use super::message::{AbortReason, Answer, Body, Message, Serial};
use super::parameters::Dataset;
use super::statement::{Datum, Row, Statement, Tx};
use super::{Context, DATABASE, Timer, story};
use netsplit_kit::client::{set_wake_timer, wake_schedule};
use netsplit_sim::{MS, Micros, NodeId, Outcome, narrate, ran};
use netsplit_text::msg;
use serde::Serialize;
use std::collections::VecDeque;

/// The time between the clients' first transactions, in µs. It is short enough for the transactions to
/// overlap.
const STAGGER: Micros = 15 * MS;
/// The client whose first transaction is a transfer.
const FIRST_CLIENT: NodeId = NodeId(1);
/// The number of lines on a client's screen.
const LINES: usize = 8;

/// What can be entered at a terminal.
#[derive(Clone, Copy, Debug, Serialize)]
pub enum Command {
    Type(Statement),
    /// A whole transaction, which moves euros or the shift to another row.
    Transfer {
        from: Row,
        amount: i64,
    },
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Terminal {
    /// The latest statement that was sent.
    serial: Serial,
    /// The current transaction, as far as the client knows.
    pub tx: Option<Tx>,
    pub sent: Option<SentStatement>,
    /// Statements to send next.
    pub typed: VecDeque<Statement>,
    /// The most recent statements, with their replies.
    pub screen: VecDeque<ScreenLine>,
    /// Whether the connection broke between two statements of a transaction. The next statement reports that.
    is_interrupted: bool,
}

/// A statement that is awaiting its reply.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct SentStatement {
    pub statement: Statement,
    /// The statement's operation number in the history.
    operation: u32,
    /// If the statement is blocked: the local time at which it started waiting, in µs, and the transaction
    /// that holds the lock.
    pub waits: Option<(Micros, Tx)>,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct ScreenLine {
    pub statement: Statement,
    /// The reply, or `None` if the connection was lost before it arrived.
    pub answer: Option<Answer>,
}

impl Terminal {
    pub fn start(cx: &mut Context) -> Self {
        cx.set_timer(Timer::Work, STAGGER * u64::from(cx.me.0));
        Terminal::default()
    }

    pub(super) fn on_command(&mut self, command: Command, cx: &mut Context) {
        match command {
            Command::Type(statement) => self.enter(statement, cx),
            Command::Transfer { from, amount } => {
                if self.sent.is_some() {
                    narrate!(cx, story::QUEUED);
                } else if cx.config.keeps == Dataset::Accounts {
                    narrate!(cx, story::TRANSFERS, Datum::Euros(amount).to_string(), from);
                }
                for statement in transfer(from, amount, cx.config.keeps) {
                    self.enter(statement, cx);
                }
            }
        }
    }

    fn enter(&mut self, statement: Statement, cx: &mut Context) {
        self.typed.push_back(match statement {
            Statement::Write(row, value) => Statement::Write(row, cx.config.stored(value)),
            other => other,
        });
        self.send_next(cx);
    }

    fn send_next(&mut self, cx: &mut Context) {
        if self.sent.is_some() {
            return;
        }
        let Some(statement) = self.typed.pop_front() else { return };
        let (f, key, value) = history_entry(statement);
        let operation = cx.begin_operation(f, key, value.as_deref());
        if std::mem::take(&mut self.is_interrupted) && statement != Statement::Begin {
            return self.refuse(statement, operation, cx);
        }
        if self.serial.number == 0 {
            self.serial.session = operation;
        }
        self.serial.number += 1;
        self.sent = Some(SentStatement { statement, operation, waits: None });
        ran!(cx, "send", statement);
        cx.send(DATABASE, Message { serial: self.serial, body: Body::Ask(statement) });
    }

    /// Fails a statement whose transaction is gone. In a new transaction, it could commit half of a transfer.
    fn refuse(&mut self, statement: Statement, operation: u32, cx: &mut Context) {
        cx.end_operation(operation, Outcome::Fail(msg!("aborted").to_owned()));
        narrate!(cx, story::INTERRUPTED, statement);
        self.show(statement, None);
        self.start_over();
        self.send_next(cx);
    }

    pub(super) fn on_answer(&mut self, serial: Serial, answer: Answer, cx: &mut Context) {
        if serial != self.serial {
            return;
        }
        let Some(sent) = &mut self.sent else { return };
        ran!(cx, "on-reply", sent.statement);
        if let Answer::Waits(holder) = answer {
            ran!(cx, "keep-waiting");
            let since = sent.waits.map_or(cx.now, |(since, _)| since);
            sent.waits = Some((since, holder));
            return;
        }
        let SentStatement { statement, operation, .. } = *sent;
        match answer {
            Answer::Begun(tx) => self.tx = Some(tx),
            Answer::Committed(tx) => {
                self.tx = None;
                narrate!(cx, story::TOLD, tx);
            }
            Answer::Aborted(..) => {
                ran!(cx, "drop-rest");
                self.start_over();
            }
            Answer::Nothing => self.tx = None,
            Answer::Value(_) | Answer::Written(_) | Answer::Waits(_) => {}
        }
        cx.end_operation(operation, outcome(answer));
        self.show(statement, Some(answer));
        self.send_next(cx);
    }

    /// Forgets the current transaction and drops its queued statements, up to the next `begin`.
    fn start_over(&mut self) {
        self.tx = None;
        while self.typed.front().is_some_and(|next| *next != Statement::Begin) {
            self.typed.pop_front();
        }
    }

    fn show(&mut self, statement: Statement, answer: Option<Answer>) {
        self.sent = None;
        self.screen.push_back(ScreenLine { statement, answer });
        if self.screen.len() > LINES {
            self.screen.pop_front();
        }
    }

    /// Handles a lost connection, which also ends the transaction. If a commit was pending, the client can't
    /// know its outcome.
    pub(super) fn on_disconnect(&mut self, cx: &mut Context) {
        ran!(cx, "cut-off");
        let is_commit_unsent = self.typed.contains(&Statement::Commit);
        self.start_over();
        if let Some(SentStatement { statement, operation, .. }) = self.sent {
            let mut outcome = Outcome::Unknown;
            if statement == Statement::Begin {
                narrate!(cx, story::UNREACHABLE);
            } else if is_commit_unsent && statement != Statement::Commit {
                outcome = Outcome::Fail(msg!("aborted").to_owned());
                narrate!(cx, story::ABANDONS);
            } else {
                narrate!(cx, story::CUT_OFF, statement);
            }
            cx.end_operation(operation, outcome);
            self.show(statement, None);
        }
        let latest = self.screen.back().and_then(|line| line.answer);
        self.is_interrupted =
            matches!(latest, Some(Answer::Begun(_) | Answer::Value(_) | Answer::Written(_)));
        self.typed.clear();
    }

    /// Starts a random transaction at the configured rate, unless the client is busy.
    pub(super) fn on_work(&mut self, cx: &mut Context) {
        let (_, chance) = wake_schedule(cx.config.rate);
        let first = self.serial.number == 0 && cx.config.rate > 0;
        if (first || cx.random_bool(chance)) && self.tx.is_none() && self.sent.is_none() {
            for statement in program(first, cx) {
                self.enter(statement, cx);
            }
        }
        set_wake_timer(cx.config.rate, Timer::Work, cx);
    }
}

fn transfer(from: Row, amount: i64, dataset: Dataset) -> [Statement; 4] {
    let to = if from == Row::ALICE { Row::BOB } else { Row::ALICE };
    let [give, take] = match dataset {
        Dataset::Accounts => [Statement::Add(from, -amount), Statement::Add(to, amount)],
        Dataset::Doctors => {
            [(from, false), (to, true)].map(|(row, on)| Statement::Write(row, Datum::OnCall(on)))
        }
    };
    [Statement::Begin, give, take, Statement::Commit]
}

/// Generates a random transaction. Most transactions either transfer money between accounts, or count the
/// doctors on call and then update one doctor. A run begins with a single transfer, during which the other
/// clients add up the balances.
fn program(first: bool, cx: &mut Context) -> Vec<Statement> {
    let rows = [Row::ALICE, Row::BOB];
    let one = cx.random(0, 1) as usize;
    let only_reads = if first { cx.me != FIRST_CLIENT } else { cx.random(0, 3) == 0 };
    let dataset = cx.config.keeps;
    let work = match dataset {
        Dataset::Accounts if only_reads => vec![Statement::Sum],
        Dataset::Accounts => {
            let amount = 10 * cx.random(1, 4) as i64;
            vec![Statement::Add(rows[one], -amount), Statement::Add(rows[1 - one], amount)]
        }
        Dataset::Doctors => {
            let on = cx.random(0, 1) == 1;
            vec![Statement::Sum, Statement::Write(rows[one], Datum::OnCall(on))]
        }
    };
    [vec![Statement::Begin], work, vec![Statement::Commit]].concat()
}

/// Converts a statement to the operation history's format: function, row and value.
fn history_entry(statement: Statement) -> (&'static str, &'static str, Option<String>) {
    let number = |value: Datum| Some(value.number().to_string());
    match statement {
        Statement::Begin => ("begin", "", None),
        Statement::Read(row) | Statement::ReadForUpdate(row) => ("read", row.name(), None),
        Statement::Fetch(row) => ("fetch", row.name(), None),
        Statement::Sum => ("sum", "", None),
        Statement::Write(row, value) => ("write", row.name(), number(value)),
        Statement::Add(row, more) => ("add", row.name(), Some(more.to_string())),
        Statement::Commit => ("commit", "", None),
        Statement::Abort => ("abort", "", None),
    }
}

/// Converts a reply to an outcome for the operation history.
fn outcome(answer: Answer) -> Outcome {
    match answer {
        Answer::Value(value) => Outcome::Ok(value.map(|value| value.number().to_string())),
        Answer::Written(value) => Outcome::Ok(Some(value.number().to_string())),
        Answer::Committed(_) => Outcome::Ok(Some(msg!(outcome: "committed").to_owned())),
        Answer::Aborted(_, AbortReason::Requested)
        | Answer::Begun(_)
        | Answer::Nothing
        | Answer::Waits(_) => Outcome::Ok(None),
        Answer::Aborted(..) => Outcome::Fail(msg!("aborted").to_owned()),
    }
}
