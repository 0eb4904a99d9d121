//! The faults that are in place, as far as they can be seen without knowing the protocol.

use netsplit_kit::script::set;
use netsplit_sim::{Frame, Health, Input, NodeFrame, NodeId, Sim, names_in_words, network_param};
use netsplit_text::{t, tn};

/// One kind of fault, on all the nodes that have it.
pub struct Fault {
    pub description: String,
    /// The instruction that `repairs` carries out.
    pub remedy: String,
    pub repairs: Vec<Input>,
}

/// Takes the number of nodes and their names, and returns a fault's description and its remedy.
type Wording = fn(u64, &str) -> [String; 2];

pub fn current_faults(world: &dyn Sim, frame: &Frame) -> Vec<Fault> {
    let on_nodes = |has_fault: fn(&NodeFrame) -> bool, repair: fn(NodeId) -> Input, words: Wording| {
        let nodes: Vec<NodeId> =
            frame.nodes.iter().filter(|node| has_fault(node)).map(|node| node.id).collect();
        (!nodes.is_empty()).then(|| {
            let [description, remedy] = words(nodes.len() as u64, &in_words(world, &nodes));
            Fault { description, remedy, repairs: nodes.into_iter().map(repair).collect() }
        })
    };
    let partition = (!frame.cuts.is_empty()).then(|| Fault {
        description: t!("The network is partitioned.").to_owned(),
        remedy: t!("Heal the network.").to_owned(),
        repairs: vec![Input::HealAll],
    });
    let loss = (world.network_config().loss > 0).then(|| Fault {
        description: t!("Message loss is switched on.").to_owned(),
        remedy: t!("Set the loss to 0%.").to_owned(),
        repairs: vec![set(network_param::loss.percent(0))],
    });
    let all = [
        on_nodes(|node| node.health == Health::Crashed, Input::Restart, crashed),
        partition,
        on_nodes(|node| node.is_disk_stalled, Input::Unstall, stalled),
        on_nodes(|node| node.health == Health::Paused && !node.is_blocked, Input::Resume, paused),
        on_nodes(|node| node.fault.is_some(), |node| Input::Byzantine(node, 0), byzantine),
        loss,
    ];
    all.into_iter().flatten().collect()
}

pub fn in_words(world: &dyn Sim, nodes: &[NodeId]) -> String {
    let titles = world.node_titles();
    names_in_words(&nodes.iter().map(|node| titles[node.index()].clone()).collect::<Vec<_>>())
}

fn crashed(count: u64, nodes: &str) -> [String; 2] {
    [tn!(count, "{nodes} is down.", "{nodes} are down.", nodes), t!("Restart {nodes}.", nodes)]
}

fn stalled(count: u64, nodes: &str) -> [String; 2] {
    [
        tn!(count, "{nodes} has a stalled disk.", "{nodes} have stalled disks.", nodes),
        t!("End the disk stall on {nodes}.", nodes),
    ]
}

fn paused(count: u64, nodes: &str) -> [String; 2] {
    [tn!(count, "{nodes} is paused.", "{nodes} are paused.", nodes), t!("Resume {nodes}.", nodes)]
}

fn byzantine(count: u64, nodes: &str) -> [String; 2] {
    [
        tn!(count, "{nodes} is Byzantine.", "{nodes} are Byzantine.", nodes),
        t!("Make {nodes} honest again.", nodes),
    ]
}
