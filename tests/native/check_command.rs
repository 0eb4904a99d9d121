//! Tests that `netsplit check` reports every error in every file with its location, and returns exit codes
//! that a build can rely on.

use crate::command_line::run_cli;
use std::path::PathBuf;

/// Writes a file into this test's temporary folder and returns its path.
fn written(name: &str, text: &str) -> String {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("check");
    std::fs::create_dir_all(&folder).expect("the folder can be made");
    let path = folder.join(name);
    std::fs::write(&path, text).expect("the file can be written");
    path.to_str().expect("a name in UTF-8").to_owned()
}

/// Runs `netsplit check` and returns its exit code, standard output and standard error.
fn check(args: &[&str]) -> (Option<i32>, String, String) {
    run_cli(&[&["check"], args].concat())
}

const GOOD: &str = r#"{ "version": 1, "lab": "raft", "inputs": [ { "at_ms": 5, "do": "kill n1" } ], "show": { "at_ms": 9 } }"#;

/// Returns a valid link from the golden file, including its check.
fn link() -> String {
    let kept = include_str!("../golden/links.txt");
    format!("https://example.org/#/m/{}", kept.split_whitespace().next().expect("there is one"))
}

#[test]
fn good_files_and_links_pass() {
    let file = written("good.json", GOOD);
    let links = written("links.txt", &format!("{}\n\n#/raft?seed=7\n", link()));
    let (code, out, errors) = check(&[&file, &links, &link()]);
    assert_eq!((code, errors.as_str()), (Some(0), ""));
    let lines: Vec<&str> = out.lines().collect();
    assert_eq!(lines.len(), 4, "{out}");
    assert_eq!(lines[0], format!("{file}:1: good: raft, seed 0, 1 input, shown at 9 ms"));
    assert!(lines[2].starts_with(&format!("{links}:3: good: raft, seed 7, 0 inputs, shown at its start")));
    assert!(lines[3].starts_with("https://example.org/#/m/"));
}

#[test]
fn every_error_in_every_file_is_reported() {
    let bad = written(
        "bad.json",
        "{ \"version\": 1, \"lab\": \"raft\",\n  \"inputs\": [ { \"at_ms\": 1, \"do\": \"kill n9\" },\n    { \"at_ms\": 2, \"do\": \"jump\" } ] }\n",
    );
    let torn = written("torn.json", "{ \"version\": 1,\n  \"lab\": }\n");
    let links = written("bad-links.txt", "#/m/AAAA\nhello\n#/bench\n");
    let good = written("good-too.json", GOOD);
    let (code, out, errors) = check(&[&bad, &torn, &good, &links]);
    assert_eq!((code, out.lines().count()), (Some(1), 1), "{out}{errors}");
    for (line, (place, said)) in [
        (format!("{bad}:2:15: input number 1: "), "`n9`"),
        (format!("{bad}:3:5: input number 2: `jump` "), "kill, restart, "),
        (format!("{torn}:2:10: "), "expected value"),
        (format!("{links}:1:1: "), "the link is damaged"),
        (format!("{links}:2:1: "), "this is no link"),
        (format!("{links}:3:1: "), "this address opens a page"),
    ]
    .into_iter()
    .enumerate()
    {
        let found = errors.lines().nth(line).unwrap_or_default();
        assert!(found.starts_with(&place) && found.contains(said), "wanted {place}… {said}\nfound  {found}");
    }
}

#[test]
fn json_output_has_a_result_for_each_argument() {
    let bad = written("bad-too.json", "{ \"version\": 2, \"lab\": \"raft\" }");
    let (code, out, errors) = check(&["--json", &bad, &link()]);
    assert_eq!((code, errors.as_str()), (Some(1), ""));
    let all: serde_json::Value = serde_json::from_str(&out).expect("JSON");
    assert_eq!((&all[0]["ok"], &all[0]["line"], &all[0]["column"]), (&false.into(), &1.into(), &14.into()));
    assert_eq!((&all[1]["ok"], &all[1]["lab"]), (&true.into(), &"raft".into()));
    assert!(all[1]["faithful"].is_boolean(), "{out}");
}

#[test]
fn bad_usage_exits_with_code_2() {
    for (args, said) in [(&["no-such-file.json"][..], "cannot read no-such-file.json"), (&[], "required")] {
        let (code, out, errors) = check(args);
        assert_eq!((code, out.as_str(), errors.contains(said)), (Some(2), "", true), "{errors}");
    }
}

const LESSON: &str = "---
lab: raft
topic: Agreement
about: Who leads.
settings: clients=0
---
# Who leads

```netsplit
hide panels
wait for raft.stands within 2 s
focus {candidate}
wait for leader elected within 3 s
```

{leader} leads.

---

```netsplit
do kill {leader}
```

It is gone.
";

#[test]
fn a_good_lesson_passes() {
    let lesson = written("lesson.md", LESSON);
    let (code, out, errors) = check(&[&lesson]);
    assert_eq!((code, errors.as_str()), (Some(0), ""));
    assert_eq!(out, format!("{lesson}:1: good: lesson “Who leads” in raft, 2 steps\n"));
}

/// Introduces each kind of mistake, one at a time, into an otherwise valid lesson.
#[test]
fn mistakes_in_a_lesson_are_reported_with_line_and_column() {
    let long = "one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen \
        seventeen eighteen nineteen twenty one two three four five six.";
    for (right, mistaken, said) in [
        ("lab: raft", "lab: raf", "2:6: there is no lab called `raf`. Available labs: raft"),
        ("clients=0", "client=0", "5:11: there is no setting called `client`"),
        ("clients=0", "clients=99", "5:11: `clients` is 99"),
        ("settings: clients=0", "scenario: flying", "5:11: this lab has no scenario `flying`"),
        ("focus {c", "focused {c", "12:1: `focused` isn't a directive. Start the line with say, "),
        ("hide panels", "hide pannels", "10:1: the page has no part called `pannels`. Use cells, "),
        ("do kill", "do kil", "21:1: `kil` isn't an action. Try `kill`"),
        (
            "elected within",
            "electrocuted within",
            "13:1: this lab has no milestone or sentence `leader electrocuted`",
        ),
        (
            "within 2 s",
            "within 2 ms",
            "11:1: played from the start, the lesson gets stuck here: What this step was waiting for",
        ),
        (
            "focus {c",
            "focus {king} {c",
            "12:1: played from the start, the lesson gets stuck here: there is no king",
        ),
        ("do kill {leader}", "do kill n1", "21:1: warning: `n1` is a node's name"),
        ("It is gone.", long, "18:1: warning: this step has 26 words"),
    ] {
        let lesson = written("mistaken.md", &LESSON.replacen(right, mistaken, 1));
        let (code, _, errors) = check(&[&lesson]);
        let wanted = if said.contains("warning") { Some(0) } else { Some(1) };
        assert!(code == wanted && errors.contains(said), "{mistaken}: {errors}");
    }
}
