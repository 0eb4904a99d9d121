//! Tests how the commands read and write files: they agree on a file's kind and encoding, and never destroy one.

use netsplit_catalogue::file;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

const EXAMPLE: &str = include_str!("../cases/examples/leader-crash.md");
const SCENARIO: &str = include_str!("../cases/files/number-in-config.json");

/// A folder of its own, in which a test runs commands.
pub struct Folder(pub PathBuf);

impl Folder {
    pub fn with(name: &str, files: &[(&str, &[u8])]) -> Self {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("files").join(name);
        let _ = fs::remove_dir_all(&folder);
        for (name, bytes) in files {
            let path = folder.join(name);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, bytes).unwrap();
        }
        Folder(folder)
    }

    /// Returns the exit code and everything that is printed.
    pub fn run(&self, command: &str) -> (i32, String) {
        let mut netsplit = Command::new(env!("CARGO_BIN_EXE_netsplit"));
        let output =
            netsplit.current_dir(&self.0).args(command.split(' ')).stdin(Stdio::null()).output().unwrap();
        (output.status.code().unwrap(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
    }

    pub fn assert_refused(&self, command: &str, cause: &str) {
        let (code, text) = self.run(command);
        assert!(code == 2 && text.contains(cause), "{command}: {text}");
    }

    pub fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.join(name)).unwrap()
    }
}

pub fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(bytes).collect()
}

#[test]
fn every_command_reads_an_example_under_any_name_and_with_any_byte_order_mark() {
    let marked = format!("\u{feff}{EXAMPLE}");
    let files: [(&str, &[u8]); 5] = [
        ("x.md", EXAMPLE.as_bytes()),
        ("x.markdown", EXAMPLE.as_bytes()),
        ("week#1.MD", marked.as_bytes()),
        ("x.md.txt", &utf16(&marked, u16::to_le_bytes)),
        ("x", &utf16(&marked, u16::to_be_bytes)),
    ];
    let folder = Folder::with("kinds", &files);
    for command in ["run", "check", "render"] {
        let result = |name: &str| {
            let (code, text) = folder.run(&format!("{command} {name}"));
            (code, text.strip_prefix(name).unwrap_or(&text).to_owned())
        };
        let wanted = result("x.md");
        assert_eq!(wanted.0, 0);
        for (name, _) in &files[1..] {
            assert_eq!(result(name), wanted, "{command} {name}");
        }
    }
}

#[test]
fn malformed_text_is_refused() {
    let windows = include_bytes!("../cases/files/windows-1252.md");
    let folder = Folder::with("malformed", &[("a.md", windows), ("b.md", &utf16(EXAMPLE, u16::to_le_bytes))]);
    for command in ["run", "check", "render", "lesson", "judge --model kv"] {
        folder.assert_refused(&format!("{command} a.md"), "line 9 isn't text in UTF-8");
        folder.assert_refused(&format!("{command} b.md"), "save it as UTF-8");
    }
}

#[test]
fn a_scenario_file_means_the_same_however_it_is_typed() {
    let wanted = file::read(&SCENARIO.replace(": 3 }", ": \"3\" }")).unwrap();
    assert_eq!(wanted.settings.get("servers"), Some(3));
    let marked = file::text::decode(include_bytes!("../cases/files/bom-scenario.json")).unwrap();
    let respelt = SCENARIO
        .replace("kill n1", " Kill\u{a0} n1")
        .replace("raft", "Raft")
        .replace("servers\": 3", "Servers\": 3.0");
    for text in [SCENARIO, &marked, &respelt] {
        assert_eq!(file::read(text).unwrap(), wanted);
        assert_eq!(file::FileKind::of("run.txt", text.as_bytes()), file::FileKind::Scenario);
    }
    let twice = SCENARIO.replace(": 3 }", ": 3, \"servers\": 5 }");
    let folder = Folder::with("scenario", &[("a.json", twice.as_bytes())]);
    folder.assert_refused("run a.json", "`servers` is given twice at line 1");
}

#[test]
fn an_empty_history_is_an_error() {
    let folder = Folder::with("empty", &[("faults", b"\n{\"process\":\"nemesis\",\"type\":\"info\"}\n")]);
    for rest in ["cas -", "transactions -", "kv faults --json"] {
        folder.assert_refused(&format!("judge --model {rest}"), "the history is empty");
    }
    assert!(netsplit_checkers::consistency_board::of_file(b"\n").is_err());
}

#[test]
fn no_command_overwrites_its_input_or_its_other_output() {
    let folder = Folder::with("inputs", &[("e.md", EXAMPLE.as_bytes()), ("sub/e.svg", SCENARIO.as_bytes())]);
    fs::hard_link(folder.0.join("e.md"), folder.0.join("hard")).unwrap();
    for command in [
        "run e.md --trace e.md",
        "run e.md --history sub/../e.md",
        "run raft --scenario e.md --shiviz hard",
        "explore e.md -o ./e.md",
        "render sub/e.svg -o sub/e.svg",
    ] {
        folder.assert_refused(command, "this command reads that file");
    }
    folder.assert_refused("run e.md --trace out --history sub/../out", "two options name that file");
    assert_eq!([folder.read("e.md"), folder.read("sub/e.svg")], [EXAMPLE, SCENARIO]);
    assert!(!folder.0.join("out").exists());
}

#[test]
fn a_failed_write_leaves_every_old_file_as_it_was() {
    let folder = Folder::with("failure", &[("old", b"kept")]);
    folder
        .assert_refused("run raft --until 1s --trace old --history nowhere/new", "cannot write nowhere/new");
    assert_eq!(folder.read("old"), "kept");
    assert_eq!(fs::read_dir(&folder.0).unwrap().count(), 1);
}

#[cfg(unix)]
#[test]
fn links_permissions_and_pipes_survive_a_write() {
    use std::os::unix::fs::{PermissionsExt, symlink};
    let folder = Folder::with("links", &[("e.md", EXAMPLE.as_bytes()), ("private", b"old")]);
    let private = folder.0.join("private");
    fs::set_permissions(&private, fs::Permissions::from_mode(0o600)).unwrap();
    symlink("e.md", folder.0.join("to-input")).unwrap();
    symlink("private", folder.0.join("to-private")).unwrap();
    folder.assert_refused("run e.md --trace to-input", "this command reads that file");
    let (code, printed) = folder.run("run e.md --history to-private --trace /dev/fd/1");
    assert!(code == 0 && printed.contains("\"lamport\""), "{printed}");
    assert!(folder.read("private").contains("invoke") && folder.0.join("to-private").is_symlink());
    assert_eq!(private.metadata().unwrap().permissions().mode() & 0o777, 0o600);
}
