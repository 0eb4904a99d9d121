use crate::swarm::{PieceOrder, param};
use netsplit_kit::lab::{FaultModel, Faults};
use netsplit_sim::MS;

/// Any peer can leave, the network can do anything, and one peer can send corrupt data.
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["seed", "peer"],
    tolerated: |_| Faults { offset: 0, drift: 0, byzantine_nodes: 1, ..Faults::ALL },
    required_settings: &[],
    prologues: &[],
    clusters: &[
        &[],
        &[param::peers.is(2)],
        &[param::order.is(PieceOrder::InOrder)],
        &[param::tit_for_tat.off()],
        &[param::slots.is(1), param::peers.is(4)],
    ],
    command: |_, _| None,
    length: 3_000 * MS,
    gap: 200 * MS,
};
