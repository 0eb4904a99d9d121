//! The scenes of both commit labs. The labs have the same nodes and transfers, so scenes with the same crash
//! share a script.

mod three_phase;
mod two_phase;

pub use three_phase::THREE_PHASE;
pub use two_phase::TWO_PHASE;

use crate::atomic_commit::param;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{kill, restart, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

/// The first coordinator. If there are no other coordinators, the banks' IDs come directly after it.
pub(super) const TM: NodeId = NodeId(0);
pub(super) const P1: NodeId = NodeId(1);
pub(super) const P2: NodeId = NodeId(2);

/// Turns off random transfers, leaving only the scripted ones.
const QUIET: Setting = param::rate.per_second(0);
/// Settings with a fixed message delay of 20 ms, so that scripts can predict which messages are in flight.
pub(super) const EVEN: [Setting; 3] = [QUIET, param::delay_min.ms(20), param::delay_max.ms(20)];

/// At 100 ms p1 pays p2 €30.
fn pays() -> (Micros, Input) {
    (100 * MS, run_command(TM, "transfer", &[("from", "p1"), ("to", "p2"), ("amount", "30")]))
}

pub(super) fn transfer() -> Vec<(Micros, Input)> {
    vec![pays()]
}

/// A scene that plays out the same way in both protocols.
const ONE_NO: Scene = Scene {
    id: "one-no",
    title: "One No is enough",
    about: "Bank A votes Yes, but Bank B votes No. The coordinator aborts, and no money moves.",
    settings: &[QUIET],
    seed: 1,
    script: one_no,
    until: 400 * MS,
    point: Aim::Reach("aborted"),
    opens: 0,
};

fn one_no() -> Vec<(Micros, Input)> {
    vec![(50 * MS, run_command(P2, "vote-no", &[])), pays()]
}

/// The coordinator crashes while the votes are on their way, and recovers after two seconds.
fn coordinator_crash() -> Vec<(Micros, Input)> {
    vec![pays(), (130 * MS, kill(TM)), (2_200 * MS, restart(TM))]
}

/// A bank crashes while in doubt and then recovers.
fn bank_recovers() -> Vec<(Micros, Input)> {
    vec![pays(), (130 * MS, kill(P2)), (600 * MS, restart(P2))]
}
