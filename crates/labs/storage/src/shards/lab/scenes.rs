//! In all scenes, a message takes 30 ms unless the script delays it. Key K starts at Group 1.

use crate::shards::{CONTROLLER, group_name, param};
use netsplit_kit::lab::{Aim, Comparison, Scene, Settings};
use netsplit_kit::script::{delay, duplicate, kill, lose, restart, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const G1: NodeId = NodeId(1);
pub(super) const G3: NodeId = NodeId(3);
pub(super) const ANN: NodeId = NodeId(4);
const BEN: NodeId = NodeId(5);

const MIN: Setting = param::delay_min.ms(30);
const MAX: Setting = param::delay_max.ms(30);
const NO_REQUESTS: Setting = param::rate.per_second(0);

pub(super) const QUIET: Settings = &[MIN, MAX, NO_REQUESTS];
pub(super) const NO_FREEZE: Settings = &[MIN, MAX, NO_REQUESTS, param::freeze.off()];
pub(super) const NO_TABLE: Settings = &[MIN, MAX, NO_REQUESTS, param::table.off()];

/// The lab's scenes, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "two-clients",
        title: "One shard moves, the rest carry on",
        about: "Shard K–O moves to Group 3 and takes Ann's value with it. Meanwhile, Ben writes to another \
            shard and notices nothing.",
        settings: &[MIN, MAX, NO_REQUESTS, param::shards.is(5)],
        seed: 1,
        script: || {
            vec![
                (2 * MS, write(ANN, "K", "5")),
                (35 * MS, join(G3)),
                (70 * MS, write(BEN, "P", "2")),
                (130 * MS, read(ANN, "K")),
            ]
        },
        until: 325 * MS,
        point: Aim::Reach("shard installed"),
        opens: 0,
    },
    Scene {
        id: "group-joins",
        title: "A third group joins",
        about: "Group 3 joins and gets one of the five shards. Ann has just written key K, and her cached map \
            still points to the old owner. Will she find her value?",
        settings: &[MIN, MAX, param::rate.per_second(1), param::shards.is(5), param::clients.is(1)],
        seed: 1,
        script: || vec![(2 * MS, write(ANN, "K", "5")), (35 * MS, join(G3)), (130 * MS, read(ANN, "K"))],
        until: 325 * MS,
        point: Aim::Reach("shard installed"),
        opens: 0,
    },
    Scene {
        id: "ten-shards",
        title: "Ten shards, three moves",
        about: "Two groups have five shards each, and a third group joins. The most even split is four, \
            three and three shards, so only three shards have to move.",
        settings: &[MIN, MAX, NO_REQUESTS, param::shards.is(10)],
        seed: 1,
        script: || vec![(5 * MS, join(G3))],
        until: 140 * MS,
        point: Aim::Reach("shard installed"),
        opens: 0,
    },
    Scene {
        id: "hot-shard",
        title: "A hot shard splits",
        about: "All requests are for keys in shard I–M. The shard's owner asks the controller to split it. \
            The controller gives half of the shard to another group, so that the two groups share the load.",
        settings: &[MIN, MAX, NO_REQUESTS, param::shards.is(6), param::hot.is(4)],
        seed: 1,
        script: || {
            vec![
                (2 * MS, write(ANN, "J", "1")),
                (6 * MS, write(BEN, "L", "2")),
                (64 * MS, write(ANN, "I", "3")),
                (68 * MS, write(BEN, "M", "4")),
            ]
        },
        until: 230 * MS,
        point: Aim::Reach("shard split"),
        opens: 0,
    },
    Scene {
        id: "new-owner-crashes",
        title: "The new owner crashes",
        about: "Group 3 crashes while shard J–M is on its way there. No group serves that shard now, but Ben \
            can still use keys in other shards. Group 1 keeps its frozen copy and sends it again.",
        settings: QUIET,
        seed: 1,
        script: || {
            vec![
                (2 * MS, write(ANN, "K", "5")),
                (10 * MS, move_shard("K", G3)),
                (55 * MS, kill(G3)),
                (80 * MS, write(BEN, "B", "2")),
                (150 * MS, restart(G3)),
            ]
        },
        until: 290 * MS,
        point: Aim::Reach("shard installed"),
        opens: 20 * MS,
    },
    Scene {
        id: "copy-bug",
        title: "Bug: the shard is only copied",
        about: "Group 1 keeps serving shard J–M while the copy is in transit. The group acknowledges Ann's \
            write, but the copy doesn't include that write. When Ann reads the key, her write is gone.",
        settings: NO_FREEZE,
        seed: 1,
        script: || {
            vec![(2 * MS, move_shard("K", G3)), (15 * MS, write(ANN, "K", "5")), (200 * MS, read(ANN, "K"))]
        },
        until: 400 * MS,
        point: Aim::Reach("write left behind"),
        opens: 0,
    },
    Scene {
        id: "table-bug",
        title: "Bug: the duplicate table is left behind",
        about: "Ann appends the digit 7 to key K, but the reply is lost, and then the shard moves. The new \
            owner has never heard of her request, so it executes her retry, and the value becomes 77.",
        settings: NO_TABLE,
        seed: 1,
        script: lost_reply,
        until: 290 * MS,
        point: Aim::Violate("No Update Executed Twice"),
        opens: 140 * MS,
    },
    Scene {
        id: "old-copy-bug",
        title: "Bug: an old copy arrives late",
        about: "The network delivers shard J–M to its new owner, Group 3, twice. Between the two deliveries, \
            Ann writes to key K. Group 3 installs the second copy too, so Ann's next read is stale.",
        settings: &[MIN, MAX, NO_REQUESTS, param::check_number.off()],
        seed: 1,
        script: late_copy,
        until: 345 * MS,
        point: Aim::Violate("Linearizability"),
        opens: 210 * MS,
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "freeze",
        title: "Copy the shard, or freeze it first?",
        about: "Ann writes while the shard is moving. On the left, the old owner accepts the write, which is \
            then lost. On the right, the old owner rejects the write, and Ann resends it to the new owner.",
        scene: "copy-bug",
        with: None,
        right: &[param::freeze.on()],
    },
    Comparison {
        id: "table",
        title: "Does the duplicate table have to move?",
        about: "On both sides, Ann's retry reaches the new owner. On the left, the append is executed again, \
            and the value becomes 77. On the right, the new owner recognises the duplicate.",
        scene: "table-bug",
        with: None,
        right: &[param::table.on()],
    },
];

pub(super) fn join(group: NodeId) -> Input {
    run_command(CONTROLLER, "join", &[("group", &group_name(group))])
}

pub(super) fn move_shard(key: &str, to: NodeId) -> Input {
    run_command(CONTROLLER, "move", &[("key", key), ("group", &group_name(to))])
}

pub(super) fn write(client: NodeId, key: &str, value: &str) -> Input {
    run_command(client, "write", &[("key", key), ("value", value)])
}

pub(super) fn read(client: NodeId, key: &str) -> Input {
    run_command(client, "read", &[("key", key)])
}

pub(super) fn lost_reply() -> Vec<(Micros, Input)> {
    vec![
        (2 * MS, run_command(ANN, "append", &[("key", "K"), ("value", "7")])),
        (45 * MS, lose(G1, ANN, 1)),
        (50 * MS, move_shard("K", G3)),
    ]
}

fn late_copy() -> Vec<(Micros, Input)> {
    vec![
        (2 * MS, write(BEN, "K", "1")),
        (10 * MS, move_shard("K", G3)),
        (45 * MS, duplicate(G1, G3, 1)),
        (46 * MS, delay(G1, G3, 1, 195 * MS)),
        (70 * MS, write(ANN, "K", "2")),
        (270 * MS, read(ANN, "K")),
    ]
}
