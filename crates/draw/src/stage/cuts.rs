//! Draws cuts: their lines, the tint of each side, what each side can still do, and the button that heals.

use super::cut_line::CutLine;
use super::gaps;
use super::geometry::{Point, Rect, cheapest, clipped, length, nearest_place, path, point_at};
use super::lane_cuts::Bands;
use super::layout::Layout;
use super::route::Route;
use super::shape::{Align, Shapes, side_class};
use super::side_notes::{self, Surroundings};
use super::text::Font;
use super::tidy_cut::field;
use super::wires::Wire;
use crate::numbers::{px, translate};
use netsplit_engine::moment::CutStroke;
use netsplit_sim::{Axis, CardId, Cut, CutId, NodeId, NodeSet, SideNote};
use netsplit_text::t;

const BUTTON_HEIGHT: f64 = 24.0;

/// Everything that the drawing of the cuts depends on, apart from the layout.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CutsRequest {
    pub cuts: Vec<Cut>,
    pub nodes: usize,
    pub strokes: Vec<CutStroke>,
    pub notes: Vec<SideNote>,
    /// The nodes that have crashed.
    pub down: NodeSet,
    /// The width of each group's label, in px.
    pub label_widths: Vec<f64>,
}

/// The cuts as they are drawn.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cuts {
    pub lines: Vec<CutLine>,
    /// The tints and the sides' notes. They lie beneath the cards.
    pub shapes: Shapes,
    /// The place of each cut's button, in the order of `lines`.
    pub buttons: Vec<Rect>,
    /// The places of the sides' notes.
    pub notes: Vec<Rect>,
    /// The lanes, if they show the cuts themselves.
    history: Option<Rect>,
    /// For each card, the node whose side it is on.
    hosts: Vec<NodeId>,
    selected: Option<CutId>,
}

impl Cuts {
    pub fn new(request: &CutsRequest, layout: &Layout, selected: Option<CutId>) -> Self {
        if request.cuts.is_empty() {
            return Cuts::default();
        }
        let line = |cut| CutLine::new(cut, layout, request.nodes, &request.strokes);
        let history = layout.lanes().filter(|_| Bands::of(layout, request.nodes).is_some());
        let hosts = (0..layout.spots.len()).map(|card| host(card, layout, request.nodes)).collect();
        let mut out = Cuts {
            lines: request.cuts.iter().map(line).collect(),
            history,
            hosts,
            selected,
            ..Cuts::default()
        };
        let labels = layout.groups.iter().zip(&request.label_widths).filter_map(|(group, width)| {
            // Where lines flow downwards, a label might have stepped aside.
            let width = if layout.flow == Some(Axis::Column) { 310.0 } else { width + 16.0 };
            group.map(|group| Rect { height: 24.0, width: group.width.min(width), ..group })
        });
        let figures = layout.figures.iter().flatten().copied().filter(|figure| *figure != layout.ellipse);
        let middle = Some(Rect::around(layout.ellipse.middle(), 150.0, 70.0))
            .filter(|_| layout.figures.contains(&Some(layout.ellipse)));
        let mut taken: Vec<Rect> =
            layout.shown().map(|(_, spot)| spot.room).chain(labels).chain(figures).chain(middle).collect();
        // Only the latest partition is tinted, because overlapping tints would be unreadable.
        let latest = out.lines.iter().rev().find(|line| !line.single);
        let mut tints = Shapes::default();
        match latest {
            Some(line) if request.notes.is_empty() => tint(&mut tints, line, layout),
            Some(_) => side_notes::tint(&mut tints, &request.notes, &out.lines, layout, request.nodes),
            None => {}
        }
        out.shapes.group(Vec::new(), tints);
        let wires = Wire::all(layout);
        for line in &out.lines {
            let button = button(line, layout, &taken, &wires);
            taken.push(button.widened(8.0));
            out.buttons.push(button);
        }
        // Notes that all say the same would only repeat the status.
        let are_alike =
            request.notes.len() != 1 && request.notes.windows(2).all(|pair| pair[0].text == pair[1].text);
        match &out.lines[..] {
            [line] if line.single || line.cut.one_way => {}
            [line] if are_alike => caption(&mut out.shapes, line, layout, &taken),
            lines => {
                let mut around = Surroundings { layout, lines, wires: &wires, down: &request.down, taken };
                out.notes.extend(request.notes.iter().filter_map(|note| around.write(&mut out.shapes, note)));
            }
        }
        out
    }

    /// Returns whether a cut blocks the way from one card to another.
    pub fn blocks(&self, from: CardId, to: CardId) -> bool {
        let ends = self.hosts.get(from.index()).zip(self.hosts.get(to.index()));
        ends.is_some_and(|(from, to)| self.lines.iter().any(|line| line.cut.blocks(*from, *to)))
    }

    /// Returns the fraction of a route between two nodes at which a cut stops it.
    pub fn stop(&self, from: NodeId, to: NodeId, route: &Route) -> Option<f64> {
        let blocking = self.lines.iter().filter(|line| line.cut.blocks(from, to));
        blocking.filter_map(|line| line.crossing(route)).reduce(f64::min)
    }

    /// Draws the lines over the groups and figures in `backdrop`, sparing their words.
    pub fn draw_lines(&self, backdrop: &mut Shapes) {
        for line in &self.lines {
            let mut gaps = gaps::for_text(backdrop);
            let history = self.history.filter(|_| !line.single);
            gaps.extend(history.map(|lanes| lanes.inflated(1.0)));
            // A single link's zigzag is so short that a gap could swallow it.
            gaps.retain(|_| !line.single);
            // Where the lanes show the past, a one-way sign belongs at their present end.
            let sign_at = if history.is_some() { 0.95 } else { 0.5 };
            seam(backdrop, line, &gaps, sign_at, self.selected == Some(line.cut.id));
        }
    }
}

/// A card that isn't a node, such as a znode, belongs to the only node of its group. Any other stands for itself.
fn host(card: usize, layout: &Layout, nodes: usize) -> NodeId {
    let holds =
        |group: &Rect, card: usize| layout.spots[card].is_shown && group.overlaps(&layout.spots[card].body);
    let group = layout.groups.iter().flatten().find(|group| card >= nodes && holds(group, card));
    let mut members = (0..nodes).filter(|node| group.is_some_and(|group| holds(group, *node)));
    members.next().filter(|_| members.next().is_none()).unwrap_or(card).into()
}

fn tint(out: &mut Shapes, line: &CutLine, layout: &Layout) {
    let Some((region, side)) = &line.region else {
        for (side, cards) in line.sides.iter().enumerate() {
            let mut patches = Shapes::default();
            for card in cards {
                patches.rect(card.inflated(9.0), 15.0, ("", ""));
            }
            out.group(vec![("class", format!("patches {}", side_class(side)))], patches);
        }
        return;
    };
    let field = field(layout);
    tint_sides(out, &clipped(region, &field), *side, field);
}

/// Tints a region in the colour of one side, and the rest of the stage in that of the other.
pub fn tint_sides(out: &mut Shapes, region: &[Point], side: usize, stage: Rect) {
    let region = path(region, true);
    let mut both = Shapes::default();
    both.path(path(&stage.corners(), true) + &region, ("tint", side_class(1 - side)));
    both.path(region, ("tint", side_class(side)));
    out.group(vec![("fill-rule", "evenodd".to_owned())], both);
}

/// Draws a cut's lines, with a gap wherever they would strike through `words`.
fn seam(out: &mut Shapes, line: &CutLine, words: &[Rect], sign_at: f64, is_selected: bool) {
    let mut shapes = Shapes::default();
    for points in &line.lines {
        let stroke = gaps::interrupted(points, words).unwrap_or_else(|| path(points, false));
        if !stroke.is_empty() {
            // A vertical line has no width, so tools that drive the page would regard the cut as invisible.
            shapes.path(stroke + "l.1 .1", ("", ""));
        }
    }
    if let Some((at, way)) = one_way_arrow(line, sign_at) {
        let mut sign = Shapes::default();
        sign.circle(Point::default(), 13.0, ("", ""));
        // An arrow that is struck out, as on a road sign.
        sign.path("M-8 0H9M5.5 -3.5L9 0L5.5 3.5M-9 -9L9 9".to_owned(), ("", ""));
        let turn =
            format!("{} rotate({})", translate(at.x, at.y), px(libm::atan2(way.y, way.x).to_degrees()));
        shapes.group(vec![("class", "one-way".to_owned()), ("transform", turn)], sign);
    }
    let class = if is_selected { "seam chosen" } else { "seam" };
    out.group(vec![("class", class.to_owned()), ("data-cut", line.cut.id.to_string())], shapes);
}

/// Returns a point every `step` px along a line.
fn along(points: &[Point], step: f64) -> Vec<Point> {
    (0..=(length(points) / step) as u32).map(|nth| point_at(points, f64::from(nth) * step)).collect()
}

/// Returns the position of a one-way cut's arrow, `share` of the way from the top left, and the blocked direction.
fn one_way_arrow(line: &CutLine, share: f64) -> Option<(Point, Point)> {
    let points = line.lines.first().filter(|_| line.cut.one_way)?;
    let way = *points.last()? - points[0];
    let share = if way.x + way.y < 0.0 { 1.0 - share } else { share };
    let at = point_at(points, length(points) * share);
    let first = line.sides.first()?.first()?.middle();
    let across = way.unit().turned();
    Some((at, if (at - first).dot(across) >= 0.0 { across } else { across * -1.0 }))
}

/// Places a cut's button on its line, clear of cards and messages, and near an end, preferably the bottom right one.
fn button(line: &CutLine, layout: &Layout, taken: &[Rect], wires: &[Wire]) -> Rect {
    if line.single {
        let middle = line.lines.first().map(|tick| point_at(tick, length(tick) / 2.0));
        return Rect::around(middle.unwrap_or_default(), BUTTON_HEIGHT, BUTTON_HEIGHT);
    }
    let width = Font::SmallBold.width(button_text()) + 18.0;
    let place = |at: Point| Rect::around(at, width, BUTTON_HEIGHT).pushed_inside(layout.size, 6.0);
    let steps = line.lines.iter().flat_map(|points| along(points, 8.0));
    // A line can go on outside the stage, where a button would seem to belong to nothing.
    let places: Vec<Rect> = steps.filter(|at| layout.bounds().distance_to(*at) < 1.0).map(place).collect();
    // On a full stage, the button covers a label or a figure rather than a card.
    let cards: Vec<Rect> = layout.shown().map(|(_, spot)| spot.body).collect();
    let cost = |place: &Rect| {
        let ends = line.lines.iter().flat_map(|points| [points.first(), points.last()]).flatten();
        let to_end = ends.map(|end| place.middle().distance(*end)).fold(150.0, f64::min);
        let crossed = wires.iter().filter(|wire| wire.runs_through(place.inflated(10.0))).count() as f64;
        to_end + 100.0 * crossed
            - 10.0 * place.gap_to_any(&cards).min(24.0)
            - 0.03 * place.at.x
            - 0.1 * place.at.y
    };
    let on_line = |taken: &[Rect]| {
        cheapest(&places, |place| (!place.overlaps_any(taken)).then(|| cost(place))).copied()
    };
    let end = on_line(&[]).unwrap_or_default();
    let off_line = |taken: &[Rect]| {
        nearest_place((width, BUTTON_HEIGHT), end.middle(), &layout.bounds(), |place| {
            !place.overlaps_any(taken)
        })
    };
    let rooms: Vec<Rect> = layout.shown().map(|(_, spot)| spot.room).collect();
    // The reader might switch on vector clocks, which hang below the cards.
    let clocks = rooms.iter().map(|room| room.moved(Point::new(0.0, 16.0)).widened(16.0));
    let roomy: Vec<Rect> = clocks.chain(taken.iter().copied()).collect();
    // A figure that a cut runs through, such as a bus, is mostly empty.
    let mut dense = taken.to_vec();
    dense.retain(|area| !layout.figures.contains(&Some(*area)));
    let best = [&roomy, taken, &dense].into_iter().find_map(on_line);
    best.or_else(|| off_line(taken)).or_else(|| on_line(&cards)).or_else(|| off_line(&cards)).unwrap_or(end)
}

/// Says what the line is, near its top left end, beside it if there is room and otherwise on it.
fn caption(out: &mut Shapes, line: &CutLine, layout: &Layout, taken: &[Rect]) {
    let text = t!("network partition");
    let points = || line.lines.iter().flatten().copied();
    let Some(end) = points().min_by(|a, b| (a.x + a.y).total_cmp(&(b.x + b.y))) else { return };
    let is_free = |place: &Rect| {
        !place.overlaps_any(taken)
            && !line.runs_through(place.inflated(3.0))
            && line.runs_through(place.inflated(24.0))
    };
    let size = (Font::SmallBold.width(text), Font::SmallBold.height());
    let on_line = || {
        let steps = line.lines.iter().flat_map(|points| along(points, 4.0));
        let steps = steps.flat_map(|at| [0.0, 6.0, -6.0].map(|down| at + Point::new(0.0, down)));
        let mut places = steps.map(|at| Rect::around(at, size.0, size.1).pushed_inside(layout.size, 6.0));
        let place = places.find(|place| !place.widened(4.0).overlaps_any(taken))?;
        out.rect(place.widened(4.0), 6.0, ("blank", ""));
        Some(place)
    };
    if let Some(place) = nearest_place(size, end, &layout.bounds().inflated(-6.0), is_free).or_else(on_line) {
        out.text(text, (place.middle(), Align::Middle), Font::SmallBold, ("toned halo", "tone-bad"));
    }
}

/// Returns the visible text of a cut's button.
pub fn button_text() -> &'static str {
    t!("Heal")
}

/// Draws a cut's button with this text. A cut of a single link gets only a target to click.
pub fn button_shapes(rect: Rect, text: Option<&str>) -> Shapes {
    let mut out = Shapes::default();
    out.rect(rect, rect.height / 2.0, (if text.is_some() { "face" } else { "hit" }, ""));
    out.text(
        text.unwrap_or_default(),
        (rect.middle(), Align::Middle),
        Font::SmallBold,
        ("toned", "tone-bad"),
    );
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
