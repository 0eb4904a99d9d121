//! Plants mistakes in the text files in `sample`.

use crate::{Document, LabText, Problem, compile_incidents};
use netsplit_lab_folders::{LabFolder, root};
use std::fs;
use std::path::Path;

fn sample() -> LabFolder {
    LabFolder {
        id: "alternating-bit".into(),
        name: "alternating_bit".into(),
        path: root().join("crates/lab-text/sample"),
    }
}

/// Reads the sample with `right` replaced by `wrong` in one file. Also returns that file and line.
fn plant(file: &str, right: &str, wrong: &str) -> (Result<LabText, Problem>, String) {
    let path = sample().path.join(file);
    let source = fs::read_to_string(&path).expect("the sample has this file");
    let (before, after) = source.split_once(right).unwrap_or_else(|| panic!("{file} lacks `{right}`"));
    let open = |wanted: &Path| {
        if wanted == path {
            Document::parse(file, &[before, wrong, after].concat())
        } else {
            Document::open(wanted)
        }
    };
    (LabText::read_with(&sample(), &open), format!("{file}:{}: ", before.split('\n').count()))
}

#[test]
fn a_mistake_is_reported_with_its_file_and_line() {
    for (file, right, wrong, advice) in [
        ("about.md", "hook:", "hoock:", "there is no key called `hoock`"),
        ("about.md", "subject:", "opening: lost\nsubject:", "there is no scene called `lost`"),
        ("scenes.md", "# Scenes", "Scenes", "start the file with a title"),
        ("scenes.md", "until: 190 ms", "until 190 ms", "write `key: value`"),
        ("scenes.md", "until: 190 ms", "until: 190", "`190` isn't a time"),
        ("scenes.md", "until: 190 ms", "seed: one\nuntil: 1 s", "a seed is a whole number"),
        ("scenes.md", "until: 190 ms", "id: again", "`id` is given twice"),
        ("scenes.md", "pause=0", "pause 0", "can't read `pause`"),
        ("scenes.md", "script: lost-ack", "script: lost", "there is no scene called `lost`"),
        ("scenes.md", "```netsplit", "```netspilt", "start a script with"),
        ("scenes.md", "wait 30 ms", "wait 30 days", "can't read `wait 30 days`"),
        ("scenes.md", "wait 30 ms", "wiat 30 ms", "start the line with `do` or `wait`"),
        ("scenes.md", "wait 30 ms", "wait for sent again", "only a lesson can wait for a milestone"),
        ("scenes.md", "do drop B>A#1", "given A name=Ann", "move this line to the start"),
        ("glossary.md", "- timeout", "- timeuot", "`timeuot` isn't in crates/labs/glossary.md"),
    ] {
        let (text, place) = plant(file, right, wrong);
        let report = text.expect_err(wrong).to_string();
        assert!(report.starts_with(&(place + advice)), "{report}");
    }
}

#[test]
fn the_list_of_incidents_must_match_the_labs() {
    let raft = [LabText::read(netsplit_lab_folders::folder_of("raft")).expect("it has no mistakes")];
    let report = |order| compile_incidents(&raft, order).expect_err(order).to_string();
    assert!(report("raft etcd-741\nraft cloudfare").starts_with("crates/labs/incidents.txt:2: "));
    assert!(report("raft etcd-741").contains("add the line `raft cloudflare-2020`"));
}
