//! The vector clocks that the reader can switch on. Each is one row on the lower edge of its card. It takes no
//! room in the layout, so the protocol's state stays as it is.

use super::card::CardDrawing;
use super::geometry::{Point, Rect};
use super::layout::{Detail, Layout};
use super::shape::{Align, Shapes, hue};
use super::text::Font;
use netsplit_engine::player::Player;
use netsplit_sim::{CardForm, NodeId, Picture};

/// How many events are searched, backwards from the playhead, for the one before a node's latest.
const EVENTS_SEARCHED: u64 = 400;
/// The height of a row, and how far it reaches into its card's padding, in px.
const HEIGHT: f64 = 16.0;
const INSET: f64 = 4.5;
/// The width of an entry where there is room, in px.
const ROOMY_ENTRY: f64 = 24.0;
/// With more entries than this, only the selected node shows its clock.
const ENTRIES_MAX: usize = 12;

/// What the rows on a stage have in common.
pub struct ClockRows<'a> {
    player: &'a Player,
    layout: &'a Layout,
    /// How many entries a row shows. Where room is short, the clients at the end are left out.
    pub entries: usize,
    /// The width that the largest entry needs, in px.
    entry_width: f64,
}

impl<'a> ClockRows<'a> {
    pub fn new(player: &'a Player, picture: &Picture, layout: &'a Layout) -> Self {
        let nodes = player.node_names().len();
        let own = |node: usize| player.world().vector_clock(node.into()).get(node).copied();
        let largest = (0..nodes).filter_map(own).max().unwrap_or(0);
        let entry_width = Font::SmallBold.width(&largest.to_string()) + 4.0;
        let room = layout.spots.iter().take(nodes).map(|spot| spot.body.width).fold(0.0, f64::max);
        let last_server = picture.cards.iter().take(nodes).rposition(|card| card.form != CardForm::Person);
        let is_short = nodes as f64 * entry_width.max(ROOMY_ENTRY) > room - 16.0;
        let entries = last_server.filter(|_| is_short).map_or(nodes, |last| last + 1);
        ClockRows { player, layout, entries, entry_width }
    }

    /// Draws a node's row where it covers nothing that is `taken`. Returns that place, if there is one.
    pub fn draw(&self, out: &mut Shapes, node: NodeId, taken: &[Rect]) -> Option<Rect> {
        let has_row =
            node.index() < self.entries && self.entries <= ENTRIES_MAX && self.layout.detail < Detail::Dot;
        let (spot, count) = (self.layout.spot(node).filter(|_| has_row)?, self.entries as f64);
        let width = (spot.room.width - 16.0).min(count * ROOMY_ENTRY).max(count * self.entry_width);
        let place = |top: f64| {
            Rect::new(spot.middle().x - width / 2.0, top, width, HEIGHT).pushed_inside(self.layout.size, 0.0)
        };
        let places = [spot.port.bottom() - INSET, spot.room.bottom()].map(place);
        let is_free = |place: &Rect| width <= self.layout.size.0 && !place.inflated(-0.5).overlaps_any(taken);
        let place = places.into_iter().find(is_free)?;
        self.cells(out, node, place, (self.entries, self.entries));
        Some(place)
    }

    /// Draws all entries of the selected node's clock, whatever they cover. Returns their place.
    pub fn draw_in_full(&self, out: &mut Shapes, node: NodeId, card: &CardDrawing) -> Rect {
        let (count, step) = (self.player.node_names().len(), self.entry_width.max(ROOMY_ENTRY));
        let columns = count.min(ENTRIES_MAX).min((self.layout.size.0 / step) as usize).max(1);
        let (width, height) = (columns as f64 * step, count.div_ceil(columns) as f64 * HEIGHT);
        let top = card.text_bounds().map(|text| text.bottom()).fold(card.body.bottom() - INSET, f64::max);
        let place = Rect::new(card.body.middle().x - width / 2.0, top, width, height)
            .pushed_inside(self.layout.size, 0.0);
        self.cells(out, node, place, (count, columns));
        place
    }

    /// Returns a node's clock for screen readers, with a name before each entry.
    pub fn spoken(&self, node: NodeId) -> String {
        let entries = self.player.node_titles().iter().zip(self.player.world().vector_clock(node));
        entries.map(|(name, entry)| format!("{name}, {entry}")).collect::<Vec<_>>().join(", ")
    }

    /// Draws the first `count` entries, and outlines those that the node's latest event has changed.
    fn cells(&self, out: &mut Shapes, node: NodeId, place: Rect, (count, columns): (usize, usize)) {
        let (player, last) = (self.player, self.player.current_instant().events);
        let recent = (last.saturating_sub(EVENTS_SEARCHED) + 1..=last)
            .rev()
            .filter_map(|nth| player.trace().event(nth));
        let before = recent.filter(|event| event.node == node).nth(1);
        let (mut row, step) = (Shapes::default(), place.width / columns as f64);
        row.rect(place.widened(1.0), 4.0, ("blank", ""));
        for (nth, entry) in player.world().vector_clock(node).iter().take(count).enumerate() {
            let at = place.at + Point::new(step * (nth % columns) as f64, HEIGHT * (nth / columns) as f64);
            let cell = Rect { at, width: step, height: HEIGHT }.widened(-0.7);
            let has_changed = before.is_some_and(|event| event.clock.vector.get(nth) != Some(entry));
            row.rect(cell, 4.0, (if has_changed { "entry changed" } else { "entry" }, hue(nth as u64 + 1)));
            row.text(&entry.to_string(), (cell.middle(), Align::Middle), Font::SmallBold, ("", ""));
        }
        let name = player.node_names()[node.index()].clone();
        out.group(vec![("data-clock-of", name), ("aria-hidden", "true".to_owned())], row);
    }
}
