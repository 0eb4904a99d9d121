use crate::swarm::{CORRUPT_DATA, SEED, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{byzantine, cut, heal, kill, run_command};
use netsplit_sim::{Input, MS, NodeId, Setting};

pub(super) const P1: NodeId = NodeId(1);

pub(super) const EVEN: [Setting; 2] = [param::delay_min.ms(10), param::delay_max.ms(10)];

fn corrupt(peer: NodeId) -> Input {
    byzantine(peer, &CORRUPT_DATA, &[CORRUPT_DATA])
}

/// The lab's scenes, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "small-swarm",
        title: "A seed and three peers",
        about: "The file is cut into six pieces. The seed sends each peer different ones, and the peers get the \
            rest from each other.",
        settings: &[
            param::delay_min.ms(140),
            param::delay_max.ms(140),
            param::peers.is(3),
            param::slots.is(3),
            param::pieces.is(6),
            param::upload.ms(150),
        ],
        seed: 1,
        script: Vec::new,
        until: 2_000 * MS,
        point: Aim::Reach("peer uploads"),
        opens: 1_000 * MS,
    },
    Scene {
        id: "pieces-travel",
        title: "Downloaders upload, too",
        about: "The seed has all eight pieces of the file, and sends different ones to different peers. As soon \
            as a peer has a piece, it can pass that piece on.",
        settings: &[
            param::delay_min.ms(100),
            param::delay_max.ms(140),
            param::peers.is(4),
            param::pieces.is(8),
            param::upload.ms(40),
        ],
        seed: 1,
        script: Vec::new,
        until: 4_000 * MS,
        point: Aim::Reach("peer uploads"),
        opens: 600 * MS,
    },
    Scene {
        id: "spreads",
        title: "A file spreads",
        about: "At first, only the seed has the file, cut into nine pieces. Watch the peers pass pieces on: \
            before long, they no longer need the seed.",
        settings: &EVEN,
        seed: 1,
        script: Vec::new,
        until: 6_000 * MS,
        point: Aim::Reach("piece"),
        opens: 0,
    },
    Scene {
        id: "seed-leaves",
        title: "The seed leaves, the file stays",
        about: "By the time the seed leaves, the peers have every piece between them, so they can complete \
            the file without it.",
        settings: &EVEN,
        seed: 1,
        script: || vec![(1_800 * MS, kill(SEED))],
        until: 7_000 * MS,
        point: Aim::Reach("has it all"),
        opens: 1_600 * MS,
    },
    Scene {
        id: "too-early",
        title: "The seed leaves early",
        about: "The seed leaves while it still has the only copy of a piece. No peer can complete the file \
            until the seed returns.",
        settings: &EVEN,
        seed: 1,
        script: || vec![(1_600 * MS, kill(SEED))],
        until: 4_000 * MS,
        point: Aim::Reach("piece gone"),
        opens: 1_450 * MS,
    },
    Scene {
        id: "one-server",
        title: "Only the seed uploads",
        about: "This is the client-server model: the seed sends every piece to each of the five peers.",
        settings: &[EVEN[0], EVEN[1], param::together.off()],
        seed: 1,
        script: Vec::new,
        until: 9_000 * MS,
        point: Aim::Reach("piece"),
        opens: 0,
    },
    Scene {
        id: "tit-for-tat",
        title: "Who uploads to whom",
        about: "Each card says which peers are unchoked, and a line is an upload. Each peer unchokes its best \
            recent uploader (tit-for-tat) and a random peer (optimistic unchoke). The Uploads panel shows \
            which is which.",
        settings: &[EVEN[0], EVEN[1], param::pieces.is(18)],
        seed: 1,
        script: Vec::new,
        until: 4_000 * MS,
        point: Aim::Reach("tit-for-tat"),
        opens: 1_700 * MS,
    },
    Scene {
        id: "free-rider",
        title: "A free rider gets the file, too",
        about: "Peer 5 never uploads, so no peer unchokes it in return. But it still gets pieces from \
            peers that have the whole file and through optimistic unchokes. Real swarms share this weakness. \
            In a swarm this small, Peer 5 even finishes first.",
        settings: &[EVEN[0], EVEN[1], param::riders.is(1)],
        seed: 3,
        script: Vec::new,
        until: 8_000 * MS,
        point: Aim::Reach("has it all"),
        opens: 2_000 * MS,
    },
    Scene {
        id: "rubbish",
        title: "Corrupt pieces",
        about: "Peer 1 is Byzantine and sends corrupt pieces. Their hashes don't match the torrent, so \
            the others discard them and stop requesting pieces from Peer 1.",
        settings: &EVEN,
        seed: 1,
        script: || vec![(50 * MS, corrupt(P1))],
        until: 6_000 * MS,
        point: Aim::Reach("thrown away"),
        opens: 600 * MS,
    },
    Scene {
        id: "own-file",
        title: "Share your own file",
        about: "The seed shares a new file. Its torrent contains the hash of every piece. You can share a \
            text of your own, too.",
        settings: &EVEN,
        seed: 1,
        script: || vec![(60 * MS, run_command(SEED, "share", &[("text", "Cogito, ergo sum.")]))],
        until: 6_000 * MS,
        point: Aim::Reach("another file"),
        opens: 50 * MS,
    },
    Scene {
        id: "unchecked-bug",
        title: "Hashes aren't checked",
        about: "Peer 1 is Byzantine. Without the hash check, the others keep its corrupt pieces and pass \
            them on.",
        settings: &[EVEN[0], EVEN[1], param::check.off()],
        seed: 1,
        script: || vec![(50 * MS, corrupt(P1))],
        until: 3_000 * MS,
        point: Aim::Violate("Every Piece Is Whole"),
        opens: 600 * MS,
    },
    Scene {
        id: "waits-for-ever-bug",
        title: "Stuck for ever",
        about: "A network partition lasts only 150 ms, but a requested piece is lost in it. Here, peers \
            don't repeat requests, so one of them waits for ever.",
        settings: &[EVEN[0], EVEN[1], param::again.off()],
        seed: 1,
        script: || {
            let others: Vec<NodeId> = [0, 3, 4, 5].map(NodeId).into();
            vec![(1_300 * MS, cut(&[&[P1, NodeId(2)], &others])), (1_450 * MS, heal())]
        },
        until: 61_800 * MS,
        point: Aim::Violate("Everybody Gets It"),
        opens: 61_300 * MS,
    },
];
