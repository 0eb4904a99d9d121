//! The vocabulary in which a protocol describes its picture: cards, the parts in them, groups, figures and
//! what messages carry. The protocol says what there is and how it is arranged, and the page draws it.
//!
//! Nothing may move while a run plays. The arrangements, each card's width and the kinds of its parts must
//! therefore depend only on the settings. Text, colours and cells can change with every event.

mod arrangement;
mod card;
mod context;
mod figure;
mod hash_ring;
mod history;
mod intervals;
mod part;
mod plot;
mod sequence;
mod state_tree;
mod table;

pub use arrangement::{Axis, Block, RingPlaces, Spacing};
pub use card::{Bubble, Card, CardForm, CardId, Icon, Queue};
pub(crate) use context::EngineFacts;
pub use context::PictureContext;
pub use figure::{BlockNote, Figure, LabelledArrow, RivalBlocks};
pub use hash_ring::{Finger, FingerTable, HashRing, RingNode, StoredKey};
pub use history::OperationBar;
pub use intervals::{IntervalBar, IntervalChart};
pub use part::{Cell, CellState, Gauge, LegendId, Log, LogMark, Note, Part, Row, STOPWATCH, Votes};
pub use plot::{Plot, PlotAxis, PlotCurve};
pub use sequence::{Inbox, PhaseBand, SequenceDiagram};
pub use state_tree::{Branch, StateTree};
pub use table::Table;

use crate::{NodeSet, Tone};

/// Everything on the stage at one instant, without any coordinates.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Picture {
    /// One card per node, in id order, followed by the cards that aren't nodes.
    pub cards: Vec<Card>,
    pub groups: Vec<Group>,
    /// The groups from this index on are the boxes of the run's [sites](crate::Site), in order. The stage adds them.
    pub first_site_group: Option<u16>,
    pub figures: Vec<Figure>,
    /// Alternative ways to arrange the same contents, best first: typically one for a wide stage and one for a
    /// tall stage. The stage takes the one that shows the most.
    pub arrangements: Vec<Block>,
    /// The lines that are always drawn. Any other line appears only while a message travels along it.
    pub links: Vec<Link>,
    /// Whether lines curve from one column or row to the next, as in a flow chart.
    pub has_curved_links: bool,
    /// Whether the cards show vectors that the protocol keeps. The stage then adds no vector clocks to them.
    pub has_own_vectors: bool,
    /// If set, each side of a partition says whether it has a majority of these nodes.
    pub voters: Option<NodeSet>,
    /// What the messages in flight carry, by message number. The simulator fills this in from
    /// [`ProtocolView::payload`](crate::ProtocolView::payload).
    pub payloads: Vec<(u64, Payload)>,
}

impl Picture {
    /// Starts a picture from the nodes' cards, in id order.
    pub fn new(cards: Vec<Card>) -> Self {
        Picture { cards, ..Picture::default() }
    }

    /// Puts the nodes' cards on a ring and joins each pair with a line. People stand beside the ring, unless
    /// there is nobody else.
    pub fn ring(cards: Vec<Card>) -> Self {
        /// With more cards than this on the ring, a line appears only while it carries a message.
        const LINKED_MAX: usize = 9;
        let has_servers = cards.iter().any(|card| card.form != CardForm::Person);
        let is_beside = |card: &CardId| has_servers && cards[card.index()].form == CardForm::Person;
        let (people, ring): (Vec<_>, Vec<_>) = (0..cards.len() as u16).map(CardId).partition(is_beside);
        let mut picture = Picture::new(cards);
        for (nth, card) in ring.iter().enumerate().filter(|_| ring.len() <= LINKED_MAX) {
            for other in &ring[nth + 1..] {
                picture.add_link(*card, *other);
            }
        }
        picture.arrangements = Block::ring(ring).with_clients(&people);
        picture
    }

    /// Adds a card that isn't a node, such as an input file or a task.
    pub fn add_card(&mut self, card: Card) -> CardId {
        self.cards.push(card);
        CardId(self.cards.len() as u16 - 1)
    }

    /// Adds a group and returns its index, for [`Block::in_group`].
    pub fn add_group(&mut self, group: Group) -> u16 {
        self.groups.push(group);
        self.groups.len() as u16 - 1
    }

    /// Adds a figure and returns its index, for [`Block::Figure`].
    pub fn add_figure(&mut self, figure: Figure) -> u16 {
        self.figures.push(figure);
        self.figures.len() as u16 - 1
    }

    /// Adds a bold arrow from one card to another.
    pub fn add_arrow(&mut self, from: impl Into<CardId>, to: impl Into<CardId>) {
        self.links.push(Link { is_arrow: true, ..Link::new(from, to) });
    }

    /// Adds a plain line between two cards.
    pub fn add_link(&mut self, a: impl Into<CardId>, b: impl Into<CardId>) {
        self.links.push(Link::new(a, b));
    }
}

/// A labelled region, such as a rack, a role or a phase.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Group {
    pub label: String,
    /// The region's colour. `None` is grey.
    pub tone: Option<Tone>,
    /// If set, the region covers only these of the cards in its block, so that nodes can join and leave it
    /// without moving.
    pub members: Option<NodeSet>,
    /// Whether only the label is drawn, as a heading.
    pub is_heading: bool,
    /// If the region is one of [the lab's own sites](crate::ProtocolView::sites), that site's index.
    pub site: Option<usize>,
}

impl Group {
    pub fn new(label: impl Into<String>) -> Self {
        Group { label: label.into(), ..Group::default() }
    }

    /// Makes the region stand for the lab's site with this index, so that the reader can take hold of its label.
    #[must_use]
    pub fn of_site(self, index: usize) -> Self {
        Group { site: Some(index), ..self }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Link {
    pub ends: (CardId, CardId),
    /// The line's colour, as in [`Cell::hue`]. `None` is grey.
    pub hue: Option<u64>,
    /// Whether the line is dashed, for a path that carries no data.
    pub is_dashed: bool,
    /// Whether the line is a bold arrow, because data always flows from its first end to its second.
    pub is_arrow: bool,
}

impl Link {
    /// Creates a plain grey line.
    pub fn new(a: impl Into<CardId>, b: impl Into<CardId>) -> Self {
        Link { ends: (a.into(), b.into()), hue: None, is_dashed: false, is_arrow: false }
    }
}

/// How a message is drawn, if not as a pill with its label.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Payload {
    pub content: PayloadContent,
    /// The cards between which the message travels, if not those of its sender and receiver.
    pub route: Option<(CardId, CardId)>,
}

/// What a message in flight shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum PayloadContent {
    /// A pill with the message's own label.
    #[default]
    Label,
    /// A pill with this text.
    Text(String),
    /// The cells that the message delivers. Beside one with an index, which is a log's entry, the label also names
    /// the message's type.
    Cells(Vec<Cell>),
    VectorClock(Vec<u32>),
    /// A plain dot like those in a queue, for messages that are all alike.
    Dot,
    /// A small dot like a heartbeat's, for a message that no longer affects the outcome.
    Minor,
    /// Nothing, for background traffic that would hide the subject. The message remains in the diagram.
    Hidden,
}

impl From<PayloadContent> for Payload {
    fn from(content: PayloadContent) -> Self {
        Payload { content, route: None }
    }
}
