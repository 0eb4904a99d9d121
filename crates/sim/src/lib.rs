//! The protocol-independent simulator: an event queue, a network with faults, clocks and a trace.

mod assumptions;
mod byzantine;
mod cause;
mod clock;
mod collections;
mod command;
mod display;
mod facade;
mod factory;
mod given;
mod given_names;
mod history;
mod ids;
mod initial_conditions;
mod input;
mod live;
mod network;
mod param;
pub mod prelude;
mod properties;
mod protocol;
mod queue;
mod renaming;
mod rng;
pub mod setting;
mod site;
mod step;
mod trace;
mod world;

pub use assumptions::{ALL_ROLES, Assumptions, FaultHistory, Roles};
pub use byzantine::ByzantineFault;
pub use cause::Cause;
pub use clock::{Causality, LogicalClock, LogicalClockDisplay};
pub use collections::shared_map::SharedMap;
pub use collections::shared_vec::SharedVec;
pub use collections::sorted::{SortedMap, SortedSet, float_sort_key, sorted_indices};
pub use command::{ArgumentKind, ArgumentSpec, CommandError, CommandIssuer, CommandSpec};
pub use display::hash_ring::HashRingView;
pub use display::panel::{
    BlockBranchStatus, BlockTree, BlockTreeNode, Curve, DependencyGraph, DocumentCharacter, DocumentField,
    DocumentReplica, DownloadableFile, GraphEdge, LineChart, LogGridRow, LogIndexMarker, Panel,
    SpanWaterfall, TerminalScreen, WaterfallBar,
};
pub use display::picture::{
    Axis, Block, BlockNote, Bubble, Card, CardForm, CardId, Cell, CellState, Figure, Finger, FingerTable,
    Gauge, Group, HashRing, Icon, Link, Log, LogMark, Note, Part, Payload, PayloadContent, PhaseBand,
    Picture, PictureContext, Plot, PlotAxis, PlotCurve, Queue, RingNode, RingPlaces, RivalBlocks, Row,
    STOPWATCH, SequenceDiagram, Spacing, StoredKey, Votes,
};
pub use display::picture::{Branch, Inbox, LabelledArrow, OperationBar, StateTree};
pub use display::picture::{IntervalBar, IntervalChart, LegendId, Table};
pub use display::pseudocode::{ExecutedLine, Execution};
pub use display::story::{ArityCheckedTemplate, SentencePart, StoryLine, StoryTemplate, placeholder_count};
pub use display::value::{
    ClockDial, Countdown, Epoch, FormattedValue, Glyph, GlyphShape, Health, InspectorField, LogCell,
    NodeView, StagePosition, Tone, Value,
};
pub use display::view::{
    CommandGestures, CommandParser, Commands, Message, MessageRole, MessageStyle, NodeContext, ProtocolView,
};
pub use facade::{Frame, NodeFrame, RunOutcome, SWARM_THRESHOLD, Sim};
pub use factory::{Factory, configure, configure_from};
pub use given::{FieldSyntax, GivenLine, GivenState, GivenWrite, NodeRoster, StartingState, StateField};
pub use given_names::{
    amount_value, event_name, format_amount, has_plain_amounts, sole_item_name_or, story_or_plain,
};
pub use history::{Operation, OperationStats, OperationUpdates, Outcome, PrunedOperations};
pub use ids::{
    FormattedClockOffset, FormattedMs, MS, Micros, NodeId, NodeSet, When, format_decimal, names_in_words,
};
pub use initial_conditions::{InitialCondition, Settings};
pub use input::{
    CommandCall, Input, InputError, MessageId, TimedInput, find_node_by_name, parse_arguments, quote_argument,
};
pub use live::{
    Attempt, Condition, Description, Ending, FORECAST_EVENTS, Fault, Live, LiveContext, Margin, Need,
    Observation, Outlook, Progress, Reach, Repair, Request, Resizing, Service, ServiceState, SideNote, Spans,
    Split, Status, System, Timing, Titles, Work, describe_faults, describe_partition, might_be_recovering,
    names_or_count, sentences,
};
pub use netsplit_text::{Label, label};
pub use network::{Cut, CutId, DelayRule, LinkKind, Network, NetworkConfig, network_param, timeout_factor};
pub use param::{Config, Param, SettingError, SwitchOrChoice, Unit, choice_name_to_id, parse_fixed_point};
pub use properties::{
    MonitorContext, Properties, PropertyDescription, PropertyKind, PropertyReport, PropertyStatus, Verdict,
    Violation,
};
pub use protocol::{Context, NodeSpec, NodeState, Protocol, Timeouts};
pub use renaming::Renaming;
pub use rng::{DELAY_MAX, DelayDistribution, MessageRandomDraws, Probability, RandomStream, scramble_bits};
pub use setting::Setting;
pub use site::Site;
pub use step::{NodeEvent, StepEffects, run_one_handler};
pub use trace::{
    AppearanceChange, DeliveryStatus, EventKind, EventRecord, InputRecord, LossReason, MessageRecord,
    StoryRecord, Trace, Traffic, first_index_where,
};
pub use world::{WORLD_STORY, World};
