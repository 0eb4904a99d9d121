//! One-click scenarios.

pub(super) mod lying;
mod trap;

use crate::pbft::param;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::run_command;
use netsplit_sim::{DelayDistribution, DelayRule, Input, MS, Micros, NodeId, NodeSet, Setting};

pub(super) const R0: NodeId = NodeId(0);
pub(super) const R1: NodeId = NodeId(1);
pub(super) const R2: NodeId = NodeId(2);
pub(super) const R3: NodeId = NodeId(3);
/// The first client in a cluster of four replicas.
pub(super) const C1: NodeId = NodeId(4);
pub(super) const C2: NodeId = NodeId(5);

/// A setting that stops clients from sending requests on their own.
pub(super) const QUIET: Setting = param::rate.per_second(0);

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "one-request",
        title: "One request, three phases",
        about: "c1 sends a REQUEST to the primary, r0. The PRE-PREPARE, PREPARE and COMMIT phases fix its \
            place in the order. Then every replica executes it and replies. c1 accepts the result once it \
            has f + 1 matching replies.",
        settings: &[QUIET],
        seed: 1,
        script: one_request,
        until: 250 * MS,
        point: Aim::Reach("client answered"),
        opens: 45 * MS,
    },
    lying::OUTVOTED,
    lying::SILENT,
    lying::TWO_FACED,
    lying::OTHER_DIGEST,
    lying::FORGED_REPLY,
    lying::HIDES,
    lying::SLOW,
    lying::TWO_REQUESTS,
    Scene {
        id: "checkpoints",
        title: "Waiting for a checkpoint",
        about: "Replicas take a checkpoint after every request, but their CHECKPOINT messages are slow. \
            After two requests, r0 reaches the high water mark, and the third request has to wait until a \
            checkpoint is stable.",
        settings: &[
            QUIET,
            param::clients.is(3),
            param::checkpoint.is(1),
            param::client_timeout.ms(600),
            param::resend.ms(600),
        ],
        seed: 1,
        script: checkpoints,
        until: 400 * MS,
        point: Aim::Reach("high water mark"),
        opens: 45 * MS,
    },
    lying::PRICE,
    lying::COLLUDING,
    lying::QUORUM_BUG,
    trap::NO_COMMIT_BUG,
    trap::COMMIT,
];

pub(super) fn write(client: NodeId, replica: &str, value: &str) -> Input {
    run_command(client, "write", &[("to", replica), ("key", "x"), ("value", value)])
}

pub(super) fn read(client: NodeId, replica: &str) -> Input {
    run_command(client, "read", &[("to", replica), ("key", "x")])
}

pub(super) fn time_out(replica: NodeId) -> Input {
    run_command(replica, "timeout-now", &[])
}

fn one_request() -> Vec<(Micros, Input)> {
    vec![(50 * MS, write(C1, "r0", "1"))]
}

fn checkpoints() -> Vec<(Micros, Input)> {
    let slow = DelayDistribution::Uniform { min: 150 * MS, max: 160 * MS };
    let everybody = NodeSet::default;
    let rule =
        DelayRule { from: everybody(), to: everybody(), kind: Some("CHECKPOINT".to_owned()), delay: slow };
    let writes = (0..3).map(|place| (50 * MS, write(NodeId(C1.0 + place), "r0", &(place + 1).to_string())));
    std::iter::once((0, Input::Rule(rule))).chain(writes).collect()
}
