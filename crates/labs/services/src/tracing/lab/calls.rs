//! Follows an order down the call tree, to see which spans it leaves.

use super::live::World;
use crate::tracing::{COLLECTOR, CUSTOMER, WEB, service_spec};
use netsplit_kit::reach::delivers;
use netsplit_sim::NodeId;

pub fn callees(node: NodeId) -> impl Iterator<Item = NodeId> {
    service_spec(node).into_iter().flat_map(|spec| spec.calls).map(|place| NodeId(WEB.0 + place))
}

/// Returns the services that an order reaches and that can report their spans.
pub fn reporters(world: &World) -> Vec<NodeId> {
    let mut reporters = Vec::new();
    let mut calls = vec![(CUSTOMER, WEB)];
    while let Some((caller, service)) = calls.pop() {
        if delivers(world, caller, service) {
            reporters.extend(delivers(world, service, COLLECTOR).then_some(service));
            calls.extend(callees(service).map(|callee| (service, callee)));
        }
    }
    reporters
}

/// Returns a caller and its callee that an order reaches, and that are both running but can't reach each other.
pub fn cut_call(world: &World) -> Option<(NodeId, NodeId)> {
    let mut calls = vec![(CUSTOMER, WEB)];
    while let Some((caller, service)) = calls.pop() {
        if world.are_connected(caller, service) {
            calls.extend(callees(service).map(|callee| (service, callee)));
        } else if world.is_up(service) {
            return Some((caller, service));
        }
    }
    None
}
