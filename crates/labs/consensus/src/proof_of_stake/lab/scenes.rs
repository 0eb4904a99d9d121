//! One-click scenarios.

use crate::proof_of_stake::byzantine::{BYZANTINE_FAULTS, SURROUND, TWO_FACED};
use crate::proof_of_stake::param;
use netsplit_kit::lab::{Aim, Scene, Settings};
use netsplit_kit::script::{byzantine, cut, heal, kill};
use netsplit_sim::{Input, MS, Micros, NodeId};

pub(super) const V1: NodeId = NodeId(0);
pub(super) const V2: NodeId = NodeId(1);
pub(super) const V3: NodeId = NodeId(2);
pub(super) const V4: NodeId = NodeId(3);
pub(super) const V5: NodeId = NodeId(4);

/// An inactivity leak that is fast enough to watch.
const LEAK: Settings = &[param::leak.on(), param::leak_rate.percent(30)];

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "final",
        title: "Justified, then finalized",
        about: "In each slot, one validator proposes a block. With the votes of two thirds of the stake, the \
            block is justified. Once two thirds vote to link it to the very next block, it is finalized.",
        settings: &[],
        seed: 1,
        script: Vec::new,
        until: 1_500 * MS,
        point: Aim::Reach("final"),
        opens: 190 * MS,
    },
    Scene {
        id: "both-sides",
        title: "Caught voting for both sides",
        about: "The Byzantine validator v1 is slashed for a double vote: two votes for the same height. A \
            surround vote, such as one from height 1 to 4 after one from 2 to 3, would also get it slashed.",
        settings: &[],
        seed: 1,
        script: || vec![(0, byzantine(V1, &TWO_FACED, BYZANTINE_FAULTS))],
        until: 3_000 * MS,
        point: Aim::Reach("stake lost"),
        opens: 590 * MS,
    },
    Scene {
        id: "long-split",
        title: "A long partition",
        about: "A network partition leaves two validators on each side. Neither side has two thirds of the \
            stake, so nothing new is finalized. When the partition heals, the fork choice rule picks one \
            branch for all validators.",
        settings: &[],
        seed: 1,
        script: || vec![(500 * MS, cut(&[&[V1, V2], &[V3, V4]])), (1_500 * MS, heal())],
        until: 3_000 * MS,
        point: Aim::Reach("justified"),
        opens: 1_612 * MS,
    },
    Scene {
        id: "two-histories",
        title: "Conflicting checkpoints finalized",
        about: "The Byzantine validator v1 has a third of the stake. During a network partition, it votes on \
            both sides, so the two sides finalize conflicting checkpoints. Its signed votes are the evidence \
            needed to slash it.",
        settings: &[param::validators.is(5), param::deposit.is(2)],
        seed: 1,
        script: two_faced,
        until: 4_000 * MS,
        point: Aim::Reach("two histories final"),
        opens: 590 * MS,
    },
    Scene {
        id: "a-third-away",
        title: "Too few voters",
        about: "v3 and v4 crash, so half of the stake can't vote. The chain keeps growing, but without the \
            votes of two thirds of the stake, nothing new is finalized.",
        settings: &[],
        seed: 1,
        script: || vec![(900 * MS, kill(V3)), (900 * MS, kill(V4))],
        until: 3_000 * MS,
        point: Aim::Reach("proposed"),
        opens: 890 * MS,
    },
    Scene {
        id: "half-bug",
        title: "Without a supermajority",
        about: "Here, the votes of more than half of the stake are enough to finalize a checkpoint. The \
            Byzantine validator v1 votes on both sides of a network partition, so each side finalizes its \
            own checkpoint.",
        settings: &[param::two_thirds.off(), param::validators.is(5)],
        seed: 1,
        script: two_faced,
        until: 4_000 * MS,
        point: Aim::Violate("Accountable Safety"),
        opens: 590 * MS,
    },
    Scene {
        id: "surround",
        title: "A surround vote",
        about: "The Byzantine validator v1 votes from height 1 to 2, then from 0 to 3, as if it had never \
            seen checkpoint 1 justified. It never votes twice for the same height, but the second vote \
            surrounds the first, so v1 is slashed.",
        settings: &[],
        seed: 1,
        script: || vec![(0, byzantine(V1, &SURROUND, BYZANTINE_FAULTS))],
        until: 2_000 * MS,
        point: Aim::Reach("stake lost"),
        opens: 595 * MS,
    },
    Scene {
        id: "leak",
        title: "The inactivity leak",
        about: "v3 and v4 crash, so half of the stake can't vote, and finality stops. With each vote that \
            they miss, they lose 30% of their stake. Soon v1 and v2 hold two thirds of what is left and \
            finalize checkpoints again.",
        settings: LEAK,
        seed: 1,
        script: || vec![(900 * MS, kill(V3)), (900 * MS, kill(V4))],
        until: 4_000 * MS,
        point: Aim::Reach("stake leaks"),
        opens: 890 * MS,
    },
    Scene {
        id: "leak-split",
        title: "The leak in a long partition",
        about: "During a network partition, each side drains the other side's stake until it holds two \
            thirds itself. The sides finalize conflicting checkpoints, although no validator has broken a \
            slashing condition. Even after the partition heals, each side keeps its own chain.",
        settings: LEAK,
        seed: 1,
        script: || vec![(500 * MS, cut(&[&[V1, V2], &[V3, V4]])), (4_000 * MS, heal())],
        until: 6_000 * MS,
        point: Aim::Violate("Accountable Safety"),
        opens: 1_790 * MS,
    },
];

/// Partitions the honest validators into two sides, while v1 reaches both and equivocates.
fn two_faced() -> Vec<(Micros, Input)> {
    vec![(0, cut(&[&[V2, V3], &[V4, V5]])), (0, byzantine(V1, &TWO_FACED, BYZANTINE_FAULTS))]
}
