//! Shrinks a forbidden board to a minimal counterexample.

use super::facts::{OrderReason, Reason};
use super::judge::{Judged, judge};
use super::model::Consistency;
use super::{Board, Spot, Step};
use netsplit_sim::SortedSet;

/// A minimal set of bars that a model forbids. If any one bar is removed, the model allows the rest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ForbiddenPart {
    /// The indices of the bars, in ascending order.
    pub bars: Vec<usize>,
    /// The constraints that contradict each other; see [`Judged::Forbidden`].
    pub reasons: Vec<Reason>,
}

/// Finds a minimal forbidden part by removing bars for as long as the rest stays forbidden. Returns `None` if
/// the model allows the board or the verdict is unknown.
pub fn smallest_forbidden_part(board: &Board, model: Consistency, limit: u32) -> Option<ForbiddenPart> {
    let forbidden = |bars: &[usize]| match judge(&board.only(bars), model, limit) {
        Judged::Forbidden(reasons) => Some(reasons),
        _ => None,
    };
    let mut part: Vec<usize> = (0..board.bars.len()).collect();
    let mut reasons = forbidden(&part)?;
    let mentioned = mentioned(&reasons);
    if let Some(found) = forbidden(&mentioned) {
        part = mentioned;
        reasons = found;
    }
    let mut chunk = part.len() / 2;
    while chunk > 0 {
        let mut from = 0;
        while from < part.len() {
            let until = (from + chunk).min(part.len());
            let left = without(board, &part, &part[from..until]);
            match forbidden(&left) {
                Some(found) => (part, reasons) = (left, found),
                None => from = until,
            }
        }
        chunk /= 2;
    }
    let place =
        |spot: Spot| if spot == Spot::BEGINNING { spot } else { Spot { bar: part[spot.bar], ..spot } };
    for reason in &mut reasons {
        reason.earlier = place(reason.earlier);
        reason.later = place(reason.later);
        if let OrderReason::Overwritten(reader) = &mut reason.why {
            *reader = place(*reader);
        }
    }
    Some(ForbiddenPart { bars: part, reasons })
}

/// Returns the indices of the bars that `reasons` refer to.
fn mentioned(reasons: &[Reason]) -> Vec<usize> {
    let spots =
        reasons.iter().flat_map(|reason| [Some(reason.earlier), Some(reason.later), reason.why.reader()]);
    let bars: SortedSet<usize> =
        spots.flatten().filter(|spot| *spot != Spot::BEGINNING).map(|spot| spot.bar).collect();
    bars.into_iter().map(|(bar, ())| bar).collect()
}

/// Returns `part` without the bars in `gone`, and without any bars whose reads can no longer be explained as
/// a result.
fn without(board: &Board, part: &[usize], gone: &[usize]) -> Vec<usize> {
    let mut left: Vec<usize> = part.iter().copied().filter(|bar| !gone.contains(bar)).collect();
    loop {
        let written = |key, value| {
            let mut steps = left.iter().flat_map(|bar| &board.bars[*bar].steps);
            steps.any(|step| matches!(step, Step::Write(k, v) if (k, v) == (key, value)))
        };
        let explained = |bar: &usize| {
            let steps = &board.bars[*bar].steps;
            steps.iter().all(|step| match step {
                Step::Read(key, Some(value)) => written(key, value),
                _ => true,
            })
        };
        let kept: Vec<usize> = left.iter().copied().filter(explained).collect();
        if kept.len() == left.len() {
            return kept;
        }
        left = kept;
    }
}
