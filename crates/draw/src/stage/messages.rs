//! Finds the messages in flight, and draws them on their links. The page loads this after its first frame.

use super::card::CardDrawing;
use super::clock_rows::ClockRows;
use super::drawing::{Drawing, Stage};
use super::flight::is_quick;
use super::geometry::Rect;
use super::in_flight::{self, Flight};
use super::picture::shows_clocks;
use super::route::Route;
use super::shape::Text;
use super::tokens::{self, Placer, Token, Wanted};
use super::{figures, links};
use netsplit_sim::{CardId, Health, MessageRecord, NodeId, Payload, PayloadContent, Tone};

/// How far messages keep to the right of their line, so that a request and its reply pass each other, and how
/// much further a duplicate does, in px.
const KEEP_RIGHT: (f64, f64) = (2.5, 9.0);

/// Draws the messages and the links that carry them. `figure_flights` are those that travel inside a figure, which
/// draws their lines itself.
pub fn draw(stage: &Stage, out: &mut Drawing, figure_flights: Option<Vec<Flight>>) {
    let Stage { moment, picture, layout, cuts, light, .. } = *stage;
    let flights = figure_flights.unwrap_or_else(|| {
        let mut flights = stage.flights(&|number, message| stage.route(number, message, &out.cards));
        // A leader resends its entries for as long as a fault lasts, which would drown everything else.
        for flight in flights.iter_mut().filter(|flight| has_log(flight.name.from, &out.cards)) {
            flight.face.routine |= flight.is_lost_again(moment);
        }
        for flight in flights.iter_mut().filter(|flight| stage.ends_at_arrowhead(flight, &out.cards)) {
            flight.keep_off_the_ends();
        }
        let traffic = in_flight::link_traffic(moment);
        out.links = links::draw((picture, layout), (moment.frame, cuts), (&flights, &traffic), light);
        flights
    });
    stage.messages(out, flights);
}

fn has_log(node: NodeId, cards: &[Option<CardDrawing>]) -> bool {
    cards.get(node.index()).and_then(Option::as_ref).is_some_and(|card| card.log.is_some())
}

impl Stage<'_> {
    pub(super) fn payload(&self, number: u64) -> Option<&Payload> {
        self.picture.payloads.iter().find(|(known, _)| *known == number).map(|(_, payload)| payload)
    }

    /// Returns the place, on the stage, of the first cell of a payload in the log of one of the two nodes.
    fn slot(&self, number: u64, node: NodeId, cards: &[Option<CardDrawing>]) -> Option<Rect> {
        let PayloadContent::Cells(cells) =
            &self.payload(number).filter(|_| !self.light.vector_clocks)?.content
        else {
            return None;
        };
        // A cell waits outside a paused node, because in a slot it would look stored.
        let is_paused = self.moment.frame.nodes.get(node.index())?.health == Health::Paused;
        let card = cards.get(node.index())?.as_ref().filter(|_| !is_paused)?;
        Some(card.log?.slot(cells.first()?.index?)?.moved(card.body.at))
    }

    /// Returns whether a message has an arrow, and doesn't travel on into a log or a queue.
    fn ends_at_arrowhead(&self, flight: &Flight, cards: &[Option<CardDrawing>]) -> bool {
        !flight.face.routine
            && self.payload(flight.number).is_none_or(|payload| payload.content != PayloadContent::Dot)
            && self.slot(flight.number, flight.name.to, cards).is_none()
    }

    fn route(&self, number: u64, message: &MessageRecord, cards: &[Option<CardDrawing>]) -> Option<Route> {
        let from = message.name.from;
        let to = message.name.to;
        let payload = self.payload(number);
        if self.light.hides_link((from, to))
            || payload.is_some_and(|payload| payload.content == PayloadContent::Hidden)
        {
            return None;
        }
        let ends = payload.and_then(|payload| payload.route).unwrap_or((from.into(), to.into()));
        // If the arrangement leaves a card out, the message uses the node itself.
        let shown = |card, node: NodeId| self.layout.spot(card).map_or(node.into(), |_| card);
        let ends: (CardId, CardId) = (shown(ends.0, from), shown(ends.1, to));
        if let Some(y) = figures::bus_level(self.picture, self.layout) {
            return Route::along_bus(self.layout, ends, y);
        }
        let route = Route::between(self.layout, ends.0, ends.1)?;
        let route = route.aside(KEEP_RIGHT.0 + KEEP_RIGHT.1 * f64::from(message.name.copy));
        // A cell leaves from its slot only if it lands in one, or it would needlessly cross its own log.
        let slot = |node, share| {
            let slot = self.slot(number, node, cards).filter(|_| has_log(to, cards));
            slot.map_or(route.at(share), |slot| slot.middle())
        };
        let start = slot(from, 0.0);
        let end = slot(to, 1.0);
        Some(match route {
            Route::Curve([_, b, c, _]) => Route::Curve([start, b, c, end]),
            // A cell that lingered over a log would seem to be in the wrong slot.
            Route::Straight(a, b) if self.slot(number, to, cards).is_some() => {
                Route::Corners([start, a, b, end])
            }
            _ => Route::Straight(start, end),
        })
    }

    /// Returns what a message shows, apart from a clock that the reader has switched on.
    fn content(&self, flight: &Flight) -> PayloadContent {
        match self.payload(flight.number).map(|payload| &payload.content) {
            // A futile repeat has no line, so its cells would seem to float.
            Some(PayloadContent::Cells(_)) if flight.face.routine && flight.is_lost() => {
                PayloadContent::default()
            }
            content => content.or_else(|| self.words_of_twin(flight)).cloned().unwrap_or_default(),
        }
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

    /// Returns the first entries of a message's clock. While a node is selected, only its messages show one.
    fn clock(&self, flight: &Flight, entries: usize) -> Option<Vec<u32>> {
        let is_followed =
            self.attention.node.is_none_or(|node| [flight.name.from, flight.name.to].contains(&node));
        let has_clock = is_followed && !(flight.face.routine && flight.is_lost());
        let event = self.moment.trace.event(flight.sent_by).filter(|_| has_clock)?;
        Some(event.clock.vector.iter().copied().take(entries).collect())
    }

    fn wanted<'a>(
        &self,
        flight: &'a Flight,
        cards: &[Option<CardDrawing>],
        clock_entries: Option<usize>,
    ) -> Wanted<'a> {
        let Flight { number, name, .. } = *flight;
        let slot = self.slot(number, name.to, cards).or_else(|| self.slot(number, name.from, cards));
        let slot = slot.filter(|_| has_log(name.to, cards));
        let is_chosen = [self.attention.message, self.attention.hovered].contains(&Some(number));
        Wanted {
            flight,
            content: self.content(flight),
            clock: clock_entries.and_then(|entries| self.clock(flight, entries)),
            slot: slot.map(|slot| (slot.width, slot.height)),
            is_chosen,
            is_fleeting: self.moment.is_playing
                && self
                    .moment
                    .trace
                    .message(number)
                    .is_some_and(|message| is_quick(message, 2.0 * self.moment.speed)),
        }
    }

    pub(super) fn flights(&self, route: &dyn Fn(u64, &MessageRecord) -> Option<Route>) -> Vec<Flight> {
        let mut flights = in_flight::flights(self.moment, &self.cuts.lines, self.attention.steps, route);
        for flight in &mut flights {
            flight.dim = self.light.dims_link(flight.link());
            match self.payload(flight.number).map(|payload| &payload.content) {
                Some(PayloadContent::Minor) => flight.face.routine = true,
                // A loose cell needs its line and its name, or it would seem to float.
                Some(PayloadContent::Cells(cells)) if cells.iter().any(|cell| cell.index.is_none()) => {
                    flight.face.routine = false;
                }
                // The dot that travels is the dot that joins a queue. A retry stays red.
                Some(PayloadContent::Dot) if flight.face.tone != Tone::Bad => flight.face.tone = Tone::Follow,
                _ => {}
            }
            flight.label = self.moment.names.with_titles(&flight.label).into();
        }
        flights
    }

    fn messages(&self, out: &mut Drawing, flights: Vec<Flight>) {
        let Stage { moment, attention, .. } = *self;
        let entries = shows_clocks(moment, self.light)
            .then(|| ClockRows::new(moment, self.picture, self.layout).entries);
        let wanted: Vec<Wanted> =
            flights.iter().map(|flight| self.wanted(flight, &out.cards, entries)).collect();
        let tokens: Vec<Token> =
            if wanted.is_empty() { Vec::new() } else { self.placer(out).tokens(&wanted) };
        for (flight, token) in flights.iter().zip(&tokens) {
            let layer = if token.is_dot() { &mut out.dots } else { &mut out.messages };
            let is_selected = attention.message == Some(flight.number);
            let is_readers = self.light.own_messages.contains(&flight.number);
            tokens::draw(layer, flight, token, moment.names.short, is_selected, is_readers);
        }
        out.flights = flights.into_iter().zip(tokens.iter().map(|token| token.bounds)).collect();
    }

    fn placer<'a>(&'a self, out: &'a Drawing) -> Placer<'a> {
        let loose = out.backdrop.texts().into_iter().chain(self.cuts.shapes.texts()).map(Text::bounds);
        // Headings and titles need more air than the words in a card.
        let loose = loose.map(|bounds| bounds.inflated(3.0).widened(8.0));
        let in_cards = out.cards.iter().flatten().flat_map(CardDrawing::text_bounds);
        let texts = loose
            .chain(in_cards)
            .chain(out.cards.iter().flatten().filter_map(|card| card.tally))
            .chain(out.messages.texts().into_iter().map(Text::bounds))
            .chain(self.attention.bar)
            .chain(self.cuts.buttons.iter().copied())
            .collect();
        Placer {
            stage: self.layout.bounds(),
            solids: &out.solids,
            cuts: &self.cuts.lines,
            texts,
            labels: Vec::new(),
            is_still: !self.moment.is_playing,
            is_terse: self.layout.lanes().is_some() || self.attention.steps,
        }
    }
}
