//! Turns a picture and its layout into shapes, for one instant. The page and the exports draw the same
//! [`Drawing`], and differ only in that the page's is interactive.

mod casualties;
mod clock_rows;
pub mod links;
mod messages;
mod subject;
mod waiting;

pub use super::figures::{DrawChart, draw_chart, has_lanes, is_chart};

use super::card::{CardContext, CardDrawing, CardSize, LogGrid, fitted, fitted_layout, with_footprints};
use super::content::look::Highlights;
use super::content::picture::shows_clocks;
use super::cuts::Cuts;
use super::figures::causal_order::{self, Plan};
use super::figures::groups;
use super::figures::{self, FigureContext, sequence};
use super::gaps::spare_words;
use super::layout::{Detail, Layout};
use super::messages::in_flight::Flight;
use super::messages::tokens::LabelHistory;
use super::primitives::geometry::{Point, Rect, cheapest};
use super::primitives::shape::{Shapes, Text};
use super::sites::{SiteDrawing, SiteHeading};
use super::space::Space;
use clock_rows::ClockRows;
use netsplit_engine::moment::Moment;
use netsplit_sim::{CardId, Frame, Health, MessageRecord, NodeId, NodeSet, PayloadContent, Picture};
use waiting::with_waiting_time;

/// What the reader is doing on the stage.
#[derive(Clone, Copy, Debug, Default)]
pub struct Attention {
    pub node: Option<NodeId>,
    pub message: Option<u64>,
    pub hovered: Option<u64>,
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
/// timeouts and labels.
#[derive(Default)]
pub struct Drawing {
    /// Groups, figures and the lines of cuts.
    pub backdrop: Shapes,
    pub links: Shapes,
    /// The messages' dots. They pass beneath the cards and the labels, so that they never hide a word.
    pub dots: Shapes,
    /// Indexed like the picture's cards. `None` for those that aren't on the stage.
    pub cards: Vec<Option<CardDrawing>>,
    pub timeouts: Shapes,
    /// The sites' badges, and all that has claimed its room: the labels of messages and arrows, and a clock's callout.
    pub messages: Shapes,
    /// The selected node's full card, if the layout shows less than that.
    pub close_up: Option<CardDrawing>,
    /// The messages in flight, each where it is drawn, with the area of its label or else of its dot.
    pub flights: Vec<(Flight, Rect)>,
    pub space: Space,
    pub sites: Vec<SiteHeading>,
    /// What the next frame needs to know about the messages' labels.
    pub labels: LabelHistory,
}

/// What the cards of a run show beyond its picture.
#[derive(Default)]
pub struct Circumstances<'a> {
    /// The picture as it was a moment ago.
    earlier: Option<&'a Picture>,
    unserved: NodeSet,
    time_us: f64,
    is_about_terms: bool,
}

pub fn cards(
    picture: &Picture,
    layout: &Layout,
    frame: &Frame,
    names: &[String],
    now: &Circumstances,
) -> Vec<Option<CardDrawing>> {
    let grid = LogGrid::of(picture, now.is_about_terms);
    let sizes = if layout.detail == Detail::Line { CardSize::all(&picture.cards) } else { Vec::new() };
    let card = |(nth, card): (usize, &netsplit_sim::Card)| {
        let cx = CardContext {
            earlier: now.earlier.and_then(|earlier| earlier.cards.get(nth)),
            is_unserved: now.unserved.contains(nth.into()),
            size: sizes.get(nth),
            ..context(nth, picture, frame, names, &grid, now.time_us)
        };
        Some(CardDrawing::new(card, layout.spot(CardId(nth as u16))?, layout.detail, cx))
    };
    picture.cards.iter().enumerate().map(card).collect()
}

/// Returns whether an example is about the terms in its logs, because it has given a state but no values.
fn is_about_terms(moment: &Moment) -> bool {
    moment.world.is_state_given() && moment.world.given_writes().is_empty()
}

fn context<'a>(
    card: usize,
    picture: &'a Picture,
    frame: &Frame,
    names: &'a [String],
    grid: &'a LogGrid,
    time: f64,
) -> CardContext<'a> {
    let node = frame.nodes.get(card);
    CardContext {
        name: names.get(card).map_or("", String::as_str),
        peers: &picture.cards,
        health: node.map_or(Health::Up, |node| node.health),
        stall: node
            .filter(|node| node.is_disk_stalled && node.health != Health::Crashed)
            .map(crate::describe::condition),
        fault: node.and_then(|node| node.fault),
        is_unserved: false,
        earlier: None,
        time,
        grid,
        size: None,
    }
}

/// The drawing code that only some runs need, so that the page can load it on demand. Whatever has no painter is left out.
#[derive(Clone, Copy, Default)]
pub struct Painters {
    pub sites: Option<DrawSites>,
    pub charts: Option<DrawChart>,
    pub lanes: Option<DrawLanes>,
}

pub type DrawSites = fn(&Stage, &mut Drawing);
pub type DrawLanes = fn(&Stage, &mut Drawing) -> Option<Vec<Flight>>;

impl Painters {
    pub const ALL: Painters =
        Painters { sites: Some(draw_sites), charts: Some(draw_chart), lanes: Some(draw_lanes) };
}

pub fn draw_sites(stage: &Stage, out: &mut Drawing) {
    let sites = SiteDrawing::of_cards(stage.moment, stage.picture, stage.layout);
    for (nth, shape) in sites.boxes {
        out.backdrop.0[nth] = shape;
    }
    out.backdrop.0.extend(sites.beneath_cards.0);
    out.space.reserve(sites.badges.texts().into_iter().map(Text::bounds));
    out.space.reserve(sites.headings.iter().map(|heading| heading.area));
    out.messages.0.extend(sites.badges.0);
    out.sites = sites.headings;
}

/// Draws everything but the cards. What is drawn first gets its room first.
fn draw_around_cards(stage: &Stage, out: &mut Drawing, painters: Painters) {
    let Stage { moment, picture, layout, light, cuts, .. } = *stage;
    casualties::mark(stage, &mut out.cards);
    let clocks = shows_clocks(moment, picture, light).then(|| ClockRows::new(moment, picture, light));
    if let Some(clocks) = &clocks {
        draw_clock_rows(stage, clocks, out);
    }
    if let Some(draw_sites) = painters.sites {
        draw_sites(stage, out);
    }
    reserve_cards_and_headings(stage, out);
    let cx = FigureContext { moment, picture, layout, cards: &out.cards, cuts };
    figures::draw(&mut out.backdrop, &mut out.space, cx, painters.charts);
    let flights =
        painters.lanes.and_then(|draw_lanes| draw_lanes(stage, out)).or_else(|| one_way_flights(stage));
    groups::rings(&mut out.backdrop, &mut out.space, &light.rings, layout);
    cuts.draw_borders(&mut out.backdrop, layout);
    // A figure that carries the messages draws their lines too.
    if flights.is_none() {
        cuts.draw_blocked_links(&mut out.backdrop, moment, layout);
    }
    if let Some(clocks) = &clocks {
        draw_clock_callout(stage, clocks, out);
    }
    messages::draw(stage, out, flights);
    spare_words(&mut out.backdrop.0, out.space.words());
    spare_words(&mut out.links.0, out.space.words());
    out.messages.0.extend(out.space.take_labels().0);
}

fn reserve_cards_and_headings(stage: &Stage, out: &mut Drawing) {
    let Stage { layout, cuts, .. } = *stage;
    for card in out.cards.iter().flatten().chain(&out.close_up) {
        out.space.reserve(card.attachments.iter().copied().chain([card.body]).chain(card.tally));
        let body = (!card.is_person).then_some(&card.body);
        let is_shielded = |text: &&Text| {
            card.attachments
                .iter()
                .chain(body)
                .any(|ground| ground.distance_to(text.at + card.body.at) == 0.0)
        };
        let bare = card.texts().filter(|text| !is_shielded(text));
        out.space.reserve_words(bare.map(|text| text.bounds().moved(card.body.at)));
    }
    let queued = layout
        .shown()
        .filter(|(id, _)| stage.picture.cards.get(id.index()).is_some_and(|it| it.queue.is_some()));
    out.space.reserve(queued.map(|(_, spot)| spot.room));
    out.space.reserve(cuts.buttons.iter().copied());
    out.space.reserve_words_in(&out.backdrop);
    out.space.reserve_words_in(&cuts.shapes);
    // Lanes show a cut themselves, as a part of their history.
    for line in cuts.lines.iter().filter(|_| layout.lanes().is_none()).flat_map(|cut| &cut.lines) {
        line.windows(2).for_each(|piece| out.space.reserve_line(piece[0], piece[1]));
    }
}

fn draw_clock_rows(stage: &Stage, rows: &ClockRows, out: &mut Drawing) {
    for (node, card) in stage.moment.frame.nodes.iter().map(|node| node.id).zip(&mut out.cards) {
        let Some(card) = card else { continue };
        let row = rows.draw_row(node, card);
        let close_up = out.close_up.as_mut().filter(|_| stage.attention.node == Some(node));
        let row = close_up.and_then(|close_up| rows.draw_row(node, close_up)).or(row);
        card.spoken_clock = row.map(|_| rows.spoken(node));
        out.space.reserve(row);
    }
}

/// A selected node without a row gets a callout. So does the first running node if no card has a row, or the switch
/// would seem to do nothing.
fn draw_clock_callout(stage: &Stage, rows: &ClockRows, out: &mut Drawing) {
    let Stage { moment, layout, light, attention, .. } = *stage;
    let nodes = || moment.frame.nodes.iter().map(|node| node.id);
    let has_rows = out.cards.iter().flatten().any(|card| card.spoken_clock.is_some());
    let visible = || nodes().filter(|node| !has_rows && layout.spot(*node).is_some() && !light.dims(*node));
    let is_running = |node: &NodeId| moment.frame.nodes[node.index()].health != Health::Crashed;
    let Some(node) = attention.node.or_else(|| visible().find(is_running)).or_else(|| visible().next())
    else {
        return;
    };
    if let Some(card) =
        out.cards.get_mut(node.index()).and_then(Option::as_mut).filter(|card| card.spoken_clock.is_none())
    {
        let body = out.close_up.as_ref().map_or(card.body, |close_up| close_up.body);
        rows.draw_callout(&mut out.space, node, body, layout, attention.node.is_some());
        card.spoken_clock = Some(rows.spoken(node));
    }
}

/// Returns the messages, if a figure gives each direction a line of its own.
fn one_way_flights(stage: &Stage) -> Option<Vec<Flight>> {
    let Stage { moment, picture, layout, .. } = *stage;
    let route = figures::one_way_routes(picture, layout)?;
    let is_shown = |number| stage.payload(number).is_none_or(|it| it.content != PayloadContent::Hidden);
    let mut flights = stage.flights(&|number, message| route(layout, message).filter(|_| is_shown(number)));
    for flight in &mut flights {
        flight.has_own_line = true;
        if moment.trace.message(flight.number).is_some_and(MessageRecord::is_held) {
            flight.queue_up();
        } else {
            flight.keep_off_the_ends();
        }
    }
    Some(flights)
}

/// Draws the diagram with a lane for each node, if there is one, and returns the messages that travel inside it.
pub fn draw_lanes(stage: &Stage, out: &mut Drawing) -> Option<Vec<Flight>> {
    let Stage { moment, picture, layout, light, .. } = *stage;
    let chosen = stage.attention.node.or(light.pointed.first().copied());
    if let Some(steps) = sequence::Steps::new(moment, picture, layout, chosen) {
        let figure = layout.lane_figure.map(|index| ("data-figure", index.to_string()));
        out.space.group(Vec::from_iter(figure), |space| {
            sequence::draw(&mut out.backdrop, space, &steps, &picture.cards, layout);
        });
        return Some(stage.flights(&|number, message| steps.route(number, message)));
    }
    let diagram = Plan::new(moment, picture, layout, stage.cuts, light.vector_clocks)?;
    causal_order::draw(&mut out.backdrop, &mut out.space, &diagram, picture, layout, light);
    Some(stage.flights(&|_, message| diagram.route(message)))
}

impl Stage<'_> {
    pub fn draw(&self) -> Drawing {
        self.draw_after(LabelHistory::default())
    }

    /// Draws the next frame of an animation. `labels` are those of the previous one.
    pub fn draw_after(&self, labels: LabelHistory) -> Drawing {
        self.draw_with(Painters::ALL, labels)
    }

    /// Like [`Stage::draw_after`], but with only some of the painters.
    pub fn draw_with(&self, painters: Painters, labels: LabelHistory) -> Drawing {
        let layout = fitted_layout(self.layout, self.picture);
        Stage { layout: &layout, ..*self }.draw_fitted(painters, labels)
    }

    fn draw_fitted(&self, painters: Painters, labels: LabelHistory) -> Drawing {
        let Stage { moment, picture, layout, light, .. } = *self;
        let frame = moment.frame;
        let time = moment.time_us;
        let earlier = subject::earlier_picture(self);
        let now = Circumstances {
            earlier: earlier.as_deref(),
            unserved: casualties::unserved(self),
            time_us: time,
            is_about_terms: is_about_terms(moment),
        };
        let cards = cards(picture, layout, frame, moment.world.short_titles(), &now);
        let space = Space::new(layout.size);
        let mut out = Drawing { cards, close_up: self.close_up(frame), space, labels, ..Drawing::default() };
        self.show_waiting_times(&mut out.cards, frame, &now.unserved);
        groups::draw(&mut out.backdrop, &picture.groups, layout);
        let is_crowded = layout.is_crowded();
        for (nth, (card, drawn)) in picture.cards.iter().zip(&out.cards).enumerate() {
            let Some(drawn) = drawn.as_ref().filter(|_| !light.dims(nth.into())) else { continue };
            drawn.draw_timeout(&mut out.timeouts, card, time, is_crowded);
        }
        let layout = &with_footprints(layout, &out.cards);
        draw_around_cards(&Stage { layout, ..*self }, &mut out, painters);
        subject::mark_card(self, earlier.as_deref(), &mut out.cards);
        out
    }

    fn show_waiting_times(&self, cards: &mut [Option<CardDrawing>], frame: &Frame, unserved: &NodeSet) {
        let Stage { moment, picture, layout, .. } = *self;
        let grid = LogGrid::default();
        for (id, spot) in layout.shown() {
            let nth = id.index();
            if let Some(card) =
                picture.cards.get(nth).and_then(|card| with_waiting_time(card, nth.into(), moment))
            {
                let cx = context(nth, picture, frame, moment.world.short_titles(), &grid, moment.time_us);
                let cx = CardContext { is_unserved: unserved.contains(nth.into()), ..cx };
                cards[nth] = Some(CardDrawing::new(&card, spot, layout.detail, cx));
            }
        }
    }

    /// Draws the selected node's full card in place of its smaller form. It covers a neighbour only if the cards are
    /// too small to show their subject, because otherwise it would hide more than it adds.
    fn close_up(&self, frame: &Frame) -> Option<CardDrawing> {
        let node = self.attention.node.filter(|_| self.layout.detail > Detail::Full)?;
        let card = netsplit_sim::Card { queue: None, ..self.picture.cards.get(node.index())?.clone() };
        let card = with_waiting_time(&card, node, self.moment).unwrap_or(card);
        let size = CardSize::of(&card);
        let grid = LogGrid::of(self.picture, is_about_terms(self.moment));
        let small = self.layout.spot(node)?;
        // A box that the layout has widened would stick out at both sides.
        let widen = if self.layout.detail == Detail::Compact {
            (small.body.width / f64::from(card.width + card.extra_width)).max(1.0)
        } else {
            1.0
        };
        let room = size.spot(small.middle(), Detail::Full, widen).room;
        let spot = size.spot(room.pushed_inside(self.layout.size, 4.0).middle(), Detail::Full, widen);
        let spot = fitted(&card, spot, Detail::Full, self.layout.least_height);
        let mut neighbours = self.layout.shown().filter(|(id, _)| id.index() != node.index());
        if self.layout.detail.shows_subject() && neighbours.any(|(_, other)| other.body.overlaps(&spot.body))
        {
            return None;
        }
        let cx = context(
            node.index(),
            self.picture,
            frame,
            self.moment.world.short_titles(),
            &grid,
            self.moment.time_us,
        );
        Some(CardDrawing::new(&card, &spot, Detail::Full, cx))
    }
}

impl Drawing {
    /// Returns the number of the message that is nearest to `at`, if any is within `reach`.
    pub fn message_at(flights: &[(Flight, Rect)], at: Point, reach: f64) -> Option<u64> {
        /// Of two messages under the pointer, this favours the one whose middle is nearer.
        const TIE_BREAK: f64 = 0.001;
        let cost = |(flight, bounds): &&(Flight, Rect)| {
            let distance = bounds.distance_to(at).min(flight.message_dot.at.distance(at));
            (distance <= reach).then(|| distance + TIE_BREAK * bounds.middle().distance(at))
        };
        cheapest(flights, cost).map(|(flight, _)| flight.number)
    }
}
