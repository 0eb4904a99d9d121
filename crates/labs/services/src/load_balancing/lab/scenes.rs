use crate::load_balancing::{Algorithm, BALANCER, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, heal, kill, restart, run_command, set};
use netsplit_sim::{Input, MS, Micros, NodeId};

pub(super) const SHOP1: NodeId = NodeId(1);
pub(super) const SHOP2: NodeId = NodeId(2);

/// The ID of the first client when there are four servers.
const C1: NodeId = NodeId(5);

fn shop1_breaks() -> Vec<(Micros, Input)> {
    vec![(1_000 * MS, set(param::broken.on()))]
}

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "round-robin",
        title: "Round robin",
        about: "The servers get requests in turn, but some requests take longer than others. Watch a queue \
            form at one server while another has nothing to do.",
        settings: &[],
        seed: 2,
        script: Vec::new,
        until: 2_000 * MS,
        point: Aim::Reach("one waits, one rests"),
        opens: 100 * MS,
    },
    Scene {
        id: "slow-server",
        title: "One server is slower",
        about: "Round robin sends as many requests to Server 1 as to the others, although Server 1 takes four \
            times as long for each. Its queue keeps growing.",
        settings: &[param::slow.is(4), param::patience.ms(20_000)],
        seed: 1,
        script: || vec![(320 * MS, run_command(C1, "ask", &[]))],
        until: 3_000 * MS,
        point: Aim::Reach("long queue"),
        opens: 300 * MS,
    },
    Scene {
        id: "better-of-two",
        title: "Power of two choices",
        about: "For each request, the balancer compares two random servers and picks the one with fewer open \
            requests. Even at 90% load, the queues stay about equally long.",
        settings: &[param::choice.is(Algorithm::BestOfSome), param::load.percent(90)],
        seed: 1,
        script: Vec::new,
        until: 3_000 * MS,
        point: Aim::Reach("balancing.gives"),
        opens: 500 * MS,
    },
    Scene {
        id: "server-dies",
        title: "A server crashes",
        about: "When Server 2 crashes, its open requests go to other servers. Once Server 2 has restarted and \
            passed a health check, it gets requests again.",
        settings: &[param::choice.is(Algorithm::FewestOpen)],
        seed: 1,
        script: || vec![(1_000 * MS, kill(SHOP2)), (2_000 * MS, restart(SHOP2))],
        until: 3_000 * MS,
        point: Aim::Reach("given to others"),
        opens: 800 * MS,
    },
    Scene {
        id: "help-comes-late",
        title: "Autoscaling takes time",
        about: "The load jumps to 130%. The balancer starts two standby servers, one after the other, and \
            each takes 0.6 seconds to start. Until both are running, the queues keep growing.",
        settings: &[param::choice.is(Algorithm::FewestOpen), param::reserve.is(2), param::load.percent(60)],
        seed: 1,
        script: || vec![(500 * MS, set(param::load.percent(130)))],
        until: 4_000 * MS,
        point: Aim::Reach("reserve helps"),
        opens: 450 * MS,
    },
    Scene {
        id: "all-stay",
        title: "The panic threshold",
        about: "At 140% load, servers answer their health checks too late. Removing them would only overload \
            the rest. So if fewer than half of the servers are healthy (the panic threshold), the balancer \
            uses all of them.",
        settings: &[param::patience.ms(100), param::check.ms(50), param::load.percent(140)],
        seed: 1,
        script: Vec::new,
        until: 2_000 * MS,
        point: Aim::Reach("all stay"),
        opens: 200 * MS,
    },
    Scene {
        id: "none-left-bug",
        title: "Health checks make it worse",
        about: "At 140% load and without a panic threshold, each server that is removed leaves more requests \
            for the rest, until they fail their health checks too: a cascading failure.",
        settings: &[
            param::patience.ms(100),
            param::check.ms(50),
            param::load.percent(140),
            param::half.off(),
        ],
        seed: 1,
        script: Vec::new,
        until: 2_000 * MS,
        point: Aim::Violate("Half Stay In Use"),
        opens: 200 * MS,
    },
    Scene {
        id: "answered-twice-bug",
        title: "Two replies",
        about: "The connection to Server 1 breaks, so other servers get its requests. But Server 1 still finishes \
            the one it was working on, and the client gets a second reply.",
        settings: &[param::slow.is(8), param::check.ms(20), param::first.off()],
        seed: 1,
        script: || vec![(500 * MS, cut(&[&[SHOP1], &[BALANCER]])), (560 * MS, heal())],
        until: 1_500 * MS,
        point: Aim::Violate("Answered Once"),
        opens: 450 * MS,
    },
    Scene {
        id: "black-hole",
        title: "The black hole",
        about: "Server 1 starts to answer every request with an immediate error, but it still passes its health \
            checks. Its requests end so quickly that least connections sends it most of the traffic.",
        settings: &[
            param::choice.is(Algorithm::FewestOpen),
            param::workers.is(8),
            param::work.ms(400),
            param::long.is(20),
        ],
        seed: 7,
        script: shop1_breaks,
        until: 4_000 * MS,
        point: Aim::Reach("black hole"),
        opens: 900 * MS,
    },
    Scene {
        id: "outlier-detection",
        title: "Outlier detection",
        about: "Server 1 starts to fail fast, and its health checks don't show it. But the balancer also watches \
            the real replies: after five errors in a row, it ejects Server 1 for a while.",
        settings: &[
            param::choice.is(Algorithm::FewestOpen),
            param::workers.is(8),
            param::work.ms(400),
            param::long.is(20),
            param::eject.is(5),
        ],
        seed: 7,
        script: shop1_breaks,
        until: 4_000 * MS,
        point: Aim::Reach("outlier ejected"),
        opens: 900 * MS,
    },
];
