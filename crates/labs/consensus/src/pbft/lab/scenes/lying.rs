//! Scenes with Byzantine nodes. Four replicas can tolerate one liar, but not two.

use super::{C1, C2, QUIET, R0, R1, R2, R3, read, time_out, write};
use crate::pbft::byzantine::{self, BYZANTINE_FAULTS};
use crate::pbft::param;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{self, cut, heal};
use netsplit_sim::{ByzantineFault, Input, MS, Micros, NodeId, Setting};

/// A setting that makes replicas ask for retransmissions only rarely. Nothing is lost in these scenes, so the
/// requests would just clutter the stage.
const RARELY: Setting = param::resend.ms(400);

pub(super) const OUTVOTED: Scene = Scene {
    id: "three-against-one",
    title: "Three against one",
    about: "r3 is Byzantine and lies in every vote. The request still passes through all three phases, because \
        the three honest replicas are a quorum of 2f + 1.",
    settings: &[QUIET, param::clients.is(1), param::delay_min.ms(15), param::delay_max.ms(15)],
    seed: 1,
    script: other_digest,
    until: 250 * MS,
    point: Aim::Reach("client answered"),
    opens: 50 * MS,
};

pub(super) const SILENT: Scene = Scene {
    id: "silent-primary",
    title: "The primary goes silent",
    about: "r0 is Byzantine and stops sending messages, so c1 gets no reply to its second request. After a \
        timeout, c1 sends the request to all replicas. When the backups still see no progress, they start a \
        view change, and r1 becomes the primary.",
    settings: &[QUIET, param::client_timeout.ms(220), param::view_timeout.ms(100), RARELY],
    seed: 1,
    script: silent,
    until: 620 * MS,
    point: Aim::Reach("pbft.begins-view"),
    opens: 172 * MS,
};

pub(super) const TWO_FACED: Scene = Scene {
    id: "two-faced",
    title: "A two-faced primary",
    about: "r0 is Byzantine. It tells r1 and r3 about one request, then gives the same sequence number to a \
        second one. A backup accepts only one request for each number, so the two requests can't both be \
        prepared.",
    settings: &[QUIET],
    seed: 1,
    script: two_faced,
    until: 600 * MS,
    point: Aim::Reach("second request refused"),
    opens: 45 * MS,
};

pub(super) const OTHER_DIGEST: Scene = Scene {
    id: "other-digest",
    title: "A vote with a wrong digest",
    about: "r3 is Byzantine: its votes carry a digest that matches no request. The other three replicas form \
        a quorum without it.",
    settings: &[QUIET],
    seed: 1,
    script: other_digest,
    until: 250 * MS,
    point: Aim::Reach("client answered"),
    opens: 45 * MS,
};

pub(super) const PRICE: Scene = Scene {
    id: "price",
    title: "A Byzantine replica under load",
    about: "The clients keep sending requests. r3 is Byzantine and votes with wrong digests, so the other \
        replicas agree without it. Watch how many messages each request takes.",
    settings: &[param::rate.per_second(4)],
    seed: 1,
    script: || vec![(0, script::byzantine(R3, &byzantine::OTHER_DIGEST, BYZANTINE_FAULTS))],
    until: 3_000 * MS,
    point: Aim::Reach("client answered"),
    opens: 0,
};

pub(super) const FORGED_REPLY: Scene = Scene {
    id: "forged-reply",
    title: "A wrong result",
    about: "c2 reads x, which is 1, but r3 is Byzantine and replies that x is 0. c2 waits for f + 1 matching \
        replies, because at least one of them must come from an honest replica.",
    settings: &[QUIET],
    seed: 1,
    script: forged_reply,
    until: 350 * MS,
    point: Aim::Reach("lie outvoted"),
    opens: 140 * MS,
};

pub(super) const HIDES: Scene = Scene {
    id: "hidden-votes",
    title: "A new primary hides a request",
    about: "r3 is cut off while the others execute a request. After the view change, r1 is the new primary. \
        It's Byzantine and leaves that request out of its NEW-VIEW. The others check the NEW-VIEW against \
        the enclosed VIEW-CHANGEs, refuse it, and move on to the next view.",
    settings: &[QUIET],
    seed: 1,
    script: hides,
    until: 1_200 * MS,
    point: Aim::Reach("new view refused"),
    opens: 240 * MS,
};

pub(super) const SLOW: Scene = Scene {
    id: "slow-primary",
    title: "A slow primary",
    about: "r0 is Byzantine and orders each request just in time to avoid a view change. Every request now \
        takes about five times as long, yet no property is violated, and r0 stays the primary. Later \
        protocols, such as Prime and Aardvark, also replace a primary that is too slow.",
    settings: &[QUIET, RARELY],
    seed: 1,
    script: slow,
    until: 1_500 * MS,
    point: Aim::Reach("just in time"),
    opens: 45 * MS,
};

pub(super) const TWO_REQUESTS: Scene = Scene {
    id: "two-faced-client",
    title: "A two-faced client",
    about: "c1 is Byzantine and signs two writes with the same timestamp: one for r0, another for the \
        backups. Both get a sequence number, but every replica executes only the first and skips the second. \
        So the replicas still agree, and c2 reads the first value.",
    settings: &[QUIET, RARELY],
    seed: 1,
    script: two_requests,
    until: 350 * MS,
    point: Aim::Reach("request skipped"),
    opens: 45 * MS,
};

pub(super) const COLLUDING: Scene = Scene {
    id: "two-liars",
    title: "More than f faults",
    about: "PBFT tolerates only one Byzantine replica here (f = 1), but r0 and r3 collude. They confirm one \
        request to r1 and another to r2, so these two honest replicas execute different requests with the \
        same sequence number.",
    settings: &[QUIET, RARELY],
    seed: 1,
    script: colluding,
    until: 400 * MS,
    point: Aim::Violate("Safety"),
    opens: 45 * MS,
};

pub(super) const QUORUM_BUG: Scene = Scene {
    id: "small-quorums-bug",
    title: "Quorums that are too small",
    about: "r0 is Byzantine, and a quorum is only f + 1 replicas instead of 2f + 1. Two quorums no longer \
        have to share an honest replica, so honest replicas execute different requests with the same \
        number.",
    settings: &[QUIET, RARELY, param::quorums.off()],
    seed: 1,
    script: two_faced,
    until: 400 * MS,
    point: Aim::Violate("Safety"),
    opens: 45 * MS,
};

/// Returns an input that gives `node` the Byzantine fault `way`.
pub fn lie(node: NodeId, way: &ByzantineFault) -> Input {
    script::byzantine(node, way, BYZANTINE_FAULTS)
}

fn silent() -> Vec<(Micros, Input)> {
    vec![
        (50 * MS, write(C1, "r0", "1")),
        (150 * MS, lie(R0, &byzantine::SILENT)),
        (160 * MS, write(C1, "r0", "2")),
    ]
}

fn two_faced() -> Vec<(Micros, Input)> {
    vec![
        (0, lie(R0, &byzantine::TWO_FACED)),
        (50 * MS, write(C1, "r0", "1")),
        (65 * MS, write(C2, "r0", "2")),
    ]
}

fn other_digest() -> Vec<(Micros, Input)> {
    vec![(0, lie(R3, &byzantine::OTHER_DIGEST)), (50 * MS, write(C1, "r0", "1"))]
}

fn forged_reply() -> Vec<(Micros, Input)> {
    vec![
        (50 * MS, write(C1, "r0", "1")),
        (145 * MS, lie(R3, &byzantine::FORGED_REPLY)),
        (150 * MS, read(C2, "r0")),
    ]
}

fn hides() -> Vec<(Micros, Input)> {
    vec![
        (0, cut(&[&[R3], &[R0, R1, R2, C1, C2]])),
        (50 * MS, write(C1, "r0", "1")),
        (240 * MS, heal()),
        (245 * MS, lie(R1, &byzantine::HIDES)),
        (250 * MS, time_out(R2)),
        (250 * MS, time_out(R3)),
        (260 * MS, write(C2, "r1", "2")),
    ]
}

fn slow() -> Vec<(Micros, Input)> {
    vec![
        (0, lie(R0, &byzantine::SLOW)),
        (50 * MS, write(C1, "r0", "1")),
        (520 * MS, write(C1, "r0", "2")),
        (990 * MS, write(C1, "r0", "3")),
    ]
}

fn two_requests() -> Vec<(Micros, Input)> {
    vec![(0, lie(C1, &byzantine::TWO_REQUESTS)), (50 * MS, write(C1, "r0", "1")), (200 * MS, read(C2, "r0"))]
}

fn colluding() -> Vec<(Micros, Input)> {
    [vec![(0, lie(R3, &byzantine::TWO_FACED))], two_faced()].concat()
}
