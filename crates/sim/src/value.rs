//! What a protocol shows of itself, as closed sets of shapes, tones and values. The page draws these
//! without knowing which protocol it is looking at.

use super::hash_ring::HashRingView;
use super::ids::{FormattedClockOffset, Micros, NodeId};
use netsplit_text::{Label, marked, msg, t};
use serde::Serialize;

/// What a node looks like at a glance. All that a swarm of 10,000 is asked for, so it is `Copy`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Glyph {
    /// The role in the protocol's own word: `leader`, `follower`, `client`.
    pub role: Label,
    /// The shape that tells the role without colour.
    pub shape: GlyphShape,
    /// The colour family.
    pub tone: Tone,
    /// Term, ballot, view…
    pub epoch: Option<Epoch>,
}

/// A protocol's epoch: a term, a ballot, a view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Epoch {
    /// The protocol's word for it: `term`.
    pub word: &'static str,
    /// The short mark before the number on the stage: `T`.
    pub mark: &'static str,
    /// Its number.
    pub number: u64,
}

/// Shapes of glyphs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum GlyphShape {
    /// A leader, primary or coordinator.
    Crown,
    /// A follower or plain member.
    Plain,
    /// A candidate.
    Hand,
    /// A client.
    Square,
    /// One that passes on what it has.
    Star,
    /// One that has what it needs and is done.
    Tick,
}

/// Colour families of glyphs and messages; the style sheet gives the colours.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Tone {
    /// Leaders and what they say.
    Lead,
    /// Followers.
    Follow,
    /// Candidates and elections.
    Candidate,
    /// Clients and their requests.
    Client,
    /// Consent: a vote, an acknowledgement.
    Good,
    /// Refusal.
    Bad,
    /// Lies, and what comes of them.
    Lie,
}

/// Whether a node runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum Health {
    /// Running.
    #[default]
    Up,
    /// Crashed: memory gone, disk kept.
    Crashed,
    /// Paused: runs nothing, keeps everything.
    Paused,
}

impl Health {
    /// The word of the accessible names: `up`, `crashed`, `paused`.
    pub fn as_str(self) -> &'static str {
        match self {
            Health::Up => msg!("up"),
            Health::Crashed => msg!("crashed"),
            Health::Paused => msg!("paused"),
        }
    }
}

/// Where a node stands on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum StagePosition {
    /// Around the ellipse, in roster order.
    Ring,
    /// Outside the ring, as clients are.
    Side,
    /// In this column, from the left, under those that were there before: tiers, a pipeline. Where it is higher than wide,
    /// columns lie as rows, from the top.
    Column(u8),
    /// On a circle, at so many thousandths of a turn from the top, clockwise: a hash ring.
    At(u16),
    /// In this data centre or rack: each has a ring of its own.
    Site(u8),
}

/// One value in an inspector field or a table.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub enum Value {
    /// Nothing there: `votedFor` before a vote.
    None,
    /// A number.
    Int(i64),
    /// Yes or no.
    Bool(bool),
    /// A duration or time, µs.
    Time(Micros),
    /// Words.
    Text(String),
    /// A node.
    Node(NodeId),
    /// An epoch.
    Epoch(Epoch),
    /// A vector clock.
    Clock(Vec<u32>),
    /// Several values; a set is a sorted list.
    List(Vec<Value>),
    /// Values by key: `nextIndex` by server.
    Map(Vec<(Value, Value)>),
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Value::Text(text.to_owned())
    }
}

impl From<String> for Value {
    fn from(text: String) -> Self {
        Value::Text(text)
    }
}

impl From<u32> for Value {
    fn from(number: u32) -> Self {
        Value::Int(i64::from(number))
    }
}

impl From<u64> for Value {
    fn from(number: u64) -> Self {
        Value::Int(number as i64)
    }
}

impl From<NodeId> for Value {
    fn from(node: NodeId) -> Self {
        Value::Node(node)
    }
}

impl<T: Into<Value>> From<Option<T>> for Value {
    fn from(value: Option<T>) -> Self {
        value.map_or(Value::None, Into::into)
    }
}

impl Value {
    /// The value as plain text, nodes under their `names`.
    pub fn display_text(&self, names: &[String]) -> String {
        match self {
            Value::None => "–".to_owned(),
            Value::Int(number) => number.to_string(),
            Value::Bool(yes) => if *yes { t!("yes") } else { t!("no") }.to_owned(),
            Value::Time(time) => super::ids::FormattedMs(*time).to_string(),
            Value::Text(text) => text.clone(),
            Value::Node(node) => names.get(node.index()).cloned().unwrap_or_else(|| format!("#{}", node.0)),
            Value::Epoch(epoch) => format!("{}{}", epoch.mark, epoch.number),
            Value::Clock(entries) => {
                format!("[{}]", entries.iter().map(u32::to_string).collect::<Vec<_>>().join(","))
            }
            Value::List(values) if values.is_empty() => "–".to_owned(),
            Value::List(values) => {
                values.iter().map(|value| value.display_text(names)).collect::<Vec<_>>().join(" ")
            }
            Value::Map(pairs) if pairs.is_empty() => "–".to_owned(),
            Value::Map(pairs) => {
                let pair = |(key, value): &(Value, Value)| {
                    format!("{}→{}", key.display_text(names), value.display_text(names))
                };
                pairs.iter().map(pair).collect::<Vec<_>>().join("  ")
            }
        }
    }
}

/// One line of the inspector, under the paper's own name.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct InspectorField {
    /// The paper's name: `currentTerm`.
    pub name: &'static str,
    /// Its value now.
    pub value: Value,
    /// Whether it survives a crash.
    pub disk: bool,
}

/// A timer that the stage shows running down.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Countdown {
    /// When it fires, simulated time, µs.
    pub due: Micros,
    /// How long it was when it was set, µs.
    pub whole: Micros,
}

/// One cell of the strip beside a node: a log entry, a block, a chunk.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct LogCell {
    /// Its index, from 1.
    pub index: u64,
    /// A letter that is printed before the epoch, or nothing: what kind of record it is.
    pub mark: &'static str,
    /// What is printed, and what the hue cycles with: the entry's term.
    pub epoch: u64,
    /// What it holds, shown on hover: `x←5`.
    pub value: String,
    /// Filled when committed, outlined when not.
    pub committed: bool,
}

impl LogCell {
    /// What stands in a cell of which a node knows nothing, while it knows of later ones.
    pub const GAP: &str = "?";

    /// What is printed in it.
    pub fn label(&self) -> String {
        if self.mark == LogCell::GAP { self.mark.to_owned() } else { format!("{}{}", self.mark, self.epoch) }
    }
}

/// A short tag at a node: `A €100`, `stale`, or with a running stopwatch `lock A 340 ms`. The first few are shown,
/// so the one that matters most comes first.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Badge {
    /// What it says, in 16 characters at most with its stopwatch's six.
    pub text: String,
    /// Its colour family.
    pub tone: Tone,
    /// Since when its stopwatch runs, if it has one, µs: in [`ProtocolView::fill_node_view`](super::ProtocolView::fill_node_view) on the node's own
    /// clock, in a frame in simulated time.
    pub since: Option<Micros>,
    /// When the stopwatch stops and it says *over*, if ever, on the same clock.
    pub until: Option<Micros>,
    /// A clock whose offset from true time the badge shows.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub dial: Option<ClockDial>,
}

/// A clock that a node shows, with a hand that goes round once a second.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct ClockDial {
    /// A time, µs: in [`ProtocolView::fill_node_view`](super::ProtocolView::fill_node_view) on the node's own clock, in a frame in simulated time.
    pub at: Micros,
    /// What it showed then, µs.
    pub shows: i64,
    /// How much faster it runs than that clock, ppm.
    pub rate: i64,
}

impl ClockDial {
    /// What it shows at this time, µs.
    pub fn reading_at(&self, time: Micros) -> i64 {
        let passed = time as i64 - self.at as i64;
        self.shows + passed + passed * self.rate / 1_000_000
    }
}

impl Badge {
    /// What it says at this simulated time, µs.
    pub fn text_at(&self, time: Micros) -> String {
        if let Some(dial) = self.dial {
            return FormattedClockOffset(dial.reading_at(time) - time as i64).to_string();
        }
        let Some(since) = self.since else { return self.text.clone() };
        if self.until.is_some_and(|until| time >= until) {
            return t!("{badge} ended", badge = self.text);
        }
        let ms = time.saturating_sub(since) / 1_000;
        match ms {
            0..1_000 => format!("{} {ms} ms", self.text),
            1_000..100_000 => {
                let seconds = marked(format!("{}.{}", ms / 1_000, ms % 1_000 / 100));
                format!("{} {seconds} s", self.text)
            }
            _ => format!("{} {} s", self.text, ms / 1_000),
        }
    }
}

/// Everything the inspector and the stage show of one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct NodeView {
    /// Fields, in the paper's order.
    pub fields: Vec<InspectorField>,
    /// The last few cells, oldest first.
    pub cells: Vec<LogCell>,
    /// How many cells there are in all.
    pub cells_total: u64,
    /// The same in words, for where there is no room: `len 12 · commit 9`.
    pub cells_summary: String,
    /// A caption where the state needs one: `old leader, cannot commit`.
    pub caption: Option<String>,
    /// Tags, the most important one first.
    pub badges: Vec<Badge>,
    /// Its part of a hash ring, in labs that have one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hash_ring: Option<HashRingView>,
}

impl NodeView {
    /// Adds a tag.
    pub fn add_badge(&mut self, text: impl Into<String>, tone: Tone) {
        self.badges.push(Badge { text: text.into(), tone, since: None, until: None, dial: None });
    }

    /// Adds a tag with a stopwatch, which has run since `since` on the node's own clock.
    pub fn add_stopwatch_badge(&mut self, text: impl Into<String>, tone: Tone, since: Micros) {
        self.badges.push(Badge { text: text.into(), tone, since: Some(since), until: None, dial: None });
    }

    /// Adds a tag with a stopwatch that runs from the first of these to the second, on the node's own clock.
    pub fn add_expiring_stopwatch_badge(
        &mut self,
        text: impl Into<String>,
        tone: Tone,
        (since, until): (Micros, Micros),
    ) {
        self.badges.push(Badge {
            text: text.into(),
            tone,
            since: Some(since),
            until: Some(until),
            dial: None,
        });
    }

    /// Adds a clock.
    pub fn add_clock_dial(&mut self, dial: ClockDial, tone: Tone) {
        self.badges.push(Badge { text: String::new(), tone, since: None, until: None, dial: Some(dial) });
    }

    /// Adds a field in memory.
    pub fn add_memory_field(&mut self, name: &'static str, value: impl Into<Value>) {
        self.fields.push(InspectorField { name, value: value.into(), disk: false });
    }

    /// Adds a field that survives a crash.
    pub fn add_disk_field(&mut self, name: &'static str, value: impl Into<Value>) {
        self.fields.push(InspectorField { name, value: value.into(), disk: true });
    }
}
