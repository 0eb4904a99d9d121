//! Tests for importing logs from course assignments.

use super::{file, findings, read, run};
use netsplit_catalogue::route::{self, Route};
use netsplit_own_runs::{CheckStatus, Format, Pattern, Query, Run, TextFilter, counterpart};
use netsplit_sim::Health;
use netsplit_test_support::runs::player_of;

/// Builds a log from `lines`, with timestamps 1 ms apart.
fn log(lines: &[&str]) -> String {
    (1..).zip(lines).map(|(number, line)| format!("{:06} {line}\n", number * 10)).collect::<Vec<_>>().concat()
}

/// Summarises what the importer infers about S0 from a log line containing `words`.
pub fn understood(words: &str) -> String {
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
fn the_usual_phrases_are_understood_and_lookalikes_are_not() {
    let phrases = include_str!("phrases.txt").lines().filter_map(|line| line.split_once(" | "));
    let wrong: Vec<_> = phrases
        .filter(|(wanted, words)| understood(words) != wanted.trim())
        .map(|(wanted, words)| format!("{words}: wanted `{}`, got `{}`", wanted.trim(), understood(words)))
        .collect();
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn columns_can_come_in_any_order() {
    for line in [
        "000908 T0002 VOTE S1 became leader",
        "000908 S1 VOTE T2 became leader",
        "[000908][VOTE][S1][T2] became leader",
        "000908 VOTE S1(T:2) became leader",
        "90.8ms VOTE Server 1: became leader in term 2",
        "\u{1b}[32m000908 VOTE S1 T2 became leader\u{1b}[0m\r",
    ] {
        let run = run(line);
        let event = run.event(0);
        let glyph = run.state(0, 0).glyph;
        assert_eq!((event.at, run.lane(0), &*run.topics[0]), (90_800, "S1", "VOTE"), "{line}");
        assert_eq!((glyph.role.id(), glyph.epoch.map(|epoch| epoch.number)), ("leader", Some(2)), "{line}");
    }
    let run = run("2026/03/01 14:02:17.100000 [Node 1] waits\n2026/03/01 14:02:18.350000 [Node 2] waits\n");
    assert_eq!(run.extent(), (0, 1_250_000));
}

#[test]
fn the_planted_bugs_are_found_in_the_lines_that_their_generator_names() {
    let kinds = |name| findings(&run(&file(name)));
    assert!(kinds("course.log").contains(&("two-leaders", vec![282, 296])));
    assert_eq!(kinds("course.log")[1], ("two-votes", vec![56, 74]));
    assert_eq!(kinds("raft-commit-back.log"), [("commit-goes-back", vec![234, 242])]);
    assert_eq!(
        kinds("raft-figure8.log"),
        [("test-failed", vec![280]), ("different-commands", vec![131, 279])]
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
        &["LEAD S0 became leader T1", "LEAD S1 became leader T2", "LEAD S0 Leader, sending heartbeats"][..],
        &["CMIT S0 commitIndex -> 5", "PERS S0 restarted", "CMIT S0 commitIndex -> 2"],
        &["CMIT S0 commitIndex -> 5", "TEST crash S0", "CMIT S0 commitIndex -> 2"],
        &["CMIT S0 update commitIndex to 5", "CMIT S0 commit 4", "CMIT S0 commit 5"],
        &[
            "CMIT S0 applied index=1 command=7",
            "CMIT S1 applied index=1 command=7",
            "CMIT S0 applied index=1 command=7",
        ],
        &["CMIT S0 apply: commitIndex=3 index=1 cmd=101", "CMIT S0 apply: commitIndex=3 index=2 cmd=102"],
        &["CMIT S0 applied op Put clientId 7 index 1", "CMIT S0 applied op Get clientId 7 index 2"],
        &[
            "LEAD S0 became leader T1",
            "TERM S0 updates term to 2",
            "LEAD S1 became leader T2",
            "TIMR S0 T2 Leader, ticks",
        ],
        &["LEAD S0 became leader T3", "VOTE S1 became candidate T4", "LEAD S1 became leader: [{Term:3}]"],
        &["VOTE S0 voted for S1 in T2", "VOTE S0 voted for S1 in T2", "VOTE S0 voted for S2 in T3"],
        &["VOTE S0 became candidate T2", "VOTE S0 -> S1 vote granted T2", "VOTE S0 -> S2 vote granted T2"],
        &["VOTE S0 starts an election T1", "LEAD S0 won", "VOTE S1 starts an election", "LEAD S1 won"],
    ] {
        assert_eq!(findings(&run(&log(lines))), [], "{lines:?}");
    }
}

#[test]
fn a_leader_has_the_term_of_its_election() {
    let lines =
        ["VOTE S0 starts an election T1", "VOTE S1 starts an election T1", "LEAD S0 won", "LEAD S1 won"];
    assert_eq!(findings(&run(&log(&lines))), [("two-leaders", vec![3, 4])]);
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
    let restarted = read("090000 LEAD S0 became leader T1\n000100 LEAD S1 became leader T1\n");
    assert_eq!(restarted.runs.len(), 2);
}

#[test]
fn unparsed_lines_keep_their_lane_and_an_outlier_timestamp_is_ignored() {
    let log = read(
        "000010 INFO S0 hello\n000020 INFO S1 hello\n  more of the same\n#%& garbled, to S0\n99999999 INFO S0 late\n000030 INFO S0 bye\n",
    );
    let run = &log.runs[0];
    let unread: Vec<_> = run
        .events
        .iter()
        .filter(|event| event.is_unread)
        .map(|event| (event.line, run.lane(event.lane)))
        .collect();
    assert_eq!((unread, log.unread_lines()), (vec![(3, "S1"), (4, "S0")], 2));
    let spiked = super::run("000010 INFO S0 a\n99999999 INFO S0 b\n000030 INFO S0 c\n");
    assert_eq!(spiked.extent(), (1_000, 3_000));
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
        "VOTE S1 grants its vote to S0 T1",
        "TIMR S1 tick",
        "VOTE S0 <- S1 got a vote",
    ]));
    let ends: Vec<_> = run.arrows.iter().map(|arrow| (arrow.sent, arrow.received)).collect();
    assert_eq!(ends, [(Some(1), None), (Some(0), Some(3)), (Some(3), Some(5))]);
    assert_eq!(listed(&run, &Query { causes_of: Some(5), ..Query::default() }), [1, 2, 4, 6]);
    let search = |typed| listed(&run, &Query { text: TextFilter::new(typed), ..Query::default() });
    assert_eq!(
        [search("S0 -> s2"), search("vote -asking"), search("tick|got"), search("\"its vote\"")],
        [vec![2], vec![4, 6], vec![3, 5, 6], vec![4]]
    );
    let narrow =
        Query { hidden_lanes: vec![0], hidden_topics: vec![Some(0)], from: Some(4_000), ..Query::default() };
    assert_eq!(listed(&run, &narrow), [5]);
    assert_eq!(
        ["3", "2.5 ms", "0.003s", "000030"].map(|typed| run.event_at_time(typed)),
        [Ok(2), Ok(2), Ok(2), Ok(2)]
    );
    assert_eq!((run.event_in_line("4"), run.event_in_line("7").is_err()), (Ok(3), true));
}

#[test]
fn a_custom_regex_reads_another_log_layout() {
    let text = "12:00:01.5 <alpha> won the election, term 4\n12:00:01.6 <beta> won the election, term 4\n12:00:01.7 <beta> ping to alpha\nrest\n";
    let pattern = Pattern::new(r"(?<time>\S+) <(?<node>\w+)> (?<event>.*)").unwrap();
    let log = netsplit_own_runs::read(text, Some(&pattern)).unwrap();
    let run = &log.runs[0];
    assert_eq!(
        (findings(run), run.arrows.len(), run.extent(), log.unread_lines()),
        (vec![("two-leaders", vec![1, 2])], 1, (0, 200_000), 1)
    );
    assert!(Pattern::new("(?<event>.*)").is_err() && Pattern::new("(?<node>").is_err());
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
        (&["CMIT S0 commitIndex 5 -> 4"], "commits all entries"),
        (&["LEAD S0 became leader T1", "TEST S0 disconnected"], "both believe"),
        (&["LEAD S0 became leader T1", "TEST S0 crashed"], "elected leader of term 2"),
        (&["TIMR S0 became candidate T1"], "elected leader of term 1"),
        (&["LEAD S0 became leader T1"], "commits all entries"),
    ];
    for (lines, wanted) in cases {
        let address = counterpart(&run(&log(lines)), lines.len() as u32 - 1).address;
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
fn a_delayed_request_is_recognised_by_its_previous_index() {
    let run =
        run("000100 LOG1 S0 -> S1 PLI:7\n009000 LOG1 S0 -> S1 PLI:9\n009100 LOG2 S1 <- S0 stored after 7\n");
    assert!(run.arrows.iter().any(|arrow| (arrow.sent, arrow.received) == (Some(0), Some(2))));
}

#[test]
fn violations_are_found_under_other_prefixes_and_wordings() {
    for (kind, first, second) in [
        (
            "two-leaders",
            "2026/03/01 12:00:00 [0] becomes leader in term 1",
            "2026/03/01 12:00:01 [1] becomes leader in term 1",
        ),
        ("two-leaders", "{Node 0} became leader T1", "[Leader] S1 became leader T1"),
        ("two-leaders", "000100 dLeader S0 became leader T1", "000100 ELECTION S1 wins the election T1"),
        ("commit-goes-back", "S0 restarted, sets commitIndex: 5", "S0 sets commitIndex: 3"),
        (
            "different-commands",
            "S0 apply {CommandValid:true Command:101 CommandIndex:1 SnapshotValid:false SnapshotIndex:0}",
            "S1 apply {CommandValid:true Command:102 CommandIndex:1 SnapshotValid:false SnapshotIndex:0}",
        ),
    ] {
        assert_eq!(findings(&run(&format!("{first}\n{second}\n"))), [(kind, vec![1, 2])], "{first}");
    }
}

#[test]
fn a_lower_commit_index_is_inconclusive_in_a_test_that_restarts_servers() {
    let run =
        run("=== RUN TestPersist1\nS0 sets commitIndex to 5\nS0 sets commitIndex to 3\nS0 {\"S0\":1}\n");
    assert_eq!((run.findings.len(), run.checks[1].status), (0, CheckStatus::Unknown));
}

/// Returns the line number of the first finding's likely cause.
fn cause(lines: &[&str]) -> Option<u32> {
    let run = run(&log(lines));
    run.findings[0].cause.as_ref().map(|cause| run.event(cause.event).line)
}

#[test]
fn a_vote_from_an_earlier_term_explains_two_leaders() {
    for (vote, line) in
        [("granted in T2", Some(2)), ("granted in T3", None), ("reply T2 granted=false", None)]
    {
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
        let start = ["TERM S1 became follower T2", "LOG2 S1 lastLogIndex=5"];
        let end = ["APLY S0 applied index=5 command=1", "APLY S1 applied index=5 command=2"];
        cause(&[&start[..], &[&grown, &between, &shrunk], &end].concat())
    };
    assert_eq!(with("last index now 7", "idle", "lastLogIndex 7 -> 4"), Some(5));
    assert_eq!(with("last index now 7", "idle", "lastLogIndex 7 -> 5"), None, "the entry is still there");
    assert_eq!(
        with("last index now 5", "idle", "last index now 4"),
        None,
        "an old leader's entries can conflict"
    );
    assert_eq!(with("last index now 7", "became follower T3", "last index now 4"), None);
    assert_eq!(with("last index now 7", "idle", "<- S2 RequestVote lastLogIndex=4"), None);
    assert_eq!(with("last index now 7", "idle", "lastIncludedIndex=4"), None);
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
