//! The user-facing strings of every source file. Extracting all of them takes longer than the tests of a lab,
//! so the results for unchanged files come from a cache in `target`.

use netsplit_lab_folders::root;
use netsplit_wording::{Source, messages, source_texts};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::LazyLock;

/// A user-facing string in one file.
#[derive(Serialize, Deserialize)]
pub struct SourceString {
    /// The file's path, relative to the workspace root.
    pub file: String,
    pub context: Option<String>,
    pub text: String,
}

/// Each file's strings, under a hash of everything that they depend on.
type Cache = BTreeMap<u64, Vec<SourceString>>;

/// Returns the strings of all files, in no particular order.
pub fn strings() -> impl Iterator<Item = &'static SourceString> {
    static STRINGS: LazyLock<Cache> = LazyLock::new(extract);
    STRINGS.values().flatten()
}

fn extract() -> Cache {
    let cache = root().join("target/strings.cache");
    let mut known: Cache = postcard::from_bytes(&fs::read(&cache).unwrap_or_default()).unwrap_or_default();
    let extractor = ["xtask/wording/src", "crates/lab-text/src"]
        .map(|folder| fs::read_dir(root().join(folder)).expect("the extractor's files can be listed"));
    let extractor = hash(
        &extractor.into_iter().flatten().flatten().map(|file| fs::read(file.path()).ok()).collect::<Vec<_>>(),
    );
    let entry = |(path, code): (String, String)| {
        let key = hash(&(extractor, &path, &code));
        (key, known.remove(&key).unwrap_or_else(|| strings_in(&path, code)))
    };
    let all: Cache = source_texts().into_iter().map(entry).collect();
    // If the cache can't be written, the next run is only slower.
    let _ = fs::write(cache, postcard::to_vec(&all).expect("postcard can write plain data"));
    all
}

fn strings_in(file: &str, code: String) -> Vec<SourceString> {
    let found = messages(&[Source::new(file.to_owned(), code)]).into_iter();
    found.map(|it| SourceString { file: file.to_owned(), context: it.context, text: it.text }).collect()
}

fn hash(data: &impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    data.hash(&mut hasher);
    hasher.finish()
}
