//! Measures blocks and places them: each gets the least that it needs, and a share of what is left.

use super::LayoutRequest;
use super::ring::{Ring, RingShape};
use crate::stage::geometry::{Point, Rect};
use crate::stage::layout::{Detail, Extent, GROUP_PADDING, Layout};
use netsplit_sim::{Axis, Block, CardId, RingPlaces, Spacing};

/// The choices that make one layout of an arrangement.
#[derive(Clone, Copy, Debug)]
pub struct Options {
    pub detail: Detail,
    pub ring: RingShape,
    /// The factor on each card's preferred width.
    pub widen: f64,
    /// The width and height that the usual gaps would leave unused, in px.
    pub slack: Point,
}

pub struct Flow<'a> {
    pub request: &'a LayoutRequest,
    pub options: Options,
}

/// Swaps a point's coordinates for a column, so that `x` always runs along the line.
fn along(axis: Axis, point: Point) -> Point {
    if axis == Axis::Row { point } else { Point::new(point.y, point.x) }
}

impl Flow<'_> {
    fn card_size(&self, card: CardId) -> Point {
        self.request.cards[card.index()].room(self.options.detail, self.options.widen)
    }

    /// Returns the smallest and the largest gap between the blocks of a line.
    fn gap(&self, axis: Axis, spacing: Spacing, blocks: &[Block]) -> (f64, f64) {
        let (least, most) = self.usual_gap(axis, spacing);
        // A caption or an axis stays with what it describes.
        let extra = match spacing {
            Spacing::Open => 90.0,
            Spacing::Tight if blocks.iter().any(|block| matches!(block, Block::Figure(_))) => 0.0,
            Spacing::Tight => 56.0,
        };
        (least, most + (along(axis, self.options.slack).x / blocks.len() as f64).min(extra))
    }

    fn usual_gap(&self, axis: Axis, spacing: Spacing) -> (f64, f64) {
        match (spacing, axis) {
            (Spacing::Tight, _) if self.options.detail > Detail::Compact => (5.0, 16.0),
            (Spacing::Tight, Axis::Row) => (8.0, 22.0),
            (Spacing::Tight, Axis::Column) => (8.0, 18.0),
            (Spacing::Open, _) if self.options.detail > Detail::Compact => (12.0, 120.0),
            (Spacing::Open, Axis::Row) => (26.0, 170.0),
            (Spacing::Open, Axis::Column) => (30.0, 84.0),
        }
    }

    fn ring(&self, cards: &[CardId], places: &RingPlaces) -> Ring {
        let sizes = cards.iter().map(|card| self.card_size(*card));
        let Options { ring, detail, .. } = self.options;
        Ring::new(sizes.fold(Point::default(), Point::max), cards.len(), places, ring, detail)
    }

    pub fn extent(&self, block: &Block) -> Extent {
        match block {
            Block::Card(card) => Extent { min: self.card_size(*card), max: self.card_size(*card) },
            Block::Figure(figure) => self.request.figures[usize::from(*figure)],
            Block::Ring { cards, places, .. } => self.ring(cards, places).extent(),
            Block::Group(_, inner) => {
                let inner = self.extent(inner);
                let (side, top) = GROUP_PADDING;
                let padding = Point::new(2.0 * side, top + side);
                Extent { min: inner.min + padding, max: inner.max + padding + Point::new(8.0, 4.0) }
            }
            Block::Line(axis, spacing, blocks) => {
                let extents: Vec<Extent> = blocks.iter().map(|block| self.extent(block)).collect();
                let total = |gap: f64, pick: fn(&Extent) -> Point| {
                    let sizes = extents.iter().map(|extent| along(*axis, pick(extent)));
                    let sum = |sum: Point, size: Point| Point::new(sum.x + gap + size.x, sum.y.max(size.y));
                    along(*axis, sizes.fold(Point::new(-gap, 0.0), sum))
                };
                let gap = self.gap(*axis, *spacing, blocks);
                Extent { min: total(gap.0, |extent| extent.min), max: total(gap.1, |extent| extent.max) }
            }
        }
    }

    /// Places a block in the middle of `room`, as large as it can be.
    pub fn place(&self, block: &Block, room: Rect, out: &mut Layout) {
        let extent = self.extent(block);
        let size = Point::new(room.width, room.height).min(extent.max).max(extent.min);
        let rect = Rect::around(room.middle(), size.x, size.y);
        match block {
            Block::Card(card) => self.place_card(*card, rect.middle(), out),
            Block::Figure(figure) => out.figures[usize::from(*figure)] = Some(rect),
            Block::Group(group, inner) => self.place_group(*group, inner, rect, out),
            Block::Line(axis, spacing, blocks) => {
                self.place_line((*axis, *spacing), blocks, extent, rect, out);
            }
            Block::Ring { cards, places, figure } => {
                let (ellipse, middles) = self.ring(cards, places).place(rect);
                for (card, middle) in cards.iter().zip(middles) {
                    self.place_card(*card, middle, out);
                }
                out.ellipse = ellipse;
                out.ring.clone_from(cards);
                if let Some(figure) = figure.and_then(|figure| out.figures.get_mut(usize::from(figure))) {
                    *figure = Some(ellipse);
                }
            }
        }
    }

    fn place_card(&self, card: CardId, middle: Point, out: &mut Layout) {
        let Options { detail, widen, .. } = self.options;
        out.spots[card.index()] = self.request.cards[card.index()].spot(middle, detail, widen);
    }

    fn place_group(&self, group: u16, inner: &Block, rect: Rect, out: &mut Layout) {
        let (side, top) = GROUP_PADDING;
        if let Some(group) = out.groups.get_mut(usize::from(group)) {
            *group = Some(rect);
        }
        let inside =
            Rect::new(rect.at.x + side, rect.at.y + top, rect.width - 2.0 * side, rect.height - top - side);
        self.place(inner, inside, out);
    }

    fn place_line(
        &self,
        (axis, spacing): (Axis, Spacing),
        blocks: &[Block],
        whole: Extent,
        rect: Rect,
        out: &mut Layout,
    ) {
        let size = along(axis, Point::new(rect.width, rect.height));
        let least = along(axis, whole.min).x;
        let most = along(axis, whole.max).x;
        // Every block and every gap gets the same share of the extra room that it could use.
        let share = (size.x - least) / (most - least).max(1e-9);
        let between = |(min, max): (f64, f64)| min + (max - min) * share;
        let mut at = along(axis, rect.at);
        for block in blocks {
            let extent = self.extent(block);
            let length = between((along(axis, extent.min).x, along(axis, extent.max).x));
            let corner = along(axis, at);
            let size = along(axis, Point::new(length, size.y));
            let room = Rect::new(corner.x, corner.y, size.x, size.y);
            match block {
                // Neighbouring groups and figures look tidier if they are equally large across the line.
                Block::Group(group, inner) => self.place_group(*group, inner, room, out),
                Block::Figure(figure) => out.figures[usize::from(*figure)] = Some(room),
                _ => self.place(block, room, out),
            }
            at.x += length + between(self.gap(axis, spacing, blocks));
        }
    }
}
