//! Tests that a text log is accused only of what it proves, and that the tester's own failure is reported.

use super::{file, findings, read, run};
use netsplit_own_runs::{CheckStatus, Query, Run};

fn case(name: &str) -> Run {
    run(&file(&format!("cases/{name}.log")))
}

/// Asserts that a run has no finding of ours, but asks a question that gives `reason`.
fn assert_asks(run: &Run, reason: &str) {
    assert!(run.findings.iter().all(|finding| finding.kind == "test-failed"), "{:?}", run.findings);
    let mut open = run.checks.iter().filter(|check| check.status == CheckStatus::Unknown);
    assert!(
        open.any(|check| check.detail.contains("violation?") && check.detail.contains(reason)),
        "{reason}: {:?}",
        run.checks
    );
}

#[test]
fn a_test_ends_where_it_has_passed() {
    let log = read(&file("cases/tests-run-together.log"));
    let runs: Vec<_> = log.runs.iter().map(|run| (run.events[0].line, run.findings.len())).collect();
    assert_eq!(runs, [(1, 0), (5, 0)]);
}

#[test]
fn a_term_that_another_line_contradicts_is_only_a_question() {
    assert_eq!(findings(&case("term-contradicted")), []);
    assert_asks(
        &run("S0 T1 became leader\nS1 T2 starts an election\nS1 T1 became leader\n"),
        "Line 2 puts S1 in term 2",
    );
    assert_asks(&run("S0 became leader T2\nS1 became leader T2\nS1 -> S0 heartbeat T1\n"), "Line 3 puts S1");
    let old_term = "S1 T1 voted for S0\nS2 became candidate T2\nS1 T1 voted for S2\n";
    assert_asks(&run(old_term), "Line 2 puts S2 in term 2");
}

#[test]
fn lines_that_might_belong_to_different_tests_are_only_a_question() {
    for between in [
        "000200 S2 became follower T4\n000300 S2 became follower T1\n000400",
        "000200 S0 started\n000200 S1 started\n000200 S2 started\n000400",
        "000200 S2 became leader T2\n000400",
        "090000",
    ] {
        let text = format!("000100 S0 became leader T1\n{between} S1 became leader T1\n");
        assert_asks(&run(&text), "different tests");
    }
}

#[test]
fn a_log_that_prints_its_first_line_again_might_hold_two_tests() {
    assert_asks(
        &run("[0] hello\n[2] became leader T1\n[0] hello\n[0] became leader T1\n"),
        "different tests",
    );
}

#[test]
fn the_testers_verdict_outweighs_a_single_sign() {
    let leaders = "S0 became leader T1\nS1 became leader T1\n";
    let passed = "  ... Passed\n";
    assert_asks(&run(&format!("{leaders}{passed}")), "The test passed");
    let votes = "S2 voted for S0 in T1\nS2 voted for S1 in T1\n";
    assert_eq!(
        findings(&run(&format!("{votes}{leaders}{passed}"))),
        [("two-votes", vec![1, 2]), ("two-leaders", vec![3, 4])]
    );
    let applied = "S0 applied index=1 command=7\nS1 applied index=1 command=8\n--- FAIL: TestAgree\n";
    assert_asks(&run(&format!("{applied}  config.go:1: no leader\n")), "reports no difference");
}

#[test]
fn weak_wordings_are_only_a_question() {
    assert_asks(&run("S0 commitIndex: 5\nS0 commitIndex: 3\n"), "restarts");
    assert_asks(&run("S0 restarted\nS0 commitIndex: 5\nS0 commitIndex: 3\n"), "changed its own");
    assert_asks(&run("S0 became leader T2\nLeader 1 (term 2) handles a late reply\n"), "don't both say");
    assert_asks(
        &run("S0 became leader T1\nS1 election timeout in term 1\nS1 became leader\n"),
        "don't both say",
    );
}

#[test]
fn lookalikes_are_not_accused() {
    for text in [
        "S0 became leader T1\nS1 became follower T1\nchecking whether the test thinks S1 is leader T1\n",
        "S0 -> S1 vote granted T1\nS0 -> S2 vote granted T1\nS0 became leader T1\n",
        "Node 0 term 2 votedFor 1\nNode 0 term 2 votedFor 2\nNode 1 waits\nNode 2 waits\n",
        "peer 0 commit from -1 to 0\npeer 1 commit from -1 to 0\n",
        "Test (3B): b ...\nS0 sets commitIndex to 5\nS1 became leader T1\nS0 sets commitIndex to 1\n",
        "S0 commit 101 to 2\nS1 waits\n",
        "S0 sends RequestVote to S1 T1, granted\nS0 sends RequestVote to S2 T1, granted\n",
        "S0 applied index=1 command=Put@1a\nS1 applied index=1 command=Put@2b\n",
        "S0 applied index=1 op=Put\nS1 applied index=1 value=7\n",
        "S0 apply {1 10 700}\nS1 apply {1 12 800}\nS0 apply {1 11 750}\n",
    ] {
        assert_eq!(findings(&run(text)), [], "{text}");
    }
}

#[test]
fn only_a_plain_statement_makes_a_second_leader() {
    let after_election = |said: &str| run(&format!("[0] became leader T1\n[1] {said}\n"));
    for said in ["got a majority, became leader T1", "Candidate -> Leader T1", "won the election of term 1"] {
        assert_eq!(findings(&after_election(said)), [("two-leaders", vec![1, 2])], "{said}");
    }
    for said in [
        "knows that 0 became leader T1",
        "someone else won the election T1",
        "needs 2 votes to win T1",
        "won 1 vote T1",
        "became leader's follower T1",
    ] {
        assert_asks(&after_election(said), "say clearly");
    }
    for said in ["elected leader 0 at term 1", "isLeader=false T1", "am I leader? T1"] {
        assert_eq!(
            after_election(said).state(1, 1).glyph.role.id(),
            after_election("waits").state(1, 1).glyph.role.id()
        );
    }
}

#[test]
fn lines_of_different_raft_groups_are_only_a_question() {
    assert_asks(&run("[g1] S0 became leader T1\n[g2] S1 became leader T1\n"), "Raft groups");
    assert_asks(&run("S0 became leader T1 shard_id=10\nS1 became leader T1 shard_id=11\n"), "Raft groups");
    assert_asks(&run("node 100-0 became leader T1\nnode 101-1 became leader T1\n"), "Raft groups");
    assert_eq!(findings(&run("[g1] S0 became leader T1\n[g1] S1 became leader T1\n")).len(), 1);
}

#[test]
fn a_failure_without_a_reason_is_reported_for_the_test_that_failed() {
    assert_eq!(findings(&case("failed-without-reason")), [("test-failed", vec![5])]);
    let log = read("Test (3A): a ...\n--- FAIL: TestA\nTest (3A): b ...\n  ... Passed\nFAIL\n");
    assert_eq!(log.runs.iter().map(findings).collect::<Vec<_>>(), [vec![("test-failed", vec![2])], vec![]]);
}

#[test]
fn the_testers_failure_comes_first() {
    let run = case("role-before-number");
    assert_eq!(run.nodes(), ["S0", "S1", "S2"]);
    assert_eq!(findings(&run), [("test-failed", vec![8]), ("two-leaders", vec![4, 6])]);
}

#[test]
fn a_term_on_an_earlier_line_and_an_unnamed_index_are_evidence() {
    let wanted = [("two-leaders", vec![2, 5]), ("different-commands", vec![3, 6])];
    assert_eq!(findings(&case("term-on-earlier-line")), wanted);
}

#[test]
fn bare_numbers_name_the_other_end_of_a_message() {
    let run = case("bare-numbers");
    let arrows: Vec<_> = run.arrows.iter().map(|arrow| (run.lane(arrow.from), run.lane(arrow.to))).collect();
    assert!(arrows.contains(&("S0", "S1")) && arrows.contains(&("S1", "S0")), "{arrows:?}");
    assert_eq!(findings(&run), [("two-votes", vec![4, 5])]);
}

#[test]
fn a_call_that_is_printed_when_it_returns_belongs_to_the_line_before() {
    let run = case("send-printed-after-reply");
    let whole: Vec<_> = run.arrows.iter().filter_map(|arrow| arrow.sent.zip(arrow.received)).collect();
    assert_eq!(whole, [(1, 2), (3, 4), (5, 6)]);
    assert!(!Query { causes_of: Some(3), ..Query::default() }.matches(&run).contains(&2));
}

#[test]
fn last_applied_might_be_the_index_before_the_command() {
    let text =
        |index: &str| format!("S1 applies, {index}: 1, command: 7\nS2 applies, {index}: 1, command: 8\n");
    assert_asks(&run(&text("lastApplied")), "before or after");
    assert_asks(&run(&text("last_applied_index")), "before or after");
    assert_eq!(findings(&run(&text("index"))), [("different-commands", vec![1, 2])]);
    let confirmed = run(&(text("lastApplied") + "apply error: commit index=1 server=2 8 != server=1 7\n"));
    assert_eq!(findings(&confirmed), [("test-failed", vec![3]), ("different-commands", vec![1, 2])]);
}

#[test]
fn a_line_that_takes_back_its_keywords_is_only_a_question() {
    let leader = "S0 became leader in term 2";
    let command = "S0 applies index 2 command 7";
    for (first, second) in [
        (leader, "S1 term 2 won election: false"),
        (leader, "S1 term 2 isLeader 0"),
        (leader, "S1 term 2 won the election, but is already a follower"),
        (leader, "S1 term 2 becomeLeader end"),
        (leader, "S1 is leader, reply.Term=2"),
        ("S1 term 2 vote for S0 -> YES", "S1 term 2 vote for S2 -> NO"),
        ("S1 term 2 vote for S0", "S1 term 2 vote for S2, args.Term 3"),
        (command, "S1 has a new command to commit: index=2 command=8"),
        (command, "S1 apply timeout, index 2 command 8"),
        (command, "S1 applies command 8, request index 2"),
        ("S0 applies index 2 command {map[1:a 2:b]}", "S1 applies index 2 command {map[2:b 1:a]}"),
        ("S0 waits", "S1 reboot, reset commitIndex from 12 to 0"),
    ] {
        assert_asks(&run(&format!("{first}\n{second}\n")), "might mean something else");
    }
    assert_asks(&run("S1 gets a PreVote\nS1 term 2 vote for S0\nS1 term 2 vote for S2\n"), "pre-votes");
}

#[test]
fn tags_titles_and_summaries_separate_groups_and_tests() {
    for [start, between] in [
        ["[ShardCtrler] ", "[ShardKV] "],
        ["[kv-100] ", "[kv-101] "],
        ["[TestOne] ", "[TestTwo] "],
        ["Test: static shards ...\n", ""],
        ["", "PASS\n"],
        ["", "--- round 2 ---\n"],
    ] {
        let text = format!("{start}S0 became leader in term 1\n{between}S1 became leader in term 1\n");
        assert_asks(&run(&text), "different tests");
    }
}

#[test]
fn an_entrys_term_and_a_commands_notation_prove_nothing() {
    for text in [
        "S0 became leader, log [{Term:0 Command:<nil>}]\nS1 became leader, log [{Term:0 Command:<nil>}]\n",
        "S0 applies index 1 command &{Put a}\nS1 applies index 1 command {Put a}\n",
        "S0 applies index 1 command {Op:Put Key:a}\nS1 applies index 1 command {Put a}\n",
    ] {
        assert_eq!(findings(&run(text)), [], "{text}");
    }
}
