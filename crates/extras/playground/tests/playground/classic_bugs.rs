//! Plants classic bugs in a complete Raft, which the search must find.

use super::{first_failure, lab, search};
use netsplit_catalogue::link;

const RAFT: &str = include_str!("raft.js");

/// The first hundred aimed schedules. Leaving out the others saves time.
fn aimed() -> impl Iterator<Item = u64> {
    (1..200).step_by(2)
}

/// Asserts that one of the `runs` finds the bug, and that the correct Raft survives the same actions.
fn assert_found(mut runs: impl Iterator<Item = u64>, from: &str, to: &str, property: &str) {
    assert_eq!(RAFT.matches(from).count(), 1, "{from}");
    let search = search(&RAFT.replace(from, to), None);
    let found = runs.find_map(|run| search.attempt(run).failure).expect("the bug is found");
    assert_eq!(found.property, property);
    let run = link::decode(&found.link).expect("a link of ours");
    let mut world = lab(RAFT).build(&run.settings, run.seed).expect("the settings are the same");
    run.play(&mut *world, None);
    assert_eq!(world.violation_count(), 0);
}

#[test]
#[ignore = "slow: `cargo xtask test --extras` runs it"]
fn a_deposed_leader_that_serves_reads_is_found() {
    let append = "node.disk.log.push({ term: node.disk.term, op });";
    let read_locally = r#"if (op.kind === "read" && termAt(node, node.commit) === node.disk.term)
        return node.send(from, "ClientReply", { seq: op.seq, value: node.kv[op.key] ?? null });"#;
    assert_found(aimed(), append, &[read_locally, append].concat(), "Linearizability");
}

#[test]
#[ignore = "slow: `cargo xtask test --extras` runs it"]
fn a_leader_that_commits_an_earlier_terms_entry_by_counting_replicas_is_found() {
    assert_found(aimed(), " && termAt(node, n) === node.disk.term", "", "Leader completeness");
}

/// Needs a contested election in which two links are slow.
#[test]
#[ignore = "slow: `cargo xtask test --extras` runs it"]
fn a_follower_that_forgets_its_vote_when_it_hears_from_a_leader_is_found() {
    let follow = "node.role = \"follower\";\n    resetElection(node);";
    assert_found(aimed(), follow, &["node.disk.votedFor = null;", follow].concat(), "Election safety");
}

/// Needs votes that are slow while the requests for them are not. One schedule in 16 slows down kinds of message.
#[test]
#[ignore = "slow: `cargo xtask test --extras` runs it"]
fn a_candidate_that_counts_votes_from_an_earlier_term_is_found() {
    assert_found(
        (2..800).step_by(16),
        " || term !== node.disk.term || !granted",
        " || !granted",
        "Election safety",
    );
}

/// The client needs 200 ms for each command, and gets them faster than that.
#[test]
fn a_backlog_of_commands_is_not_reported_as_a_hang_but_a_lost_command_is() {
    let client = "export const nodes = [{ name: 'n1' }, { name: 'c1', kind: 'client' }], faults = [];
        export const start = (node) => { node.queued = 0; };
        const begin = (node) => { node.open = node.invoke('read', 'x'); node.timer('done', 200); };
        export const commands = { read(node) { if (node.queued++ === 0) begin(node); } };
        export const on = { done(node) { node.respond(node.open, null); if (--node.queued > 0) begin(node); } };
        export const eventually = { 'All done': (all) => all.every((node) => node.queued === 0) };";
    assert_eq!(first_failure(&search(client, None), 16), None);
    let forgetful = client.replace("--node.queued > 0", "--node.queued > 1");
    assert_eq!(first_failure(&search(&forgetful, None), 16).expect("it hangs").property, "All done");
}
