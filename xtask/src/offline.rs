//! Generates the service worker that makes the page work offline. The worker lists every file with its hash,
//! so that it can reject files from another version.

use crate::Outcome;
use crate::files::{read, read_text};
use crate::run::root;
use crate::site_files::{self, Hashed, integrity};
use sha2::{Digest, Sha256};
use std::path::Path;

pub const WORKER: &str = "sw.js";
/// The page's file name and the URL to fetch it from. Some hosts redirect the former to the latter.
const PAGE: (&str, &str) = ("index.html", "./");
/// The start of the `<meta>` tag that passes file names to the page's scripts.
const NAMES: &str = "<meta name=\"netsplit\" data-module=";

/// Writes the service worker for `dist` and stamps the version into the page and the chapters' script.
pub fn write(dist: &Path) -> Outcome {
    let _ = std::fs::remove_file(dist.join(WORKER));
    let version = version(&site_files::hashed(dist)?);
    let page = dist.join(PAGE.0);
    let text = String::from_utf8_lossy(&read(&page)?)
        .replace(NAMES, &format!("<meta name=\"netsplit\" data-offline=\"{version}\" data-module="));
    crate::files::write(&page, &text)?;
    let stamped =
        |script: String| script.replace("const VERSION = \"\";", &format!("const VERSION = \"{version}\";"));
    let script = dist.join(crate::chapters::FOLDER).join("chapter.js");
    if script.exists() {
        crate::files::write(&script, stamped(read_text(&script)?))?;
    }
    let list: Vec<String> = site_files::hashed(dist)?.iter().map(listed).collect();
    let worker = stamped(read_text(&root().join("static/scripts").join(WORKER))?)
        .replace("const FILES = {};", &format!("const FILES = {{{}}};", list.join(",")));
    crate::files::write(&dist.join(WORKER), &worker)
}

/// Hashes all file names and contents into a version string.
fn version(files: &[Hashed]) -> String {
    let mut hash = Sha256::new();
    for (path, own) in files {
        hash.update(path);
        hash.update(own);
    }
    let start = hash.finalize()[..8].try_into().expect("SHA-256 has 32 bytes");
    format!("{:016x}", u64::from_be_bytes(start))
}

/// Formats a file's entry in the worker's list, with the integrity hash that `fetch` checks.
fn listed((path, hash): &Hashed) -> String {
    let path = if path == PAGE.0 { PAGE.1 } else { path };
    format!("\n  \"{path}\": \"{}\"", integrity(hash))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_worker_lists_what_is_there() {
        let dist = std::env::temp_dir().join(format!("netsplit-offline-{}", std::process::id()));
        std::fs::create_dir_all(dist.join("icons")).expect("the folder for temporary files can be written");
        for (name, text) in [
            ("index.html", "<meta name=\"netsplit\" data-module=\"x\">"),
            ("icons/a.png", "a"),
            (".DS_Store", ""),
        ] {
            std::fs::write(dist.join(name), text).expect("a file can be written");
        }
        let worker = || {
            assert!(write(&dist).is_ok(), "it is written");
            std::fs::read_to_string(dist.join(WORKER)).expect("it is there")
        };
        let first = worker();
        // SHA-256 of "a".
        assert!(
            first.contains("\"icons/a.png\": \"sha256-ypeBEsobvcr6wjGzmiPcTaeG7/gUfE5yuYB3ha/uSLs=\""),
            "{first}"
        );
        assert!(first.contains("\"./\": \"sha256-") && !first.contains("index.html\": "), "{first}");
        assert!(!first.contains(".DS_Store"), "most hosts wouldn't serve it");
        let page = std::fs::read_to_string(dist.join("index.html")).expect("it is there");
        assert!(page.contains(" data-module=\"x\">"), "{page}");
        let version = page.split("data-offline=\"").nth(1).and_then(|rest| rest.split('"').next());
        assert!(
            version.is_some_and(|version| first.contains(&format!("const VERSION = \"{version}\";"))),
            "{page}"
        );
        std::fs::write(dist.join("icons/a.png"), "b").expect("a file can be written");
        assert_ne!(
            first.lines().find(|line| line.starts_with("const VERSION")),
            worker().lines().find(|line| line.starts_with("const VERSION"))
        );
        let _ = std::fs::remove_dir_all(dist);
    }
}
