//! The scenarios: mostly the same requests under different consistency models.

use crate::consistency::{Promise, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, delay, heal, run_command};
use netsplit_sim::{DelayDistribution, DelayRule, Input, MS, Micros, NodeId, Setting};

pub(super) const N1: NodeId = NodeId(0);
pub(super) const N2: NodeId = NodeId(1);
pub(super) const N3: NodeId = NodeId(2);
pub(super) const C1: NodeId = NodeId(3);
const C2: NodeId = NodeId(4);
pub(super) const C3: NodeId = NodeId(5);

/// Clients send only scripted requests, and every message takes 20 ms.
pub(super) const EVEN: [Setting; 3] =
    [param::rate.per_second(0), param::delay_min.ms(20), param::delay_max.ms(20)];

/// Returns a command that makes `client` write at its usual server.
pub(super) fn write(client: NodeId, key: &str, value: &str) -> Input {
    run_command(client, "write", &[("to", &own(client)), ("key", key), ("value", value)])
}

/// Returns a command that makes `client` read at its usual server.
pub(super) fn read(client: NodeId, key: &str) -> Input {
    run_command(client, "read", &[("to", &own(client)), ("key", key)])
}

fn own(client: NodeId) -> String {
    format!("n{}", client.0 - 2)
}

/// A script in which c1's write is acknowledged, and c3 then reads at a server that doesn't have the write
/// yet.
pub(super) fn old_answer() -> Vec<(Micros, Input)> {
    vec![(10 * MS, write(C1, "x", "1")), (35 * MS, delay(N1, N3, 1, 60 * MS)), (55 * MS, read(C3, "x"))]
}

/// A script in which c1 posts a question and c2 replies. The question reaches n3 late, so c3 reads the reply
/// there first.
pub(super) fn answer_first() -> Vec<(Micros, Input)> {
    vec![
        (10 * MS, write(C1, "ann", "lunch?")),
        (35 * MS, delay(N1, N3, 1, 200 * MS)),
        (55 * MS, read(C2, "ann")),
        (100 * MS, write(C2, "ben", "yes!")),
        (145 * MS, read(C3, "ben")),
        (190 * MS, read(C3, "ann")),
    ]
}

/// Two clients write at the same time.
fn at_once() -> Vec<(Micros, Input)> {
    vec![(10 * MS, write(C1, "x", "1")), (13 * MS, write(C2, "x", "2"))]
}

/// A script that cuts off n3 and c3, then has c3 read and write at n3.
fn split() -> Vec<(Micros, Input)> {
    vec![
        (10 * MS, write(C1, "x", "1")),
        (75 * MS, cut(&[&[N1, N2, C1, C2], &[N3, C3]])),
        (80 * MS, read(C3, "x")),
        (125 * MS, write(C3, "x", "3")),
        (290 * MS, heal()),
    ]
}

/// Returns an input that delays messages from n1 to n3 by 150 ms.
fn slow_link_to_n3() -> Input {
    Input::Rule(DelayRule {
        from: [N1].into_iter().collect(),
        to: [N3].into_iter().collect(),
        kind: None,
        delay: DelayDistribution::Uniform { min: 150 * MS, max: 150 * MS },
    })
}

/// A script in which c1 writes at its usual server, then reads at a lagging server.
fn changes_servers() -> Vec<(Micros, Input)> {
    vec![
        (0, slow_link_to_n3()),
        (10 * MS, write(C1, "x", "1")),
        (60 * MS, run_command(C1, "read", &[("to", "n3"), ("key", "x")])),
    ]
}

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "old-answer",
        title: "Sequential: a stale read",
        about: "c1's write of x = 1 has been acknowledged, but reaches n3 late. c3 reads x at n3 and gets no \
            value. Sequential consistency allows this stale read: in the common order, the read comes before \
            the write.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::promise.is(Promise::Sequential)],
        seed: 1,
        script: old_answer,
        until: 300 * MS,
        point: Aim::Reach("own copy read"),
        opens: 25 * MS,
    },
    Scene {
        id: "in-turn",
        title: "Linearizable: the read waits",
        about: "c1 writes x = 1, then c3 reads x at n3. In a linearizable store, reads need a place in the \
            order, too, so n3 asks n1, the sequencer, to assign one. c3 waits longer, but reads x = 1.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::promise.is(Promise::Linearizable)],
        seed: 1,
        script: old_answer,
        until: 300 * MS,
        point: Aim::Reach("turn asked for"),
        opens: 25 * MS,
    },
    Scene {
        id: "cause-first",
        title: "Causal: question, then answer",
        about: "c1 asks “lunch?”. c2 reads the question and answers “yes!”. The answer reaches n3 first, so \
            n3 holds it back until the question arrives.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::promise.is(Promise::Causal)],
        seed: 1,
        script: answer_first,
        until: 400 * MS,
        point: Aim::Reach("held back"),
        opens: 90 * MS,
    },
    Scene {
        id: "any-order",
        title: "Eventual: answer, then question",
        about: "c2 answers c1's question, but the answer reaches n3 first. n3 doesn't hold it back, so c3 \
            sees “yes!” but not the question. Eventually, n3 has both.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::promise.is(Promise::Eventual)],
        seed: 1,
        script: answer_first,
        until: 400 * MS,
        point: Aim::Reach("own copy read"),
        opens: 125 * MS,
    },
    Scene {
        id: "at-once",
        title: "Concurrent writes",
        about: "c1 and c2 write x at the same time, at different servers. n1, the sequencer, numbers both \
            writes, and all servers apply them in that order.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::promise.is(Promise::Sequential)],
        seed: 1,
        script: at_once,
        until: 300 * MS,
        point: Aim::Reach("numbered"),
        opens: 0,
    },
    Scene {
        id: "split-ordered",
        title: "Cut off from the sequencer",
        about: "A network partition separates n3 from n1, the sequencer. c3 can still read at n3, but its \
            write has to wait until the partition heals.",
        settings: &[
            EVEN[0],
            EVEN[1],
            EVEN[2],
            param::promise.is(Promise::Sequential),
            param::client_timeout.ms(200),
        ],
        seed: 1,
        script: split,
        until: 600 * MS,
        point: Aim::Reach("own copy read"),
        opens: 65 * MS,
    },
    Scene {
        id: "own-write-bug",
        title: "Bug: my write is missing",
        about: "n3 acknowledges c3's write of x before applying it. c3 then reads x at the same server, but \
            its own write isn't there yet.",
        settings: &[
            EVEN[0],
            EVEN[1],
            EVEN[2],
            param::promise.is(Promise::Sequential),
            param::wait_for_turn.off(),
        ],
        seed: 1,
        script: || {
            vec![
                (10 * MS, write(C3, "x", "1")),
                (52 * MS, delay(N1, N3, 1, 60 * MS)),
                (55 * MS, read(C3, "x")),
            ]
        },
        until: 300 * MS,
        point: Aim::Violate("Read Your Writes"),
        opens: 0,
    },
    Scene {
        id: "two-orders-bug",
        title: "Bug: two servers, two orders",
        about: "c1 and c2 both write x. n3 receives the second write first and doesn't wait for the first. \
            It ends up with x = 1, the other servers with x = 2.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::promise.is(Promise::Sequential), param::in_order.off()],
        seed: 1,
        script: || [at_once(), vec![(35 * MS, delay(N1, N3, 1, 60 * MS))]].concat(),
        until: 300 * MS,
        point: Aim::Violate("One Order"),
        opens: 25 * MS,
    },
    Scene {
        id: "other-server",
        title: "No sticky session: a write is missing",
        about: "c1 writes x = 1 at n1, but its next request goes to n3, which lags behind. c1 doesn't find \
            its own write. Every server follows the protocol: the model only holds for clients that stay \
            with one server.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::promise.is(Promise::Sequential), param::sticky.off()],
        seed: 1,
        script: changes_servers,
        until: 300 * MS,
        point: Aim::Violate("Read Your Writes"),
        opens: 0,
    },
    Scene {
        id: "causal-token",
        title: "A causal token: the server waits",
        about: "c1 writes x = 1 at n1 and gets a token with the acknowledgement. It sends this token with \
            its read to n3, which lags behind. n3 waits until it has caught up with the token, so c1 reads \
            its own write.",
        settings: &[
            EVEN[0],
            EVEN[1],
            EVEN[2],
            param::promise.is(Promise::Sequential),
            param::sticky.off(),
            param::tokens.on(),
        ],
        seed: 1,
        script: changes_servers,
        until: 300 * MS,
        point: Aim::Reach("server behind token"),
        opens: 0,
    },
    Scene {
        id: "two-readers",
        title: "Two readers, two answers",
        about: "c1 overwrites x = 0 with x = 1, and c2 reads the new value. c3 reads later, at a distant \
            replica, and still gets 0. Sequential consistency allows this stale read; linearizability doesn't.",
        settings: &EVEN,
        seed: 1,
        script: || {
            vec![
                (0, write(C1, "x", "0")),
                (45 * MS, slow_link_to_n3()),
                (45 * MS, write(C1, "x", "1")),
                (70 * MS, read(C2, "x")),
                (115 * MS, read(C3, "x")),
            ]
        },
        until: 240 * MS,
        point: Aim::Reach("stale read"),
        opens: 130 * MS,
    },
    Scene {
        id: "distant-replica",
        title: "A distant replica",
        about: "Updates take 150 ms to reach n3. c1's write of x = 1 is acknowledged, but c3 then reads x at \
            n3 and finds no value. Sequential consistency allows such stale reads; linearizability doesn't.",
        settings: &[EVEN[1], EVEN[2]],
        seed: 1,
        script: || vec![(0, slow_link_to_n3()), (5 * MS, write(C1, "x", "1")), (50 * MS, read(C3, "x"))],
        until: 300 * MS,
        point: Aim::Reach("stale read"),
        opens: 0,
    },
];
