//! Tests for the faults that logs and histories report.

use super::{file, run};
use netsplit_logs::Run;
use netsplit_sim::Health;

/// Describes each fault with its times in ms, or in steps.
fn intervals(run: &Run) -> Vec<String> {
    let describe = |fault: &netsplit_logs::FaultInterval| {
        let until = fault.until.map_or_default(|until| (until / 1_000).to_string());
        format!("{} {}..{until}", fault.label(), fault.from / 1_000)
    };
    run.faults.iter().map(describe).collect()
}

/// Describes each server after the last line.
fn states(run: &Run) -> Vec<String> {
    let describe = |lane| {
        let state = run.state(lane, run.events.len() as u32 - 1);
        let role = if state.health == Health::Crashed { "crashed" } else { state.glyph.role.id() };
        format!("{role}{}", if state.is_disconnected { "/cut" } else { "" })
    };
    (0..run.nodes().len() as u16).map(describe).collect()
}

#[test]
fn a_heal_that_throws_an_exception_does_not_end_the_partition() {
    assert!(matches!(&run(&file("jepsen.edn")).faults[..], [only] if only.until > Some(900_000)));
}

/// The operations of a nemesis, one in each step from 1, and the faults that they amount to.
const NEMESES: [(&[&str], &[&str]); 14] = [
    (
        &[
            ":start-partition :majority",
            r#":start-partition [:isolated {"n1" #{"n3"}, "n2" #{"n3"}, "n3" #{"n1" "n2"}}]"#,
            ":stop-partition nil",
            ":stop-partition :network-healed",
        ],
        &["Partition: n1 n2 | n3 1..4"],
    ),
    (
        &[
            ":start nil",
            r#":start "Cut off {:n1 #{:n2}, :n2 #{:n1}}""#,
            ":stop nil",
            r#":stop "fully connected""#,
        ],
        &["Partition: n1 | n2 1..4"],
    ),
    (
        &[r#":start [:isolated {"n1" #{"n3"}, "n2" #{"n4"}}]"#],
        &["Partition: n1 | n3, n2 | n4, n3 | n1, n4 | n2 1.."],
    ),
    (&[r#":partition [["n1"] ["n2" "n3"]]"#, ":heal nil"], &["Partition: n1 | n2 n3 1..2"]),
    (
        &[
            ":kill :one",
            r#":kill {"n2" :killed}"#,
            ":start :all",
            r#":start {"n1" :already-running, "n2" :started}"#,
        ],
        &["Crash: n2 1..4"],
    ),
    (&[r#":kill ["n1" "n2"]"#, r#":start ["n1"]"#], &["Crash: n1 n2 1..2", "Crash: n2 2.."]),
    (
        &[
            ":start nil",
            r#":start {"n1" [:paused "java"]}"#,
            ":stop nil",
            r#":stop {"n1" [:resumed "java"]}"#,
        ],
        &["Pause: n1 1..4"],
    ),
    (
        &[":start-partition nil", r#":pause ["n1"]"#, ":stop-partition nil", ":start :all", ":resume :all"],
        &["Partition 1..3", "Pause: n1 2..5"],
    ),
    (
        &[r#":bump-clock {"n1" 200}"#, ":check-clock-offsets nil", r#":reset-clock ["n1"]"#],
        &["Clock skew: n1 1..3"],
    ),
    (&[":kill-pd nil", ":start-kv nil", ":start-pd nil"], &["Crash (pd) 1..3"]),
    (&[":start-packet nil", ":stop-packet nil", ":start nil", ":stop nil"], &["Packet 1..2", "Fault 3..4"]),
    (&["[:partition :start] nil", "[:partition :stop] nil"], &["Partition 1..2"]),
    (&[":stop-partition nil", ":start :all", ":compact nil"], &[]),
    (&[r#":kill ["n1"]"#, r#":revive ["n1"]"#], &[]),
];

#[test]
fn the_faults_of_a_nemesis_become_intervals_in_maps_and_in_printed_lines() {
    for (operations, wanted) in NEMESES {
        let mut maps = "{:process 0, :type :invoke, :f :read}\n".to_owned();
        let mut printed = "0\t:invoke\t:read\tnil\n".to_owned();
        for operation in operations {
            let end = if operation.starts_with('[') { operation.rfind(' ') } else { operation.find(' ') };
            let (f, value) = operation.split_at(end.unwrap());
            maps += &format!("{{:process :nemesis, :type :info, :f {f}, :value{value}}}\n");
            printed += &format!(":nemesis\t:info\t{f}\t{}\n", value.trim());
        }
        for text in [maps, printed] {
            assert_eq!(intervals(&run(&text)), wanted, "{text}");
        }
    }
}

/// Reads a log in which S0 leads S1 and S2, and which goes on with `lines`.
fn after_election(lines: &str) -> Run {
    run(&format!("S0 became leader T1\nS1 became follower T1\nS2 became follower T1\n{lines}"))
}

#[test]
fn the_testers_orders_apply_to_every_server_that_they_name() {
    for (lines, wanted) in [
        ("TEST disconnect S1 and S2", "leader follower/cut follower/cut"),
        ("    raft_test.go:120: disconnect S0, S2", "leader/cut follower follower/cut"),
        ("disconnect [0 1]", "leader/cut follower/cut follower"),
        ("crash all\nrestart all but S2", "follower follower crashed"),
        ("disconnect all\nreconnect S1", "leader/cut follower follower/cut"),
        ("disconnect 2 servers\ndisconnect S0 from S1\ncrash all clients", "leader follower follower"),
    ] {
        assert_eq!(states(&after_election(lines)).join(" "), wanted, "{lines}");
    }
}

#[test]
fn healing_reconnects_the_servers_and_ends_the_partition() {
    for heal in ["reconnect all", "heal"] {
        let run = after_election(&format!("partition [0 1] [2]\ndisconnect S1\n{heal}"));
        assert_eq!(states(&run), ["leader", "follower", "follower"], "{heal}");
        assert_eq!(run.partitions[0].period, 4_000..6_000, "{heal}");
        assert_eq!(intervals(&run), ["Partition: S0 S1 | S2 4..6"], "{heal}");
    }
}

#[test]
fn a_leader_that_votes_in_a_later_term_is_no_longer_shown_as_the_leader() {
    assert_eq!(states(&after_election("S0 voted for S1 in T2")), ["node", "follower", "follower"]);
}
