//! Where the lanes, events and messages of a space-time diagram go.
//!
//! Events keep their order but not their distances in time. Each goes as early as it can without crowding the
//! events before it, so labels never collide. Only the past is used, so a diagram depends on its instant alone.

use crate::stage::cuts::Cuts;
use crate::stage::layout::Layout;
use crate::stage::layout::lifelines::Lifelines;
use crate::stage::primitives::geometry::{Point, Rect, cheapest, distance_to_segment};
use crate::stage::primitives::text::Font;
use crate::stage::route::Route;
use netsplit_engine::moment::Moment;
use netsplit_sim::{
    Card, DeliveryStatus, EventKind, EventRecord, Figure, LogicalClock, LogicalClockDisplay, LossReason,
    MessageRecord, NodeId, Part, Picture, When,
};

/// How many events are placed. It is more than fit, so that dropping the oldest doesn't move the visible ones.
const EVENTS_PLACED: u64 = 160;
/// The least distance between consecutive events, and between a send and its receipt, in px.
const STEP_ACROSS: f64 = 26.0;
const SLANT_ACROSS: f64 = 60.0;
const STEP_DOWN: f64 = 12.0;
const SLANT_DOWN: f64 = 28.0;
/// In a tight diagram, the distance between a send and its receipt, and the room for a name between labels, in px.
const TIGHT_SLANT: f64 = 30.0;
const NAME_ROOM: f64 = 18.0;
/// A name that is wider than this needs more room than its timestamp, with this much around it, in px.
const SHORT_NAME: f64 = 34.0;
const AROUND_NAME: f64 = 24.0;
/// The sizes at which a tight diagram is tried. If even the smallest doesn't fit, it scrolls at full size.
const TIGHT_SCALES: [f64; 6] = [1.0, 0.9, 0.8, 0.72, 0.64, 1.0];
/// How far an arrow stays from the events that it only passes, in px.
const EVENT_CLEARANCE: f64 = 9.0;
/// The room that is kept for words under a card, in px.
const FOOTER_ROOM: f64 = 30.0;
pub const LABEL_HEIGHT: f64 = 21.0;

pub struct Placed<'a> {
    pub number: u64,
    pub event: &'a EventRecord,
    /// The event before it on the same lane.
    pub previous: Option<&'a EventRecord>,
    /// Its coordinate in the direction of time.
    pub along: f64,
}

pub struct Plan<'a> {
    pub moment: &'a Moment<'a>,
    pub cuts: &'a Cuts,
    pub display: LogicalClockDisplay,
    pub has_names: bool,
    /// Whether only the causal order is kept, so that a diagram drawn by hand fits on the stage for longer.
    pub is_tight: bool,
    /// The factor by which labels and the distances between events have shrunk.
    pub scale: f64,
    pub lanes: Lifelines,
    /// Oldest first. The oldest ones can lie before the start of the lanes.
    pub events: Vec<Placed<'a>>,
}

impl<'a> Plan<'a> {
    /// Plans the picture's diagram, if it has one on the stage. `vector_clocks` is the reader's switch.
    pub fn new(
        moment: &'a Moment<'a>,
        picture: &Picture,
        layout: &Layout,
        cuts: &'a Cuts,
        vector_clocks: bool,
    ) -> Option<Self> {
        let figure =
            picture.figures.iter().position(|figure| matches!(figure, Figure::CausalOrder { .. }))?;
        let rect = layout.figure(figure)?;
        let chosen = if vector_clocks { LogicalClockDisplay::Vector } else { LogicalClockDisplay::Hidden };
        let mut plan = Plan {
            moment,
            cuts,
            display: moment.world.clock_display().unwrap_or(chosen),
            has_names: picture.figures[figure] == Figure::CausalOrder { has_names: true },
            is_tight: false,
            scale: 1.0,
            lanes: Lifelines::from_cards(layout, rect, moment.names.short.len(), &|_| true),
            events: Vec::new(),
        };
        plan.place_events();
        let has_words = |card: &Card| matches!(&card.footer, Some(Part::Note(note)) if !note.text.is_empty());
        let can_rise = plan.lanes.is_tall && !picture.cards.iter().any(has_words);
        let tight_start = plan.lanes.span.0 - if can_rise { FOOTER_ROOM } else { 0.0 };
        for scale in TIGHT_SCALES {
            if !plan.has_names || plan.overflow() <= 0.0 {
                break;
            }
            plan.is_tight = true;
            plan.scale = scale;
            plan.lanes.span.0 = tight_start;
            plan.events.clear();
            plan.place_events();
        }
        let by = plan.overflow();
        for placed in &mut plan.events {
            placed.along -= by;
        }
        Some(plan)
    }

    fn place_events(&mut self) {
        let trace = self.moment.trace;
        let last = self.moment.when.events;
        let mut latest: Vec<Option<&EventRecord>> = vec![None; self.lanes.places.len()];
        for number in last.saturating_sub(EVENTS_PLACED) + 1..=last {
            let Some(event) = trace.event(number).filter(|event| self.lanes.of(event.node).is_some()) else {
                continue;
            };
            let previous = latest[event.node.index()].replace(event);
            if event.kind != EventKind::Start || previous.is_some() {
                let sent_by = trace.message_received_by(number).map(|message| message.sent_by);
                // A restart leaves room for the messages that were lost during the downtime.
                let downtime = if event.kind == EventKind::Start { self.steps().1 } else { 0.0 };
                let earliest = self.next_place(event, event.node, sent_by) + downtime;
                let later = (0..16).map(|nth| earliest + 2.0 * self.scale * f64::from(nth));
                let along = self.clear_end(sent_by, event.node, later).unwrap_or(earliest);
                self.events.push(Placed { number, event, previous, along });
            }
        }
    }

    /// Returns the one of `ends` at which an arrow best avoids the other events of a diagram drawn by hand.
    fn clear_end(&self, sent_by: Option<u64>, to: NodeId, ends: impl Iterator<Item = f64>) -> Option<f64> {
        let send = self.find(sent_by.filter(|_| self.has_names)?)?;
        let lane = self.lanes.of(to)?;
        let others = self.events.iter().filter(|other| ![send.event.node, to].contains(&other.event.node));
        cheapest(ends, |end| {
            let tip = self.lanes.point(*end, lane);
            let distance =
                |other: &Placed| distance_to_segment(self.position(other), self.position(send), tip);
            Some(-others.clone().map(distance).fold(EVENT_CLEARANCE * self.scale, f64::min))
        })
    }

    pub fn has_vectors(&self) -> bool {
        matches!(self.display, LogicalClockDisplay::Vector | LogicalClockDisplay::Both)
    }

    /// Returns whether vectors are so long that only the latest event of each lane can show one.
    pub fn is_crowded(&self) -> bool {
        !self.lanes.is_tall
            && self.has_vectors()
            && self.lanes.places.len() as f64 * 72.0 > self.lanes.span.1 - self.lanes.span.0
    }

    /// Returns whether the labels of a lane take turns above and below it.
    pub fn alternates_labels(&self) -> bool {
        self.is_tight && !self.lanes.is_tall
    }

    fn steps(&self) -> (f64, f64) {
        let (step, slant) = match (self.lanes.is_tall, self.has_vectors()) {
            (false, _) if self.is_tight => (STEP_ACROSS, TIGHT_SLANT),
            (false, _) => (STEP_ACROSS, SLANT_ACROSS),
            (true, _) if self.is_tight => (LABEL_HEIGHT + 1.0, LABEL_HEIGHT + 1.0),
            (true, false) => (STEP_DOWN, SLANT_DOWN),
            // Two vectors don't fit side by side between upright lanes.
            (true, true) => (LABEL_HEIGHT + 1.0, 50.0),
        };
        (step * self.scale, slant * self.scale)
    }

    /// Returns where the next event goes, if it happens on `node` and has a label like that of `like`.
    fn next_place(&self, like: &EventRecord, node: NodeId, sent_by: Option<u64>) -> f64 {
        let (step, slant) = self.steps();
        let own = self.events.iter().rfind(|placed| placed.event.node == node);
        let apart = |own: &Placed| {
            let whole = f64::midpoint(self.length(own.event), self.length(like));
            let are_names_short = self.name_length(own.event) + self.name_length(like) <= 0.0;
            if self.alternates_labels() && are_names_short {
                whole.min(whole / 2.0 + NAME_ROOM * self.scale).max(step)
            } else {
                whole
            }
        };
        // Between upright lanes, the labels of different processes share the room.
        let keeps_order = !self.is_tight || self.lanes.is_tall;
        let limits = [
            self.events.last().filter(|_| keeps_order).map(|last| last.along + step),
            own.map(|own| own.along + apart(own)),
            sent_by.and_then(|number| self.find(number)).map(|send| send.along + slant),
        ];
        limits.into_iter().flatten().fold(self.lanes.span.0 + self.length(like) / 2.0 + 12.0, f64::max)
    }

    /// Returns how far the events must move back for the next one to have room. The move that an event causes takes
    /// a little time.
    fn overflow(&self) -> f64 {
        let Some(last) = self.events.iter().max_by(|a, b| a.along.total_cmp(&b.along)) else { return 0.0 };
        let length = self.length(last.event);
        let ahead = if self.is_tight { 0.0 } else { length.max(self.steps().1) };
        let duration = (self.moment.world.network_config().delay_max as f64 / 2.0).max(1.0);
        let left = |placed: &Placed| {
            1.0 - ((self.moment.time_us - placed.event.at as f64) / duration).clamp(0.0, 1.0)
        };
        let lag: f64 =
            self.events.windows(2).map(|pair| (pair[1].along - pair[0].along) * left(&pair[1])).sum();
        (last.along - lag.clamp(0.0, ahead) + ahead + length / 2.0 + 8.0 - self.lanes.span.1).max(0.0)
    }

    /// Returns the room that an event takes along its lane.
    pub fn length(&self, event: &EventRecord) -> f64 {
        let (number, vector) = self.label_widths(event.displayed_logical_clock());
        let gap = if self.is_tight && self.lanes.is_tall { 1.0 } else { 5.0 };
        let is_short = self.lanes.is_tall || self.is_crowded();
        self.scale
            * f64::max(
                self.name_length(event),
                if is_short { LABEL_HEIGHT + gap } else { number + vector + 10.0 },
            )
    }

    /// Returns the room that an event's name takes along its lane, or 0 if it needs no more than any timestamp.
    pub fn name_length(&self, event: &EventRecord) -> f64 {
        let is_along = self.has_names && !self.lanes.is_tall;
        let width = if is_along { Font::SmallBold.width(&self.name(event)) } else { 0.0 };
        if width > SHORT_NAME { width + AROUND_NAME } else { 0.0 }
    }

    /// Returns the name that an example has given an event, or else its process's name and its number.
    pub fn name(&self, event: &EventRecord) -> String {
        let world = self.moment.world;
        let node = event.node.index();
        let number = event.clock.vector.get(node).copied().unwrap_or(0);
        let given = world.given_event_name(event.node, number);
        given.map_or_else(|| netsplit_sim::event_name(&world.short_titles()[node], number), str::to_owned)
    }

    /// Returns the widths of the two halves of a label at full size: the Lamport timestamp and the vector.
    pub fn label_widths(&self, clock: &LogicalClock) -> (f64, f64) {
        let cell = |value: u32| (Font::SmallBold.width(&value.to_string()) + 5.0).max(19.0);
        let vector = clock.vector.len() as f64 * cell(clock.vector.iter().copied().max().unwrap_or(0));
        match self.display {
            LogicalClockDisplay::Lamport => (cell(clock.lamport) + 4.0, 0.0),
            LogicalClockDisplay::Vector => (0.0, vector),
            LogicalClockDisplay::Both => (cell(clock.lamport) + 4.0, vector),
            LogicalClockDisplay::Hidden => (0.0, 0.0),
        }
    }

    pub fn find(&self, number: u64) -> Option<&Placed<'a>> {
        self.events.iter().rfind(|placed| placed.number == number)
    }

    /// Returns a place between the events before an instant and those after it.
    pub fn place_of(&self, when: When) -> f64 {
        let is_before = |placed: &&Placed| (placed.event.at, placed.number) <= (when.at, when.events);
        self.events.iter().rfind(is_before).map_or(f64::MIN, |last| last.along + 0.7 * self.steps().0)
    }

    pub fn position(&self, placed: &Placed) -> Point {
        self.lanes.point(placed.along, self.lanes.of(placed.event.node).unwrap_or_default())
    }

    /// Returns the area that an event's dot covers.
    pub fn dot(&self, placed: &Placed) -> Rect {
        Rect::around(self.position(placed), 12.0, 12.0)
    }

    /// Returns the event in which a message arrived, if that has happened.
    pub fn receipt(&self, message: &MessageRecord) -> Option<&Placed<'a>> {
        let DeliveryStatus::Arrived(number) = message.fate else { return None };
        self.find(number)
    }

    /// Returns the visible part of a message's arrow. A message in flight heads for the place where it would
    /// land if it arrived next.
    pub fn route(&self, message: &MessageRecord) -> Option<Route> {
        let from = self.lanes.of(message.name.from)?;
        let to = self.lanes.of(message.name.to)?;
        let start = self.find(message.sent_by).map_or(self.lanes.span.0 - 300.0, |send| send.along);
        let end = match self.receipt(message) {
            Some(receipt) => receipt.along,
            // A steep line passes the lanes in between before their next events.
            None if self.is_stopped_by_cut(message) => start + self.steps().0,
            None if self.is_lost(message) => {
                (start + self.steps().1).max(self.fatal_downtime(message).unwrap_or(start))
            }
            None => {
                let next = self.next_place(self.events.last()?.event, message.name.to, Some(message.sent_by));
                let last = self.lanes.span.1 - 8.0;
                let usual = (next + self.fanned(message)).min(last);
                let near = (0..16).flat_map(|nth| [3.0, -3.0].map(|step| usual + step * f64::from(nth)));
                let own = self.events.iter().rfind(|placed| placed.event.node == message.name.to);
                let first = own.map_or(start, |own| own.along.max(start)) + 6.0;
                let ends = near.filter(|end| (first..=last).contains(end));
                self.clear_end(Some(message.sent_by), message.name.to, ends).unwrap_or(usual)
            }
        };
        let hidden = ((self.lanes.span.0 - start) / (end - start).max(1.0)).clamp(0.0, 1.0);
        let start = self.lanes.point(start, from);
        let end_point = self.lanes.point(end, to);
        (end > self.lanes.span.0).then(|| Route::Straight(start.towards(end_point, hidden), end_point))
    }

    /// Returns a place just after the last event of a receiver that had crashed when this message arrived.
    fn fatal_downtime(&self, message: &MessageRecord) -> Option<f64> {
        let last = self
            .events
            .iter()
            .rfind(|placed| placed.event.node == message.name.to && placed.event.at < message.ends)?;
        (message.fate == DeliveryStatus::Lost(LossReason::Dead)).then(|| last.along + self.steps().0)
    }

    /// Returns how much further a held message's arrow reaches, so that the arrows of held messages fan out.
    fn fanned(&self, message: &MessageRecord) -> f64 {
        let earlier =
            self.events.iter().filter(|placed| message.is_held() && placed.number <= message.sent_by);
        let sent = earlier.flat_map(|placed| self.moment.trace.messages_sent_by(placed.number));
        sent.filter(|(_, other)| other.is_held()).take(6).count() as f64 * self.steps().1
    }

    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.cuts.lines.iter().any(|line| line.cut.blocks(from, to))
    }

    fn is_stopped_by_cut(&self, message: &MessageRecord) -> bool {
        message.fate == DeliveryStatus::Lost(LossReason::Cut)
            && (self.is_lost(message) || self.is_cut(message.name.from, message.name.to))
    }

    /// Returns whether a message has been lost by now.
    pub fn is_lost(&self, message: &MessageRecord) -> bool {
        matches!(message.fate, DeliveryStatus::Lost(_)) && message.ends as f64 <= self.moment.time_us
    }
}
