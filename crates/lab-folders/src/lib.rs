//! Finds the files in the labs' folders. It reads the list of labs as text, so that build scripts and
//! `cargo xtask` can use it without compiling a lab.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

/// The source file that lists the labs.
pub const REGISTRY: &str = "crates/catalogue/src/labs/mod.rs";

/// The file that lists the lessons in teaching order, and marks those on the ninety-minute path with ` exam`.
pub const LESSON_ORDER: &str = "crates/labs/lessons.txt";

/// The folder that `cargo xtask pictures` fills.
pub const PICTURES: &str = "static/generated";

pub fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).expect("this crate is inside the workspace")
}

/// A lab and its folder. Labs that share a protocol also share a folder.
pub struct LabFolder {
    /// The lab's id, such as `multi-paxos`.
    pub id: String,
    /// The folder's name, such as `multi_paxos`.
    pub name: String,
    pub path: PathBuf,
}

impl LabFolder {
    /// Returns whether the folder is named after a protocol that several labs run, and not after this lab.
    pub fn is_shared(&self) -> bool {
        self.id != self.name.replace('_', "-")
    }

    /// Returns the path of the lab's chapter, which might not have been written yet.
    pub fn chapter(&self) -> PathBuf {
        self.path.join(self.own("chapter.md"))
    }

    /// Returns the path of the links to the runs that answer the chapter's questions, one per line.
    pub fn answers(&self) -> PathBuf {
        self.path.join("golden").join(self.own("chapter-answers.txt"))
    }

    /// Returns the path of the questions by which *Find* knows the chapter's sections. A lab can do without them.
    pub fn questions(&self) -> PathBuf {
        self.path.join(self.own("questions.txt"))
    }

    /// Returns the path of the lab's pseudocode, which might not have been written yet.
    pub fn algorithm(&self) -> PathBuf {
        self.path.join(self.own("algorithm.txt"))
    }

    /// Returns the path of the grids that state the lab's picture, which might not have been written yet.
    pub fn composition(&self) -> PathBuf {
        self.path.join(self.own("composition.txt"))
    }

    /// Returns the path of the recorded runs that go wrong without a rule.
    pub fn counterexamples(&self) -> PathBuf {
        self.path.join("lab/counterexamples.txt")
    }

    /// Returns the path of the five things that a lecturer would do to the lab.
    pub fn demonstrations(&self) -> PathBuf {
        self.path.join(self.own("demonstrations.md"))
    }

    /// Returns the path of a scene's golden transcript.
    pub fn transcript(&self, scene: &str) -> PathBuf {
        self.path.join("golden").join(self.own(&format!("{scene}.txt")))
    }

    /// Returns the folder with the English lessons, which has a subfolder for each other language.
    pub fn lessons(&self) -> PathBuf {
        self.path.join("lessons")
    }

    /// Returns the folder with the lab's own tests, which are part of its family's test program.
    pub fn tests(&self) -> PathBuf {
        let family = self.path.ancestors().nth(2).expect("a lab is in its family's `src`");
        family.join("tests/labs").join(&self.name)
    }

    /// In a shared folder, the names of a lab's own files begin with its id.
    pub fn own(&self, file: &str) -> String {
        if self.is_shared() { format!("{}-{file}", self.id) } else { file.to_owned() }
    }
}

/// Returns the labs in the order of the home page. Every call reads the list again, because a lab can be added
/// while `cargo xtask serve` is running.
pub fn labs() -> Vec<LabFolder> {
    let groups = fs::read_dir(root().join("crates/labs")).expect("the groups can be listed");
    let groups: Vec<PathBuf> = groups.flatten().map(|group| group.path().join("src")).collect();
    let lab = |(id, name): (String, &str)| {
        let path = groups.iter().map(|group| group.join(name)).find(|path| path.is_dir());
        let path = path.unwrap_or_else(|| panic!("{REGISTRY}: no group has a folder `{name}`"));
        LabFolder { id, name: name.to_owned(), path }
    };
    registered(&read(REGISTRY)).into_iter().map(lab).collect()
}

pub fn folder_of(id: &str) -> &'static LabFolder {
    static LABS: LazyLock<Vec<LabFolder>> = LazyLock::new(labs);
    LABS.iter().find(|lab| lab.id == id).unwrap_or_else(|| panic!("{REGISTRY} has no lab `{id}`"))
}

/// Returns each lab's id and folder name, from lines such as `two_phase_commit, atomic_commit: …`.
fn registered(registry: &str) -> Vec<(String, &str)> {
    let list = registry.lines().skip_while(|line| *line != "labs! {").take_while(|line| *line != "}");
    let entries = list.filter_map(|line| line.trim().split_once(':')?.0.split_once(", "));
    let labs: Vec<_> = entries.map(|(id, folder)| (id.replace('_', "-"), folder)).collect();
    assert!(!labs.is_empty(), "{REGISTRY} lists no labs in the expected form");
    labs
}

/// A built-in lesson and its English file.
pub struct LessonFile {
    pub id: String,
    pub path: PathBuf,
}

impl LessonFile {
    /// Returns the path of the lesson in another language, if it has been translated.
    pub fn translation(&self, code: &str) -> Option<PathBuf> {
        Some(self.path.with_file_name(code).join(self.path.file_name()?)).filter(|path| path.exists())
    }
}

/// Returns the built-in lessons in teaching order.
pub fn lessons() -> Vec<LessonFile> {
    let labs = labs();
    let lesson = |id: &str| {
        let path = labs.iter().map(|lab| lab.lessons().join(format!("{id}.md"))).find(|path| path.exists());
        let path = path.unwrap_or_else(|| panic!("{LESSON_ORDER}: no lab has lessons/{id}.md"));
        LessonFile { id: id.to_owned(), path }
    };
    read(LESSON_ORDER).lines().filter_map(|line| line.split(' ').next()).map(lesson).collect()
}

/// Returns the path of the still of a chapter's figure. Figures are numbered from 1.
pub fn chapter_still(lab: &str, number: usize) -> PathBuf {
    root().join(format!("{PICTURES}/chapters/{lab}-{number}.svg"))
}

/// Returns whether a file or folder in `crates` serves only the tests.
pub fn is_for_tests(path: &Path) -> bool {
    let Ok(inside) = path.strip_prefix(root().join("crates")) else { return false };
    let names = ["tests.rs", "tests", "benches", "golden", "vocabulary.txt"];
    inside.iter().any(|step| names.iter().any(|name| step == *name))
}

fn read(path: impl AsRef<Path>) -> String {
    let path = root().join(path);
    fs::read_to_string(&path).unwrap_or_else(|why| panic!("{}: {why}", path.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_registry_is_read() {
        let registry =
            "macro {\n}\n\nlabs! {\n    raft, raft: CODE;\n    two_phase_commit, atomic_commit: A;\n}\n";
        let wanted = [("raft".to_owned(), "raft"), ("two-phase-commit".to_owned(), "atomic_commit")];
        assert_eq!(registered(registry), wanted);
        assert!(labs().len() > 6);
    }
}
