//! In all scenes, processes only do what the script says, and every message takes 20 ms.

use super::commands::ITEM;
use crate::clocks::{ShownClock, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{kill, restart, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const A: NodeId = NodeId(0);
pub(super) const B: NodeId = NodeId(1);
pub(super) const C: NodeId = NodeId(2);

/// No random events.
pub(super) const QUIET: Setting = param::rate.per_second(0);
pub(super) const STEADY: [Setting; 2] = [param::delay_min.ms(20), param::delay_max.ms(20)];
pub(super) const BOTH: Setting = param::shown.is(ShownClock::Both);
const LAMPORT: Setting = param::shown.is(ShownClock::Lamport);
const HYBRID: Setting = param::shown.is(ShownClock::Hybrid);

/// The lab's scenes, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "who-knows-what",
        title: "Who knows what?",
        about: "A sends a message to B, then B sends one to C. Blue lines mark everything that happened before \
            the latest event. Why is A's second event concurrent with C's receipt of the message?",
        settings: &[QUIET, STEADY[0], STEADY[1]],
        seed: 1,
        script: who_knows_what,
        until: 2_500 * MS,
        point: Aim::Reach("ordered, yet concurrent"),
        opens: 0,
    },
    Scene {
        id: "worked-example",
        title: "Cause and effect",
        about: "A sends a message to B, then B sends one to C. C never hears from A directly, but C's vector \
            still counts A's event, because that event happened before C received B's message.",
        settings: &[QUIET, STEADY[0], STEADY[1]],
        seed: 1,
        script: worked_example,
        until: 120 * MS,
        point: Aim::Reach("clocks.receives"),
        opens: 0,
    },
    Scene {
        id: "concurrent",
        title: "Concurrent events",
        about: "A and B exchange no messages, so neither can affect the other: their events are concurrent. \
            Compare a vector from A with one from B. A's is larger in one entry, and B's is larger in \
            another.",
        settings: &[QUIET, STEADY[0], STEADY[1]],
        seed: 1,
        script: concurrent,
        until: 140 * MS,
        point: Aim::Reach("ordered, yet concurrent"),
        opens: 0,
    },
    Scene {
        id: "ordered-yet-concurrent",
        title: "Smaller timestamp, yet concurrent",
        about: "Event A1 has Lamport timestamp 1 and event B2 has 2, but A1 didn't happen before B2: no \
            message leads from A to B. The Lamport timestamps can't show that the two events are concurrent. \
            The vectors can.",
        settings: &[QUIET, STEADY[0], STEADY[1], BOTH],
        seed: 1,
        script: ordered_yet_concurrent,
        until: 160 * MS,
        point: Aim::Reach("ordered, yet concurrent"),
        opens: 0,
    },
    Scene {
        id: "total-order",
        title: "A total order of events",
        about: "Lamport's total order sorts events by timestamp and breaks ties by process. In the table, → \
            means that the previous event happened before this one, and ∥ means that they're concurrent, so \
            their order is arbitrary.",
        settings: &[QUIET, STEADY[0], STEADY[1], LAMPORT],
        seed: 1,
        script: total_order,
        until: 180 * MS,
        point: Aim::Reach("ordered, yet concurrent"),
        opens: 0,
    },
    Scene {
        id: "by-hand",
        title: "Deliver by hand",
        about: "A sends C two messages and B sends one, but none arrives until you deliver it. Before each \
            delivery, work out C's new vector. Does the order of delivery change the vector that C ends up \
            with?",
        settings: &[QUIET, param::by_hand.on()],
        seed: 1,
        script: by_hand,
        until: 100 * MS,
        point: Aim::Reach("clocks.sends"),
        opens: 0,
    },
    Scene {
        id: "cart",
        title: "Siblings in the cart",
        about: "A adds milk to its cart and sends the cart to B. Then A adds eggs while B adds bread. \
            Neither write happened before the other, so C keeps both versions as siblings. When a client \
            adds tea at C, the siblings are merged.",
        settings: &[QUIET, STEADY[0], STEADY[1]],
        seed: 1,
        script: cart,
        until: 280 * MS,
        point: Aim::Reach("siblings"),
        opens: 0,
    },
    Scene {
        id: "cart-comes-back",
        title: "The removed milk comes back",
        about: "A removes the milk while B adds bread to a cart that still contains milk. C keeps both \
            versions as siblings. The merge keeps every item from both, so the milk comes back. Amazon's \
            Dynamo has this anomaly too.",
        settings: &[QUIET, STEADY[0], STEADY[1]],
        seed: 1,
        script: cart_comes_back,
        until: 280 * MS,
        point: Aim::Reach("siblings"),
        opens: 0,
    },
    Scene {
        id: "last-write-wins-bug",
        title: "Last write wins: the eggs are lost",
        about: "Here, C keeps no siblings. When two versions are concurrent, only the one with the later \
            timestamp survives. That is B's version, with the bread, so the eggs that A added are lost.",
        settings: &[QUIET, STEADY[0], STEADY[1], param::siblings.off()],
        seed: 1,
        script: cart,
        until: 280 * MS,
        point: Aim::Violate("No Write Lost"),
        opens: 0,
    },
    Scene {
        id: "no-tick-bug",
        title: "A clock that doesn't tick",
        about: "Here, clocks don't tick, so two of B's events have the same timestamp although one happened \
            before the other.",
        settings: &[QUIET, STEADY[0], STEADY[1], BOTH, param::tick.off()],
        seed: 1,
        script: concurrent,
        until: 140 * MS,
        point: Aim::Violate("Clock Condition"),
        opens: 0,
    },
    Scene {
        id: "no-maximum-bug",
        title: "Received before it was sent",
        about: "A sends a message at Lamport time 3. B ignores the timestamp, so its own clock says that the \
            message arrived at time 1.",
        settings: &[QUIET, STEADY[0], STEADY[1], BOTH, param::take_max.off()],
        seed: 1,
        script: ahead,
        until: 140 * MS,
        point: Aim::Violate("Clock Condition"),
        opens: 0,
    },
    Scene {
        id: "no-merge-bug",
        title: "A cause that looks concurrent",
        about: "B ignores the vector that A's message carries, so the vectors say that sending and receiving \
            the message were concurrent.",
        settings: &[QUIET, STEADY[0], STEADY[1], BOTH, param::merge.off()],
        seed: 1,
        script: ahead,
        until: 140 * MS,
        point: Aim::Violate("Strong Clock Condition"),
        opens: 0,
    },
    Scene {
        id: "forgets-bug",
        title: "A crash sets the clock back",
        about: "After a restart, A's clocks begin at 0 again, so a new event gets a smaller timestamp than \
            an earlier one.",
        settings: &[QUIET, STEADY[0], STEADY[1], BOTH, param::persist.off()],
        seed: 1,
        script: forgets,
        until: 200 * MS,
        point: Aim::Violate("Clock Condition"),
        opens: 0,
    },
    Scene {
        id: "hybrid",
        title: "Hybrid logical clocks",
        about: "A's physical clock is 100 ms ahead. B and C adopt A's time and use a counter to order later \
            events, so causes still come before effects. Once their own clocks catch up, the counters return \
            to 0.",
        settings: &[QUIET, STEADY[0], STEADY[1], HYBRID],
        seed: 1,
        script: clock_ahead,
        until: 180 * MS,
        point: Aim::Reach("ahead of physical time"),
        opens: 0,
    },
    Scene {
        id: "physical-time-bug",
        title: "Physical time isn't enough",
        about: "A's physical clock is 100 ms ahead, and here timestamps come from physical clocks alone. \
            According to the timestamps, A sent its message at 120 ms, and B received it at 40 ms.",
        settings: &[QUIET, STEADY[0], STEADY[1], HYBRID, param::hybrid_max.off()],
        seed: 1,
        script: clock_ahead,
        until: 180 * MS,
        point: Aim::Violate("Hybrid Clock Condition"),
        opens: 0,
    },
];

fn send(from: NodeId, to: &str) -> Input {
    run_command(from, "send", &[("to", to)])
}

pub(super) fn local(process: NodeId) -> Input {
    run_command(process, "local", &[])
}

pub(super) fn add(process: NodeId, item: &str) -> Input {
    run_command(process, "add", &[(ITEM.name, item)])
}

fn remove(process: NodeId, item: &str) -> Input {
    run_command(process, "remove", &[(ITEM.name, item)])
}

fn who_knows_what() -> Vec<(Micros, Input)> {
    vec![
        (10 * MS, send(A, "B")),
        (200 * MS, local(C)),
        (400 * MS, send(B, "C")),
        (410 * MS, local(A)),
        (2_000 * MS, send(C, "B")),
        (2_400 * MS, send(B, "A")),
    ]
}

fn worked_example() -> Vec<(Micros, Input)> {
    vec![(20 * MS, send(A, "B")), (60 * MS, send(B, "C"))]
}

fn concurrent() -> Vec<(Micros, Input)> {
    vec![(20 * MS, local(A)), (40 * MS, local(B)), (70 * MS, local(B)), (90 * MS, local(A))]
}

fn ordered_yet_concurrent() -> Vec<(Micros, Input)> {
    vec![(20 * MS, local(A)), (40 * MS, local(B)), (70 * MS, local(B)), (100 * MS, send(B, "C"))]
}

fn total_order() -> Vec<(Micros, Input)> {
    vec![
        (20 * MS, send(A, "B")),
        (25 * MS, local(C)),
        (60 * MS, send(B, "C")),
        (65 * MS, local(A)),
        (95 * MS, send(C, "A")),
        (100 * MS, local(B)),
        (135 * MS, local(A)),
    ]
}

fn by_hand() -> Vec<(Micros, Input)> {
    vec![(20 * MS, send(A, "C")), (50 * MS, send(A, "C")), (80 * MS, send(B, "C"))]
}

fn milk() -> Vec<(Micros, Input)> {
    vec![(20 * MS, add(A, "milk")), (40 * MS, send(A, "B"))]
}

/// A and B send their carts to C, where tea is added.
fn at_c() -> Vec<(Micros, Input)> {
    vec![(140 * MS, send(A, "C")), (170 * MS, send(B, "C")), (230 * MS, add(C, "tea"))]
}

fn cart() -> Vec<(Micros, Input)> {
    [milk(), vec![(90 * MS, add(A, "eggs")), (110 * MS, add(B, "bread"))], at_c()].concat()
}

fn cart_comes_back() -> Vec<(Micros, Input)> {
    [milk(), vec![(90 * MS, remove(A, "milk")), (110 * MS, add(B, "bread"))], at_c()].concat()
}

fn ahead() -> Vec<(Micros, Input)> {
    vec![(20 * MS, local(A)), (40 * MS, local(A)), (60 * MS, send(A, "B"))]
}

fn forgets() -> Vec<(Micros, Input)> {
    vec![
        (20 * MS, local(A)),
        (40 * MS, send(A, "B")),
        (90 * MS, kill(A)),
        (120 * MS, restart(A)),
        (150 * MS, local(A)),
    ]
}

fn clock_ahead() -> Vec<(Micros, Input)> {
    vec![
        (0, Input::Skew { node: A, offset: 100_000, drift: 0 }),
        (20 * MS, send(A, "B")),
        (60 * MS, send(B, "C")),
        (140 * MS, local(B)),
        (160 * MS, local(C)),
    ]
}
