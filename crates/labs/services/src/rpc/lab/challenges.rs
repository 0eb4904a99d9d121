use super::scenes::{ANN, EVEN, pays};
use crate::rpc::{PAYMENT, Semantics, param};
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::{kill, lose, restart};
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "one-lost-message",
        title: "Lose one message",
        caption: "Calls have at-least-once semantics, and Ann pays for a lamp. In one action, make her pay \
            for it twice.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::semantics.is(Semantics::AtLeastOnce)],
        seed: 1,
        script: || vec![(60 * MS, pays(ANN))],
        aim: Aim::Reach("paid twice"),
        par: 1,
        solution: || vec![(100 * MS, lose(PAYMENT, ANN, 2))],
    },
    Challenge {
        id: "at-most-twice",
        title: "At most once, paid twice",
        caption: "Here, every call is executed at most once, but Ann tries again if her call fails. Make her \
            pay twice for the same lamp.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::again.on()],
        seed: 1,
        script: || vec![(60 * MS, pays(ANN))],
        aim: Aim::Reach("paid twice"),
        par: 2,
        solution: || vec![(85 * MS, kill(PAYMENT)), (130 * MS, restart(PAYMENT))],
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "least-or-most",
        title: "At least once or at most once?",
        about: "The server's reply is lost, so Ann's call is sent again. On the left, the server executes it \
            again, and she pays twice. On the right, the server recognises the call and just resends the \
            reply.",
        scene: "pays-twice",
        with: None,
        right: &[param::semantics.is(Semantics::AtMostOnce)],
    },
    Comparison {
        id: "memory-or-key",
        title: "Call identifier or idempotency key?",
        about: "The server takes Ann's money, then crashes and restarts. On the left, it no longer knows her \
            call and refuses the retry, so she can't tell whether she has paid. On the right, it finds her \
            idempotency key on disk and confirms the payment.",
        scene: "crash-before-answer",
        with: None,
        right: &[param::semantics.is(Semantics::ByKey)],
    },
    Comparison {
        id: "deadline-or-orphan",
        title: "Does the server know the deadline?",
        about: "Ann gives up while her call is still queued at a busy server. On the left, the call carries \
            her deadline, so the server drops it. On the right, the server takes her money anyway.",
        scene: "deadline",
        with: None,
        right: &[param::propagate.off()],
    },
];
