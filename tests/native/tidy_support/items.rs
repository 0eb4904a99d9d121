//! Reads the imports and the `impl` blocks of files that rustfmt has formatted.

use super::{Source, has_word, is_word};
use std::collections::{BTreeMap, BTreeSet};

/// Returns, for each of the files of one crate, the others that it imports from. Files are named by their
/// [module](Source::module), and a re-exported item counts for the file that re-exports it.
pub fn imports(sources: &[Source]) -> BTreeMap<String, BTreeSet<String>> {
    let modules: BTreeSet<String> = sources.iter().map(Source::module).collect();
    let mut imports = BTreeMap::new();
    for source in sources {
        let own = source.module();
        let children = modules.iter().filter_map(|module| module.strip_prefix(&own)?.strip_prefix("::"));
        let mut used = BTreeSet::new();
        for root in children.chain(["crate", "super"]) {
            let paths = source.paths_after(&format!("{root}::"));
            used.extend(paths.iter().filter_map(|path| file_of(&format!("{own}::{root}::{path}"), &modules)));
        }
        used.remove(&own);
        imports.insert(own, used);
    }
    imports
}

/// Returns the innermost of `modules` on a path.
fn file_of(path: &str, modules: &BTreeSet<String>) -> Option<String> {
    let mut steps = Vec::new();
    for step in path.split("::") {
        match step {
            "crate" => steps.clear(),
            "super" => drop(steps.pop()),
            _ => steps.push(step),
        }
    }
    (1..=steps.len()).rev().map(|length| steps[..length].join("::")).find(|module| modules.contains(module))
}

/// Expands the path at the start of `text`, so that `a::{b, c::d}` gives `a::b` and `a::c::d`.
fn expand(text: &mut &str) -> Vec<String> {
    let end = text.find(|letter| !is_word(letter) && letter != ':').unwrap_or(text.len());
    let (prefix, rest) = text.split_at(end);
    *text = rest;
    if !rest.starts_with('{') {
        return vec![prefix.to_owned()];
    }
    let mut paths = Vec::new();
    while text.starts_with(['{', ',']) {
        *text = text[1..].trim_start();
        paths.extend(expand(text).iter().filter(|it| !it.is_empty()).map(|it| format!("{prefix}{it}")));
        *text = text.trim_start_matches(|letter| !matches!(letter, ',' | '}'));
    }
    *text = text.strip_prefix('}').unwrap_or(text);
    paths
}

impl Source {
    /// Returns the file's module within its crate, such as `player::pace`.
    pub fn module(&self) -> String {
        let (_, path) = self.path.split_once("src/").expect("a crate's files are in `src`");
        path.trim_end_matches(".rs").trim_end_matches("/mod").replace('/', "::")
    }

    /// Returns the rest of every path that begins with `root`, except in the file's unit tests.
    pub fn paths_after(&self, root: &str) -> Vec<String> {
        let code = self.code.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
        let is_start = |at: &usize| !code[..*at].ends_with(|letter| is_word(letter) || letter == ':');
        let starts = code.match_indices(root).map(|(at, _)| at).filter(is_start);
        starts.flat_map(|at| expand(&mut &code[at + root.len()..])).collect()
    }

    /// Returns the type and the number of functions of each `impl` block that isn't for a trait.
    pub fn inherent_impls(&self) -> Vec<(String, usize)> {
        let mut impls = Vec::new();
        for block in format!("\n{}", self.code).split("\nimpl").skip(1) {
            let (heading, rest) = block.split_once('{').expect("an `impl` has a body");
            if has_word(heading, "for") {
                continue;
            }
            let body = rest.split("\n}").next().unwrap_or_default();
            let is_method = |line: &&str| !line.starts_with("     ") && line.contains(" fn ");
            impls.push((type_name(heading), body.lines().filter(is_method).count()));
        }
        impls
    }

    pub fn defines(&self, name: &str) -> bool {
        ["struct", "enum"].iter().any(|keyword| has_word(&self.code, &format!("{keyword} {name}")))
    }
}

/// Returns `Tick` for the heading `<'a> Tick<'a>`.
fn type_name(heading: &str) -> String {
    let rest = if heading.starts_with('<') {
        heading.split_once("> ").map_or("", |(_, rest)| rest)
    } else {
        heading
    };
    rest.trim_start().chars().take_while(|letter| is_word(*letter)).collect()
}
