//! One-click scenarios.

use crate::multi_paxos::param;
use crate::multi_paxos::parameters::Preset;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, delay, heal, kill, lose, restart, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const N1: NodeId = NodeId(0);
pub(super) const N2: NodeId = NodeId(1);
pub(super) const N3: NodeId = NodeId(2);
pub(super) const N4: NodeId = NodeId(3);
pub(super) const N5: NodeId = NodeId(4);
/// The first client in a cluster of five servers.
pub(super) const C1: NodeId = NodeId(5);
pub(super) const C2: NodeId = NodeId(6);

/// Settings that give every message a delay of exactly 20 ms.
pub(super) const EVEN: [Setting; 2] = [param::delay_min.ms(20), param::delay_max.ms(20)];

/// Timeouts so long that no server tries to become leader during a scene unless the script tells it to.
pub(super) const PATIENT: [Setting; 2] = [param::timeout_min.ms(4_000), param::timeout_max.ms(8_000)];

/// A setting that stops clients from sending requests on their own.
pub(super) const QUIET: Setting = param::rate.per_second(0);

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "hole",
        title: "A gap in the log",
        about: "Each slot is its own instance of Paxos. The accept requests for slot 3 get lost, but slots 4 \
            and 5 are chosen anyway. They can't be executed until n1 has tried again and filled the gap.",
        settings: &[
            QUIET,
            EVEN[0],
            EVEN[1],
            param::servers.is(3),
            param::clients.is(3),
            param::heartbeat.ms(150),
            param::timeout_min.ms(300),
            param::timeout_max.ms(450),
        ],
        seed: 1,
        script: hole,
        until: 480 * MS,
        point: Aim::Reach("out of order"),
        opens: 182 * MS,
    },
    Scene {
        id: "steady",
        title: "One round trip per command",
        about: "n1 first completes phase 1 for all slots. After that, each command only needs phase 2: one \
            round trip to a majority.",
        settings: &[QUIET, EVEN[0], EVEN[1], PATIENT[0], PATIENT[1]],
        seed: 1,
        script: steady,
        until: 1_000 * MS,
        point: Aim::Reach("committed"),
        opens: 0,
    },
    Scene {
        id: "leader-dies",
        title: "The leader crashes",
        about: "n1, the leader, crashes. Another server stops receiving heartbeats, so it runs phase 1 with \
            a higher number and becomes leader. Later, n1 returns as a follower.",
        settings: &[QUIET],
        seed: 1,
        script: leader_dies,
        until: 2_200 * MS,
        point: Aim::Reach("leader elected"),
        opens: 540 * MS,
    },
    Scene {
        id: "gaps",
        title: "Lamport's example: gaps in the log",
        about: "n1, the new leader, knows what was chosen for slots 1–134, 138 and 139. The promises tell it \
            which commands were accepted for 135 and 140, so it proposes those again. It fills 136 and 137 \
            with no-ops, so that later commands can be executed.",
        settings: &[
            QUIET,
            EVEN[0],
            EVEN[1],
            PATIENT[0],
            PATIENT[1],
            param::preset.is(Preset::WithGaps),
            param::window.is(10),
        ],
        seed: 1,
        script: gaps,
        until: 700 * MS,
        point: Aim::Reach("gap filled"),
        opens: 90 * MS,
    },
    Scene {
        id: "out-of-order",
        title: "Chosen out of order, executed in order",
        about: "n1's messages about slot 1 get lost, so x←2 in slot 2 is chosen first. But x←2 has to wait \
            its turn: servers don't execute it until x←1 has been chosen and executed.",
        settings: &[QUIET, param::servers.is(3), EVEN[0], EVEN[1], PATIENT[0], PATIENT[1]],
        seed: 1,
        script: out_of_order,
        until: 600 * MS,
        point: Aim::Reach("out of order"),
        opens: 100 * MS,
    },
    Scene {
        id: "out-of-order-bug",
        title: "Bug: executed early",
        about: "Servers execute each command as soon as they know it's chosen. n2 hears about slots 1 and 2 \
            in a different order from the others, so it ends up with a different value of x.",
        settings: &[
            QUIET,
            param::servers.is(3),
            EVEN[0],
            EVEN[1],
            PATIENT[0],
            PATIENT[1],
            param::in_order.off(),
        ],
        seed: 1,
        script: out_of_order_bug,
        until: 800 * MS,
        point: Aim::Violate("Same State"),
        opens: 150 * MS,
    },
    Scene {
        id: "figure-1",
        title: "Chosen without its predecessor",
        about: "n3 proposes x←1, then y←2, but only y←2 is ever chosen. Paxos allows that: it decides \
            each slot separately, and no client has seen x←1. But it would break a system whose primary bases \
            each change on earlier, uncommitted ones.",
        settings: &[
            QUIET,
            EVEN[0],
            EVEN[1],
            PATIENT[0],
            PATIENT[1],
            param::servers.is(3),
            param::clients.is(3),
        ],
        seed: 1,
        script: figure_1,
        until: 900 * MS,
        point: Aim::Reach("taken over"),
        opens: 405 * MS,
    },
    Scene {
        id: "members",
        title: "Two members are replaced",
        about: "n4 and n5 replace n2 and n3. The reconfiguration is itself a command in the log and takes \
            effect α slots later. n1 fills the slots in between with no-ops.",
        settings: &[
            QUIET,
            EVEN[0],
            EVEN[1],
            PATIENT[0],
            PATIENT[1],
            param::servers.is(3),
            param::spares.is(2),
        ],
        seed: 1,
        script: members,
        until: 900 * MS,
        point: Aim::Reach("members changed"),
        opens: 100 * MS,
    },
    Scene {
        id: "leader-in-minority",
        title: "Leader in the minority",
        about: "A network partition leaves n1 able to reach only n2. n1 still believes that it's the leader, \
            but can't get a command chosen. The majority elects a new leader. When the partition heals, n1 \
            steps down.",
        settings: &[QUIET, param::client_timeout.ms(1_300)],
        seed: 1,
        script: leader_in_minority,
        until: 2_400 * MS,
        point: Aim::Reach("world.cut"),
        opens: 480 * MS,
    },
    Scene {
        id: "one-link",
        title: "One failed link",
        about: "n1 and n2 can't reach each other, but n3 reaches both. Whichever of the two doesn't lead misses \
            the heartbeats and takes over with n3's promise. These duelling leaders replace each other for as \
            long as the link is down.",
        settings: &[QUIET, param::servers.is(3)],
        seed: 1,
        script: one_link,
        until: 2_000 * MS,
        point: Aim::Reach("leader steps down"),
        opens: 290 * MS,
    },
];

pub(super) fn write(client: NodeId, server: &str, value: &str) -> Input {
    run_command(client, "write", &[("to", server), ("key", "x"), ("value", value)])
}

pub(super) fn lead(server: NodeId) -> Input {
    run_command(server, "timeout-now", &[])
}

fn hole() -> Vec<(Micros, Input)> {
    let c1 = N4;
    let c2 = N5;
    let c3 = C1;
    vec![
        (10 * MS, lead(N1)),
        (60 * MS, write(c1, "n1", "1")),
        (62 * MS, write(c2, "n1", "2")),
        (146 * MS, write(c1, "n1", "3")),
        (156 * MS, write(c2, "n1", "4")),
        (172 * MS, lose(N1, N2, 6)),
        (172 * MS, lose(N1, N3, 6)),
        (240 * MS, write(c3, "n1", "5")),
    ]
}

fn steady() -> Vec<(Micros, Input)> {
    vec![
        (10 * MS, lead(N1)),
        (100 * MS, write(C1, "n1", "1")),
        (220 * MS, write(C2, "n1", "2")),
        (340 * MS, write(C1, "n1", "3")),
        (460 * MS, write(C2, "n1", "4")),
        (580 * MS, write(C1, "n1", "5")),
    ]
}

fn leader_dies() -> Vec<(Micros, Input)> {
    vec![
        (10 * MS, lead(N1)),
        (350 * MS, write(C1, "n1", "1")),
        (520 * MS, write(C1, "n1", "2")),
        (550 * MS, kill(N1)),
        (1_150 * MS, write(C2, "n4", "3")),
        (1_500 * MS, restart(N1)),
    ]
}

fn gaps() -> Vec<(Micros, Input)> {
    vec![(0, kill(N5)), (100 * MS, lead(N1)), (400 * MS, write(C1, "n1", "141"))]
}

/// Drops the accept requests for slot 1, so that only the leader has accepted that proposal until it is
/// resent.
fn out_of_order() -> Vec<(Micros, Input)> {
    let c1 = N4;
    let c2 = N5;
    let writes = [(10 * MS, lead(N1)), (110 * MS, write(c1, "n1", "1")), (115 * MS, write(c2, "n1", "2"))];
    let losses = [N2, N3].map(|server| (132 * MS, lose(N1, server, 3)));
    [writes.to_vec(), losses.to_vec()].concat()
}

/// Delays a message so that n2 learns slot 2 after slot 1, although slot 2 was chosen first.
fn out_of_order_bug() -> Vec<(Micros, Input)> {
    let late = vec![(176 * MS, delay(N1, N2, 6, 75 * MS))];
    [out_of_order(), late].concat()
}

/// n3 leads and proposes two commands that reach no other server. Then n2 leads and proposes one command.
/// Finally n1 leads, and hears of n2's command before it hears of n3's.
fn figure_1() -> Vec<(Micros, Input)> {
    let c1 = NodeId(3);
    let c2 = NodeId(4);
    let c3 = NodeId(5);
    let alone: &[NodeId] = &[N3, c1, c2];
    let ask = |client, server, key, value| {
        run_command(client, "write", &[("to", server), ("key", key), ("value", value)])
    };
    vec![
        (10 * MS, lead(N3)),
        (200 * MS, cut(&[alone, &[N1, N2, c3]])),
        (202 * MS, ask(c1, "n3", "x", "1")),
        (206 * MS, ask(c2, "n3", "y", "2")),
        (230 * MS, kill(c1)),
        (230 * MS, kill(c2)),
        (232 * MS, lead(N2)),
        (410 * MS, cut(&[&[N1], &[N2, c3]])),
        (412 * MS, ask(c3, "n2", "x", "9")),
        (440 * MS, heal()),
        (440 * MS, cut(&[alone, &[N1, N2, c3]])),
        (442 * MS, lead(N1)),
        (560 * MS, heal()),
    ]
}

fn members() -> Vec<(Micros, Input)> {
    vec![
        (10 * MS, lead(N1)),
        (100 * MS, write(C1, "n1", "1")),
        (200 * MS, run_command(N1, "reconfigure", &[("members", "n1,n4,n5")])),
        (500 * MS, write(C1, "n1", "2")),
    ]
}

fn leader_in_minority() -> Vec<(Micros, Input)> {
    vec![
        (10 * MS, lead(N1)),
        (350 * MS, write(C2, "n1", "1")),
        (500 * MS, cut(&[&[N1, N2, C2], &[N3, N4, N5, C1]])),
        (550 * MS, write(C2, "n1", "2")),
        (1_050 * MS, write(C1, "n3", "3")),
        (1_500 * MS, heal()),
    ]
}

fn one_link() -> Vec<(Micros, Input)> {
    let c1 = N4;
    vec![(10 * MS, lead(N1)), (150 * MS, write(c1, "n1", "1")), (300 * MS, cut(&[&[N1], &[N2]]))]
}
