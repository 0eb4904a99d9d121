//! One-click scenarios.

use crate::flp::param;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::kill;
use netsplit_sim::{Input, MS, MessageId, Micros, NodeId, Setting};

pub(super) const P1: NodeId = NodeId(0);
pub(super) const P2: NodeId = NodeId(1);
pub(super) const P3: NodeId = NodeId(2);

/// Settings that give every message a delay of exactly 20 ms.
pub(super) const EVEN: [Setting; 2] = [param::delay_min.ms(20), param::delay_max.ms(20)];

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "for-ever",
        title: "Undecided for ever",
        about: "The adversary holds back each message that would settle the outcome until it no longer \
            matters. Every message arrives and no process crashes, yet after each round the configuration is \
            still bivalent.",
        settings: &[],
        seed: 1,
        script: Vec::new,
        until: 1_000 * MS,
        point: Aim::Reach("still bivalent"),
        opens: 0,
    },
    Scene {
        id: "impossible",
        title: "Impossible, but usually quick",
        about: "Without an adversary, the processes soon decide. FLP says that a decision can't be \
            guaranteed, not that there will never be one.",
        settings: &[param::adversary.off()],
        seed: 1,
        script: Vec::new,
        until: 500 * MS,
        point: Aim::Reach("decided"),
        opens: 0,
    },
    Scene {
        id: "coin",
        title: "Saved by a coin",
        about: "An adversary delays messages, but a process that has received no proposal flips a coin for \
            its next value. Sooner or later, enough coins match, and all three processes decide.",
        settings: &[EVEN[0], EVEN[1], param::coin.on()],
        seed: 3,
        script: Vec::new,
        until: 1_500 * MS,
        point: Aim::Reach("decided"),
        opens: 0,
    },
    Scene {
        id: "dead-or-slow",
        title: "Crashed or just slow?",
        about: "p3 crashes right after sending its first messages. For all p1 and p2 know, it might just be \
            slow. They can't wait for ever, so they carry on without p3, one with 0 and the other with 1. \
            Neither sees a majority for either value.",
        settings: &EVEN,
        seed: 1,
        script: || vec![(MS, kill(P3))],
        until: 600 * MS,
        point: Aim::Reach("round for nothing"),
        opens: 0,
    },
    Scene {
        id: "by-hand",
        title: "You are the adversary",
        about: "Each message waits until you deliver it. The first four are delivered for you, then it's \
            your turn: keep both 0 and 1 possible for as long as you can. The table of possible outcomes \
            shows how you're doing.",
        settings: &[param::by_hand.on()],
        seed: 1,
        script: by_hand,
        until: 1_000 * MS,
        point: Aim::Reach("round for nothing"),
        opens: 0,
    },
    Scene {
        id: "five",
        title: "More processes don't help",
        about: "Five processes tolerate two crashes, and three of them start with 0. That's a majority, but \
            each process waits for only three reports, so the adversary can still keep both outcomes \
            possible.",
        settings: &[param::processes.is(5), param::faults.is(2)],
        seed: 1,
        script: Vec::new,
        until: 500 * MS,
        point: Aim::Reach("still bivalent"),
        opens: 0,
    },
    Scene {
        id: "univalent",
        title: "Settled from the start",
        about: "Four of five processes start with 0, and each process waits for four reports. Any four \
            contain a majority for 0, so the adversary is powerless. FLP only shows that some initial \
            configuration is bivalent, not that all are.",
        settings: &[param::processes.is(5), param::ones.is(1)],
        seed: 1,
        script: Vec::new,
        until: 200 * MS,
        point: Aim::Reach("decided"),
        opens: 0,
    },
    Scene {
        id: "too-early-bug",
        title: "Decided too early",
        about: "A process proposes a value once a majority has reported it. Here, a single proposal is \
            enough to decide: p2 decides 1, while the others flip coins, get 0 and decide 0.",
        settings: &[param::adversary.off(), param::certain.off(), param::coin.on()],
        seed: 5,
        script: Vec::new,
        until: 1_000 * MS,
        point: Aim::Violate("Agreement"),
        opens: 0,
    },
];

/// Delivers four messages by hand: the reports from p1 to p2, p2 to p1 and p1 to p3, then p1's phase 2
/// message to p2.
fn by_hand() -> Vec<(Micros, Input)> {
    let message = |from, to, nth| Input::Deliver(MessageId { from, to, nth, copy: 0 });
    let order = [(P1, P2, 1), (P2, P1, 1), (P1, P3, 1), (P1, P2, 2)];
    (1..).zip(order).map(|(turn, (from, to, nth))| (turn * 200 * MS, message(from, to, nth))).collect()
}
