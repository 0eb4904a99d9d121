//! One-click scenarios.

use crate::detectors::{Method, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, heal, kill, restart};
use netsplit_sim::{DelayDistribution, DelayRule, Input, MS, Micros, NodeId, Setting};

pub(super) const N1: NodeId = NodeId(0);
pub(super) const N3: NodeId = NodeId(2);

/// Returns an input that delays messages to `to` by `time`. An empty `from` matches all senders.
fn slow(from: &[NodeId], to: NodeId, time: Micros) -> Input {
    delays(from, &[to], time, time)
}

/// Returns an input that gives n3's messages a random delay of up to `max`.
fn jitter(max: Micros) -> Input {
    delays(&[N3], &[], 10 * MS, max)
}

fn delays(from: &[NodeId], to: &[NodeId], min: Micros, max: Micros) -> Input {
    let from = from.iter().copied().collect();
    let to = to.iter().copied().collect();
    Input::Rule(DelayRule { from, to, kind: None, delay: DelayDistribution::Uniform { min, max } })
}

const ACCRUAL: Setting = param::method.is(Method::Accrual);
const SWIM: Setting = param::method.is(Method::Swim);
/// Playback speed depends on the typical message delay. With these delays, a run plays in real time.
const REAL_TIME: [Setting; 2] = [param::delay_min.ms(50), param::delay_max.ms(200)];
/// By this time, φ accrual's sampling windows are full.
const WINDOWS_FULL: Micros = 17_000 * MS;

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "dies",
        title: "Silence",
        about: "n3 crashes. After 1.2 s without a heartbeat, the others suspect it. Silence is all there is \
            to notice.",
        settings: &[],
        seed: 1,
        script: || vec![(500 * MS, kill(N3))],
        until: 2_500 * MS,
        point: Aim::Reach("all know"),
        opens: 490 * MS,
    },
    Scene {
        id: "slow-link",
        title: "Only one link is slow",
        about: "n3 is up, but its messages to n1 now take 1.7 s. n1 suspects n3; the others don't. Once the \
            late heartbeats arrive, n1 trusts n3 again.",
        settings: &[],
        seed: 1,
        script: || vec![(500 * MS, slow(&[N3], N1, 1_700 * MS))],
        until: 3_500 * MS,
        point: Aim::Reach("wrongly suspected"),
        opens: 900 * MS,
    },
    Scene {
        id: "uneven",
        title: "Irregular heartbeats",
        about: "n3's heartbeats take anything from 10 ms to 1.6 s to arrive, so a timeout of 1.2 s is \
            sometimes too short. The others suspect n3, then trust it again when its next heartbeat arrives.",
        settings: &REAL_TIME,
        seed: 1,
        script: || vec![(0, jitter(1_600 * MS))],
        until: WINDOWS_FULL + 10_000 * MS,
        point: Aim::Reach("wrongly suspected"),
        opens: WINDOWS_FULL,
    },
    Scene {
        id: "learns",
        title: "φ accrual learns the rhythm",
        about: "n3's heartbeats take up to 1.6 s to arrive. φ accrual has adapted to this, so the others no \
            longer suspect n3 by mistake. The price is that they take longer to notice when n3 really \
            crashes.",
        settings: &[ACCRUAL, REAL_TIME[0], REAL_TIME[1]],
        seed: 1,
        script: || vec![(0, jitter(1_600 * MS)), (WINDOWS_FULL + 1_500 * MS, kill(N3))],
        until: WINDOWS_FULL + 6_500 * MS,
        point: Aim::Reach("suspected"),
        opens: WINDOWS_FULL,
    },
    Scene {
        id: "rises",
        title: "Suspicion grows in the silence",
        about: "n3 crashes, and its heartbeats stop. The longer the silence lasts, the higher the \
            suspicion level, φ, rises. At φ = 8, the others suspect n3.",
        settings: &[ACCRUAL, param::members.is(3), param::delay_min.ms(60), param::delay_max.ms(90)],
        seed: 1,
        script: || vec![(0, jitter(800 * MS)), (WINDOWS_FULL + 300 * MS, kill(N3))],
        until: WINDOWS_FULL + 5_000 * MS,
        point: Aim::Reach("suspected"),
        opens: WINDOWS_FULL,
    },
    Scene {
        id: "thresholds",
        title: "One φ, three thresholds",
        about: "n3 crashes, so n1's suspicion level, φ, rises. At φ = 2, n1's load balancer avoids n3. At φ \
            = 5, its job scheduler gives up on n3. At φ = 8, n1 suspects that n3 has crashed. Then n3 \
            restarts.",
        settings: &[ACCRUAL, param::delay_min.ms(20), param::delay_max.ms(90)],
        seed: 1,
        script: || {
            vec![
                (0, jitter(600 * MS)),
                (WINDOWS_FULL + 600 * MS, kill(N3)),
                (WINDOWS_FULL + 3_500 * MS, restart(N3)),
            ]
        },
        until: WINDOWS_FULL + 5_000 * MS,
        point: Aim::Reach("suspected"),
        opens: WINDOWS_FULL,
    },
    Scene {
        id: "swim",
        title: "SWIM: one ping per period",
        about: "In each period, every member pings one other member. n3 has crashed and sends no ack, so it \
            is first suspected, then declared dead.",
        settings: &[SWIM],
        seed: 1,
        script: || vec![(500 * MS, kill(N3))],
        until: 4_000 * MS,
        point: Aim::Reach("unanswered"),
        opens: 450 * MS,
    },
    Scene {
        id: "others-ask",
        title: "An indirect probe gets through",
        about: "The link between n1 and n3 is cut, so n1 gets no ack from n3. n1 asks other members to ping \
            n3 on its behalf. They pass n3's ack back, so n1 doesn't suspect n3.",
        settings: &[SWIM],
        seed: 1,
        script: || vec![(40 * MS, cut(&[&[N1], &[N3]]))],
        until: 2_000 * MS,
        point: Aim::Reach("heard through another"),
        opens: 180 * MS,
    },
    Scene {
        id: "contradicts",
        title: "I'm not dead",
        about: "n3 was cut off, so the others suspect it. When the network partition heals, n3 hears of the \
            suspicion and refutes it with a higher incarnation number.",
        settings: &[SWIM],
        seed: 1,
        script: || {
            let others: Vec<NodeId> = [0, 1, 3, 4].map(NodeId).into();
            vec![(300 * MS, cut(&[&[N3], &others])), (1_700 * MS, heal())]
        },
        until: 4_000 * MS,
        point: Aim::Reach("contradicts"),
        opens: 1_400 * MS,
    },
    Scene {
        id: "slow-member",
        title: "A slow member blames others",
        about: "Every message to n3 takes 700 ms. The acks for its pings arrive too late, so n3 suspects \
            members that are still running.",
        settings: &[SWIM],
        seed: 1,
        script: || vec![(40 * MS, slow(&[], N3, 700 * MS))],
        until: 4_000 * MS,
        point: Aim::Reach("wrongly suspected"),
        opens: 300 * MS,
    },
    Scene {
        id: "lifeguard",
        title: "Maybe I'm the slow one",
        about: "The acks for n3's pings arrive late. With Lifeguard, n3 takes this as a sign that it might \
            be the slow one, so it waits longer before it suspects others.",
        settings: &[SWIM, param::lifeguard.on()],
        seed: 1,
        script: || vec![(40 * MS, slow(&[], N3, 700 * MS))],
        until: 4_000 * MS,
        point: Aim::Reach("doubts itself"),
        opens: 300 * MS,
    },
    Scene {
        id: "for-ever-bug",
        title: "Suspected for ever",
        about: "n3 was cut off for 1.6 s, so the others suspected it. Its heartbeats are now arriving again, \
            but in this scenario, a suspected member is never trusted again.",
        settings: &[param::trust.off()],
        seed: 1,
        script: || {
            let others: Vec<NodeId> = [0, 1, 3, 4].map(NodeId).into();
            vec![(300 * MS, cut(&[&[N3], &others])), (1_900 * MS, heal())]
        },
        until: 14_200 * MS,
        point: Aim::Violate("Eventual Accuracy"),
        opens: 13_500 * MS,
    },
    Scene {
        id: "no-answer-bug",
        title: "Declared dead for ever",
        about: "The others declared n3 dead during a network partition. The partition has healed, but \
            refutation is switched off. n3 can't announce that it's alive, so they never trust it again.",
        settings: &[SWIM, param::refute.off()],
        seed: 1,
        script: || {
            let others: Vec<NodeId> = [0, 1, 3, 4].map(NodeId).into();
            vec![(300 * MS, cut(&[&[N3], &others])), (3_500 * MS, heal())]
        },
        until: 15_800 * MS,
        point: Aim::Violate("Eventual Accuracy"),
        opens: 15_100 * MS,
    },
    Scene {
        id: "returns",
        title: "Suspected, then trusted again",
        about: "n3 crashes, and the suspicion level, φ, rises until the others suspect it. Then n3 restarts, \
            and a single heartbeat ends the suspicion.",
        settings: &[ACCRUAL, param::members.is(3), param::delay_min.ms(60), param::delay_max.ms(90)],
        seed: 1,
        script: || {
            vec![
                (0, jitter(600 * MS)),
                (WINDOWS_FULL + 300 * MS, kill(N3)),
                (WINDOWS_FULL + 3_500 * MS, restart(N3)),
            ]
        },
        until: WINDOWS_FULL + 5_000 * MS,
        point: Aim::Reach("suspected"),
        opens: WINDOWS_FULL,
    },
];
