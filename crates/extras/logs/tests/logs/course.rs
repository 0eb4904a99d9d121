//! Tests for the line format of course logs, and for the Raft checks.

use super::{file, findings, read, run};
use netsplit_catalogue::route::{self, Route};
use netsplit_logs::{CheckStatus, Format, Pattern, Query, Run, TextFilter, counterpart};
use netsplit_sim::Health;
use netsplit_test_support::runs::player_of;

/// Builds a log from `lines`, with timestamps 1 ms apart.
fn log(lines: &[&str]) -> String {
    (1..).zip(lines).map(|(number, line)| format!("{:06} {line}\n", number * 10)).collect::<Vec<_>>().concat()
}

/// Summarises what the importer reads about S0 from a log line containing `words`.
fn understood(words: &str) -> String {
    let run = run(&log(&[&format!("INFO S0 {words}")]));
    let state = run.state(0, 0);
    let role = Some(state.glyph.role.id()).filter(|role| *role != "node").map(str::to_owned);
    let arrow = run.arrows.first().map(|arrow| format!("{}>{}", run.lane(arrow.from), run.lane(arrow.to)));
    let facts = [
        role,
        state.glyph.epoch.map(|epoch| format!("T{}", epoch.number)),
        state.commit.map(|index| format!("commit {index}")),
        (run.checks[2].status == CheckStatus::Unproven).then(|| "applies".to_owned()),
        (state.health == Health::Crashed).then(|| "crashed".to_owned()),
        state.is_disconnected.then(|| "disconnected".to_owned()),
        arrow,
    ];
    facts.into_iter().flatten().collect::<Vec<_>>().join(" ")
}

#[test]
fn the_documented_wordings_are_understood_and_no_others() {
    for (words, wanted) in [
        ("became leader T3", "leader T3"),
        ("became Candidate in term 3, after a timeout", "candidate T3"),
        ("became follower (term=3)", "follower T3"),
        ("voted for S2 in T3", "T3"),
        ("commitIndex 4 -> 5", "commit 5"),
        ("applied index=5 command=101", "applies"),
        ("-> S2 hello", "S0>S2"),
        ("<- S2 hello", "S2>S0"),
        ("crashed", "follower crashed"),
        ("panic: no disk", "follower crashed"),
        ("disconnected", "disconnected"),
        ("hears that S1 became leader T3", ""),
        ("won the election T3", ""),
        ("disconnected a client", ""),
        ("-> Leader", ""),
    ] {
        assert_eq!(understood(words), wanted, "{words}");
    }
}

#[test]
fn columns_can_have_brackets_and_colours() {
    for line in [
        "000908 VOTE S1 became leader T2",
        "[90.8ms] [VOTE] S1: became leader T2",
        "\u{1b}[32m000908 VOTE S1 became leader T2\u{1b}[0m\r",
    ] {
        let run = run(line);
        assert_eq!((run.event(0).at, run.lane(0), &*run.topics[0]), (90_800, "S1", "VOTE"), "{line}");
        assert_eq!(run.checks[0].status, CheckStatus::Unproven, "{line}");
    }
}

#[test]
fn the_planted_bugs_are_found_in_the_lines_that_their_generator_names() {
    let kinds = |name| findings(&run(&file(name)));
    assert!(kinds("course.log").contains(&("two-leaders", vec![381, 397])));
    assert_eq!(kinds("course.log")[1], ("two-votes", vec![80, 105]));
    assert_eq!(kinds("raft-commit-back.log"), [("commit-goes-back", vec![310, 319])]);
    assert_eq!(
        kinds("raft-figure8.log"),
        [("test-failed", vec![376]), ("different-commands", vec![174, 375])]
    );
    let correct = read(&file("raft-ok.log"));
    assert_eq!((correct.format, correct.unread_lines()), (Format::Course, 0));
    assert_eq!(
        correct.runs.iter().map(|run| (run.nodes().len(), run.findings.len())).collect::<Vec<_>>(),
        [(3, 0), (5, 0)]
    );
}

#[test]
fn legal_raft_behaviour_produces_no_findings() {
    for lines in [
        ["S0 became leader T1", "S1 became leader T2", "S0 became leader T3"],
        ["S0 commitIndex 0 -> 5", "S0 restarted", "S0 commitIndex 0 -> 2"],
        ["S0 applied index=1 command=7", "S1 applied index=1 command=7", "S0 applied index=2 command=8"],
        ["S0 voted for S1 in T2", "S0 voted for S1 in T2", "S0 voted for S2 in T3"],
    ] {
        assert_eq!(findings(&run(&log(&lines))), [], "{lines:?}");
    }
}

#[test]
fn each_test_is_a_run_with_its_own_terms() {
    let test = |server: u32, at: u32| {
        format!(
            "{at:06} INFO S0 started\nTest (3A): try {server} ...\n{at:06} LEAD S{server} became leader T1\n  ... Passed\n"
        )
    };
    let log = read(&(test(0, 10) + &test(1, 500)));
    let runs: Vec<_> =
        log.runs.iter().map(|run| (&*run.title, run.events[0].line, run.findings.len())).collect();
    assert_eq!(runs, [("Test (3A): try 0", 1, 0), ("Test (3A): try 1", 5, 0)]);
}

fn listed(run: &Run, query: &Query) -> Vec<u32> {
    run.lines_of(&query.matches(run))
}

#[test]
fn messages_are_paired_and_lines_are_found_by_cause_text_lane_and_time() {
    let run = run(&log(&[
        "VOTE S0 -> S1 asking for a vote T1",
        "VOTE S0 -> S2 asking for a vote T1",
        "TIMR S2 tick",
        "VOTE S1 <- S0 asking for a vote T1",
        "VOTE S1 -> S0 gives its vote",
        "TIMR S1 tick",
        "VOTE S0 <- S1 gives its vote",
    ]));
    let ends: Vec<_> = run.arrows.iter().map(|arrow| (arrow.sent, arrow.received)).collect();
    assert_eq!(ends, [(Some(1), None), (Some(0), Some(3)), (Some(4), Some(6))]);
    assert_eq!(listed(&run, &Query { causes_of: Some(6), ..Query::default() }), [1, 2, 4, 5, 7]);
    let search = |typed| listed(&run, &Query { text: TextFilter::new(typed), ..Query::default() });
    assert_eq!(
        [search("S0 -> s2"), search("vote -asking"), search("tick|gives"), search("\"its vote\"")],
        [vec![2], vec![5, 7], vec![3, 5, 6, 7], vec![5, 7]]
    );
    let narrow =
        Query { hidden_lanes: vec![0], hidden_topics: vec![Some(0)], from: Some(4_000), ..Query::default() };
    assert_eq!(listed(&run, &narrow), [6]);
    assert_eq!(
        ["3", "2.5 ms", "0.003s", "000030"].map(|typed| run.event_at_time(typed)),
        [Ok(2), Ok(2), Ok(2), Ok(2)]
    );
    assert_eq!((run.event_in_line("4"), run.event_in_line("8").is_err()), (Ok(3), true));
}

#[test]
fn a_trailing_regex_group_captures_no_more_than_the_rest_of_its_line() {
    for (source, text, event) in [
        (r"(?<node>\w+):(?<event>.*)", "a: one two\r\nb: three", "one two"),
        (r"(?<node>\w+)\n(?<event>.*)$", "a\none\nb\ntwo", "one"),
        (r"(?<node>\w+)!|x(?<event>.*)", "a! one", ""),
        (r"(?U)(?<node>\w+):(?<event>.*)", "a: one", ""),
    ] {
        let (.., fields) = Pattern::new(source).unwrap().entries(text).next().unwrap();
        assert_eq!(fields.unwrap().event, event, "{source}");
    }
}

#[test]
fn a_log_event_links_to_a_matching_moment_in_the_raft_lab() {
    let cases: [(&[&str], &str); 7] = [
        (&["LEAD S0 became leader T1", "LEAD S1 became leader T1"], "has already voted"),
        (&["CMIT S0 applied index=1 command=7", "CMIT S1 applied index=1 command=8"], "deletes entry"),
        (&["CMIT S0 commitIndex 5 -> 4"], "commits up to entry"),
        (&["LEAD S0 became leader T1", "TEST S0 disconnected"], "both believe"),
        (&["LEAD S0 became leader T1", "TEST S0 crashed"], "elected leader of term 2"),
        (&["TIMR S0 became candidate T1"], "elected leader of term 1"),
        (&["LEAD S0 became leader T1"], "commits up to entry"),
    ];
    for (lines, wanted) in cases {
        let address = counterpart(&run(&log(lines)), lines.len() as u32 - 1).expect("the lab has it").address;
        let Ok(Route::Lab(scenario)) = route::parse(&address) else { panic!("{address}") };
        let player = player_of(&scenario);
        let now = player.current_instant();
        let mut just_told =
            player.trace().story.iter().filter(|line| line.when <= now && line.when.at + 1_000 > now.at);
        assert!(
            just_told.any(|line| line.line.plain_text(player.node_names()).contains(wanted)),
            "{address}"
        );
    }
}

#[test]
fn a_received_message_is_the_latest_one_with_the_same_text() {
    let run = run(&log(&["S0 -> S1 prev=7", "S0 -> S1 prev=7", "S0 -> S1 prev=9", "S1 <- S0 prev=7"]));
    let arrived: Vec<_> = run.arrows.iter().filter_map(|arrow| arrow.sent.zip(arrow.received)).collect();
    assert_eq!(arrived, [(1, 3)]);
}

#[test]
fn a_commit_index_that_starts_again_is_inconclusive_without_a_restart() {
    for (between, status) in [("S0 {\"S0\":1}", CheckStatus::Unknown), ("restart S0", CheckStatus::Unproven)]
    {
        let run =
            run(&format!("S1 waits\nS1 waits\nS0 commitIndex 0 -> 5\n{between}\nS0 commitIndex 0 -> 3\n"));
        assert_eq!((run.findings.len(), run.checks[1].status), (0, status), "{between}");
    }
}

/// Returns the line number of the first finding's likely cause.
fn cause(lines: &[&str]) -> Option<u32> {
    let run = run(&log(lines));
    run.findings[0].cause.as_ref().map(|cause| run.event(cause.event).line)
}

#[test]
fn a_vote_from_an_earlier_term_explains_two_leaders() {
    for (vote, line) in [("granted in T2", Some(2)), ("granted in T3", None), ("refused in T2", None)] {
        let vote = format!("VOTE S0 <- S2 vote {vote}");
        let lines =
            ["TIMR S0 became candidate T3", &vote, "LEAD S0 became leader T3", "LEAD S1 became leader T3"];
        assert_eq!(cause(&lines), line, "{vote}");
    }
}

#[test]
fn a_log_that_shrinks_without_a_conflict_explains_different_commands() {
    let with = |grown: &str, between: &str, shrunk: &str| {
        let [grown, between, shrunk] = [grown, between, shrunk].map(|words| format!("LOG2 S1 {words}"));
        let start = ["TERM S1 became follower T2", "LOG2 S1 waits"];
        let end = ["APLY S0 applied index=5 command=1", "APLY S1 applied index=5 command=2"];
        cause(&[&start[..], &[&grown, &between, &shrunk], &end].concat())
    };
    assert_eq!(with("lastLogIndex 5 -> 7", "idle", "lastLogIndex 7 -> 4"), Some(5));
    assert_eq!(with("lastLogIndex 5 -> 7", "idle", "lastLogIndex 7 -> 5"), None, "the entry is still there");
    assert_eq!(with("idle", "idle", "lastLogIndex 5 -> 4"), None, "an old leader's entries can conflict");
    assert_eq!(with("lastLogIndex 5 -> 7", "became follower T3", "lastLogIndex 7 -> 4"), None);
}

#[test]
fn the_planted_bug_of_figure_8_is_traced_to_its_commit() {
    let run = run(&file("raft-figure8.log"));
    let cause = run.findings[1].cause.as_ref().expect("the log prints new commands");
    assert!(run.event(cause.event).text.contains("(entry of term"), "{cause:?}");
}

#[test]
fn committing_an_earlier_terms_entry_explains_different_commands() {
    let with = |first: &str, second: &str| {
        let [first, second] = [first, second].map(|words| format!("CLNT S0 {words}"));
        cause(&[
            "LEAD S0 became leader T2",
            &first,
            "LEAD S0 became leader T4",
            &second,
            "CMIT S0 commitIndex 0 -> 2",
            "APLY S0 applied index=2 command=1",
            "APLY S1 applied index=2 command=3",
        ])
    };
    assert_eq!(with("new command 1 at index 2", "idle"), Some(5));
    assert_eq!(with("new command 1 at index 2", "new command 5 at index 3"), Some(5));
    assert_eq!(with("new command 5 at index 1", "new command 1 at index 2"), None);
    assert_eq!(with("idle", "idle"), None, "the log doesn't print new commands");
}

#[test]
fn lines_that_share_a_whole_second_are_spread_over_it() {
    let times = |text: &str| {
        let log = read(text);
        (log.has_spread_times, log.runs[0].events.iter().map(|event| event.at / 1_000).collect::<Vec<_>>())
    };
    let text = "10:00:01 S0 waits\n".repeat(4) + &"10:00:04 S1 waits\n".repeat(5);
    assert_eq!(times(&text), (true, vec![0, 250, 500, 750, 3_000, 3_200, 3_400, 3_600, 3_800]));
    assert_eq!(read(&(text + "10:00:03 S0 is late\n" + &"10:00:05 S1 waits\n".repeat(9))).runs.len(), 1);
    assert_eq!(times(&"10:00:01.5 S0 waits\n".repeat(4)), (false, vec![0; 4]));
    assert_eq!(times("10:00:01 S0 waits\n10:00:01 S1 waits\n"), (false, vec![0; 2]));
}

#[test]
fn two_tests_in_one_log_are_not_accused_of_two_leaders() {
    let between =
        |line: &str| format!("S2 became leader T1\nS0 voted for S2 in T1\n{line}\nS0 became leader T1");
    for text in [
        file("cases/two-tests-in-one.log"),
        between("S0 starts (currentTerm=0)"),
        between("PASS"),
        between("S0 voted for S1 in T2"),
    ] {
        let run = run(&text);
        assert_eq!((findings(&run), run.checks[0].status), (vec![], CheckStatus::Unknown), "{text}");
    }
    for line in ["S0 has last log term 0", "S0 ignores a reply from S1 in T0", "S1 is created with term 0"] {
        assert_eq!(findings(&run(&between(line))), [("two-leaders", vec![1, 4])], "{line}");
    }
}
