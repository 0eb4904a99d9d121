//! Tests that the checks of a course log agree with what its tester reports, and claim no more than the log shows.

use super::{file, findings, run};
use netsplit_own_runs::CheckStatus::{self, Unknown, Unproven, Violated};
use netsplit_own_runs::Run;

const LEADERS: usize = 0;
const COMMANDS: usize = 2;
const HEALTHY: &str = "001000 S0 became leader T1\n001100 S0 commitIndex 0 -> 1\n\
    001200 S0 applied index=1 command=41\n001300 S1 applied index=1 command=41\n";

fn statuses(run: &Run) -> Vec<CheckStatus> {
    run.checks.iter().map(|check| check.status).collect()
}

#[test]
fn logs_that_were_misjudged_get_the_right_checks_and_findings() {
    for (name, checks, kinds) in [
        ("apply-error", [Unproven, Unknown, Violated], &["test-failed"][..]),
        ("two-leaders", [Violated, Unknown, Unknown], &["test-failed"]),
        ("out-of-order", [Unproven, Unknown, Unknown], &["test-failed"]),
        ("nil-command", [Unproven, Unknown, Violated], &["test-failed", "different-commands"]),
        ("two-leaders-test-passed", [Violated, Unknown, Unknown], &["two-leaders"]),
        ("command-read-as-commit-index", [Unproven, Unproven, Unknown], &[]),
    ] {
        let run = run(&file(&format!("cases/{name}.log")));
        assert_eq!(statuses(&run), checks, "{name}");
        assert_eq!(run.findings.iter().map(|finding| finding.kind).collect::<Vec<_>>(), kinds, "{name}");
    }
}

#[test]
fn a_free_form_log_never_proves_that_a_property_holds() {
    let run = run(&format!("{HEALTHY}  ... Passed\n"));
    assert_eq!(statuses(&run), [Unproven; 3]);
    assert!(
        run.checks
            .iter()
            .all(|check| check.detail.starts_with("No violation in the lines that were understood"))
    );
}

#[test]
fn a_check_cites_the_tester_in_each_of_its_wordings() {
    for (said, check, status) in [
        ("config.go:9: term 2 has 2 (>1) leaders", LEADERS, Violated),
        ("Fatal: term 12 has 3 (>1) leaders", LEADERS, Violated),
        ("thread 'election' panicked at 'term 2 has 2 (>1) leaders', src/config.rs:9:1", LEADERS, Violated),
        ("Term 2 have 2(>1) leaders", LEADERS, Violated),
        ("Fatal: multiple leaders in term 2 = [0 1]", LEADERS, Violated),
        ("panic: term 2 has more than one leader", LEADERS, Violated),
        ("panic: both 0 and 1 think they're leaders", LEADERS, Unknown),
        ("2026/01/02 10:00:00 apply error: commit index=2 server=1 7 != server=0 8", COMMANDS, Violated),
        ("test.go:9: commit index=2 server=1 7 != server=0 8", COMMANDS, Violated),
        ("commit index = 2, server=1 Entry { x: 7 } != server=0 Entry { x: 8 }", COMMANDS, Violated),
        ("config.go:9: committed values do not match: index 2, 7, 8", COMMANDS, Violated),
        ("Fatal: committed values at index 2 do not match (7 != 8)", COMMANDS, Violated),
        ("node 1 has inconsistent log value: (7, 8) at idx 2", COMMANDS, Violated),
        ("apply error: server 1 apply out of order, expected index 2, got 3", COMMANDS, Unknown),
        ("server 1 apply out of order 3", COMMANDS, Unknown),
        ("apply error: committed command x is not an int", COMMANDS, Unknown),
    ] {
        let run = run(&format!("{HEALTHY}{said}\n"));
        let mut wanted = [Unproven; 3];
        wanted[check] = status;
        assert_eq!(statuses(&run), wanted, "{said}");
        assert!(run.checks[check].detail.contains(&format!("line 5: “{said}”")), "{:?}", run.checks);
        assert_eq!(findings(&run), [("test-failed", vec![5])], "{said}");
    }
}

#[test]
fn a_report_counts_without_other_evidence_and_despite_later_messages() {
    let run = run(
        "=== RUN TestOne\nconfig.go:9: term 2 has 2 (>1) leaders\ntesting.go:1: race detected\n--- FAIL: TestOne\n",
    );
    assert_eq!((run.checks[LEADERS].status, findings(&run)), (Violated, vec![("test-failed", vec![2])]));
}

#[test]
fn other_failures_and_a_students_own_words_violate_nothing() {
    for said in [
        "Fatal: expected one leader, got none",
        "Fatal: expected no leader, but 1 claims to be leader",
        "Fatal: one(7) failed to reach agreement",
        "001400 S1 guards against multiple leaders in term 2\n--- FAIL: TestOne",
        "raft_test.go:9: checking for multiple leaders in term 2\n--- FAIL: TestOne",
        "001400 S1 committed values do not match yet\n--- FAIL: TestOne",
        "committed values do not match: index 2, 7, 8\n  ... Passed",
    ] {
        assert_eq!(statuses(&run(&format!("{HEALTHY}{said}\n"))), [Unproven; 3], "{said}");
    }
}

#[test]
fn a_missing_command_differs_from_any_other_unless_the_line_explains_it() {
    for (first, second, status) in [
        ("command=41", "command=<nil>", Violated),
        ("command=None", "command={Put a}", Violated),
        ("command=nil", "command=<nil>", Unproven),
        ("command=41", "command=<nil> (snapshot)", Unknown),
        ("command=41", "value=<nil>", Unknown),
    ] {
        let run = run(&format!("S0 applied index=1 {first}\nS1 applied index=1 {second}\n"));
        assert_eq!(run.checks[COMMANDS].status, status, "{first}, {second}");
    }
}

#[test]
fn two_leaders_in_a_test_that_passed_must_come_from_one_election() {
    let in_turn = "S0 became candidate T1\nS0 became leader T1\nS1 became candidate T1\nS1 became leader T1";
    let together = "S0 became candidate T1\nS1 became candidate T1\nS0 became leader T1\nS1 became leader T1";
    for (title, lines, status) in [
        ("Test (3A): elections", in_turn, Violated),
        ("Test: elections", together, Violated),
        ("Test (5B): configuration changes", in_turn, Unknown),
    ] {
        assert_eq!(
            run(&format!("{title} ...\n{lines}\n  ... Passed\n")).checks[LEADERS].status,
            status,
            "{title}"
        );
    }
}

#[test]
fn neither_a_committed_command_nor_its_slot_is_the_commit_index() {
    for said in [
        "slot 1 committed: 900",
        "log[1] is committed: 900",
        "commits 900 at index 1",
        "index 1 committed",
        "committed 900",
    ] {
        let lines =
            ["commitIndex=3", said, "commitIndex=4"].map(|line| format!("S0 updateCommitIndex: {line}\n"));
        assert_eq!(
            statuses(&run(&format!("S1 became leader T1\n{}", lines.concat())))[1],
            Unproven,
            "{said}"
        );
    }
}
