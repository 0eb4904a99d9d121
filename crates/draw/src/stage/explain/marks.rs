//! Reads a drawing back as a flat list of marks, in the stage's coordinates and from back to front.

use crate::stage::card::{CardDrawing, part_of};
use crate::stage::drawing::{Drawing, Stage};
use crate::stage::gaps::polylines;
use crate::stage::primitives::geometry::{Point, Rect, distance_to_segment};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::measures::{GAP, MARK, SPACE};
use crate::stage::primitives::shape::{Shape, Style};
use crate::stage::swarm::grid::Grid;
use crate::stage::swarm::marks::swarm_messages;
use netsplit_sim::{Card, CardId, MessageRole, Part};
use std::mem::discriminant;

/// Text on a shape that is at most this high is the shape's label, in px.
const LABELLED_MAX: f64 = 80.0;
/// Half the width of a hash ring's arcs, in px.
const ARC: f64 = 10.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layer {
    /// Links and cuts.
    Network,
    Group(u16),
    Figure(u16),
    /// A node in a swarm counts as a card.
    Card(CardId),
    Message(u64),
    /// A swarm's messages, which are painted without their numbers.
    Swarm,
}

impl Layer {
    /// Returns whether the layer's marks can be seen where a card is.
    pub fn is_above_ground(self) -> bool {
        matches!(self, Layer::Card(_) | Layer::Message(_))
    }
}

type Attributes = [(&'static str, String)];

#[derive(Clone, Debug)]
pub struct Mark<'a> {
    pub layer: Layer,
    pub kind: Kind,
    /// The CSS class of the shape's colour.
    pub colour: &'static str,
    pub area: Rect,
    /// The straight pieces of a line. Empty for any other shape.
    pub line: Vec<[Point; 2]>,
    /// The lines of text that the mark consists of, or that stand on it.
    pub texts: Vec<&'a str>,
    /// The index of the card's part that the mark is in, for [`part_of`].
    pub part: Option<usize>,
    /// The attributes of the innermost group that has any.
    pub attributes: &'a Attributes,
}

impl<'a> Mark<'a> {
    fn new(layer: Layer, kind: Kind, area: Rect) -> Self {
        Mark {
            layer,
            kind,
            colour: "",
            area,
            line: Vec::new(),
            texts: Vec::new(),
            part: None,
            attributes: &[],
        }
    }

    /// Returns whether the mark is of this kind, in whatever state.
    pub fn is_like(&self, kind: Kind) -> bool {
        discriminant(&self.kind) == discriminant(&kind)
    }

    pub fn attribute(&self, name: &str) -> Option<&'a str> {
        attribute(self.attributes, name)
    }

    pub fn label(&self) -> String {
        self.texts.join(" ")
    }

    /// Returns where a line starts and ends.
    pub fn ends(&self) -> [Point; 2] {
        let ends = self.line.first().zip(self.line.last());
        ends.map_or([self.area.middle(); 2], |(first, last)| [first[0], last[1]])
    }

    pub fn distance(&self, point: Point) -> f64 {
        let to_pieces = self.line.iter().map(|[from, to]| distance_to_segment(point, *from, *to));
        let distance = to_pieces.reduce(f64::min).unwrap_or_else(|| self.area.distance_to(point));
        if matches!(self.kind, Kind::Arc { .. }) { (distance - ARC).max(0.0) } else { distance }
    }

    /// Returns how unlikely it is that a pointer means this mark. A small mark wins over the large one beneath it.
    pub fn cost(&self, point: Point, reach: f64) -> Option<f64> {
        let size = match self.layer {
            Layer::Message(_) => GAP,
            _ if self.line.is_empty() => libm::sqrt(self.area.width.max(0.0) * self.area.height.max(0.0)),
            _ => 3.0 * SPACE,
        };
        let distance = self.distance(point);
        (distance <= reach).then_some(size + 5.0 * distance)
    }
}

fn attribute<'a>(attributes: &'a Attributes, name: &str) -> Option<&'a str> {
    attributes.iter().find(|(own, _)| *own == name).map(|(_, value)| value.as_str())
}

pub fn of_cards<'a>(stage: &Stage<'a>, drawing: &'a Drawing) -> Vec<Mark<'a>> {
    let Stage { layout, picture, cuts, attention, .. } = *stage;
    let mut out = Vec::new();
    let network = Reader::new(Layer::Network);
    network.read(&mut out, &cuts.shapes.0);
    for (nth, shape) in drawing.backdrop.0.iter().enumerate() {
        let group = layout.groups.get(nth).map(|(group, _)| Layer::Group(*group));
        let layer = group.or_else(|| figure_of(shape, stage).map(Layer::Figure));
        Reader::new(layer.unwrap_or(Layer::Network)).read(&mut out, std::slice::from_ref(shape));
    }
    network.read(&mut out, &drawing.links.0);
    for ((id, card), drawn) in (0..).map(CardId).zip(&picture.cards).zip(&drawing.cards) {
        let close_up = drawing.close_up.as_ref().filter(|_| attention.node.map(CardId::from) == Some(id));
        if let Some(drawn) = close_up.or(drawn.as_ref()) {
            let ring = drawn.timeout.map(|ring| ring.handle().moved(drawn.body.at));
            // The icon inside a ring is smaller, and so would always be pointed at instead.
            let is_in_ring = |mark: &Mark| {
                matches!(mark.kind, Kind::Sign(_))
                    && ring.is_some_and(|ring| ring.distance_to(mark.area.middle()) == 0.0)
            };
            out.extend(of_card(id, card, drawn).into_iter().filter(|mark| !is_in_ring(mark)));
            out.extend(ring.map(|area| Mark::new(Layer::Card(id), Kind::Timer, area)));
        }
    }
    network.read(&mut out, &cuts.marks.0);
    for shape in &drawing.messages.0 {
        let attributes = if let Shape::Group(own, _) = shape { &own[..] } else { &[] };
        if attribute(attributes, "data-message").is_none() {
            let figure = attribute(attributes, "data-figure").and_then(|figure| figure.parse().ok());
            Reader::new(figure.map_or(Layer::Network, Layer::Figure))
                .read(&mut out, std::slice::from_ref(shape));
        }
    }
    for (flight, bounds) in &drawing.flights {
        let kind = message_kind(flight.face.form, flight.message_dot.gone);
        let dot = Rect::around(flight.message_dot.at, MARK, MARK);
        let areas = [*bounds].into_iter().chain((!dot.overlaps(bounds)).then_some(dot));
        out.extend(areas.map(|area| Mark::new(Layer::Message(flight.number), kind, area)));
    }
    out
}

pub fn of_swarm<'a>(stage: &Stage<'a>, grid: &Grid) -> Vec<Mark<'a>> {
    let mut out = Vec::new();
    Reader::new(Layer::Network).read(&mut out, &stage.cuts.shapes.0);
    let node = |nth: usize| Mark::new(Layer::Card(CardId(nth as u16)), Kind::Card, grid.room(nth));
    out.extend((0..grid.count()).map(node));
    for (dot, at) in swarm_messages(stage.moment, grid, None, stage.attention.steps).dots {
        out.push(Mark::new(Layer::Swarm, message_kind(dot.form, dot.gone), Rect::around(at, GAP, GAP)));
    }
    out
}

fn message_kind(form: MessageRole, is_lost: bool) -> Kind {
    match form {
        _ if is_lost => Kind::Cross,
        MessageRole::Request => Kind::Request,
        MessageRole::Reply => Kind::Reply,
        MessageRole::Rejection => Kind::Rejection,
    }
}

/// Returns the figure that a shape of the backdrop belongs to. The stage draws a figure with lanes by itself.
fn figure_of(shape: &Shape, stage: &Stage) -> Option<u16> {
    let Shape::Group(attributes, shapes) = shape else { return None };
    let is_ring = matches!(shapes.first(), Some(Shape::Path(_, (Kind::NodeRing, _))));
    let is_of_lanes = !is_ring && attribute(attributes, "data-cut").is_none();
    let lanes = stage.layout.lane_figure.filter(|_| is_of_lanes).map(|figure| figure as u16);
    attribute(attributes, "data-figure").map_or(lanes, |figure| figure.parse().ok())
}

fn of_card<'a>(id: CardId, card: &Card, drawn: &'a CardDrawing) -> Vec<Mark<'a>> {
    let layer = Layer::Card(id);
    let mut out = vec![Mark::new(layer, Kind::Card, drawn.body)];
    let is_shown = |(nth, _): &&(usize, Rect)| match part_of(card, *nth) {
        Some(Part::Tags { tags, .. }) => !tags.is_empty(),
        Some(Part::Divider(name, _)) => !name.is_empty(),
        _ => true,
    };
    for (nth, area) in drawn.parts.iter().filter(is_shown) {
        out.push(Mark { part: Some(*nth), ..Mark::new(layer, Kind::Part, area.moved(drawn.body.at)) });
    }
    let mut shapes = Vec::new();
    Reader { origin: drawn.body.at, ..Reader::new(layer) }.read(&mut shapes, &drawn.contents.0);
    for mut mark in shapes {
        let middle = mark.area.middle() - drawn.body.at;
        mark.part = drawn.parts.iter().find(|(_, area)| area.distance_to(middle) < 1.0).map(|(nth, _)| *nth);
        if !mark.part.and_then(|nth| part_of(card, nth)).is_some_and(|part| is_covered(&mark, part)) {
            out.push(mark);
        }
    }
    out
}

/// Returns whether a part's own explanation covers one of its shapes.
fn is_covered(mark: &Mark, part: &Part) -> bool {
    match part {
        Part::Value(..)
        | Part::Note(_)
        | Part::Divider(..)
        | Part::Table(_)
        | Part::Tally(_)
        | Part::Gauge(_)
        | Part::ClockFace(_) => true,
        Part::Log(_) | Part::Cells { .. } => false,
        Part::Row(_) => matches!(mark.kind, Kind::Text | Kind::Padlock | Kind::RowPlate { .. }),
        Part::Document { .. } | Part::Tags { .. } | Part::Pieces(_) | Part::VectorClock { .. } => {
            mark.kind == Kind::Text
        }
    }
}

/// Turns the shapes of one group into marks.
#[derive(Clone, Copy)]
struct Reader<'a> {
    layer: Layer,
    attributes: &'a Attributes,
    origin: Point,
    scale: f64,
}

impl<'a> Reader<'a> {
    fn new(layer: Layer) -> Self {
        Reader { layer, attributes: &[], origin: Point::default(), scale: 1.0 }
    }

    fn read(self, out: &mut Vec<Mark<'a>>, shapes: &'a [Shape]) {
        for shape in shapes {
            match shape {
                Shape::Rect(rect, _, style) => self.add(out, *style, *rect, &[]),
                Shape::Circle(at, radius, style) => {
                    self.add(out, *style, Rect::around(*at, 2.0 * radius, 2.0 * radius), &[]);
                }
                Shape::Icon(_, at, scale, style) => {
                    self.add(out, *style, Rect::around(*at, SPACE * scale, SPACE * scale), &[]);
                }
                Shape::Path(data, _) if data.is_empty() => {}
                Shape::Path(data, style) => {
                    let lines = polylines(data);
                    let start = lines.last().map_or_default(|line| line[0]);
                    let line: Vec<[Point; 2]> =
                        lines.iter().flat_map(|it| it.array_windows().copied()).collect();
                    let corners = line.iter().flatten().map(|at| Rect::around(*at, 0.0, 0.0));
                    let area = corners.reduce(Rect::union).unwrap_or(Rect::around(start, MARK, MARK));
                    self.add(out, *style, area, &line);
                }
                Shape::Text(text) => self.add_text(out, &text.text, text.bounds(), text.style),
                Shape::Label(..) | Shape::Title(_) => {}
                Shape::Group(attributes, shapes) => self.inside(attributes).read(out, shapes),
            }
        }
    }

    fn inside(mut self, attributes: &'a Attributes) -> Self {
        if !attributes.is_empty() {
            self.attributes = attributes;
        }
        let transform = attribute(attributes, "transform").unwrap_or_default();
        if let [x, y, last] = numbers(transform)[..] {
            self.origin = self.origin + Point::new(x, y);
            self.scale = if transform.contains("scale") { last } else { 1.0 };
        }
        self
    }

    fn mark(self, (kind, colour): Style<Kind>, area: Rect) -> Mark<'a> {
        let area = area.scaled(self.scale).moved(self.origin);
        Mark { colour, attributes: self.attributes, ..Mark::new(self.layer, kind, area) }
    }

    fn add(self, out: &mut Vec<Mark<'a>>, style: Style<Kind>, area: Rect, line: &[[Point; 2]]) {
        if !matches!(style.0, Kind::Ornament(_)) {
            let line = line.iter().map(|piece| piece.map(|at| at * self.scale + self.origin)).collect();
            out.push(Mark { line, ..self.mark(style, area) });
        }
    }

    /// Text belongs to the shape that was drawn just before it, if it stands on that shape.
    fn add_text(self, out: &mut Vec<Mark<'a>>, text: &'a str, area: Rect, (_, colour): Style) {
        let own = Mark { texts: vec![text], ..self.mark((Kind::Text, colour), area) };
        let is_ground = |mark: &&mut Mark| {
            let is_plate = mark.line.is_empty()
                && !matches!(
                    mark.kind,
                    Kind::Text
                        | Kind::Region { .. }
                        | Kind::Island { .. }
                        | Kind::EmptySlot
                        | Kind::RowPlate { .. }
                );
            let has_room = mark.area.height <= LABELLED_MAX && mark.area.width + GAP >= own.area.width;
            mark.layer == own.layer && is_plate && has_room && mark.distance(own.area.middle()) == 0.0
        };
        if let Some(ground) = out.last_mut().filter(is_ground) {
            ground.texts.push(text);
        } else {
            out.push(own);
        }
    }
}

fn numbers(text: &str) -> Vec<f64> {
    text.split([' ', ',', '(', ')']).filter_map(|word| word.parse().ok()).collect()
}
