use super::scenes::{ANN, G3, NO_FREEZE, NO_TABLE, QUIET, lost_reply, move_shard, read, write};
use netsplit_kit::lab::{Aim, Challenge};
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "stale-map",
        title: "Send a client to the wrong group",
        caption: "Clients cache the shard map, and the controller doesn't tell them when the map changes. \
            Make a group reject a request for a key that the group no longer owns.",
        settings: QUIET,
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("wrong group"),
        par: 2,
        solution: || vec![(20 * MS, move_shard("K", G3)), (30 * MS, read(ANN, "K"))],
    },
    Challenge {
        id: "lose-a-write",
        title: "Leave a write behind",
        caption: "In this run, the groups keep serving a shard while they copy it. Make a group accept a \
            write that the shard's new owner will never see. When does the write have to arrive?",
        settings: NO_FREEZE,
        seed: 1,
        script: Vec::new,
        aim: Aim::Reach("write left behind"),
        par: 2,
        solution: || vec![(20 * MS, move_shard("K", G3)), (30 * MS, write(ANN, "K", "5"))],
    },
    Challenge {
        id: "execute-twice",
        title: "Execute one request twice",
        caption: "In this run, the groups move a shard without its duplicate table. Make two groups execute \
            the same update. What would make a client send an update again?",
        settings: NO_TABLE,
        seed: 1,
        script: Vec::new,
        aim: Aim::Violate("No Update Executed Twice"),
        par: 3,
        solution: lost_reply,
    },
];
