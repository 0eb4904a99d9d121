//! Helpers that read source files and style sheets for `tidy.rs`.

mod css;
mod items;
mod lexer;
mod quotations;

pub use css::{contrast, system_dark, themes};
pub use items::imports;
pub use quotations::quotation;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

pub struct Source {
    /// The path relative to the project root, such as `crates/sim/src/rng.rs`.
    pub path: String,
    /// The crate (`sim`), or the module within the engine, the catalogue or the page (`player`). Empty for the files that only tie layers together.
    pub layer: String,
    /// The path within the layer.
    within: String,
    pub text: String,
    /// The text with its comments replaced by spaces.
    code: String,
}

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// Reads a project file. Returns an empty string if the file is missing.
pub fn read(path: &str) -> String {
    fs::read_to_string(root().join(path)).unwrap_or_default()
}

fn collect_files(folder: &Path, wanted: &str, files: &mut Vec<PathBuf>) {
    let Ok(entries) = fs::read_dir(folder) else { return };
    for path in entries.flatten().map(|entry| entry.path()) {
        if path.is_dir() && !path.ends_with("target") && !path.ends_with("node_modules") {
            collect_files(&path, wanted, files);
        } else if path.extension().is_some_and(|extension| extension == wanted) {
            files.push(path);
        }
    }
}

/// Returns every Rust file in the programs and libraries, sorted by path.
pub fn sources() -> &'static [Source] {
    static SOURCES: LazyLock<Vec<Source>> = LazyLock::new(|| sources_in(&["crates", "src"]));
    &SOURCES
}

/// Returns every Rust file in `folders`, sorted by path.
pub fn sources_in(folders: &[&str]) -> Vec<Source> {
    files_in(folders, "rs").iter().map(|path| Source::new(path, read(path))).collect()
}

/// Returns the sorted paths of the files in `folders` that have this extension, relative to the project root.
pub fn files_in(folders: &[&str], extension: &str) -> Vec<String> {
    let mut files = Vec::new();
    for folder in folders {
        collect_files(&root().join(folder), extension, &mut files);
    }
    files.sort();
    let relative = files.iter().map(|file| file.strip_prefix(root()).expect("it was found under the root"));
    relative.map(|path| path.to_string_lossy().replace('\\', "/")).collect()
}

/// Returns the protocol names, taken from the directories `crates/labs/<group>/<protocol>`.
pub fn protocol_names() -> Vec<String> {
    // These names are also everyday words, so only imports of them are checked.
    const WORDS: &[&str] =
        &["broadcast", "chain", "clocks", "consistency", "partitions", "snapshots", "swarm"];
    let folders = |path: PathBuf| {
        let entries = fs::read_dir(path).into_iter().flatten().flatten();
        entries.map(|entry| entry.path()).filter(|path| path.is_dir())
    };
    let protocols = folders(root().join("crates/labs")).flat_map(|group| folders(group.join("src")));
    // A first lab often has an everyday name, such as `ring`, which can wait for `WORDS` until the lab is finished.
    let mut unfinished = netsplit_lab_folders::labs();
    unfinished.retain(|lab| !netsplit_lab_text::missing_files(lab).is_empty());
    let protocols = protocols.filter(|path| unfinished.iter().all(|lab| !path.ends_with(&lab.name)));
    let names = protocols.filter_map(|path| Some(path.file_name()?.to_str()?.to_owned()));
    names.filter(|name| !WORDS.contains(&name.as_str())).collect()
}

/// Returns the names of the crates in `crates/labs`, without the `netsplit_` prefix.
fn protocol_groups() -> &'static [String] {
    static GROUPS: LazyLock<Vec<String>> = LazyLock::new(|| {
        let entries = fs::read_dir(root().join("crates/labs")).into_iter().flatten().flatten();
        entries
            .filter(|entry| entry.path().is_dir())
            .filter_map(|entry| entry.file_name().into_string().ok())
            .collect()
    });
    &GROUPS
}

/// Returns the files that have no `mod` declaration in their parent module.
pub fn orphans() -> Vec<String> {
    let mut orphans = Vec::new();
    let is_root = |source: &Source| source.path.ends_with("/lib.rs") || source.path.ends_with("/main.rs");
    for source in sources().iter().filter(|source| !source.layer.is_empty() && !is_root(source)) {
        let path = Path::new(&source.path);
        let is_mod = path.ends_with("mod.rs");
        let module = if is_mod { path.parent().expect("src/x/mod.rs") } else { path };
        let name = module.file_stem().and_then(|name| name.to_str()).expect("a module has a name");
        let folder = module.parent().expect("a module is under src/");
        let parents = [
            folder.join("lib.rs"),
            folder.join("main.rs"),
            folder.join("mod.rs"),
            folder.with_extension("rs"),
        ];
        let declared = parents.iter().any(|parent| {
            let code = lexer::without_comments(&read(&parent.to_string_lossy()));
            code.lines().any(|line| {
                line.trim_end().ends_with(&format!("mod {name};")) || line.contains(&format!("mod {name} "))
            })
        });
        if !declared {
            orphans.push(source.path.clone());
        }
    }
    orphans
}

impl Source {
    /// Creates a source from its text and its path relative to the project root.
    pub fn new(path: &str, text: String) -> Source {
        let steps: Vec<&str> = path.split('/').collect();
        let (layer, within) = match steps[..] {
            ["src", "bin" | "main.rs", ..]
            | ["crates", "labs", .., "main.rs"]
            | ["crates", "engine" | "catalogue", "src", "lib.rs"] => ("", &[][..]),
            ["crates", "sim", "tests", ..] => ("sim tests", &[][..]),
            ["crates", "lessons", "tests", ..] => ("lesson tests", &[][..]),
            ["crates", "labs", _, "tests", ..] => ("lab tests", &[][..]),
            ["crates", "labs", ref within @ ..] => ("protocols", within),
            ["crates", "extras", "practice", "src", "draw", ref within @ ..] => ("practice-draw", within),
            ["crates", "extras", "logs", "draw", "src", ref within @ ..] => ("logs-draw", within),
            ["crates", "extras", _, "tests", ..] => ("extra tests", &[][..]),
            ["crates", "engine" | "catalogue", "src", layer, ref within @ ..]
            | ["crates", "extras", layer, "src", ref within @ ..]
            | ["crates", "extras", _, layer, "src", ref within @ ..]
            | ["crates", layer, "src", ref within @ ..]
            | ["src", layer, ref within @ ..] => (layer.trim_end_matches(".rs"), within),
            _ => ("", &[][..]),
        };
        let within = within.join("/");
        let code = lexer::without_comments(&text);
        Source { path: path.to_owned(), layer: layer.to_owned(), within, text, code }
    }

    /// Returns each line with its comments removed, along with its 1-based line number.
    pub fn code_lines(&self) -> impl Iterator<Item = (usize, &str)> {
        self.code.lines().enumerate().map(|(index, line)| (index + 1, line))
    }

    /// Returns each comment with its first line number.
    pub fn comments(&self) -> Vec<(usize, String)> {
        lexer::comments(&self.text)
    }

    /// Returns the line of each `let` that binds a tuple only to save a line.
    pub fn packed_lets(&self) -> Vec<usize> {
        lexer::packed_lets(&self.code)
    }

    /// Returns whether line `number` or the line above it has a `tidy-ok: ` marker.
    pub fn excused(&self, number: usize) -> bool {
        self.text
            .lines()
            .skip(number.saturating_sub(2))
            .take(number.min(2))
            .any(|line| line.contains("tidy-ok: "))
    }

    /// Whether the file's layer is a crate rather than a module.
    fn is_whole_crate(&self) -> bool {
        self.path.starts_with(&format!("crates/{}/", self.layer))
    }

    /// Returns the top-level modules of the engine, the catalogue and the page that this file uses in its own
    /// crate, with line numbers.
    pub fn uses(&self) -> Vec<(usize, String)> {
        let mut uses = Vec::new();
        let own = self.code.match_indices("crate::").filter(|_| !self.is_whole_crate());
        for (at, root) in own {
            let line = self.code[..at].matches('\n').count() + 1;
            let rest = &self.code[at + root.len()..];
            uses.extend(lexer::first_segments(rest).into_iter().map(|name| (line, name)));
        }
        for (line, code) in self.code_lines() {
            let is_named = |group: &String| code.contains(&format!("netsplit_{group}::"));
            if protocol_groups().iter().any(is_named) {
                uses.push((line, "protocols".to_owned()));
            }
        }
        uses
    }
}

impl Source {
    /// Returns the layer's direct submodule that contains this file, and the sibling modules that the file
    /// uses. Returns `None` for the layer's own `mod.rs`.
    pub fn siblings(&self) -> Option<(String, BTreeSet<String>)> {
        self.siblings_in("")
    }

    /// Returns the folders of its layer that contain this file, such as `stage/` and `stage/card/`.
    pub fn folders(&self) -> impl Iterator<Item = &str> {
        self.within.match_indices('/').map(|(at, _)| &self.within[..=at])
    }

    /// Like [`Source::siblings`], for the modules in one of the file's [`Source::folders`].
    pub fn siblings_in(&self, folder: &str) -> Option<(String, BTreeSet<String>)> {
        let below = self.within.strip_prefix(folder)?;
        let module = below.split('/').next()?.trim_end_matches(".rs");
        if ["mod", "lib"].contains(&module) {
            return None;
        }
        // The number of `super::` steps from this file up to the folder.
        let depth = below.trim_end_matches("/mod.rs").split('/').count();
        let absolute =
            if self.is_whole_crate() { "crate::".to_owned() } else { format!("crate::{}::", self.layer) };
        let ways = [absolute + &folder.replace('/', "::"), "super::".repeat(depth)];
        let mut used = BTreeSet::new();
        for way in &ways {
            for (at, _) in self.code.match_indices(&**way) {
                let further = self.code[..at].ends_with("super::");
                let rest = &self.code[at + way.len()..];
                if !further && !rest.starts_with("super::") {
                    used.extend(lexer::first_segments(rest));
                }
            }
        }
        used.remove(module);
        Some((module.to_owned(), used))
    }
}

/// Finds a dependency cycle and returns its names, with the first repeated at the end.
pub fn circle(uses: &BTreeMap<String, BTreeSet<String>>) -> Option<Vec<String>> {
    fn follow<'a>(
        uses: &'a BTreeMap<String, BTreeSet<String>>,
        name: &'a str,
        way: &mut Vec<&'a str>,
        done: &mut BTreeSet<&'a str>,
    ) -> Option<Vec<String>> {
        if let Some(start) = way.iter().position(|known| *known == name) {
            return Some(way[start..].iter().copied().chain([name]).map(str::to_owned).collect());
        }
        if !done.insert(name) {
            return None;
        }
        way.push(name);
        let found =
            uses.get(name).and_then(|used| used.iter().find_map(|used| follow(uses, used, way, done)));
        way.pop();
        found
    }
    let mut done = BTreeSet::new();
    uses.keys().find_map(|name| follow(uses, name, &mut Vec::new(), &mut done))
}

fn is_word(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// Returns whether `line` contains `word` as a whole word.
pub fn has_word(line: &str, word: &str) -> bool {
    line.match_indices(word).any(|(at, _)| {
        !line[..at].chars().next_back().is_some_and(is_word)
            && !line[at + word.len()..].chars().next().is_some_and(is_word)
    })
}

/// Returns whether `line` mentions `protocol`. For example, `raft`, `Raft's`, `raft_lab`, `RaftNode` and
/// `RAFT` match, but `draft` and `DRAFT` don't.
pub fn names(line: &str, protocol: &str) -> bool {
    let lower = line.to_ascii_lowercase();
    lower.match_indices(protocol).any(|(at, _)| {
        let before = line[..at].chars().next_back();
        let first = line[at..].chars().next();
        let after = line[at + protocol.len()..].chars().next();
        let is_hump = first.is_some_and(char::is_uppercase) && !before.is_some_and(char::is_uppercase);
        let starts = is_hump || !before.is_some_and(char::is_alphanumeric);
        starts && !after.is_some_and(char::is_lowercase)
    })
}

/// Finds a colour literal in `line`, such as `#fff`, `#12151c`, `rgb(…)` or `hsl(…)`.
pub fn colour(line: &str) -> Option<String> {
    for function in ["rgb(", "rgba(", "hsl(", "hsla(", "oklch("] {
        if line.contains(function) {
            return Some(format!("`{function}…)`"));
        }
    }
    let hex = |at: usize| {
        let digits: String = line[at + 1..].chars().take_while(|letter| is_word(*letter)).collect();
        let is_hex = digits.chars().all(|digit| digit.is_ascii_hexdigit());
        ([3, 4, 6, 8].contains(&digits.len()) && is_hex).then(|| format!("`#{digits}`"))
    };
    line.match_indices('#').find_map(|(at, _)| hex(at))
}
