//! `cargo xtask new-lab group/name`: copies the template in examples/lab into place and registers the new lab.

use crate::files::{entries, make_folder, read_text, write};
use crate::run::{cargo, root, step};
use crate::{Failure, Outcome, failed};
use netsplit_lab_folders::{LabFolder, REGISTRY, labs};
use netsplit_lab_text::LabText;
use std::path::Path;

/// The template isn't registered, so `tests/native/lab_template.rs` hands its tests the lab through this line.
const BORROWED_LAB: &str = "use super::LAB;\n";

/// The home page's heading for a lab that is the first in its crate.
const TEMPLATE_HEADING: &str = "Foundations";

/// A lab's name becomes the name of a module, so it can't be one of Rust's strict or reserved keywords.
const KEYWORDS: &[&str] = &[
    "abstract", "as", "async", "await", "become", "box", "break", "const", "continue", "crate", "do", "dyn",
    "else", "enum", "extern", "false", "final", "fn", "for", "gen", "if", "impl", "in", "let", "loop",
    "macro", "match", "mod", "move", "mut", "override", "priv", "pub", "ref", "return", "self", "static",
    "struct", "super", "trait", "true", "try", "type", "typeof", "unsafe", "unsized", "use", "virtual",
    "where", "while", "yield",
];

/// The addresses that `netsplit_catalogue::route` keeps for other pages, besides those that start with `course`.
/// Asking the catalogue would make xtask compile every lab.
const PAGES: &[&str] = &[
    "bench",
    "board",
    "challenges",
    "code",
    "compare",
    "exam",
    "glossary",
    "homework",
    "lesson",
    "lessons",
    "m",
    "mark",
    "open",
    "playground",
    "practice",
    "print",
    "split",
    "summaries",
    "systems",
];

/// The modules in the registry's scope that have no file beside it.
const REGISTRY_MODULES: &[&str] = &["compiled", "tests", "tour"];

/// The new lab's location, such as the group `consensus` and the name `paxos`.
struct Place<'a> {
    group: &'a str,
    name: &'a str,
}

pub fn new_lab(path: &str) -> Outcome {
    let place = Place::read(path)?;
    place.check_is_free()?;
    let Place { group, name } = place;
    let lab = place.folder();
    let heading = place.heading()?;
    let files = [
        (lab.path.join("mod.rs"), place.template("mod.rs")?),
        (lab.path.join("about.md"), place.about(&heading)?),
        (lab.composition(), place.template("composition.txt")?),
        (lab.tests().join("mod.rs"), place.tests()?),
    ];
    make_folder(&lab.path)?;
    make_folder(&lab.tests())?;
    for (file, text) in &files {
        write(file, text)?;
    }
    change(&lab.path.with_file_name("lib.rs"), |text| with_module(text, "pub mod", name))?;
    change(&lab.tests().with_file_name("main.rs"), |text| with_module(text, "mod", name))?;
    change(&root().join(REGISTRY), |text| place.entered(text))?;
    step("format", cargo(&["fmt", "-p", "netsplit-catalogue", "-p", &format!("netsplit-{group}")]))?;

    println!("\nThe new lab runs a token ring until you change these files:");
    for (file, _) in &files {
        println!("  {}", file.strip_prefix(root()).unwrap_or(file).display());
    }
    println!("\nThe home page lists it under \"{heading}\". To move it, change `group` in about.md.");
    println!("\nWatch it:    cargo xtask serve, then open http://127.0.0.1:8080/#/{}", lab.id);
    println!("Read a run:  cargo run -- run {} --until 300ms --transcript", lab.id);
    println!("Test it:     cargo test -p netsplit-{group} {name}::");
    println!("\ndocs/contributing/writing-a-lab.md has the next steps.");
    Ok(())
}

impl<'a> Place<'a> {
    fn read(path: &'a str) -> Outcome<Self> {
        let is_word = |word: &str| {
            word.starts_with(|letter: char| letter.is_ascii_lowercase())
                && word.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'_')
        };
        match path.split_once('/') {
            Some((group, name)) if is_word(group) && is_word(name) => Ok(Place { group, name }),
            _ => Err(Failure::Usage(format!(
                "new-lab takes a group and a name, like consensus/fast_paxos, not `{path}`"
            ))),
        }
    }

    fn folder(&self) -> LabFolder {
        LabFolder {
            id: self.name.replace('_', "-"),
            name: self.name.to_owned(),
            path: root().join("crates/labs").join(self.group).join("src").join(self.name),
        }
    }

    fn check_is_free(&self) -> Outcome {
        let new = self.folder();
        if !new.path.with_file_name("lib.rs").exists() {
            let groups = entries(&root().join("crates/labs"))?;
            let groups =
                groups.iter().filter(|path| path.is_dir()).filter_map(|path| path.file_name()?.to_str());
            let groups = groups.collect::<Vec<_>>().join(", ");
            return failed(format!("there is no group `{}`: choose one of {groups}", self.group));
        }
        if KEYWORDS.contains(&self.name) {
            return failed(format!("`{}` is a Rust keyword: choose another name", self.name));
        }
        if PAGES.contains(&self.name) || self.name.starts_with("course") {
            return failed(format!("the address #/{} belongs to another page: choose another name", new.id));
        }
        if REGISTRY_MODULES.contains(&self.name) {
            return failed(format!("{REGISTRY} has a module of that name: choose another name"));
        }
        for lab in labs() {
            let alias = LabText::read(&lab).ok().and_then(|text| text.about.standard_name);
            if lab.name == new.name || lab.id == new.id || alias.is_some_and(|alias| alias.value == new.id) {
                return failed(format!("{} has a lab of that name: choose another name", lab.path.display()));
            }
        }
        let modules = [new.tests(), new.path, root().join(REGISTRY).with_file_name(self.name)];
        match modules
            .into_iter()
            .flat_map(|path| [path.with_extension("rs"), path])
            .find(|path| path.exists())
        {
            Some(taken) => failed(format!("{} already exists: choose another name", taken.display())),
            None => Ok(()),
        }
    }

    /// Returns a file of the template, with the new lab's id and title.
    fn template(&self, file: &str) -> Outcome<String> {
        let words = self.name.replace('_', " ");
        let title = words[..1].to_uppercase() + &words[1..];
        Ok(read_text(&root().join("examples/lab").join(file))?
            .replace("token-ring", &self.folder().id)
            .replace("token ring lab", &format!("{words} lab"))
            .replace("# Token ring", &format!("# {title}")))
    }

    /// Returns the heading under which the home page lists the other labs of this crate.
    fn heading(&self) -> Outcome<String> {
        let folder = root().join("crates/labs").join(self.group);
        let Some(sibling) = labs().into_iter().find(|lab| lab.path.starts_with(&folder)) else {
            return Ok(TEMPLATE_HEADING.to_owned());
        };
        let text = LabText::read(&sibling).map_err(|why| Failure::Step(why.to_string()))?;
        Ok(text.about.group.value)
    }

    fn about(&self, heading: &str) -> Outcome<String> {
        let about = self.template("about.md")?;
        Ok(about.replace(&format!("group: {TEMPLATE_HEADING}"), &format!("group: {heading}")))
    }

    fn tests(&self) -> Outcome<String> {
        let tests = self.template("tests.rs")?.replace(BORROWED_LAB, "");
        Ok(tests.replacen("\n#[test]", &format!("{}\n#[test]", self.test_preamble()), 1))
    }

    /// Returns the lines with which a family's tests get their lab.
    fn test_preamble(&self) -> String {
        let Place { group, name } = self;
        let id = self.folder().id;
        format!(
            "use netsplit_{group}::{name}::lab::{{CODE, FACTORY}};\n\
             use netsplit_test_kit::{{LazyLab, read_lab, standard_tests}};\n\n\
             static LAB: LazyLab = LazyLab::new(|| read_lab({id:?}, &CODE, &FACTORY));\n\n\
             standard_tests!(LAB);\n"
        )
    }

    /// Returns the registry's source with the new lab appended.
    fn entered(&self, text: &str) -> Option<String> {
        let Place { group, name } = self;
        let import = format!("\nuse netsplit_{group}::{{");
        let (before, rest) = text.split_once(&import)?;
        let (between, rest) = rest.split_once("\nlabs! {\n")?;
        let (labs, rest) = rest.split_once("}\n")?;
        Some(format!(
            "{before}{import}{name}, {between}\nlabs! {{\n{labs}    {name}, {name}: CODE;\n}}\n{rest}"
        ))
    }
}

/// Declares a module beside the others that have these keywords. Sorting them is left to rustfmt.
fn with_module(text: &str, keywords: &str, name: &str) -> Option<String> {
    let (before, after) = text.split_at(text.find(&format!("\n{keywords} "))?);
    Some(format!("{before}\n{keywords} {name};{after}"))
}

fn change(file: &Path, new: impl Fn(&str) -> Option<String>) -> Outcome {
    match new(&read_text(file)?) {
        Some(text) => write(file, text),
        None => failed(format!("{} is not as xtask/src/new_lab.rs expects it", file.display())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs::read_to_string;

    const MULTI_PAXOS: Place = Place { group: "consensus", name: "multi_paxos" };

    #[test]
    fn a_new_lab_is_entered_where_the_others_are() {
        let registry = read_to_string(root().join(REGISTRY)).expect("there is a registry");
        let entered = MULTI_PAXOS.entered(&registry).expect("it is as expected");
        assert!(entered.contains("\nuse netsplit_consensus::{multi_paxos, "));
        assert!(entered.contains("multi_paxos, multi_paxos: CODE;\n}\n"));
        let modules = with_module("//! Labs.\n\npub mod a;\n\nmod c;\n", "pub mod", "b");
        assert_eq!(modules.as_deref(), Some("//! Labs.\n\npub mod b;\npub mod a;\n\nmod c;\n"));
    }

    #[test]
    fn a_malformed_or_taken_name_is_refused() {
        let is_free = |path| Place::read(path).and_then(|place| place.check_is_free()).is_ok();
        assert!(is_free("time/unheard_of"));
        for path in ["paxos", "time/New-Lab", "space/new", "time/raft", "time/kafka", "replication/leases"] {
            assert!(!is_free(path), "{path}");
        }
    }

    #[test]
    fn a_reserved_name_is_refused_with_its_reason() {
        for (name, reason) in [
            ("loop", "keyword"),
            ("split", "#/split"),
            ("course_notes", "#/course-notes"),
            ("tour", "module"),
        ] {
            let outcome = Place { group: "time", name }.check_is_free();
            assert!(matches!(outcome, Err(Failure::Step(why)) if why.contains(reason)), "{name}");
        }
    }

    #[test]
    fn a_new_lab_gets_the_heading_of_the_other_labs_in_its_crate() {
        let place = Place { group: "services", name: "hedging" };
        let about = place.heading().and_then(|heading| place.about(&heading)).unwrap_or_default();
        assert!(about.contains("\ngroup: Microservices\n"), "{about}");
    }

    #[test]
    fn the_files_get_the_new_labs_name() {
        let file = |name| MULTI_PAXOS.template(name).unwrap_or_default();
        assert!(file("about.md").starts_with("# Multi paxos\n"));
        assert!(file("mod.rs").contains("\"multi-paxos.takes\""));
    }

    #[test]
    fn the_tests_get_their_lab_as_those_of_a_real_lab_do() {
        let preamble = MULTI_PAXOS.test_preamble();
        let tests = MULTI_PAXOS.tests().unwrap_or_default();
        assert!(tests.contains(&preamble) && !tests.contains("super::"), "{tests}");
        let real = read_to_string(MULTI_PAXOS.folder().tests().join("mod.rs")).expect("the lab has tests");
        for line in preamble.lines() {
            assert!(real.contains(line.trim_end_matches(");")), "{line}");
        }
    }
}
