//! Turns a picture and its layout into shapes, for one instant. The page and the exports draw the same
//! [`Drawing`], and differ only in that the page's is interactive.

use super::card::{CardContext, CardDrawing, CardSize, LogGrid, fitted, timeout_bar};
use super::clock_rows::{ClockRows, ROWS_MAX};
use super::cuts::{Cuts, CutsRequest};
use super::figures::causal_order::{self, Plan};
use super::figures::{self, FigureContext, sequence};
use super::geometry::{Point, Rect};
use super::in_flight::{Flight, LinkTraffic};
use super::layout::{Detail, Layout};
use super::look::Highlights;
use super::picture::shows_clocks;
use super::shape::{Shapes, Text};
use super::text::Font;
use super::waiting::with_waiting_time;
use super::{groups, links, messages, side_notes};
use netsplit_engine::moment::Moment;
use netsplit_sim::{CardId, Frame, Health, MessageRecord, NodeId, Part, PayloadContent, Picture};

/// What the reader is doing on the stage.
#[derive(Clone, Copy, Debug, Default)]
pub struct Attention {
    pub node: Option<NodeId>,
    pub message: Option<u64>,
    pub hovered: Option<u64>,
    /// The area that the selection's action bar covers.
    pub bar: Option<Rect>,
    /// Whether the reader prefers reduced motion.
    pub steps: bool,
}

/// Everything that a drawing depends on.
#[derive(Clone, Copy)]
pub struct Stage<'a> {
    pub moment: &'a Moment<'a>,
    pub picture: &'a Picture,
    pub layout: &'a Layout,
    pub cuts: &'a Cuts,
    pub light: &'a Highlights,
    pub attention: Attention,
}

/// The stage at one instant. From back to front, the layers are the backdrop, links, dots, cuts, cards,
/// timeouts and messages.
#[derive(Default)]
pub struct Drawing {
    /// Groups, figures and the lines of cuts.
    pub backdrop: Shapes,
    pub links: Shapes,
    /// The messages that are only dots. They pass beneath the cards, so that they never hide a word.
    pub dots: Shapes,
    /// Indexed like the picture's cards. `None` for those that aren't on the stage.
    pub cards: Vec<Option<CardDrawing>>,
    pub timeouts: Shapes,
    /// The nodes' vector clocks, and the messages that show words or cells.
    pub messages: Shapes,
    /// The selected node's full card, if the layout shows less than that.
    pub close_up: Option<CardDrawing>,
    /// The messages in flight, each with the area in which it can be clicked.
    pub flights: Vec<(Flight, Rect)>,
    /// Cards and whatever else mustn't be covered.
    pub solids: Vec<Rect>,
}

impl CutsRequest {
    pub fn new(moment: &Moment, picture: &Picture) -> Self {
        let frame = moment.frame;
        if frame.cuts.is_empty() {
            return CutsRequest::default();
        }
        CutsRequest {
            cuts: frame.cuts.clone(),
            nodes: frame.nodes.len(),
            strokes: moment.cut_strokes.to_vec(),
            notes: side_notes::of(moment, picture),
            down: frame
                .nodes
                .iter()
                .filter(|node| node.health == Health::Crashed)
                .map(|node| node.id)
                .collect(),
            label_widths: picture.groups.iter().map(|group| Font::SmallBold.width(&group.label)).collect(),
        }
    }
}

/// Draws the cards of a picture. `earlier` is the same picture a moment ago, and `time` is in µs. The names of
/// a log's marks give way to `notes`.
pub fn cards(
    (picture, layout): (&Picture, &Layout),
    (frame, names): (&Frame, &[String]),
    earlier: Option<&Picture>,
    time: f64,
    notes: &[Rect],
) -> Vec<Option<CardDrawing>> {
    let grid = LogGrid::of(picture);
    let card = |(nth, card)| {
        let cx = CardContext {
            earlier: earlier.and_then(|earlier| earlier.cards.get(nth)),
            ..context(nth, frame, names, &grid, time)
        };
        let spot = layout.spot(CardId(nth as u16))?;
        let is_covered = |pill: &Rect| {
            pill.bottom() > layout.size.1
                || pill.overlaps_any(notes)
                || layout.shown().any(|(id, other)| id.index() != nth && other.body.overlaps(pill))
        };
        let draw = |card: &_, is_cramped| {
            CardDrawing::new(card, spot, layout.detail, CardContext { is_cramped, ..cx })
        };
        let fits = |drawn: &CardDrawing| drawn.log.is_none() || !drawn.attachments.iter().any(is_covered);
        let named = [false, true].into_iter().map(|is_cramped| draw(card, is_cramped)).find(fits);
        named.or_else(|| Some(draw(&without_mark_labels(card), false)))
    };
    picture.cards.iter().enumerate().map(card).collect()
}

/// Returns a card whose log has unnamed marks, for when there is no room for names below it.
fn without_mark_labels(card: &netsplit_sim::Card) -> netsplit_sim::Card {
    let mut card = card.clone();
    for part in &mut card.parts {
        if let Part::Log(log) = part {
            log.marks.iter_mut().for_each(|mark| mark.label.clear());
        }
    }
    card
}

fn context<'a>(
    card: usize,
    frame: &Frame,
    names: &'a [String],
    grid: &'a LogGrid,
    time: f64,
) -> CardContext<'a> {
    let node = frame.nodes.get(card);
    CardContext {
        name: names.get(card).map_or("", String::as_str),
        health: node.map_or(Health::Up, |node| node.health),
        stall: node
            .filter(|node| node.is_disk_stalled && node.health != Health::Crashed)
            .map(crate::describe::condition),
        fault: node.and_then(|node| node.fault),
        earlier: None,
        time,
        grid,
        is_cramped: false,
    }
}

/// The type of [`draw_figures`], which the page loads after its first frame.
pub type DrawFigures = fn(&Stage, &mut Drawing);

/// Draws the figures, rings, cuts' lines, vector clocks and messages.
pub fn draw_figures(stage: &Stage, out: &mut Drawing) {
    let flights = draw_backdrop(stage, out);
    out.backdrop.remove_text_under(&stage.cuts.notes);
    stage.cuts.draw_lines(&mut out.backdrop);
    if shows_clocks(stage.moment, stage.light) {
        draw_clocks(stage, out);
    }
    messages::draw(stage, out, flights);
}

fn draw_clocks(stage: &Stage, out: &mut Drawing) {
    let rows = ClockRows::new(stage.moment, stage.picture, stage.layout);
    let selected = stage.attention.node;
    let loose = out.backdrop.texts().into_iter().chain(stage.cuts.shapes.texts()).map(Text::bounds);
    let mut taken: Vec<Rect> =
        out.cards.iter().flatten().flat_map(CardDrawing::text_bounds).chain(loose).collect();
    taken.extend(out.close_up.as_ref().map(|card| card.body));
    taken.extend(&stage.cuts.buttons);
    let people = out.cards.iter().flatten().filter(|card| card.is_person);
    taken.extend(people.flat_map(|card| &card.attachments).map(|bubble| bubble.inflated(3.0)));
    let others = (0..stage.moment.names.short.len())
        .map(NodeId::from)
        .filter(|node| Some(*node) != selected && (!rows.is_crowd || stage.light.named.contains(node)));
    for node in selected.into_iter().chain(others).filter(|node| !stage.light.dims(*node)) {
        let Some(Some(card)) = out.cards.get_mut(node.index()) else { continue };
        let place = if Some(node) == selected {
            let card = out.close_up.as_ref().unwrap_or(card);
            let beside = rows.is_crowd.then(|| rows.draw_beside(&mut out.messages, node, card.body, &taken));
            beside.flatten().or_else(|| Some(rows.draw_in_full(&mut out.messages, node, card)))
        } else if rows.is_crowd {
            rows.draw_beside(&mut out.messages, node, card.body, &taken)
        } else {
            rows.draw(&mut out.messages, node, &taken)
        };
        card.spoken_clock = place.map(|_| rows.spoken(node));
        taken.extend(place.map(|place| place.widened(3.0)));
        out.solids.extend(place);
    }
    // A crowd shows at least one clock, or the switch would seem to do nothing.
    if rows.is_crowd && out.cards.iter().flatten().all(|card| card.spoken_clock.is_none()) {
        for (node, card) in (0..ROWS_MAX).map(NodeId::from).zip(&mut out.cards) {
            let is_up = stage.moment.frame.nodes[node.index()].health == Health::Up;
            let Some(card) = card.as_mut().filter(|_| is_up && !stage.light.dims(node)) else { continue };
            if let Some(place) = rows.draw_beside(&mut out.messages, node, card.body, &taken) {
                card.spoken_clock = Some(rows.spoken(node));
                out.solids.push(place);
                break;
            }
        }
    }
}

/// Draws the figures. If messages travel inside one, also returns them.
fn draw_backdrop(stage: &Stage, out: &mut Drawing) -> Option<Vec<Flight>> {
    let Stage { moment, picture, layout, light, .. } = *stage;
    figures::draw(
        &mut out.backdrop,
        FigureContext { moment, picture, layout, cards: &out.cards, cuts: stage.cuts },
    );
    let chosen = stage.attention.node.or(light.pointed.first().copied());
    let margin =
        if light.vector_clocks { ClockRows::new(moment, picture, layout).lane_margin() } else { 0.0 };
    if let Some(steps) = sequence::Steps::new(moment, picture, layout, chosen, margin) {
        out.solids.extend(sequence::draw(&mut out.backdrop, &steps, layout, stage.cuts));
        // The bands would hide the rings' labels.
        groups::rings(&mut out.backdrop, &light.rings, layout);
        return Some(stage.flights(&|number, message| steps.route(number, message)));
    }
    groups::rings(&mut out.backdrop, &light.rings, layout);
    if let Some(route) = figures::one_way_routes(picture, layout) {
        let is_shown = |number| stage.payload(number).is_none_or(|it| it.content != PayloadContent::Hidden);
        let mut flights =
            stage.flights(&|number, message| route(layout, message).filter(|_| is_shown(number)));
        for flight in &mut flights {
            flight.has_own_line = true;
            if moment.trace.message(flight.number).is_some_and(MessageRecord::is_held) {
                flight.queue_up();
            } else {
                flight.keep_off_the_ends();
            }
        }
        return Some(flights);
    }
    let diagram = Plan::new(moment, picture, layout, stage.cuts, light.vector_clocks)?;
    out.solids.extend(causal_order::draw(&mut out.backdrop, &diagram, (picture, layout), light));
    let mut flights = stage.flights(&|_, message| diagram.route(message));
    causal_order::park_held_messages(&mut flights, &diagram, &out.solids);
    Some(flights)
}

impl Stage<'_> {
    pub fn draw(&self) -> Drawing {
        self.draw_with(Some(draw_figures))
    }

    /// Like [`Stage::draw`], but leaves out the figures and the messages if `figures` is `None`.
    pub fn draw_with(&self, figures: Option<DrawFigures>) -> Drawing {
        // Each card's outline follows what the card shows at the moment.
        let mut layout = self.layout.clone();
        for (spot, card) in layout.spots.iter_mut().zip(&self.picture.cards) {
            *spot = fitted(card, *spot, layout.detail);
        }
        Stage { layout: &layout, ..*self }.draw_fitted(figures)
    }

    fn draw_fitted(&self, figures: Option<DrawFigures>) -> Drawing {
        let Stage { moment, picture, layout, light, .. } = *self;
        let frame = moment.frame;
        let time = moment.time_us;
        let can_flash = |part: &Part| match part {
            Part::Row(row) => !row.value.is_empty(),
            part => matches!(part, Part::Value(..)),
        };
        let flashes = layout.detail < Detail::Header
            && picture.cards.iter().flat_map(|card| &card.parts).any(can_flash);
        let earlier = flashes.then(&moment.earlier_picture).flatten();
        let cards =
            cards((picture, layout), (frame, moment.names.short), earlier.as_deref(), time, &self.cuts.notes);
        let mut out = Drawing { cards, close_up: self.close_up(frame), ..Drawing::default() };
        self.show_waiting_times(&mut out.cards, frame);
        self.shield_words_from_cuts(&mut out.cards);
        groups::draw(&mut out.backdrop, &picture.groups, layout);
        for (nth, (card, drawn)) in picture.cards.iter().zip(&out.cards).enumerate() {
            let Some(drawn) = drawn.as_ref().filter(|_| !light.dims(nth.into())) else { continue };
            if let Some(bar) = timeout_bar(card, &drawn.body, layout.detail, time) {
                // A timer that keeps being reset would only distract, so it stands out once it runs low.
                let kind = if bar.width > 0.55 * drawn.body.width { "solid ample" } else { "solid" };
                out.timeouts.rect(bar, 1.5, (kind, drawn.tone));
            }
        }
        let cards = out.cards.iter().flatten().chain(&out.close_up);
        out.solids = cards.flat_map(|card| card.attachments.iter().copied().chain([card.body])).collect();
        let buttons = self.cuts.lines.iter().zip(&self.cuts.buttons).filter(|(line, _)| !line.single);
        out.solids.extend(buttons.map(|(_, button)| *button));
        if let Some(figures) = figures {
            figures(self, &mut out);
        } else {
            out.links =
                links::draw((picture, layout), (frame, self.cuts), (&[], &LinkTraffic::default()), light);
        }
        out
    }

    /// Puts a plate behind the words outside a box that a cut's line would strike through.
    fn shield_words_from_cuts(&self, cards: &mut [Option<CardDrawing>]) {
        for line in &self.cuts.lines {
            for card in cards.iter_mut().flatten() {
                let bare = card.text_bounds().filter(|text| card.is_person || !text.overlaps(&card.body));
                let struck: Vec<Rect> = bare.filter(|text| line.runs_through(*text)).collect();
                for text in struck {
                    card.ground.rect(text.widened(3.0).moved(card.body.at * -1.0), 4.0, ("gap", ""));
                }
            }
        }
    }

    fn show_waiting_times(&self, cards: &mut [Option<CardDrawing>], frame: &Frame) {
        let Stage { moment, picture, layout, .. } = *self;
        let grid = LogGrid::default();
        for (id, spot) in layout.shown() {
            let nth = id.index();
            if let Some(card) =
                picture.cards.get(nth).and_then(|card| with_waiting_time(card, nth.into(), moment))
            {
                let cx = context(nth, frame, moment.names.short, &grid, moment.time_us);
                cards[nth] = Some(CardDrawing::new(&card, spot, layout.detail, cx));
            }
        }
    }

    /// Draws the selected node's full card over its smaller form.
    fn close_up(&self, frame: &Frame) -> Option<CardDrawing> {
        let node = self.attention.node.filter(|_| self.layout.detail > Detail::Full)?;
        let card = netsplit_sim::Card { queue: None, ..self.picture.cards.get(node.index())?.clone() };
        let card = with_waiting_time(&card, node, self.moment).unwrap_or(card);
        let size = CardSize::of(&card);
        let grid = LogGrid::of(self.picture);
        let room = size.spot(self.layout.spot(node)?.middle(), Detail::Full, 1.0).room;
        let spot = size.spot(room.pushed_inside(self.layout.size, 4.0).middle(), Detail::Full, 1.0);
        let spot = fitted(&card, spot, Detail::Full);
        let cx = context(node.index(), frame, self.moment.names.short, &grid, self.moment.time_us);
        Some(CardDrawing::new(&card, &spot, Detail::Full, cx))
    }
}

impl Drawing {
    /// Returns the number of the message that is nearest to `at`, if any is within `reach`.
    pub fn message_at(flights: &[(Flight, Rect)], at: Point, reach: f64) -> Option<u64> {
        let distance = |(flight, bounds): &(Flight, Rect)| {
            (bounds.distance_to(at).min(flight.message_dot.at.distance(at)), flight.number)
        };
        let near = flights.iter().map(distance).filter(|(distance, _)| *distance <= reach);
        near.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, number)| number)
    }
}
