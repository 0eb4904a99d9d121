//! KIP-966: the high watermark stops advancing while the ISR is smaller than `min.insync.replicas`, so
//! replicas that drop out remain eligible to lead.

use super::{B1, B2, B3, EVEN, P1, QUIET, SHORT_SESSION, TWO_IN_SYNC, produce};
use crate::isr::{Acks, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{kill, restart};
use netsplit_sim::{Input, MS};

pub(super) const WATERMARK_STOPS: Scene = Scene {
    id: "watermark-stops",
    title: "KIP-966: the high watermark stops",
    about: "b2 and b3 are down, and min.insync.replicas is 2. With acks=1, b1 still accepts y, but it doesn't \
        commit it. k1 can't read y until b2 is back in the ISR.",
    settings: &[QUIET[0], QUIET[1], EVEN[0], EVEN[1], SHORT_SESSION, TWO_IN_SYNC, param::acks.is(Acks::One)],
    seed: 1,
    script: || {
        vec![
            (100 * MS, produce(P1, "x")),
            (200 * MS, kill(B2)),
            (200 * MS, kill(B3)),
            (360 * MS, produce(P1, "y")),
            (600 * MS, restart(B2)),
        ]
    },
    until: 1_000 * MS,
    point: Aim::Reach("high watermark stops"),
    opens: 190 * MS,
};

pub(super) const ELIGIBLE: Scene = Scene {
    id: "eligible",
    title: "KIP-966: an eligible leader replica",
    about: "b3 crashes and b2 freezes, so only b1 is in sync. Nothing can be committed without b2, so b2 stays \
        eligible. Then b1 loses power, and with it x, which it hadn't flushed. The controller passes over \
        b1 and waits for b2, so x survives.",
    // The flush interval is so long that no broker flushes during the scene.
    settings: &[
        QUIET[0],
        QUIET[1],
        EVEN[0],
        EVEN[1],
        SHORT_SESSION,
        TWO_IN_SYNC,
        param::flush_interval.ms(60_000),
    ],
    seed: 1,
    script: || {
        vec![
            (100 * MS, produce(P1, "x")),
            (180 * MS, kill(B3)),
            (250 * MS, Input::Pause(B2)),
            (420 * MS, kill(B1)),
            (460 * MS, restart(B1)),
            (600 * MS, Input::Resume(B2)),
        ]
    },
    until: 1_000 * MS,
    point: Aim::Reach("leader elected"),
    opens: 370 * MS,
};
