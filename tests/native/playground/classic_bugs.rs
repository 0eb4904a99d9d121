//! Plants classic bugs in a complete Raft, which the search must find.

use super::{lab, search};
use netsplit_core::scenario::link;

const RAFT: &str = include_str!("raft.js");

/// Asserts that the search finds the bug, and that the correct Raft survives the same actions.
fn assert_found(from: &str, to: &str, property: &str) {
    assert_eq!(RAFT.matches(from).count(), 1, "{from}");
    let search = search(&RAFT.replace(from, to), None);
    // The odd schedules are the aimed ones. Leaving out the others saves time.
    let found = (1..200).step_by(2).find_map(|run| search.attempt(run).failure).expect("the bug is found");
    assert_eq!(found.property, property);
    let run = link::decode(&found.link).expect("a link of ours");
    let mut world = lab(RAFT).build(&run.settings, run.seed).expect("the settings are the same");
    run.play(&mut *world, None);
    assert_eq!(world.violation_count(), 0);
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn a_deposed_leader_that_serves_reads_is_found() {
    let append = "node.disk.log.push({ term: node.disk.term, op });";
    let read_locally = r#"if (op.kind === "read" && termAt(node, node.commit) === node.disk.term)
        return node.send(from, "ClientReply", { seq: op.seq, value: node.kv[op.key] ?? null });"#;
    assert_found(append, &[read_locally, append].concat(), "Linearizability");
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn a_leader_that_commits_an_earlier_terms_entry_by_counting_replicas_is_found() {
    assert_found(" && termAt(node, n) === node.disk.term", "", "Leader completeness");
}
