//! `netsplit judge` on the command line: the documented examples, options, output and exit codes.

use crate::command_line::netsplit;
use crate::judge::{LIMIT, lines};
use netsplit_checkers::consistency_board::Consistency;
use netsplit_checkers::history::{History, Op};
use netsplit_checkers::linearizability::{self, Judged};
use netsplit_kit::model::{Answer, Call, Datum, Model};
use serde_json::{Value, json};
use std::path::PathBuf;
use std::process::Command;

/// Writes `text` to a temporary file and returns its path.
fn file(name: &str, text: &str) -> PathBuf {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, text).expect("the build directory can be written to");
    path
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

/// The examples in `docs/histories.md` produce the output shown there.
#[test]
fn the_documented_examples_print_the_documented_output() {
    let doc = include_str!("../../docs/histories.md");
    let blocks = |fence: &str| -> Vec<&str> {
        doc.split(fence).skip(1).map(|rest| rest.split_once("```").unwrap().0).collect()
    };
    let histories = blocks("```json\n");
    let verdicts = blocks("```text\n");
    assert_eq!((histories.len(), verdicts.len()), (2, 2));
    for ((model, history), verdict) in ["kv", "transactions"].into_iter().zip(histories).zip(verdicts) {
        let path = file(&format!("{model}.jsonl"), history);
        let out = netsplit(&["judge", "--model", model, path.to_str().unwrap()]);
        let said = text(&out.stdout).replace(path.to_str().unwrap(), "example.jsonl");
        assert_eq!((out.status.code(), said.as_str()), (Some(1), verdict));
    }
}

#[test]
fn transactions_are_checked_against_the_chosen_isolation_level() {
    let doc = include_str!("../../docs/histories.md");
    let skew = doc.rsplit_once("```json\n").unwrap().1.split_once("```").unwrap().0;
    let path = file("skew.jsonl", skew);
    let judge = |more: &[&str]| {
        netsplit(&[&["judge", "--model", "transactions", path.to_str().unwrap()], more].concat())
    };
    for (level, code) in [
        ("snapshot-isolation", 0),
        ("repeatable-read", 1),
        ("serializable", 1),
        ("serialisable", 1),
        ("nonsense", 2),
    ] {
        let out = judge(&["--level", level]);
        assert_eq!(out.status.code(), Some(code), "{level}: {}", text(&out.stderr));
    }
    let out = judge(&["--json"]);
    let json: Value = serde_json::from_slice(&out.stdout).expect("it is JSON");
    assert_eq!((&json["verdict"], &json["strongest"]), (&json!("violated"), &json!("snapshot isolation")));
    let anomaly = &json["anomalies"][0];
    assert_eq!((&anomaly["name"], &anomaly["title"]), (&json!("G2-item"), &json!("write skew")));
    assert_eq!(anomaly["cycle"][0], json!({ "from": 1, "to": 2, "how": "rw", "key": "bob" }));
    assert_eq!(anomaly["transactions"][0]["answered_in_line"], json!(3));
    for (args, says) in [
        (vec!["--consistency", "sequential"], "Use --level instead"),
        (vec!["--level", "nonsense"], "the levels are read-uncommitted, read-committed"),
    ] {
        assert!(text(&judge(&args).stderr).contains(says), "{}", text(&judge(&args).stderr));
    }
    let out = netsplit(&["judge", "--model", "kv", "--level", "serialisable", path.to_str().unwrap()]);
    assert!(text(&out.stderr).contains("--level is for --model transactions"));
}

/// Runs `netsplit judge` on a file in `tests/cases`. Returns the exit code and the JSON output.
fn case(name: &str, model: &str, more: &[&str]) -> (Option<i32>, Value) {
    let path = format!("{}/tests/cases/{name}.jsonl", env!("CARGO_MANIFEST_DIR"));
    let out = netsplit(&[&["judge", "--json", "--model", model, &path], more].concat());
    (
        out.status.code(),
        serde_json::from_slice(&out.stdout).unwrap_or_else(|_| panic!("{}", text(&out.stderr))),
    )
}

#[test]
fn a_failed_cas_counts_as_a_comparison_only_with_the_flag() {
    assert_eq!(case("failed-cas", "cas", &[]).0, Some(0));
    assert_eq!(case("failed-cas", "cas", &["--failed-cas-compared"]).0, Some(1));
}

#[test]
fn write_skew_on_registers_is_found() {
    let (code, json) = case("register-write-skew", "transactions", &[]);
    assert_eq!((code, &json["strongest"]), (Some(1), &json!("snapshot isolation")));
    assert_eq!(json["anomalies"][0]["title"], json!("write skew"));
    let (code, json) = case("register-write-skew", "transactions", &["--level", "snapshot-isolation"]);
    assert_eq!((code, &json["order"]), (Some(0), &json!([1, 3, 2])));
}

#[test]
fn only_the_violated_session_guarantee_is_reported() {
    let verdicts = |name| {
        let (_, json) = case(name, "register", &["--consistency", "sessions"]);
        [0, 1, 2, 3].map(|part| json["parts"][part]["verdict"].as_str().unwrap().to_owned())
    };
    // The order is read your writes, monotonic reads, writes follow reads, monotonic writes.
    assert_eq!(verdicts("mp"), ["holds", "holds", "holds", "violated"]);
    assert_eq!(verdicts("one-write"), ["holds", "violated", "holds", "holds"]);
}

#[test]
fn the_command_line_has_every_model_of_the_board() {
    let (transactions, operations) = Consistency::ALL.split_at(4);
    let codes = |name, used, option, models: &[Consistency]| -> Vec<i32> {
        models.iter().filter_map(|model| case(name, used, &[option, model.id()]).0).collect()
    };
    assert_eq!(codes("register-write-skew", "transactions", "--level", transactions), [1, 1, 0, 0]);
    assert_eq!(codes("mp", "register", "--consistency", operations), [1, 1, 1, 0, 0, 1, 0, 0]);
}

/// Regression test: each of these histories used several gigabytes when every operation copied the whole
/// object.
#[test]
fn large_sets_queues_and_strings_can_be_checked() {
    let judge = |model, calls: Vec<Call>, last: (Call, Answer)| {
        let mut history = History::new(model);
        let key = history.key("x");
        for (number, (call, answer)) in
            (0..).zip(calls.into_iter().map(|call| (call, Answer::Done)).chain([last]))
        {
            let invoked = 2 * u64::from(number);
            let answer = Some(answer);
            history.operations.push(Op {
                number,
                process: 0,
                key,
                call,
                answer,
                invoked,
                completed: invoked + 1,
            });
        }
        matches!(linearizability::judge(&history, LIMIT)[..], [Judged::Linearizable(_)])
    };
    let values = || (0..20_000).map(Datum::Int);
    let members = Answer::Members(values().collect());
    assert!(judge(Model::Set, values().rev().map(Call::Insert).collect(), (Call::Read, members)));
    let second = Answer::Value(Datum::Int(1));
    assert!(!judge(Model::Queue, values().map(Call::Enqueue).collect(), (Call::Dequeue, second)));
    let whole = Answer::Value(Datum::Text("piece ".repeat(60_000).into()));
    assert!(judge(Model::KeyValue, vec![Call::Append("piece ".into()); 60_000], (Call::Read, whole)));
}

#[test]
fn a_long_property_name_leaves_room_before_its_verdict() {
    let out = text(&netsplit(&["run", "primary-backup", "--scenario", "copied"]).stdout);
    let (_, properties) = out.split_once("properties\n").expect("they are listed");
    let columns: Vec<usize> = properties.lines().filter_map(|line| line.rfind("  ")).collect();
    assert!(columns[0] > 24 && columns.iter().all(|column| *column == columns[0]), "{properties}");
}

#[test]
fn exit_codes_and_json_output_reflect_the_verdict() {
    let good = lines(&["0 invoke write x:1", "1 invoke write y:2", "0 ok write x:1", "1 ok write y:2"]);
    let path = file("good.jsonl", &good);
    let good = path.to_str().unwrap();
    let out = netsplit(&["judge", "--model", "kv", good, "--json"]);
    assert_eq!(out.status.code(), Some(0), "{}", text(&out.stderr));
    let json: Value = serde_json::from_slice(&out.stdout).expect("it is JSON");
    assert_eq!((&json["verdict"], &json["model"]), (&json!("holds"), &json!("kv")));
    assert_eq!(json["parts"][1]["key"], json!("y"));
    assert_eq!((&json["parts"][0]["order"], &json["parts"][1]["order"]), (&json!([1]), &json!([2])));

    let bad = lines(&["0 invoke write x:1", "0 ok write x:1", "0 invoke read x:null", "0 ok read x:null"]);
    let path = file("bad.jsonl", &bad);
    let bad = path.to_str().unwrap();
    let out = netsplit(&["judge", "--model", "kv", bad, "--json"]);
    assert_eq!(out.status.code(), Some(1));
    let json: Value = serde_json::from_slice(&out.stdout).expect("it is JSON");
    assert_eq!(json["parts"][0]["unplaced"][0]["line"], json!(3));
    assert_eq!(json["parts"][0]["unplaced"][0]["answered_in_line"], json!(4));
    assert_eq!(json["parts"][0]["order"], json!([1]));
    for consistency in ["sequential", "sessions"] {
        let out = netsplit(&["judge", "--model", "kv", bad, "--consistency", consistency]);
        assert_eq!(out.status.code(), Some(1), "{}", text(&out.stdout));
        assert_eq!(
            netsplit(&["judge", "--model", "kv", good, "--consistency", consistency]).status.code(),
            Some(0)
        );
    }

    let many: Vec<String> =
        (0..9).flat_map(|i| [format!("{i} invoke write {i}"), format!("{i} ok write {i}")]).collect();
    let many: Vec<&str> = many.iter().map(String::as_str).collect();
    let path = file("many.jsonl", &lines(&many));
    let out = netsplit(&["judge", "--model", "register", "--limit", "3", path.to_str().unwrap()]);
    assert_eq!(out.status.code(), Some(3));
    assert!(text(&out.stdout).contains("a higher --limit may tell"), "{}", text(&out.stdout));

    for (args, says) in [
        (vec!["judge", "--model", "kv", "/nowhere/at/all"], "cannot read /nowhere/at/all"),
        (vec!["judge", "--model", "tree", good], "the models are register, cas, kv"),
        (vec!["judge", good], "--model"),
    ] {
        let out = netsplit(&args);
        assert_eq!(out.status.code(), Some(2), "{args:?}");
        assert!(text(&out.stderr).contains(says), "{}", text(&out.stderr));
    }
    let path = file("broken.jsonl", "{\"process\":0}\n");
    let out = netsplit(&["judge", "--model", "kv", path.to_str().unwrap()]);
    assert_eq!(out.status.code(), Some(2));
    assert!(text(&out.stderr).contains("line 1: `type` should be"), "{}", text(&out.stderr));
}

#[test]
fn the_history_from_netsplit_run_can_be_judged_from_stdin() {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("run.jsonl");
    let path = path.to_str().unwrap();
    let out = netsplit(&["run", "raft", "--set", "rate=10", "--until", "5s", "--history", path]);
    assert_eq!(out.status.code(), Some(0), "{}", text(&out.stderr));
    let mut judge = Command::new(env!("CARGO_BIN_EXE_netsplit"));
    judge.args(["judge", "--model", "kv", "-"]).stdin(std::fs::File::open(path).expect("it was written"));
    let out = judge.output().expect("the program was built");
    assert_eq!(out.status.code(), Some(0), "{}", text(&out.stdout));
    assert!(text(&out.stdout).contains("verdict   linearizable"));
}
