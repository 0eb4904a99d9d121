//! The last levels of a tree of global states. The path that the run has taken stands out.

use super::arrows::{arrow, pill, pill_area};
use crate::numbers::within;
use crate::stage::geometry::{Point, Rect};
use crate::stage::route::Route;
use crate::stage::shape::{Align, Shapes, ink, tone_or_grey};
use crate::stage::text::Font;
use netsplit_sim::{TreeLevel, TreeState};

/// The greatest width of a state, and its height, in px.
const STATE: (f64, f64) = (116.0, 40.0);
/// The number of levels that are shown.
const LEVELS: usize = 2;

pub fn draw(out: &mut Shapes, levels: &[TreeLevel], rect: Rect) {
    let (step, column) = ((rect.height - STATE.1) / (LEVELS - 1) as f64, rect.width / 3.0);
    let mut parent: Option<Rect> = None;
    for (depth, level) in levels[levels.len().saturating_sub(LEVELS)..].iter().enumerate() {
        let y = rect.at.y + STATE.1 / 2.0 + step * depth as f64;
        let place = |nth: usize| {
            let middle = Point::new(rect.at.x + column * (nth as f64 + 0.5), y);
            Rect::around(middle, within(column - 10.0, 0.0, STATE.0), STATE.1)
        };
        let mut cause = None;
        for (nth, state) in level.states.iter().enumerate() {
            let is_taken = level.taken == Some(nth);
            // The other states of the first level would have no parent.
            let Some(state) = state.as_ref().filter(|_| is_taken || parent.is_some()) else { continue };
            if let Some(parent) = parent {
                let (from, to) = (parent.middle(), place(nth).middle());
                let (aside, half) = (within(to.x - from.x, -1.0, 1.0) * parent.width * 0.45, STATE.1 / 2.0);
                let edge = Route::Straight(from + Point::new(aside, half), to - Point::new(0.0, half + 1.0));
                arrow(out, &edge, state.title.tone.filter(|_| is_taken), true);
                if is_taken && !level.cause.is_empty() {
                    cause = Some((pill_area(&level.cause, edge.at(0.55)), state.title.tone));
                }
            }
            boxed(out, state, place(nth), is_taken);
        }
        if let Some((area, tone)) = cause {
            pill(out, &level.cause, area, tone);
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
    let (middle, room) = (place.middle(), place.width - 4.0);
    let half = Point::new(0.0, if state.caption.is_empty() { 0.0 } else { 8.5 });
    let (title, caption) =
        (Font::Bold.fitted(&state.title.text, room), Font::Small.fitted(&state.caption, room));
    out.text(&title, (middle - half, Align::Middle), Font::Bold, ink(state.title.tone, ""));
    if !caption.is_empty() {
        out.text(&caption, (middle + half, Align::Middle), Font::Small, ("muted", ""));
    }
}
