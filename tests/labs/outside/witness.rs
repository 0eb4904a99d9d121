//! Reads from a trace what single nodes have witnessed.

use super::schedule::Run;
use netsplit_sim::{DeliveryStatus, MessageRecord, NodeId, StoryRecord, Value};

/// The ids of the story's lines after which a node has forgotten what it was doing.
pub const DEATHS: [&str; 2] = ["world.crashed", "world.wiped"];

/// The story's lines that begin with a node, each with that node.
pub fn lines(run: &Run) -> impl Iterator<Item = (NodeId, &StoryRecord)> {
    run.trace.story.iter().filter_map(|told| match told.line.args.first() {
        Some(Value::Node(node)) => Some((*node, told)),
        _ => None,
    })
}

/// The messages that have arrived, in the order in which they were sent.
pub fn arrived(run: &Run) -> impl Iterator<Item = &MessageRecord> {
    run.trace.messages.iter().filter(|message| matches!(message.fate, DeliveryStatus::Arrived(_)))
}

/// The argument of a line at `place`, as text.
pub fn fact(told: &StoryRecord, place: usize) -> String {
    told.line.args[place].display_text(&[])
}

/// Whether the run has gone on for `seconds` after its last input.
pub fn has_been_calm_for(run: &Run, seconds: u64) -> bool {
    run.trace.inputs.last().is_none_or(|last| last.when.at + seconds * 1_000_000 <= run.world.when().at)
}
