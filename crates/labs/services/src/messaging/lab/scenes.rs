use crate::messaging::{Deduplication, QUEUE, SHOP, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{heal, kill, lose, restart, run_command, set};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const PACK1: NodeId = NodeId(2);
const PACK2: NodeId = NodeId(3);
/// The ID of the database when there are two packers.
const DATABASE: NodeId = NodeId(4);

/// Only the script places orders, and every message takes 20 ms, so that a script can predict what is in
/// flight.
pub(super) const EVEN: [Setting; 3] =
    [param::rate.per_second(0), param::delay_min.ms(20), param::delay_max.ms(20)];

pub(super) fn orders(customer: &str) -> Input {
    run_command(SHOP, "order", &[("customer", customer)])
}

/// Returns a fault that drops all further messages from `from` to `to`.
pub(super) fn cut_one_way(from: NodeId, to: NodeId) -> Input {
    Input::Cut { sides: vec![[from].into_iter().collect(), [to].into_iter().collect()], one_way: true }
}

/// Ann's order reaches the first packer at 100 ms, and is packed at 500 ms.
fn one_order() -> Vec<(Micros, Input)> {
    vec![(60 * MS, orders("ann"))]
}

/// Ann places an order, and the packer crashes while packing it.
fn crash_at_work() -> Vec<(Micros, Input)> {
    [one_order(), vec![(300 * MS, kill(PACK1)), (700 * MS, restart(PACK1))]].concat()
}

/// Ann places an order, and the packer's acknowledgement is lost, whether it is sent at 500 ms or after the
/// database's reply at 540 ms.
fn acknowledgement_lost() -> Vec<(Micros, Input)> {
    [one_order(), vec![(490 * MS, cut_one_way(PACK1, QUEUE)), (560 * MS, heal())]].concat()
}

pub static SCENES: &[Scene] = &[
    Scene {
        id: "order",
        title: "From the shop to a packer",
        about: "The shop sends Ann's order to the queue, and the queue delivers it to Packer 1. Once \
            Packer 1 has packed the order, it sends an acknowledgement. Only then does the queue delete \
            the order.",
        settings: &EVEN,
        seed: 1,
        script: one_order,
        until: 800 * MS,
        point: Aim::Reach("packed"),
        opens: 55 * MS,
    },
    Scene {
        id: "lost-order",
        title: "Head-of-line blocking",
        about: "Ann's order is lost on the way. Ben's and Cleo's arrive, but the queue holds them back \
            until the shop has sent Ann's again.",
        settings: &EVEN,
        seed: 1,
        script: || {
            vec![
                (60 * MS, orders("ann")),
                (61 * MS, orders("ben")),
                (62 * MS, orders("cleo")),
                (70 * MS, lose(SHOP, QUEUE, 1)),
            ]
        },
        until: 900 * MS,
        point: Aim::Reach("too early"),
        opens: 55 * MS,
    },
    Scene {
        id: "packer-dies",
        title: "The packer crashes",
        about: "Packer 1 crashes before it can acknowledge Ann's order. When the visibility timeout \
            expires, the queue delivers the order again, to Packer 2. Then Packer 1 restarts, and more \
            orders arrive.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::patience.ms(600)],
        seed: 1,
        script: || {
            let afterwards = vec![(1_200 * MS, restart(PACK1)), (1_200 * MS, set(param::rate.per_second(2)))];
            [one_order(), vec![(300 * MS, kill(PACK1))], afterwards].concat()
        },
        until: 1_400 * MS,
        point: Aim::Reach("given again"),
        opens: 55 * MS,
    },
    Scene {
        id: "redelivery",
        title: "No acknowledgement, so once more",
        about: "Four orders are in the queue. Packer 1 crashes with the first, which stays in flight until its \
            visibility timeout expires. Then the queue redelivers it to Packer 2.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::work.ms(520), param::patience.ms(600)],
        seed: 1,
        script: || {
            vec![
                (60 * MS, orders("ann")),
                (120 * MS, orders("ben")),
                (180 * MS, orders("cleo")),
                (240 * MS, orders("ben")),
                (300 * MS, kill(PACK1)),
                (1_000 * MS, restart(PACK1)),
                (1_000 * MS, set(param::rate.per_second(2))),
            ]
        },
        until: 1_000 * MS,
        point: Aim::Reach("given again"),
        opens: 230 * MS,
    },
    Scene {
        id: "busy-shop",
        title: "A crash on a busy day",
        about: "Packer 1 crashes with an order, which stays in flight until its visibility timeout expires. \
            Then the queue redelivers it to Packer 2. Every fifth order can't be packed, and ends up in the \
            dead-letter queue.",
        settings: &[
            param::rate.per_second(4),
            param::delay_min.ms(40),
            param::delay_max.ms(40),
            param::work.ms(300),
            param::broken.is(5),
            param::tries.is(2),
            param::patience.ms(600),
        ],
        seed: 1,
        script: || vec![(2_180 * MS, kill(PACK1)), (3_600 * MS, restart(PACK1))],
        until: 5_000 * MS,
        point: Aim::Reach("given again"),
        opens: 2_150 * MS,
    },
    Scene {
        id: "packed-twice",
        title: "The acknowledgement is lost",
        about: "Packer 1 has packed Ann's order, but its acknowledgement is lost. So the queue delivers \
            the order to Packer 2 as well, and Ann gets two lamps.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::patience.ms(600)],
        seed: 1,
        script: acknowledgement_lost,
        until: 1_400 * MS,
        point: Aim::Reach("packed twice"),
        opens: 470 * MS,
    },
    Scene {
        id: "acknowledged-before",
        title: "Acknowledged too soon",
        about: "Here, the queue deletes Ann's order as soon as it has sent it to Packer 1 (automatic \
            acknowledgement). Then Packer 1 crashes, and the order is lost: at-most-once delivery.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::before.on()],
        seed: 1,
        script: crash_at_work,
        until: 1_400 * MS,
        point: Aim::Reach("lost"),
        opens: 90 * MS,
    },
    Scene {
        id: "dead-letter",
        title: "A poison message",
        about: "No packer can pack Ben's order. After three attempts, the queue moves it to the \
            dead-letter queue, so it no longer takes up the packers' time.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::broken.is(2), param::tries.is(3), param::work.ms(150)],
        seed: 1,
        script: || vec![(60 * MS, orders("ann")), (65 * MS, orders("ben")), (70 * MS, orders("cleo"))],
        until: 1_200 * MS,
        point: Aim::Reach("set aside"),
        opens: 460 * MS,
    },
    Scene {
        id: "own-packer",
        title: "Partitioned by customer",
        about: "Each packer serves one customer, as each consumer in a Kafka consumer group reads its own \
            partitions. After Packer 2 crashes, the queue rebalances the customers between the other two.",
        settings: &[
            param::by_customer.on(),
            param::packers.is(3),
            param::rate.per_second(4),
            param::patience.ms(700),
        ],
        seed: 1,
        script: || vec![(1_000 * MS, kill(PACK2)), (2_600 * MS, restart(PACK2))],
        until: 3_500 * MS,
        point: Aim::Reach("given again"),
        opens: 1_400 * MS,
    },
    Scene {
        id: "grows",
        title: "A growing backlog",
        about: "Four orders arrive per second, but the only packer can't even pack three. A queue can absorb \
            a burst, but not a permanent overload.",
        settings: &[param::packers.is(1), param::rate.per_second(4)],
        seed: 1,
        script: Vec::new,
        until: 8_000 * MS,
        point: Aim::Reach("long queue"),
        opens: 3_200 * MS,
    },
    Scene {
        id: "out-of-turn-bug",
        title: "Accepted out of order",
        about: "Ann's order is lost on the way. Here, the queue doesn't wait for it: it accepts Ben's \
            order first, although Ann ordered earlier.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::in_order.off()],
        seed: 1,
        script: || vec![(60 * MS, orders("ann")), (61 * MS, orders("ben")), (70 * MS, lose(SHOP, QUEUE, 1))],
        until: 500 * MS,
        point: Aim::Violate("Once, In Order"),
        opens: 55 * MS,
    },
    Scene {
        id: "taken-for-new-bug",
        title: "A duplicate is accepted",
        about: "The queue's acknowledgement is lost, so the shop sends Ann's order again. Here, the queue \
            doesn't recognise duplicates: it accepts the order again and delivers it to a second packer.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::once.off()],
        seed: 1,
        script: || vec![(60 * MS, orders("ann")), (90 * MS, lose(QUEUE, SHOP, 1))],
        until: 500 * MS,
        point: Aim::Violate("Once, In Order"),
        opens: 55 * MS,
    },
    Scene {
        id: "not-written-bug",
        title: "Acknowledged, then forgotten",
        about: "Here, the queue acknowledges Ann's order before writing it to disk. Then the queue and \
            Packer 1 crash. The shop believes that the order is safe and doesn't send it again, so it's \
            lost.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::stable.off(), param::packers.is(1)],
        seed: 1,
        script: || {
            vec![
                (60 * MS, orders("ann")),
                (115 * MS, kill(QUEUE)),
                (118 * MS, kill(PACK1)),
                (200 * MS, restart(QUEUE)),
            ]
        },
        until: 500 * MS,
        point: Aim::Violate("No Order Is Lost"),
        opens: 55 * MS,
    },
    Scene {
        id: "two-packers-bug",
        title: "The second overtakes the first",
        about: "Ann has ordered twice, and two packers work on her orders at the same time. Packer 1 \
            crashes with the first order, so her second order is packed first.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::by_customer.on(), param::owner.off()],
        seed: 1,
        script: || {
            vec![
                (60 * MS, orders("ann")),
                (65 * MS, orders("ann")),
                (300 * MS, kill(PACK1)),
                (600 * MS, restart(PACK1)),
            ]
        },
        until: 1_800 * MS,
        point: Aim::Violate("A Customer's Orders In Order"),
        opens: 280 * MS,
    },
    Scene {
        id: "own-list",
        title: "Each packer keeps its own list",
        about: "Packer 1 remembers that it has packed Ann's order, but its acknowledgement is lost. The \
            queue redelivers the order to Packer 2, whose list is empty, so Ann still gets two lamps.",
        settings: &[
            EVEN[0],
            EVEN[1],
            EVEN[2],
            param::patience.ms(600),
            param::deduplication.is(Deduplication::PerPacker),
        ],
        seed: 1,
        script: acknowledgement_lost,
        until: 1_400 * MS,
        point: Aim::Reach("packed twice"),
        opens: 470 * MS,
    },
    Scene {
        id: "idempotent",
        title: "An idempotent consumer",
        about: "The packers share a database, which stores each order's ID with its shipment. Packer 1's \
            acknowledgement is lost and Packer 2 gets Ann's order too, but only one lamp is shipped.",
        settings: &[
            EVEN[0],
            EVEN[1],
            EVEN[2],
            param::patience.ms(600),
            param::deduplication.is(Deduplication::Shared),
        ],
        seed: 1,
        script: acknowledgement_lost,
        until: 1_400 * MS,
        point: Aim::Reach("deduplicated"),
        opens: 660 * MS,
    },
    Scene {
        id: "late-id-bug",
        title: "The ID is stored too late",
        about: "The database records Ann's shipment, then crashes before it has stored the order's ID. \
            When the order is redelivered, it looks new, and a second lamp is shipped.",
        settings: &[
            EVEN[0],
            EVEN[1],
            EVEN[2],
            param::patience.ms(600),
            param::deduplication.is(Deduplication::Shared),
            param::atomic.off(),
        ],
        seed: 1,
        script: || {
            [acknowledgement_lost(), vec![(565 * MS, kill(DATABASE)), (650 * MS, restart(DATABASE))]].concat()
        },
        until: 1_400 * MS,
        point: Aim::Violate("Shipped Only Once"),
        opens: 660 * MS,
    },
    Scene {
        id: "burst",
        title: "A burst of orders, and a crash",
        about: "The queue absorbs six orders. Packer 1 crashes while packing the first, so Packer 2 handles \
            the rest. After the visibility timeout, Packer 2 gets the first order too.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::work.ms(300), param::patience.ms(690)],
        seed: 1,
        script: || {
            let burst =
                (2..).zip(["ann", "ben", "cleo"].repeat(2)).map(|(nth, name)| (nth * 30 * MS, orders(name)));
            burst.chain([(300 * MS, kill(PACK1)), (1_000 * MS, restart(PACK1))]).collect()
        },
        until: 1_050 * MS,
        point: Aim::Reach("given again"),
        opens: 230 * MS,
    },
];
