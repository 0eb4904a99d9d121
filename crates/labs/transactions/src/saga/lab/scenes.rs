use crate::saga::{Coordination, ORDER_SERVICE, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{delay, kill, lose, restart, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const PAYMENT: NodeId = NodeId(1);
pub(super) const SHIPPING: NodeId = NodeId(3);
pub(super) const ANN: NodeId = NodeId(4);
pub(super) const BEN: NodeId = NodeId(5);

/// Turns off random orders.
pub(super) const QUIET: Setting = param::rate.per_second(0);
/// Makes every message take 20 ms, so that scripts can predict which messages are in flight.
pub(super) const EVEN: [Setting; 3] = [QUIET, param::delay_min.ms(20), param::delay_max.ms(20)];

pub(super) fn buys(customer: NodeId) -> Input {
    run_command(customer, "buy", &[])
}

/// Makes the shipping service refuse the next parcel.
pub(super) fn refuse_next_parcel() -> Input {
    run_command(SHIPPING, "refuse", &[])
}

/// Ann orders, and her parcel can't be sent.
fn last_step_fails() -> Vec<(Micros, Input)> {
    vec![(5 * MS, refuse_next_parcel()), (10 * MS, buys(ANN))]
}

/// Ann orders the last lamp, then Ben orders. Ann's parcel can't be sent.
fn last_lamp() -> Vec<(Micros, Input)> {
    vec![(5 * MS, refuse_next_parcel()), (10 * MS, buys(ANN)), (15 * MS, buys(BEN))]
}

/// The scenes, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "lamp",
        title: "One lamp, three steps",
        about: "Ann orders a lamp. The order service requests three steps, one after the other: payment, \
            inventory and shipping. Each step is a transaction in that service's own database.",
        settings: &EVEN,
        seed: 1,
        script: || vec![(10 * MS, buys(ANN))],
        until: 400 * MS,
        point: Aim::Reach("saga complete"),
        opens: 25 * MS,
    },
    Scene {
        id: "parcel-fails",
        title: "The last step fails",
        about: "The shipping service can't send Ann's parcel. Compensating transactions undo the earlier \
            steps in reverse order: the lamp goes back into stock, then Ann gets her money back.",
        settings: &EVEN,
        seed: 1,
        script: last_step_fails,
        until: 400 * MS,
        point: Aim::Reach("money back"),
        opens: 90 * MS,
    },
    Scene {
        id: "nobody-directs",
        title: "Choreography: no orchestrator",
        about: "No service is in charge: each one tells the next what it has done. When Ann's parcel can't \
            be sent, they undo their steps in the same way. The order service only hears the outcome.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::way.is(Coordination::Choreography)],
        seed: 1,
        script: last_step_fails,
        until: 400 * MS,
        point: Aim::Reach("money back"),
        opens: 40 * MS,
    },
    Scene {
        id: "director-crashes",
        title: "The order service crashes",
        about: "The order service goes down in the middle of Ann's saga. Its log is on disk, so it completes \
            the saga after the restart: forward recovery.",
        settings: &EVEN,
        seed: 1,
        script: || {
            vec![(10 * MS, buys(ANN)), (65 * MS, kill(ORDER_SERVICE)), (160 * MS, restart(ORDER_SERVICE))]
        },
        until: 500 * MS,
        point: Aim::Reach("went on"),
        opens: 50 * MS,
    },
    Scene {
        id: "asked-twice",
        title: "Asked twice, paid once",
        about: "The payment service's reply is lost, so the order service asks again. The step is \
            idempotent: Ann pays only once.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::retry.ms(60)],
        seed: 1,
        script: || vec![(10 * MS, buys(ANN)), (60 * MS, lose(PAYMENT, ORDER_SERVICE, 1))],
        until: 400 * MS,
        point: Aim::Reach("asked twice"),
        opens: 0,
    },
    Scene {
        id: "cancelled",
        title: "The cancellation arrives first",
        about: "The payment request is delayed, so the order service gives up after 60 ms and cancels it. \
            The cancellation arrives first. The payment service remembers it and refuses the late request.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::retry.ms(60), param::tries.is(1)],
        seed: 1,
        script: || vec![(10 * MS, buys(ANN)), (40 * MS, delay(ORDER_SERVICE, PAYMENT, 1, 120 * MS))],
        until: 400 * MS,
        point: Aim::Reach("too late"),
        opens: 30 * MS,
    },
    Scene {
        id: "last-lamp",
        title: "The last lamp",
        about: "Ann's saga reserves the last lamp, so Ben's order is refused. Then Ann's parcel can't be \
            sent, and the lamp goes back into stock. Sagas aren't isolated: Ben's saga has seen an \
            intermediate state.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::lamps.is(1)],
        seed: 1,
        script: last_lamp,
        until: 500 * MS,
        point: Aim::Reach("refused in vain"),
        opens: 100 * MS,
    },
    Scene {
        id: "one-transaction",
        title: "Two-phase commit: Ben waits",
        about: "Ann and Ben both want the last lamp, and each order is one atomic transaction. Ann's \
            transaction locks the payment service, so Ben's has to wait. When hers is aborted, Ben gets the \
            lamp.",
        settings: &[
            EVEN[0],
            EVEN[1],
            EVEN[2],
            param::lamps.is(1),
            param::way.is(Coordination::TwoPhaseCommit),
        ],
        seed: 1,
        script: last_lamp,
        until: 500 * MS,
        point: Aim::Reach("waits for a lock"),
        opens: 40 * MS,
    },
    Scene {
        id: "spent-bug",
        title: "No money for a refund",
        about: "Here, the shop spends Ann's payment on new stock before her order is complete. Then her \
            parcel can't be sent. The till is empty, so the compensating transaction fails: Ann gets no \
            refund until Ben pays.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::earned.off()],
        seed: 1,
        script: || {
            vec![
                (5 * MS, refuse_next_parcel()),
                (10 * MS, buys(ANN)),
                (65 * MS, run_command(ORDER_SERVICE, "restock", &[])),
                (300 * MS, buys(BEN)),
            ]
        },
        until: 600 * MS,
        point: Aim::Violate("Undo Always Possible"),
        opens: 85 * MS,
    },
    Scene {
        id: "paid-twice-bug",
        title: "Charged twice",
        about: "The payment service's reply is lost, so the order service asks again. Here, steps aren't \
            idempotent: Ann pays €40 twice.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::retry.ms(60), param::once.off()],
        seed: 1,
        script: || vec![(10 * MS, buys(ANN)), (60 * MS, lose(PAYMENT, ORDER_SERVICE, 1))],
        until: 400 * MS,
        point: Aim::Violate("Done Once"),
        opens: 30 * MS,
    },
    Scene {
        id: "shipped-too-early-bug",
        title: "Shipped, but never paid for",
        about: "Here, shipping can't be undone, yet it comes before the payment. Ann has only €10, so her \
            payment is refused. The saga can't be completed, and the shop can't get the lamp back.",
        settings: &[
            EVEN[0],
            EVEN[1],
            EVEN[2],
            param::money.is(10),
            param::irreversible.on(),
            param::pivot_last.off(),
        ],
        seed: 1,
        script: || vec![(10 * MS, buys(ANN))],
        until: 350 * MS,
        point: Aim::Violate("Undo Always Possible"),
        opens: 45 * MS,
    },
    Scene {
        id: "point-of-no-return",
        title: "The point of no return",
        about: "The shipping service's reply is lost. The order service would normally give up after 60 ms, \
            but the parcel might have been sent and can't be recalled. So it asks again and completes the \
            saga.",
        settings: &[
            EVEN[0],
            EVEN[1],
            EVEN[2],
            param::retry.ms(60),
            param::tries.is(1),
            param::irreversible.on(),
        ],
        seed: 1,
        script: || vec![(10 * MS, buys(ANN)), (140 * MS, lose(SHIPPING, ORDER_SERVICE, 1))],
        until: 400 * MS,
        point: Aim::Reach("point of no return"),
        opens: 105 * MS,
    },
];
