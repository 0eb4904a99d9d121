//! A tree of global states, which grows out of the group that shows the current one.

use super::arrows::{arrow, barrier, plate_area};
use crate::stage::layout::Layout;
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::measures::{GAP, HAIR, PADDING};
use crate::stage::primitives::shape::{Align, Shapes, ink, tone_or_grey};
use crate::stage::primitives::text::Font;
use crate::stage::route::Route;
use netsplit_sim::{Branch, Note, StateTree};
use netsplit_text::t;

/// The greatest width of a state, and its height, in px.
const STATE_WIDTH_MAX: f64 = 124.0;
const STATE_HEIGHT: f64 = 44.0;
/// The length of an arrow between its words and its state, in px.
const LAST_STRETCH: f64 = 40.0;
/// The number of branches that the tree has room for.
const BRANCHES: f64 = 3.0;
/// The size of the root in a tall tree.
const ROOT_WIDTH: f64 = 64.0;
const ROOT_HEIGHT: f64 = 24.0;

pub fn draw(out: &mut Shapes, tree: &StateTree, rect: Rect, layout: &Layout) {
    let Some(&(_, root)) = layout.groups.iter().find(|(group, _)| *group == tree.root) else { return };
    let is_tall = root.bottom() <= rect.at.y;
    let way = if is_tall { Point::new(0.0, 1.0) } else { Point::new(1.0, 0.0) };
    let width =
        if is_tall { STATE_WIDTH_MAX.min(rect.width / BRANCHES - PADDING - HAIR) } else { STATE_WIDTH_MAX };
    // Below the cards, an arrow at the group's edge would look like a message, so the tree has a root of its own.
    let own_root = is_tall.then(|| {
        Rect::around(
            Point::new(rect.middle().x, rect.at.y + ROOT_HEIGHT / 2.0 + HAIR),
            ROOT_WIDTH,
            ROOT_HEIGHT,
        )
    });
    if let Some(place) = own_root {
        state(out, &Branch { title: Note::new(t!("now")), ..Branch::default() }, place);
    }
    let start = own_root.map_or(Point::new(root.right(), rect.middle().y), |own| own.exit(own.middle(), way));
    let place_of = |nth: usize| {
        let share = (nth as f64 + 0.5) / BRANCHES;
        let middle = if is_tall {
            Point::new(rect.at.x + rect.width * share, rect.bottom() - STATE_HEIGHT / 2.0)
        } else {
            Point::new(rect.right() - width / 2.0, rect.at.y + rect.height * share)
        };
        Rect::around(middle, width, STATE_HEIGHT)
    };
    for (nth, branch) in tree.branches.iter().enumerate() {
        let Some(branch) = branch else { continue };
        let place = place_of(nth);
        let middle = place_of(nth).middle();
        if branch.is_way_back {
            let from = place_of(1).exit(place_of(1).middle(), middle - place_of(1).middle());
            let level = own_root.map_or(start, |own| own.middle());
            let turn = middle - way * (middle - level).dot(way);
            let (route, share) = match own_root {
                Some(own) => (Route::Curve([from, middle, turn, own.exit(level, turn - level)]), 0.5),
                None => (Route::Curve([from, middle, middle, turn]), 0.8),
            };
            arrow(out, &route, branch.cause.tone, true);
            label(out, &branch.cause, route.at(share), STATE_WIDTH_MAX - LAST_STRETCH);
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
        label(out, &branch.cause, bend + way * (length / 2.0), width - GAP);
        state(out, branch, place);
    }
}

/// Writes on an arrow. The words have no outline, which would make them look like a state.
fn label(out: &mut Shapes, words: &Note, at: Point, width: f64) {
    if !words.text.is_empty() {
        let lines = Font::Small.two_lines(&words.text, width);
        out.rect(plate_area(&lines, at), 0.0, (Kind::Ornament("gap"), ""));
        out.lines(&lines, at, Font::Small, ink(words.tone, ""));
    }
}

fn state(out: &mut Shapes, branch: &Branch, place: Rect) {
    out.rect(place, PADDING, (Kind::State { is_taken: branch.is_taken }, tone_or_grey(branch.title.tone)));
    let middle = place.middle();
    let half = Point::new(0.0, if branch.caption.is_empty() { 0.0 } else { PADDING });
    let title = Font::Bold.fitted(&branch.title.text, place.width - GAP);
    out.text(&title, middle - half, Align::Middle, Font::Bold, ink(branch.title.tone, ""));
    let caption = Font::Small.fitted(&branch.caption, place.width - GAP);
    out.text(&caption, middle + half, Align::Middle, Font::Small, ("", ""));
}
