//! Compares the status with the offsets that the groups go on to reach.

use netsplit_kit::script::run_command;
use netsplit_sim::ServiceState::{Blocked, Partial, Recovering, Working};
use netsplit_sim::{MS, Micros, NodeId, Sim, Value};
use netsplit_systems::consumer_groups::{COORDINATOR, PRODUCER, Rebalancing, param};
use netsplit_test_kit::inspect::{field_value, responsive};
use netsplit_test_kit::status::{Experience, StatusTrial, apply, running, wait_until};

pub static TRIAL: StatusTrial = StatusTrial {
    settings: &[&[], &[param::rebalancing.is(Rebalancing::Cooperative)], &[param::consumers.is(4)]],
    gap: 1_000 * MS,
    judge,
    prompt: 600 * MS,
    patience: 12_000 * MS,
    states: &[Working, Recovering, Partial, Blocked],
};

/// Returns what a node's inspector gives for a partition in one field.
fn offset(world: &dyn Sim, node: NodeId, field: &str, partition: usize) -> Option<u64> {
    let Value::Map(offsets) = field_value(world, node, field)? else { return None };
    offsets.iter().find(|(name, _)| name.as_text() == Some(&format!("P{partition}")))?.1.as_number()
}

/// Sends a record to each partition, and waits until each group has fetched beyond the log's present end.
fn judge(world: &mut dyn Sim, time: Micros) -> Experience {
    if responsive(world, "producer").is_empty() {
        return Experience::default();
    }
    let frame = world.frame();
    let are_apart =
        |one, other| frame.cuts.iter().any(|cut| cut.blocks(one, other) || cut.blocks(other, one));
    let is_cut_off = |node| are_apart(node, COORDINATOR);
    let is_joining =
        |node: &NodeId| frame.nodes[node.index()].glyph.role.id() == "joining" && !is_cut_off(*node);
    let is_owner = |node: NodeId| {
        let Some(Value::Map(owners)) = field_value(world, COORDINATOR, "owners") else { return false };
        owners.iter().any(|(_, owner)| *owner == Value::from(node))
    };
    let is_reading = |node: NodeId| {
        (0..3).any(|it| offset(world, node, "position", it).is_some())
            && running(world, "broker").iter().any(|broker| !are_apart(node, *broker))
    };
    let is_stranded = |node: &NodeId| is_cut_off(*node) && (is_owner(*node) || is_reading(*node));
    let consumers = running(world, "consumer");
    let has_dead_owner =
        (0..frame.nodes.len()).map(NodeId::from).any(|node| is_owner(node) && !consumers.contains(&node));
    let was_impaired = responsive(world, "coordinator").is_empty()
        || has_dead_owner
        || running(world, "consumer").iter().any(|node| is_joining(node) || is_stranded(node));
    let mut awaited = Vec::new();
    for (partition, key) in ["u", "v", "w"].into_iter().enumerate() {
        let end =
            (0..3).filter_map(|broker| offset(world, NodeId(broker), "log end offset", partition)).max();
        awaited.extend([true, false].map(|is_audit| (is_audit, partition, end)));
        apply(world, &run_command(PRODUCER, "send", &[("key", key)]));
    }
    let all = awaited.len();
    wait_until(world, time, |world| {
        let consumers = running(world, "consumer");
        awaited.retain(|(is_audit, partition, end)| {
            let mut group =
                consumers.iter().filter(|node| (world.node_names()[node.index()] == "auditor") == *is_audit);
            !group.any(|node| offset(world, *node, "position", *partition) > *end)
        });
        awaited.is_empty()
    });
    let mut experience = Experience { was_impaired, ..Experience::default() };
    experience.record(PRODUCER, awaited.is_empty());
    experience.record(PRODUCER, awaited.len() < all);
    experience
}
