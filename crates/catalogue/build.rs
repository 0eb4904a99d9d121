//! Compiles the lessons and the message catalogues in `static`, so that the page needs no parser for either.
//! A malformed file fails the build, and the error gives the position of the mistake.

use netsplit_lesson_format::{Heading, Lesson};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs};

/// The folder that holds the English lessons, a subfolder for each other language, and `contents.txt`. That
/// file lists the lessons in order, and marks those on the ninety-minute path with ` exam`.
const LESSONS: &str = "../../static/lessons";

/// The folder of message catalogues, such as `de.po`.
const LANGUAGES: &str = "../../static/languages";

/// The folder that holds one crate per group of protocols. Each crate's `src` has one folder per protocol.
const PROTOCOLS: &str = "../labs";

fn main() {
    // Adding a protocol changes the list of labs. Editing an existing protocol doesn't affect this script's
    // output.
    for path in [LESSONS, LANGUAGES, "src/labs/mod.rs"] {
        println!("cargo::rerun-if-changed={path}");
    }
    let contents = read(&Path::new(LESSONS).join("contents.txt"));
    let ids: Vec<&str> = contents.lines().filter_map(|line| line.split(' ').next()).collect();
    write("lessons.rs", lessons(&ids, Path::new(LESSONS), ""));
    write("contents", headings(&ids, |id| Path::new(LESSONS).join(id)));
    let protocols = protocols();
    for catalogue in catalogues() {
        let code =
            catalogue.file_stem().and_then(|stem| stem.to_str()).expect("a catalogue is called by its code");
        let folder = Path::new(LESSONS).join(code);
        let there: Vec<&str> =
            ids.iter().copied().filter(|id| folder.join(id).with_extension("md").exists()).collect();
        write(&format!("lessons-{code}.rs"), lessons(&there, &folder, code));
        let file = |id: &str| if there.contains(&id) { folder.join(id) } else { Path::new(LESSONS).join(id) };
        write(&format!("contents-{code}"), headings(&ids, file));
        write(&format!("parts-{code}.rs"), parts(code, &catalogue, &protocols));
    }
}

fn read(file: &Path) -> String {
    fs::read_to_string(file).unwrap_or_else(|why| panic!("{}: {why}", file.display()))
}

fn out() -> PathBuf {
    PathBuf::from(env::var("OUT_DIR").expect("cargo names the folder for what is built"))
}

fn write(name: &str, contents: impl AsRef<[u8]>) {
    fs::write(out().join(name), contents).expect("the folder for what is built can be written");
}

fn catalogues() -> Vec<PathBuf> {
    let entries = fs::read_dir(LANGUAGES).unwrap_or_else(|why| panic!("{LANGUAGES}: {why}"));
    let files = entries.flatten().map(|entry| entry.path());
    let mut catalogues: Vec<PathBuf> =
        files.filter(|file| file.extension().is_some_and(|end| end == "po")).collect();
    catalogues.sort();
    catalogues
}

/// Returns the lessons in a folder as Rust source for a list of ids and bytes.
fn lessons(ids: &[&str], folder: &Path, code: &str) -> String {
    let mut list = String::from("&[\n");
    for id in ids {
        let name = format!("{code}{id}");
        write(&name, compiled(&lesson(&folder.join(id).with_extension("md"))));
        let compiled = out().join(name).display().to_string();
        writeln!(list, "    ({id:?}, include_bytes!({compiled:?})),").expect("a text can be written");
    }
    list + "]"
}

/// The compiled table of contents. `file` maps a lesson's id to its path without the extension.
fn headings(ids: &[&str], file: impl Fn(&str) -> PathBuf) -> Vec<u8> {
    let heading = |id: &&str| Heading::of(id, &lesson(&file(id).with_extension("md")));
    compiled(&ids.iter().map(heading).collect::<Vec<_>>())
}

fn compiled(data: &impl serde::Serialize) -> Vec<u8> {
    postcard::to_allocvec(data).expect("postcard can write plain data")
}

fn lesson(file: &Path) -> Lesson {
    let (lesson, problems) = netsplit_lesson_format::read(&read(file));
    let problems: Vec<String> = problems
        .iter()
        .map(|problem| {
            format!("{}:{}:{}: {}", file.display(), problem.place.line, problem.place.column, problem.wrong)
        })
        .collect();
    assert!(problems.is_empty(), "\n{}\n", problems.join("\n"));
    lesson
}

/// Returns the folder names of all protocols.
fn protocols() -> BTreeSet<String> {
    let folders = |path: &Path| {
        let entries = fs::read_dir(path).unwrap_or_else(|why| panic!("{}: {why}", path.display()));
        entries.flatten().map(|entry| entry.path()).filter(|path| path.is_dir()).collect::<Vec<_>>()
    };
    let groups = folders(Path::new(PROTOCOLS));
    let protocols = groups.iter().flat_map(|group| folders(&group.join("src")));
    protocols.filter_map(|folder| Some(folder.file_name()?.to_str()?.to_owned())).collect()
}

/// Returns the names of the downloads that need a source file's strings. A protocol's strings are downloaded
/// with that protocol, but the home page (`catalogue`), its search box (`find`) and the glossary (`words`)
/// show some of them without loading the protocol.
fn parts_with<'a>(file: &'a str, protocols: &BTreeSet<String>) -> Vec<&'a str> {
    let steps: Vec<&str> = file.trim_end_matches(".rs").split('/').collect();
    match steps[..] {
        ["crates", "labs", _, "src", protocol, ref inside @ ..] if protocols.contains(protocol) => {
            match inside {
                ["lab", "mod", ..] => vec![protocol, "catalogue"],
                ["lab", "scenes" | "comparisons" | "challenges", ..] => vec![protocol, "find"],
                ["lab", "glossary", ..] => vec!["words"],
                _ => vec![protocol],
            }
        }
        ["crates", "kit", "src", "glossary"] => vec!["words"],
        ["crates", "practice", "src", "course", ..] | ["src", "page", "courses", ..] => vec!["courses"],
        ["crates", "practice", ..] | ["src", "page", "practice" | "exam" | "homework", ..] => {
            vec!["practice"]
        }
        ["crates", "playground", ..] | ["src", "page", "playground", ..] => vec!["playground"],
        ["crates", "own-runs" | "own-runs-draw", ..] | ["src", "page", "own_runs", ..] => vec!["own_runs"],
        // The page never downloads this part.
        ["src", "bin", ..] => vec!["command_line"],
        _ => vec!["page"],
    }
}

/// Writes the parts of a catalogue (`de-raft` and so on) and returns them as a Rust list. Untranslated messages are left
/// out, but those marked for review (`fuzzy`) are kept.
fn parts(code: &str, file: &Path, protocols: &BTreeSet<String>) -> String {
    let catalogue = polib::po_file::parse(file).unwrap_or_else(|why| panic!("{}: {why}", file.display()));
    let names = protocols.iter().map(String::as_str).chain([
        "page",
        "catalogue",
        "find",
        "words",
        "courses",
        "practice",
        "playground",
        "own_runs",
    ]);
    let mut parts: BTreeMap<&str, BTreeMap<u32, Vec<String>>> =
        names.map(|name| (name, BTreeMap::new())).collect();
    let mut known: BTreeMap<u32, &str> = BTreeMap::new();
    for message in catalogue.messages() {
        let texts = match message.msgstr_plural() {
            Ok(texts) => texts.clone(),
            Err(_) => vec![message.msgstr().expect("it has one text or several").to_owned()],
        };
        if texts.is_empty() || texts.iter().any(String::is_empty) {
            continue;
        }
        let (id, key) = (message.msgid(), netsplit_text::key(message.msgctxt(), message.msgid()));
        if let Some(other) = known.insert(key, id) {
            panic!("{}: {other:?} and {id:?} have the same key: reword one of them", file.display());
        }
        // A message without references yields one empty path, and so goes to the page's part.
        for place in message.source().split(char::is_whitespace) {
            for name in parts_with(place, protocols) {
                parts.entry(name).or_default().insert(key, texts.clone());
            }
        }
    }
    let mut list = String::from("&[\n");
    for (name, messages) in parts {
        let name = format!("{code}-{name}");
        let mut part = netsplit_text::write_part(&messages);
        if messages.is_empty() {
            // The linker would merge empty parts, and the splitter would then write no file for them.
            part.extend(name.bytes());
        }
        write(&name, part);
        let written = out().join(name).display().to_string();
        writeln!(list, "    include_bytes!({written:?}),").expect("a text can be written");
    }
    list + "]"
}
