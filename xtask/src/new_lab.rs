//! `cargo xtask new-lab group/name`: copies the sample in examples/lab into place and registers the new lab.

use crate::files::{entries, make_folder, read_text, write};
use crate::run::{cargo, root, step};
use crate::{Failure, Outcome, failed};
use netsplit_lab_folders::{REGISTRY, labs};
use std::path::Path;

/// The new lab's location, such as the group `consensus` and the name `paxos`.
struct Place<'a> {
    group: &'a str,
    name: &'a str,
}

pub fn new_lab(path: &str) -> Outcome {
    let place = Place::read(path)?;
    let protocols = root().join("crates/labs");
    let group = protocols.join(place.group).join("src");
    let folder = group.join(place.name);
    if !group.join("lib.rs").exists() {
        let groups = entries(&protocols)?;
        let groups = groups.iter().filter(|path| path.is_dir()).filter_map(|path| path.file_name()?.to_str());
        let groups = groups.collect::<Vec<_>>().join(", ");
        return failed(format!("there is no group `{}`: choose one of {groups}", place.group));
    }
    if let Some(lab) = labs().iter().find(|lab| lab.name == place.name || lab.id == place.id()) {
        return failed(format!("{} has a lab of that name: choose another name", lab.path.display()));
    }
    if folder.exists() {
        return failed(format!("{} already exists: choose another name", folder.display()));
    }
    copy(&root().join("examples/lab"), &folder, &place)?;
    change(&group.join("lib.rs"), |text| Some(with_module(text, place.name)))?;
    change(&root().join(REGISTRY), |text| place.entered(text))?;
    step("format", cargo(&["fmt", "--all"]))?;
    println!(
        "\nThe new lab is in {}. It runs the alternating bit protocol until you change it. Try it:",
        folder.display()
    );
    println!("  cargo run --profile quick -- run {} --scenario lost-ack --transcript", place.id());
    println!("Record its transcripts and run its tests:");
    println!("  UPDATE_GOLDEN=1 cargo test --test labs {}::", place.name);
    println!("\"Adding a protocol\" in docs/CONTRIBUTING.md explains its files.");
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
                "new-lab takes a group and a name, like consensus/paxos, not `{path}`"
            ))),
        }
    }

    /// Returns the lab's id, as used in links.
    fn id(&self) -> String {
        self.name.replace('_', "-")
    }

    /// Replaces the sample's names in `text` with the new lab's.
    fn renamed(&self, text: &str) -> String {
        text.replace("alternating_bit", self.name)
            .replace("alternating-bit", &self.id())
            .replace("\"bit.", &format!("\"{}.", self.id()))
            .replace(": bit.", &format!(": {}.", self.id()))
    }

    /// Returns the registry's source with the new lab appended.
    fn entered(&self, text: &str) -> Option<String> {
        let Place { group, name } = self;
        let (before, rest) = text.split_once("use netsplit_")?;
        let (between, rest) = rest.split_once("\nlabs! {\n")?;
        let (labs, rest) = rest.split_once("}\n")?;
        Some(format!(
            "{before}use netsplit_{group}::{name};\nuse netsplit_{between}\nlabs! {{\n\
             {labs}    {name}, {name}: CODE;\n}}\n{rest}"
        ))
    }
}

/// Appends a `pub mod` declaration to a module's source.
fn with_module(text: &str, name: &str) -> String {
    format!("{}\npub mod {name};\n", text.trim_end())
}

fn change(file: &Path, new: impl Fn(&str) -> Option<String>) -> Outcome {
    match new(&read_text(file)?) {
        Some(text) => write(file, text),
        None => failed(format!("{} is not as xtask/src/new_lab.rs expects it", file.display())),
    }
}

fn copy(from: &Path, to: &Path, place: &Place) -> Outcome {
    make_folder(to)?;
    entries(from)?.iter().try_for_each(|entry| {
        let to = to.join(entry.file_name().unwrap_or_default());
        if entry.is_dir() { copy(entry, &to, place) } else { write(&to, place.renamed(&read_text(entry)?)) }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_lab_is_entered_where_the_others_are() {
        let place = Place::read("consensus/multi_paxos").unwrap_or_else(|_| panic!("it is a place"));
        assert!(Place::read("paxos").is_err() && Place::read("consensus/Multi-Paxos").is_err());
        let registry = std::fs::read_to_string(root().join(REGISTRY)).expect("there is a registry");
        let entered = place.entered(&registry).expect("it is as expected");
        assert!(entered.contains("use netsplit_consensus::multi_paxos;"));
        assert!(entered.contains("multi_paxos, multi_paxos: CODE;\n}\n"));
        assert_eq!(with_module("pub mod a;\n", "b"), "pub mod a;\npub mod b;\n");
        assert_eq!(
            place.renamed("use crate::alternating_bit; \"bit.sends\" reaches: bit.sends"),
            "use crate::multi_paxos; \"multi-paxos.sends\" reaches: multi-paxos.sends"
        );
    }
}
