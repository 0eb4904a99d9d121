//! Draws the vector clocks that the reader can switch on: as a row in each card, or as a callout with names for a
//! node that has no room for a row.

use crate::stage::card::{CardDrawing, clock_corner, clock_room, clock_text};
use crate::stage::content::clock_entries::ClockEntries;
use crate::stage::content::look::Highlights;
use crate::stage::layout::{Detail, Layout};
use crate::stage::primitives::geometry::{Point, Rect, nearest_place};
use crate::stage::primitives::kind::{ClockEntry, Kind};
use crate::stage::primitives::measures::{GAP, HAIR, PADDING};
use crate::stage::primitives::shape::{Align, Shapes, hue};
use crate::stage::primitives::text::Font;
use crate::stage::space::{Claim, Space};
use netsplit_engine::moment::Moment;
use netsplit_sim::{Frame, Health, NodeId, Picture};
use netsplit_text::t;

/// The width of an entry where there is room.
const ROOMY_ENTRY: f64 = 36.0;
/// The widest name that a callout shows in full. If one is wider, it shows the nodes' short names.
const NAME_MAX: f64 = 48.0;
/// The numbers of lines that are tried for a callout, until one finds room.
const CALLOUT_LINES: [usize; 6] = [1, 2, 3, 4, 6, 8];

/// What the clocks on a stage have in common.
pub struct ClockRows<'a> {
    moment: &'a Moment<'a>,
    picture: &'a Picture,
    light: &'a Highlights,
    entries: ClockEntries,
}

impl<'a> ClockRows<'a> {
    pub fn new(moment: &'a Moment<'a>, picture: &'a Picture, light: &'a Highlights) -> Self {
        ClockRows { moment, picture, light, entries: ClockEntries::new(picture, moment.names.short.len()) }
    }

    /// Fills the room that a node's card has kept for its clock. Returns the row's place on the stage, if it has one.
    pub fn draw_row(&self, node: NodeId, card: &mut CardDrawing) -> Option<Rect> {
        let room = Some(card.clock).filter(|room| room.height > 0.0)?;
        let count = self.entries.shown;
        let lines = clock_room::lines(count as u8, room.width);
        let columns = count.div_ceil(lines as usize);
        let step = ((room.width - 2.0 * GAP) / columns as f64).min(ROOMY_ENTRY);
        let row = Rect::around(
            room.middle() - Point::new(0.0, HAIR / 2.0),
            step * columns as f64,
            lines * clock_room::LINE,
        );
        let sources = sources(self.moment.frame, node);
        let mut shapes = Shapes::default();
        for nth in 0..count {
            let place = grid_cell(row.at, Point::new(step, clock_room::LINE), columns, nth);
            self.draw_entry(&mut shapes, node, nth, place, &sources);
        }
        card.contents.group(self.attributes(node), shapes);
        Some(row.moved(card.body.at))
    }

    /// Draws a node's whole clock in a box near `body`. The box keeps off the figures if it can, and otherwise gives up
    /// its names. Without any room, it is drawn only if the reader has selected the node.
    pub fn draw_callout(
        &self,
        space: &mut Space,
        node: NodeId,
        body: Rect,
        layout: &Layout,
        is_selected: bool,
    ) {
        let count = self.entries.nodes.len();
        let mut names: Vec<&str> = (0..count).map(|nth| self.name(nth)).collect();
        let widest = |names: &[&str]| names.iter().map(|name| Font::Small.width(name)).fold(0.0, f64::max);
        // A dot shows its short name too.
        if layout.detail >= Detail::Dot || widest(&names) > NAME_MAX {
            names = self
                .entries
                .nodes
                .iter()
                .map(|node| self.moment.world.short_titles()[node.index()].as_str())
                .collect();
        }
        let width = widest(&names).clamp(clock_room::ENTRY, NAME_MAX) + GAP;
        let named = Point::new(width, Font::Small.height() + clock_room::LINE);
        let bare = Point::new(clock_room::ENTRY, clock_room::LINE);
        let figures: Vec<Rect> = layout.figures.iter().map(|(_, area)| *area).collect();
        let callout = [(named, &figures[..]), (named, &[]), (bare, &[])]
            .into_iter()
            .find_map(|(step, avoided)| Callout::in_free_place(count, step, body, layout, avoided, space))
            .or_else(|| is_selected.then(|| Callout::below(count, named, body, layout, space)));
        let Some(Callout { claim, step, columns }) = callout else { return };
        let place = claim.area();
        space.reserve([place]);

        let mut shapes = Shapes::default();
        shapes.rect(place, PADDING, (Kind::ClockCallout, ""));
        let inside = place.inflated(-GAP);
        let owner = &self.picture.cards[node.index()].title;
        let heading = Font::SmallBold.fitted(&t!("{node}'s clock", node = owner), inside.width);
        let top = Point::new(inside.middle().x, inside.at.y + Font::SmallBold.height() / 2.0);
        shapes.text(&heading, top, Align::Middle, Font::SmallBold, ("", ""));
        let corner = inside.at + Point::new(0.0, Font::SmallBold.height());
        let sources = sources(self.moment.frame, node);
        for (nth, name) in names.iter().enumerate() {
            let cell = grid_cell(corner, step, columns, nth);
            if step == named {
                let name = Font::Small.fitted_name(name, &mut names.iter().copied(), NAME_MAX);
                let above = Point::new(cell.middle().x, cell.at.y + Font::Small.height() / 2.0);
                shapes.text(&name, above, Align::Middle, Font::Small, ("muted", ""));
            }
            let entry = Rect::new(cell.at.x, cell.bottom() - clock_room::LINE, step.x, clock_room::LINE);
            self.draw_entry(&mut shapes, node, nth, entry, &sources);
        }
        space.draw(claim, |out, _| out.group(self.attributes(node), shapes));
    }

    /// Returns a node's clock for screen readers, with a name before each entry.
    pub fn spoken(&self, node: NodeId) -> String {
        let entry = |nth| format!("{}, {}", self.name(nth), self.count(node, nth));
        (0..self.entries.nodes.len()).map(entry).collect::<Vec<_>>().join(", ")
    }

    /// An entry is named like its node's card, which can differ from the node's name in a sentence.
    fn name(&self, nth: usize) -> &str {
        &self.picture.cards[self.entries.nodes[nth].index()].title
    }

    fn count(&self, node: NodeId, nth: usize) -> u32 {
        self.moment.world.vector_clock(node).get(self.entries.nodes[nth].index()).copied().unwrap_or(0)
    }

    fn attributes(&self, node: NodeId) -> Vec<(&'static str, String)> {
        let name = self.moment.names.short[node.index()].clone();
        vec![("data-clock-of", name), ("aria-hidden", "true".to_owned())]
    }

    /// Draws the `nth` entry of a node's clock. It fades unless its owner is among the `sources`.
    fn draw_entry(&self, out: &mut Shapes, node: NodeId, nth: usize, place: Rect, sources: &[NodeId]) {
        let owner = self.entries.nodes[nth];
        let rect = place.inflated(-HAIR / 2.0);
        let (state, font, ink) = match (sources.contains(&owner), owner == node) {
            (true, true) => (ClockEntry::Own, Font::SmallBold, ""),
            (true, false) => (ClockEntry::Plain, Font::SmallBold, ""),
            (false, true) => (ClockEntry::FrozenOwn, Font::Small, "muted"),
            (false, false) => (ClockEntry::Frozen, Font::Small, "muted"),
        };
        out.rect(rect, clock_corner(nth, rect), (Kind::ClockEntry(state), hue(nth as u64 + 1)));
        if self.light.compared.contains(&node) && self.light.deciding.contains(&owner) {
            let tip = Point::new(rect.middle().x, rect.bottom() - HAIR);
            out.arrowhead(tip + Point::new(0.0, GAP), tip, PADDING, GAP + HAIR, (Kind::DecidingEntry, ""));
        }
        let text = clock_text(self.count(node, nth), place.width);
        out.text(&text, rect.middle(), Align::Middle, font, (ink, ""));
    }
}

/// The box of a callout, and the grid of its entries.
struct Callout {
    claim: Claim,
    /// The size of an entry, with its name if it has one.
    step: Point,
    columns: usize,
}

impl Callout {
    /// Returns the box for `count` entries that is nearest to `body` and outside the `avoided` areas.
    fn in_free_place(
        count: usize,
        step: Point,
        body: Rect,
        layout: &Layout,
        avoided: &[Rect],
        space: &mut Space,
    ) -> Option<Self> {
        let room = layout.bounds().inflated(-HAIR);
        CALLOUT_LINES.into_iter().find_map(|lines| {
            let columns = count.div_ceil(lines).max(1);
            let is_free = |place: &Rect| space.is_free(place.inflated(HAIR)) && !place.overlaps_any(avoided);
            let place = nearest_place(Self::size(count, step, columns), body.middle(), &room, is_free)?;
            Some(Callout { claim: space.claim([place])?, step, columns })
        })
    }

    /// Returns the lowest box for `count` entries, below `body` whatever is there.
    fn below(count: usize, step: Point, body: Rect, layout: &Layout, space: &mut Space) -> Self {
        let room = layout.bounds().inflated(-HAIR);
        let columns = (((room.width - PADDING) / step.x) as usize).min(count).max(1);
        let (width, height) = Self::size(count, step, columns);
        let place = Rect::new(body.middle().x - width / 2.0, body.bottom() + GAP, width, height);
        Callout { claim: space.pop_up(place.pushed_into(&room, 0.0)), step, columns }
    }

    fn size(count: usize, step: Point, columns: usize) -> (f64, f64) {
        let width = columns as f64 * step.x + PADDING;
        let height = count.div_ceil(columns) as f64 * step.y + Font::SmallBold.height() + PADDING;
        (width, height)
    }
}

fn grid_cell(corner: Point, step: Point, columns: usize, nth: usize) -> Rect {
    let at = corner + Point::new(step.x * (nth % columns) as f64, step.y * (nth / columns) as f64);
    Rect { at, width: step.x, height: step.y }
}

/// Returns the nodes whose events `node` can still hear of, directly or through others.
fn sources(frame: &Frame, node: NodeId) -> Vec<NodeId> {
    let is_running = |node: &NodeId| frame.nodes[node.index()].health != Health::Crashed;
    let mut found: Vec<NodeId> = Some(node).into_iter().filter(is_running).collect();
    let mut done = 0;
    while let Some(to) = found.get(done).copied() {
        for from in (0..frame.nodes.len()).map(NodeId::from).filter(is_running) {
            if !found.contains(&from) && !frame.cuts.iter().any(|cut| cut.blocks(from, to)) {
                found.push(from);
            }
        }
        done += 1;
    }
    found
}
