//! The vector clocks that the reader can switch on. Each is one row on the lower edge of its card. It takes no
//! room in the layout, so the protocol's state stays as it is. The entries are grey, because colours already
//! stand for terms and values.

use super::card::CardDrawing;
use super::geometry::{Point, Rect, nearest_place};
use super::layout::{Detail, Layout, Spot};
use super::shape::{Align, Shapes};
use super::text::Font;
use netsplit_engine::moment::Moment;
use netsplit_sim::{CardForm, NodeId, NodeSet, Picture};

/// How many events are searched, backwards from the playhead, for the one before a node's latest.
const EVENTS_SEARCHED: u64 = 400;
/// The height of a row, and how far it reaches into its card's padding, in px.
const HEIGHT: f64 = 16.0;
const INSET: f64 = 4.5;
/// The width of an entry where there is room, in px.
const ROOMY_ENTRY: f64 = 24.0;
/// The most entries on one line of the selected node's clock, and of a clock in a crowd.
const COLUMNS_MAX: (usize, usize) = (12, 6);
/// More servers than this are a crowd, in which only the selected node and those that the sentence names show
/// their clocks.
pub const ROWS_MAX: usize = 9;
/// How far from its card a clock in a crowd can be, in px.
const REACH: f64 = 40.0;

/// Returns how many entries are left without the clients at the end, and before any node that is off the stage.
pub fn server_entries(picture: &Picture, nodes: usize) -> usize {
    let nodes = picture.cards.iter().take(nodes).position(|card| card.is_offstage).unwrap_or(nodes);
    let last = picture.cards.iter().take(nodes).rposition(|card| card.form != CardForm::Person);
    last.map_or(nodes, |last| last + 1)
}

/// What the rows on a stage have in common.
pub struct ClockRows<'a> {
    moment: &'a Moment<'a>,
    layout: &'a Layout,
    on_stage: NodeSet,
    /// How many entries a row shows. Where room is short, the clients at the end are left out.
    pub entries: usize,
    /// The width that the entry of each node on the stage needs, in px.
    widths: Vec<f64>,
    /// The largest of those widths.
    entry_width: f64,
    pub is_crowd: bool,
}

impl<'a> ClockRows<'a> {
    pub fn new(moment: &'a Moment<'a>, picture: &Picture, layout: &'a Layout) -> Self {
        let nodes = moment.names.short.len();
        let own = |node: usize| moment.world.vector_clock(node.into()).get(node).copied();
        let width = |node| Font::SmallBold.width(&own(node).unwrap_or(0).to_string()) + 4.0;
        let on_stage = (moment.on_stage)();
        let widths: Vec<f64> = on_stage.iter().map(|node| width(node.index())).collect();
        let entry_width = widths.iter().copied().fold(0.0, f64::max);
        let room = layout.spots.iter().take(nodes).map(|spot| spot.body.width).fold(0.0, f64::max);
        let servers = server_entries(picture, nodes);
        let is_short = nodes as f64 * entry_width.max(ROOMY_ENTRY) > room - 16.0;
        let entries = if is_short || widths.len() < nodes { servers } else { nodes };
        ClockRows { moment, layout, on_stage, entries, widths, entry_width, is_crowd: servers > ROWS_MAX }
    }

    /// Returns the most width that a row can need, which changes less often than its actual width.
    fn width(&self, spot: &Spot) -> f64 {
        let count = self.entries as f64;
        (spot.room.width - 16.0).min(count * ROOMY_ENTRY).max(count * self.entry_width)
    }

    /// Returns the area of the lanes, if a card's row belongs there.
    fn lanes_for(&self, spot: &Spot) -> Option<Rect> {
        // Between the small cards at the heads of lanes, a row could belong to either neighbour.
        let is_cramped =
            self.entries as f64 * ROOMY_ENTRY > spot.body.width || self.layout.detail == Detail::Header;
        self.layout.lanes().filter(|lanes| {
            is_cramped && lanes.at.x >= spot.body.right() && lanes.width > 3.0 * self.width(spot)
        })
    }

    /// Returns the room that the rows take at the start of the lanes, in px.
    pub fn lane_margin(&self) -> f64 {
        let spots = self.layout.spots.iter().filter(|spot| !self.is_crowd && self.lanes_for(spot).is_some());
        spots.map(|spot| self.width(spot) + INSET).fold(0.0, f64::max)
    }

    /// Draws a node's row where it covers nothing that is `taken`. Returns that place, if there is one.
    pub fn draw(&self, out: &mut Shapes, node: NodeId, taken: &[Rect]) -> Option<Rect> {
        let has_row = node.index() < self.entries && self.layout.detail < Detail::Dot;
        let spot = self.layout.spot(node).filter(|_| has_row)?;
        let room = spot.room.width;
        let width_of = |columns: usize| {
            let lines = self.widths[..self.entries].chunks(columns).map(|line| line.iter().sum::<f64>());
            lines.fold((room - 16.0).min(columns as f64 * ROOMY_ENTRY), f64::max)
        };
        let width = width_of(self.entries);
        let place = |top: f64, columns: usize| {
            let width = width_of(columns);
            let height = self.entries.div_ceil(columns) as f64 * HEIGHT;
            let place = Rect::new(spot.middle().x - width / 2.0, top, width, height);
            (place.widened(2.0).pushed_inside(self.layout.size, 0.0).widened(-2.0), columns)
        };
        // A header has less padding than a body.
        let inset = if spot.body.height < 2.0 * HEIGHT { 2.0 } else { INSET };
        let edges = [spot.port.bottom() - inset, spot.room.bottom(), spot.port.at.y + 2.0 - HEIGHT];
        // A row that is wider than its card takes two lines, unless it would then reach another card.
        let wrapped = [edges[0], edges[2] - HEIGHT].map(|top| place(top, self.entries.div_ceil(2)));
        let [below, above] = wrapped.map(|block| {
            Some(block).filter(|(block, _)| {
                let mut others = self.layout.shown().filter(|(card, _)| card.index() != node.index());
                width > room && !others.any(|(_, other)| other.body.overlaps(block))
            })
        });
        // A row that reached a neighbour's card would seem to be that card's too.
        let rows = edges.map(|top| place(top, self.entries));
        let narrow = rows.into_iter().filter(|_| width < room + 2.0 * HEIGHT);
        let on_lane = self.lanes_for(spot).map(|lanes| {
            [0.5, 0.0, 1.0].map(|rise| Rect::new(lanes.at.x, spot.middle().y - rise * HEIGHT, width, HEIGHT))
        });
        let is_free = |place: &Rect| width <= self.layout.size.0 && !place.inflated(-0.5).overlaps_any(taken);
        let on_lane = on_lane.into_iter().flatten().map(|place| (place, self.entries));
        let places = on_lane.chain(below).chain(narrow).chain(above).chain(rows);
        // If something hangs from the middle of the card, the row moves to either end of the edge.
        let mut places = places.flat_map(|(place, columns)| {
            let spare = ((spot.body.width - place.width) / 2.0 - INSET).max(0.0);
            [0.0, spare, -spare].map(|by| (place.moved(Point::new(by, 0.0)), columns))
        });
        let (place, columns) = places.find(|(place, _)| is_free(place))?;
        self.cells(out, node, place, (self.entries, columns));
        Some(place)
    }

    /// Draws a whole clock as a block that is tied to its card and covers no card or chart. Returns its place,
    /// if there is one.
    pub fn draw_beside(&self, out: &mut Shapes, node: NodeId, body: Rect, taken: &[Rect]) -> Option<Rect> {
        let layout = self.layout;
        let count = self.widths.len();
        let lines = count.div_ceil(COLUMNS_MAX.1);
        let columns = count.div_ceil(lines);
        let size = (columns as f64 * self.entry_width.max(HEIGHT), lines as f64 * HEIGHT);
        let charts = layout
            .figures
            .iter()
            .flatten()
            .copied()
            .filter(|area| *area != layout.ellipse && Some(*area) != layout.lanes());
        let solids: Vec<Rect> =
            layout.shown().map(|(_, spot)| spot.body.inflated(6.0)).chain(charts).collect();
        let is_free = |place: &Rect| {
            place.inside(layout.size)
                && !place.overlaps_any(&solids)
                && !place.inflated(2.0).overlaps_any(taken)
        };
        let around = body.inflated(REACH + size.1).widened(size.0 - size.1);
        let place = nearest_place(size, body.middle(), &around, is_free)?;
        let edge = body.exit(body.middle(), (place.middle() - body.middle()).unit());
        out.line(edge, place.middle(), ("tether", ""));
        self.cells(out, node, place, (count, columns));
        Some(place)
    }

    /// Draws all entries of the selected node's clock, whatever they cover. Returns their place.
    pub fn draw_in_full(&self, out: &mut Shapes, node: NodeId, card: &CardDrawing) -> Rect {
        let count = self.widths.len();
        let step = self.entry_width.max(ROOMY_ENTRY);
        let columns = count.min(COLUMNS_MAX.0).min((self.layout.size.0 / step) as usize).max(1);
        let width = columns as f64 * step;
        let height = count.div_ceil(columns) as f64 * HEIGHT;
        let top = card.text_bounds().map(|text| text.bottom()).fold(card.body.bottom() - INSET, f64::max);
        let place = Rect::new(card.body.middle().x - width / 2.0, top, width, height)
            .pushed_inside(self.layout.size, 0.0);
        self.cells(out, node, place, (count, columns));
        place
    }

    /// Returns a node's clock for screen readers, with a name before each entry.
    pub fn spoken(&self, node: NodeId) -> String {
        let entries = self.moment.names.titles.iter().zip(self.moment.world.vector_clock(node));
        entries.map(|(name, entry)| format!("{name}, {entry}")).collect::<Vec<_>>().join(", ")
    }

    /// Draws the first `count` entries. The node's own is filled, and those that its latest event has changed
    /// are outlined.
    fn cells(&self, out: &mut Shapes, node: NodeId, place: Rect, (count, columns): (usize, usize)) {
        let moment = self.moment;
        let last = moment.when.events;
        let recent =
            (last.saturating_sub(EVENTS_SEARCHED) + 1..=last).rev().filter_map(|nth| moment.trace.event(nth));
        let before = recent.filter(|event| event.node == node).nth(1);
        let mut row = Shapes::default();
        row.rect(place.widened(1.0), 4.0, ("hollow", ""));
        let entries = moment.world.vector_clock(node).iter().enumerate();
        let shown = entries.filter(|(nth, _)| self.on_stage.contains((*nth).into()));
        for (position, (nth, entry)) in shown.take(count).enumerate() {
            let line = position / columns;
            let column = position % columns;
            let widths = &self.widths[line * columns..count.min((line + 1) * columns)];
            let spare = (place.width - widths.iter().sum::<f64>()) / widths.len() as f64;
            let left: f64 = widths[..column].iter().map(|width| width + spare).sum();
            let at = place.at + Point::new(left, HEIGHT * line as f64);
            let cell = Rect { at, width: widths[column] + spare, height: HEIGHT }.inflated(-0.7);
            let has_changed = before.is_some_and(|event| event.clock.vector.get(nth) != Some(entry));
            let (ground, ink) = if nth == node.index() { ("own", "reversed") } else { ("", "") };
            row.rect(cell, 3.0, (if has_changed { "entry changed" } else { "entry" }, ground));
            row.text(&entry.to_string(), (cell.middle(), Align::Middle), Font::SmallBold, (ink, ""));
        }
        let name = moment.names.short[node.index()].clone();
        let is_whole = count == self.widths.len();
        out.group(
            vec![
                ("class", "grey-clock".to_owned()),
                ("data-clock-of", name),
                ("data-whole-clock", is_whole.to_string()),
                ("aria-hidden", "true".to_owned()),
            ],
            row,
        );
    }
}
