//! Checks that a lab uses the standard terms of its topic, as listed in its `vocabulary.txt`.

use netsplit_engine::lab::Lab;
use netsplit_lab_folders::folder_of;
use netsplit_test_support::golden_files;
use netsplit_test_support::strings::strings;

/// Returns whether `text` contains `term` as a whole word or phrase, allowing a plural `s`.
fn says(text: &str, term: &str) -> bool {
    let is_letter = |letter: Option<char>| letter.is_some_and(char::is_alphanumeric);
    text.match_indices(term).any(|(start, _)| {
        let before = &text[..start];
        let after = &text[start + term.len()..];
        let after = after.strip_prefix('s').unwrap_or(after);
        !is_letter(before.chars().next_back()) && !is_letter(after.chars().next())
    })
}

pub fn the_lab_uses_the_standard_terms_of_its_topic(lab: &'static Lab) {
    let folder = folder_of(lab.about.id);
    let inside = format!("/{}/", folder.name);
    let own = strings().filter(|string| string.file.contains(&inside));
    let mut text: Vec<String> = own.map(|string| string.text.to_lowercase()).collect();
    assert!(!text.is_empty(), "there is no text in {inside}");
    // Include the glossary, because definitions shared between labs live outside the lab's folder.
    for (term, definition) in netsplit_catalogue::labs::words_of(lab) {
        text.extend([term.to_lowercase(), definition.to_lowercase()]);
    }
    let terms = golden_files::text(folder.path.join("vocabulary.txt"));
    let is_said = |term: &str| text.iter().any(|text| says(text, &term.to_lowercase()));
    let missing: Vec<&str> = terms.lines().filter(|term| !is_said(term)).collect();
    assert!(missing.is_empty(), "these words are never said: {missing:?}");
}

pub fn the_labs_terms_and_papers_are_listed(lab: &'static Lab) {
    let folder = folder_of(lab.about.id);
    assert!(folder.path.join("vocabulary.txt").exists(), "list the terms of an exam in vocabulary.txt");
    let papers = "crates/labs/README.md";
    let link = format!("/src/{})", folder.name);
    assert!(golden_files::text(papers).contains(&link), "add the lab's papers to {papers}");
}
