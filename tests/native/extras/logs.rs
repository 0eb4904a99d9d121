//! Tests for `netsplit open`, for `netsplit render` with a log, and for the examples in `docs/own-runs.md`.

use crate::command_line::run_cli;
use crate::harness::Counter;
use netsplit_harness::Explorer;
use netsplit_logs::{EXAMPLES, Log};

/// Returns the path of one of the page's examples.
fn path(name: &str) -> String {
    format!("static/extras/own_runs/{name}")
}

fn case(name: &str) -> String {
    format!("crates/extras/logs/tests/logs/files/cases/{name}")
}

fn read(path: &str) -> Log {
    netsplit_logs::read(&std::fs::read_to_string(path).unwrap(), None).unwrap()
}

fn temporary(name: &str) -> String {
    format!("{}/{name}", env!("CARGO_TARGET_TMPDIR"))
}

/// In `docs/own-runs.md`, each `log` block is followed by the output of `netsplit open` for that log.
#[test]
fn the_documented_example_logs_print_the_documented_output() {
    let examples: Vec<&str> = include_str!("../../../docs/own-runs.md").split("```log\n").skip(1).collect();
    assert!(examples.len() >= 5);
    for example in examples {
        let (log, rest) = example.split_once("```").unwrap();
        let wanted = rest.split_once("```text\n").unwrap().1.split_once("```").unwrap().0;
        std::fs::write(temporary("example.log"), log).unwrap();
        let (_, printed, _) = run_cli(&["open", &temporary("example.log")]);
        assert!(printed.contains(wanted), "{printed}");
    }
}

#[test]
fn every_example_is_recognised_and_drawn() {
    for (format, _, name) in EXAMPLES {
        let (code, printed, _) = run_cli(&["open", &path(name), "--json"]);
        assert_eq!(
            (code, &serde_json::from_str::<serde_json::Value>(&printed).unwrap()["format"]),
            (Some(0), &format.id().into())
        );
        let (_, svg, errors) = run_cli(&["render", &path(name), "--show", "diagram"]);
        let picture = roxmltree::Document::parse(&svg).unwrap_or_else(|_| panic!("{errors}"));
        let texts: Vec<_> = picture.descendants().filter_map(|node| node.text()).collect();
        // Netsplit's own export is replayed in its lab, where the nodes have readable names.
        let is_replayed = name == "netsplit.json" && texts.contains(&"Bank A");
        assert!(
            is_replayed || read(&path(name)).runs[0].nodes().iter().all(|node| texts.contains(&&**node)),
            "{name}"
        );
    }
}

#[test]
fn an_exported_trace_gives_the_same_picture_again() {
    let trace = temporary("own-trace.json");
    let run = ["raft", "--scenario", "leader-dies"];
    run_cli(&[&["run", "--until", "900ms", "--trace", &trace], &run[..]].concat());
    let (_, original, _) = run_cli(&[&["render", "--at", "900ms", "--show", "both"], &run[..]].concat());
    assert!(original.starts_with("<svg"));
    assert_eq!(run_cli(&["render", &trace, "--show", "both"]).1, original);
}

#[test]
fn lines_can_be_searched_and_mistakes_are_explained() {
    let log = path("course.log");
    let (_, lines, _) = run_cli(&[
        "open",
        &log,
        "--node",
        "S2",
        "--topic",
        "LEAD",
        "--from",
        "4s",
        "--find",
        "became leader",
    ]);
    assert!(lines.lines().count() == 1 && lines.contains("line 381"), "{lines}");
    let readme = concat!(env!("CARGO_MANIFEST_DIR"), "/LICENSE-MIT");
    for (args, wanted) in [
        (&["open", &log, "--node", "S9"][..], "S0, S1, S2"),
        (&["open", &log, "--run", "7"], "1 run"),
        (&["open", &log, "--regex", "("], "--regex"),
        (&["open", readme], ":process 0"),
        (&["open", &case("logger-number-as-node.log")], r"as-node.log --regex 'server=(?<node>\d+)'"),
        (&["render", &path("otlp.json"), "--show", "stage"], "diagram"),
    ] {
        let (code, _, errors) = run_cli(args);
        assert!(code == Some(2) && errors.contains(wanted), "{args:?}: {errors}");
    }
}

#[test]
fn several_files_are_merged_and_each_line_names_its_file() {
    let files = ["merged-1.log", "merged-2.log"].map(temporary);
    std::fs::write(&files[0], "10:00:05 S1 became leader T1").unwrap();
    std::fs::write(&files[1], "10:00:01 S2 became leader T1").unwrap();
    let (_, printed, _) = run_cli(&["open", &files[0], &files[1]]);
    assert!(printed.contains("Two leaders in term 1: S2 and S1."), "{printed}");
    assert!(printed.contains(&format!("S2 became leader T1  ({}:1)", files[1])), "{printed}");
}

#[test]
fn a_labs_trace_has_a_bar_for_its_partition() {
    let trace = temporary("partition-trace.json");
    run_cli(&["run", "raft", "--scenario", "leader-in-minority", "--trace", &trace]);
    let log = read(&trace);
    let [run] = &log.runs[..] else { panic!("a trace holds one run") };
    let [fault] = &run.faults[..] else { panic!("the scene has one fault") };
    assert!(fault.label().contains("separates"), "{}", fault.label());
    assert_eq!((fault.from / 1_000, fault.until.map(|until| until / 1_000)), (500, Some(1_500)));
}

#[test]
fn a_recording_from_the_harness_opens_with_its_violation() {
    let run = Explorer::of::<Counter<false>>().find().expect("a restart loses the count");
    let opened = &netsplit_logs::read(&run.recording(), None).expect("the format is known").runs[0];
    assert_eq!(opened.findings[0].message, "The property “Monotonicity” is violated: The counter went back.");
    assert!(opened.findings[0].at > 0);
}

#[test]
fn a_partition_is_a_labelled_interval_with_the_stale_read_inside() {
    let path = &case("fault-intervals.edn");
    let (_, printed, _) = run_cli(&["open", path]);
    assert!(printed.contains("fault     Partition: n1 | n2 n3, from 200 ms to 900 ms"), "{printed}");
    assert!(printed.contains("During this fault: Partition: n1 | n2 n3"), "{printed}");
    let (_, svg, _) = run_cli(&["render", path, "--show", "diagram"]);
    assert!(svg.contains(">Partition: n1 | n2 n3</text>"), "{svg}");
}

#[test]
fn a_log_is_read_with_any_byte_order_mark_line_ends_and_spaces_and_a_malformed_one_is_refused() {
    let wide = crate::files::utf16("\u{feff}S0 became leader T1\rS1\u{a0}became leader T1", u16::to_le_bytes);
    let folder =
        crate::files::Folder::with("logs", &[("a.log", &wide), ("b.log", b"S0 hello\nS1 Z\xfcrich")]);
    assert!(folder.run("open a.log").1.contains("Two leaders in term 1: S0 and S1."));
    folder.assert_refused("open b.log", "line 2 isn't text in UTF-8");
}
