//! The last levels of a tree of global states. The path that the run has taken stands out.

use super::arrows::arrow;
use crate::numbers::within;
use crate::stage::geometry::{Point, Rect};
use crate::stage::route::Route;
use crate::stage::shape::{Align, Shapes, hue, ink, tone_or_grey};
use crate::stage::text::Font;
use netsplit_sim::{TreeLevel, TreeState};

/// The height of a state, and the least distance between levels, in px.
const HEIGHTS: (f64, f64) = (44.0, 61.0);
/// The distance between levels below which a fourth level is left out, in px.
const ROOMY: f64 = 78.0;
/// The room for the names of the levels, in px.
const NAMES: f64 = 58.0;

pub fn draw(out: &mut Shapes, levels: &[TreeLevel], rect: Rect) {
    let count: usize = if rect.height - HEIGHTS.0 >= 3.0 * ROOMY { 4 } else { 3 };
    let step = ((rect.height - HEIGHTS.0) / (count - 1) as f64).max(HEIGHTS.1);
    let column = (rect.width - NAMES) / 3.0;
    let mut parent: Option<Rect> = None;
    for (depth, level) in levels[levels.len().saturating_sub(count)..].iter().enumerate() {
        let y = rect.at.y + HEIGHTS.0 / 2.0 + step * depth as f64;
        let place = |nth: usize| {
            let middle = Point::new(rect.at.x + NAMES + column * (nth as f64 + 0.5), y);
            Rect::around(middle, within(column - 6.0, 0.0, 100.0), HEIGHTS.0)
        };
        out.text(&level.name, (Point::new(rect.at.x, y), Align::Start), Font::Small, ("muted", ""));
        for (nth, state) in level.states.iter().enumerate() {
            let is_taken = level.taken == Some(nth);
            // The other states of the first level would have no parent.
            let Some(state) = state.as_ref().filter(|_| is_taken || parent.is_some()) else { continue };
            if let Some(parent) = parent {
                let (from, to) = (parent.middle(), place(nth).middle());
                let (aside, half) = ((to.x - from.x) * 0.2, HEIGHTS.0 / 2.0);
                let edge =
                    Route::Straight(from + Point::new(aside, half), to - Point::new(aside, half + 1.0));
                arrow(out, &edge, state.title.tone.filter(|_| is_taken), true);
            }
            boxed(out, state, place(nth), is_taken);
        }
        parent = level.taken.map(place);
    }
}

fn boxed(out: &mut Shapes, state: &TreeState, place: Rect, is_taken: bool) {
    out.rect(
        place,
        8.0,
        if is_taken { ("outlined", tone_or_grey(state.title.tone)) } else { ("state-not-taken", "") },
    );
    let title = Font::SmallBold.fitted(&state.title.text, place.width - 4.0);
    let (middle, count) = (place.middle(), state.cells.len() as f64);
    out.text(
        &title,
        (middle - Point::new(0.0, 11.0), Align::Middle),
        Font::SmallBold,
        ink(state.title.tone, ""),
    );
    let width = ((place.width - 6.0) / count).min(21.0);
    for (nth, cell) in state.cells.iter().enumerate() {
        let at = middle + Point::new(width * (nth as f64 + 0.5 - count / 2.0), 8.5);
        out.rect(Rect::around(at, width - 2.0, 18.0), 4.0, ("cell", cell.hue.map_or("unowned", hue)));
        out.text(&cell.text, (at, Align::Middle), Font::SmallBold, ("", ""));
    }
}
