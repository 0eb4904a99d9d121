//! Draws what a message carries: cells or a vector clock.

use super::room::{Fit, Placer};
use super::words::{MUTED, TONED};
use super::{COMPARED_MAX, LABELS_MAX, Token, Wanted};
use crate::numbers::within;
use crate::stage::card::{CELL_HEIGHT, cell, cell_width, clock_cells, clock_width};
use crate::stage::geometry::Rect;
use crate::stage::in_flight::Flight;
use crate::stage::shape::{Shapes, tone_class};
use netsplit_sim::{Cell, PayloadContent};

/// The most cells that one message shows.
const CELLS_MAX: usize = 3;
/// The height of a cell with two lines, in px.
const TALL_CELL: f64 = 36.0;

impl Placer<'_> {
    /// Returns whether other messages already show the same cells, or enough cells of this kind. Cells that
    /// land in a log are always shown.
    pub(super) fn is_one_too_many(&self, wanted: &Wanted, spelled_out: &[&Wanted]) -> bool {
        let alike = || spelled_out.iter().filter(|other| other.flight.face.kind == wanted.flight.face.kind);
        let most = match &wanted.content {
            // Each receiver compares a cell's vector with its own, so the reader needs to see every copy.
            PayloadContent::Cells(cells) if cells[0].above.starts_with('[') => {
                return !wanted.is_chosen && alike().count() >= COMPARED_MAX;
            }
            PayloadContent::Cells(cells) if cells.len() == 1 && cells[0].text.len() == 1 => COMPARED_MAX,
            _ => self.limit(LABELS_MAX),
        };
        wanted.slot.is_none()
            && !wanted.is_chosen
            && (alike().count() >= most || alike().any(|other| other.content == wanted.content))
    }

    /// Writes the first cell's note beside a message's cells. Without a note, cells that go from log to log
    /// show the kind of their message.
    pub(super) fn caption(&mut self, token: &mut Token, wanted: &Wanted, first: &Cell) -> bool {
        if let Some(note) = &first.note {
            let style = note.tone.map_or(TONED, |tone| ("toned halo", tone_class(tone)));
            return self.beside(token, wanted.flight, &note.text, style);
        }
        let has_room = wanted.slot.is_some() && self.is_clear_of_cards(&token.bounds);
        (wanted.is_chosen || has_room)
            && self.beside(token, wanted.flight, wanted.flight.face.kind.text(), MUTED)
    }

    /// Shows the clock that the reader has switched on, beside the message's name. Returns whether there is
    /// such a clock and room for it.
    pub(super) fn named_clock(&mut self, token: &mut Token, wanted: &Wanted, can_speak: bool) -> bool {
        if !wanted.clock.as_ref().is_some_and(|entries| self.clock(token, wanted.flight, entries)) {
            return false;
        }
        let cells = std::mem::take(&mut token.shapes);
        token.shapes.group(vec![("class", "grey-clock".to_owned())], cells);
        if can_speak {
            self.beside(token, wanted.flight, wanted.name(), TONED);
        }
        true
    }

    pub(super) fn clock(&mut self, token: &mut Token, flight: &Flight, entries: &[u32]) -> bool {
        let Some(rect) = self.anywhere_on_route(flight, (clock_width(entries) + 4.0, 25.0)) else {
            return false;
        };
        self.placed.push(rect);
        token.shapes.0.clear();
        token.shapes.rect(rect, 6.0, ("outlined", ""));
        clock_cells(
            &mut token.shapes,
            &[],
            entries,
            &[],
            Rect::around(rect.middle(), rect.width - 4.0, 22.0),
        );
        token.bounds = rect;
        true
    }

    /// Draws the cells that a message carries, apart from any that would cover other text. Returns whether
    /// that leaves any.
    pub(super) fn cells(
        &mut self,
        token: &mut Token,
        wanted: &Wanted,
        carried: &[Cell],
        is_copy: bool,
    ) -> bool {
        let shown = &carried[..carried.len().min(CELLS_MAX)];
        // Only a cell that is bound for a slot has any business on a card, and not across its edge.
        let (dot, depth) = (wanted.flight.message_dot.at, 0.4 * wanted.slot.unwrap_or_default().1);
        let is_landing = self.solids.iter().any(|card| card.inflated(-depth).distance_to(dot) == 0.0);
        let own_height = if shown[0].above.is_empty() { CELL_HEIGHT } else { TALL_CELL };
        let size = |one: &Cell| match wanted.slot {
            // Between the cards of a phone there is little room, so a cell leaves out its upper line.
            Some((width, _)) if self.is_narrow() && !is_landing => (width, CELL_HEIGHT),
            slot => slot.unwrap_or((cell_width(one), own_height)),
        };
        let width = shown.iter().map(|one| size(one).0 + 3.0).sum::<f64>() - 3.0;
        let (first, height) = size(&shown[0]);
        let at = match wanted.slot {
            Some(_) if is_landing => Some(dot),
            _ if is_copy => {
                self.on_route(wanted.flight, (width, height), Fit::Copy).map(|free| free.middle())
            }
            _ => self.anywhere_on_route(wanted.flight, (width, height)).map(|free| free.middle()),
        };
        let Some(at) = at else { return false };
        let left = at.x - if wanted.slot.is_some() && is_landing { first } else { width } / 2.0;
        let left = within(left, self.stage.at.x, self.stage.right() - width);
        token.bounds = Rect::new(left, at.y - height / 2.0, width, height);
        let (mut x, mut tiles, mut covered) = (left, Shapes::default(), None::<Rect>);
        for one in shown {
            let rect = Rect::new(x, token.bounds.at.y, size(one).0, height);
            let air = if wanted.slot.is_some() { -1.0 } else { 2.0 };
            if !one.text.is_empty() && self.is_clear_of_text(&rect.inflated(air)) {
                cell(&mut tiles, one, rect, true);
                covered = Some(covered.map_or(rect, |covered| covered.union(rect)));
            }
            x += rect.width + 3.0;
        }
        let Some(covered) = covered else { return false };
        token.bounds = covered;
        self.placed.push(covered);
        token.shapes.group(vec![("class", "carried".to_owned())], tiles);
        true
    }
}
