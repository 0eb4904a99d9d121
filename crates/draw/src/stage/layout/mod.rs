//! Where everything in a picture is, once it has been arranged.
//!
//! Positions are in *picture pixels*, in which the smallest text is 12 high. The finished drawing is scaled
//! by [`Layout::scale`].

pub mod branches;
pub mod footprint;
pub mod lifelines;
pub(super) mod ring_scale;
pub mod tear;

use super::primitives::geometry::{Point, Rect};
use super::primitives::measures::HAIR;
use crate::numbers::{number, translate};
use footprint::Solid;
use netsplit_sim::{Axis, CardId, SortedMap};
use std::borrow::Cow;
use tear::Tear;

/// The padding of a group at its sides and bottom, and the height of its label, in px.
pub const GROUP_PADDING: f64 = 8.0;
pub const GROUP_LABEL_HEIGHT: f64 = 26.0;
/// The room below a picture for the legend of its sites, in CSS pixels.
pub const LEGEND_HEIGHT: f64 = 36.0;
/// With more cards than this, the stage is crowded.
const UNCROWDED_MAX: usize = 20;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Detail {
    #[default]
    Full,
    /// The header and the subject.
    Compact,
    /// One low line, with the name on the left and the subject on the right.
    Line,
    /// A large disc with the name, the role and one value. Lack of room never leads here: somebody chooses it.
    Outline,
    Header,
    /// A circle with the node's short name.
    Dot,
    /// A circle that is too small for a name.
    Speck,
}

impl Detail {
    /// Returns whether the cards show the parts without which they make no sense.
    pub fn shows_subject(self) -> bool {
        self <= Detail::Line
    }

    /// Returns whether the cards are small for lack of room, and so stand close together.
    pub fn is_cramped(self) -> bool {
        self > Detail::Compact && self != Detail::Outline
    }

    pub fn shows_figures(self) -> bool {
        self < Detail::Dot
    }
}

/// The least room that something needs and the most that it can use, in px.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Extent {
    pub min: Point,
    pub max: Point,
}

impl Extent {
    pub fn new(min: (f64, f64), max: (f64, f64)) -> Self {
        Extent { min: Point::new(min.0, min.1), max: Point::new(max.0, max.1) }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Spot {
    /// All the room that the card has, including its bubble, queue and footer.
    pub room: Rect,
    /// The box or the person itself.
    pub body: Rect,
    /// The part of the card at which links aim. It is covered whatever the card shows.
    pub core: Rect,
    /// Whether the card is on the stage at all.
    pub is_shown: bool,
}

impl Spot {
    pub fn middle(&self) -> Point {
        self.body.middle()
    }

    /// Returns the distance from the middle to just beyond the furthest side.
    pub fn rim(&self) -> f64 {
        self.body.width.max(self.body.height) / 2.0 + 3.0
    }

    fn moved(self, by: Point) -> Spot {
        Spot { room: self.room.moved(by), body: self.body.moved(by), core: self.core.moved(by), ..self }
    }
}

/// The panel on which the cards of one side of a partition stand.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Island {
    /// The index in [`Sides::all`](super::content::sides::Sides::all).
    pub side: usize,
    pub area: Rect,
    /// The part of the area that is kept for the heading.
    pub heading: Rect,
}

impl Island {
    /// Returns the middle line of the gutter towards a neighbouring island, from its top or its left end.
    pub fn gutter_line(&self, other: &Island) -> [Point; 2] {
        let [near, _, far, _] = self.area.corners();
        let [other_near, _, other_far, _] = other.area.corners();
        let middle = near.max(other_near).towards(far.min(other_far), 0.5);
        if (near.x - other_near.x).abs() > (near.y - other_near.y).abs() {
            [near.y, far.y].map(|y| Point::new(middle.x, y))
        } else {
            [near.x, far.x].map(|x| Point::new(x, middle.y))
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layout {
    /// The size of the stage, in picture pixels.
    pub size: (f64, f64),
    /// The number of CSS pixels per picture pixel.
    pub scale: f64,
    /// The top left corner of the picture on its stage, in CSS pixels. Only an example leaves a margin.
    pub origin: Point,
    pub detail: Detail,
    /// Which of the lab's compositions the cards follow, unless a search has arranged them.
    pub composition: Option<usize>,
    /// The height below which no card shrinks, in px.
    pub least_height: f64,
    /// Indexed like the picture's cards.
    pub spots: Vec<Spot>,
    /// The sides of the partition, from left to right or from top to bottom.
    pub islands: Vec<Island>,
    /// The partition, if it runs straight through a ring and so needs no islands.
    pub tear: Option<Tear>,
    /// Whether the cards are still on their way to their sides. The partition appears once they have arrived.
    pub is_parting: bool,
    /// The room for the sides' headings, in a picture whose cards can't move to islands.
    pub strip: Option<Rect>,
    /// The groups on the stage, each with its index in the picture. A group can be on several islands.
    pub groups: Vec<(u16, Rect)>,
    /// The same for the figures.
    pub figures: Vec<(u16, Rect)>,
    /// The index of the figure in which every node has a lane, if there is one.
    pub lane_figure: Option<usize>,
    /// The bounds of the ellipse through the middles of a ring's cards, if there is a ring.
    pub ellipse: Rect,
    /// The cards on that ring, clockwise from the top.
    pub ring: Vec<CardId>,
    /// The direction in which lines curve, if they do.
    pub flow: Option<Axis>,
    /// The headings and the charts, which links go around. Only a fitted layout has them.
    pub obstacles: Vec<Rect>,
    /// What each card covers, once the cards have been drawn.
    pub footprints: Vec<Vec<Solid>>,
}

impl Layout {
    /// Returns a card's spot, if the card is on the stage.
    pub fn spot(&self, card: impl Into<CardId>) -> Option<&Spot> {
        self.spots.get(card.into().index()).filter(|spot| spot.is_shown)
    }

    /// Returns what a card covers. Until the cards have been drawn, that is taken to be its body.
    pub fn footprint(&self, card: CardId) -> Cow<'_, [Solid]> {
        let body = || vec![Solid { area: self.spots[card.index()].body, corner: 0.0 }].into();
        self.footprints.get(card.index()).map_or_else(body, |solids| Cow::Borrowed(&solids[..]))
    }

    pub fn shown(&self) -> impl Iterator<Item = (CardId, &Spot)> + Clone {
        (0..).map(CardId).zip(&self.spots).filter(|(_, spot)| spot.is_shown)
    }

    /// Returns whether there are so many cards that routine details would only be noise, and slow every frame.
    pub fn is_crowded(&self) -> bool {
        self.shown().count() > UNCROWDED_MAX
    }

    /// Returns the area of the nodes' lanes, if the stage shows any.
    pub fn lanes(&self) -> Option<Rect> {
        self.figure(self.lane_figure?)
    }

    /// Returns the area of the figure with this index, if it is on the stage.
    pub fn figure(&self, index: usize) -> Option<Rect> {
        self.figures.iter().find(|(figure, _)| usize::from(*figure) == index).map(|(_, area)| *area)
    }

    /// Returns the area of the island on which a card stands.
    pub fn island_of(&self, card: CardId) -> Option<Rect> {
        let middle = self.spot(card)?.middle();
        self.islands.iter().map(|island| island.area).find(|area| area.distance_to(middle) == 0.0)
    }

    /// Returns the SVG transform that puts the picture on its stage.
    pub fn transform(&self) -> String {
        let scale = format!("scale({})", number(self.scale, 3));
        if self.origin == Point::default() {
            scale
        } else {
            translate(self.origin.x, self.origin.y) + " " + &scale
        }
    }

    /// Converts an area of the picture to CSS pixels.
    pub fn on_screen(&self, area: &Rect) -> Rect {
        area.scaled(self.scale).moved(self.origin)
    }

    pub fn bounds(&self) -> Rect {
        Rect::new(0.0, 0.0, self.size.0, self.size.1)
    }

    /// Returns the nearest of the first `nodes` cards that is within `slack` px of `point`.
    pub fn node_at(&self, point: Point, slack: f64, nodes: usize) -> Option<usize> {
        let near = self.shown().map(|(card, spot)| (card.index(), spot.body.distance_to(point)));
        let near = near.filter(|(card, distance)| *card < nodes && *distance <= slack);
        near.min_by(|a, b| a.1.total_cmp(&b.1)).map(|(card, _)| card)
    }

    /// Returns a copy in which the cards that the reader has dragged are moved by `offsets`.
    #[must_use]
    pub fn moved(&self, offsets: &SortedMap<usize, Point>) -> Layout {
        let mut moved = self.clone();
        for (card, offset) in offsets {
            let Some(spot) = moved.spots.get_mut(*card) else { continue };
            let bounds = self.island_of(CardId(*card as u16)).unwrap_or(self.bounds());
            let mut room = spot.room.moved(*offset).pushed_into(&bounds, HAIR);
            if let Some(tear) = &self.tear {
                room = tear.confine(room, spot.middle()).pushed_into(&bounds, HAIR);
            }
            *spot = spot.moved(room.at - spot.room.at);
        }
        moved
    }

    /// Returns the layout of cards that set off `seconds` ago, or `None` once they have arrived.
    pub fn gliding(from: &Layout, to: &Layout, seconds: f64) -> Option<Layout> {
        const GLIDE_SECONDS: f64 = 0.42;
        let left = 1.0 - seconds / GLIDE_SECONDS;
        // Cubic ease-out: start fast, then slow down.
        (left > 0.0).then(|| Layout::between(from, to, 1.0 - left * left * left))
    }

    /// Interpolates between two layouts of one stage, as `share` goes from 0 to 1.
    #[must_use]
    pub fn between(from: &Layout, to: &Layout, share: f64) -> Layout {
        let scale = from.scale + (to.scale - from.scale) * share;
        let spot = |(card, spot): (usize, &Spot)| {
            let end = spot.middle() * to.scale;
            let start = from.spot(CardId(card as u16)).map_or(end, |old| old.middle() * from.scale);
            spot.moved(start.towards(end, share) * (1.0 / scale) - spot.middle())
        };
        let rect = |old: Option<Rect>, new: Rect| {
            let start = old.map_or(new.scaled(to.scale), |old| old.scaled(from.scale));
            start.towards(&new.scaled(to.scale), share).scaled(1.0 / scale)
        };
        let rects = |old: &[(u16, Rect)], new: &[(u16, Rect)]| {
            let earlier = |index: u16| old.iter().find(|(known, _)| *known == index).map(|(_, area)| *area);
            new.iter().map(|(index, area)| (*index, rect(earlier(*index), *area))).collect()
        };
        let island =
            |it: &Island| Island { area: rect(None, it.area), heading: rect(None, it.heading), ..*it };
        Layout {
            size: (to.size.0 * to.scale / scale, to.size.1 * to.scale / scale),
            scale,
            spots: to.spots.iter().enumerate().map(spot).collect(),
            groups: rects(&from.groups, &to.groups),
            figures: rects(&from.figures, &to.figures),
            islands: to.islands.iter().map(island).collect(),
            ellipse: rect(Some(from.ellipse), to.ellipse),
            is_parting: from.is_parting || from.islands != to.islands,
            ..to.clone()
        }
    }
}
