//! One-click scenarios.

use crate::paxos::param;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, heal, kill, lose, restart, run_command};
use netsplit_sim::{DelayDistribution, DelayRule, Input, MS, Micros, NodeId, NodeSet, Setting};

pub(super) const P1: NodeId = NodeId(0);
pub(super) const P2: NodeId = NodeId(1);
/// The first acceptor in a run with two proposers.
pub(super) const A1: NodeId = NodeId(2);
pub(super) const A2: NodeId = NodeId(3);
pub(super) const A3: NodeId = NodeId(4);
const L1: NodeId = NodeId(5);
const L2: NodeId = NodeId(6);

/// Settings that give every message a delay of exactly 20 ms, so that a script can rely on which messages are
/// in flight.
pub(super) const EVEN: [Setting; 2] = [param::delay_min.ms(20), param::delay_max.ms(20)];

/// Settings under which each of two proposers keeps interrupting the other between phase 1 and phase 2.
pub(super) const DUEL: &[Setting] = &[EVEN[0], EVEN[1], param::apart.ms(45), param::backoff.ms(0)];

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "debit",
        title: "Once chosen, always chosen",
        about: "p1 gets “debit 500” chosen. Later, p2 wants “credit 80”, but the acceptors report what they \
            have already accepted. So p2 adopts “debit 500” and proposes that instead.",
        settings: &[EVEN[0], EVEN[1]],
        seed: 1,
        script: Vec::new,
        until: 800 * MS,
        point: Aim::Reach("taken over"),
        opens: 85 * MS,
    },
    Scene {
        id: "halfway",
        title: "A proposer dies halfway",
        about: "p1 crashes, and its accept request reaches only a1. p2 can't tell whether p1's value has \
            been chosen, so it plays safe: it adopts that value and gets it chosen.",
        settings: &[EVEN[0], EVEN[1], param::apart.ms(250)],
        seed: 1,
        script: halfway,
        until: 500 * MS,
        point: Aim::Reach("taken over"),
        opens: 85 * MS,
    },
    Scene {
        id: "minority",
        title: "Only a majority can choose",
        about: "A network partition leaves p1 with one acceptor out of three. p1 can't get a majority, but \
            p2 can. When the partition heals, p1 hears which value was accepted and adopts it.",
        settings: &[EVEN[0], EVEN[1], param::apart.ms(150)],
        seed: 1,
        script: minority,
        until: 1_200 * MS,
        point: Aim::Reach("no majority"),
        opens: 0,
    },
    Scene {
        id: "missed",
        title: "A learner misses the choice",
        about: "l1 is down while “debit 500” is chosen, and the acceptors don't repeat themselves. After its \
            restart, l1 asks p1 for a new proposal. The same value is chosen again, and this time l1 learns \
            it.",
        settings: &[EVEN[0], EVEN[1], param::apart.ms(60_000), param::learner_timeout.ms(150)],
        seed: 1,
        script: || vec![(100 * MS, kill(L1)), (140 * MS, restart(L1))],
        until: 500 * MS,
        point: Aim::Reach("learner asks"),
        opens: 95 * MS,
    },
    Scene {
        id: "duel",
        title: "Two proposers in a livelock",
        about: "Each proposer's prepare requests arrive just before the other's accept requests, which the \
            acceptors then refuse. Safety holds, but liveness is lost: no value is ever chosen.",
        settings: DUEL,
        seed: 1,
        script: slow_accepts,
        until: 1_000 * MS,
        point: Aim::Reach("outbid"),
        opens: 0,
    },
    Scene {
        id: "one-gives-way",
        title: "One proposer gives way",
        about: "p2 stops proposing. p1 is now the distinguished proposer, with no rival to outbid it, and a \
            value is chosen.",
        settings: DUEL,
        seed: 1,
        script: one_gives_way,
        until: 1_000 * MS,
        point: Aim::Reach("chosen"),
        opens: 495 * MS,
    },
    Scene {
        id: "own-value-bug",
        title: "Bug: p2 insists on its own value",
        about: "p1's value has been chosen. p2 hears that this value has been accepted, but proposes its own \
            anyway, and a second value is chosen.",
        settings: &[EVEN[0], EVEN[1], param::adopt.off()],
        seed: 1,
        script: Vec::new,
        until: 800 * MS,
        point: Aim::Violate("Agreement"),
        opens: 105 * MS,
    },
    Scene {
        id: "forgotten-bug",
        title: "Bug: acceptors forget",
        about: "a1 and a2 restart and forget their promises and the value they had accepted. They have \
            nothing to report to p2, so p2 proposes its own value, and a second value is chosen.",
        settings: &[EVEN[0], EVEN[1], param::stable.off()],
        seed: 1,
        script: forgotten,
        until: 800 * MS,
        point: Aim::Violate("Agreement"),
        opens: 295 * MS,
    },
];

/// Drops two of the three accept requests that p1 sends at 90 ms, and crashes p1.
fn halfway() -> Vec<(Micros, Input)> {
    vec![(100 * MS, lose(P1, A2, 2)), (100 * MS, lose(P1, A3, 2)), (100 * MS, kill(P1))]
}

fn minority() -> Vec<(Micros, Input)> {
    vec![(0, cut(&[&[P1, A1, L1], &[P2, A2, A3, L2]])), (700 * MS, heal())]
}

/// Slows down accept requests, so that each proposer's prepare requests always overtake the other's accept
/// requests.
pub(super) fn slow_accepts() -> Vec<(Micros, Input)> {
    let slow = DelayDistribution::Uniform { min: 30 * MS, max: 30 * MS };
    let everybody = NodeSet::default;
    let rule = DelayRule { from: everybody(), to: everybody(), kind: Some("Accept".to_owned()), delay: slow };
    vec![(0, Input::Rule(rule))]
}

fn one_gives_way() -> Vec<(Micros, Input)> {
    let mut script = slow_accepts();
    script.push((500 * MS, run_command(P2, "give-way", &[])));
    script
}

fn forgotten() -> Vec<(Micros, Input)> {
    vec![(300 * MS, kill(A1)), (300 * MS, kill(A2)), (400 * MS, restart(A1)), (400 * MS, restart(A2))]
}
