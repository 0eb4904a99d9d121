//! The faults that a search may inject when looking for a violation.

use crate::generals::{Traitor, param};
use netsplit_kit::lab::{FaultModel, Faults};
use netsplit_sim::{MS, Sim};

/// The generals tolerate m traitors if there are more than 3m generals or if messages are signed. Every
/// message must arrive in time (A1, A3).
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["commander", "lieutenant"],
    tolerated,
    required_settings: &[(param::signatures.key, &[param::signed.on()])],
    prologues: &[],
    clusters: &[&[param::liar.is(Traitor::Nobody)]],
    command: |_, _| None,
    length: 2_000 * MS,
    gap: 300 * MS,
};

fn tolerated(world: &dyn Sim) -> Faults {
    let traitors = param::traitors.value_in(world);
    let enough = param::signed.on().holds_in(world) || param::generals.value_in(world) > 3 * traitors;
    // A general who is a traitor from the start counts as one of the m traitors.
    let has_traitor = !param::liar.is(Traitor::Nobody).holds_in(world);
    let further = (traitors as u16).saturating_sub(u16::from(has_traitor));
    let byzantine_nodes = if enough { further } else { 0 };
    Faults {
        crash: false,
        restart: false,
        pause: false,
        wipe: false,
        stall: false,
        cut: false,
        network: false,
        offset: 0,
        drift: 0,
        slight_drift: true,
        byzantine_nodes,
    }
}
