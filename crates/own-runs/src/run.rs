//! What a file was found to contain.

use netsplit_sim::{
    Glyph, GlyphShape, Health, Label, MS, Micros, PropertyStatus, Tone, format_decimal, label,
};
use netsplit_text::{marked, t};

/// The formats that are read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// A line for each event, with a time, a topic and a node, as in the debug logs of MIT's 6.5840.
    Course,
    /// Events with vector clocks, as ShiViz reads them.
    VectorClocks,
    /// OpenTelemetry spans in OTLP's JSON encoding.
    Otlp,
    /// A client history from Jepsen or Maelstrom.
    Jepsen,
    /// The page that Porcupine writes about a client history.
    Porcupine,
    /// A trace that Netsplit exported.
    Netsplit,
}

impl Format {
    /// Its name for programs.
    pub fn id(self) -> &'static str {
        match self {
            Format::Course => "course-log",
            Format::VectorClocks => "vector-clock-log",
            Format::Otlp => "otlp",
            Format::Jepsen => "jepsen",
            Format::Porcupine => "porcupine",
            Format::Netsplit => "netsplit",
        }
    }

    /// Its name for people.
    pub fn name(self) -> &'static str {
        match self {
            Format::Course => t!("Course log"),
            Format::VectorClocks => t!("Vector-clock log (ShiViz, GoVector)"),
            Format::Otlp => t!("OpenTelemetry traces (OTLP as JSON)"),
            Format::Jepsen => t!("Client history (Jepsen, Maelstrom)"),
            Format::Porcupine => t!("Client history (Porcupine)"),
            Format::Netsplit => t!("Netsplit trace"),
        }
    }

    /// Whether its arrows are all the messages there were, so that events without a path between them are concurrent.
    pub fn has_exact_causality(self) -> bool {
        matches!(self, Format::VectorClocks | Format::Netsplit)
    }

    /// Whether it's a client history.
    pub fn is_history(self) -> bool {
        matches!(self, Format::Jepsen | Format::Porcupine)
    }
}

/// A file that has been read.
#[derive(Debug)]
pub struct Log {
    /// Its format.
    pub format: Format,
    /// One run for each test or execution; never empty, and every run has an event.
    pub runs: Vec<Run>,
    /// How many lines the file has.
    pub lines: u32,
    /// Whether the file is JSON that breaks off, so that only its beginning was read.
    pub is_truncated: bool,
    /// For a Netsplit trace, the address that replays it in its lab (`#/m/…`).
    pub address: Option<String>,
}

impl Log {
    pub(super) fn new(format: Format, runs: Vec<Run>) -> Self {
        Log { format, runs, lines: 0, is_truncated: false, address: None }
    }

    /// How many lines weren't understood, and are kept as text.
    pub fn unread_lines(&self) -> u64 {
        self.runs.iter().flat_map(|run| &run.events).filter(|event| event.is_unread).count() as u64
    }

    /// The run to look at first: the first one with a finding, if any has one.
    pub fn first_run(&self) -> usize {
        self.runs.iter().position(|run| !run.findings.is_empty()).unwrap_or(0)
    }
}

/// What the horizontal axis of a run measures.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Axis {
    /// Time.
    #[default]
    Time,
    /// Steps of [`Axis::STEP`] each, because the file gives only an order.
    Order,
}

impl Axis {
    /// How far apart two steps are.
    pub const STEP: Micros = MS;

    /// A position on the axis: `90.8 ms`, `step 12`.
    pub fn label(self, at: Micros) -> String {
        match self {
            Axis::Time => marked(format!("{} ms", format_decimal(at as i64, 3))),
            Axis::Order => t!("step {number}", number = at / Axis::STEP),
        }
    }
}

/// One test or execution. Events are referred to by their index in [`Run::events`].
#[derive(Debug, Default)]
pub struct Run {
    /// Its name in the file; can be empty.
    pub title: String,
    /// What [`Event::at`] means.
    pub axis: Axis,
    /// The names of the nodes, services or clients.
    pub lanes: Vec<String>,
    /// The lane of the test runner or the faults, which is no node. It's the last one.
    pub outside_lane: Option<u16>,
    /// The names of the topics.
    pub topics: Vec<String>,
    /// The events, in order of time.
    pub events: Vec<Event>,
    /// The messages, in order of their [last events](Arrow::last_event).
    pub arrows: Vec<Arrow>,
    /// The bars, in order of their events.
    pub spans: Vec<Span>,
    /// For each lane, the events that change its state, each with the new state.
    pub states: Vec<Vec<(u32, NodeState)>>,
    /// What was checked, and what couldn't be.
    pub checks: Vec<Check>,
    /// What went wrong, in order of time.
    pub findings: Vec<Finding>,
    /// The address of this history on the consistency board, if it fits there.
    pub board: Option<String>,
}

impl Run {
    /// The event with this index.
    pub fn event(&self, index: u32) -> &Event {
        &self.events[index as usize]
    }

    /// The name of a lane.
    pub fn lane(&self, lane: u16) -> &str {
        &self.lanes[usize::from(lane)]
    }

    /// The names of the lanes that are nodes.
    pub fn nodes(&self) -> &[String] {
        &self.lanes[..self.outside_lane.map_or(self.lanes.len(), usize::from)]
    }

    /// When the first event happens, and when the last event or bar ends.
    pub fn extent(&self) -> (Micros, Micros) {
        let ends = self
            .events
            .last()
            .map(|event| event.at)
            .into_iter()
            .chain(self.spans.iter().map(|span| span.until));
        (self.events.first().map_or(0, |event| event.at), ends.max().unwrap_or(0))
    }

    /// The state of a lane just after an event.
    pub fn state(&self, lane: u16, event: u32) -> NodeState {
        let changes = &self.states[usize::from(lane)];
        let known = changes.partition_point(|(changed, _)| *changed <= event);
        changes[..known].last().map_or_else(NodeState::default, |(_, state)| *state)
    }

    /// The numbers of the lines of these events, in the same order and each only once.
    pub fn lines_of(&self, events: &[u32]) -> Vec<u32> {
        let mut lines: Vec<u32> = events.iter().map(|event| self.event(*event).line).collect();
        lines.dedup();
        lines
    }
}

/// Something that happened at one node: usually one line of the file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// Its line in the file, from 1.
    pub line: u32,
    /// When it happened, µs.
    pub at: Micros,
    /// Its index in [`Run::lanes`].
    pub lane: u16,
    /// Its index in [`Run::topics`].
    pub topic: Option<u16>,
    /// What the file says about it.
    pub text: Box<str>,
    /// Whether the line wasn't understood, so that its lane and time are guesses.
    pub is_unread: bool,
}

/// A message. At least one of its two events is known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrow {
    /// The sender's lane.
    pub from: u16,
    /// The receiver's lane.
    pub to: u16,
    /// The event that sent it.
    pub sent: Option<u32>,
    /// The event that received it; always after `sent`.
    pub received: Option<u32>,
}

impl Arrow {
    /// The earlier of its known events.
    pub fn first_event(&self) -> u32 {
        self.sent.or(self.received).unwrap_or(0)
    }

    /// The later of its known events.
    pub fn last_event(&self) -> u32 {
        self.received.or(self.sent).unwrap_or(0)
    }
}

/// Something that took time: a span of a trace, or a client's operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Span {
    /// The event with which it begins.
    pub event: u32,
    /// When it ends, µs.
    pub until: Micros,
    /// What is written on its bar.
    pub label: Box<str>,
    /// Which row of its lane it's in, so that bars don't cover each other.
    pub row: u8,
    /// How it ended.
    pub outcome: Outcome,
    /// The span that it's part of, by index in [`Run::spans`].
    pub parent: Option<u32>,
    /// Spans of the same trace have the same number.
    pub trace: u32,
}

/// How a [`Span`] ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// As it should.
    Ok,
    /// A span of a trace has the status *error*.
    Error,
    /// A client's operation had no effect.
    Failed,
    /// A client's operation might have taken effect, or might still.
    Unknown,
}

/// What is known about a node at some point.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NodeState {
    /// Its role and term.
    pub glyph: Glyph,
    /// Whether it runs.
    pub health: Health,
    /// Whether the test has disconnected it from the others.
    pub is_disconnected: bool,
    /// Its commit index.
    pub commit: Option<u64>,
}

impl NodeState {
    /// The role of a node whose log doesn't give one.
    pub const UNKNOWN_ROLE: Label = label!("node");
}

impl Default for NodeState {
    fn default() -> Self {
        let glyph =
            Glyph { role: Self::UNKNOWN_ROLE, shape: GlyphShape::Plain, tone: Tone::Follow, epoch: None };
        NodeState { glyph, health: Health::Up, is_disconnected: false, commit: None }
    }
}

/// A property that the run was checked for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Check {
    /// Its name; for a client history, the verdict.
    pub name: String,
    /// [`PropertyStatus::Unknown`] if the file doesn't say enough.
    pub status: PropertyStatus,
    /// What the verdict rests on, or what the file would have to say.
    pub detail: String,
}

/// Something that went wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// Its kind, for programs: `two-leaders`.
    pub kind: &'static str,
    /// What happened, in a sentence.
    pub message: String,
    /// Where to look for the cause; can be empty.
    pub hint: String,
    /// What probably led to it, if the log shows that. It's shown instead of the hint.
    pub cause: Option<Cause>,
    /// The events that show it, in order; never empty.
    pub events: Vec<u32>,
    /// The event at which it has become visible.
    pub at: u32,
}

/// The likely cause of a [`Finding`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    /// The event that shows it.
    pub event: u32,
    /// What happened there, and what to check.
    pub message: String,
}

impl Finding {
    /// A finding that the last of these events makes visible.
    pub(super) fn new(kind: &'static str, mut events: Vec<u32>, message: String, hint: &str) -> Self {
        events.sort_unstable();
        events.dedup();
        Finding {
            kind,
            message,
            hint: hint.to_owned(),
            cause: None,
            at: events.last().copied().unwrap_or(0),
            events,
        }
    }
}
