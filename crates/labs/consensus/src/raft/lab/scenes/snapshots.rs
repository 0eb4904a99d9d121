//! Scenes about log compaction.

use super::{C1, N3, N5, client_write_input};
use crate::raft::param;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{kill, restart};
use netsplit_sim::{Input, MS, Micros};

pub(super) const SNAPSHOT: Scene = Scene {
    id: "snapshot",
    title: "Snapshots",
    about: "With log compaction, each server replaces its log with a snapshot after every six entries. n5 \
        has been down and needs entries that n1 has discarded, so n1 sends a snapshot instead. When n3 \
        restarts, it loads its own snapshot.",
    settings: &[param::snapshot_after.is(6)],
    seed: 14,
    script: snapshot,
    until: 2_000 * MS,
    point: Aim::Reach("snapshot installed"),
    opens: 1_080 * MS,
};

fn snapshot() -> Vec<(Micros, Input)> {
    let writes = |from: Micros, values: &[&str]| -> Vec<(Micros, Input)> {
        values.iter().map(|value| (from, client_write_input(C1, "n1", value))).collect()
    };
    [
        vec![(330 * MS, kill(N5))],
        writes(350 * MS, &["1", "2", "3", "4", "5", "6", "7", "8"]),
        vec![(1_100 * MS, restart(N5)), (1_300 * MS, kill(N3)), (1_450 * MS, restart(N3))],
        writes(1_500 * MS, &["9", "10"]),
    ]
    .concat()
}
