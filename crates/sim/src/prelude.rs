//! The names that nearly every lab needs for its messages, commands, view and properties. The files with a
//! protocol's rules need only a few names, and import those one by one.

pub use crate::{
    ALL_ROLES, ArgumentKind, ArgumentSpec, Assumptions, CommandCall, CommandError, CommandGestures,
    CommandSpec, Commands, Epoch, FormattedMs, Glyph, GlyphShape, Health, InspectorField, Label, Live,
    LogCell, LogGridRow, MS, MessageRole, MessageStyle, Micros, MonitorContext, NetworkConfig, NodeContext,
    NodeId, NodeState, NodeView, Outcome, Panel, Payload, Picture, PictureContext, Properties,
    PropertyDescription, PropertyReport, ProtocolView, SortedMap, StoryLine, Tone, Value, commands, fields,
    label, messages, sentence,
};
pub use netsplit_text::{msg, t, tn, tr};
