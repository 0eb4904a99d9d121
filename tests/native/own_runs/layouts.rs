//! Tests for finding the nodes of a text log, by inference or from a name that the reader points at.

use super::{file, findings, read, run};
use netsplit_own_runs::{Axis, Pattern, Run, example_lines, expression_for};

/// The order in which three nodes print their lines.
const TURNS: [usize; 14] = [0, 1, 2, 0, 0, 2, 1, 0, 2, 2, 1, 0, 1, 2];

/// Repeats `layout`, replacing `@` with the node's name and `%` with the line's number.
fn log(layout: &str, names: [&str; 3]) -> String {
    let line = |(line, node): (usize, &usize)| {
        layout.replace('@', names[*node]).replace('%', &line.to_string()) + "\n"
    };
    TURNS.iter().enumerate().map(line).collect()
}

fn lanes(run: &Run) -> Vec<usize> {
    run.events.iter().map(|event| usize::from(event.lane)).collect()
}

/// Returns each node's role and term at the end of a run.
fn roles(run: &Run) -> Vec<(&str, Option<u64>)> {
    let glyph = |lane| run.state(lane, run.events.len() as u32 - 1).glyph;
    (0..run.nodes().len() as u16)
        .map(glyph)
        .map(|glyph| (glyph.role.id(), glyph.epoch.map(|epoch| epoch.number)))
        .collect()
}

#[test]
fn the_node_is_inferred_from_the_values_that_take_turns() {
    for (layout, example) in [
        ("Follower: @ waits", "Follower: 0"),
        ("2025/03/04 10:00:01 ServerID:@ waits", "ServerID:0"),
        ("Index:@, role:1 waits", "Index:0"),
        ("[1] @ waits", "0"),
        ("[@] % waits", "[0]"),
        ("@:sends entry %", "0"),
        ("[1]peer @ waits", "peer 0"),
        ("Svr @ waits for entry %", "Svr 0"),
        ("step %, id = @, waits", "id = 0"),
        ("2025/03/04 10:00:01 @ 等待 %", "0"),
        ("[%] wombat @ waits", "wombat 0"),
        ("[/home/me/raft.go:1%][term 1][me=@] waits", "me=0"),
        ("I0304 10:00:01.000100 [tick] (@) waits", "(0)"),
        ("节点@ 等待", "节点0"),
        ("10.0.0.1:800@ waits", "10.0.0.1:8000"),
        (r#"{"time":"2025-03-04T10:00:01Z","replica":@,"msg":"waits"}"#, "replica\":0"),
    ] {
        let log = read(&log(layout, ["0", "1", "2"]));
        assert_eq!((lanes(&log.runs[0]), log.unread_lines()), (TURNS.to_vec(), 0), "{layout}");
        assert_eq!(log.node_examples, [example]);
    }
}

#[test]
fn a_loggers_own_numbers_are_no_nodes() {
    for layout in [
        "I0304 10:00:01.000100      16 log.go:34] @ waits",
        "10:00:01.5 [pool-1-thread-^] INFO org.example.Raft - Acceptor @ waits",
        "10:00:01.5 pid=7 tid=^ (@) waits",
        "10:00:01.5 [step ^] [server @] waits",
        "10:00:01.5 c0/n@ waits",
        "10:00:01.5 [kv-7-@] waits",
        "10:00:01.5 No.@ waits",
        "10:00:01.5 [800@] waits for entry %",
        "10:00:01.5 INFO sent the next entry peer=^ node_id=@",
        "10:00:01 raft.go 3^ : @ waits",
        "Tue Mar  4 10:00:01 2025 @ waits",
        "2025/03/04 10:00:01 2025-03-04 10:00:01.5 +0800 CST m=+0.^1 @ waits",
        "1^ ms [@:7] waits",
        "00010^ TERM @ waits",
        "&{^ true} @ waits",
        "2025/03/04 util.go:10: @ waits",
        "04.03.2025 @ waits",
        "10:00:01:500 @ waits",
        "10:00:01 INFO RaftNode:13^ - node @ waits",
        "10:00:01 ==TICK^== @ waits",
        "100%:@ waits",
        r#"{"level":3^,"nodeId":@,"msg":"waits"}"#,
        "10:00:01 Peer:-@ waits",
        "10:00:01 ServerId|Term: @|^ waits",
        "10:00:01 term/node: ^/@ waits",
        "10:00:01 term=1,role=^,rf=@ waits",
        "10:00:01 [@T1S^] waits",
        "10:00:01 tick state=0 rf.me=@ len(log)=1",
        "10:00:01 [@.^] waits",
        "10:00:01 10@: waits",
        "10:00:01 心跳! @号任务",
        "10:00:01 {true {put x} ^ 1} node @ waits",
    ] {
        let turn = |(line, text): (usize, &str)| text.replace('^', &(line % 2).to_string()) + "\n";
        let text: String = log(layout, ["0", "1", "2"]).lines().enumerate().map(turn).collect();
        assert_eq!(lanes(&run(&text)), TURNS, "{layout}");
    }
}

#[test]
fn a_node_that_introduces_itself_is_the_author() {
    for layout in [
        "server 1 asks me: @",
        "leader 0 is late, I am @",
        "来自节点1 当前节点@ 等待",
        "role = 1, my id = @, waits",
        "no answer from 1, my id is @",
        "has a new follower=[node1], self=[node@]",
    ] {
        assert_eq!(lanes(&run(&log(&format!("10:00:01.5 {layout}"), ["0", "1", "2"]))), TURNS, "{layout}");
    }
}

#[test]
fn a_term_of_its_own_is_not_the_node() {
    let run = run(&(log("10:00:01 S@ waits", ["0", "1", "2"]) + "10:00:02 S1 compares terms (me:48)\n"));
    assert_eq!(run.nodes(), ["S0", "S1", "S2"]);
}

#[test]
fn a_number_before_a_verb_is_a_node() {
    for layout in ["State : @ became a candidate", "State : Term 4: @ has a new role"] {
        let text = log(&format!("10:00:01 {layout}\n10:00:01 all is well"), ["0", "1", "2"]);
        assert_eq!(run(&text).nodes(), ["S0", "S1", "S2"], "{layout}");
    }
    // These nodes take no turns.
    assert_eq!(lanes(&run("0 starts\n0 becomes leader\n2 starts\n2 becomes leader\n")), [0, 0, 1, 1]);
}

#[test]
fn a_sentence_that_starts_in_the_middle_of_a_line_is_no_evidence() {
    let rivals =
        |start: &str| format!("{start}0 becomes leader in term 3\n{start}1 becomes leader in term 3\n");
    let is_accused = |text: &str| run(text).findings.iter().any(|finding| finding.kind == "two-leaders");
    assert_eq!((is_accused(&rivals("")), is_accused(&rivals("suppose that: "))), (true, false));
}

#[test]
fn a_port_is_told_from_a_time() {
    let ports = run(&log("@ waits\nstill here", ["8001", "8002", "8003"]));
    assert_eq!(
        (ports.nodes(), ports.axis),
        (&["S8001", "S8002", "S8003"].map(String::from)[..], Axis::Order)
    );
    let times = run(&log("100% S@ waits", ["0", "1", "2"]));
    assert_eq!((lanes(&times), times.axis), (TURNS.to_vec(), Axis::Time));
}

#[test]
fn each_group_has_lanes_of_its_own() {
    for layout in
        ["^ of gid @ waits", "kv gid@ me^ waits", "kvserver@ ^ waits", "raft(@,^) waits", "[@ ^] waits"]
    {
        let text = log(&format!("10:00:01 {layout}"), ["100", "100", "101"]);
        let servers =
            text.lines().zip(TURNS).map(|(line, node)| line.replace('^', &(node % 2).to_string()) + "\n");
        assert_eq!(run(&servers.collect::<String>()).nodes(), ["100-0", "100-1", "101-0"], "{layout}");
    }
}

#[test]
fn other_numbers_do_not_displace_named_servers() {
    let rounds = "round 4 starts\nround 5 starts\n7号日志 已提交\n";
    assert_eq!(run(&(log("S@ waits", ["0", "1", "2"]) + rounds)).nodes(), ["S0", "S1", "S2"]);
    let late = run("1200 S0 waits\n1201 S1 waits\n1200 S2 waits\n1202 S0 waits\n");
    assert_eq!((lanes(&late), late.axis), (vec![0, 1, 2, 0], Axis::Time));
    assert_eq!(run(&log("node @ round 1 waits", ["101", "102", "103"])).nodes(), ["S101", "S102", "S103"]);
}

#[test]
fn a_bracket_that_often_stands_alone_holds_the_node() {
    let text = "[1]: sends\n[1]: 0 agrees\n[1]: 2 agrees\n".repeat(4) + "[0]: waits\n[1]: sends\n";
    assert_eq!(lanes(&run(&text))[..12], [1; 12]);
}

#[test]
fn a_date_in_a_sentence_is_no_node() {
    let run = run(&(log("me = @, waits", ["0", "1", "2"]) + "last heard: node 2025-03-04\n"));
    assert_eq!(run.nodes(), ["S0", "S1", "S2"]);
}

#[test]
fn nodes_that_only_start_up_are_recognised_by_their_numbers() {
    let start = |node| format!("10:00:01 [{node}] loads\n{}", "10:00:01 nothing yet\n".repeat(25));
    assert_eq!(run(&(0..3).map(start).collect::<String>()).nodes(), ["S0", "S1", "S2"]);
}

#[test]
fn a_candidates_initial_is_no_client() {
    let run = run(&(log("000100 TIMR S@ waits", ["0", "1", "2"]) + "000101 VOTE C2 asks for a vote\n"));
    assert_eq!((lanes(&run).last(), run.nodes().len()), (Some(&2), 3));
}

#[test]
fn a_rising_value_gives_way_to_one_that_takes_turns() {
    // The nodes disagree on the term for a while, so the terms return too.
    let terms = [1, 1, 1, 2, 1, 2, 2, 3, 2, 3, 3, 4, 3, 4];
    for layout in ["[vote-^] p@ waits", "[Raft ^] @ waits", "[^] Server @ waits"] {
        let text = log(layout, ["0", "1", "2"]);
        let lines = text.lines().zip(terms).map(|(line, term)| line.replace('^', &term.to_string()) + "\n");
        assert_eq!(lanes(&run(&lines.collect::<String>())), TURNS, "{layout}");
    }
}

#[test]
fn a_few_stray_values_do_not_hide_the_nodes() {
    let strays =
        (0..20).map(|stray| log("@ waits", ["0", "1", "2"]) + &format!("{} is the command\n", 40 + stray));
    assert_eq!(run(&strays.collect::<String>()).nodes(), ["S0", "S1", "S2"]);
    let commands = "11 was added\n12 was added\n".repeat(2);
    assert_eq!(run(&(log("@ waits", ["0", "1", "2"]) + &commands)).nodes(), ["S0", "S1", "S2"]);
    // The nodes of a ring aren't numbered consecutively.
    assert_eq!(run(&log("@ waits", ["3", "5", "17"])).nodes(), ["S3", "S5", "S17"]);
}

#[test]
fn the_initials_of_levels_and_roles_are_no_nodes() {
    for initials in [["I", "W", "E"], ["F", "C", "L"]] {
        assert!(read(&log("10:00:01.5 [@] waits", initials)).is_nameless(), "{initials:?}");
    }
}

#[test]
fn a_count_of_nodes_is_no_node() {
    assert_eq!(run(&(log("@ waits", ["0", "1", "2"]) + "3 nodes are up\n")).nodes(), ["S0", "S1", "S2"]);
}

#[test]
fn a_rare_label_names_the_subject() {
    let others = "[ticker 1] fires\n0 follows Server 2\nstarted with ID 1\n";
    let run = run(&(log("Server @ waits", ["0", "1", "2"]) + others));
    assert_eq!(lanes(&run)[TURNS.len()..], [1, 0, 1]);
}

#[test]
fn a_log_opens_even_if_few_of_its_lines_name_a_node() {
    let text = log("Node @ waits\nstill here\nstill here\nstill here\nstill here", ["0", "1", "2"]);
    assert_eq!(run(&text).nodes(), ["S0", "S1", "S2"]);
}

#[test]
fn a_field_can_name_its_node_with_a_word() {
    for (layout, names) in [
        ("10:00:01.5 [@] waits", ["node-a", "node-b", "node-c"]),
        ("Node @ waits", ["A", "B", "C"]),
        ("[@] term=1 waits", ["A", "B", "C"]),
        ("[@][db] | 10:00:01.5 waits", ["db-kx", "db-qa", "db-zt"]),
        ("kv | @ waits", ["100-0", "100-1", "101-0"]),
        ("server @ waits", ["100:0", "100:1", "101:0"]),
        (r#"time=10:00:01 msg="waits" node=@"#, ["ann", "bob", "cy"]),
        ("@  | 10:00:01.5 raft 1 waits", ["db-east-1", "db-north-1", "db-west-1"]),
        ("INFO <@> writes to ann", ["ann", "bob", "cy"]),
    ] {
        let text = log(layout, names).replacen("to ann", "to bob", 1).replacen("to ann", "to cy", 1);
        let run = run(&text);
        assert_eq!((lanes(&run), run.nodes()), (TURNS.to_vec(), &names.map(String::from)[..]), "{layout}");
    }
}

#[test]
fn a_number_without_a_sentence_is_no_node() {
    assert_eq!(run(&(log("@ waits", ["0", "1", "2"]) + "STEP 7\n")).nodes(), ["S0", "S1", "S2"]);
}

#[test]
fn a_repeated_value_does_not_outweigh_named_servers() {
    let polls = "10:00:02 poll(100) finds nothing\n".repeat(20);
    assert_eq!(run(&format!("10:00:01 node 0 waits\n10:00:01 node 1 waits\n{polls}")).nodes(), ["S0", "S1"]);
}

#[test]
fn in_one_nodes_file_a_mentioned_node_prints_nothing() {
    let run = run(&("[node 1] waits\n".repeat(5) + "we have lost node 2\n"));
    assert_eq!(lanes(&run), [0; 6]);
}

#[test]
fn a_node_that_acts_late_in_its_line_has_printed_it() {
    for line in ["the term is 1 and node 2 applies it", "nothing to apply on node 2"] {
        assert_eq!(lanes(&run(&("[node 1] waits\n".repeat(5) + line))).last(), Some(&1), "{line}");
    }
}

#[test]
fn a_requests_id_is_no_node() {
    assert_eq!(run(&"10:00:01.5 the request has failed, id=7300412985561\n".repeat(9)).lanes, ["log"]);
}

#[test]
fn etcds_members_are_read_after_any_loggers_columns() {
    let one = "1a00000000000001";
    let two = "2b00000000000002";
    for start in ["Mar 01 10:00:01 host-7 store[88]: ", "2025/03/01 10:00:01 store.go:12: [info] "] {
        let said = [
            format!("{one} became leader at term 2"),
            format!("cannot reach: {two} (read tcp 10.0.0.2:2380)"),
            format!("raft.node: {two} elected leader {one} at term 2"),
        ];
        let run = run(&said.map(|said| format!("{start}{said}\n")).concat());
        assert_eq!((run.lanes.len(), lanes(&run), findings(&run)), (2, vec![0, 0, 1], vec![]), "{start}");
    }
}

#[test]
fn hashicorps_name_for_a_node_is_enough() {
    let text = "10:00:01 the state is now Node at db:1 [Leader]\n10:00:02 a snapshot is due\n";
    assert_eq!(run(text).lanes, ["db:1"]);
}

#[test]
fn files_that_are_joined_end_to_end_keep_their_nodes() {
    let text: String =
        (0..12).map(|line| format!("acceptor {} waits\n", line / 4)).collect::<Vec<_>>().concat();
    assert_eq!(run(&text).nodes(), ["S0", "S1", "S2"]);
}

#[test]
fn a_log_that_names_no_node_opens_in_one_lane() {
    let text = log("10:00:01.5 [Thread-@] lost the connection again", ["0", "1", "2"]);
    let log = read(&(text + "10:00:02.5 gave up at last peer=2\n10:00:03.5 10.0.0.2:80 refused\n"));
    assert!(log.is_nameless());
    assert_eq!(log.runs[0].lanes.last().unwrap(), "log");
}

#[test]
fn a_line_without_a_subject_goes_to_its_likely_author() {
    let others = "a reply from 0 to 1\nsent a request from 2 to 0\nthe race was won by 1\n\
        a heartbeat to 1 from leader 0\nreceived a request from 0 to 2\n\
        entry 2 is now stored in 1\nheard a ping from 2 at 0\n";
    let run = run(&(log("[@] waits", ["0", "1", "2"]) + others));
    assert_eq!(lanes(&run)[TURNS.len()..], [1, 2, 1, 0, 2, 1, 0]);
}

#[test]
fn hashicorps_json_has_a_lane_for_each_container_or_file() {
    let line = |second: u8, role: &str, term: &str| {
        format!(
            r#"{{"@level":"info","@message":"entering {role} state","@module":"raft","@timestamp":"2025-03-04T10:00:0{second}.000000Z","node":{{}}{term}}}"#
        )
    };
    let lines = [line(3, "candidate", r#","term":2"#), line(4, "leader", ""), line(1, "follower", "")];
    let joined = run(&lines.join("\n"));
    assert_eq!(roles(&joined), [("leader", Some(2)), ("follower", None)]);
    let composed = run(&format!("a-1  | {}\nb-1  | {}\na-1  | {}", lines[0], lines[2], lines[1]));
    assert_eq!((composed.nodes(), roles(&composed)), (&["a-1", "b-1"].map(String::from)[..], roles(&joined)));
}

#[test]
fn a_counter_is_no_node_and_the_testers_lines_open_alone() {
    let run = run(&format!("Test (3C): churn ...\n{}--- FAIL: TestChurn\n", log("round %", [""; 3])));
    assert_eq!((run.nodes().len(), findings(&run)), (0, vec![("test-failed", vec![16])]));
}

#[test]
fn the_goroutines_of_a_stack_trace_are_no_nodes() {
    let trace = log(
        "goroutine 2@ [select]:\nraft.(*Raft).tick(0xc00016c460)\n\t/src/raft.go:9 +0x77",
        ["0", "1", "2"],
    );
    assert_eq!(run(&format!("node 0 starts\npanic: test timed out\n{trace}")).nodes(), ["S0"]);
}

#[test]
fn a_name_inside_a_command_is_no_node() {
    assert_eq!(run(&file("cases/node-inside-command.log")).nodes(), ["S0", "S1"]);
}

#[test]
fn the_students_own_time_is_preferred_to_gos() {
    let run = run(&file("cases/two-times.log"));
    assert_eq!(
        (roles(&run), run.extent()),
        (vec![("leader", Some(1)), ("follower", Some(1))], (120_000, 910_000))
    );
}

#[test]
fn wrapped_lines_stay_in_their_nodes_column() {
    let pad = |node: usize, text: &str| format!("{}{text}\n", " ".repeat(20 * node));
    let text: String = TURNS.iter().map(|node| pad(*node, &format!("S{node} waits for"))).collect();
    let run = run(&(text + &pad(2, "S0, the leader")));
    assert_eq!(lanes(&run).last(), Some(&2));
}

#[test]
fn etcds_members_are_read_from_text_and_json() {
    let text = run(&file("cases/etcd-style.log"));
    assert_eq!(roles(&text), [("leader", Some(2)), ("follower", Some(2))]);
    let one = "1a00000000000001";
    let two = "2b00000000000002";
    let lines = [
        ("03-01T00:00:00.001", format!("{one} became candidate at term 2")),
        (
            "03-01T00:00:00.002",
            format!("{one} [logterm: 1, index: 3] sent MsgVote request to {two} at term 2"),
        ),
        ("03-01T00:00:00.004", format!("{one} became leader at term 2")),
        ("02-28T23:59:59", "starting up".to_owned()),
        (
            "03-01T00:00:00.003",
            format!("{two} [logterm: 1, vote: 0] cast MsgVote for {one} [logterm: 1] at term 2"),
        ),
        ("03-01T00:00:00.005", format!("raft.node: {two} elected leader {one} at term 2")),
    ];
    let json = run(&lines
        .map(|(time, said)| format!(r#"{{"ts":"2025-{time}Z","caller":"raft/raft.go:1","msg":"{said}"}}"#))
        .join("\n"));
    assert_eq!((lanes(&json), json.extent()), (vec![1, 0, 0, 1, 0, 1], (0, 1_005_000)));
    assert_eq!((roles(&json), findings(&json)), (roles(&text), vec![]));
    assert!(json.arrows.iter().any(|arrow| (arrow.sent, arrow.received) == (Some(2), Some(3))));
}

#[test]
fn hashicorps_lines_follow_their_container_and_guesses_are_no_evidence() {
    let lines = [
        ("a", r#"entering candidate state: node="Node at alpha:1 [Candidate]" term=2"#),
        ("b", r#"entering candidate state: node="Node at beta:1 [Candidate]" term=2"#),
        ("a", "election won: term=2 tally=2"),
        ("a", r#"entering leader state: leader="Node at alpha:1 [Leader]""#),
    ];
    let log = |has_containers: bool| {
        let prefix = |container| if has_containers { format!("{container} | ") } else { String::new() };
        run(&lines
            .map(|(container, said)| {
                format!("{}2025-03-04T10:00:01.100Z [INFO]  raft: {said}\n", prefix(container))
            })
            .concat())
    };
    assert_eq!(lanes(&log(true)), [0, 1, 0, 0]);
    for run in [log(true), log(false)] {
        assert_eq!(roles(&run), [("leader", Some(2)), ("candidate", Some(2))]);
    }
}

#[test]
fn a_click_on_one_name_finds_the_node_of_every_line() {
    for (layout, names) in [
        ("@ says hello", ["ann", "bob", "cy"]),
        ("10:00:01.5 step % <@> waits (a+b)", ["kv-a", "kv-b", "kv-c"]),
        ("S% is seen by host=@", ["east", "north", "west"]),
        ("[%|@] waits", ["w7", "w8", "w9"]),
        ("é % @ waits", ["10.0.0.1:80", "10.0.0.2:80", "10.0.0.3:80"]),
    ] {
        let text = log(layout, names);
        let line = &example_lines(&text)[0];
        let word = line.words.iter().position(|word| line.text[word.clone()] == *names[0]).unwrap();
        let source = expression_for(&text, line, word);
        let log = netsplit_own_runs::read(&text, Some(&Pattern::new(&source).unwrap())).unwrap();
        assert_eq!((lanes(&log.runs[0]), log.unread_lines()), (TURNS.to_vec(), 0), "{source}");
    }
}

#[test]
fn labels_keep_the_part_in_which_long_names_differ() {
    let labels = run(&file("cases/similar-lane-names.log")).lane_labels(12);
    assert_eq!(labels, ["…ad[reader-1", "…ad[reader-2", "…ad[writer-1"]);
}
