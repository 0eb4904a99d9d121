use crate::placement::{FailureDomain, KEEPER, Scheme, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{kill, run_command, set};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const QUIET: Setting = param::rate.per_second(0);

pub(super) fn change_map(command: &str, node: &str) -> Input {
    run_command(KEEPER, command, &[("node", node)])
}

fn joins() -> Vec<(Micros, Input)> {
    vec![(50 * MS, change_map("take-in", "n6"))]
}

/// Crashes n1, n3 and n5 together, then has c1 read a key whose first replica is on one of those nodes.
fn rack_a_fails() -> Vec<(Micros, Input)> {
    let crashes = [1, 3, 5].map(|node| (50 * MS, kill(NodeId(node))));
    crashes.into_iter().chain([(60 * MS, run_command(NodeId(7), "read", &[("key", "k1")]))]).collect()
}

/// The lab's scenes, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "grows",
        title: "A ring with room to grow",
        about: "Each key belongs to the next node clockwise. n4 joins and takes over part of one neighbour's \
            arc. Add a node to see the spare, n5, do the same.",
        settings: &[
            QUIET,
            param::points.is(1),
            param::nodes.is(3),
            param::outside.is(2),
            param::clients.is(1),
        ],
        seed: 1,
        script: || {
            let read = run_command(NodeId(6), "read", &[("key", "k22")]);
            vec![(50 * MS, change_map("take-in", "n4")), (240 * MS, read)]
        },
        until: 800 * MS,
        point: Aim::Reach("keys move"),
        opens: 45 * MS,
    },
    Scene {
        id: "joins",
        title: "A node joins the ring",
        about: "Nodes and keys are hashed to positions from 0 to 99, and each key belongs to the next node \
            clockwise. When n5 joins, it takes over part of one neighbour's arc. All other keys stay where \
            they are.",
        settings: &[QUIET, param::points.is(1), param::nodes.is(4), param::clients.is(1)],
        seed: 1,
        script: || {
            let read = run_command(NodeId(6), "read", &[("key", "k22")]);
            vec![(50 * MS, change_map("take-in", "n5")), (240 * MS, read)]
        },
        until: 800 * MS,
        point: Aim::Reach("keys move"),
        opens: 45 * MS,
    },
    Scene {
        id: "modulo",
        title: "Modulo: 36 of 40 keys move",
        about: "A key belongs to the node given by its hash modulo the number of nodes. When n6 joins, that \
            number changes from 5 to 6, and 36 of the 40 keys have to move, most of them between nodes that \
            were already there.",
        settings: &[QUIET, param::way.is(Scheme::Modulo)],
        seed: 1,
        script: joins,
        until: 800 * MS,
        point: Aim::Reach("keys move"),
        opens: 45 * MS,
    },
    Scene {
        id: "ring",
        title: "Hash ring: only 8 keys move",
        about: "Each node has ten points on the ring and owns the arcs that end at them. The dots are keys. \
            When n6 joins, it takes over ten short arcs, and only the 8 keys on them have to move.",
        settings: &[QUIET],
        seed: 1,
        script: || [joins(), vec![(800 * MS, set(param::rate.per_second(2)))]].concat(),
        until: 800 * MS,
        point: Aim::Reach("keys move"),
        opens: 45 * MS,
    },
    Scene {
        id: "one-point",
        title: "One point per node",
        about: "With a single point per node, the arcs of the ring differ widely in length: n5 has 14 keys, \
            n1 only 5. When n6 joins, it takes 13 keys, all of them from n5. Virtual nodes even this out.",
        settings: &[QUIET, param::points.is(1)],
        seed: 1,
        script: joins,
        until: 800 * MS,
        point: Aim::Reach("map changes"),
        opens: 45 * MS,
    },
    Scene {
        id: "double",
        title: "Double the weight",
        about: "With rendezvous hashing, each node gets a score for each key, and the highest score wins. \
            n1's weight is doubled, so it wins 6 more keys. No other key moves.",
        settings: &[QUIET, param::way.is(Scheme::Rendezvous)],
        seed: 1,
        script: || vec![(50 * MS, change_map("double", "n1"))],
        until: 800 * MS,
        point: Aim::Reach("keys move"),
        opens: 45 * MS,
    },
    Scene {
        id: "racks",
        title: "CRUSH and racks",
        about: "CRUSH chooses a rack first, then a node in that rack; more weight means more keys. When n1 \
            leaves, its 7 keys move, and so do 7 others: its rack now has less weight, so it loses keys to \
            the other rack.",
        settings: &[QUIET, param::way.is(Scheme::Crush), param::nodes.is(6)],
        seed: 1,
        script: || vec![(50 * MS, change_map("take-out", "n1"))],
        until: 800 * MS,
        point: Aim::Reach("keys move"),
        opens: 45 * MS,
    },
    Scene {
        id: "old-map",
        title: "Reading with a stale map",
        about: "c1 still has the old cluster map, so it asks n4 for k1. n4 replies with the new map, and c1 \
            asks n3, where the key belongs now.",
        settings: &[QUIET, param::way.is(Scheme::Modulo)],
        seed: 1,
        script: || {
            let client = NodeId(7);
            vec![
                (50 * MS, change_map("take-in", "n6")),
                (400 * MS, run_command(client, "read", &[("key", "k1")])),
            ]
        },
        until: 900 * MS,
        point: Aim::Reach("new map"),
        opens: 390 * MS,
    },
    Scene {
        id: "between-maps-bug",
        title: "Lost between two maps",
        about: "n1's weight is doubled, so keys move to it. But n1 still has the old map and sends a key \
            back while its acknowledgement is on the way. Now each node believes that the other has the key, \
            and both delete it.",
        settings: &[
            QUIET,
            param::same_map.off(),
            param::nodes.is(3),
            param::outside.is(0),
            param::clients.is(1),
        ],
        seed: 19,
        script: || vec![(1_000 * MS, change_map("double", "n1"))],
        until: 7_500 * MS,
        point: Aim::Reach("nowhere"),
        opens: 990 * MS,
    },
    Scene {
        id: "lost-key-bug",
        title: "Deleted before it arrived",
        about: "n6 joins. Nodes delete each key as soon as they have sent it, without waiting for an \
            acknowledgement. A lost message now means a lost key.",
        settings: &[QUIET, param::hand_over.off(), param::loss.percent(30)],
        seed: 1,
        script: joins,
        until: 7_000 * MS,
        point: Aim::Reach("nowhere"),
        opens: 45 * MS,
    },
    Scene {
        id: "rack-fails",
        title: "A whole rack fails",
        about: "Every key has two replicas, and CRUSH puts them in different racks. Rack A loses power, so \
            half of the nodes crash, but every key is still available. c1 gets no reply from rack A and \
            reads k1 from rack B.",
        settings: &[
            QUIET,
            param::way.is(Scheme::Crush),
            param::nodes.is(6),
            param::outside.is(0),
            param::clients.is(1),
            param::replicas.is(2),
        ],
        seed: 1,
        script: rack_a_fails,
        until: 600 * MS,
        point: Aim::Reach("read"),
        opens: 40 * MS,
    },
    Scene {
        id: "same-rack",
        title: "Both replicas in one rack",
        about: "Here, the two replicas of a key only have to be on different nodes. Rack A loses power, and \
            8 keys had both replicas there. c1 asks for k1 again and again, and gets no reply.",
        settings: &[
            QUIET,
            param::way.is(Scheme::Crush),
            param::nodes.is(6),
            param::outside.is(0),
            param::clients.is(1),
            param::replicas.is(2),
            param::domain.is(FailureDomain::Node),
        ],
        seed: 1,
        script: rack_a_fails,
        until: 700 * MS,
        point: Aim::Reach("keys unavailable"),
        opens: 40 * MS,
    },
];
