//! Draws what a message carries: cells or a vector clock.

use super::labels::{Label, Position};
use super::room::Placer;
use super::words::{MUTED, TONED};
use super::{COMPARED_MAX, Wanted};
use crate::stage::card::{CELL_HEIGHT, cell, cell_width, clock_cells, clock_width};
use crate::stage::primitives::geometry::Rect;
use crate::stage::primitives::shape::{Shapes, tone_class};
use crate::stage::route::APPROACH;
use netsplit_sim::Cell;

const CELLS_MAX: usize = 3;
/// The height of a cell with two lines, in px.
const TALL_CELL: f64 = 36.0;
/// The distance between two cells, in px.
const CELL_GAP: f64 = 3.0;

impl<'a> Placer<'a> {
    /// Shows a message's cells, and beside them the first one's note. Without a note, cells that go from log to log
    /// or have no room show the kind of their message.
    pub(super) fn cargo(&mut self, wanted: &'a Wanted, mark: Rect, carried: &[Cell]) {
        let kind = wanted.flight.face.kind;
        let is_first =
            self.has_turn(wanted, 1, &|label| label.is_beside && label.wanted.flight.face.kind == kind);
        // Cells cross the cards at either end too quickly to be read, so they appear once they are out.
        let progress = wanted.flight.progress;
        let (has_turn, has_words) = match wanted.slot {
            Some(_) if wanted.is_chosen || wanted.flight.held => (true, is_first),
            Some(_) => (progress > APPROACH, is_first && progress < 1.0 - APPROACH),
            None => (self.has_copys_turn(wanted), is_first),
        };
        if !has_turn && wanted.slot.is_none() && !self.keeps_any(wanted) {
            return;
        }
        // A short way between a phone's cards has no room for two lines.
        let way = wanted.flight.route.at(1.0) - wanted.flight.route.at(0.0);
        let is_cramped = self.is_narrow() && wanted.slot.is_none() && way.y.abs() < 2.0 * TALL_CELL;
        let as_shown = |one: &Cell| {
            let mut one = one.clone();
            if wanted.has_only_terms && one.index.is_some() && !one.above.is_empty() {
                one.text = std::mem::take(&mut one.above);
            }
            if is_cramped && !one.above.is_empty() && !one.has_vector_clock {
                one.text = format!("{} · {}", std::mem::take(&mut one.above), one.text);
            }
            one
        };
        let first_few: Vec<Cell> = carried.iter().take(CELLS_MAX).map(as_shown).collect();
        let cells = self.cells(wanted, &first_few);
        let has_room = cells.is_some();
        let shown = cells.and_then(|label| self.add(label, has_turn));
        let (text, style) = match &carried[0].note {
            _ if wanted.is_minor() && !wanted.is_chosen => return,
            Some(note) => (&note.text[..], note.tone.map_or(TONED, |tone| ("toned halo", tone_class(tone)))),
            None if wanted.is_chosen || wanted.slot.is_some() || !has_room => (kind.text(), MUTED),
            None => return,
        };
        self.beside(wanted, shown.unwrap_or(mark), text, style, has_words && (shown.is_some() || !has_room));
    }

    /// Shows a clock if there is room, and then returns its place.
    pub(super) fn clock(&mut self, wanted: &'a Wanted, entries: &[u32]) -> Option<Rect> {
        let has_turn = wanted.is_chosen || self.has_vacancy(COMPARED_MAX, &|label| !label.is_beside);
        if !has_turn && !self.keeps(wanted, false) {
            return None;
        }
        let position = self.on_route(wanted, (clock_width(entries) + 4.0, 25.0))?;
        let place = position.place;
        let mut shapes = Shapes::default();
        shapes.rect(place, 6.0, ("outlined", ""));
        clock_cells(&mut shapes, &[], entries, &[], Rect::around(place.middle(), place.width - 4.0, 22.0));
        if wanted.clock.is_some() {
            let cells = std::mem::take(&mut shapes);
            shapes.group(vec![("data-carried-clock", String::new())], cells);
        }
        self.add(Label { wanted, position, shapes, is_beside: false }, has_turn)
    }

    fn cells(&self, wanted: &'a Wanted, shown: &[Cell]) -> Option<Label<'a>> {
        let own_height = if shown[0].above.is_empty() { CELL_HEIGHT } else { TALL_CELL };
        let size = |one: &Cell| match wanted.slot {
            // Between the cards of a phone there is little room, so a cell leaves out its upper line.
            Some((width, _)) if self.is_narrow() => (width, CELL_HEIGHT),
            slot => slot.unwrap_or((cell_width(one), own_height)),
        };
        let width = shown.iter().map(|one| size(one).0 + CELL_GAP).sum::<f64>() - CELL_GAP;
        let (first, height) = size(&shown[0]);
        let exact = Rect { width, ..Rect::around(wanted.flight.message_dot.at, first, height) };
        let position = match wanted.slot {
            Some(_) if !wanted.is_waiting => self.landing(exact, wanted)?.into(),
            _ => self.on_route(wanted, (width, height))?,
        };
        let Position { place, .. } = position;
        let mut x = place.at.x;
        let mut tiles = Shapes::default();
        let mut shapes = Shapes::default();
        for one in shown {
            if !one.text.is_empty() {
                cell(&mut tiles, one, Rect::new(x, place.at.y, size(one).0, height), true);
            }
            x += size(one).0 + CELL_GAP;
        }
        if tiles.0.is_empty() {
            return None;
        }
        shapes.group(vec![("class", "carried".to_owned())], tiles);
        Some(Label { wanted, position, shapes, is_beside: false })
    }

    /// Returns the place of cells that travel from log to log. Moving cells keep to their `exact` place, all the way
    /// into their slot. In a still picture, they step aside between the cards, and never cover text.
    fn landing(&self, exact: Rect, wanted: &Wanted) -> Option<Rect> {
        if !self.is_still {
            return Some(exact.pushed_into(&self.stage, 0.0));
        }
        let depth = -Rect::around(wanted.flight.message_dot.at, 0.0, 0.0).gap_to_any(self.solids);
        let pull = (depth / CELL_HEIGHT).clamp(0.0, 1.0);
        let free = self.on_route(wanted, (exact.width, exact.height)).map_or(exact, |free| free.place);
        let place = free.towards(&exact, pull).pushed_into(&self.stage, 0.0);
        (place.gap_to_any(&self.texts) > 0.0).then_some(place)
    }
}
