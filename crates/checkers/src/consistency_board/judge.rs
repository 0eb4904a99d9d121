//! What a model says to a board.

use super::edges::EDGES;
use super::facts::{Contradiction, Facts, Reason};
use super::model::{Consistency, Rules, alone};
use super::{Board, Spot};
use crate::sessions::Guarantee;
use netsplit_sim::PropertyStatus;

/// What a model says to a board.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Judged {
    /// It can have happened: in this order everything explains everything. Of models that want one order of writes only, those.
    Allowed(Vec<Spot>),
    /// It cannot: these contradict each other, each with what it needs before it. Empty if there is no order whichever way one tries, which has no short
    /// reason.
    Forbidden(Vec<Reason>),
    /// It cannot be told.
    Unknown(UnknownReason),
}

/// Why something cannot be told.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnknownReason {
    /// The guarantee in whose company it is judged is broken already.
    Company(Guarantee),
    /// There are too many ways to try.
    Limit,
}

/// How every model stands to a board, in the order of [`Consistency::ALL`]. What a stronger one allows is not judged again.
pub fn judge_all(board: &Board, limit: u32) -> [PropertyStatus; Consistency::ALL.len()] {
    let mut all = [PropertyStatus::Unknown; Consistency::ALL.len()];
    for (place, model) in Consistency::ALL.into_iter().enumerate() {
        let stronger = EDGES.iter().filter(|edge| edge.weaker == model).map(|edge| edge.stronger.place());
        all[place] = if stronger.into_iter().any(|place| all[place] == PropertyStatus::Holds) {
            PropertyStatus::Holds
        } else {
            judge(board, model, limit).standing()
        };
    }
    all
}

impl Judged {
    /// In a word.
    pub fn standing(&self) -> PropertyStatus {
        match self {
            Judged::Allowed(_) => PropertyStatus::Holds,
            Judged::Forbidden(_) => PropertyStatus::Violated,
            Judged::Unknown(_) => PropertyStatus::Unknown,
        }
    }
}

/// Asks a model about a board; it is given up after so many bars have been looked at for something that had to be tried.
pub fn judge(board: &Board, model: Consistency, limit: u32) -> Judged {
    let Consistency::Session(guarantee) = model else { return by(board, model.rules(), limit) };
    // Whatever copies promise, nothing is seen before it is there.
    let there = by(board, Consistency::Eventual.rules(), limit);
    if !matches!(there, Judged::Allowed(_)) {
        return there;
    }
    if let Some(company) = guarantee.company() {
        match by(board, alone(company), limit) {
            Judged::Forbidden(_) if !can_break(board, guarantee) => return there,
            Judged::Forbidden(_) => return Judged::Unknown(UnknownReason::Company(company)),
            Judged::Unknown(doubt) => return Judged::Unknown(doubt),
            Judged::Allowed(_) => {}
        }
    }
    by(board, model.rules(), limit)
}

/// Whether some client has two steps that the guarantee ties. A read that found nothing restricts nothing after it.
fn can_break(board: &Board, guarantee: Guarantee) -> bool {
    board.bars.iter().any(|bar| {
        let later = board.bars.iter().filter(|later| later.client == bar.client && bar.is_before(later));
        bar.steps.iter().enumerate().filter(|(_, step)| step.value().is_some()).any(|(place, step)| {
            let mut after = bar.steps[place + 1..].iter().chain(later.clone().flat_map(|later| &later.steps));
            after.any(|next| guarantee.ties(step.writes(), next.writes()))
        })
    })
}

fn by(board: &Board, rules: Rules, limit: u32) -> Judged {
    let mut now = match Facts::new(board, rules) {
        Ok(facts) => facts,
        Err(reason) => return Judged::Forbidden(vec![reason]),
    };
    // What was tried one way, with all that was known then.
    let (mut tried, mut count) = (Vec::new(), 0);
    let mut outcome: Result<(), Contradiction> = Ok(());
    loop {
        if let Err(circle) = outcome.and_then(|()| now.infer()) {
            let Some((before, open)) = tried.pop() else { return Judged::Forbidden(now.reasons(circle)) };
            now = before;
            outcome = now.attempt(open, false);
            continue;
        }
        if let Some(line) = now.line() {
            return Judged::Allowed(line);
        }
        let open = now.open().expect("where every write has its place, going ahead finds an order");
        count += board.bars.len() as u32;
        if count > limit {
            return Judged::Unknown(UnknownReason::Limit);
        }
        tried.push((now.clone(), open));
        outcome = now.attempt(open, true);
    }
}
