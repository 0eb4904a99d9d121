//! Scenes that show why a request must not be executed as soon as it is prepared.

use super::{C1, C2, QUIET, R0, R1, R2, R3, write};
use crate::pbft::param;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{kill, lose};
use netsplit_sim::{Input, MS, Micros, Setting};

/// Settings with a fixed 15 ms delay and no retransmissions, so that a script can rely on which messages are
/// in flight.
const EVEN: [Setting; 5] = [
    param::delay_min.ms(15),
    param::delay_max.ms(15),
    param::client_timeout.ms(3_000),
    param::view_timeout.ms(100),
    param::resend.ms(3_000),
];

pub(super) const NO_COMMIT_BUG: Scene = Scene {
    id: "no-commit-bug",
    title: "Prepared is not yet committed",
    about: "The COMMIT phase is off, so r0 executes a request as soon as it's prepared. Because some \
        messages are lost, the request isn't prepared at any other replica when r0 crashes. In the next \
        view, the request's number goes to a different request.",
    settings: &[QUIET, EVEN[0], EVEN[1], EVEN[2], EVEN[3], EVEN[4], param::commit_phase.off()],
    seed: 1,
    script: lost_prepares,
    until: 300 * MS,
    point: Aim::Violate("Safety"),
    opens: 79 * MS,
};

pub(super) const COMMIT: Scene = Scene {
    id: "commit",
    title: "Why there is a COMMIT phase",
    about: "Some messages are lost, so a request is prepared only at r0, which has to wait for 2f + 1 \
        COMMITs. r0 crashes before it can execute the request, so the next view can safely reuse the \
        request's number.",
    settings: &[QUIET, EVEN[0], EVEN[1], EVEN[2], EVEN[3], EVEN[4]],
    seed: 1,
    script: lost_prepares,
    until: 300 * MS,
    point: Aim::Reach("view changed"),
    opens: 79 * MS,
};

/// r1 misses the first request's PRE-PREPARE, and r2 and r3 miss each other's PREPAREs, so the request
/// prepares only at r0. Then r0 crashes.
fn lost_prepares() -> Vec<(Micros, Input)> {
    vec![
        (50 * MS, write(C1, "r0", "1")),
        (70 * MS, lose(R0, R1, 1)),
        (85 * MS, lose(R2, R3, 1)),
        (85 * MS, lose(R3, R2, 1)),
        (85 * MS, write(C2, "r1", "2")),
        (100 * MS, kill(R0)),
    ]
}
