//! Rewords user-facing strings wherever they occur in the source.

use crate::catalogue::Key;
use crate::extract::{Occurrence, occurrences};
use crate::holes;
use crate::layout::escape;
use crate::source::{Literal, Source};
use std::collections::{BTreeMap, BTreeSet};

/// A request to replace one string with another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    /// The text as it currently appears in the source.
    pub old: String,
    pub new: String,
}

/// The result of applying a list of changes.
#[derive(Debug, Default)]
pub struct Reworded {
    /// The files that changed, with their new code.
    pub files: BTreeMap<String, String>,
    /// Maps the new key of each reworded message to its old key.
    pub keys: BTreeMap<Key, Key>,
    /// The old strings that remain in the source as label ids.
    pub ids: BTreeSet<String>,
}

/// Parses a list of changes. Each change is a line starting with `- ` for the old text, followed by a line
/// starting with `+ ` for the new text. Other lines are comments.
///
/// # Errors
/// Fails if a `-` or `+` line is unpaired.
pub fn read(list: &str) -> Result<Vec<Change>, String> {
    let mut changes = Vec::new();
    let lines = (1..).zip(list.lines()).filter(|(_, line)| line.starts_with("- ") || line.starts_with("+ "));
    let lines: Vec<(usize, &str)> = lines.collect();
    for pair in lines.chunks(2) {
        match pair {
            [(_, old), (_, new)] if old.starts_with('-') && new.starts_with('+') => {
                changes.push(Change { old: old[2..].to_owned(), new: new[2..].to_owned() });
            }
            _ => {
                return Err(format!(
                    "line {}: should be `- old text`, and the next one `+ new text`",
                    pair[0].0
                ));
            }
        }
    }
    Ok(changes)
}

/// Applies the changes to every occurrence of each string. If any change fails, none is applied.
///
/// # Errors
/// Returns one message for each string that can't be found or whose replacement is invalid.
pub fn reword(sources: &[Source], changes: &[Change]) -> Result<Reworded, Vec<String>> {
    let occurrences = occurrences(sources);
    let mut edits: BTreeMap<usize, BTreeMap<usize, (&Literal, &Change)>> = BTreeMap::new();
    let mut wrong = Vec::new();
    for change in changes {
        if let Err(why) = check(change) {
            wrong.push(why);
            continue;
        }
        let places = places(&occurrences, &change.old);
        if places.is_empty() {
            wrong.push(unknown(&occurrences, &change.old));
        }
        for (file, literal) in places {
            let earlier = edits.entry(file).or_default().insert(literal.range.start, (literal, change));
            if earlier.is_some_and(|(_, earlier)| earlier != change) {
                wrong.push(format!("{:?} is to become two different texts", change.old));
            }
        }
    }
    wrong.dedup();
    if !wrong.is_empty() {
        return Err(wrong);
    }
    let mut reworded = Reworded::default();
    for (file, edits) in edits {
        let source = &sources[file];
        let mut code = source.code.clone();
        for (literal, change) in edits.into_values().rev() {
            let written = format!("\"{}\"", escape(&change.new));
            if !source.is_rust() {
                let lines = netsplit_lab_text::wrapped(&code[..literal.range.start], &change.new);
                code.replace_range(literal.range.clone(), &lines);
            } else if literal.is_id {
                code.insert_str(literal.range.end, &format!(" => {written}"));
                reworded.ids.insert(change.old.clone());
            } else {
                code.replace_range(literal.range.clone(), &written);
            }
        }
        let changed = Source::new(source.path.clone(), code);
        reworded.keys.extend(new_keys(source, &changed));
        reworded.files.insert(changed.path, changed.code);
    }
    Ok(reworded)
}

/// Validates a change on its own, without looking at the source.
fn check(Change { old, new }: &Change) -> Result<(), String> {
    let had = holes(old);
    let has = holes(new);
    if old == new {
        Err(format!("{old:?} is to stay as it is"))
    } else if !new.contains(char::is_alphabetic) {
        Err(format!("{old:?} needs a new text, not {new:?}"))
    } else if had != has {
        let list = |holes: BTreeSet<&str>| match holes.len() {
            0 => "none".to_owned(),
            _ => holes.iter().map(|hole| format!("{{{hole}}}")).collect::<Vec<_>>().join(", "),
        };
        Err(format!("{new:?} must have the same holes as {old:?}: {}, not {}", list(had), list(has)))
    } else {
        Ok(())
    }
}

/// Returns the file index and literal of each occurrence of a string. A context can be given as a prefix:
/// `verb: Cut` finds `t!(verb: "Cut")`.
fn places<'m>(occurrences: &'m [Occurrence], old: &str) -> Vec<(usize, &'m Literal)> {
    let find = |context: Option<&str>, text: &str| {
        let said = occurrences.iter().filter(|found| found.context.as_deref() == context);
        let literals =
            said.flat_map(|found| [Some(&found.text), found.plural.as_ref()].map(|text| (found.file, text)));
        let literals = literals.filter_map(|(file, literal)| Some((file, literal?)));
        literals.filter(|(_, literal)| literal.text == text && !literal.range.is_empty()).collect::<Vec<_>>()
    };
    let plain = find(None, old);
    match old.split_once(": ") {
        Some((context, text)) if plain.is_empty() => find(Some(context), text),
        _ => plain,
    }
}

/// Returns the error message for a string that wasn't found, suggesting the closest matches.
fn unknown(occurrences: &[Occurrence], old: &str) -> String {
    let words = |text: &str| -> BTreeSet<String> {
        let words = text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
        words.map(str::to_lowercase).collect()
    };
    let wanted = words(old);
    let mut near: Vec<(usize, String)> = Vec::new();
    for found in occurrences {
        let known = words(&found.text.text);
        // The fraction of words that the two strings have in common, in tenths.
        let alike = 10 * known.intersection(&wanted).count() / known.union(&wanted).count().max(1);
        let context = found.context.as_ref().map_or_default(|context| format!("{context}: "));
        near.push((alike, format!("{context}{}", found.text.text)));
    }
    near.sort_by(|one, other| other.0.cmp(&one.0).then_with(|| one.1.cmp(&other.1)));
    near.dedup();
    let near: Vec<String> = near
        .into_iter()
        .take_while(|(alike, _)| *alike >= 3)
        .take(3)
        .map(|(_, text)| format!("\n  {text}"))
        .collect();
    if near.is_empty() {
        format!("no text says {old:?}")
    } else {
        format!("no text says {old:?}. The nearest:{}", near.concat())
    }
}

/// Returns the new and old key of each message whose text differs between two versions of a file.
fn new_keys(before: &Source, after: &Source) -> Vec<(Key, Key)> {
    let keys = |source: &Source| {
        let occurrences = occurrences(std::slice::from_ref(source));
        occurrences.into_iter().map(|found| (found.context, found.text.text)).collect::<Vec<Key>>()
    };
    // Only the contents of literals differ, so both versions have the same messages in the same order.
    keys(after).into_iter().zip(keys(before)).filter(|(new, old)| new != old).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn change(old: &str, new: &str) -> Change {
        Change { old: old.to_owned(), new: new.to_owned() }
    }

    const LAB: &str = r#"
story! { STANDS "x.stands" "{0} stands in term {1}." => "stands"; }
config! { pub struct Config { beat: u64 = 1, 1..=2, Unit::Count, live, "Beat",
    "How often it says \
     that it is there."; } }
static SCENE: Scene = Scene { id: "Cut", title: "Beat", about: "A \"cut\"." };
fn view() -> Html { html! { <p class="Cut">{ t!("Cut") }{ t!(verb: "Cut") }{ tn!(n, "{n} cut", "{n} cuts") }</p> } }
"#;

    fn lab() -> [Source; 2] {
        let other = r#"fn other() { t!("Beat") }"#;
        [("src/x/lab/mod.rs", LAB), ("src/y.rs", other)]
            .map(|(path, code)| Source::new(path.into(), code.into()))
    }

    #[test]
    fn rewording_changes_user_facing_texts_but_not_ids_or_classes() {
        let changes = [
            change("{0} stands in term {1}.", "{0} starts an election for term {1}."),
            change("How often it says that it is there.", "Time between heartbeats."),
            change("Beat", "Heartbeat"),
            change("A \"cut\".", "A \"network partition\"."),
            change("verb: Cut", "Split"),
            change("stands", "starts an election"),
            change("{n} cuts", "{n} partitions"),
        ];
        let reworded = reword(&lab(), &changes).expect("they can be made");
        let code = &reworded.files["src/x/lab/mod.rs"];
        for said in [
            r#"STANDS "x.stands" "{0} starts an election for term {1}." => "stands" => "starts an election";"#,
            r#"live, "Heartbeat",
    "Time between heartbeats.";"#,
            r#"{ id: "Cut", title: "Heartbeat", about: "A \"network partition\"." }"#,
            r#"<p class="Cut">{ t!("Cut") }{ t!(verb: "Split") }{ tn!(n, "{n} cut", "{n} partitions") }"#,
        ] {
            assert!(code.contains(said), "{said} in {code}");
        }
        assert_eq!(reworded.files["src/y.rs"], r#"fn other() { t!("Heartbeat") }"#);
        let key = |context: Option<&str>, text: &str| (context.map(str::to_owned), text.to_owned());
        assert_eq!(reworded.keys[&key(Some("verb"), "Split")], key(Some("verb"), "Cut"));
        assert_eq!(reworded.keys[&key(None, "Heartbeat")], key(None, "Beat"));
        assert_eq!(reworded.keys.len(), 6);
        assert_eq!(reworded.ids, BTreeSet::from(["stands".to_owned()]));
    }

    #[test]
    fn rewording_changes_a_labs_text_files_and_the_references_to_a_shared_term() {
        let sources = [
            ("x/scenes.md", "# Scenes\n\n## Cut\nid: Cut\n\nOne\ntwo.\n"),
            ("x/glossary.md", "# Glossary\n\n- boss\n- log: One two.\n"),
            ("glossary.md", "# Shared\n\n- boss: It leads.\n"),
        ]
        .map(|(path, code)| Source::new(path.into(), code.into()));
        let line = ["word"; 20].join(" ");
        let long = format!("{line} extraordinary.");
        let changes = [change("Cut", "Split"), change("One two.", &long), change("word: boss", "leader")];
        let files = reword(&sources, &changes).expect("they can be made").files;
        assert_eq!(
            files["x/scenes.md"],
            format!("# Scenes\n\n## Split\nid: Cut\n\n{line}\nextraordinary.\n")
        );
        assert_eq!(
            files["x/glossary.md"],
            format!("# Glossary\n\n- leader\n- log: {line}\n  extraordinary.\n")
        );
        assert_eq!(files["glossary.md"], "# Shared\n\n- leader: It leads.\n");
    }

    #[test]
    fn invalid_changes_are_refused_with_an_explanation() {
        let changes = [
            change("{0} stands in term 1.", "{0} starts."),
            change("{0} stands in term {1}.", "{0} starts an election."),
            change("Cut", "Cut"),
            change("Cut", "…"),
        ];
        let wrong = reword(&lab(), &changes).expect_err("none can be made");
        let said = [
            "no text says \"{0} stands in term 1.\". The nearest:\n  {0} stands in term {1}.",
            "\"{0} starts an election.\" must have the same holes as \"{0} stands in term {1}.\": {0}, {1}, not {0}",
            "\"Cut\" is to stay as it is",
            "\"Cut\" needs a new text, not \"…\"",
        ];
        assert_eq!(wrong, said);
        let twice = [change("Cut", "Split"), change("Cut", "Partition")];
        assert_eq!(
            reword(&lab(), &twice).expect_err("which one?"),
            ["\"Cut\" is to become two different texts"]
        );
    }

    #[test]
    fn a_change_list_is_parsed_as_pairs_of_old_and_new_text() {
        let list = "Raft\n- one\n+ two\n\n- three\n+ four\n";
        assert_eq!(read(list), Ok(vec![change("one", "two"), change("three", "four")]));
        let wrong = |line| Err(format!("line {line}: should be `- old text`, and the next one `+ new text`"));
        assert_eq!(read("Raft\n- one\n- two\n+ three"), wrong(2));
        assert_eq!(read("+ two"), wrong(1));
        assert_eq!(read("- one\n+ two\n\n- three"), wrong(4));
    }
}
