//! Finds the messages in flight, and draws them on their links.

use super::links;
use super::{Drawing, Stage};
use crate::stage::card::CardDrawing;
use crate::stage::content::clock_entries::ClockEntries;
use crate::stage::content::picture::shows_clocks;
use crate::stage::cuts::Cuts;
use crate::stage::figures;
use crate::stage::messages::in_flight::{self, Emphasis, Flight};
use crate::stage::messages::tokens::{self, Placer, Wanted};
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::measures::{GAP, HAIR, MARK, PADDING, SPACE};
use crate::stage::primitives::shape::Text;
use crate::stage::route::Route;
use crate::stage::route::progress::is_quick;
use netsplit_sim::{Figure, Health, MessageRecord, Micros, NodeId, Payload, PayloadContent, Tone};

/// How far a duplicate keeps to the right of its original, in px.
const DUPLICATE_ASIDE: f64 = 9.0;
/// A name can be read only if its message is on the screen this many times longer than the quickest that is drawn.
const READING_TIME: f64 = 2.0;
/// A figure also draws messages that are this many times quicker, because its reader can't slow it down.
const FIGURE_ALLOWANCE: f64 = 4.0;

/// Draws the messages and the links that carry them. `figure_flights` are those that travel inside a figure, which
/// draws their lines itself.
pub fn draw(stage: &Stage, out: &mut Drawing, figure_flights: Option<Vec<Flight>>) {
    let Stage { moment, picture, layout, cuts, light, .. } = *stage;
    let flights = figure_flights.unwrap_or_else(|| {
        let flights = stage.flights_between_cards(&out.cards);
        let traffic = in_flight::link_traffic(moment);
        out.links = links::draw(picture, layout, moment.frame, cuts, &flights, &traffic, light);
        flights
    });
    if flights.is_empty() {
        out.labels.update(moment, &[]);
    } else {
        stage.draw_tokens(out, &flights);
    }
}

/// Spreads the held messages on each way to a gutter evenly, oldest first, so that the reader can pick any of them.
/// Only the oldest is labelled, or the labels of a long queue would pile up.
fn line_up_held(flights: &mut [Flight], cuts: &Cuts) {
    let waits = |flight: &Flight| flight.due == Micros::MAX && flight.ends_in_gutter(cuts);
    let ways: Vec<Route> = flights.iter().filter(|flight| waits(flight)).map(|flight| flight.route).collect();
    for (nth, flight) in flights.iter_mut().filter(|flight| waits(flight)).enumerate() {
        let count = |ways: &[Route]| ways.iter().filter(|way| **way == flight.route).count() as f64;
        let share = count(&ways[nth..]) / (count(&ways) + 1.0);
        flight.face.routine |= count(&ways[..nth]) > 0.0;
        flight.move_to(share);
    }
}

/// Returns rectangles that cover a line. A slanted one takes several, or they would cover far more than the line.
fn cover(from: Point, to: Point) -> impl Iterator<Item = Rect> {
    let slant = (to.x - from.x).abs().min((to.y - from.y).abs());
    let pieces = (slant / SPACE) as u32 + 1;
    let around =
        move |nth: u32| Rect::around(from.towards(to, f64::from(nth) / f64::from(pieces)), HAIR, HAIR);
    (0..pieces).map(move |nth| around(nth).union(around(nth + 1)))
}

fn has_log(node: NodeId, cards: &[Option<CardDrawing>]) -> bool {
    cards.get(node.index()).and_then(Option::as_ref).is_some_and(|card| card.log.is_some())
}

impl Stage<'_> {
    pub(super) fn payload(&self, number: u64) -> Option<&Payload> {
        self.picture.payloads.iter().find(|(known, _)| *known == number).map(|(_, payload)| payload)
    }

    fn flights_between_cards(&self, cards: &[Option<CardDrawing>]) -> Vec<Flight> {
        let mut flights = self.flights(&|number, message| self.route(number, message));
        for flight in &mut flights {
            // A leader resends its entries for as long as a fault lasts, which would drown everything else.
            if !flight.face.routine && has_log(flight.name.from, cards) {
                flight.face.routine = flight.is_lost_again(self.moment);
            }
            let [start, end] = self.slots(flight, cards).map(|slot| slot.map(|slot| slot.middle()));
            let joins_queue = self.payload(flight.number).is_some_and(|it| it.content == PayloadContent::Dot);
            if start.or(end).is_some() && !flight.held {
                flight.go_between(start, end);
            } else if !joins_queue && !flight.ends_in_gutter(self.cuts) {
                flight.keep_off_the_ends();
            }
        }
        line_up_held(&mut flights, self.cuts);
        flights
    }

    /// Returns the places, on the stage, of a message's first cell in the logs of its sender and its receiver.
    fn slots(&self, flight: &Flight, cards: &[Option<CardDrawing>]) -> [Option<Rect>; 2] {
        // A cell leaves from its slot only if it lands in one, or it would needlessly cross its own log.
        let lands = has_log(flight.name.to, cards) && !self.light.vector_clocks && !self.is_blocked(flight);
        let index = match self.content(flight) {
            PayloadContent::Cells(cells) if lands => cells.first().and_then(|cell| cell.index),
            _ => None,
        };
        [flight.name.from, flight.name.to].map(|node| {
            // A cell waits outside a paused node, because in a slot it would look stored.
            let is_paused = self.moment.frame.nodes.get(node.index())?.health == Health::Paused;
            let card = cards.get(node.index())?.as_ref().filter(|_| !is_paused)?;
            Some(card.log?.slot(index?)?.moved(card.body.at))
        })
    }

    fn is_blocked(&self, flight: &Flight) -> bool {
        flight.last_share < 1.0 || flight.ends_in_gutter(self.cuts)
    }

    /// Returns the line that a message rides on, unless it is hidden.
    fn route(&self, number: u64, message: &MessageRecord) -> Option<Route> {
        let from = message.name.from;
        let to = message.name.to;
        let payload = self.payload(number);
        if self.light.hides_link((from, to))
            || payload.is_some_and(|payload| payload.content == PayloadContent::Hidden)
        {
            return None;
        }
        if let Some(stub) = self.cuts.stub(self.layout, from, to) {
            return Some(stub);
        }
        let ends = links::ends(self.layout, self.cuts, payload, message.name);
        if let Some(y) = figures::bus_level(self.picture, self.layout) {
            return Route::along_bus(self.layout, ends, y);
        }
        let route = Route::between(self.layout, ends.0, ends.1)?;
        Some(route.aside(DUPLICATE_ASIDE * f64::from(message.name.copy)))
    }

    /// Returns what a message shows, apart from a clock that the reader has switched on.
    fn content(&self, flight: &Flight) -> &PayloadContent {
        match self.payload(flight.number).map(|payload| &payload.content) {
            // The cells of a futile repeat are no news, and a queue has no room for them.
            Some(PayloadContent::Cells(_))
                if flight.face.routine && (flight.is_lost() || self.is_blocked(flight)) =>
            {
                None
            }
            content => content.or_else(|| self.words_of_twin(flight)),
        }
        .unwrap_or(&PayloadContent::Label)
    }

    /// The simulator keeps no payload for a message that it will lose, so such a message borrows the words of
    /// another copy of the same broadcast.
    fn words_of_twin(&self, flight: &Flight) -> Option<&PayloadContent> {
        let trace = self.moment.trace;
        let lost = trace.message(flight.number).filter(|_| flight.is_lost())?;
        self.picture.payloads.iter().find_map(|(number, Payload { content, .. })| {
            let other = matches!(content, PayloadContent::Text(_)).then(|| trace.message(*number))??;
            (other.sent_by == lost.sent_by && other.label == lost.label).then_some(content)
        })
    }

    /// Returns the clock that a message carries. While a node is selected, only its messages show one.
    fn clock(&self, flight: &Flight, entries: &ClockEntries) -> Option<Vec<u32>> {
        let is_followed =
            self.attention.node.is_none_or(|node| [flight.name.from, flight.name.to].contains(&node));
        let has_clock = is_followed && !(flight.face.routine && flight.is_lost());
        let event = self.moment.trace.event(flight.sent_by).filter(|_| has_clock)?;
        entries.carried(&event.clock.vector)
    }

    /// Unless the run is played by hand, a message that is held at a cut waits for the network and not for the reader.
    fn is_waiting(&self, flight: &Flight) -> bool {
        flight.held
            && !flight.message_dot.gone
            && (self.moment.world.holds_messages() || !self.is_blocked(flight))
    }

    fn is_chosen(&self, flight: &Flight) -> bool {
        [self.attention.message, self.attention.hovered].contains(&Some(flight.number))
    }

    /// Returns whether a message adds nothing to another one, or to the cross that its link has in the gutter.
    fn is_redundant(&self, flight: &Flight, all: &[Flight]) -> bool {
        let dot = flight.message_dot;
        let is_slower_copy = |other: &Flight| {
            (other.sent_by, other.face.kind, other.route) == (flight.sent_by, flight.face.kind, flight.route)
                && (other.due, other.number) > (flight.due, flight.number)
                && !other.held
                && !other.message_dot.gone
        };
        let is_earlier_cross = |other: &Flight| {
            other.message_dot.gone
                && (other.face.routine, other.number) < (flight.face.routine, flight.number)
                && other.message_dot.at.distance(dot.at) < MARK + GAP
        };
        if flight.ends_in_gutter(self.cuts) {
            dot.gone || !flight.held && all.iter().any(is_slower_copy)
        } else {
            dot.gone && all.iter().any(is_earlier_cross)
        }
    }

    fn wanted<'a>(
        &'a self,
        flight: &'a Flight,
        cards: &[Option<CardDrawing>],
        clock_entries: Option<&ClockEntries>,
    ) -> Wanted<'a> {
        let [start, end] = self.slots(flight, cards);
        let log_of = |node: NodeId| cards.get(node.index())?.as_ref()?.log;
        let reading_time = if self.light.is_figure { 1.0 } else { READING_TIME };
        let is_fleeting = |message| is_quick(message, reading_time * self.moment.speed);
        Wanted {
            flight,
            content: self.content(flight),
            clock: clock_entries.and_then(|entries| self.clock(flight, entries)),
            slot: end.or(start).map(|slot| (slot.width, slot.height)),
            has_only_terms: log_of(flight.name.to)
                .or(log_of(flight.name.from))
                .is_some_and(|log| log.has_only_terms),
            is_pointed_at: self.is_chosen(flight),
            is_waiting: self.is_waiting(flight),
            is_chosen: self.is_chosen(flight) && !self.is_waiting(flight),
            is_fleeting: self.moment.is_playing
                && self.moment.trace.message(flight.number).is_some_and(is_fleeting),
            is_blocked: self.is_blocked(flight),
        }
    }

    pub(super) fn flights(&self, route: &dyn Fn(u64, &MessageRecord) -> Option<Route>) -> Vec<Flight> {
        let speed = self.moment.speed / if self.light.is_figure { FIGURE_ALLOWANCE } else { 1.0 };
        let mut flights = in_flight::flights(self.moment, self.cuts, self.attention.steps, speed, route);
        for flight in &mut flights {
            flight.dim = self.light.dims_link(flight.link());
            match self.payload(flight.number).map(|payload| &payload.content) {
                Some(PayloadContent::Minor) => flight.face.routine = true,
                // A loose cell needs its name, or it would seem to float.
                Some(PayloadContent::Cells(cells)) if cells.iter().any(|cell| cell.index.is_none()) => {
                    flight.face.routine = false;
                }
                // The dot that travels is the dot that joins a queue. A retry stays red.
                Some(PayloadContent::Dot) if flight.face.tone != Tone::Bad => flight.face.tone = Tone::Follow,
                _ => {}
            }
        }
        super::subject::mark_flights(self, &mut flights);
        flights
    }

    fn draw_tokens(&self, out: &mut Drawing, flights: &[Flight]) {
        let Stage { moment, attention, .. } = *self;
        let entries = shows_clocks(moment, self.picture, self.light)
            .then(|| ClockEntries::new(self.picture, moment.names.short.len()));
        let shown =
            flights.iter().filter(|flight| self.is_chosen(flight) || !self.is_redundant(flight, flights));
        let wanted: Vec<Wanted> =
            shown.map(|flight| self.wanted(flight, &out.cards, entries.as_ref())).collect();
        let is_clear = |it: &Wanted| {
            let has_vector = it.clock.is_some() || matches!(it.content, PayloadContent::VectorClock(_));
            it.is_chosen || has_vector || (moment.is_understood)(it.name())
        };
        let can_name = |it: &Wanted| !self.light.hides_labels && is_clear(it);
        let (tokens, labelled) = self.placer(out).tokens(&wanted, &can_name);
        out.labels.update(moment, &labelled);
        let drawn = wanted.iter().map(|wanted| wanted.flight).zip(tokens);
        // Where two labels cross, the subject's is on top.
        let (subject, others): (Vec<_>, Vec<_>) =
            drawn.partition(|(flight, _)| flight.emphasis == Emphasis::Subject);
        for (flight, token) in others.into_iter().chain(subject) {
            out.flights.push((flight.clone(), token.bounds));
            let layer = if token.is_dot() { &mut out.dots } else { &mut out.messages };
            let is_selected = attention.message == Some(flight.number);
            let is_readers = self.light.own_messages.contains(&flight.number);
            tokens::draw(layer, flight, token, moment.names.short, is_selected, is_readers);
        }
    }

    fn placer<'a>(&'a self, out: &'a Drawing) -> Placer<'a> {
        let headings = out.backdrop.texts().into_iter().chain(self.cuts.shapes.texts()).map(Text::bounds);
        // Headings and titles need more air than the words in a card.
        let mut texts: Vec<Rect> = headings.map(|bounds| bounds.inflated(GAP).widened(PADDING)).collect();
        texts.extend(out.messages.texts().into_iter().map(|text| text.bounds().inflated(HAIR)));
        texts.extend(&self.cuts.buttons);
        let mut obstacles = [&out.solids[..], &texts[..]].concat();
        for card in out.cards.iter().flatten() {
            for text in card.text_bounds().chain(card.tally) {
                let airy = text.inflated(HAIR);
                let is_enclosed = airy.moved(card.body.at * -1.0).inside((card.body.width, card.body.height));
                obstacles.extend((!is_enclosed).then_some(airy));
                texts.push(text);
            }
        }
        for piece in self.cuts.lines.iter().flat_map(|cut| &cut.lines).flat_map(|line| line.windows(2)) {
            obstacles.extend(cover(piece[0], piece[1]));
        }
        Placer {
            stage: self.layout.bounds(),
            solids: &out.solids,
            obstacles,
            texts,
            is_understood: &*self.moment.is_understood,
            labels: Vec::new(),
            history: &out.labels,
            time_us: self.moment.time_us,
            is_still: !self.moment.is_playing,
            has_channels: self.picture.figures.iter().any(|figure| matches!(figure, Figure::Channels(_))),
            is_terse: self.layout.lanes().is_some() || self.layout.is_crowded() || self.attention.steps,
        }
    }
}
