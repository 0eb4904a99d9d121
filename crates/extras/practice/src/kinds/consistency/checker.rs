//! Runs the board's checker on a history, and explains the result using the exercise's operation names.

use super::history::{CLIENTS, Operation};
use crate::Verdict;
use crate::words::list;
use netsplit_checkers::consistency_board::{
    self, Board, BoardOperation, Consistency, Judged, OrderReason, Reason, Spot, Step,
};
use netsplit_text::t;

/// The checker's search limit, which a history of seven operations never reaches.
const LIMIT: u32 = 100_000;
/// The longest chain of reasons that is spelt out in words. Longer chains are easier to follow on the board.
const REASONS_MAX: usize = 5;

/// A history that has been checked against a model.
pub struct Check {
    history: Vec<Operation>,
    board: Board,
    model: Consistency,
    judged: Judged,
}

impl Check {
    pub fn new(history: &[Operation], model: Consistency) -> Self {
        let board =
            Board { clients: CLIENTS.map(Into::into).into(), bars: history.iter().map(bar).collect() };
        let judged = consistency_board::judge(&board, model, LIMIT);
        Check { history: history.to_vec(), board, model, judged }
    }

    pub fn linearizable(history: &[Operation]) -> Self {
        Check::new(history, Consistency::Linearizable)
    }

    pub fn holds(&self) -> bool {
        matches!(self.judged, Judged::Allowed(_))
    }

    /// Returns whether the model forbids the history for reasons that are too long to explain in an exam.
    pub fn is_intricate(&self) -> bool {
        let part = consistency_board::smallest_forbidden_part(&self.board, self.model, LIMIT);
        part.is_some_and(|part| !(1..=REASONS_MAX).contains(&part.reasons.len()))
    }

    /// Explains why the model orders `earlier` before `later` regardless of their results. Returns `None` if
    /// the model imposes no such order.
    pub fn constraint(&self, earlier: usize, later: usize) -> Option<String> {
        let first = &self.board.bars[earlier];
        let second = &self.board.bars[later];
        let why = if first.client == second.client { OrderReason::Own } else { OrderReason::Time };
        let binds = first.is_before(second) && (why == OrderReason::Own || self.model.respects_real_time());
        let spot = |bar| Spot { bar, step: None };
        binds.then(|| self.sentence(&Reason { earlier: spot(earlier), later: spot(later), why }, false))
    }

    /// Returns a verdict that links to this history on the board.
    pub fn verdict(&self, is_right: bool, explanation: String) -> Verdict {
        let link =
            format!("#/board?model={}&bars={}", self.model.id(), consistency_board::write(&self.board));
        Verdict { is_right, explanation, link }
    }

    /// Returns `claim` followed by its evidence: a legal order if the history is allowed, or a contradiction
    /// if it isn't.
    pub fn explain(&self, claim: &str) -> String {
        let evidence = match &self.judged {
            Judged::Allowed(_) if self.model == Consistency::Causal => {
                t!("For each client, some order of the writes respects causality and explains what that \
                    client reads.")
                .to_owned()
            }
            Judged::Allowed(order) => {
                let names: Vec<_> = order.iter().map(|spot| self.history[spot.bar].to_string()).collect();
                t!("The operations can take effect in the order {order}.", order = names.join(", "))
            }
            _ => self.contradiction(),
        };
        format!("{claim} {evidence}")
    }

    fn contradiction(&self) -> String {
        let part = consistency_board::smallest_forbidden_part(&self.board, self.model, LIMIT);
        let (bars, reasons) = part.map_or_default(|part| (part.bars, part.reasons));
        if !(1..=REASONS_MAX).contains(&reasons.len()) {
            let operations = list(bars.iter().map(|bar| self.history[*bar]));
            return t!(
                "The model allows no order of {operations} in which the reads return these values.",
                operations
            );
        }
        let sentences = (1..).zip(&reasons).map(|(nth, reason)| self.sentence(reason, nth == reasons.len()));
        sentences.collect::<Vec<_>>().join(" ")
    }

    fn sentence(&self, reason: &Reason, is_last: bool) -> String {
        let earlier = self.history[reason.earlier.bar];
        // This is the only case in which the later spot can be the initial value rather than an operation.
        if is_last && let OrderReason::Overwritten(read) = reason.why {
            let read = self.history[read.bar];
            return t!(
                "So {read} can't return {value}: {earlier} has already overwritten that value.",
                earlier,
                value = read.value,
                read
            );
        }
        let later = self.history[reason.later.bar];
        match reason.why {
            OrderReason::Own => {
                t!(
                    "{client} issues {earlier} before {later}.",
                    client = CLIENTS[later.client],
                    earlier,
                    later
                )
            }
            OrderReason::Time => t!("{earlier} ends before {later} begins.", earlier, later),
            OrderReason::Read => {
                t!(
                    "{later} returns the value that {earlier} writes, so it comes after {earlier}.",
                    earlier,
                    later
                )
            }
            OrderReason::Missed => {
                t!(
                    "{earlier} returns {value}, so it comes before {later}, which overwrites that value.",
                    earlier,
                    later,
                    value = earlier.value
                )
            }
            OrderReason::Overwritten(read) => t!(
                "{read} comes after {earlier} but returns {value}, so {later} must take effect after \
                 {earlier}.",
                read = self.history[read.bar],
                value = later.value,
                earlier,
                later
            ),
            // The other reasons concern transactions, or values that were never written.
            _ => t!(
                "{later} ends before {earlier} begins, so {later} can't return {value}.",
                earlier,
                later,
                value = later.value
            ),
        }
    }
}

/// Converts an operation to a bar on the board. Keys on the board start unset, so a read of 0 becomes a read
/// of no value.
fn bar(operation: &Operation) -> BoardOperation {
    let key = operation.key.into();
    let value = operation.value.to_string().into();
    let step = if operation.is_write {
        Step::Write(key, value)
    } else {
        Step::Read(key, (operation.value > 0).then_some(value))
    };
    BoardOperation {
        client: operation.client,
        from: operation.start,
        to: Some(operation.end),
        steps: vec![step],
    }
}
