//! What a shape is. The drawing code states a shape's [`Kind`], `explain` matches on it, and only [`Kind::class`]
//! knows what the style sheets call it. Kinds that look alike share a class.

use netsplit_sim::CellState;

/// What a shape is. A state is a field, so that a tooltip can follow a mark whose state changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A shape with these classes that only finishes another mark, such as an arrow's head. `explain` skips it.
    Ornament(&'static str),
    /// A shape with these classes that has no sentence of its own. Either `explain` never reads it, as in a panel, or
    /// it explains the whole that the shape is in, such as a tally or a site.
    Other(&'static str),

    // `explain` makes these marks itself, from text and from the areas that a drawing records.
    Text,
    Card,
    Part,
    Timer,
    Request,
    Reply,
    Rejection,

    // Cards.
    /// A card's icon, or the disc behind the icon of a crash.
    Sign(Sign),
    /// The patch that shows a node's hue.
    Swatch,
    Bubble {
        is_bad: bool,
    },
    /// The outline of a queue, or a bar between two of its places.
    Queue,
    QueuedRequest,
    Cell(CellState),
    /// The place of a log's entry or a file's piece that the node doesn't have.
    EmptySlot,
    /// A line between two cells of a log.
    LogMark,
    LogMarkLabel,
    /// The ground of a row that is large or locked.
    RowPlate {
        is_locked: bool,
    },
    Padlock,
    Tag,
    /// The colour behind a word in a document.
    Highlight,
    /// A piece of a file that the node has.
    Piece {
        is_hued: bool,
    },
    ClockEntry(ClockEntry),
    /// The box around a vector clock that has no room on its card.
    ClockCallout,
    /// Points at an entry that decides how two vector clocks compare.
    DecidingEntry,
    /// The sign on a node whose needs the service can't meet.
    Unserved,
    /// The outline of a log's entry that no reachable replica holds.
    Stranded,

    // The network.
    Link {
        state: LinkState,
        is_busy: bool,
    },
    /// A piece of a link that leads to another island.
    Stub(Stub),
    /// The disc at which a stub stops.
    StubEnd,
    /// The line of a cut.
    Seam,
    OneWaySign,
    Island {
        is_tinted: bool,
    },
    /// The symbol of one side of a partition.
    SideMark,
    /// The colour of a partition's side, behind a lane.
    LaneTint,
    /// The band that a lesson draws around some nodes.
    NodeRing,

    // Several figures.
    Arrow(Arrow),
    /// The plate behind an arrow's words.
    ArrowLabel {
        is_filled: bool,
    },
    Barrier,
    /// The rest of an arrow's way, beyond a barrier.
    BlockedWay,
    /// The cross that marks a lost message or a crash.
    Cross,
    /// The ground of a group, a chain or a phase.
    Region {
        is_toned: bool,
    },
    /// The axes of a plot, or the circle of a hash ring.
    Axis,
    /// An event on a plot's axis, or on a lane of a sequence diagram.
    EventDot,

    // Figures with lanes.
    Lifeline(Lifeline),
    /// A bar in a history.
    Operation {
        is_open: bool,
    },
    /// The curve that divides a sequence diagram's events into before and after.
    CutThroughRun,
    /// An event in a space-time diagram. It is past if it happened before the latest event, or is that event.
    Event {
        is_past: bool,
    },
    /// The ring around each of two events that a remark compares.
    ComparedEvent,

    // Hash rings.
    Arc {
        is_unreachable: bool,
    },
    /// The gaps between the arcs.
    RingPoints,
    StoredKey(KeyState),
    /// The pin or the plate of a key that is being looked up.
    WantedKey,
    /// The line from a wanted key's pin to its plate.
    WantedKeyLine,
    RingArrow(RingArrow),
    HopLabel,
    FingerLabel,
    FingerTable,
    /// The row of a finger table that the lookup has followed.
    FollowedFinger,

    // Block trees.
    Block(Block),
    ParentLink(ParentLink),
    /// A node's marker on the block that it builds on.
    TipMarker,

    // Plots.
    Curve,
    CurveEnd,
    /// A fixed value to compare the curves with.
    Level,

    // Interval charts.
    Interval,
    /// The line from an end of an interval to the axis.
    IntervalEnd,
    /// The shaded area of a bar that has no named ends.
    Duration,
    /// The line at the one instant that the chart marks.
    Instant,
    Tick,

    // Other figures.
    /// The band through a ring of cards. It is broken while they stand on islands.
    Band {
        is_broken: bool,
    },
    Bus,
    /// A box in a state tree.
    State {
        is_taken: bool,
    },
    /// The dot on a channel that its label hangs from.
    Hook,
    HookLine,
    Stairs,
    /// A whole span in a waterfall.
    Span,
    /// A piece of a span that no span below it accounts for.
    SelfTime,
}

/// How an icon is painted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    Filled,
    Stroked,
    /// Light on a dark disc.
    Reversed,
}

/// The state of a vector clock's entry. It is frozen while no news of its node can arrive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClockEntry {
    Plain,
    Changed,
    Own,
    Frozen,
    FrozenOwn,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkState {
    Plain,
    /// A bold arrow in the usual direction.
    Arrow,
    /// Outside what a lesson highlights.
    Dimmed,
    Cut,
    /// Carries a message that the narrator speaks of.
    Subject,
    /// In the background, because there are many links or a figure needs the room.
    Faint,
    Idle,
    HuedIdle,
    Dashed,
    Hued,
    /// Carries a message.
    Active,
}

/// The pieces of a blocked link, from its sender onwards.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stub {
    Start,
    /// The last piece before the cut.
    Stopped,
    /// The piece on the receiver's side.
    Beyond,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrow {
    Plain,
    Toned,
    /// Its message is blocked, lost or still on its way.
    Pending,
    TonedPending,
    /// It leads to a node other than the one whose inbox the diagram shows.
    Aside,
    /// Its receiver ignores the message.
    Ignored,
    /// It happened before the latest event.
    Past,
}

/// A stretch of a node's lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lifeline {
    Up,
    Down,
    /// It lies before the latest event, or belongs to the node whose inbox the diagram shows.
    Highlighted,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyState {
    Plain,
    /// The latest change gives it a new owner.
    Marked,
    Unreachable,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RingArrow {
    Finger,
    Hop,
    Successor,
    /// It leads to a successor that is down or cut off.
    Broken,
    /// It leads into a ring that doesn't lead back.
    Appendage,
    /// It leads to no ring.
    DeadEnd,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Block {
    Live,
    Secret,
    Refused,
    Stale,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ParentLink {
    Main,
    Side,
    Secret,
    /// It passes over blocks that aren't shown.
    Skips,
}

impl From<&'static str> for Kind {
    fn from(classes: &'static str) -> Self {
        Kind::Other(classes)
    }
}

impl Kind {
    /// Returns the shape's CSS classes, apart from its colour.
    #[expect(clippy::too_many_lines, reason = "it is a table")]
    pub fn class(self) -> &'static str {
        match self {
            Kind::Ornament(classes) | Kind::Other(classes) => classes,
            Kind::Text
            | Kind::Card
            | Kind::Part
            | Kind::Timer
            | Kind::Request
            | Kind::Reply
            | Kind::Rejection
            // These three take their looks from their group's class.
            | Kind::Seam
            | Kind::OneWaySign
            | Kind::NodeRing => "",
            Kind::QueuedRequest => "solid request",
            Kind::LogMarkLabel
            | Kind::Piece { is_hued: false }
            | Kind::StubEnd
            | Kind::ArrowLabel { is_filled: true }
            | Kind::EventDot
            | Kind::WantedKey
            | Kind::CurveEnd
            | Kind::Hook
            | Kind::SelfTime => "solid",
            Kind::Span => "solid ample",
            Kind::ArrowLabel { is_filled: false }
            | Kind::HopLabel
            | Kind::FingerTable
            | Kind::State { is_taken: false }
            | Kind::HookLine => "outlined",
            Kind::Tag | Kind::FingerLabel | Kind::FollowedFinger | Kind::Duration => "soft",
            Kind::EmptySlot | Kind::RowPlate { is_locked: false } | Kind::Stairs => "slot",
            Kind::Queue | Kind::Axis => "rule",
            Kind::WantedKeyLine | Kind::Curve | Kind::IntervalEnd | Kind::Instant => "curve",
            Kind::Interval | Kind::State { is_taken: true } => "state-taken",
            Kind::Cell(CellState::Solid)
            | Kind::Swatch
            | Kind::Piece { is_hued: true }
            | Kind::Operation { is_open: false }
            | Kind::TipMarker => "cell",
            Kind::Cell(CellState::Pending) | Kind::Operation { is_open: true } => "cell open",
            Kind::Cell(CellState::Lost) => "cell lost",
            Kind::Cell(CellState::Missing) => "cell missing",
            Kind::Sign(Sign::Filled) => "sign",
            Kind::Sign(Sign::Stroked) | Kind::Padlock => "sign stroked",
            Kind::Sign(Sign::Reversed) => "sign reversed",
            Kind::Bubble { is_bad: false } => "bubble",
            Kind::Bubble { is_bad: true } => "bubble bad",
            Kind::LogMark => "mark",
            Kind::RowPlate { is_locked: true } => "locked",
            Kind::ClockEntry(ClockEntry::Plain) | Kind::Highlight => "entry",
            Kind::ClockEntry(ClockEntry::Changed) => "entry changed",
            Kind::ClockEntry(ClockEntry::Own) => "entry own",
            Kind::ClockEntry(ClockEntry::Frozen) => "entry frozen",
            Kind::ClockEntry(ClockEntry::FrozenOwn) => "entry frozen own",
            Kind::ClockCallout => "hollow",
            Kind::DecidingEntry => "deciding",
            Kind::Unserved => "unserved",
            Kind::Stranded => "stranded",
            Kind::Link { state: LinkState::Plain, .. } => "link",
            Kind::Link { state: LinkState::Arrow, .. } => "link arrow",
            Kind::Link { state: LinkState::Dimmed, .. } => "link dimmed",
            Kind::Link { state: LinkState::Cut, .. } => "link is-cut",
            Kind::Link { state: LinkState::Subject, .. } => "link subject",
            Kind::Link { state: LinkState::Faint, .. } | Kind::Bus => "link faint",
            Kind::Link { state: LinkState::Idle, .. } => "link idle",
            Kind::Link { state: LinkState::HuedIdle, .. } => "link hued idle",
            Kind::Link { state: LinkState::Dashed, .. } => "link dashed",
            Kind::Link { state: LinkState::Hued, .. } => "link hued",
            Kind::Link { state: LinkState::Active, .. } => "link active",
            Kind::Stub(Stub::Start) => "stub",
            Kind::Stub(Stub::Stopped) => "stub stopped",
            Kind::Stub(Stub::Beyond) => "stub beyond",
            Kind::Island { is_tinted: true } => "island",
            Kind::Island { is_tinted: false } => "island untinted",
            Kind::SideMark => "side-mark",
            Kind::LaneTint => "lane-tint",
            Kind::Arrow(Arrow::Plain) => "transfer",
            Kind::Arrow(Arrow::Toned) => "transfer toned",
            Kind::Arrow(Arrow::Pending) => "transfer pending",
            Kind::Arrow(Arrow::TonedPending) => "transfer toned pending",
            Kind::Arrow(Arrow::Aside) => "transfer aside",
            Kind::Arrow(Arrow::Ignored) => "transfer ignored",
            Kind::Arrow(Arrow::Past) => "transfer past",
            Kind::Barrier => "barrier",
            Kind::CutThroughRun => "barrier ample",
            Kind::Cross => "lost-mark",
            Kind::Region { is_toned: false } => "region",
            Kind::Region { is_toned: true } => "region toned",
            Kind::Lifeline(Lifeline::Up) | Kind::Tick => "lifeline",
            Kind::Lifeline(Lifeline::Down) | Kind::BlockedWay => "lifeline pending",
            Kind::Lifeline(Lifeline::Highlighted) => "lifeline past",
            Kind::Event { is_past: false } => "happening",
            Kind::Event { is_past: true } => "happening past",
            Kind::ComparedEvent => "unordered",
            Kind::Arc { is_unreachable: false } => "arc",
            Kind::Arc { is_unreachable: true } => "arc unreachable",
            Kind::RingPoints => "points",
            Kind::StoredKey(KeyState::Plain) => "stored",
            Kind::StoredKey(KeyState::Marked) => "stored marked",
            Kind::StoredKey(KeyState::Unreachable) => "stored unreachable",
            Kind::RingArrow(_) => "shaft",
            Kind::Block(Block::Live) => "tree-block",
            Kind::Block(Block::Secret) => "tree-block secret",
            Kind::Block(Block::Refused) => "tree-block refused",
            Kind::Block(Block::Stale) => "tree-block stale",
            Kind::ParentLink(ParentLink::Main) => "parent-link main",
            Kind::ParentLink(ParentLink::Side) => "parent-link",
            Kind::ParentLink(ParentLink::Secret) => "parent-link secret",
            Kind::ParentLink(ParentLink::Skips) => "parent-link skips",
            Kind::Level => "plot-level",
            Kind::Band { is_broken: false } => "band",
            Kind::Band { is_broken: true } => "band faint",
        }
    }
}
