//! Tests for behaviour that all commands share: they speak the chosen language, and stop cleanly when interrupted.

use std::process::{Command, Output};

const NETSPLIT: &str = env!("CARGO_BIN_EXE_netsplit");

pub fn netsplit(arguments: &[&str]) -> Output {
    Command::new(NETSPLIT).args(arguments).output().expect("the program was built")
}

/// Runs `netsplit` and returns its exit code, stdout and stderr.
pub fn run_cli(arguments: &[&str]) -> (Option<i32>, String, String) {
    let output = netsplit(arguments);
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).expect("it prints text");
    (output.status.code(), text(output.stdout), text(output.stderr))
}

pub fn stdout(arguments: &[&str]) -> String {
    String::from_utf8(netsplit(arguments).stdout).expect("it prints text")
}

#[test]
fn an_experiment_takes_the_language_in_any_position_and_uses_its_decimal_mark() {
    let words = ["experiment", "split-vote", "--trials=20", "--latency=2.5,10"];
    let german = stdout(&[&["--language", "de"], &words[..]].concat());
    for place in 1..=words.len() {
        for option in [&["--language", "de"][..], &["--language=de"]] {
            assert_eq!(stdout(&[&words[..place], option, &words[place..]].concat()), german);
        }
    }
    assert!(german.contains("2,5%") && german.contains("Anteil") && !german.contains('.'), "{german}");
    assert!(stdout(&["experiment", "split-vote", "--help", "--language", "de"]).contains("2,5; 5; 10"));
}

#[test]
fn results_are_in_the_chosen_language() {
    for (command, english) in [
        ("list", "Consensus"),
        ("list raft", "Simplifications"),
        ("experiment split-vote --help", " the "),
        ("run raft --until 1s", "milestones"),
        ("explore raft --runs 2", "schedules"),
        ("split", "afterwards"),
        ("judge --model kv tests/cases/mp.jsonl", "verdict"),
        ("judge --model transactions tests/cases/register-write-skew.jsonl", "at most"),
        #[cfg(feature = "logs")]
        ("open static/extras/own_runs/course.log", "understood"),
        ("check #/raft", "good"),
        #[cfg(feature = "practice")]
        ("exam", "For example"),
        #[cfg(feature = "playground")]
        ("playground", "exercise"),
    ] {
        let words: Vec<&str> = command.split(' ').collect();
        assert!(stdout(&words).contains(english), "{command}");
        let german = stdout(&[&words[..], &["--language", "de"]].concat());
        assert!(!german.is_empty() && !german.contains(english), "{command}: {german}");
    }
}

/// Returns the reason why a scenario file with this one action is rejected, if it is.
fn rejection(lab: &str, action: &str) -> Option<String> {
    let file =
        serde_json::json!({ "version": 1, "lab": lab, "seed": 1, "inputs": [{ "at_ms": 1, "do": action }] });
    netsplit_catalogue::file::read(&file.to_string()).err().map(|why| why.to_string())
}

#[test]
fn every_lab_lists_its_commands_with_examples_that_it_accepts() {
    let labs: Vec<serde_json::Value> =
        serde_json::from_str(&stdout(&["list", "--json"])).expect("it prints JSON");
    let mut rejected = Vec::new();
    for lab in labs {
        let id = lab["id"].as_str().expect("a lab has an ID");
        let text = stdout(&["list", id]);
        let commands = lab["commands"].as_array().expect("the commands are listed");
        for example in commands.iter().filter_map(|command| command["example"].as_str()) {
            rejected.extend(rejection(id, example).map(|why| format!("{id}: {example}: {why}")));
            let (node, call) = example.split_once(' ').expect("a node comes first");
            assert!(text.lines().any(|line| line.contains(node) && line.contains(call)), "{id}: {example}");
            let unknown = rejection(id, &format!("{node} dance")).expect("no lab has this command");
            assert!(unknown.contains(&format!("`{call}` ({node}")), "{id}: {unknown}");
        }
    }
    assert!(rejected.is_empty(), "{rejected:#?}");
    assert!(rejection("chain", "c1 dance").is_some_and(|why| why.contains("`read to=n3 key=x` (c1, c2)")));
}

#[test]
fn a_command_that_needs_another_setting_is_listed_with_it() {
    let text = stdout(&["list", "coordination"]);
    assert!(text.lines().any(|line| line.trim_start().starts_with("recipe=")), "{text}");
}

/// Waits for a command's first progress report, and then interrupts it. Returns its output and the rest of its standard error.
#[cfg(unix)]
fn interrupted(arguments: &str, activity: &str) -> (String, String) {
    use std::io::{BufRead, BufReader};
    use std::process::Stdio;
    let mut command = Command::new(NETSPLIT);
    command.args(arguments.split(' ')).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the program was built");
    let mut reports = BufReader::new(child.stderr.take().expect("it is piped")).lines().map_while(Result::ok);
    let first = reports.next().unwrap_or_default();
    let sent = Command::new("sh").args(["-c", &format!("kill -INT {}", child.id())]).status();
    assert!(sent.is_ok_and(|status| status.success()));
    let Output { status, stdout, .. } = child.wait_with_output().expect("it ends");
    assert!(first.starts_with(activity), "{first}");
    assert_eq!(std::os::unix::process::ExitStatusExt::signal(&status), Some(2), "it ends with SIGINT");
    (String::from_utf8(stdout).expect("it prints text"), reports.collect())
}

#[cfg(unix)]
#[test]
fn an_interrupted_search_says_how_many_schedules_it_tried() {
    let (output, report) = interrupted("explore raft --runs 1000000000 --jobs 1", "searching: ");
    let (tried, _) = output.split_once(" schedules").expect("it prints its statistics");
    assert!(
        report.contains(&format!("interrupted while searching: {tried} of 1000000000 schedules")),
        "{report}"
    );
    assert!(output.contains("interrupted before all schedules were tried"), "{output}");
}

#[cfg(unix)]
#[test]
fn an_interrupted_experiment_prints_the_trials_that_it_finished() {
    let (output, report) = interrupted("experiment choices --trials 100000 --jobs 1 --json", "measuring: ");
    let result: serde_json::Value = serde_json::from_str(&output).expect("it prints JSON");
    assert_eq!(result["interrupted"], true);
    let series = result["series"].as_array().expect("there is a series");
    let trials: u64 = series.iter().filter_map(|point| point["n"].as_u64()).sum();
    assert!(report.contains(&format!("interrupted while measuring: {trials} of ")), "{report}");
}

#[cfg(unix)]
#[test]
fn an_interrupted_run_reports_the_moment_that_it_reached() {
    let (output, report) = interrupted("run raft --set servers=31 --until 10000m --json", "simulating: ");
    let result: serde_json::Value = serde_json::from_str(&output).expect("it prints JSON");
    let ms = result["time_ms"].as_f64().expect("there is a time") as u64;
    assert!(report.contains(&format!("interrupted while simulating: {ms} of 600000000 ms")), "{report}");
}

#[test]
fn the_help_says_how_to_open_the_page() {
    for arguments in [&[][..], &["-h"], &["--help"]] {
        let (_, output, complaints) = run_cli(arguments);
        assert!((output + &complaints).contains("`cargo xtask serve`"), "{arguments:?}");
    }
}

#[test]
fn the_remedy_in_a_report_can_be_added_to_the_scenario() {
    let path = concat!(env!("CARGO_TARGET_TMPDIR"), "/remedy.json");
    let status_after = |actions: &[serde_json::Value]| {
        let inputs = actions.iter().map(|action| serde_json::json!({ "at_ms": 1_000, "do": action }));
        let scenario = serde_json::json!({ "version": 1, "lab": "raft", "seed": 1, "inputs": inputs.collect::<Vec<_>>() });
        std::fs::write(path, scenario.to_string()).unwrap();
        let report = stdout(&["run", path, "--until", "3s", "--json"]);
        serde_json::from_str::<serde_json::Value>(&report).unwrap()["status"].take()
    };
    let mut actions = Vec::from(["kill n1", "kill n2", "kill n3"].map(serde_json::Value::from));
    let outage = status_after(&actions);
    assert_eq!(outage["state"], "blocked");
    actions.extend_from_slice(outage["remedy"].as_array().unwrap());
    assert_eq!(status_after(&actions)["state"], "working");
}

#[test]
fn a_run_reports_its_status_and_explains_a_milestone() {
    let run = ["run", "raft", "--scenario", "leader-dies", "--json", "--why"];
    let report: serde_json::Value =
        serde_json::from_str(&stdout(&[&run[..], &["leader-elected"]].concat())).unwrap();
    assert_eq!(report["status"]["state"], "working");
    let actions = report["why"]["actions"].as_array().unwrap();
    assert!(actions.len() == 1 && actions[0].as_str().unwrap().starts_with("kill n"), "{actions:?}");
    assert!(report["why"]["steps"][2]["at_ms"].is_number());
    for (what, complaint) in [
        ("Election Safety", "isn't violated"),
        ("snapshot taken", "doesn't reach"),
        ("rain", "leader elected"),
    ] {
        let output = Command::new(NETSPLIT).args(run).arg(what).output().unwrap();
        assert!(
            !output.status.success() && String::from_utf8_lossy(&output.stderr).contains(complaint),
            "{what}"
        );
    }
}

#[test]
#[cfg(unix)]
fn a_file_that_never_ends_is_refused() {
    for command in ["run", "check", "lesson", "survive", "explore", "judge --model kv"] {
        let arguments: Vec<&str> = command.split(' ').chain(["/dev/zero"]).collect();
        let (code, _, complaint) = run_cli(&arguments);
        assert_eq!(code, Some(2), "{command}");
        assert!(
            complaint.contains("/dev/zero: it is larger than the limit of 100 MB"),
            "{command}: {complaint}"
        );
    }
    let zeros = std::fs::File::open("/dev/zero").expect("every Unix has it");
    let output = Command::new(NETSPLIT).args(["judge", "--model", "kv", "-"]).stdin(zeros).output();
    let complaint = output.expect("the program was built").stderr;
    assert!(String::from_utf8_lossy(&complaint).contains("larger than the limit"));
}

#[test]
fn control_characters_from_outside_never_reach_the_terminal() {
    const HOSTILE: &str = "x\u{1b}]0;title\u{7}\u{9b}2J\ry";
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("control-characters.md");
    // In a file, a carriage return ends the line.
    let lab = HOSTILE.replace('\r', "");
    std::fs::write(&file, format!("---\nlab: {lab}\n---\n# Title\n\nText.\n"))
        .expect("the folder can be written");
    let file = file.to_str().expect("the path is text");
    let option = format!("--{HOSTILE}");
    for arguments in [
        &["run", file][..],
        &["check", file],
        &["check", "--json", file],
        &["lesson", file],
        &["list", HOSTILE],
        &["run", "raft", "--seed", HOSTILE],
        &["run", &option],
    ] {
        let (_, output, complaint) = run_cli(arguments);
        let said = output + &complaint;
        assert!(!said.contains(|it: char| it.is_control() && it != '\n'), "{arguments:?}: {said:?}");
        assert!(said.contains("\\u00"), "{arguments:?} doesn't quote the text: {said:?}");
    }
}
