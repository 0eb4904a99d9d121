//! Draws a finger table, with what its node's lookup has found underneath.

use crate::breakpoints::PHONE_MAX;
use crate::stage::card::{CORNER, note};
use crate::stage::layout::Extent;
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::measures::{GAP, HAIR, SMALL_CORNER, SPACE};
use crate::stage::primitives::shape::{Align, Shapes, Style};
use crate::stage::primitives::text::{CONDENSED, Font};
use netsplit_sim::{Finger, FingerTable, Note};
use netsplit_text::t;

/// The height of the title and of each row, in px.
const LINE: f64 = 24.0;
/// The size of the table with its remark, when the fingers are listed downwards and across, in px.
const DOWNWARDS_WIDTH: f64 = 210.0;
const DOWNWARDS_HEIGHT: f64 = 8.0 * LINE + 46.0;
const ACROSS_WIDTH: f64 = 350.0;
const ACROSS_HEIGHT: f64 = 3.0 * LINE + 24.0;
/// The width of the headings when the fingers are listed across, in px.
const HEADINGS: f64 = 80.0;
/// The room that a finger's start needs there.
const NARROW_COLUMN: f64 = 28.0;
/// The padding at the table's sides.
const INSET: f64 = 10.0;

pub fn extent(stage_width: f64) -> Extent {
    let size = if stage_width < PHONE_MAX {
        (ACROSS_WIDTH.min(stage_width - SPACE), ACROSS_HEIGHT)
    } else {
        (DOWNWARDS_WIDTH, DOWNWARDS_HEIGHT)
    };
    Extent::new(size, size)
}

pub fn draw(out: &mut Shapes, table: &FingerTable, room: Rect) {
    let is_across = room.height < DOWNWARDS_HEIGHT - 1.0;
    let (width, height) =
        if is_across { (room.width, ACROSS_HEIGHT) } else { (DOWNWARDS_WIDTH, DOWNWARDS_HEIGHT) };
    let whole = Rect::around(room.middle(), width, height);
    let sheet = Rect { height: if is_across { 3.0 } else { 8.0 } * LINE + GAP, ..whole };
    out.rect(sheet, CORNER, (Kind::FingerTable, "tone-cand"));
    let title = Font::Bold.fitted(&table.title, width - 2.0 * INSET);
    out.text(
        &title,
        sheet.at + Point::new(INSET, LINE / 2.0 + HAIR),
        Align::Start,
        Font::Bold,
        ("toned", "tone-cand"),
    );
    let inside =
        Rect::new(sheet.at.x + INSET, sheet.at.y + LINE, width - 2.0 * INSET, sheet.height - LINE - GAP);
    if is_across {
        across(out, table, inside);
    } else {
        downwards(out, table, inside);
    }
    let below = Rect::new(whole.at.x, sheet.bottom() + GAP, width, whole.bottom() - sheet.bottom() - GAP);
    note(out, &Note { has_two_lines: !is_across, ..table.remark.clone() }, below, true, 0.0);
}

fn fitted_node(table: &FingerTable, node: &str, room: f64) -> String {
    Font::Bold.fitted_name(
        node,
        &mut table.fingers.iter().map(|finger| finger.node.as_str()),
        room / CONDENSED,
    )
}

fn downwards(out: &mut Shapes, table: &FingerTable, rect: Rect) {
    let row = |nth: usize| Rect::new(rect.at.x, rect.at.y + LINE * nth as f64, rect.width, LINE);
    let left = |row: Rect| Point::new(row.at.x, row.middle().y);
    let right = |row: Rect| Point::new(row.right(), row.middle().y);
    out.text(t!(finger: "start"), left(row(0)), Align::Start, Font::Small, ("muted", ""));
    out.text(t!("successor"), right(row(0)), Align::End, Font::Small, ("muted", ""));
    for (nth, finger) in table.fingers.iter().enumerate() {
        let row = row(nth + 1);
        out.rect(row.widened(INSET / 2.0), SMALL_CORNER, ground(table, nth));
        let start = format!("{} {}", finger.sum, finger.start);
        out.text(&start, left(row), Align::Start, Font::Body, ("", ""));
        let room = row.width - Font::Body.width(&start) - HAIR;
        out.text_within(
            &fitted_node(table, &finger.node, room),
            room,
            right(row),
            Align::End,
            Font::Bold,
            ("", ""),
        );
    }
}

fn across(out: &mut Shapes, table: &FingerTable, rect: Rect) {
    let at = |x: f64, row: f64| Point::new(x, rect.at.y + LINE * (row + 0.5));
    out.text(t!(finger: "start"), at(rect.at.x, 0.0), Align::Start, Font::Small, ("muted", ""));
    out.text(t!("successor"), at(rect.at.x, 1.0), Align::Start, Font::Small, ("muted", ""));
    let room = rect.width - HEADINGS;
    let step = room / f64::from(FingerTable::ROWS);
    // Neighbouring fingers often lead to one node. A long name is written once, and its columns are as wide as it needs.
    let is_tight = table.fingers.iter().any(|finger| Font::Bold.width(&finger.node) > step);
    let runs = || table.fingers.chunk_by(|one, next| is_tight && one.node == next.node);
    let need = |run: &[Finger]| (Font::Bold.width(&run[0].node) + GAP).max(NARROW_COLUMN * run.len() as f64);
    let total: f64 = runs().map(need).sum();
    let mut left = rect.at.x + HEADINGS;
    let mut nth = 0;
    for run in runs() {
        let width = if is_tight { room * need(run) / total } else { step };
        let step = width / run.len() as f64;
        for (place, finger) in run.iter().enumerate() {
            let column = Rect::new(left + step * place as f64, rect.at.y, step, rect.height);
            out.rect(column, SMALL_CORNER, ground(table, nth));
            out.text_within(
                &finger.start,
                step,
                at(column.middle().x, 0.0),
                Align::Middle,
                Font::Body,
                ("", ""),
            );
            nth += 1;
        }
        let room = if is_tight { width - GAP } else { width };
        let node = fitted_node(table, &run[0].node, room);
        out.text_within(&node, room, at(left + width / 2.0, 1.0), Align::Middle, Font::Bold, ("", ""));
        if run.len() > 1 {
            out.line(at(left + GAP, 0.5), at(left + width - GAP, 0.5), ("rule", ""));
        }
        left += width;
    }
}

fn ground(table: &FingerTable, finger: usize) -> Style<Kind> {
    if table.chosen == Some(finger) {
        (Kind::FollowedFinger, "tone-cand")
    } else {
        (Kind::Ornament("blank"), "")
    }
}
