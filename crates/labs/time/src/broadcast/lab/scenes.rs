//! In all scenes, a message takes 30 ms unless the script delays it.

use crate::broadcast::{Order, param};
use netsplit_kit::lab::{Aim, Comparison, Scene};
use netsplit_kit::script::{delay, kill, lose, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const ANN: NodeId = NodeId(0);
pub(super) const BEN: NodeId = NodeId(1);
pub(super) const CAT: NodeId = NodeId(2);
pub(super) const SEQ: NodeId = NodeId(3);

pub(super) const MIN: Setting = param::delay_min.ms(30);
pub(super) const MAX: Setting = param::delay_max.ms(30);
pub(super) const QUIET: Setting = param::rate.per_second(0);
pub(super) const UNORDERED: Setting = param::order.is(Order::Unordered);
pub(super) const FIFO: Setting = param::order.is(Order::Fifo);
pub(super) const SEQUENCER: Setting = param::order.is(Order::Sequencer);
pub(super) const AGREED: Setting = param::order.is(Order::Agreed);
const CAUSAL: Setting = param::order.is(Order::Causal);

/// The lab's scenes, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "answer-waits",
        title: "The answer waits for the question",
        about: "Ann asks a question, and Ben answers it. The answer reaches Cat first. Its vector timestamp \
            shows that Cat is missing an earlier message, so the answer waits in the hold-back queue.",
        settings: &[MIN, MAX],
        seed: 1,
        script: slow_question_and_relay,
        until: 165 * MS,
        point: Aim::Reach("message held back"),
        opens: 0,
    },
    Scene {
        id: "fifo",
        title: "A message overtakes another",
        about: "Ann's second message reaches Ben before her first one does. Ben sees the gap in the sequence \
            numbers and holds the second message back.",
        settings: &[MIN, MAX, QUIET, FIFO, param::members.is(2)],
        seed: 1,
        script: || {
            vec![
                (2 * MS, say(ANN, "Lunch?")),
                (3 * MS, delay(ANN, BEN, 1, 45 * MS)),
                (15 * MS, say(ANN, "Noon")),
            ]
        },
        until: 110 * MS,
        point: Aim::Reach("message held back"),
        opens: 0,
    },
    Scene {
        id: "fifo-is-not-causal",
        title: "FIFO isn't causal",
        about: "Relaying is off, and every link keeps its messages in order. Even so, Cat delivers Ben's \
            answer before Ann's question, because FIFO order doesn't cover messages from different senders.",
        settings: &[MIN, MAX, QUIET, FIFO, param::relay.off()],
        seed: 1,
        script: slow_question,
        until: 140 * MS,
        point: Aim::Reach("effect before cause"),
        opens: 0,
    },
    Scene {
        id: "causal-is-not-total",
        title: "Causal isn't total",
        about: "Ann and Ben send messages at the same time. The two messages are concurrent, so causal \
            broadcast allows the members to deliver them in different orders.",
        settings: &[MIN, MAX, QUIET],
        seed: 1,
        script: concurrent,
        until: 130 * MS,
        point: Aim::Reach("orders differ"),
        opens: 0,
    },
    Scene {
        id: "sequencer",
        title: "A sequencer decides",
        about: "Ann and Ben send messages at the same time. Every member, including the two senders, holds \
            both messages back until the sequencer has numbered them.",
        settings: &[MIN, MAX, QUIET, SEQUENCER],
        seed: 1,
        script: concurrent,
        until: 100 * MS,
        point: Aim::Reach("message numbered"),
        opens: 0,
    },
    Scene {
        id: "agreed",
        title: "The members agree on priorities",
        about: "There is no sequencer. Every member proposes a priority, and the sender announces the \
            highest proposal. A message is delivered once its priority has been agreed and no message in the \
            queue has a lower priority.",
        settings: &[MIN, MAX, QUIET, AGREED],
        seed: 1,
        script: concurrent,
        until: 130 * MS,
        point: Aim::Reach("priority agreed"),
        opens: 0,
    },
    Scene {
        id: "total-is-not-causal",
        title: "Total isn't causal",
        about: "Ann's second message reaches the sequencer before her first one does. All members deliver \
            the two messages in the same order, but it isn't the order in which Ann sent them.",
        settings: &[MIN, MAX, QUIET, SEQUENCER],
        seed: 1,
        script: || {
            vec![
                (2 * MS, say(ANN, "Lunch?")),
                (3 * MS, delay(ANN, SEQ, 1, 30 * MS)),
                (12 * MS, say(ANN, "Noon")),
            ]
        },
        until: 120 * MS,
        point: Aim::Reach("out of FIFO order"),
        opens: 0,
    },
    Scene {
        id: "sender-crashes",
        title: "The sender crashes",
        about: "Ann's message to Cat is lost, and Ann crashes before she can resend it. Ben relays the message, \
            so Cat delivers it too.",
        settings: &[MIN, MAX, QUIET],
        seed: 1,
        script: sender_crashes,
        until: 100 * MS,
        point: Aim::Reach("broadcast.delivers"),
        opens: 0,
    },
    Scene {
        id: "best-effort-bug",
        title: "Bug: no member relays",
        about: "Ann's message to Cat is lost, and Ann crashes. Only Ben has the message, and he doesn't \
            relay it. Cat never gets Ann's message, so she can't deliver Ben's answer either.",
        settings: &[MIN, MAX, QUIET, param::relay.off()],
        seed: 1,
        script: || [sender_crashes(), vec![(45 * MS, say(BEN, "Sure"))]].concat(),
        until: 4_100 * MS,
        point: Aim::Reach("message held back"),
        opens: 0,
    },
    Scene {
        id: "no-vector-bug",
        title: "Bug: the vector is ignored",
        about: "Cat doesn't compare the answer's vector timestamp with her own vector, so she delivers the \
            answer before the question.",
        settings: &[MIN, MAX, QUIET, param::vector.off()],
        seed: 1,
        script: slow_question_and_relay,
        until: 150 * MS,
        point: Aim::Violate("Causal Order"),
        opens: 0,
    },
    Scene {
        id: "impatient-bug",
        title: "Bug: no member waits for the agreed priority",
        about: "Each member delivers a message as soon as it has proposed a priority for it. Ann and Ben \
            each see their own message first, so their delivery orders differ.",
        settings: &[MIN, MAX, QUIET, AGREED, param::wait.off()],
        seed: 1,
        script: concurrent,
        until: 130 * MS,
        point: Aim::Violate("Total Order"),
        opens: 0,
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "fifo-or-causal",
        title: "FIFO or causal order?",
        about: "The answer reaches Cat before the question does. On the left, FIFO broadcast delivers the \
            answer immediately. On the right, causal broadcast holds the answer back.",
        scene: "fifo-is-not-causal",
        with: None,
        right: &[CAUSAL],
    },
    Comparison {
        id: "causal-or-total",
        title: "Causal or total order?",
        about: "Ann and Ben send messages at the same time. On the left, the members deliver the messages \
            quickly but in different orders. On the right, the members agree on one order, which takes three \
            message delays.",
        scene: "causal-is-not-total",
        with: None,
        right: &[AGREED],
    },
    Comparison {
        id: "relaying",
        title: "Best-effort or reliable?",
        about: "Ann crashes when her message has reached only Ben. On the left, Cat never gets the message. \
            On the right, Ben relays it to her.",
        scene: "best-effort-bug",
        with: None,
        right: &[param::relay.on()],
    },
];

pub(super) fn say(member: NodeId, text: &str) -> Input {
    run_command(member, "say", &[("text", text)])
}

fn slow_question() -> Vec<(Micros, Input)> {
    vec![(2 * MS, say(ANN, "Lunch?")), (3 * MS, delay(ANN, CAT, 1, 80 * MS)), (38 * MS, say(BEN, "Sure"))]
}

/// The copy that Ben relays is slow too, or it would reach Cat ahead of his answer.
fn slow_question_and_relay() -> Vec<(Micros, Input)> {
    vec![
        (2 * MS, say(ANN, "Lunch?")),
        (3 * MS, delay(ANN, CAT, 1, 115 * MS)),
        (33 * MS, delay(BEN, CAT, 1, 115 * MS)),
        (38 * MS, say(BEN, "Sure")),
    ]
}

fn concurrent() -> Vec<(Micros, Input)> {
    vec![(2 * MS, say(ANN, "Pizza?")), (10 * MS, say(BEN, "Soup"))]
}

fn sender_crashes() -> Vec<(Micros, Input)> {
    vec![(2 * MS, say(ANN, "Lunch?")), (14 * MS, lose(ANN, CAT, 1)), (22 * MS, kill(ANN))]
}
