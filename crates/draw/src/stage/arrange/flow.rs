//! Measures trees and places them: each gets the least that it needs, and a share of what is left.

use super::LayoutRequest;
use super::ring::{Ring, RingShape};
use super::tree::{Options, Tree};
use crate::stage::layout::{Detail, Extent, GROUP_LABEL_HEIGHT, GROUP_PADDING, Island, Layout, Spot};
use crate::stage::primitives::geometry::{Point, Rect, cheapest};
use crate::stage::primitives::measures::{GAP, PADDING, SPACE, TAP_TARGET};
use netsplit_sim::{Axis, CardId, RingPlaces, Spacing};

/// The room that a picture leaves around itself when it spreads out, for labels, in px.
const RESERVE: f64 = 72.0;
/// The most that spare room adds to an open gap and to a tight one, in px.
const EXTRA_GAP_OPEN: f64 = 90.0;
const EXTRA_GAP_TIGHT: f64 = 56.0;
/// The least that an open gap can be on a phone, and the least for a tight one, in px.
const PHONE_GAP_OPEN: f64 = 20.0;
const PHONE_GAP_TIGHT: f64 = 4.0;
/// How much larger than it has to be a group can get, in px.
const GROUP_AIR: Point = Point::new(8.0, 4.0);
/// The share of the stage's width that a group can insist on for its heading.
const HEADING_SHARE: f64 = 0.5;
/// The widest that a card without a log gets, as a factor on its preferred width.
const WIDEN_MAX: f64 = 1.3;
/// The least distance between an island's edge and its cards, in px.
const SHORE: f64 = 5.0;
/// The height of an island's heading with one line and with two, in px.
const HEADING_ONE_LINE: f64 = 22.0;
const HEADING_TWO_LINES: f64 = 36.0;
/// The least width of an island that stands beside another, and the width below which its heading takes two
/// lines, in px.
const ISLAND_WIDTH_MIN: f64 = 116.0;
const NARROW_ISLAND: f64 = 250.0;
/// The share of the spare room that goes to the gutters, and to the margins inside an island.
const SPARE_SHARE: f64 = 0.15;
/// What an island with one card weighs when the spare room is shared out. Any other weighs one less than it has cards.
const LONE_WEIGHT: f64 = 0.25;

#[derive(Clone, Copy)]
pub struct Flow<'a> {
    pub request: &'a LayoutRequest,
    pub options: Options,
    /// The layout without the partition, if this is one with islands.
    pub home: Option<&'a Layout>,
    /// The width and height that the usual gaps would leave unused, in px.
    pub slack: Point,
}

/// Swaps a point's coordinates for a column, so that `x` always runs along the line.
pub fn along(axis: Axis, point: Point) -> Point {
    if axis == Axis::Row { point } else { Point::new(point.y, point.x) }
}

/// Returns the part of `rect` that begins at `start` along the axis, and has this length.
fn slice(rect: Rect, axis: Axis, start: f64, length: f64) -> Rect {
    let corner = along(axis, Point::new(start, along(axis, rect.at).y));
    let size = along(axis, Point::new(length, along(axis, rect.size()).y));
    Rect::new(corner.x, corner.y, size.x, size.y)
}

/// Returns the least and the greatest width of the gutter between two islands. An upright one holds a word.
pub fn gutter(axis: Axis) -> (f64, f64) {
    match axis {
        Axis::Row => (36.0, 56.0),
        Axis::Column => (24.0, 36.0),
    }
}

fn heading_height(contents: Point, axis: Axis) -> f64 {
    if axis == Axis::Row && contents.x < NARROW_ISLAND { HEADING_TWO_LINES } else { HEADING_ONE_LINE }
}

/// Returns the least size of an island whose contents have this size.
pub fn island_size(contents: Point, axis: Axis) -> Point {
    let width = (contents.x + 2.0 * SHORE).max(ISLAND_WIDTH_MIN);
    Point::new(width, contents.y + heading_height(contents, axis) + SHORE)
}

impl Flow<'_> {
    fn card_size(&self, card: CardId) -> Point {
        self.spot(card, Point::default(), self.widen(card)).room.size()
    }

    pub fn spot(&self, card: CardId, middle: Point, widen: f64) -> Spot {
        let size = self.request.cards[card.index()].with_height(self.least_height(), self.options.is_low);
        size.spot(middle, self.options.detail, widen)
    }

    pub fn least_height(&self) -> f64 {
        let is_given_up = self.options.is_low && self.options.detail.is_cramped();
        if self.request.is_on_phone() && !is_given_up { TAP_TARGET } else { 0.0 }
    }

    /// Returns the room that a group leaves at its sides and bottom, and at the top for its label.
    pub fn group_padding(&self) -> (f64, f64) {
        let saved = if self.request.is_on_phone() { GAP } else { 0.0 };
        (GROUP_PADDING - saved, GROUP_LABEL_HEIGHT - saved)
    }

    /// Returns how much larger a group is than its contents.
    pub fn group_border(&self) -> Point {
        let (side, top) = self.group_padding();
        Point::new(2.0 * side, top + side)
    }

    /// Returns the width that a group's heading insists on. On a phone, a long one mustn't cost the nodes their discs.
    pub fn least_group_width(&self, group: u16) -> f64 {
        let heading = self.request.heading_widths.get(usize::from(group)).copied().unwrap_or(0.0);
        heading.min(self.request.viewport.size.0 * HEADING_SHARE)
    }

    pub fn widen(&self, card: CardId) -> f64 {
        let widen = self.options.widen;
        if self.request.cards[card.index()].has_log() { widen } else { widen.min(WIDEN_MAX) }
    }

    /// Returns the factor up to which a card grows into free room. On a phone, all cards are narrowed for the sake of
    /// the fullest row, and the others get their width back.
    fn widest(&self, card: CardId) -> f64 {
        let size = &self.request.cards[card.index()];
        let preferred = size.preferred_widen(self.options.detail).filter(|_| self.request.is_on_phone());
        self.widen(card).max(preferred.unwrap_or(0.0))
    }

    /// Returns the smallest and the largest gap between the trees of a line.
    fn gap(&self, axis: Axis, spacing: Spacing, trees: &[Tree]) -> (f64, f64) {
        let (least, most) = self.usual_gap(axis, spacing);
        // A caption or an axis stays with what it describes.
        let extra = match spacing {
            Spacing::Open => EXTRA_GAP_OPEN,
            Spacing::Tight if trees.iter().any(|tree| matches!(tree, Tree::Figure(_))) => 0.0,
            Spacing::Tight => EXTRA_GAP_TIGHT,
        };
        (least, most + (along(axis, self.slack).x / trees.len() as f64).min(extra))
    }

    pub fn usual_gap(&self, axis: Axis, spacing: Spacing) -> (f64, f64) {
        let (least, most) = match (spacing, axis) {
            (Spacing::Tight, Axis::Column) if self.options.detail == Detail::Line => (3.0, 16.0),
            (Spacing::Open, Axis::Row) if self.options.detail == Detail::Line => (5.0, 120.0),
            (Spacing::Tight, _) if self.options.detail.is_cramped() => (5.0, 16.0),
            (Spacing::Tight, Axis::Row) => (8.0, 22.0),
            (Spacing::Tight, Axis::Column) => (8.0, 18.0),
            (Spacing::Open, _) if self.options.detail.is_cramped() => (12.0, 120.0),
            (Spacing::Open, Axis::Column) if self.options.detail == Detail::Outline => (6.0, 84.0),
            (Spacing::Open, Axis::Row) => (26.0, 170.0),
            (Spacing::Open, Axis::Column) => (30.0, 84.0),
        };
        let on_phone = if spacing == Spacing::Open { PHONE_GAP_OPEN } else { PHONE_GAP_TIGHT };
        (if self.request.is_on_phone() { on_phone.min(least) } else { least }, most)
    }

    fn ring(&self, cards: &[CardId], places: &RingPlaces, shape: RingShape) -> Ring {
        let sizes = cards.iter().map(|card| self.card_size(*card));
        let largest = sizes.fold(Point::default(), Point::max);
        Ring::new(
            largest,
            cards.len(),
            places,
            shape,
            self.options.detail,
            self.home.is_some(),
            self.request.is_on_phone(),
        )
    }

    pub fn extent(&self, tree: &Tree) -> Extent {
        match tree {
            Tree::Card(card) => {
                let min = self.card_size(*card);
                Extent { min, max: Point::new(min.x * (self.widest(*card) / self.widen(*card)), min.y) }
            }
            Tree::Grid(grid) => self.grid_extent(grid),
            Tree::Space(size) => Extent { min: *size, max: *size },
            Tree::Figure(figure) => {
                self.request.figures[usize::from(*figure)].extents[usize::from(self.request.is_presenting)]
            }
            Tree::Ring { cards, places, shape, .. } => self.ring(cards, places, *shape).extent(),
            Tree::Group(group, inner) => {
                let inner = self.extent(inner);
                let padding = self.group_border();
                let heading = self.request.heading_widths.get(usize::from(*group)).copied().unwrap_or(0.0);
                let has_long_heading = self.request.is_on_phone() && self.request.headings.contains(group);
                let heading = if has_long_heading { self.request.viewport.size.0 } else { heading };
                Extent {
                    min: (inner.min + padding).max(Point::new(self.least_group_width(*group), 0.0)),
                    max: (inner.max + padding + GROUP_AIR).max(Point::new(heading, 0.0)),
                }
            }
            Tree::Line(axis, spacing, trees) => {
                let extents: Vec<Extent> = trees.iter().map(|tree| self.extent(tree)).collect();
                in_line(&extents, *axis, self.gap(*axis, *spacing, trees))
            }
            Tree::Islands(axis, islands) => {
                let extents: Vec<Extent> =
                    islands.iter().map(|(_, it)| self.island_extent(it, *axis)).collect();
                // Islands reach the edges of the stage.
                let (width, height) = self.request.viewport.size;
                let Extent { min, .. } = in_line(&extents, *axis, gutter(*axis));
                Extent { min, max: min.max(Point::new(width, height)) }
            }
        }
    }

    fn island_extent(&self, contents: &Tree, axis: Axis) -> Extent {
        let Extent { min, max } = self.extent(contents);
        let size = island_size(min, axis);
        Extent { min: size, max: size + (max - min) + Point::new(RESERVE, RESERVE) }
    }

    /// Spreads a tree out over `room`.
    pub fn fill(&self, tree: &Tree, room: Rect, out: &mut Layout) {
        let usual = Flow { slack: Point::default(), ..*self }.extent(tree).max;
        let slack = (room.size() - Point::new(RESERVE, RESERVE) - usual).max(Point::default());
        Flow { slack, ..*self }.place(tree, room, out);
    }

    /// Places a tree in the middle of `room`, as large as it can be.
    pub fn place(&self, tree: &Tree, room: Rect, out: &mut Layout) {
        let extent = self.extent(tree);
        let size = room.size().min(extent.max).max(extent.min);
        let rect = Rect::around(room.middle(), size.x, size.y);
        match tree {
            Tree::Card(card) => {
                let widen = self.widen(*card) * (libm::floor(size.x) / extent.min.x).max(1.0);
                out.spots[card.index()] = self.spot(*card, rect.middle(), widen);
            }
            Tree::Grid(grid) => self.place_grid(grid, room, out),
            Tree::Space(_) => {}
            Tree::Figure(figure) => out.figures.push((*figure, rect)),
            Tree::Group(group, inner) => self.place_group(*group, inner, rect, out),
            Tree::Line(axis, spacing, trees) => self.place_line(*axis, *spacing, trees, extent, rect, out),
            Tree::Islands(axis, islands) => self.place_islands(*axis, islands, extent, rect, out),
            Tree::Ring { cards, places, shape, figure } => {
                let (ellipse, middles) = self.ring(cards, places, *shape).place(rect);
                let turn = self.least_turn(cards, &middles);
                for (card, middle) in cards.iter().cycle().skip(turn).zip(middles) {
                    out.spots[card.index()] = self.spot(*card, middle, self.widen(*card));
                }
                out.ellipse = ellipse;
                out.ring.clone_from(cards);
                out.figures.extend(figure.map(|figure| (figure, ellipse)));
            }
        }
    }

    /// Returns by how many places a ring has to turn for its cards to be nearest to where they were.
    fn least_turn(&self, cards: &[CardId], places: &[Point]) -> usize {
        let Some(home) = self.home else { return 0 };
        let travel = |turn: &usize| {
            let pairs = cards.iter().cycle().skip(*turn).zip(places);
            let ways = pairs.filter_map(|(card, place)| Some(home.spot(*card)?.room.middle() - *place));
            Some(ways.map(|way| way.dot(way)).sum())
        };
        cheapest(0..cards.len(), travel).unwrap_or(0)
    }

    fn place_islands(
        &self,
        axis: Axis,
        islands: &[(usize, Tree)],
        whole: Extent,
        rect: Rect,
        out: &mut Layout,
    ) {
        let extents: Vec<Extent> = islands.iter().map(|(_, tree)| self.island_extent(tree, axis)).collect();
        let gutters = islands.len().saturating_sub(1).max(1) as f64;
        let (narrowest, widest) = gutter(axis);
        let spare = along(axis, rect.size() - whole.min).x;
        let widening = (spare * SPARE_SHARE / gutters).min(widest - narrowest);
        // Room is for the links between cards. Health doesn't count, or a crash would move the cards.
        let appetite = |((_, contents), extent): (&(usize, Tree), &Extent)| {
            let weight = (contents.cards().len() as f64 - 1.0).max(LONE_WEIGHT);
            weight * along(axis, extent.max - extent.min).x
        };
        let appetites: Vec<f64> = islands.iter().zip(&extents).map(appetite).collect();
        let share = (spare - widening * gutters) / appetites.iter().sum::<f64>();

        let mut start = along(axis, rect.at).x;
        for (((side, contents), extent), appetite) in islands.iter().zip(&extents).zip(appetites) {
            let length = along(axis, extent.min).x + appetite * share;
            let area = slice(rect, axis, start, length);
            let least = self.extent(contents).min;
            let heading = Rect { height: heading_height(least, axis), ..area };
            let below =
                Rect::new(area.at.x, heading.bottom(), area.width, area.height - heading.height - SHORE);
            let margin = ((area.size() - extent.min) * SPARE_SHARE).min(Point::new(SPACE, PADDING));
            let inside = Rect::around(below.middle(), below.width, below.height - 2.0 * margin.y);
            self.fill(contents, inside.widened(-SHORE - margin.x), out);
            out.islands.push(Island { side: *side, area, heading });
            start += length + narrowest + widening;
        }
    }

    fn place_group(&self, group: u16, inner: &Tree, rect: Rect, out: &mut Layout) {
        let (side, top) = self.group_padding();
        out.groups.push((group, rect));
        let inside =
            Rect::new(rect.at.x + side, rect.at.y + top, rect.width - 2.0 * side, rect.height - top - side);
        self.place(inner, inside, out);
    }

    fn place_line(
        &self,
        axis: Axis,
        spacing: Spacing,
        trees: &[Tree],
        whole: Extent,
        rect: Rect,
        out: &mut Layout,
    ) {
        let least = along(axis, whole.min).x;
        let most = along(axis, whole.max).x;
        // Every tree and every gap gets the same share of the extra room that it could use.
        let share = (along(axis, rect.size()).x - least) / (most - least).max(f64::EPSILON);
        let between = |(min, max): (f64, f64)| min + (max - min) * share;
        let mut start = along(axis, rect.at).x;
        for tree in trees {
            let extent = self.extent(tree);
            let length = between((along(axis, extent.min).x, along(axis, extent.max).x));
            let room = slice(rect, axis, start, length);
            match tree {
                // Neighbouring groups and figures look tidier if they are equally large across the line.
                Tree::Group(group, inner) => self.place_group(*group, inner, room, out),
                Tree::Figure(figure) => out.figures.push((*figure, room)),
                _ => self.place(tree, room, out),
            }
            start += length + between(self.gap(axis, spacing, trees));
        }
    }
}

/// Returns the extent of a line, given the least and the greatest gap between its parts.
fn in_line(extents: &[Extent], axis: Axis, (least, most): (f64, f64)) -> Extent {
    let total = |gap: f64, pick: fn(&Extent) -> Point| {
        let sizes = extents.iter().map(|extent| along(axis, pick(extent)));
        let sum = |sum: Point, size: Point| Point::new(sum.x + gap + size.x, sum.y.max(size.y));
        along(axis, sizes.fold(Point::new(-gap, 0.0), sum))
    };
    Extent { min: total(least, |extent| extent.min), max: total(most, |extent| extent.max) }
}
