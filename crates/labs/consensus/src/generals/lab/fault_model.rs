//! The faults that a search may inject when looking for a violation.

use netsplit_kit::lab::{FaultModel, Faults};
use netsplit_sim::{MS, Sim};

/// The generals tolerate m traitors if there are more than 3m generals or if messages are signed. Every
/// message must arrive in time (A1, A3).
pub const FAULT_MODEL: FaultModel = FaultModel {
    targets: &["commander", "lieutenant"],
    tolerated,
    required_settings: &[("signatures", &[("signed", 1)])],
    prologues: &[],
    clusters: &[&[("liar", 0)]],
    command: |_, _| None,
    length: 2_000 * MS,
    gap: 300 * MS,
};

fn tolerated(world: &dyn Sim) -> Faults {
    let setting = |key| world.setting(key).unwrap_or_default();
    let enough = setting("signed") > 0 || setting("generals") > 3 * setting("traitors");
    // A general who is a traitor from the start counts as one of the m traitors.
    let further = (setting("traitors") as u16).saturating_sub(u16::from(setting("liar") > 0));
    let liars = if enough { further } else { 0 };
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
        liars,
    }
}
