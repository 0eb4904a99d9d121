//! The parts that make up the body of a card.

use crate::{ClockDial, Micros, NodeId, NodeSet, Tone};
use netsplit_text::t;

/// Says what kind of thing a part or a cell is. Its tooltip is the sentence with this id in the lab's `legend.md`.
/// An empty id has no sentence.
pub type LegendId = &'static str;

/// One line or block in a card. Its height depends only on its kind and on any `lines` that it asks for.
#[derive(Clone, Debug, PartialEq)]
pub enum Part {
    Log(Log),
    /// Loose cells, such as chunks or key-value pairs. Those that don't fit in `lines` are counted.
    Cells {
        cells: Vec<Cell>,
        lines: u8,
    },
    /// Running text in large type. Each cell is a stretch of it, highlighted in the cell's hue. A line with
    /// labels ([`Cell::above`]) is half as high again, and they are left out if the text needs the room.
    Document {
        stretches: Vec<Cell>,
        lines: u8,
    },
    Row(Row),
    /// One value in large type. It flashes when it changes.
    Value(String, Option<Tone>, LegendId),
    Note(Note),
    /// A named line across the card, such as a watermark. It can change places with the other parts.
    Divider(String, LegendId),
    /// Short facts, each in its own outline. Those that don't fit in `lines` are counted.
    Tags {
        tags: Vec<Note>,
        lines: u8,
    },
    Table(super::Table),
    Tally(Votes),
    Gauge(Gauge),
    /// A clock face, with the clock's error. The dial's reference time is simulated time. `None` is a stopped
    /// clock.
    ClockFace(Option<ClockDial>),
    /// For each piece of a whole, whether the node has it.
    Pieces(Vec<bool>),
    VectorClock {
        /// A short name to show above each entry. If this is empty, only their colours tell them apart.
        names: Vec<String>,
        entries: Vec<u32>,
        /// The entries that the node's latest event changed.
        changed: Vec<bool>,
    },
}

impl Part {
    /// Returns whether the part is an empty row, value, note or document, which only keeps room for later.
    pub fn is_blank(&self) -> bool {
        match self {
            Part::Row(row) => *row == Row { is_large: row.is_large, legend: row.legend, ..Row::default() },
            Part::Value(text, ..) | Part::Note(Note { text, .. }) => text.is_empty(),
            Part::Document { stretches, .. } => stretches.is_empty(),
            _ => false,
        }
    }
}

/// The end of a log. The cells of all logs in a picture line up by index.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Log {
    /// The latest cells, oldest first, each with its index. [`Log::TAIL`] of them are enough.
    pub cells: Vec<Cell>,
    pub marks: Vec<LogMark>,
    /// Whether each cell has its index above it. Set this if the lab's sentences cite indices.
    pub is_numbered: bool,
}

impl Log {
    /// The most cells that a card ever shows.
    pub const TAIL: u64 = 14;

    /// Creates a log without marks or numbers.
    pub fn new(cells: Vec<Cell>) -> Self {
        Log { cells, ..Log::default() }
    }

    pub fn numbered(cells: Vec<Cell>) -> Self {
        Log { is_numbered: true, ..Log::new(cells) }
    }
}

/// A line between two cells, such as the commit index.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LogMark {
    /// The index of the last cell before the line, or 0 if the line is at the start.
    pub after: u64,
    /// The line's name, shown below the card. Empty for an unnamed line.
    pub label: String,
}

/// A piece of data, such as a log entry, a chunk or a key-value pair.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cell {
    pub text: String,
    /// A smaller line above the text, such as the entry's term. A loose cell in a card doesn't show it.
    pub above: String,
    /// Whether `above` is a vector clock. Readers compare these, so the stage never fades one that is in flight.
    pub has_vector_clock: bool,
    /// Selects one of eight colours, counting from 1. `None` is white.
    pub hue: Option<u64>,
    pub state: CellState,
    /// The position in a log, counting from 1.
    pub index: Option<u64>,
    /// A few words after a loose cell, such as `2 of 3`.
    pub note: Option<Note>,
    /// The title of the cell's tooltip, if its own text is an abbreviation. The tooltip defines a glossary term in it.
    pub details: String,
    /// If this is empty, a cell in a row shares the row's sentence.
    pub legend: LegendId,
}

impl Cell {
    pub fn new(text: impl Into<String>, hue: u64) -> Self {
        Cell { text: text.into(), hue: Some(hue), ..Cell::default() }
    }

    /// Names the cell's sentence in the lab's legend.
    #[must_use]
    pub fn legend(self, legend: LegendId) -> Self {
        Cell { legend, ..self }
    }
}

/// How certain a cell is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum CellState {
    /// Committed or stored.
    #[default]
    Solid,
    /// Not committed yet, or still on its way. Drawn pale, with a dashed outline.
    Pending,
    /// Lost or deleted. Drawn struck through.
    Lost,
    /// A hole where a cell should be. Drawn in red.
    Missing,
}

/// A name and its value. The row flashes when the value changes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Row {
    pub name: String,
    /// Cells that follow the name.
    pub cells: Vec<Cell>,
    pub value: String,
    /// The colour of the value. `None` is the colour of ordinary text.
    pub tone: Option<Tone>,
    /// Smaller text after the value, such as a pending change.
    pub suffix: String,
    /// Whether the row shows a padlock.
    pub is_locked: bool,
    /// Whether this is the card's main fact, in large type.
    pub is_large: bool,
    pub legend: LegendId,
}

impl Row {
    pub fn new(name: impl Into<String>, value: impl Into<String>) -> Self {
        Row { name: name.into(), value: value.into(), ..Row::default() }
    }

    /// Names the row's sentence in the lab's legend.
    #[must_use]
    pub fn legend(self, legend: LegendId) -> Self {
        Row { legend, ..self }
    }
}

/// In a note's text, this stands for the time that has passed since [`Note::since`].
pub const STOPWATCH: &str = "⏱";

/// A remark in small type.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Note {
    pub text: String,
    /// The colour of the text. `None` is grey.
    pub tone: Option<Tone>,
    /// When the [`STOPWATCH`] in the text started, in simulated µs.
    pub since: Option<Micros>,
    /// When the stopwatch stops, in simulated µs. From then on, it reads `ended`. Without `since`, it counts down.
    /// A text without a stopwatch gives way to `expired`.
    pub until: Option<Micros>,
    /// Whether the note has room for a second line.
    pub has_two_lines: bool,
    /// Empty for a remark that explains itself.
    pub legend: LegendId,
}

impl Note {
    pub fn new(text: impl Into<String>) -> Self {
        Note { text: text.into(), ..Note::default() }
    }

    pub fn toned(text: impl Into<String>, tone: Tone) -> Self {
        Note { tone: Some(tone), ..Note::new(text) }
    }

    /// Names the note's sentence in the lab's legend.
    #[must_use]
    pub fn legend(self, legend: LegendId) -> Self {
        Note { legend, ..self }
    }
}

/// The replies that a node has counted, and how many it needs. The stage draws one dot for each that is needed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Votes {
    pub yes: u64,
    pub no: u64,
    pub voters: u64,
    pub needed: u64,
    /// The nodes that have said yes, as far as they are known. Their names fill the dots.
    pub senders: NodeSet,
    /// The count in words, such as `2 votes, needs 3`. Without it, the stage shows `2 of 5`.
    pub label: String,
    /// Fewer words for a narrow card, such as `2 votes`. If this is empty, the label is shortened instead.
    pub short_label: String,
    /// Whether the tally is only as high as a note, so that it can take turns with one. Otherwise it is as high as a row.
    pub replaces_note: bool,
    /// If this is empty, the tooltip says what has been counted.
    pub legend: LegendId,
}

impl Votes {
    /// Creates a tally from words such as `2 votes`. While it is undecided, it also says how many are needed.
    pub fn new(count: String, yes: u64, no: u64, voters: u64, needed: u64) -> Self {
        let mut votes = Votes { yes, no, voters, needed, label: count.clone(), ..Votes::default() };
        if votes.outcome().is_none() {
            votes.label = t!("{count}, needs {needed}", count, needed);
            votes.short_label = count;
        }
        votes
    }

    /// Creates the tally of a node that has heard yes from the `senders`, and no from none. `words` is given their number.
    pub fn from_senders(
        senders: impl IntoIterator<Item = NodeId>,
        voters: u64,
        needed: u64,
        words: impl FnOnce(u64) -> String,
    ) -> Self {
        let senders: NodeSet = senders.into_iter().collect();
        let yes = senders.len() as u64;
        Votes { senders, ..Votes::new(words(yes), yes, 0, voters, needed) }
    }

    /// Returns the tally as a part that takes turns with a note.
    pub fn in_place_of_note(self) -> Part {
        Part::Tally(Votes { replaces_note: true, ..self })
    }

    /// Returns `Some(true)` once there are enough votes, and `Some(false)` once there can't be.
    pub fn outcome(&self) -> Option<bool> {
        let is_won = self.yes >= self.needed;
        (is_won || self.no + self.needed > self.voters).then_some(is_won)
    }
}

/// A bar that shows a share or progress.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Gauge {
    /// How full the bar is, in thousandths.
    pub filled: u32,
    /// If set, the bar instead fills steadily between these two simulated times, in µs.
    pub running: Option<(Micros, Micros)>,
    /// The bar's colour, as in [`Cell::hue`]. `None` is the card's colour.
    pub hue: Option<u64>,
    /// A few words after the bar.
    pub label: String,
    pub legend: LegendId,
}
