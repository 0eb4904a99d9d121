use super::scenes::{ANN, BEN, CAT, FIFO, MAX, MIN, QUIET, SEQ, SEQUENCER, say};
use crate::broadcast::param;
use netsplit_kit::lab::{Aim, Challenge};
use netsplit_kit::script::{cut, delay};
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "two-orders",
        title: "Causal, but not total",
        caption: "The group uses causal broadcast. Get two members to deliver the same two messages in \
            different orders.",
        settings: &[MIN, MAX, QUIET],
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("orders differ"),
        par: 2,
        solution: || vec![(20 * MS, say(ANN, "Pizza?")), (25 * MS, say(BEN, "Soup"))],
    },
    Challenge {
        id: "same-wrong-order",
        title: "Total, but not FIFO",
        caption: "A sequencer gives the group a total order. Make the group deliver one member's messages \
            out of FIFO order. You can select a message in transit and delay it.",
        settings: &[MIN, MAX, QUIET, SEQUENCER],
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("out of FIFO order"),
        par: 3,
        solution: || {
            vec![
                (20 * MS, say(ANN, "Lunch?")),
                (25 * MS, delay(ANN, SEQ, 1, 50 * MS)),
                (30 * MS, say(ANN, "Noon")),
            ]
        },
    },
    Challenge {
        id: "answer-first",
        title: "FIFO, but not causal",
        caption: "The group uses FIFO broadcast without relaying. Get a member to deliver an answer before \
            the question, which must come from a different member.",
        settings: &[MIN, MAX, QUIET, FIFO, param::relay.off()],
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("effect before cause"),
        par: 3,
        solution: || {
            vec![
                (20 * MS, say(ANN, "Lunch?")),
                (25 * MS, cut(&[&[ANN], &[CAT]])),
                (60 * MS, say(BEN, "Sure")),
            ]
        },
    },
];
