//! Extracts translatable strings, which are marked by a macro or by their position in the code, and the
//! prose of the labs' text files.

use crate::source::{Literal, Source, inside, is, name, text};
use netsplit_lab_text::{Document, FileKind, Translatable, Usage, translatable};
use proc_macro2::TokenTree;
use std::collections::BTreeMap;

/// A translatable, user-facing string.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Message {
    /// The context that distinguishes this message from others with the same text.
    pub context: Option<String>,
    /// The English text, or its singular form if the message has a plural.
    pub text: String,
    /// The English plural form, if any.
    pub plural: Option<String>,
    /// The files in which the message occurs.
    pub files: Vec<String>,
}

/// One occurrence of a message in the source.
#[derive(Clone, Debug)]
pub struct Occurrence {
    /// The context that distinguishes this message from others with the same text.
    pub context: Option<String>,
    /// The text, or its singular form if the message has a plural.
    pub text: Literal,
    /// The plural form, if any.
    pub plural: Option<Literal>,
    /// The file's index in the list of sources.
    pub file: usize,
    /// Whether it only names a term in the shared glossary, and so has to be reworded along with that term.
    pub is_reference: bool,
}

/// The struct fields whose values are user-facing text.
const TOLD: &[&str] = &["title", "about", "caption", "group", "goal", "hook", "also"];

/// Returns every distinct message, in order of first occurrence.
pub fn messages(sources: &[Source]) -> Vec<Message> {
    let mut messages: Vec<Message> = Vec::new();
    let mut known: BTreeMap<_, usize> = BTreeMap::new();
    let said = occurrences(sources).into_iter().filter(|found| !found.is_reference);
    for Occurrence { context, text: Literal { text, .. }, plural, file, .. } in said {
        let plural = plural.map(|plural| plural.text);
        let file = &sources[file].path;
        let place = *known.entry((context.clone(), text.clone())).or_insert(messages.len());
        match messages.get_mut(place) {
            Some(message) => {
                message.plural = message.plural.take().or(plural);
                if !message.files.contains(file) {
                    message.files.push(file.clone());
                }
            }
            None => messages.push(Message { context, text, plural, files: vec![file.clone()] }),
        }
    }
    messages
}

/// Returns every occurrence of every message, in source order.
pub fn occurrences(sources: &[Source]) -> Vec<Occurrence> {
    let mut found = Found::default();
    for (file, source) in sources.iter().enumerate() {
        found.file = file;
        match FileKind::of(&source.path) {
            Some(kind) => found.lab_text(kind, source),
            None => found.walk(&source.tokens),
        }
    }
    found.occurrences
}

#[derive(Default)]
struct Found {
    file: usize,
    occurrences: Vec<Occurrence>,
}

impl Found {
    fn add(&mut self, context: Option<String>, text: Literal, plural: Option<Literal>) {
        if text.text.contains(char::is_alphabetic) {
            self.occurrences.push(Occurrence { context, text, plural, file: self.file, is_reference: false });
        }
    }

    fn plain(&mut self, text: Option<Literal>) {
        if let Some(text) = text {
            self.add(None, text, None);
        }
    }

    fn walk(&mut self, tokens: &[TokenTree]) {
        for i in 0..tokens.len() {
            let at = |offset: usize| tokens.get(i + offset);
            if is(at(1), "!")
                && let (Some(called), Some(inside)) = (name(at(0)), inside(at(2)))
            {
                self.called(&called, &inside);
            }
            let field = name(at(0)).filter(|name| TOLD.contains(&name.as_str()));
            if field.is_some() && is(at(1), ":") {
                self.plain(text(at(2)));
            }
            if let Some(inside) = inside(at(0)) {
                self.walk(&inside);
            }
        }
    }

    /// Extracts the messages from a macro's arguments.
    fn called(&mut self, macro_name: &str, inside: &[TokenTree]) {
        match macro_name {
            "t" | "msg" if is(inside.get(1), ":") => {
                if let (Some(context), Some(text)) = (name(inside.first()), text(inside.get(2))) {
                    self.add(Some(context), text, None);
                }
            }
            "noun" => {
                if let Some(noun) = text(inside.first()) {
                    // These strings are generated from the noun, so they have no literal to change.
                    let counted =
                        |noun: &str| Literal { text: format!("{{count}} {noun}"), range: 0..0, is_id: false };
                    self.add(None, counted(&noun.text), Some(counted(&netsplit_text::plural(&noun.text))));
                    self.plain(Some(noun));
                }
            }
            "t" | "msg" => self.plain(text(inside.first())),
            "tn" => {
                let mut texts = inside.iter().filter_map(|token| text(Some(token)));
                if let (Some(one), Some(more)) = (texts.next(), texts.next()) {
                    self.add(None, one, Some(more));
                }
            }
            "label" => self.plain(wording(inside, 0)),
            "choices" => self.choices(inside),
            "properties" => self.properties(inside),
            "story" | "templates" => self.templates(inside),
            "commands" => self.commands(inside),
            "config" => self.parameters(inside),
            _ => {}
        }
    }

    /// Extracts messages from `choices!` entries of the form `Variant "id",` or `Variant "id" => "text",`.
    fn choices(&mut self, tokens: &[TokenTree]) {
        for i in 0..tokens.len() {
            if name(tokens.get(i)).is_some() && text(tokens.get(i + 1)).is_some() {
                self.plain(wording(tokens, i + 1));
            }
            if let Some(inside) = inside(tokens.get(i)) {
                self.choices(&inside);
            }
        }
    }

    /// Extracts descriptions from `properties!` entries of the form `NAME "Published Name": "about";`. The
    /// published names aren't translated.
    fn properties(&mut self, tokens: &[TokenTree]) {
        for pair in tokens.windows(2).filter(|pair| is(Some(&pair[0]), ":")) {
            self.plain(text(Some(&pair[1])));
        }
    }

    /// Extracts messages from entries of the form `NAME "id" "text" => "milestone" => "its newer wording";`.
    fn templates(&mut self, tokens: &[TokenTree]) {
        for i in 0..tokens.len() {
            let at = |offset: usize| tokens.get(i + offset);
            if text(at(0)).is_some() && text(at(1)).is_some() {
                self.plain(text(at(1)));
                if is(at(2), "=") && is(at(3), ">") {
                    self.plain(wording(tokens, i + 4));
                }
            }
        }
    }

    /// Extracts messages from `commands!` entries, which contain `: "label", "about"`.
    fn commands(&mut self, tokens: &[TokenTree]) {
        for entry in tokens.windows(4).filter(|entry| is(entry.first(), ":") && is(entry.get(2), ",")) {
            self.plain(text(entry.get(1)));
            self.plain(text(entry.get(3)));
        }
    }

    /// Extracts messages from `config!` entries that end in `"label", "about";`.
    fn parameters(&mut self, tokens: &[TokenTree]) {
        for i in 0..tokens.len() {
            let at = |offset: usize| tokens.get(i + offset);
            if text(at(0)).is_some() && is(at(1), ",") && text(at(2)).is_some() && is(at(3), ";") {
                self.plain(text(at(0)));
                self.plain(text(at(2)));
            }
            if let Some(inside) = inside(at(0)) {
                self.parameters(&inside);
            }
        }
    }

    /// Extracts the prose and the terms from one of a lab's text files.
    fn lab_text(&mut self, kind: FileKind, source: &Source) {
        let document = Document::parse(&source.path, &source.code).unwrap_or_else(|why| panic!("{why}"));
        for Translatable { text, usage } in translatable(kind, &document) {
            self.occurrences.push(Occurrence {
                // A glossary term lists all its forms, so it gets its own context, separate from role and
                // field names (crates/engine/src/words.rs).
                context: (usage != Usage::Prose).then(|| "word".to_owned()),
                text: Literal { text: text.value, range: text.range, is_id: false },
                plural: None,
                file: self.file,
                is_reference: usage == Usage::SharedTerm,
            });
        }
    }
}

/// Returns the displayed text of the label whose id is at `place`. A label is either `"id"` or
/// `"id" => "text"`.
fn wording(tokens: &[TokenTree], place: usize) -> Option<Literal> {
    let at = |offset: usize| tokens.get(place + offset);
    let newer = (is(at(1), "=") && is(at(2), ">")).then(|| text(at(3))).flatten();
    newer.or_else(|| Some(Literal { is_id: true, ..text(at(0))? }))
}
