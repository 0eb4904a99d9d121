//! Tests for `netsplit mark` and the files that it writes.

use super::class::{file, hand_in, mark};
use netsplit_practice::homework::{Homework, csv};
use serde_json::{Value, json};
use std::fs;
use std::path::Path;
use std::process::Command;

/// A homework worth 6 + 10 + 6 points.
const WEEK_3: &str = "kinds=elections:2,ring:1:10&challenges=raft/same-term&seed=7&title=Week%203";
/// The folder with student 00123's hand-ins for [`ELECTIONS`].
const CASES: &str = "crates/extras/practice/tests/cases/homework";
const ELECTIONS: &str = "kinds=elections:2&seed=7";

fn homework(query: &str) -> Homework {
    Homework::parse(query).unwrap()
}

fn case(name: &str) -> (String, Vec<u8>) {
    (name.to_owned(), fs::read(Path::new(CASES).join(name)).unwrap())
}

#[test]
fn the_command_line_marks_a_folder_and_writes_both_files() {
    let it = homework(WEEK_3);
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("homework");
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(folder.join("in/bob")).unwrap();
    fs::write(folder.join("in/ann.txt"), file(&it, &hand_in(&it, "ann", |_, _| true)).1).unwrap();
    fs::write(folder.join("in/bob/b.txt"), file(&it, &hand_in(&it, "bob", |task, _| task < 2)).1).unwrap();
    fs::write(folder.join("in/cat.jpg"), [0xff, 0xd8]).unwrap();
    let run = |arguments: &[&str]| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_netsplit"));
        let output = command.current_dir(&folder).arg("mark").args(arguments).output().unwrap();
        (output.status.code().unwrap(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
    };
    let link = format!("https://example.org/{}", it.address());
    let (code, text) = run(&[&link, "in", "--output", "marks.csv", "--gradebook", "grades.csv"]);
    assert!(
        code == 0 && text.contains("cat.jpg: No hand-in") && text.contains("one term: 1 wrong"),
        "{text}"
    );
    let read = |name| fs::read_to_string(folder.join(name)).unwrap();
    assert_eq!(read("grades.csv"), "id,points\r\n\"ann\",22\r\n\"bob\",16\r\n");
    assert_eq!(read("marks.csv").lines().count(), 4);
    let report: Value = serde_json::from_str(&run(&[&link, "in", "--json"]).1).unwrap();
    assert_eq!(report["marked"][1]["tasks"][2], json!({ "points": 0.0, "parts": ["wrong"] }));
    assert_eq!((&report["mistakes"][0]["task"], &report["refused"][0]["id"]), (&json!(3), &Value::Null));
    assert_eq!(run(&[&link, "nowhere"]).0, 2);
    assert_eq!(run(&["#/raft", "in"]).0, 2);
}

/// Runs `netsplit mark` in a folder, and returns its exit code, its output and its complaints.
fn run(folder: &Path, arguments: &[&str]) -> (i32, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_netsplit"));
    command.current_dir(folder).args(["mark", &homework(ELECTIONS).address()]).args(arguments);
    let output = command.output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    (output.status.code().unwrap(), text(output.stdout), text(output.stderr))
}

#[test]
fn the_command_line_names_who_is_left_out_and_lets_the_teacher_choose() {
    let grades = concat!(env!("CARGO_TARGET_TMPDIR"), "/chosen-grades.csv");
    let with = |more: &[&str]| {
        run(Path::new(CASES), &[&["real.txt", "one-answer.txt", "--gradebook", grades], more].concat())
    };
    let (_, report, complaints) = with(&[]);
    assert!(report.contains("--choose='real.txt'"), "{report}");
    assert!([report, complaints].iter().all(|it| it.contains("missing from the gradebook: 00123")));
    assert_eq!(serde_json::from_str::<Value>(&with(&["--json"]).1).unwrap()["left_out"], json!(["00123"]));
    assert!(!with(&["--choose", "real.txt"]).2.contains("missing"));
    assert_eq!(
        fs::read_to_string(grades).unwrap(),
        csv::gradebook(&mark(&homework(ELECTIONS), [case("real.txt")]))
    );
    assert_eq!(with(&["--choose", "typo.txt"]).0, 2);
    assert_eq!(with(&["--choose", "real.txt", "--choose", "one-answer.txt"]).0, 2);
}

#[cfg(unix)]
#[test]
fn the_command_line_names_whatever_it_skips_in_a_folder() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("skipped-hand-ins");
    let _ = fs::remove_dir_all(&folder);
    for name in [".ann", "bob"] {
        fs::create_dir_all(folder.join(name)).unwrap();
    }
    fs::write(folder.join("bob/.DS_Store"), [1]).unwrap();
    fs::write(folder.join(".txt"), case("real.txt").1).unwrap();
    std::os::unix::fs::symlink(".txt", folder.join("cy")).unwrap();
    let report: Value = serde_json::from_str(&run(&folder, &[".", "--json"]).1).unwrap();
    let files: Vec<_> = report["refused"].as_array().unwrap().iter().map(|it| it["file"].clone()).collect();
    assert_eq!(files, ["./.ann", "./bob", "./cy"]);
    assert_eq!(report["marked"][0]["files"], json!(["./.txt"]));
}

#[test]
fn the_marks_never_replace_a_hand_in() {
    let it = homework(ELECTIONS);
    let ann = file(&it, &hand_in(&it, "ann", |_, _| true)).1;
    let folder = crate::files::Folder::with("mark", &[("in/ann.txt", &ann)]);
    let mark = |rest: &str| format!("mark {} {rest}", it.address());
    for rest in ["in/ann.txt -o in/ann.txt", "in -o new.csv --gradebook ./in/ann.txt"] {
        folder.assert_refused(&mark(rest), "this command reads that file");
    }
    folder.assert_refused(&mark("in -o new.csv --gradebook new.csv"), "two options name that file");
    assert_eq!(folder.read("in/ann.txt").as_bytes(), ann);
    assert!(!folder.0.join("new.csv").exists());
}
