//! The two scenarios from KIP-101, which show why a new follower no longer truncates its log to its high
//! watermark.

use super::{B1, B2, EVEN, P1, QUIET, SHORT_SESSION, produce};
use crate::isr::param;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{kill, restart};
use netsplit_sim::{Input, MS, Micros, Setting};

/// New followers truncate to their high watermark.
const BY_WATERMARK: Setting = param::truncate_by_epoch.off();
/// Brokers flush their logs to disk only periodically.
const FLUSH: Setting = param::flush_interval.ms(600);
/// A short request timeout, so that the producer quickly looks for a new leader.
const SHORT_TIMEOUT: Setting = param::request_timeout.ms(300);

pub(super) const LOSS: Scene = Scene {
    id: "kip-101-loss",
    title: "KIP-101: a committed record is lost",
    about: "All three brokers have x, but only b1 knows that it's committed. b1 crashes. b2 becomes the \
        leader, and b3 truncates its log to its own high watermark, which deletes x. Then b2 crashes, too, \
        before b3 has copied x again. So b3 becomes the leader without x.",
    settings: &[QUIET[0], QUIET[1], EVEN[0], EVEN[1], SHORT_SESSION, BY_WATERMARK],
    seed: 1,
    script: two_leaders_die,
    until: 1_000 * MS,
    point: Aim::Violate("No Committed Record Lost"),
    opens: 235 * MS,
};

pub(super) const LOSS_EPOCHS: Scene = Scene {
    id: "kip-101-loss-epochs",
    title: "Truncation by leader epoch",
    about: "b1 crashes, and then b2 does, too. b3 deletes nothing until it knows where its log and the \
        leader's diverge, so it still has x when it becomes the leader.",
    settings: &[QUIET[0], QUIET[1], EVEN[0], EVEN[1], SHORT_SESSION],
    point: Aim::Reach("leader elected"),
    ..LOSS
};

pub(super) const DIVERGE: Scene = Scene {
    id: "kip-101-diverge",
    title: "KIP-101: two logs diverge",
    about: "Both brokers lose power. b1 had flushed y to disk, but b2 hadn't. b2 restarts first, becomes the \
        leader and stores z at the offset that y had. Then b1 restarts. It truncates its log only to its \
        high watermark, so it keeps y. The two logs differ, and neither broker notices.",
    settings: &[
        param::brokers.is(2),
        QUIET[0],
        QUIET[1],
        EVEN[0],
        EVEN[1],
        FLUSH,
        SHORT_TIMEOUT,
        BY_WATERMARK,
    ],
    // With this seed, b1 flushes its log after storing y and before the crash, but b2 doesn't.
    seed: 4,
    script: power_fails,
    until: 2_600 * MS,
    point: Aim::Violate("Log Matching"),
    opens: 2_280 * MS,
};

pub(super) const DIVERGE_EPOCHS: Scene = Scene {
    id: "kip-101-diverge-epochs",
    title: "Leader epochs keep the logs identical",
    about: "Both brokers lose power. After b1 has restarted, it asks b2 where their logs diverge, deletes y \
        and copies z. The logs match again, but y is lost although it was committed: b2 hadn't flushed it to \
        disk.",
    settings: &[param::brokers.is(2), QUIET[0], QUIET[1], EVEN[0], EVEN[1], FLUSH, SHORT_TIMEOUT],
    point: Aim::Reach("log truncated"),
    ..DIVERGE
};

fn two_leaders_die() -> Vec<(Micros, Input)> {
    vec![(200 * MS, produce(P1, "x")), (260 * MS, kill(B1)), (395 * MS, kill(B2)), (700 * MS, restart(B2))]
}

/// There are two brokers here, so the producer is the third node.
fn power_fails() -> Vec<(Micros, Input)> {
    let p1 = netsplit_sim::NodeId(2);
    vec![
        (300 * MS, produce(p1, "x")),
        (1_000 * MS, produce(p1, "y")),
        (1_200 * MS, kill(B1)),
        (1_200 * MS, kill(B2)),
        (1_500 * MS, restart(B2)),
        (1_550 * MS, produce(p1, "z")),
        (2_300 * MS, restart(B1)),
    ]
}
