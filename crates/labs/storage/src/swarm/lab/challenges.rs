use super::scenes::EVEN;
use crate::swarm::{PieceOrder, SEED, param};
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{kill, set};
use netsplit_sim::{MS, NodeId};

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "never-whole",
        title: "A lost piece",
        caption: "Make one piece of the file disappear from the whole swarm. One action is enough.",
        settings: &EVEN,
        seed: 1,
        script: || vec![(50 * MS, set(param::slots.is(2)))],
        aim: Aim::Reach("piece gone"),
        par: 1,
        solution: || vec![(300 * MS, kill(SEED))],
    },
    Challenge {
        id: "two-must-go",
        title: "Without a seed",
        caption: "The seed has left, but between them, the peers have every piece. In two actions, make a \
            piece \
            disappear from the swarm.",
        settings: &EVEN,
        seed: 1,
        script: || vec![(1_900 * MS, kill(SEED))],
        aim: Aim::Reach("piece gone"),
        par: 2,
        solution: || vec![(1_910 * MS, kill(NodeId(2))), (1_910 * MS, kill(NodeId(3)))],
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "swarm-or-server",
        title: "A swarm or one server?",
        about: "On the left, peers share the pieces that they have. On the right, the seed has to send every \
            piece to every peer.",
        scene: "spreads",
        with: None,
        right: &[param::together.off()],
    },
    Comparison {
        id: "rarest-or-in-order",
        title: "Rarest first or in order?",
        about: "In both runs, the seed leaves after 1.8 s. On the left, the peers have every piece between \
            them by then. On the right, they've requested the pieces in order, so the last ones are lost.",
        scene: "seed-leaves",
        with: None,
        right: &[param::order.is(PieceOrder::InOrder)],
    },
];
