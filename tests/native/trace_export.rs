//! Tests for text exports: the trace as JSON and as a ShiViz log.

use netsplit_catalogue::labs::find_lab;
use netsplit_catalogue::{file, route};
use netsplit_draw::text_export::{self, NoVectorClocks};
use netsplit_engine::player::{Player, queries};
use netsplit_engine::scenario::{Scenario, preset};
use netsplit_test_support::golden_files;
use netsplit_test_support::runs::player_of;
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::Command;

/// A scenario with a network partition, a crash, a paused node and messages in flight.
const SPLIT: &str = r#"{ "version": 1, "lab": "raft", "config": { "servers": "5" }, "seed": 3, "inputs": [
  { "at_ms": 1000, "do": "c1 write to=n1 key=x value=5" }, { "at_ms": 1400, "do": "cut n1 n2 c1 | n3 n4 n5 c2" },
  { "at_ms": 1500, "do": "kill n2" }, { "at_ms": 1600, "do": "pause n5" }, { "at_ms": 1650, "do": "restart n2" } ],
  "show": { "at_ms": 1740 } }"#;

/// Opens a scenario file at its saved instant, as the web page does.
fn player(file: &str) -> Player {
    let scenario = file::read(file).expect("a scenario");
    player_of(&scenario)
}

/// Runs `netsplit run` with an option that names an output file, and returns the file's contents.
fn written(link: &str, option: &str) -> String {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("out{option}.txt"));
    let file = path.to_str().expect("a name in UTF-8");
    let output = Command::new(env!("CARGO_BIN_EXE_netsplit")).args(["run", link, option, file]).output();
    assert!(output.expect("the command line runs").status.success());
    std::fs::read_to_string(path).expect("it was written")
}

#[test]
fn the_player_and_the_command_line_export_identical_traces() {
    let mut player = player(SPLIT);
    let scenario = queries::to_scenario(&player.timeline);
    // Seek ahead and back, so that the recording extends past the exported instant.
    player.seek_time(scenario.shown.at + 2_000_000);
    player.seek(scenario.shown);
    let link = route::address(&scenario);
    assert_eq!(text_export::json(&player), written(&link, "--trace"));
    assert_eq!(text_export::shiviz(&player).expect("few nodes"), written(&link, "--shiviz"));
    assert_eq!(
        text_export::json(&text_export::play_scenario(player.lab(), &scenario).expect("it fits")),
        text_export::json(&player)
    );
}

/// Parses a ShiViz log into (text, host, clock) tuples. Each event takes two lines: its text, then its host
/// and clock.
fn events(log: &str) -> Vec<(String, String, BTreeMap<String, u64>)> {
    let lines: Vec<&str> = log.lines().collect();
    let event = |pair: &[&str]| {
        let (host, clock) = pair[1].split_once(' ').expect("a host and its clock");
        (pair[0].to_owned(), host.to_owned(), serde_json::from_str(clock).expect("a clock in JSON"))
    };
    lines.chunks(2).map(event).collect()
}

/// ShiViz requires that a node's own clock entry counts its events, and that the other entries count only
/// events that are in the log.
#[test]
fn the_shiviz_log_has_consistent_vector_clocks() {
    let player = player(SPLIT);
    let events = events(&text_export::shiviz(&player).expect("few nodes"));
    assert_eq!(events.len() as u64, player.current_instant().events);
    let mut counts: BTreeMap<&str, u64> = BTreeMap::new();
    for (text, host, clock) in &events {
        *counts.entry(host).or_default() += 1;
        assert!(!text.is_empty() && !text.contains(|letter: char| letter.is_control()));
        assert_eq!(clock[host], counts[host.as_str()], "{host}: {text}");
        let known = |name: &String| counts.get(name.as_str()).copied().unwrap_or(0);
        assert!(clock.iter().all(|(name, count)| *count <= known(name)), "{host} knows the future: {text}");
    }
    let told = player.trace().story.iter().find(|line| line.event.is_some()).expect("something was told");
    let told = told.line.plain_text(player.node_names());
    assert!(events.iter().any(|(text, ..)| *text == told), "{told}");
}

#[test]
fn shiviz_export_is_refused_for_more_than_100_nodes() {
    let file = r#"{ "version": 1, "lab": "gossip", "config": { "nodes": "101" }, "seed": 1, "inputs": [],
        "show": { "at_ms": 100 } }"#;
    let player = player(file);
    assert_eq!(text_export::shiviz(&player), Err(NoVectorClocks));
    assert!(NoVectorClocks.to_string().contains("up to 100 nodes"));
    assert!(text_export::json(&player).contains("\"lab\": \"gossip\""));
}

#[test]
fn export_file_names_give_the_lab_the_seed_or_scene_and_the_time() {
    assert_eq!(text_export::stem(&player(SPLIT)), "raft-seed3-1.740s");
    let scene = route::parse("#/raft?scenario=figure-8").expect("a scene");
    let route::Route::Lab(scene) = scene else { panic!("a scene is of a lab") };
    let player = player_of(&Scenario { shown: netsplit_sim::When::after_all_events_at(40_250), ..*scene });
    assert_eq!(text_export::stem(&player), "raft-figure-8-0.040s");
}

/// A run's start address reopens the same run and is short enough to type.
#[test]
fn every_scene_and_challenge_has_a_short_address() {
    let mut seen = 0;
    for lab in netsplit_catalogue::labs::all() {
        let id = lab.about.id;
        let about = lab.about;
        let scenes = about.scenes.iter().map(|scene| format!("#/{id}?scenario={}", scene.id));
        let challenges =
            about.challenges.iter().map(|challenge| format!("#/{id}?challenge={}", challenge.id));
        for address in scenes.chain(challenges).chain([format!("#/{id}?seed=1")]) {
            let route::Route::Lab(scenario) = route::parse(&address).expect("it is there") else {
                panic!("{address} is of a lab")
            };
            assert_eq!(route::start_address(&scenario).expect("it has a start"), address);
            // With a different seed, the nodes take different roles.
            let mut other = Scenario { seed: scenario.seed + 1, ..*scenario };
            preset::rebind_roles(lab, &mut other).unwrap();
            let start = route::start_address(&other).expect("it has a start");
            let route::Route::Lab(again) = route::parse(&start).expect("it is there") else {
                panic!("{start} is of a lab")
            };
            assert_eq!(
                (again.seed, again.settings, again.inputs),
                (other.seed, other.settings, other.inputs)
            );
            seen += 1;
        }
    }
    assert!(seen > 20, "{seen}");
    let route::Route::Lab(scenario) =
        route::parse("#/raft?seed=11&servers=7&prevote=on").expect("it is there")
    else {
        panic!("it is of a lab")
    };
    assert_eq!(
        route::start_address(&scenario).expect("it has a start"),
        "#/raft?seed=11&servers=7&prevote=on"
    );
}

/// The example in the documentation matches the real output exactly.
#[test]
fn the_documentation_shows_a_real_log() {
    let doc = golden_files::text("docs/traces.md");
    let example =
        doc.split("```text\n").nth(1).and_then(|rest| rest.split("```").next()).expect("an example");
    let scenario = Scenario { shown: netsplit_sim::When::after_all_events_at(300_000), ..raft() };
    let lab = find_lab(&scenario.lab).expect("it exists");
    let log = text_export::shiviz(&text_export::play_scenario(lab, &scenario).expect("it fits its lab"))
        .expect("few nodes");
    let written: Vec<&str> = log.lines().collect();
    let shown: Vec<&str> = example.lines().collect();
    // Locate the example by its clocks, because the event text may have been reworded.
    let is_shown = |lines: &&[&str]| lines.iter().skip(1).step_by(2).eq(shown.iter().skip(1).step_by(2));
    let real = written.windows(shown.len()).find(is_shown).expect("the log has these clocks");
    let now = doc.replace(example, &format!("{}\n", real.join("\n")));
    golden_files::assert_unchanged(golden_files::difference("docs/traces.md", &now).as_slice());
    let json = text_export::json(&text_export::play_scenario(lab, &scenario).expect("it fits its lab"));
    let trace: serde_json::Value = serde_json::from_str(&json).expect("JSON");
    for list in ["events", "messages", "story"] {
        for field in trace[list][0].as_object().expect("an object").keys() {
            assert!(doc.contains(&format!("`{field}`")), "{list}: {field} is not in docs/traces.md");
        }
    }
}

fn raft() -> Scenario {
    let route::Route::Lab(scenario) = route::parse("#/raft?seed=1").expect("it is there") else {
        panic!("it is of a lab")
    };
    *scenario
}

/// If the output pipe is closed early, as by `head`, the command exits silently with the shell's status for
/// `SIGPIPE`.
#[test]
fn a_command_exits_quietly_on_a_broken_pipe() {
    let unread = || {
        let (reader, writer) = std::io::pipe().expect("a pipe");
        drop(reader);
        writer
    };
    for args in [&["list", "--json"][..], &["run", "raft", "--until", "1s"], &["check", "#/raft"]] {
        let output = Command::new(env!("CARGO_BIN_EXE_netsplit")).args(args).stdout(unread()).output();
        let output = output.expect("the command line runs");
        let complaint = String::from_utf8_lossy(&output.stderr).into_owned();
        assert_eq!((output.status.code(), complaint.as_str()), (Some(141), ""), "{args:?}");
    }
    let complains =
        Command::new(env!("CARGO_BIN_EXE_netsplit")).args(["check", "#/m/AAAA"]).stderr(unread()).output();
    assert_eq!(complains.expect("the command line runs").status.code(), Some(1));
}

#[test]
fn the_lab_and_lesson_lists_have_three_separate_columns() {
    for (args, columns) in [(&["list"][..], 3), (&["lesson"], 3)] {
        let output = Command::new(env!("CARGO_BIN_EXE_netsplit")).args(args).output();
        let text = String::from_utf8(output.expect("the command line runs").stdout).expect("UTF-8");
        let cells = |line: &str| line.split("  ").filter(|cell| !cell.is_empty()).count();
        assert!(text.lines().count() >= 7 && text.lines().all(|line| cells(line) == columns), "{text}");
    }
}

#[test]
fn a_run_that_is_stuck_ends_with_a_message() {
    let at_once = ["run", "flp", "--until", "30s", "--set", "delay_min=0", "--set", "delay_max=0"];
    for more in [&[][..], &["--transcript"], &["--json"]] {
        let output = Command::new(env!("CARGO_BIN_EXE_netsplit")).args(at_once).args(more).output();
        let output = output.expect("the command line runs");
        let said = String::from_utf8(output.stderr).expect("words");
        assert!(!output.status.success() && said.contains("stuck at 0 ms"), "{said}");
    }
}
