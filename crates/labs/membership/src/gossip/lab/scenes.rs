//! One-click scenarios. They are small, so that the user can follow every contact.
//!
//! The scenes `push`, `pull` and `push-pull` differ only in their mode.

use crate::gossip::parameters::{Feedback, Loss, Mode, Spread};
use crate::gossip::{FIRST, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, heal, kill, restart, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const N4: NodeId = NodeId(3);
pub(super) const N8: NodeId = NodeId(7);
const N11: NodeId = NodeId(10);

/// Sixteen nodes that run push anti-entropy.
const PUSH: [Setting; 3] =
    [param::nodes.is(16), param::spread.is(Spread::AntiEntropy), param::mode.is(Mode::Push)];

/// Twenty nodes that push a rumour and lose interest after one unnecessary contact.
pub(super) const RUMOUR: [Setting; 3] = [param::nodes.is(20), param::mode.is(Mode::Push), param::k.is(1)];

/// Ten nodes that run push-pull anti-entropy.
const TEN: [Setting; 3] =
    [param::nodes.is(10), param::spread.is(Spread::AntiEntropy), param::mode.is(Mode::PushPull)];

/// Ten nodes that run push-pull anti-entropy and discard death certificates after seven cycles.
pub(super) const SHORT_RETENTION: [Setting; 4] = [TEN[0], TEN[1], TEN[2], param::retention.ms(700)];

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "spreads",
        title: "A rumour spreads",
        about: "n1 has news. In each cycle, every infective node tells a random partner. A node loses \
            interest, and counts as removed, after two calls in a row to nodes that already knew.",
        settings: &[param::nodes.is(12), param::mode.is(Mode::Push), param::k.is(2)],
        seed: 1,
        script: Vec::new,
        until: 2_000 * MS,
        point: Aim::Reach("gossip.hears"),
        opens: 390 * MS,
    },
    Scene {
        id: "push",
        title: "Push: slow at the end",
        about: "In each cycle, every node that has the update pushes it to a random partner. The update \
            spreads quickly at first, but the last few nodes have to wait until another node happens to pick \
            them.",
        settings: &PUSH,
        seed: 7,
        script: Vec::new,
        until: 1_600 * MS,
        point: Aim::Reach("everybody knows"),
        opens: 760 * MS,
    },
    Scene {
        id: "pull",
        title: "Pull: slow to start",
        about: "In each cycle, every node asks a random partner for updates. At first, only n1 has the \
            update, and few nodes happen to ask n1. Once most nodes have it, the rest get it quickly.",
        settings: &[PUSH[0], PUSH[1], param::mode.is(Mode::Pull)],
        seed: 7,
        script: Vec::new,
        until: 1_600 * MS,
        point: Aim::Reach("everybody knows"),
        opens: 440 * MS,
    },
    Scene {
        id: "push-pull",
        title: "Push-pull: fast throughout",
        about: "Updates travel both ways: push spreads them quickly at first, and pull soon reaches the last \
            nodes.",
        settings: &[PUSH[0], PUSH[1], param::mode.is(Mode::PushPull)],
        seed: 7,
        script: Vec::new,
        until: 1_600 * MS,
        point: Aim::Reach("everybody knows"),
        opens: 310 * MS,
    },
    Scene {
        id: "residue",
        title: "A rumour misses some nodes",
        about: "With k = 1, a node loses interest as soon as it contacts a node that already knows the \
            rumour. So the rumour dies out before it has reached every node. The nodes that it misses are \
            called the residue.",
        settings: &RUMOUR,
        seed: 9,
        script: Vec::new,
        until: 2_500 * MS,
        point: Aim::Reach("rumour died out"),
        opens: 590 * MS,
    },
    Scene {
        id: "mended",
        title: "Anti-entropy reaches the rest",
        about: "The rumour dies out before it has reached every node. But every ten cycles, the nodes also \
            compare their databases (anti-entropy), so the remaining nodes get the update after all.",
        settings: &[RUMOUR[0], RUMOUR[1], RUMOUR[2], param::spread.is(Spread::Both)],
        seed: 9,
        script: Vec::new,
        until: 4_500 * MS,
        point: Aim::Reach("everybody knows"),
        opens: 1_390 * MS,
    },
    Scene {
        id: "blind-coin",
        title: "Blind, with a coin",
        about: "Here, nodes get no feedback. Each time a node passes the rumour on, it tosses a coin to \
            decide whether to stop. So it might stop even though its partner hadn't heard the rumour before.",
        settings: &[
            RUMOUR[0],
            RUMOUR[1],
            param::k.is(2),
            param::feedback.is(Feedback::Blind),
            param::counter.is(Loss::Coin),
        ],
        seed: 3,
        script: Vec::new,
        until: 2_500 * MS,
        point: Aim::Reach("rumour died out"),
        opens: 990 * MS,
    },
    Scene {
        id: "split",
        title: "Two halves, two updates",
        about: "A network partition splits the nodes in two. n1 makes an update on one side, and later n11 \
            makes one on the other. When the partition heals, n11's update wins everywhere, because it's \
            newer.",
        settings: &SPLIT,
        seed: 5,
        script: split,
        until: 3_200 * MS,
        point: Aim::Reach("everybody knows"),
        opens: 2_000 * MS,
    },
    Scene {
        id: "dead",
        title: "No single point of failure",
        about: "Six of the 20 nodes are down from the start, and n1 crashes soon after making its update, \
            but the update still spreads. n2 also crashes, and gets the update after it restarts.",
        settings: &[
            param::nodes.is(20),
            param::spread.is(Spread::AntiEntropy),
            param::mode.is(Mode::PushPull),
            param::dead.percent(30),
        ],
        seed: 1,
        script: crashes,
        until: 2_200 * MS,
        point: Aim::Reach("everybody knows"),
        opens: 735 * MS,
    },
    Scene {
        id: "deleted",
        title: "A death certificate spreads",
        about: "Every node has a copy of the item. Then n4 deletes it and stores a death certificate \
            instead. The certificate spreads like any other update and replaces the old copies.",
        settings: &TEN,
        seed: 1,
        script: deletion,
        until: 1_400 * MS,
        point: Aim::Reach("gossip.gets-certificate"),
        opens: 740 * MS,
    },
    Scene {
        id: "resurrected",
        title: "A deleted item comes back",
        about: "n8 is down when n4 deletes the item. After 700 ms, the nodes discard the death certificate. \
            Then n8 restarts with its old copy, and the others accept it as a new update.",
        settings: &SHORT_RETENTION,
        seed: 1,
        script: || [vec![(700 * MS, kill(N8))], deletion(), vec![(1_550 * MS, restart(N8))]].concat(),
        until: 2_100 * MS,
        point: Aim::Violate("No Resurrection"),
        opens: 1_300 * MS,
    },
    Scene {
        id: "erased-bug",
        title: "Erasing isn't deleting",
        about: "Here, there are no death certificates, so n4 just erases its copy. To its next partner, n4 \
            looks like a node that has missed the update, and anti-entropy restores the item.",
        settings: &[TEN[0], TEN[1], TEN[2], param::certificates.off()],
        seed: 1,
        script: deletion,
        until: 1_000 * MS,
        point: Aim::Violate("No Resurrection"),
        opens: 740 * MS,
    },
    Scene {
        id: "older-bug",
        title: "An older update wins",
        about: "Here, nodes accept any update that differs from their own, whatever its timestamp. When the \
            network partition heals, n1's older update replaces n11's newer one on some nodes.",
        settings: &[SPLIT[0], SPLIT[1], SPLIT[2], param::newest_wins.off()],
        seed: 5,
        script: split,
        until: 2_500 * MS,
        point: Aim::Violate("Newest Wins"),
        opens: 2_000 * MS,
    },
    Scene {
        id: "endless-bug",
        title: "A rumour without end",
        about: "Here, a node that has lost interest in the rumour starts spreading it again whenever it \
            hears it. So the nodes keep telling each other old news.",
        settings: &[RUMOUR[0], RUMOUR[1], RUMOUR[2], param::removed_is_final.off()],
        seed: 9,
        script: Vec::new,
        until: 1_500 * MS,
        point: Aim::Violate("Removed Is Final"),
        opens: 390 * MS,
    },
    Scene {
        id: "forgotten-bug",
        title: "The node that's never called",
        about: "Here, no node ever picks n16 as its partner. With push, a node gets an update only if \
            another node contacts it, so n16 never gets the update, however long you wait.",
        settings: &[PUSH[0], PUSH[1], PUSH[2], param::choose_all.off()],
        seed: 7,
        script: Vec::new,
        until: 30_100 * MS,
        point: Aim::Violate("Reaches Everybody"),
        opens: 29_700 * MS,
    },
];

/// Twenty nodes that run push-pull anti-entropy.
pub(super) const SPLIT: [Setting; 3] =
    [param::nodes.is(20), param::spread.is(Spread::AntiEntropy), param::mode.is(Mode::PushPull)];

/// A script that partitions the network, makes an update on each side, and then heals the partition.
fn split() -> Vec<(Micros, Input)> {
    let half = |first: u16| (first..first + 10).map(NodeId).collect::<Vec<_>>();
    vec![
        (50 * MS, cut(&[&half(0), &half(10)])),
        (1_040 * MS, run_command(N11, "tell", &[])),
        (2_040 * MS, heal()),
    ]
}

/// Once the item has reached every node, n4 deletes it.
fn deletion() -> Vec<(Micros, Input)> {
    vec![(750 * MS, run_command(N4, "delete", &[]))]
}

/// n1 crashes soon after passing its update on, and n2 is down for the whole epidemic.
fn crashes() -> Vec<(Micros, Input)> {
    let n2 = NodeId(1);
    vec![(150 * MS, kill(n2)), (450 * MS, kill(FIRST)), (1_250 * MS, restart(n2))]
}
