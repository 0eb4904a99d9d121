//! A tree of global states, which grows out of the group that shows the current one.

use super::arrows::{arrow, barrier, plate_area};
use crate::stage::geometry::{Point, Rect};
use crate::stage::layout::Layout;
use crate::stage::route::Route;
use crate::stage::shape::{Align, Shapes, ink, tone_or_grey};
use crate::stage::text::Font;
use netsplit_sim::{Branch, Note, StateTree};

/// The greatest width of a state, and its height, in px.
const STATE: (f64, f64) = (124.0, 44.0);
/// The length of an arrow between its words and its state, in px.
const LAST_STRETCH: f64 = 40.0;

pub fn draw(out: &mut Shapes, tree: &StateTree, rect: Rect, layout: &Layout) {
    let Some(root) = layout.groups[usize::from(tree.root)] else { return };
    let is_tall = root.bottom() <= rect.at.y;
    let way = if is_tall { Point::new(0.0, 1.0) } else { Point::new(1.0, 0.0) };
    let width = if is_tall { STATE.0.min(rect.width / 3.0 - 10.0) } else { STATE.0 };
    let start =
        if is_tall { root.exit(root.middle(), way) } else { Point::new(root.right(), rect.middle().y) };
    let place_of = |nth: usize| {
        let share = (nth as f64 + 0.5) / 3.0;
        let middle = if is_tall {
            Point::new(rect.at.x + rect.width * share, rect.bottom() - STATE.1 / 2.0)
        } else {
            Point::new(rect.right() - width / 2.0, rect.at.y + rect.height * share)
        };
        Rect::around(middle, width, STATE.1)
    };
    for (nth, branch) in tree.branches.iter().enumerate() {
        let Some(branch) = branch else { continue };
        let (place, middle) = (place_of(nth), place_of(nth).middle());
        if branch.is_way_back {
            way_back(out, &branch.cause, place_of(1), middle, middle - way * (middle - start).dot(way));
            continue;
        }
        let tip = place.exit(middle, way * -1.0);
        // The arrows fan out first, and then run side by side, so that each has room for its words.
        let length = if is_tall { 36.0 } else { width };
        let bend = tip - way * (LAST_STRETCH + length);
        let half = way * ((bend - start).dot(way) / 2.0);
        let tone = branch.title.tone.filter(|_| branch.is_taken);
        arrow(out, &Route::Curve([start, start + half, bend - half, bend]), tone, false);
        if branch.is_blocked {
            let at = tip - way * (LAST_STRETCH * 0.65);
            arrow(out, &Route::Straight(bend, at), tone, false);
            barrier(out, at, tip, branch.cause.tone);
        } else {
            arrow(out, &Route::Straight(bend, tip), tone, true);
        }
        label(out, &branch.cause, bend + way * (length / 2.0), width - 4.0);
        state(out, branch, place);
    }
}

/// Draws an arrow that leaves the side of the state `from`, turns at `corner` and ends at the root.
fn way_back(out: &mut Shapes, words: &Note, from: Rect, corner: Point, end: Point) {
    let route = Route::Curve([from.exit(from.middle(), corner - from.middle()), corner, corner, end]);
    arrow(out, &route, words.tone, true);
    label(out, words, route.at(0.8), STATE.0 - 40.0);
}

/// Writes on an arrow. The words have no outline, which would make them look like a state.
fn label(out: &mut Shapes, words: &Note, at: Point, width: f64) {
    if !words.text.is_empty() {
        let lines = Font::SmallBold.two_lines(&words.text, width);
        out.rect(plate_area(&lines, at), 0.0, ("gap", ""));
        out.lines(&lines, at, Font::SmallBold, ink(words.tone, ""));
    }
}

fn state(out: &mut Shapes, branch: &Branch, place: Rect) {
    out.rect(
        place,
        8.0,
        (if branch.is_taken { "state-taken" } else { "outlined" }, tone_or_grey(branch.title.tone)),
    );
    let (middle, half) = (place.middle(), Point::new(0.0, if branch.caption.is_empty() { 0.0 } else { 8.5 }));
    let title = Font::Bold.fitted(&branch.title.text, place.width - 4.0);
    out.text(&title, (middle - half, Align::Middle), Font::Bold, ink(branch.title.tone, ""));
    let caption = Font::Small.fitted(&branch.caption, place.width - 4.0);
    out.text(&caption, (middle + half, Align::Middle), Font::Small, ("", ""));
}
