//! Divides the recent past into the steps of a sequence diagram, and places them one after another.
//!
//! A step is a message, a band of messages of one kind, or something that a node did. Only the past is used, so
//! a diagram depends on its instant alone.

use crate::stage::layout::Layout;
use crate::stage::layout::lifelines::Lifelines;
use crate::stage::route::Route;
use netsplit_engine::moment::Moment;
use netsplit_sim::{
    DeliveryStatus, EventKind, Figure, Health, Inbox, LossReason, MessageRecord, Micros, NodeId, Note,
    PhaseBand, Picture, SequenceDiagram, When, first_index_where,
};

/// Between one and two times this many events are read. The first one rarely changes, so bands keep their
/// messages.
const EVENTS_READ: u64 = 400;
/// The length of a message's step and of a remark's, in px.
const MESSAGE_ACROSS: f64 = 102.0;
const REMARK_ACROSS: f64 = 34.0;
const MESSAGE_DOWN: f64 = 44.0;
const REMARK_DOWN: f64 = 30.0;
/// The least length of a band, in px.
const BAND_MIN: f64 = 49.0;
/// A band takes further messages for this many message delays.
const BAND_DELAYS: u64 = 4;

pub enum Content<'a> {
    /// Messages of one kind, with their numbers.
    Messages(&'static str, Vec<(u64, &'a MessageRecord)>),
    Remark(NodeId, &'a Note),
    Crash(NodeId),
    Restart(NodeId),
}

pub struct Step<'a> {
    pub content: Content<'a>,
    /// When the step began, in µs.
    pub at: Micros,
    /// Where the step starts and ends, in the direction of time.
    pub span: (f64, f64),
}

impl<'a> Step<'a> {
    pub fn middle(&self) -> f64 {
        f64::midpoint(self.span.0, self.span.1)
    }

    pub fn messages(&self) -> &[(u64, &'a MessageRecord)] {
        if let Content::Messages(_, messages) = &self.content { messages } else { &[] }
    }
}

fn is_same_way(a: &MessageRecord, b: &MessageRecord) -> bool {
    (a.name.from, a.name.to, a.name.copy) == (b.name.from, b.name.to, b.name.copy)
}

/// Returns the first inbox's node among those that partitions cut off from the fewest voters.
fn best_connected(moment: &Moment, diagram: &SequenceDiagram) -> Option<NodeId> {
    let frame = moment.frame;
    let phase = diagram.phases.iter().find(|phase| !phase.inboxes.is_empty())?;
    let nodes = || {
        phase
            .inboxes
            .iter()
            .map(|inbox| inbox.node)
            .filter(|node| frame.nodes[node.index()].health != Health::Crashed)
    };
    nodes()
        .min_by_key(|to| nodes().filter(|from| frame.cuts.iter().any(|cut| cut.blocks(*from, *to))).count())
}

pub struct Steps<'a> {
    pub moment: &'a Moment<'a>,
    pub diagram: &'a SequenceDiagram,
    /// The node that the reader or a lesson points at, or else the best connected one.
    chosen: Option<NodeId>,
    pub lanes: Lifelines,
    /// Oldest first. The oldest ones can lie before the start of the lanes.
    pub all: Vec<Step<'a>>,
}

impl<'a> Steps<'a> {
    /// Plans the picture's sequence diagram, if it has one on the stage.
    pub fn new(
        moment: &'a Moment<'a>,
        picture: &'a Picture,
        layout: &Layout,
        chosen: Option<NodeId>,
    ) -> Option<Self> {
        let (diagram, rect) = picture.figures.iter().enumerate().find_map(|(nth, figure)| match figure {
            Figure::Sequence(diagram) => Some((diagram, layout.figure(nth)?)),
            _ => None,
        })?;
        let lanes = Lifelines::from_cards(layout, rect, moment.names.short.len(), &|_| true);
        let has_inbox = |node: &NodeId| {
            diagram.phases.iter().flat_map(|phase| &phase.inboxes).any(|inbox| inbox.node == *node)
        };
        let chosen = chosen.filter(has_inbox).or_else(|| best_connected(moment, diagram));
        let mut steps = Steps { moment, diagram, chosen, lanes, all: Vec::new() };
        steps.read_trace();
        steps.drop_setup();
        steps.place();
        Some(steps)
    }

    pub fn has_bands(&self) -> bool {
        !self.diagram.phases.is_empty()
    }

    fn push(&mut self, content: Content<'a>, at: Micros) {
        self.all.push(Step { content, at, span: (0.0, 0.0) });
    }

    fn read_trace(&mut self) {
        let moment = self.moment;
        let diagram = self.diagram;
        let trace = moment.trace;
        let last = moment.when.events;
        let frame = moment.frame;
        let first = (last / EVENTS_READ).saturating_sub(1) * EVENTS_READ + 1;
        let changes = &trace.appearances;
        let told = trace.story_index_after(moment.when);
        let start =
            first_index_where(changes.len(), |nth| changes.get(nth).is_some_and(|it| it.events >= first));
        let mut changes = changes.iter_from(start).peekable();
        let start =
            first_index_where(told, |nth| trace.story.get(nth).is_some_and(|it| it.when.events >= first));
        let mut lines = trace.story_lines(start..told).map(|(_, told)| told).peekable();
        for number in first..=last {
            let mut remark = None;
            while let Some(told) = lines.next_if(|told| told.when.events <= number) {
                remark = diagram.remarks.iter().find(|(id, _)| *id == told.line.id).or(remark);
            }
            if let Some(event) = trace.event(number) {
                if event.kind == EventKind::Start && event.at > 0 {
                    self.push(Content::Restart(event.node), event.at);
                }
                if let Some((_, note)) = remark {
                    self.push(Content::Remark(event.node, note), event.at);
                }
            }
            for (sent, message) in trace.messages_sent_by(number) {
                self.add_message(sent, message);
            }
            while let Some(change) = changes.next_if(|change| change.events <= number) {
                // The trace also knows of crashes that lie between the playhead and the next event.
                let has_happened =
                    number < last || frame.nodes[change.node.index()].health == Health::Crashed;
                if change.health == Health::Crashed && has_happened {
                    self.push(Content::Crash(change.node), change.at);
                }
            }
        }
    }

    fn add_message(&mut self, number: u64, message: &'a MessageRecord) {
        if message.style.routine
            || self.lanes.of(message.name.from).and(self.lanes.of(message.name.to)).is_none()
        {
            return;
        }
        match self.band_for(message).map(|band| &mut self.all[band].content) {
            Some(Content::Messages(_, messages)) => messages.push((number, message)),
            _ => self.push(Content::Messages(message.style.kind.id(), vec![(number, message)]), message.sent),
        }
    }

    /// Returns the recent band that a message can join: one of its kind, after the message that caused it and
    /// after the latest crash or restart. Otherwise a node could seem to send or receive while it is down.
    fn band_for(&self, message: &MessageRecord) -> Option<usize> {
        let cause = self.moment.trace.message_received_by(message.sent_by).map(|cause| cause.name);
        let open_for = BAND_DELAYS * self.moment.world.network_config().delay_max;
        let is_open = |step: &Step| {
            self.has_bands()
                && !matches!(step.content, Content::Crash(_) | Content::Restart(_))
                && step.at + open_for >= message.sent
                && step.messages().iter().all(|(_, other)| Some(other.name) != cause)
        };
        let is_alike = |step: &Step| matches!(step.content, Content::Messages(kind, _) if kind == message.style.kind.id());
        let open = self.all.iter().enumerate().rev().take_while(|(_, step)| is_open(step));
        let (nth, band) = open.into_iter().find(|(_, step)| is_alike(step))?;
        // A burst of votes on different things shares a band, or it would push its own cause out of view.
        let is_vote = self.inbox(message).is_some();
        let can_share =
            |other: &MessageRecord| !is_same_way(other, message) || is_vote && other.label != message.label;
        band.messages().iter().all(|(_, other)| can_share(other)).then_some(nth)
    }

    /// Whether a step only repeats earlier messages, in answer to routine ones that the diagram leaves out.
    pub fn is_resent(&self, step: usize) -> bool {
        self.all[step].messages().iter().all(|(_, sent)| {
            let mut earlier = self.all[..step].iter().flat_map(Step::messages);
            self.moment.trace.message_received_by(sent.sent_by).is_some_and(|cause| cause.style.routine)
                && earlier.any(|(_, other)| other.label == sent.label)
        })
    }

    /// Whether a past band has nothing for the inbox that is shown. It shows the other votes, or it would be empty.
    pub fn bypasses_inbox(&self, step: usize) -> bool {
        let is_aside =
            |sent: &MessageRecord| self.inbox(sent).is_some_and(|inbox| inbox.node != sent.name.to);
        step + 1 < self.all.len() && self.all[step].messages().iter().all(|(_, sent)| is_aside(sent))
    }

    fn drop_setup(&mut self) {
        let is_setup = |step: &Step| matches!(step.content, Content::Messages(kind, _) if self.diagram.setup.contains(&kind));
        let first = self.all.iter().position(|step| !is_setup(step)).unwrap_or(0);
        self.all.drain(..first);
    }

    /// Gives each step its length, and moves them all back until the newest fits.
    fn place(&mut self) {
        let room = self.lanes.span.1 - self.lanes.span.0 - if self.has_bands() { 6.0 } else { 30.0 };
        let (message, remark) = match (self.has_bands(), self.lanes.is_tall) {
            (true, _) => (room / libm::floor(room / BAND_MIN).clamp(1.0, 5.0), 16.0),
            (false, true) => (MESSAGE_DOWN, REMARK_DOWN),
            (false, false) => (MESSAGE_ACROSS, REMARK_ACROSS),
        };
        let length = |step: &Step| if step.messages().is_empty() { remark } else { message };
        // The move for a new message is over before the message is halfway.
        let duration = (self.moment.world.network_config().delay_min as f64 / 2.0).max(1.0);
        let lag = self.all.last().filter(|last| !last.messages().is_empty()).map_or(0.0, |last| {
            message * (1.0 - (self.moment.time_us - last.at as f64) / duration).clamp(0.0, 1.0)
        });
        let excess = (self.all.iter().map(length).sum::<f64>() - lag - room).max(0.0);
        let mut along = self.lanes.span.0 - excess + if self.has_bands() { 0.0 } else { 12.0 };
        for step in &mut self.all {
            step.span = (along, along + length(step));
            along = step.span.1;
        }
    }

    /// Returns where a partition that began or ended at this instant does so on the lanes.
    pub fn place_of(&self, when: When) -> f64 {
        let is_caught =
            |sent: &MessageRecord| sent.fate == DeliveryStatus::Lost(LossReason::Cut) && sent.ends >= when.at;
        let is_before =
            |step: &&Step| step.at <= when.at && !step.messages().iter().any(|(_, sent)| is_caught(sent));
        self.all
            .iter()
            .take_while(is_before)
            .last()
            .map_or(f64::MIN, |step| step.span.1.min(self.lanes.span.1))
    }

    pub fn phase(&self, message: &MessageRecord) -> Option<&'a PhaseBand> {
        self.diagram.phases.iter().find(|phase| phase.kind == message.style.kind.id())
    }

    /// Returns the inbox that a phase shows, if it shows only one node's arrows.
    pub fn inbox_of(&self, phase: &'a PhaseBand) -> Option<&'a Inbox> {
        let mut shown = phase.inboxes.iter().filter(|inbox| self.lanes.of(inbox.node).is_some());
        shown.clone().find(|inbox| Some(inbox.node) == self.chosen).or_else(|| shown.next())
    }

    /// Like [`Steps::inbox_of`], for the band of a message.
    pub fn inbox(&self, message: &MessageRecord) -> Option<&'a Inbox> {
        self.inbox_of(self.phase(message)?)
    }

    /// Returns the visible part of the arrow along which a message's token travels. A message that isn't drawn
    /// has no token, unless the reader has to deliver it.
    pub fn route(&self, number: u64, message: &MessageRecord) -> Option<Route> {
        if !message.is_held() && self.inbox(message).is_some_and(|inbox| inbox.node != message.name.to) {
            return None;
        }
        let nth =
            self.all.iter().rposition(|step| step.messages().iter().any(|(other, _)| *other == number))?;
        let is_covered = self.all[nth].messages().iter().any(|(later, other)| {
            *later > number
                && is_same_way(other, message)
                && (other.sent, other.ends) == (message.sent, message.ends)
        });
        self.route_in(nth, message).filter(|_| message.is_held() || !is_covered)
    }

    /// Like [`Steps::route`], for a message of the step with this index.
    pub fn route_in(&self, step: usize, message: &MessageRecord) -> Option<Route> {
        let from = self.lanes.of(message.name.from)?;
        let to = self.lanes.of(message.name.to)?;
        // Without bands, an arrow also spans whatever happened while its message was on the way.
        let meanwhile =
            self.all[step + 1..].iter().take_while(|later| !self.has_bands() && later.at < message.ends);
        let start = self.all[step].span.0;
        let end = meanwhile.last().unwrap_or(&self.all[step]).span.1;
        // The arrows to an inbox leave room for its tally.
        let end = if self.inbox(message).is_some() { end - ((end - start) * 0.3).min(26.0) } else { end };
        let at = |along: f64| {
            let along = along.max(self.lanes.span.0).min(self.lanes.span.1);
            self.lanes.point(along, from + (to - from) * (along - start) / (end - start))
        };
        (end > self.lanes.span.0 + 4.0).then(|| Route::Straight(at(start), at(end)))
    }
}
