//! The protocol-independent simulator: an event queue, a network with faults, clocks and a trace.

mod assumptions;
mod byzantine;
mod cause;
mod clock;
mod command;
mod facade;
mod factory;
mod given;
mod given_names;
mod hash_ring;
mod history;
mod ids;
mod input;
mod live;
mod network;
mod panel;
mod param;
mod picture;
pub mod prelude;
mod properties;
mod protocol;
mod pseudocode;
mod queue;
mod rng;
pub mod setting;
mod shared_map;
mod shared_vec;
mod sorted;
mod step;
mod story;
mod trace;
mod value;
mod view;
mod world;

pub use assumptions::{ALL_ROLES, Assumptions, FaultHistory, Roles};
pub use byzantine::ByzantineFault;
pub use cause::Cause;
pub use clock::{Causality, LogicalClock, LogicalClockDisplay};
pub use command::{ArgumentKind, ArgumentSpec, CommandError, CommandIssuer, CommandSpec};
pub use facade::{Frame, NodeFrame, RunOutcome, SWARM_THRESHOLD, Sim};
pub use factory::{Factory, configure, configure_from, given_lines};
pub use given::{FieldSyntax, GIVEN, GivenState, NodeRoster, StartingState, StateField, is_given_line};
pub use given_names::event_name;
pub use hash_ring::HashRingView;
pub use history::{Operation, OperationStats, OperationUpdates, Outcome, PrunedOperations};
pub use ids::{
    FormattedClockOffset, FormattedMs, MS, Micros, NodeId, NodeSet, When, format_decimal, names_in_words,
};
pub use input::{
    CommandCall, Input, InputError, MessageId, TimedInput, find_node_by_name, parse_arguments, quote_argument,
};
pub use live::{
    Attempt, Condition, Description, Ending, FORECAST_EVENTS, Fault, Live, LiveContext, Margin, Need,
    Observation, Outlook, Progress, Reach, Repair, Request, Resizing, Service, ServiceState, SideNote, Split,
    Status, Timing, Titles, Work, describe_faults, describe_partition, names_or_count, sentences,
};
pub use netsplit_text::{Label, label};
pub use network::{Cut, CutId, DelayRule, LinkKind, Network, NetworkConfig, network_param};
pub use panel::{
    BlockBranchStatus, BlockTree, BlockTreeNode, Curve, DependencyGraph, DocumentCharacter, DocumentField,
    DocumentReplica, DownloadableFile, GraphEdge, LineChart, LogGridRow, LogIndexMarker, Panel,
    SpanWaterfall, TerminalScreen, WaterfallBar,
};
pub use param::{Config, Param, SettingError, SwitchOrChoice, Unit, choice_name_to_id, parse_fixed_point};
pub use picture::{
    Axis, Block, BlockNote, Bubble, Card, CardForm, CardId, Cell, CellState, Figure, Finger, FingerTable,
    Gauge, Group, HashRing, Icon, Link, Log, LogMark, Note, Part, Payload, PayloadContent, PhaseBand,
    Picture, PictureContext, Plot, PlotAxis, PlotCurve, Queue, RingNode, RingPlaces, RivalBlocks, Row,
    STOPWATCH, SequenceDiagram, Spacing, StoredKey, Vote, Votes,
};
pub use picture::{Branch, Inbox, LabelledArrow, OperationBar, StateTree};
pub use picture::{IntervalBar, IntervalChart, Table};
pub use properties::{
    MonitorContext, Properties, PropertyDescription, PropertyKind, PropertyReport, PropertyStatus, Verdict,
    Violation,
};
pub use protocol::{Context, NodeSpec, NodeState, Protocol};
pub use pseudocode::{ExecutedLine, Execution};
pub use rng::{DELAY_MAX, DelayDistribution, MessageRandomDraws, Probability, RandomStream, scramble_bits};
pub use setting::Setting;
pub use shared_map::SharedMap;
pub use shared_vec::SharedVec;
pub use sorted::{SortedMap, SortedSet, float_sort_key, sorted_indices};
pub use step::{NodeEvent, StepEffects, run_one_handler};
pub use story::{ArityCheckedTemplate, SentencePart, StoryLine, StoryTemplate, placeholder_count};
pub use trace::{
    AppearanceChange, DeliveryStatus, EventKind, EventRecord, InputRecord, LossReason, MessageRecord,
    StoryRecord, Trace, Traffic, first_index_where,
};
pub use value::{
    ClockDial, Countdown, Epoch, FormattedValue, Glyph, GlyphShape, Health, InspectorField, LogCell,
    NodeView, StagePosition, Tone, Value,
};
pub use view::{
    CommandGestures, CommandParser, Commands, Message, MessageRole, MessageStyle, NodeContext, ProtocolView,
};
pub use world::{WORLD_STORY, World};
