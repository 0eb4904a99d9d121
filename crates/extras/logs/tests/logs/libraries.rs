//! Tests for the logs of etcd and of HashiCorp's Raft.

use super::{authors, file, findings, lines_and_times, read, run, together};
use netsplit_logs::{CheckStatus, Format, Run, counterpart};
use netsplit_sim::Health;

const ONE: &str = "1a00000000000001";
const TWO: &str = "2b00000000000002";
const CANDIDATE: &str = r#"raft: entering candidate state: node="Node at @:1 [Candidate]" term=2"#;
const LEADER: &str = r#"raft: entering leader state: leader="Node at @:1 [Leader]""#;

/// The layouts of etcd's loggers, in which `%` is the second and `$` the message.
const LOGGERS: [&str; 8] = [
    "2025-03-04 10:00:0%.000000 I | raft: $",
    "raft2025/03/04 10:00:0% INFO: $",
    r#"{"level":"info","ts":"2025-03-04T10:00:0%.000+0100","logger":"raft","msg":"$"}"#,
    r#"{"level":"info","ts":174108240%.5,"msg":"$"}"#,
    "2025-03-04T10:00:0%.000Z\tinfo\traft/raft.go:7\t$",
    "Mar 04 10:00:0% host-7 store[88]: $",
    "2025/03/04 10:00:0% store.go:12: [info] $",
    r#"[2025/03/04 10:00:0%.000 +08:00] [INFO] [raft.go:7] ["$"]"#,
];
/// What the programs that collect logs put before each line.
const COLLECTORS: [&str; 6] = [
    "",
    "db-1  | ",
    "[pod/db-1/main] ",
    "Mar 04 12:00:01 db-1 store[88]: ",
    "2025-03-04T10:00:01.5Z stderr F ",
    "2025-03-04T10:00:01.5Z ",
];

/// Returns each node's role and term at the end of a run.
fn roles(run: &Run) -> Vec<(&str, Option<u64>)> {
    let glyphs = (0..run.nodes().len() as u16).map(|lane| run.state(lane, run.events.len() as u32 - 1).glyph);
    glyphs.map(|glyph| (glyph.role.id(), glyph.epoch.map(|epoch| epoch.number))).collect()
}

fn etcd_log(logger: &str, lines: &[(u8, &str)]) -> String {
    let line =
        |(second, said): &(u8, &str)| logger.replace('%', &second.to_string()).replace('$', said) + "\n";
    lines.iter().map(line).collect::<String>().replace("ONE", ONE).replace("TWO", TWO)
}

#[test]
fn an_election_is_read_from_the_joined_files_of_any_of_etcds_loggers() {
    let lines = [
        (2, "ONE became candidate at term 2"),
        (3, "ONE [logterm: 1, index: 3] sent MsgVote request to TWO at term 2"),
        (6, "ONE received MsgVoteResp from TWO at term 2"),
        (7, "ONE became leader at term 2"),
        (8, "cannot reach: TWO (read tcp 10.0.0.2:2380)"),
        (1, "starting up"),
        (4, "TWO became follower at term 2"),
        (5, "TWO [logterm: 1, vote: 0] cast MsgVote for ONE [logterm: 1] at term 2"),
        (9, "raft.node: TWO elected leader ONE at term 2"),
    ];
    for logger in LOGGERS {
        let log = read(&etcd_log(logger, &lines));
        let run = &log.runs[0];
        assert_eq!(
            (log.format, run.extent(), findings(run)),
            (Format::Etcd, (0, 8_000_000), vec![]),
            "{logger}"
        );
        assert_eq!(authors(run), [TWO, ONE, ONE, TWO, TWO, ONE, ONE, ONE, TWO], "{logger}");
        assert_eq!(roles(run), [("leader", Some(2)), ("follower", Some(2))], "{logger}");
        let ends: Vec<_> = run.arrows.iter().map(|arrow| arrow.sent.zip(arrow.received)).collect();
        assert_eq!(ends, [Some((2, 4)), Some((4, 5))], "{logger}");
    }
}

#[test]
fn a_member_can_grant_two_pre_votes_but_not_two_votes() {
    let votes = etcd_log(
        LOGGERS[0],
        &[
            (1, "3 [logterm: 1] cast MsgVote for 1 at term 2"),
            (2, "3 [logterm: 1] cast MsgVote for 2 at term 2"),
        ],
    );
    assert_eq!(findings(&run(&votes)), [("two-votes", vec![1, 2])]);
    assert_eq!(findings(&run(&votes.replace("MsgVote", "MsgPreVote"))), []);
}

#[test]
fn lines_in_whole_seconds_keep_their_place_among_finer_ones() {
    let coarse = etcd_log(LOGGERS[1], &[(1, "ONE became leader at term 2")]);
    let run = run(&format!("2025-03-04 10:00:01.400000 I | etcdserver: ready\n{coarse}"));
    assert_eq!(lines_and_times(&run), [(1, 400), (2, 400)]);
}

#[test]
fn a_panic_that_is_printed_twice_is_one_finding() {
    let run = run(&file("cases/etcd-panic.log"));
    assert_eq!(findings(&run), [("fatal-error", vec![3, 4])]);
    assert!(run.findings[0].message.ends_with("the commit index 57 lies beyond the log"));
}

#[test]
fn a_followers_crash_loop_is_one_finding_and_no_crash_of_a_leader() {
    let run = run(&file("cases/etcd-crash-loop.log"));
    assert_eq!(findings(&run), [("fatal-error", vec![2, 4, 6, 8, 10])]);
    assert_eq!(
        run.findings[0].message,
        "aaaa1111bbbb2222 stopped 5 times with a fatal error: cannot apply an entry"
    );
    assert!((0..10).all(|event| counterpart(&run, event).is_none()));
}

#[test]
fn different_fatal_errors_are_findings_of_their_own_and_none_is_dropped_in_silence() {
    let with_errors = |errors: [&str; 5]| {
        let log = file("cases/etcd-crash-loop.log");
        run(&errors.iter().fold(log, |log, error| log.replacen("cannot apply an entry", error, 1)))
    };
    let two = with_errors(["no disk", "index 9", "index 10", "no disk", "index 11"]);
    assert_eq!(findings(&two), [("fatal-error", vec![2, 8]), ("fatal-error", vec![4, 6, 10])]);
    assert!(two.remarks.is_empty());
    let five = with_errors(["a", "b", "c", "d", "e"]);
    assert_eq!((five.findings.len(), five.remarks.len()), (3, 1));
}

#[test]
fn fatal_lines_are_findings_and_lookalikes_are_not() {
    let etcd = etcd_log(LOGGERS[0], &[(1, "ONE became follower at term 2")]);
    let consul = format!("2025-03-04T10:00:01.0Z [INFO]  {CANDIDATE}\n");
    for (start, line, is_fatal) in [
        (&etcd, "2025-03-04 10:00:01.1 C | etcdmain: no disk", true),
        (&etcd, r#"{"level":"fatal","ts":"2025-03-04T10:00:01.1Z","msg":"no disk","error":"full"}"#, true),
        (&etcd, r#"{"level": "panic", "ts": "2025-03-04T10:00:01.1Z", "msg": "no disk"#, true),
        (&etcd, "2025-03-04T10:00:01.1Z\tFATAL\tetcdmain/etcd.go:2\tno disk", true),
        (&etcd, r#"time="2025-03-04T10:00:01Z" level=fatal msg="no disk""#, true),
        (&etcd, "fatal error: no disk", true),
        (&etcd, "2025-03-04 10:00:01.1 W | etcdserver: caught: panic: no disk", false),
        (&etcd, r#"{"level":"warn","ts":"2025-03-04T10:00:01.1Z","msg":"panic: no disk"}"#, false),
        (&consul, "panic: no disk", true),
        (&consul, "2025/03/04 10:00:01 [FATAL] raft: no disk", true),
        (&consul, r#"2025-03-04T10:00:01.1Z [ERROR] agent: Error starting agent: error="no disk""#, true),
        (&consul, r#"{"@level":"error","@message":"Error starting agent: no disk"}"#, true),
        (&consul, "2025-03-04T10:00:01.1Z [ERROR] raft: no disk", false),
        (&consul, "recovered from a panic: no disk", false),
    ] {
        for collector in COLLECTORS {
            let text = format!("{collector}{start}{collector}{line}");
            let run = run(&text);
            assert_eq!(findings(&run), Vec::from_iter(is_fatal.then(|| ("fatal-error", vec![2]))), "{text}");
            assert!(run.findings.iter().all(|finding| finding.message.contains("no disk")), "{text}");
            assert_eq!((run.lanes.len(), run.state(0, 1).health == Health::Crashed), (1, is_fatal), "{text}");
        }
    }
}

#[test]
fn a_member_that_fails_before_it_prints_its_id_is_not_taken_for_another() {
    let healthy = etcd_log(LOGGERS[0], &[(5, "ONE became follower at term 2")]);
    let failed = "2025-03-04 10:00:01.1 C | etcdmain: no disk";
    assert_eq!(findings(&run(failed)), [("fatal-error", vec![1])]);
    assert_eq!(authors(&together(&[&healthy, failed]).unwrap().runs[0]), ["2.log", ONE]);
    assert_eq!(authors(&run(&(healthy + failed))), ["log", ONE]);
}

#[test]
fn hashicorps_lines_follow_their_container_and_a_leader_has_the_term_of_its_election() {
    let lines = [("a", CANDIDATE), ("b", CANDIDATE), ("a", "kv_7: ready"), ("a", LEADER), ("b", LEADER)].map(
        |(host, said)| format!("{host} | 2025-03-04T10:00:01.100Z [INFO]  {}\n", said.replace('@', host)),
    );
    let whole = run(&lines.concat());
    assert_eq!(authors(&whole), ["a:1", "b:1", "a:1", "a:1", "b:1"]);
    assert_eq!(findings(&whole), [("two-leaders", vec![4, 5])]);
    let excerpt = run(&lines[1..].concat());
    assert_eq!((findings(&excerpt), excerpt.checks[0].status), (vec![], CheckStatus::Unknown));
}

#[test]
fn hashicorps_json_has_a_lane_for_each_container_or_file() {
    let line = |tenths: u8, role: &str, term: &str| {
        format!(
            r#"{{"@level":"info","@message":"entering {role} state","@timestamp":"2025-03-04T10:00:00.{tenths}Z","node":{{}}{term}}}"#
        )
    };
    let lines = [line(3, "candidate", r#","term":2"#), line(4, "leader", ""), line(1, "follower", "")];
    for (log, nodes) in [
        (read(&lines.join("\n")), ["S1", "S2"]),
        (read(&format!("a-1  | {}\nb-1  | {}\na-1  | {}", lines[0], lines[2], lines[1])), ["a-1", "b-1"]),
        (together(&[&lines[..2].join("\n"), &lines[2]]).unwrap(), ["1.log", "2.log"]),
    ] {
        assert_eq!(log.runs[0].nodes(), nodes);
        assert_eq!(roles(&log.runs[0]), [("leader", Some(2)), ("follower", None)]);
    }
}
