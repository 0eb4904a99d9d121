//! Checks that each lab uses the standard terms of its topic, as listed in `vocabulary.txt`.

use netsplit_catalogue::labs;
use netsplit_wording::{messages, sources};

/// Returns whether `text` contains `term` as a whole word or phrase, allowing a plural `s`.
fn says(text: &str, term: &str) -> bool {
    let is_letter = |letter: Option<char>| letter.is_some_and(char::is_alphanumeric);
    text.match_indices(term).any(|(start, _)| {
        let (before, after) = (&text[..start], &text[start + term.len()..]);
        let after = after.strip_prefix('s').unwrap_or(after);
        !is_letter(before.chars().next_back()) && !is_letter(after.chars().next())
    })
}

#[test]
fn every_listed_lab_uses_the_standard_terms_of_its_topic() {
    let messages = messages(&sources());
    let mut missing = Vec::new();
    for line in include_str!("vocabulary.txt").lines().filter(|line| !line.starts_with('#')) {
        let (folder, terms) = line.split_once(": ").expect("a folder and its terms");
        let inside = format!("/{folder}/");
        let own = messages.iter().filter(|message| message.files.iter().any(|file| file.contains(&inside)));
        let mut text: Vec<String> = own.map(|message| message.text.to_lowercase()).collect();
        assert!(!text.is_empty(), "there is no protocol in a folder {folder}");
        // Include the glossary, because definitions shared between labs live outside the lab's folder.
        let id = if folder == "atomic_commit" { "two-phase-commit" } else { &folder.replace('_', "-") };
        for (term, definition) in labs::words_of(labs::find(id).expect("a lab is called like its folder")) {
            text.extend([term.to_lowercase(), definition.to_lowercase()]);
        }
        let said = |term: &&str| text.iter().any(|text| says(text, &term.to_lowercase()));
        missing.extend(terms.split("; ").filter(|term| !said(term)).map(|term| format!("{folder}: {term}")));
    }
    assert!(missing.is_empty(), "these words are never said:\n{}", missing.join("\n"));
}
