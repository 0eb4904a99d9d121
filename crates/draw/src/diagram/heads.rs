//! Draws the heads of the lanes, each with its node's name and present role.

use super::Lane;
use super::columns::Columns;
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::icons;
use crate::stage::primitives::measures::{GAP, HAIR, PADDING};
use crate::stage::primitives::shape::{Align, Shapes, card_tone};
use crate::stage::primitives::text::{CONDENSED, Font};
use netsplit_sim::Health;

pub const HEADS_HEIGHT: f64 = 42.0;
/// The room for an icon, and the least width of a head that has one, in px.
const ICON: f64 = 19.0;
const WITH_ICON_MIN: f64 = 64.0;

/// Returns the head of each lane.
pub fn heads(lanes: &[Lane], columns: Columns) -> Vec<Shapes> {
    let room = columns.spacing - GAP - 2.0 * HAIR;
    let fits = |lane: &Lane| ICON + Font::Bold.width(&lane.title) + PADDING <= room;
    let has_icons = room >= WITH_ICON_MIN && lanes.iter().all(fits);
    let head = |(nth, lane): (usize, &Lane)| {
        let icon = if lane.health == Health::Crashed {
            Some((icons::CROSS, false))
        } else {
            icons::outline(lane.icon)
        };
        let icon = icon.filter(|_| has_icons);
        let icon_width = icon.map_or(0.0, |_| ICON);
        let name = name(lane, lanes, room);
        let name_width = (Font::Bold.widest(&name) + icon_width).min(room);
        // A name that needs both lines leaves the role to the colour.
        let role = Some(lane.role).filter(|it| name.len() == 1 && Font::Small.width(it) * CONDENSED <= room);
        let role = role.unwrap_or_default();
        let width = (name_width.max(Font::Small.width(role)) + 2.0 * PADDING).min(room + 2.0 * HAIR);
        let area = Rect::new(columns.x(nth) - width / 2.0, GAP, width, HEADS_HEIGHT - GAP - 1.0);
        let middle = area.middle();
        let rise = if role.is_empty() { 0.0 } else { Font::Small.height() / 2.0 };

        let mut shapes = Shapes::default();
        shapes.rect(area, PADDING, ("plate", ""));
        if let Some((data, is_filled)) = icon {
            let at = Point::new(middle.x - name_width / 2.0 + PADDING - 1.0, middle.y - rise);
            shapes.icon(data, at, 0.85, (if is_filled { "sign" } else { "sign stroked" }, ""));
        }
        shapes.lines_within(&name, room, middle + Point::new(icon_width / 2.0, -rise), Font::Bold, ("", ""));
        shapes.text_within(
            role,
            room,
            middle + Point::new(0.0, rise),
            Align::Middle,
            Font::Small,
            ("toned", ""),
        );
        let mut out = Shapes::default();
        out.group(vec![("class", card_tone(lane.tone, lane.health).to_owned())], shapes);
        out
    };
    lanes.iter().enumerate().map(head).collect()
}

/// Returns a node's name in one or two lines that fit `room` once they are condensed, and that differ from the others'.
fn name(lane: &Lane, lanes: &[Lane], room: f64) -> Vec<String> {
    let font = Font::Bold;
    let lines = font.two_condensed_lines(&lane.title, room);
    if font.width(&lane.title) * CONDENSED > room
        && crate::stage::primitives::text::is_whole(&lines, &lane.title)
    {
        return lines;
    }
    vec![font.fitted_name(&lane.title, &mut lanes.iter().map(|it| it.title.as_str()), room / CONDENSED)]
}
