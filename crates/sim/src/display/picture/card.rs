//! Cards: a header that says what a node is, and a body that shows what it holds.

use super::Part;
use crate::{Countdown, Glyph, GlyphShape, Micros, NodeId, Tone};
use netsplit_text::{t, tr};
use std::ops::Range;

/// The index of a card in [`Picture::cards`](super::Picture::cards). A node's card has the node's index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct CardId(pub u16);

impl CardId {
    pub fn index(self) -> usize {
        usize::from(self.0)
    }
}

impl From<NodeId> for CardId {
    fn from(node: NodeId) -> Self {
        CardId(node.0)
    }
}

/// A node, or a thing that looks like one. The stage itself shows that a node is crashed, paused or Byzantine.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Card {
    pub form: CardForm,
    pub icon: Icon,
    /// The readable name, such as `Bank A`.
    pub title: String,
    /// The text on the right of the header, such as `leader · term 2`. If it is too long, the pieces before
    /// each ` · ` are dropped.
    pub status: String,
    /// The card's colour. `None` is a plain white card, for a node that takes no part at the moment. Only a crashed
    /// node is grey.
    pub tone: Option<Tone>,
    /// The colour that stands for this node elsewhere in the picture, as in [`Cell::hue`](super::Cell::hue). It
    /// is shown behind the icon.
    pub hue: Option<u64>,
    /// Whether the hue colours the whole header and the outline instead.
    pub is_tinted: bool,
    /// Whether the node takes no part in the run, like a service that nobody calls. Leave its card out of the
    /// arrangements too. The diagram, the vector clocks and the tables then skip the node.
    pub is_offstage: bool,
    /// For a card that isn't a node, the node that holds it. It goes with that node when the network splits.
    pub host: Option<NodeId>,
    /// The preferred width in px, with text at its smallest. The stage can take off 15% or add 30%. A phone's
    /// stage is 374 px wide, and can take off 30%.
    pub width: u16,
    /// A timeout that decides what happens next, shown as a ring that runs out.
    pub timeout: Option<Countdown>,
    /// The requests that wait in front of the card.
    pub queue: Option<Queue>,
    /// What a person is waiting for, or was last told.
    pub bubble: Option<Bubble>,
    /// Whether a person never has a bubble, and so needs no room for one.
    pub is_silent: bool,
    /// The body, from top to bottom. The outline ends above any [blank](Part::is_blank) parts at the end, so a
    /// card can grow without moving anything.
    pub parts: Vec<Part>,
    /// The parts without which the card makes no sense, and which stay when room is short. `None` stands for the
    /// first part.
    pub subject: Option<Range<usize>>,
    /// If the card's rows are a list, how many it has in all. A card that shows only its subject counts the rest.
    pub list_length: u16,
    /// A note or a tally that hangs below the card. An empty note keeps the room without showing it.
    pub footer: Option<Part>,
    /// A tally between the title and the status of a wide card. It takes no room, so it can come and go.
    pub header_tally: Option<Part>,
    /// How many entries of the simulator's vector clock the card has room for. The stage sets this, not the lab.
    pub clock_entries: u8,
    /// How much wider the card would like to be for the words that an example has given, in px. The stage sets this.
    pub extra_width: u16,
}

impl Card {
    /// The default width, in px.
    pub const WIDTH: u16 = 160;
    /// A width that leaves room for any name, role and epoch, in px.
    pub const WIDE: u16 = 184;

    /// Creates an empty card, with the role, epoch and colour of a node's glyph.
    pub fn from_glyph(title: String, glyph: Glyph) -> Self {
        let epoch =
            glyph.epoch.map(|epoch| t!("{word} {number}", word = tr(epoch.word), number = epoch.number));
        let role = glyph.role.text();
        let status = epoch.map_or_else(|| role.to_owned(), |epoch| format!("{role} · {epoch}"));
        let (form, icon, width) = match glyph.shape {
            GlyphShape::Square => (CardForm::Person, Icon::None, 124),
            GlyphShape::Crown => (CardForm::Box, Icon::Crown, Card::WIDTH),
            GlyphShape::Hand => (CardForm::Box, Icon::Hand, Card::WIDTH),
            GlyphShape::Star => (CardForm::Box, Icon::Star, Card::WIDTH),
            GlyphShape::Tick => (CardForm::Box, Icon::Tick, Card::WIDTH),
            GlyphShape::Plain => (CardForm::Box, Icon::Server, Card::WIDTH),
        };
        Card { form, icon, title, status, tone: Some(glyph.tone), width, ..Card::default() }
    }

    /// Returns the indices of the parts that make up the card's subject.
    pub fn subject(&self) -> Range<usize> {
        let Range { start, end } = self.subject.clone().unwrap_or(0..1);
        start.min(self.parts.len())..end.min(self.parts.len())
    }
}

/// The outline of a card.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum CardForm {
    /// A header above a body.
    #[default]
    Box,
    /// A body without a header, for a piece of data.
    Sheet,
    /// A small round node for a hash ring, filled with its hue. It shows only its status, with one line for
    /// each piece between ` · `.
    Disc,
    /// A client, with a speech bubble above and any parts below.
    Person,
    /// Like `Person`, for a node that stands for many clients.
    Crowd,
}

/// The symbol for a kind of node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Icon {
    #[default]
    None,
    /// For any server or replica.
    Server,
    /// Only for the database behind other servers.
    Database,
    /// For a client that is drawn as a box.
    Person,
    Laptop,
    Phone,
    Cross,
    /// Only for a leader.
    Crown,
    /// A raised hand, for a candidate or a proposer.
    Hand,
    Star,
    Tick,
    Bank,
    Gear,
    Pickaxe,
    /// One line that forks into three.
    Fork,
    Document,
    Clock,
    Eye,
    Flag,
}

/// A person's speech bubble, of at most two short lines.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bubble {
    pub text: String,
    /// Whether the person got a wrong or stale answer, or none.
    pub is_bad: bool,
}

impl Bubble {
    pub fn new(text: impl Into<String>) -> Self {
        Bubble { text: text.into(), is_bad: false }
    }

    pub fn bad(text: impl Into<String>) -> Self {
        Bubble { text: text.into(), is_bad: true }
    }
}

/// Waiting requests, drawn as one dot each.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Queue {
    /// When each request arrived, in simulated µs, oldest first.
    pub arrivals: Vec<Micros>,
    /// The wait after which a request is red, in µs. It is amber after half of this time.
    pub too_long: Micros,
}
