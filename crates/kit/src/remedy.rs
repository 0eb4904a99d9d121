//! Finds the smallest repair that gets a system going again, and puts it into words.

use crate::script::set;
use netsplit_sim::{Health, Input, LiveContext, NodeId, ProtocolView, Status, World, network_param};
use netsplit_text::t;

/// A repair that has been tried on a copy of the world.
#[derive(Clone, Debug, Default)]
pub struct Remedy {
    /// An instruction such as `Restart n1.`, or nothing if no repair helps.
    pub text: String,
    pub inputs: Vec<Input>,
}

impl Remedy {
    /// Appends the instruction to the status's detail, and the inputs to its remedy.
    pub fn add_to(self, status: &mut Status) {
        format!("{} {}", status.detail, self.text).trim().clone_into(&mut status.detail);
        status.remedy.extend(self.inputs);
    }
}

/// Tries healing the network, then reviving as few of `nodes` as possible, then both. Returns the first repair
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
    let inputs = |network: &[Input], nodes: &[NodeId]| -> Vec<Input> {
        network.iter().cloned().chain(nodes.iter().flat_map(|node| world.inputs_that_revive(*node))).collect()
    };
    let helps =
        |network: &[Input], nodes: &[NodeId]| works(&after(world, &inputs(network, nodes)).live_context());
    let mut repairs: Vec<_> = (1..=network.len()).map(|count| (&network[..count], &down[..0])).collect();
    if !down.is_empty() {
        repairs.extend((0..=network.len()).map(|count| (&network[..count], &down[..])));
    }
    // A forecast that fails is the slowest, so smaller repairs are only tried once a full one has helped.
    let Some((network, nodes)) = repairs.into_iter().find(|(network, nodes)| helps(network, nodes)) else {
        return Remedy::default();
    };
    let nodes = fewest(nodes, &|nodes| helps(network, nodes));
    Remedy { text: instructions(world, network, &nodes), inputs: inputs(network, &nodes) }
}

/// Drops the `nodes` that aren't needed, and prefers to keep the earlier ones.
fn fewest(nodes: &[NodeId], are_enough: &dyn Fn(&[NodeId]) -> bool) -> Vec<NodeId> {
    if let Some(one) = nodes.chunks(1).find(|one| nodes.len() == 1 || are_enough(one)) {
        return one.to_vec();
    }
    let mut needed = nodes.to_vec();
    for place in (0..nodes.len()).rev() {
        let others = [&needed[..place], &needed[place + 1..]].concat();
        if others.len() > 1 && are_enough(&others) {
            needed = others;
        }
    }
    needed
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
