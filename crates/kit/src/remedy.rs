//! Finds the smallest repair that gets a system going again, and puts it into words.

use crate::script::set;
use netsplit_sim::{Health, Input, LiveContext, NodeId, ProtocolView, World, network_param};
use netsplit_text::t;

/// A repair that has been tried on a copy of the world.
#[derive(Clone, Debug, Default)]
pub struct Remedy {
    /// An instruction such as `Restart n1.`, or nothing if no repair helps.
    pub text: String,
    pub inputs: Vec<Input>,
}

/// Tries healing the network, then reviving more and more of `nodes`, then both. Returns the first repair
/// after which `works` accepts the world.
pub fn find_remedy<P: ProtocolView>(
    world: &LiveContext<P>,
    nodes: impl IntoIterator<Item = NodeId>,
    works: &dyn Fn(&LiveContext<P>) -> bool,
) -> Remedy {
    let down: Vec<NodeId> =
        nodes.into_iter().filter(|node| !world.inputs_that_revive(*node).is_empty()).collect();
    let heal = (!world.network.cuts.is_empty()).then_some(Input::HealAll);
    let stop_loss = (world.network.config.loss > 0).then(|| set(network_param::loss.percent(0)));
    let network: Vec<Input> = heal.into_iter().chain(stop_loss).collect();
    let (each, more) = (down.chunks(1), (2..=down.len()).map(|count| &down[..count]));
    let revivals = each.chain(more);
    let alone = revivals.clone().map(|nodes| (&network[..0], nodes));
    let together = revivals.map(|nodes| (&network[..], nodes)).filter(|_| !network.is_empty());
    let mut repairs =
        (1..=network.len()).map(|count| (&network[..count], &down[..0])).chain(alone).chain(together);
    let found = repairs.find_map(|(network, nodes)| {
        let revivals = nodes.iter().flat_map(|node| world.inputs_that_revive(*node));
        let inputs: Vec<Input> = network.iter().cloned().chain(revivals).collect();
        works(&after(world, &inputs).live_context())
            .then(|| Remedy { text: instructions(world, network, nodes), inputs })
    });
    found.unwrap_or_default()
}

/// Returns a copy of the world that has received `inputs`.
pub fn after<P: ProtocolView>(world: &LiveContext<P>, inputs: &[Input]) -> World<P> {
    let mut future = world.future();
    for input in inputs {
        future.apply_input(input, None).expect("a lab accepts its own inputs");
    }
    future
}

fn instructions<P: ProtocolView>(world: &LiveContext<P>, network: &[Input], nodes: &[NodeId]) -> String {
    let those = |is_wanted: &dyn Fn(NodeId) -> bool| {
        Some(world.in_words(nodes.iter().copied().filter(|node| is_wanted(*node))))
            .filter(|names| !names.is_empty())
    };
    let health = |node: NodeId| world.nodes[node.index()].health;
    let repair = |input: &Input| match input {
        Input::HealAll => t!("Heal the network.").to_owned(),
        _ => t!("Set the loss to 0%.").to_owned(),
    };
    let revivals = [
        those(&|node| world.is_disk_stalled(node)).map(|nodes| t!("End the disk stall on {nodes}.", nodes)),
        those(&|node| health(node) == Health::Crashed).map(|nodes| t!("Restart {nodes}.", nodes)),
        those(&|node| health(node) == Health::Paused && !world.is_disk_stalled(node))
            .map(|nodes| t!("Resume {nodes}.", nodes)),
    ];
    network.iter().map(repair).chain(revivals.into_iter().flatten()).collect::<Vec<_>>().join(" ")
}
