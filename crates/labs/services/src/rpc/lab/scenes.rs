use crate::rpc::{PAYMENT, Semantics, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{kill, lose, restart, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const ANN: NodeId = NodeId(1);

/// Only the script makes payments, and every message takes 20 ms, so that a script can predict what is in
/// flight.
pub(super) const EVEN: [Setting; 3] =
    [param::rate.per_second(0), param::delay_min.ms(20), param::delay_max.ms(20)];

/// Calls are queued at the server for longer than their deadline allows, and aren't retransmitted in the
/// meantime.
const BUSY: [Setting; 3] = [param::deadline.ms(150), param::queueing.ms(200), param::patience.ms(300)];

/// Returns a command that makes `customer` pay for a lamp. Customers are bound to the export by 40 ms.
pub(super) fn pays(customer: NodeId) -> Input {
    run_command(customer, "pay", &[])
}

/// Ann pays. The server takes her money at 80 ms, but the reply that it sends at 90 ms is lost.
fn answer_lost() -> Vec<(Micros, Input)> {
    vec![(60 * MS, pays(ANN)), (100 * MS, lose(PAYMENT, ANN, 2))]
}

/// Ann pays. The server crashes after taking her money but before replying.
fn crash_between() -> Vec<(Micros, Input)> {
    vec![(60 * MS, pays(ANN)), (85 * MS, kill(PAYMENT)), (130 * MS, restart(PAYMENT))]
}

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "call",
        title: "A remote procedure call",
        about: "Ann calls pay(40) as if it were a local procedure. Her stub packs the call into a message, \
            the server executes it, and the result comes back in a reply.",
        settings: &EVEN,
        seed: 1,
        script: || vec![(60 * MS, pays(ANN))],
        until: 300 * MS,
        point: Aim::Reach("call returns"),
        opens: 55 * MS,
    },
    Scene {
        id: "question-lost",
        title: "The call is lost",
        about: "Ann's call never reaches the server, so it's sent again after a timeout.",
        settings: &EVEN,
        seed: 1,
        script: || vec![(60 * MS, pays(ANN)), (70 * MS, lose(ANN, PAYMENT, 2))],
        until: 400 * MS,
        point: Aim::Reach("sent again"),
        opens: 55 * MS,
    },
    Scene {
        id: "answer-lost",
        title: "The reply is lost",
        about: "The server has taken the money, but its reply to Ann is lost. When her call is sent again, \
            the server recognises it and just resends the reply.",
        settings: &EVEN,
        seed: 1,
        script: answer_lost,
        until: 400 * MS,
        point: Aim::Reach("known call"),
        opens: 55 * MS,
    },
    Scene {
        id: "pays-twice",
        title: "Paid twice for one lamp",
        about: "The reply is lost, so Ann's call is sent again. With at-least-once semantics, the server \
            executes it again: she pays twice.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::semantics.is(Semantics::AtLeastOnce)],
        seed: 1,
        script: answer_lost,
        until: 400 * MS,
        point: Aim::Reach("paid twice"),
        opens: 55 * MS,
    },
    Scene {
        id: "one-customer",
        title: "No reply: has Ann paid?",
        about: "The server takes Ann's money, but its reply is lost. She can't tell that from a lost call, so \
            her stub retries. This server executes every call that it gets, and she pays twice.",
        settings: &[
            EVEN[0],
            EVEN[1],
            EVEN[2],
            param::semantics.is(Semantics::AtLeastOnce),
            param::customers.is(1),
        ],
        seed: 1,
        script: answer_lost,
        until: 400 * MS,
        point: Aim::Reach("paid twice"),
        opens: 60 * MS,
    },
    Scene {
        id: "only-asks",
        title: "A harmless retry",
        about: "Ann calls paid(), and the reply is lost. But paid() only reads, so executing it twice does \
            no harm: it's idempotent.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::semantics.is(Semantics::AtLeastOnce)],
        seed: 1,
        script: || vec![(60 * MS, run_command(ANN, "paid", &[])), (100 * MS, lose(PAYMENT, ANN, 2))],
        until: 400 * MS,
        point: Aim::Reach("call returns"),
        opens: 55 * MS,
    },
    Scene {
        id: "crash-before-answer",
        title: "Crash before the reply",
        about: "The server takes Ann's money, then crashes before it replies. After the restart, it no \
            longer knows her call and refuses the retry. She can't tell whether she has paid.",
        settings: &EVEN,
        seed: 1,
        script: crash_between,
        until: 600 * MS,
        point: Aim::Reach("nobody knows"),
        opens: 55 * MS,
    },
    Scene {
        id: "presses-again",
        title: "The customer tries again",
        about: "The server takes Ann's money, but her call fails, so she makes a new one for the same order. \
            Each call is executed at most once, yet she pays twice.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::again.on()],
        seed: 1,
        script: crash_between,
        until: 600 * MS,
        point: Aim::Reach("paid twice"),
        opens: 55 * MS,
    },
    Scene {
        id: "known-order",
        title: "Saved by the key",
        about: "The server crashes before it replies, but it has stored the idempotency key of Ann's order. \
            It recognises the retry and takes no more money.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::semantics.is(Semantics::ByKey)],
        seed: 1,
        script: crash_between,
        until: 600 * MS,
        point: Aim::Reach("known order"),
        opens: 55 * MS,
    },
    Scene {
        id: "late-key-bug",
        title: "The key is stored too late",
        about: "The server takes Ann's money, then crashes before it has stored the idempotency key. After \
            the restart, it takes the money again.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::semantics.is(Semantics::ByKey), param::together.off()],
        seed: 1,
        script: crash_between,
        until: 600 * MS,
        point: Aim::Violate("At Most Once"),
        opens: 55 * MS,
    },
    Scene {
        id: "old-call-bug",
        title: "A call outlives the crash",
        about: "The restarted server doesn't notice that Ann's call dates from before the crash, so it \
            executes the call a second time.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::epoch.off()],
        seed: 1,
        script: crash_between,
        until: 600 * MS,
        point: Aim::Violate("At Most Once"),
        opens: 55 * MS,
    },
    Scene {
        id: "one-name-bug",
        title: "Two calls, one identifier",
        about: "Ann restarts and reuses a call identifier. The server mistakes her second payment for a \
            repeat of the first, so it just resends the old reply.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::unique.off()],
        seed: 1,
        script: || {
            vec![(60 * MS, pays(ANN)), (130 * MS, kill(ANN)), (150 * MS, restart(ANN)), (200 * MS, pays(ANN))]
        },
        until: 400 * MS,
        point: Aim::Violate("Returned Means Done"),
        opens: 125 * MS,
    },
    Scene {
        id: "lossy",
        title: "An unreliable network",
        about: "This network loses one message in five. The server takes Ann's money, but the reply is lost, \
            so she can't tell whether she has paid. When she retries, the server recognises the duplicate.",
        settings: &[EVEN[1], EVEN[2], param::loss.percent(20)],
        seed: 32,
        script: Vec::new,
        until: 400 * MS,
        point: Aim::Reach("known call"),
        opens: 55 * MS,
    },
    Scene {
        id: "deadline",
        title: "The deadline travels with the call",
        about: "Ann will wait for 150 ms, and her call says so. The busy server only gets to it after \
            200 ms. It can see that she has given up, so it drops the call and takes no money.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], BUSY[0], BUSY[1], BUSY[2]],
        seed: 1,
        script: || vec![(60 * MS, pays(ANN))],
        until: 400 * MS,
        point: Aim::Reach("expired call dropped"),
        opens: 55 * MS,
    },
    Scene {
        id: "orphan-bug",
        title: "Charged after giving up",
        about: "Ann gives up after 150 ms, but the busy server doesn't know her deadline. It executes the \
            orphan call and takes her money after she has been told that the call failed.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], BUSY[0], BUSY[1], BUSY[2], param::propagate.off()],
        seed: 1,
        script: || vec![(60 * MS, pays(ANN))],
        until: 400 * MS,
        point: Aim::Violate("No Expired Call Runs"),
        opens: 55 * MS,
    },
    Scene {
        id: "pays-once",
        title: "Called twice, paid once",
        about: "The server takes Ann's money, but its reply is lost, so her stub retries. The server \
            recognises the duplicate and only repeats its reply.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::customers.is(1)],
        seed: 1,
        script: answer_lost,
        until: 400 * MS,
        point: Aim::Reach("known call"),
        opens: 60 * MS,
    },
];
