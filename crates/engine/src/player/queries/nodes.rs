//! Which nodes take part in a run, and what that means for a cut.

use crate::player::timeline::Timeline;
use netsplit_sim::{Input, NodeId, NodeSet};

/// Whether a node takes part in the run.
pub fn is_on_stage(timeline: &Timeline, node: NodeId) -> bool {
    let picture = timeline.playhead.picture();
    !picture.is_some_and(|it| it.cards.get(node.index()).is_some_and(|card| card.is_offstage))
}

pub fn nodes_on_stage(timeline: &Timeline) -> NodeSet {
    (0..timeline.world().node_names().len())
        .map(NodeId::from)
        .filter(|node| is_on_stage(timeline, *node))
        .collect()
}

/// See [`Backend::adjust_cut`](crate::lab::Backend::adjust_cut).
pub fn adjust_cut(timeline: &Timeline, sides: &mut [NodeSet]) {
    if timeline.lab().capabilities.partitions_only_servers {
        timeline.lab().backend().adjust_cut(&nodes_on_stage(timeline), sides);
    }
}

/// Returns the input that the reader means; see [`adjust_cut`].
pub fn adjusted(timeline: &Timeline, input: &Input) -> Input {
    let mut input = input.clone();
    if let Input::Cut { sides, .. } = &mut input {
        adjust_cut(timeline, sides);
    }
    input
}
