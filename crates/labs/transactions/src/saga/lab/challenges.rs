use super::scenes::{ANN, BEN, EVEN, PAYMENT, buys, refuse_next_parcel};
use crate::saga::{Coordination, ORDER_SERVICE, param};
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::delay;
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "for-nothing",
        title: "Sold out, but not sold",
        caption: "Only one lamp is left. Ann orders it, and Ben places his order just after her. Make the \
            shop turn Ben down, even though the lamp ends up back in stock.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::lamps.is(1)],
        seed: 1,
        script: || vec![(50 * MS, buys(ANN)), (55 * MS, buys(BEN))],
        aim: Aim::Reach("refused in vain"),
        par: 1,
        solution: || vec![(60 * MS, refuse_next_parcel())],
    },
    Challenge {
        id: "paid-for-nothing",
        title: "Paid, but no lamp",
        caption: "Here, services don't remember cancelled steps, and the order service gives up after 60 ms \
            without a reply. Make Ann pay for an order that has been cancelled.",
        settings: &[
            EVEN[0],
            EVEN[1],
            EVEN[2],
            param::retry.ms(60),
            param::tries.is(1),
            param::remember.off(),
        ],
        seed: 1,
        script: || vec![(50 * MS, buys(ANN))],
        aim: Aim::Violate("Nothing Half Done"),
        par: 1,
        // Delay the request to the payment service.
        solution: || vec![(80 * MS, delay(ORDER_SERVICE, PAYMENT, 1, 120 * MS))],
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "saga-or-transaction",
        title: "Saga or two-phase commit?",
        about: "In both runs, Ann orders the last lamp, but her parcel can't be sent. On the left, Ben's \
            order is refused in the meantime, because sagas aren't isolated. On the right, Ben has to wait \
            for a lock, but gets the lamp.",
        scene: "last-lamp",
        with: None,
        right: &[param::way.is(Coordination::TwoPhaseCommit)],
    },
    Comparison {
        id: "who-directs",
        title: "Orchestration or choreography?",
        about: "In both runs, Ann's parcel can't be sent, so the earlier steps are undone. On the left, the \
            order service directs every step. On the right, each service tells the next one, and the order \
            service only hears the outcome.",
        scene: "parcel-fails",
        with: None,
        right: &[param::way.is(Coordination::Choreography)],
    },
    Comparison {
        id: "ship-first-or-last",
        title: "Ship before or after the payment?",
        about: "In both runs, shipping can't be undone and Ann can't pay. On the left, the lamp is shipped \
            before the payment, so the shop loses it. On the right, shipping comes last, so the order is \
            cancelled in time.",
        scene: "shipped-too-early-bug",
        with: None,
        right: &[param::pivot_last.on()],
    },
];
