//! Checks a board against a consistency model.

use super::edges::EDGES;
use super::facts::{Contradiction, Facts, Reason};
use super::model::{Consistency, Rules, alone};
use super::{Board, Spot};
use crate::sessions::Guarantee;
use netsplit_sim::PropertyStatus;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Judged {
    /// The model allows the history, and this order explains every read. For models that only order writes,
    /// the order contains just the writes.
    Allowed(Vec<Spot>),
    /// The model forbids the history because these constraints contradict each other. Each constraint comes
    /// after the ones it depends on. The list is empty if an exhaustive search was needed, since there is
    /// then no short explanation.
    Forbidden(Vec<Reason>),
    /// The checker could not decide.
    Unknown(UnknownReason),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnknownReason {
    /// The guarantee can't be judged, because it is checked together with the given companion guarantee,
    /// which is already violated.
    Company(Guarantee),
    /// The search exceeded its limit.
    Limit,
}

/// Returns each model's verdict on a board, in the order of [`Consistency::ALL`]. A model isn't checked if a
/// stronger one already allows the board.
pub fn judge_all(board: &Board, limit: u32) -> [PropertyStatus; Consistency::ALL.len()] {
    let mut all = [PropertyStatus::Unknown; Consistency::ALL.len()];
    for (place, model) in Consistency::ALL.into_iter().enumerate() {
        let mut stronger = EDGES.iter().filter(|edge| edge.weaker == model).map(|edge| edge.stronger.place());
        all[place] = if stronger.any(|place| all[place] == PropertyStatus::Holds) {
            PropertyStatus::Holds
        } else {
            judge(board, model, limit).standing()
        };
    }
    all
}

impl Judged {
    /// Returns the verdict without its details.
    pub fn standing(&self) -> PropertyStatus {
        match self {
            Judged::Allowed(_) => PropertyStatus::Holds,
            Judged::Forbidden(_) => PropertyStatus::Violated,
            Judged::Unknown(_) => PropertyStatus::Unknown,
        }
    }
}

/// Checks a board against a model. Each guess costs one unit per bar, and the search gives up once the total
/// exceeds `limit`.
pub fn judge(board: &Board, model: Consistency, limit: u32) -> Judged {
    let Consistency::Session(guarantee) = model else { return search(board, model.rules(), limit) };
    // Under any guarantee, a value can't be read before it is written.
    let eventual = search(board, Consistency::Eventual.rules(), limit);
    if !matches!(eventual, Judged::Allowed(_)) {
        return eventual;
    }
    if let Some(company) = guarantee.company() {
        match search(board, alone(company), limit) {
            Judged::Forbidden(_) if !can_break(board, guarantee) => return eventual,
            Judged::Forbidden(_) => return Judged::Unknown(UnknownReason::Company(company)),
            Judged::Unknown(reason) => return Judged::Unknown(reason),
            Judged::Allowed(_) => {}
        }
    }
    search(board, model.rules(), limit)
}

/// Returns whether some client has two steps that the guarantee constrains. A read that found nothing places
/// no constraint on later steps.
fn can_break(board: &Board, guarantee: Guarantee) -> bool {
    board.bars.iter().any(|bar| {
        let later = board.bars.iter().filter(|later| later.client == bar.client && bar.is_before(later));
        bar.steps.iter().enumerate().filter(|(_, step)| step.value().is_some()).any(|(place, step)| {
            let mut after = bar.steps[place + 1..].iter().chain(later.clone().flat_map(|later| &later.steps));
            after.any(|next| guarantee.ties(step.writes(), next.writes()))
        })
    })
}

fn search(board: &Board, rules: Rules, limit: u32) -> Judged {
    let mut facts = match Facts::new(board, rules) {
        Ok(facts) => facts,
        Err(reason) => return Judged::Forbidden(vec![reason]),
    };
    // The backtracking stack: each guess, with the facts that were known before it.
    let mut guesses = Vec::new();
    let mut cost = 0;
    let mut outcome: Result<(), Contradiction> = Ok(());
    loop {
        if let Err(cycle) = outcome.and_then(|()| facts.infer()) {
            let Some((before, open)) = guesses.pop() else { return Judged::Forbidden(facts.reasons(cycle)) };
            facts = before;
            outcome = facts.attempt(open, false);
            continue;
        }
        if let Some(line) = facts.line() {
            return Judged::Allowed(line);
        }
        let open = facts.open().expect("where every write has its place, going ahead finds an order");
        cost += board.bars.len() as u32;
        if cost > limit {
            return Judged::Unknown(UnknownReason::Limit);
        }
        guesses.push((facts.clone(), open));
        outcome = facts.attempt(open, true);
    }
}
