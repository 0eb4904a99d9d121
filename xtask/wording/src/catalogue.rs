//! Keeps the translation catalogues in `languages` in sync with the source.

use crate::extract::Message;
use polib::catalog::Catalog;
use polib::message::{Message as Entry, MessageFlags, MessageView};
use polib::metadata::CatalogMetadata;
use polib::po_file;
use std::collections::{BTreeMap, BTreeSet};
use std::io::BufWriter;

/// The flag on a translation that needs review because its English text has changed.
const REVIEW: &str = "fuzzy";

/// The prefix of the comment that records which English text an outdated translation was made from.
const PREVIOUS: &str = "The English was: ";

/// A message's key in a catalogue: its context and its English text.
pub type Key = (Option<String>, String);

/// The template for a new catalogue: every message, with no translation.
pub fn template(messages: &[Message]) -> String {
    let mut metadata = CatalogMetadata::new();
    metadata.project_id_version = "Netsplit".into();
    metadata.mime_version = "1.0".into();
    metadata.content_type = "text/plain; charset=UTF-8".into();
    metadata.content_transfer_encoding = "8bit".into();
    let mut template = Catalog::new(metadata);
    for message in messages {
        template.append_or_update(entry(message, None, 2));
    }
    print(&template)
}

/// Serializes a catalogue as a PO file.
pub fn print(catalogue: &Catalog) -> String {
    let mut file = BufWriter::new(Vec::new());
    po_file::write(catalogue, &mut file).expect("memory can be written");
    String::from_utf8(file.into_inner().expect("memory can be written")).expect("PO files are UTF-8")
}

/// Returns a copy of `known` that contains exactly `messages`. `reworded` maps the new key of each reworded
/// message to its old key, so that the translation can be kept and marked for review.
pub fn updated(known: &Catalog, messages: &[Message], reworded: &BTreeMap<Key, Key>) -> Catalog {
    let by_key: BTreeMap<Key, &dyn MessageView> = known
        .messages()
        .map(|entry| ((entry.msgctxt().map(str::to_owned), entry.msgid().to_owned()), entry))
        .collect();
    let gone: BTreeSet<&Key> = reworded.values().collect();
    let mut updated = Catalog::new(known.metadata.clone());
    for message in messages {
        let key = (message.context.clone(), message.text.clone());
        let own = by_key.get(&key).filter(|_| !gone.contains(&key));
        let known_as = own.or_else(|| by_key.get(reworded.get(&key)?)).copied();
        updated.append_or_update(entry(message, known_as, known.metadata.plural_rules.nplurals));
    }
    updated
}

/// Builds the catalogue entry for a message, with `forms` plural forms and the translation from `known`.
fn entry(message: &Message, known: Option<&dyn MessageView>, forms: usize) -> Entry {
    let mut entry = if message.plural.is_some() { Entry::build_plural() } else { Entry::build_singular() };
    entry.with_msgid(message.text.clone()).with_source(message.files.join("\n"));
    if let Some(context) = &message.context {
        entry.with_msgctxt(context.clone());
    }
    if let Some(known) = known {
        let (flags, comments) = review(message, known);
        entry.with_flags(flags).with_translator_comments(comments);
    }
    match &message.plural {
        Some(plural) => {
            let texts = known.and_then(|known| known.msgstr_plural().ok()).cloned();
            let texts = texts.filter(|texts| !texts.is_empty());
            entry.with_msgid_plural(plural.clone());
            entry.with_msgstr_plural(texts.unwrap_or_else(|| vec![String::new(); forms]));
        }
        None => {
            entry.with_msgstr(known.and_then(|known| known.msgstr().ok()).unwrap_or_default().to_owned());
        }
    }
    entry.done()
}

/// Returns the flags and comments for a message that is already in the catalogue. If the English text has
/// changed, the translation is flagged for review and the old text is recorded in a comment.
fn review(message: &Message, known: &dyn MessageView) -> (MessageFlags, String) {
    let english = |text: &str, plural: Option<&str>| {
        let texts: Vec<&str> = [text].into_iter().chain(plural).collect();
        format!("{PREVIOUS}{}", texts.join(" | "))
    };
    let was = english(known.msgid(), known.msgid_plural().ok());
    let is = english(&message.text, message.plural.as_deref());
    let mut flags = known.flags().clone();
    let mut comments: Vec<&str> = known.translator_comments().lines().collect();
    if comments.contains(&is.as_str()) {
        // The English text is back to the version that was translated.
        flags.remove_flag(REVIEW);
    } else if was != is && known.is_translated() && !known.is_fuzzy() {
        flags.add_flag(REVIEW);
        comments.push(&was);
    }
    if !flags.is_fuzzy() {
        comments.retain(|comment| !comment.starts_with(PREVIOUS));
    }
    (flags, comments.join("\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn message(text: &str) -> Message {
        Message { context: None, text: text.into(), plural: None, files: vec!["src/x.rs".into()] }
    }

    /// Returns the English text, translation, comment and review flag of a catalogue's only message.
    fn said(catalogue: &Catalog) -> (&str, &str, &str, bool) {
        let message = catalogue.messages().next().expect("there is one");
        (
            message.msgid(),
            message.msgstr().expect("one text"),
            message.translator_comments(),
            message.is_fuzzy(),
        )
    }

    fn reworded(catalogue: &Catalog, old: &str, new: &str) -> Catalog {
        let keys = BTreeMap::from([((None, new.to_owned()), (None, old.to_owned()))]);
        updated(catalogue, &[message(new)], &keys)
    }

    #[test]
    fn rewording_the_english_keeps_the_translation_and_marks_it_for_review() {
        let mut first = Catalog::new(CatalogMetadata::new());
        let mut entry = Entry::build_singular();
        first
            .append_or_update(entry.with_msgid("A split.".into()).with_msgstr("Eine Teilung.".into()).done());
        let second = reworded(&first, "A split.", "A partition.");
        let to_review = ("A partition.", "Eine Teilung.", "The English was: A split.", true);
        assert_eq!(said(&second), to_review);
        // Until the translation is reviewed, the comment keeps the English text that it was made from,
        // however often that text changes.
        let third = reworded(&second, "A partition.", "A network partition.");
        assert_eq!(said(&third), ("A network partition.", to_review.1, to_review.2, true));
        assert_eq!(
            said(&reworded(&third, "A network partition.", "A split.")),
            ("A split.", to_review.1, "", false)
        );
        let file = print(&third).replace("#, fuzzy\n", "");
        let reviewed = po_file::parse_from_reader(file.as_bytes()).expect("it was written so");
        let updated = updated(&reviewed, &[message("A network partition.")], &BTreeMap::new());
        assert_eq!(said(&updated), ("A network partition.", to_review.1, "", false));
    }
}
