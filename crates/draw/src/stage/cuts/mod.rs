//! Draws cuts: the islands, the tear between them, the marks on links, and the buttons that heal.

pub mod between_lanes;
mod blocked_links;
pub mod hand_drawn;
mod headings;
pub mod position;

use super::card::fitted_layout;
use super::content::sides::Sides;
use super::gaps;
use super::layout::Layout;
use super::primitives::geometry::{Point, Rect, length, path, point_at};
use super::primitives::kind::{Kind, LinkState};
use super::primitives::measures::{GAP, HAIR, PADDING, SPACE};
use super::primitives::shape::{Align, Shapes, side_class};
use super::primitives::text::Font;
use super::route::Route;
use crate::numbers::{px, translate};
use headings::Heading;
use netsplit_engine::moment::Moment;
use netsplit_sim::{CardId, Cut, CutId, NodeId, NodeSet, Picture, sorted_indices};
use netsplit_text::t;
use position::{CutForm, CutLine};

const BUTTON_HEIGHT: f64 = 24.0;
/// More headings than this can't be read if they have to be shortened to share the strip.
const CROWDED_HEADINGS_MAX: usize = 4;
/// The distance from one corner of the tear to the next, and how far each stands out, in px.
const TOOTH_LENGTH: f64 = 14.0;
const TOOTH_DEPTH: f64 = 4.0;
/// The radius of a one-way cut's sign, in px.
const SIGN_RADIUS: f64 = 13.0;
/// An arrow that is struck out, as on a road sign.
const ONE_WAY: &str = "M-8 0H9M5.5 -3.5L9 0L5.5 3.5M-9 -9L9 9";

/// Everything that the drawing of the cuts depends on.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CutsRequest {
    cuts: Vec<Cut>,
    sides: Sides,
    /// Indexed like the sides.
    headings: Vec<Heading>,
    /// For each card, the node whose side it is on.
    hosts: Vec<NodeId>,
    nodes: usize,
    layout: Layout,
}

impl CutsRequest {
    /// `hidden` are the nodes that a lesson hides.
    pub fn new(moment: &Moment, picture: &Picture, layout: &Layout, hidden: &[NodeId]) -> Self {
        if moment.frame.cuts.is_empty() || layout.is_parting {
            return CutsRequest::default();
        }
        Self::with_sides(moment, picture, fitted_layout(layout, picture), Sides::of(moment, picture, hidden))
    }

    pub(super) fn with_sides(moment: &Moment, picture: &Picture, layout: Layout, sides: Sides) -> Self {
        CutsRequest {
            cuts: moment.frame.cuts.clone(),
            headings: Heading::all(moment, picture, &sides),
            sides,
            hosts: (0..)
                .map(NodeId)
                .zip(&picture.cards)
                .map(|(own, card)| card.host.unwrap_or(own))
                .collect(),
            nodes: moment.frame.nodes.len(),
            layout,
        }
    }
}

/// The cuts as they are drawn.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cuts {
    pub lines: Vec<CutLine>,
    /// The islands, their headings and the tears. They lie beneath everything else.
    pub shapes: Shapes,
    /// The sides' marks on cards that can't move. They lie above the cards.
    pub marks: Shapes,
    /// The place of each cut's button, in the order of `lines`.
    pub buttons: Vec<Rect>,
    /// For each node, the index of its island in the layout.
    islands: Vec<Option<usize>>,
    /// The middle line of the gutter after each island but the last.
    gutters: Vec<[Point; 2]>,
    hosts: Vec<NodeId>,
    selected: Option<CutId>,
}

impl Cuts {
    pub fn new(request: &CutsRequest, selected: Option<CutId>) -> Self {
        Self::in_layout(request, &request.layout, selected)
    }

    /// Like [`Cuts::new`], for a swarm, whose layout isn't part of the request.
    pub(super) fn in_layout(request: &CutsRequest, layout: &Layout, selected: Option<CutId>) -> Self {
        let CutsRequest { cuts, sides, headings, hosts, nodes, .. } = request;
        if cuts.is_empty() {
            return Cuts::default();
        }
        let island = |node: usize| {
            let side = sides.of_node(node.into())?;
            layout.tear.map(|_| side).or_else(|| layout.islands.iter().position(|island| island.side == side))
        };
        let gutters = layout.islands.windows(2).map(|pair| pair[0].gutter_line(&pair[1]));
        let mut out = Cuts {
            lines: cuts.iter().map(|cut| CutLine::new(cut, sides, layout, *nodes)).collect(),
            islands: (0..*nodes).map(island).collect(),
            gutters: gutters.chain(layout.tear.map(|tear| tear.line())).collect(),
            hosts: hosts.clone(),
            selected,
            ..Cuts::default()
        };
        out.place_buttons(layout);
        for island in &layout.islands {
            headings[island.side].draw_island(&mut out.shapes, island);
        }
        if let Some(tear) = &layout.tear {
            for (side, heading) in headings.iter().enumerate() {
                heading.draw_beside_tear(&mut out.shapes, tear, side);
            }
        }
        out.draw_strip(request, layout);
        for (line, button) in
            out.lines.iter().zip(&out.buttons).filter(|(it, _)| !crosses_figures(it, layout))
        {
            out.shapes.0.extend(seam(line, *button, &[], layout, selected).0);
        }
        out
    }

    /// Puts each button at the far end of a gutter or of the strip, or else on the mark of a link. Cuts that end in
    /// the same place share their button. On a tear, it moves back until it covers no card.
    fn place_buttons(&mut self, layout: &Layout) {
        let size = Point::new(Font::SmallBold.width(button_text()) + SPACE, BUTTON_HEIGHT);
        let strip = layout.strip.unwrap_or(Rect { height: BUTTON_HEIGHT, ..layout.bounds() });
        let strip_line = [strip.at.x, strip.right()].map(|x| Point::new(x, strip.at.y + BUTTON_HEIGHT / 2.0));
        for line in &self.lines {
            let (start, end) = match (line.form, line.lines.last()) {
                (CutForm::Links, tick) => {
                    let middle = tick.map_or_default(|tick| point_at(tick, length(tick) / 2.0));
                    self.buttons.push(Rect::around(middle, BUTTON_HEIGHT, BUTTON_HEIGHT));
                    continue;
                }
                (CutForm::Gutters, Some(gutter)) => (gutter[0], gutter[1]),
                _ => (strip_line[0], strip_line[1]),
            };
            let back = (start - end).unit();
            let step = back * (size.dot(back).abs() + GAP);
            let mut place = Rect::around(end + step * 0.5, size.x, size.y);
            if let Some(tear) = &layout.tear {
                let at = |step: u32| Rect::around(end + back * (GAP * f64::from(step)), size.x, size.y);
                let is_free = |place: &Rect| layout.shown().all(|(_, spot)| spot.room.gap_to(place) > HAIR);
                let steps = (start.distance(end) / GAP) as u32;
                let mut places = (0..steps).map(|step| at(step).pushed_into(&tear.area, HAIR));
                place = places.find(is_free).unwrap_or(place);
            }
            while place.overlaps_any(&self.buttons) && !self.buttons.contains(&place) {
                place = place.moved(step);
            }
            self.buttons.push(place);
        }
    }

    /// Draws the headings of sides that can't move apart. They share the strip by how much they have to say.
    fn draw_strip(&mut self, request: &CutsRequest, layout: &Layout) {
        let Some(strip) = layout.strip else { return };
        let buttons = self.buttons.iter().filter(|button| button.overlaps(&strip));
        let end = buttons.map(|button| button.at.x - PADDING).fold(strip.right(), f64::min);
        let wanted: f64 = request.headings.iter().map(Heading::width).sum();
        let share = ((end - strip.at.x) / wanted).min(1.0);
        for (nth, members) in request.sides.all.iter().enumerate() {
            headings::mark_members(&mut self.marks, nth, members, layout);
        }
        let count = request.headings.len();
        if count > CROWDED_HEADINGS_MAX && share < 1.0 {
            return headings::draw_for_many_sides(
                &mut self.shapes,
                count,
                Rect { width: end - strip.at.x, ..strip },
            );
        }
        let mut room = strip;
        // Where the sides stand beside each other, each heading is above its own.
        let left_end = |side: &NodeSet| {
            let lefts = side.iter().filter_map(|node| layout.spot(node)).map(|spot| spot.room.at.x as u64);
            lefts.min().unwrap_or_default()
        };
        for nth in sorted_indices(request.sides.all.iter().map(left_end)) {
            let heading = &request.headings[nth];
            room.width = heading.width() * share;
            heading.draw_in_strip(&mut self.shapes, nth, room);
            room.at.x += room.width;
        }
    }

    /// Draws the signs that a static figure has in place of the buttons that heal.
    pub fn signs(&self) -> impl Iterator<Item = Shapes> {
        let signs = self.cuts_by_button().into_iter().filter(|(_, lines)| lines[0].form != CutForm::Links);
        signs.map(|(rect, _)| button_shapes(rect, Some(t!(noun: "cut"))))
    }

    /// Returns the place of each button, with the cuts that it heals.
    pub fn cuts_by_button(&self) -> Vec<(Rect, Vec<&CutLine>)> {
        let mut all: Vec<(Rect, Vec<&CutLine>)> = Vec::new();
        for (line, button) in self.lines.iter().zip(&self.buttons) {
            match all.iter_mut().find(|(place, _)| place == button) {
                Some((_, lines)) => lines.push(line),
                None => all.push((*button, vec![line])),
            }
        }
        all
    }

    /// Returns whether a cut blocks the way from one card to another.
    pub fn blocks(&self, from: CardId, to: CardId) -> bool {
        let ends = self.hosts.get(from.index()).zip(self.hosts.get(to.index()));
        ends.is_some_and(|(from, to)| self.lines.iter().any(|line| line.cut.blocks(*from, *to)))
    }

    fn island_of(&self, card: CardId) -> Option<usize> {
        *self.islands.get(self.hosts.get(card.index())?.index())?
    }

    /// Returns whether a gutter lies between two cards.
    pub fn are_apart(&self, a: CardId, b: CardId) -> bool {
        self.island_of(a).zip(self.island_of(b)).is_some_and(|(a, b)| a != b)
    }

    /// Returns the fraction of a route between two nodes at which a cut stops it.
    pub fn stop(&self, from: NodeId, to: NodeId, route: &Route) -> Option<f64> {
        let blocking = self.lines.iter().filter(|line| line.cut.blocks(from, to));
        blocking.filter_map(|line| line.crossing(route)).reduce(f64::min)
    }

    /// Draws the straight borders and tears over the figures in `backdrop`.
    pub fn draw_borders(&self, backdrop: &mut Shapes, layout: &Layout) {
        for (line, button) in
            self.lines.iter().zip(&self.buttons).filter(|(it, _)| crosses_figures(it, layout))
        {
            // Lanes show the cut themselves, as a part of their history.
            let mut gaps = Vec::from_iter(layout.lanes().map(|lanes| lanes.inflated(1.0)));
            gaps.extend(layout.strip.map(|strip| strip.inflated(PADDING)));
            backdrop.0.extend(seam(line, *button, &gaps, layout, self.selected).0);
        }
    }
}

/// Returns whether a cut runs through the picture, because the cards haven't moved apart.
fn crosses_figures(line: &CutLine, layout: &Layout) -> bool {
    line.form != CutForm::Links && layout.islands.is_empty()
}

/// Tints a region in the colour of one side, and the rest of the stage in that of the other.
pub fn tint_sides(out: &mut Shapes, region: &[Point], side: usize, stage: Rect) {
    let region = path(region, true);
    let mut both = Shapes::default();
    both.path(path(&stage.corners(), true) + &region, ("tint", side_class(1 - side)));
    both.path(region, ("tint", side_class(side)));
    out.group(vec![("fill-rule", "evenodd".to_owned())], both);
}

/// Draws a cut's lines, leaving out the `gaps`.
fn seam(line: &CutLine, button: Rect, gaps: &[Rect], layout: &Layout, selected: Option<CutId>) -> Shapes {
    let mut out = Shapes::default();
    for link in &line.links {
        out.path(link.path(), (Kind::Link { state: LinkState::Cut, is_busy: false }, ""));
    }
    let mut shapes = Shapes::default();
    for points in line.lines.iter().filter(|_| !line.is_scattered()) {
        let points = match line.form {
            CutForm::Gutters => zigzag(points[0], points[1] - (points[1] - points[0]).unit() * PADDING),
            _ => points.clone(),
        };
        let stroke = gaps::interrupted(&points, gaps).unwrap_or_else(|| path(&points, false));
        if !stroke.is_empty() {
            // A vertical line has no width, so tools that drive the page would regard the cut as invisible.
            shapes.path(stroke + "l.1 .1", (Kind::Seam, ""));
        }
    }
    if shapes.0.is_empty() && line.form == CutForm::Borders {
        // Without a line on the stage, the cut is where its button is.
        shapes.rect(button, 0.0, (Kind::Ornament("hit"), ""));
    }
    if let Some((at, way)) = one_way_sign(line, layout) {
        let mut sign = Shapes::default();
        sign.circle(Point::default(), SIGN_RADIUS, (Kind::OneWaySign, ""));
        sign.path(ONE_WAY.to_owned(), (Kind::OneWaySign, ""));
        let angle = px(libm::atan2(way.y, way.x).to_degrees());
        let place = format!("{} rotate({angle})", translate(at.x, at.y));
        shapes.group(vec![("class", "one-way".to_owned()), ("transform", place)], sign);
    }
    let class = if selected == Some(line.cut.id) { "seam chosen" } else { "seam" };
    out.group(vec![("class", class.to_owned()), ("data-cut", line.cut.id.to_string())], shapes);
    out
}

/// Returns the corners of a zigzag from one point to another.
fn zigzag(start: Point, end: Point) -> Vec<Point> {
    let teeth = (start.distance(end) / TOOTH_LENGTH).max(1.0) as u32;
    let aside = (end - start).unit().turned() * TOOTH_DEPTH;
    let corner = |nth: u32| {
        start.towards(end, f64::from(nth) / f64::from(teeth))
            + aside * if nth.is_multiple_of(2) { 1.0 } else { -1.0 }
    };
    (0..=teeth).map(corner).collect()
}

/// Returns the place of a one-way cut's sign, and the direction that is blocked.
fn one_way_sign(line: &CutLine, layout: &Layout) -> Option<(Point, Point)> {
    let points = line.lines.first().filter(|_| line.cut.one_way)?;
    // Lanes show the past, so the sign belongs at their present end.
    let along = if layout.lanes().is_some() { length(points) - 2.0 * SPACE } else { length(points) / 2.0 };
    let at = point_at(points, along);
    let sender = line.cut.sides.first()?.iter().find_map(|node| layout.spot(node))?.middle();
    let across = (*points.last()? - points[0]).unit().turned();
    Some((at, if (at - sender).dot(across) >= 0.0 { across } else { across * -1.0 }))
}

/// Returns the visible text of a cut's button.
pub fn button_text() -> &'static str {
    t!("Heal")
}

/// Draws a cut's button with this text. A cut of a single link gets only a target to click.
pub fn button_shapes(rect: Rect, text: Option<&str>) -> Shapes {
    let mut out = Shapes::default();
    out.rect(rect, rect.height / 2.0, (if text.is_some() { "face" } else { "hit" }, ""));
    out.text(text.unwrap_or_default(), rect.middle(), Align::Middle, Font::SmallBold, ("toned", "tone-bad"));
    out
}

/// Returns the accessible name of a cut's button.
pub fn button_name(cut: &Cut, names: &[String]) -> String {
    let sides = cut.sides.iter().map(|side| side.names_or_count(names));
    if cut.one_way {
        return t!("{face} from {way}", face = t!("Heal cut"), way = way_words(sides));
    }
    let sides = sides.reduce(|one, other| t!("{one} and {other}", one, other)).unwrap_or_default();
    t!("{face} between {sides}", face = t!("Heal partition"), sides)
}

/// Describes the direction that a one-way cut blocks, as in `n1 to n2 n3`.
pub fn way_words(sides: impl Iterator<Item = String>) -> String {
    sides.reduce(|from, to| t!("{from} to {to}", from, to)).unwrap_or_default()
}
