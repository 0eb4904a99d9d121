//! Runs in which a property once gave the wrong verdict, or a rule misbehaved.

use crate::verdicts::{NOTHING, case};

#[test]
fn a_busy_raft_leader_gives_up_adding_a_dead_server() {
    let (_, aborted) = case("raft-busy-leader-adds-dead-server", 1_500, "raft.change-aborted");
    assert_eq!(aborted.len(), 1);
}

#[test]
fn a_pending_read_on_the_last_raft_server_violates_nothing() {
    assert_eq!(case("raft-read-as-last-server", 12_000, "").0, NOTHING);
}

#[test]
fn raising_the_election_timeout_does_not_revive_a_lease() {
    assert_eq!(case("raft-revived-lease", 2_000, "raft.reads-under-lease").1, [494]);
}
