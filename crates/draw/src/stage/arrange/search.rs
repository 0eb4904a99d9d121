//! Tries the ways to lay out a picture, from the most detailed down, and keeps the best one that fits.

use super::LayoutRequest;
use super::flow::{Flow, Options};
use super::ring::RingShape;
use crate::numbers::within;
use crate::stage::geometry::{Point, Rect};
use crate::stage::layout::{Detail, Layout, Spot};
use netsplit_sim::{Axis, Block, Spacing};

/// The margin on the left and the right of a phone's stage and of a wide one, in CSS pixels.
const MARGIN: (f64, f64) = (8.0, 20.0);
/// The width that pictures for a phone are designed for. A narrower stage, such as an embed between the margins
/// of its page, gives up its own margin and then narrows the cards further.
const PHONE_ROOM: f64 = 374.0;
/// The largest scale on a screen and on a projector.
const SCALE_MAX: (f64, f64) = (1.4, 2.2);
/// The scale at which the smallest text is 20 px high, as a projector needs.
pub const PROJECTOR_SCALE: f64 = 20.0 / 12.0;
/// A presenter's stage that is narrower than this, in CSS pixels, shares the screen with a lesson or another run.
const WHOLE_SCREEN: f64 = 1_200.0;
/// How much larger than its minimum a picture should be, so that messages have room between the cards.
const AIR: f64 = 1.16;
/// The room that a picture leaves around itself when it spreads out, for labels and the notes on a cut, in px.
const RESERVE: f64 = 72.0;
/// The longest that a line of cards can be before it wraps, and how much each limit is liked.
const WRAPS: [(usize, f64); 7] =
    [(usize::MAX, 1.0), (10, 0.8), (6, 0.79), (4, 0.78), (3, 0.77), (2, 0.76), (1, 0.6)];
/// The factors by which cards can be narrowed or widened.
const NARROW: [f64; 3] = [1.0, 0.85, 0.79];
const WIDE: [f64; 3] = [1.3, 1.2, 1.1];
const DETAILS: [Detail; 5] = [Detail::Full, Detail::Compact, Detail::Header, Detail::Dot, Detail::Speck];

/// One way to lay out the picture.
struct Candidate {
    block: Block,
    options: Options,
    /// The largest scale at which it fits.
    fit: f64,
    /// How much it is liked, apart from its scale.
    liking: f64,
}

impl LayoutRequest {
    pub fn arrange(&self) -> Layout {
        let Some(best) = self.best(1.0).map(|usual| self.legible(usual)) else {
            let spots = vec![Spot::default(); self.cards.len()];
            return Layout { size: self.viewport.size, scale: 1.0, spots, ..Layout::default() };
        };
        let least = if self.viewport.big { PROJECTOR_SCALE.min(best.fit).max(1.0) } else { 1.0 };
        let scale = within(libm::floor(best.fit / AIR * 20.0) / 20.0, least, self.scale_max());
        let widened = WIDE.map(|widen| Options { widen, ..best.options });
        let has_room = |options: &Options| self.fit(&best.block, *options) >= scale * 1.12;
        let options = widened.into_iter().find(has_room).unwrap_or(best.options);
        let flow = match best.block {
            Block::Line(axis, ..) => Some(axis).filter(|_| self.has_curved_links),
            _ => None,
        };
        let mut layout = Layout {
            size: (self.viewport.size.0 / scale, self.viewport.size.1 / scale),
            scale,
            detail: options.detail,
            spots: vec![Spot::default(); self.cards.len()],
            groups: vec![None; self.groups],
            figures: vec![None; self.figures.len()],
            flow,
            lane_figure: self.lane_figure,
            ..Layout::default()
        };
        let mut flow = Flow { request: self, options };
        let room = self.room().scaled(1.0 / scale);
        flow.options.slack = (Point::new(room.width - RESERVE, room.height - RESERVE)
            - flow.extent(&best.block).max)
            .max(Point::default());
        flow.place(&best.block, room, &mut layout);
        layout
    }

    fn scale_max(&self) -> f64 {
        if self.viewport.big { SCALE_MAX.1 } else { SCALE_MAX.0 }
    }

    /// Returns the part of the stage that the picture can use, in CSS pixels.
    fn room(&self) -> Rect {
        let (width, height) = self.viewport.size;
        let (top, bottom) = self.viewport.insets;
        let margin = if width < 700.0 { within((width - PHONE_ROOM) / 2.0, 2.0, MARGIN.0) } else { MARGIN.1 };
        Rect::new(margin, top, width - 2.0 * margin, height - top - bottom)
    }

    fn fit(&self, block: &Block, options: Options) -> f64 {
        let Point { x, y } = Flow { request: self, options }.extent(block).min;
        let room = self.room();
        (room.width / x.max(1.0)).min(room.height / y.max(1.0))
    }

    /// In presenter mode, trades detail for large text. It never gives up a figure, nor the contents of cards that
    /// a lesson or a comparison is about.
    fn legible(&self, usual: Candidate) -> Candidate {
        if !self.is_presenting {
            return usual;
        }
        let least = match () {
            () if self.viewport.size.0 < WHOLE_SCREEN => Detail::Compact,
            () if self.figures.is_empty() => Detail::Speck,
            () => Detail::Header,
        };
        let keeps_subject = |large: &Candidate| large.options.detail <= least.max(usual.options.detail);
        self.best(PROJECTOR_SCALE).filter(keeps_subject).unwrap_or(usual)
    }

    /// Returns the best candidate at the first level of detail that fits at `scale`, or else the one that comes
    /// closest.
    fn best(&self, scale: f64) -> Option<Candidate> {
        let score = |candidate: &Candidate| candidate.fit.min(self.scale_max() * AIR) * candidate.liking;
        let mut closest = None;
        for detail in DETAILS {
            let (fitting, others): (Vec<_>, Vec<_>) =
                self.candidates(detail).into_iter().partition(|candidate| candidate.fit >= scale);
            if !fitting.is_empty() {
                return fitting.into_iter().rev().max_by(|a, b| score(a).total_cmp(&score(b)));
            }
            closest = others.into_iter().rev().max_by(|a, b| a.fit.total_cmp(&b.fit));
        }
        closest
    }

    fn candidates(&self, detail: Detail) -> Vec<Candidate> {
        let mut all = Vec::new();
        let widths = if self.room().width < PHONE_ROOM { &NARROW[..] } else { &NARROW[..2] };
        for (nth, arrangement) in self.arrangements.iter().enumerate() {
            let mut previous = None;
            for (wrap, liking) in WRAPS {
                let Some(block) = self.shaped(arrangement, wrap, detail) else { continue };
                if previous.replace(block.clone()).as_ref() == Some(&block) {
                    continue;
                }
                let shapes = match free_ring(&block) {
                    // A figure might follow the ellipse.
                    Some(5) if self.figures.is_empty() => &RingShape::ALL[..],
                    Some(_) => &RingShape::ALL[..RingShape::ALL.len() - 1],
                    None => &RingShape::ALL[..1],
                };
                for (ring, ring_liking) in shapes.iter().copied() {
                    for &widen in widths {
                        let options = Options { detail, ring, widen, slack: Point::default() };
                        let order = 1.0 / (1.0 + 0.16 * nth as f64);
                        let liking = liking * ring_liking * order * widen * widen;
                        all.push(Candidate {
                            fit: self.fit(&block, options),
                            block: block.clone(),
                            options,
                            liking,
                        });
                    }
                }
            }
        }
        all
    }

    /// Removes what is hidden or empty, and wraps lines of more than `wrap` cards. Returns `None` if nothing is
    /// left.
    fn shaped(&self, block: &Block, wrap: usize, detail: Detail) -> Option<Block> {
        let is_shown = |card: &netsplit_sim::CardId| {
            card.index() < self.cards.len() && !self.hidden.iter().any(|node| node.0 == card.0)
        };
        match block {
            Block::Card(card) => is_shown(card).then_some(Block::Card(*card)),
            Block::Figure(figure) => {
                (usize::from(*figure) < self.figures.len() && detail < Detail::Dot).then(|| block.clone())
            }
            Block::Group(group, inner) => Some(self.shaped(inner, wrap, detail)?.in_group(*group)),
            Block::Ring { cards, places, figure } => {
                let places = super::ring::places_of_shown(places, cards.iter().map(is_shown));
                let cards: Vec<_> = cards.iter().copied().filter(is_shown).collect();
                (!cards.is_empty()).then_some(Block::Ring { cards, places, figure: *figure })
            }
            Block::Line(axis, spacing, blocks) => {
                let blocks: Vec<_> =
                    blocks.iter().filter_map(|block| self.shaped(block, wrap, detail)).collect();
                (!blocks.is_empty()).then(|| wrapped(*axis, *spacing, blocks, wrap))
            }
        }
    }
}

/// Breaks a line of more than `wrap` cards, or of that many groups, into lines of equal length.
fn wrapped(axis: Axis, spacing: Spacing, blocks: Vec<Block>, wrap: usize) -> Block {
    let are_cards = blocks.iter().all(|block| matches!(block, Block::Card(_)));
    let are_alike = spacing == Spacing::Tight && blocks.iter().all(|block| matches!(block, Block::Group(..)));
    if blocks.len() <= wrap || !(are_cards || are_alike) {
        return Block::Line(axis, spacing, blocks);
    }
    let length = blocks.len().div_ceil(blocks.len().div_ceil(wrap));
    let lines = blocks.chunks(length).map(|line| Block::Line(axis, spacing, line.to_vec()));
    Block::Line(if axis == Axis::Row { Axis::Column } else { Axis::Row }, spacing, lines.collect())
}

/// Returns the number of cards on a ring that can take any shape, if the block has such a ring.
fn free_ring(block: &Block) -> Option<usize> {
    match block {
        Block::Ring { cards, places, .. } => {
            (*places == netsplit_sim::RingPlaces::Free).then_some(cards.len())
        }
        Block::Line(_, _, blocks) => blocks.iter().find_map(free_ring),
        Block::Group(_, inner) => free_ring(inner),
        Block::Card(_) | Block::Figure(_) => None,
    }
}
