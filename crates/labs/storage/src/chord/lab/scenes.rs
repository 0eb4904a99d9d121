use crate::chord::param;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, heal, kill, run_command, set};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

const fn n(number: u16) -> NodeId {
    NodeId(number - 1)
}

/// Turns off random lookups, leaving only the script's.
pub(super) const QUIET: Setting = param::rate.per_second(0);

pub(super) fn looks_up(node: NodeId, key: &str) -> Input {
    run_command(node, "look-up", &[("key", key)])
}

/// Cuts off half of the ring for three seconds.
fn split() -> Vec<(Micros, Input)> {
    let sides = [&[n(1), n(2), n(3), n(4)][..], &[n(5), n(6), n(7), n(8)]];
    vec![(500 * MS, cut(&sides)), (3_500 * MS, heal())]
}

/// The lab's scenes, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "paper",
        title: "The ring from the paper",
        about: "N8 looks up key 54. Its last finger before the key is N42, which refers it to N51. That node's \
            successor, N56, has the key. Add a node to see N26 join.",
        settings: &[QUIET, param::nodes.is(10), param::outside.is(1), param::paper_ring.on()],
        seed: 1,
        script: || vec![(50 * MS, looks_up(n(2), "drop"))],
        until: 400 * MS,
        point: Aim::Reach("found"),
        opens: 45 * MS,
    },
    Scene {
        id: "fingers",
        title: "Following the fingers",
        about: "n1 looks up “lamp”, which hashes to key 50. Its last finger before the key is n9, which refers \
            it to n2. The key lies between n2 and its successor, so it belongs to n8.",
        settings: &[QUIET, param::nodes.is(10)],
        seed: 1,
        script: || vec![(50 * MS, looks_up(n(1), "lamp"))],
        until: 900 * MS,
        point: Aim::Reach("found"),
        opens: 45 * MS,
    },
    Scene {
        id: "look-up",
        title: "A lookup in three hops",
        about: "n8 looks up the key “bird”. It asks the node in its tables that most closely precedes the \
            key. That node refers it to a closer one, and so on, until n6 replies that its successor, n5, \
            has the key.",
        settings: &[QUIET, param::nodes.is(12), param::successors.is(2)],
        seed: 1,
        script: || vec![(50 * MS, looks_up(n(8), "bird")), (400 * MS, set(param::rate.per_100_seconds(20)))],
        until: 400 * MS,
        point: Aim::Reach("found"),
        opens: 45 * MS,
    },
    Scene {
        id: "goes-round",
        title: "A lookup gets round a dead node",
        about: "n1 is looking up a key. n9 names n2 as the next hop, but n2 has crashed. After a timeout, n1 \
            goes back to n9 and asks for a different node.",
        settings: &[QUIET, param::nodes.is(10)],
        seed: 1,
        script: || vec![(45 * MS, kill(n(2))), (50 * MS, looks_up(n(1), "lamp"))],
        until: 900 * MS,
        point: Aim::Reach("went round"),
        opens: 40 * MS,
    },
    Scene {
        id: "joins",
        title: "A node joins",
        about: "n9 joins between n5 and n2. It looks up its successor, n2, and notifies it. The next time n5 \
            stabilizes, it hears about n9 from n2 and makes n9 its successor. Finger tables are updated \
            later.",
        settings: &[QUIET, param::outside.is(1)],
        seed: 1,
        script: || vec![(300 * MS, run_command(n(9), "join", &[]))],
        until: 2_000 * MS,
        point: Aim::Reach("new successor"),
        opens: 290 * MS,
    },
    Scene {
        id: "neighbour-fails",
        title: "A successor fails",
        about: "n2 crashes, and its predecessor, n5, notices that n2 no longer answers. The next node in \
            n5's successor list, n8, takes n2's place, and the ring is complete again.",
        settings: &[QUIET],
        seed: 1,
        script: || vec![(300 * MS, kill(n(2)))],
        until: 2_500 * MS,
        point: Aim::Reach("successor gone"),
        opens: 290 * MS,
    },
    Scene {
        id: "ring-split",
        title: "Two rings become one",
        about: "A network partition has split the nodes into two rings. Once it heals, each node looks up \
            its successor again, starting from a node that it used to know. Some find closer successors, and \
            the rings merge.",
        settings: &[QUIET],
        seed: 1,
        script: split,
        until: 8_000 * MS,
        point: Aim::Reach("new successor"),
        opens: 3_450 * MS,
    },
    Scene {
        id: "two-rings-bug",
        title: "Two rings for ever",
        about: "A network partition splits the ring in two. Here, nodes never try to reach lost contacts \
            again, so the two rings stay separate after the partition heals. Lookups can then end at the \
            wrong node.",
        settings: &[QUIET, param::merge.off()],
        seed: 1,
        script: split,
        until: 16_500 * MS,
        point: Aim::Reach("successor gone"),
        opens: 480 * MS,
    },
    Scene {
        id: "broken-ring-bug",
        title: "Zave's broken ring",
        about: "n6 joins between n1 and n5. Then n6 and n2 crash. n1 hears about n6 and, under Chord's \
            original rules, replaces n5 with n6 without checking it. Now n1's successor list holds only dead \
            nodes: n6 and n2.",
        settings: &[
            QUIET,
            param::nodes.is(5),
            param::outside.is(1),
            param::successors.is(2),
            param::verify.off(),
        ],
        seed: 1,
        script: || {
            vec![(50 * MS, run_command(n(6), "join", &[])), (220 * MS, kill(n(6))), (220 * MS, kill(n(2)))]
        },
        until: 1_500 * MS,
        point: Aim::Violate("One Live Successor"),
        opens: 45 * MS,
    },
    Scene {
        id: "dead-successor-bug",
        title: "Joining at a dead node",
        about: "n5 crashes just before n6 joins. n1 hasn't noticed yet and tells n6 that its successor is \
            n5. Under Chord's original rules, n6 doesn't check this, so it joins with a dead node as its \
            only successor.",
        settings: &[QUIET, param::nodes.is(5), param::outside.is(1), param::join_with_list.off()],
        seed: 1,
        script: || vec![(50 * MS, kill(n(5))), (60 * MS, run_command(n(6), "join", &[]))],
        until: 1_000 * MS,
        point: Aim::Violate("One Live Successor"),
        opens: 40 * MS,
    },
];
