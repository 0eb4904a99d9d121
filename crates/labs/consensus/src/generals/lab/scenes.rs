//! One-click scenarios, based on the figures in the paper.

use crate::generals::byzantine::{AS_TOLD, BYZANTINE_FAULTS, OPPOSITE, TWO_FACED};
use crate::generals::{Traitor, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{byzantine, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const C: NodeId = NodeId(0);
pub(super) const L2: NodeId = NodeId(2);
pub(super) const L3: NodeId = NodeId(3);

/// Settings that give every message a delay of exactly 50 ms.
pub(super) const EVEN: [Setting; 2] = [param::delay_min.ms(50), param::delay_max.ms(50)];

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "traitor-lieutenant",
        title: "A traitor among the lieutenants",
        about: "C orders an attack, but L3 tells the other lieutenants that the order was to retreat. L1 and \
            L2 each hear “attack” twice and “retreat” once, so they follow the majority and attack.",
        settings: &EVEN,
        seed: 1,
        script: Vec::new,
        until: 500 * MS,
        point: Aim::Reach("decided"),
        opens: 0,
    },
    Scene {
        id: "traitor-commander",
        title: "A traitor as the commander",
        about: "C orders L1 and L3 to retreat, but L2 to attack. The lieutenants tell each other which order \
            they received, so all three see the same majority and retreat.",
        settings: &[EVEN[0], EVEN[1], param::liar.is(Traitor::Commander)],
        seed: 1,
        script: Vec::new,
        until: 500 * MS,
        point: Aim::Reach("decided"),
        opens: 0,
    },
    Scene {
        id: "three",
        title: "Three generals, one traitor",
        about: "C orders an attack, but L2 tells L1 that the order was to retreat. L1 can't know which of \
            them is lying. It retreats by default and so disobeys a loyal commander. Tolerating one traitor \
            takes four generals.",
        settings: &[EVEN[0], EVEN[1], param::generals.is(3)],
        seed: 1,
        script: Vec::new,
        until: 500 * MS,
        point: Aim::Violate("IC2"),
        opens: 0,
    },
    Scene {
        id: "signed",
        title: "Signatures expose the traitor",
        about: "C signs two orders: “retreat” for L1 and “attack” for L2. The lieutenants relay them to each \
            other. Only C could have signed both, so C must be a traitor, and both lieutenants retreat.",
        settings: &[
            EVEN[0],
            EVEN[1],
            param::generals.is(3),
            param::signed.on(),
            param::liar.is(Traitor::Commander),
        ],
        seed: 1,
        script: Vec::new,
        until: 500 * MS,
        point: Aim::Reach("decided"),
        opens: 0,
    },
    Scene {
        id: "seven",
        title: "Seven generals, two traitors",
        about: "C and L3 are traitors. OM(2) takes three rounds, because the lieutenants also relay each \
            other's reports. All loyal lieutenants still agree.",
        settings: &[
            EVEN[0],
            EVEN[1],
            param::generals.is(7),
            param::traitors.is(2),
            param::liar.is(Traitor::Commander),
        ],
        seed: 1,
        script: || vec![(0, byzantine(L3, &OPPOSITE, BYZANTINE_FAULTS))],
        until: 500 * MS,
        point: Aim::Reach("decided"),
        opens: 0,
    },
    Scene {
        id: "two-of-four",
        title: "Four generals, two traitors",
        about: "C and L3 are traitors, but four generals can tolerate only one. L1 and L2 are loyal, and yet \
            they disagree.",
        settings: &[EVEN[0], EVEN[1], param::liar.is(Traitor::Commander)],
        seed: 1,
        script: || vec![(0, byzantine(L3, &TWO_FACED, BYZANTINE_FAULTS))],
        until: 500 * MS,
        point: Aim::Violate("IC1"),
        opens: 0,
    },
    Scene {
        id: "one-round-short",
        title: "Two traitors need three rounds",
        about: "C signs “retreat” only for its accomplice L3, which shows that order only to L1, in the last \
            round. L1 has no round left to tell L2, so L1 retreats and L2 attacks. Even with signatures, m \
            traitors take m + 1 rounds.",
        settings: &[EVEN[0], EVEN[1], param::signed.on(), param::liar.is(Traitor::Nobody)],
        seed: 1,
        script: collusion,
        until: 500 * MS,
        point: Aim::Violate("IC1"),
        opens: 45 * MS,
    },
];

fn collusion() -> Vec<(Micros, Input)> {
    vec![
        (0, byzantine(C, &AS_TOLD, BYZANTINE_FAULTS)),
        (0, byzantine(L3, &AS_TOLD, BYZANTINE_FAULTS)),
        (MS, run_command(C, "lie-to", &[("to", "L3")])),
        (MS, run_command(L3, "lie-to", &[("to", "L2")])),
    ]
}
