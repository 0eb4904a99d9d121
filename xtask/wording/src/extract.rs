//! The texts that are marked, by a macro or by the place where they stand.

use crate::source::{Literal, Source, inside, is, name, text};
use proc_macro2::TokenTree;
use std::collections::BTreeMap;

/// A text that people are told.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Message {
    /// What tells it from the same text elsewhere.
    pub context: Option<String>,
    /// The English text; of two, that of one thing.
    pub text: String,
    /// The English text of several things.
    pub plural: Option<String>,
    /// The files where it stands.
    pub files: Vec<String>,
}

/// A message where it stands in the source.
#[derive(Clone, Debug)]
pub struct Occurrence {
    /// What tells it from the same text elsewhere.
    pub context: Option<String>,
    /// The text; of two, that of one thing.
    pub text: Literal,
    /// The text of several things.
    pub plural: Option<Literal>,
    /// The file, by its position among the sources.
    pub file: usize,
}

/// Fields of tables whose texts people are told.
const TOLD: &[&str] = &["title", "about", "caption", "group", "goal", "hook", "also"];

/// Every message, in the order of the files.
pub fn messages(sources: &[Source]) -> Vec<Message> {
    let mut messages: Vec<Message> = Vec::new();
    let mut known: BTreeMap<_, usize> = BTreeMap::new();
    for Occurrence { context, text: Literal { text, .. }, plural, file } in occurrences(sources) {
        let (plural, file) = (plural.map(|plural| plural.text), &sources[file].path);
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

/// Every place where a message stands, in order.
pub fn occurrences(sources: &[Source]) -> Vec<Occurrence> {
    let mut found = Found::default();
    for (file, source) in sources.iter().enumerate() {
        found.file = file;
        if source.path.ends_with("glossary.rs") {
            found.pairs(&source.tokens);
        }
        found.walk(&source.tokens);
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
            self.occurrences.push(Occurrence { context, text, plural, file: self.file });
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

    /// What a macro is given.
    fn called(&mut self, macro_name: &str, inside: &[TokenTree]) {
        match macro_name {
            "t" | "msg" if is(inside.get(1), ":") => {
                if let (Some(context), Some(text)) = (name(inside.first()), text(inside.get(2))) {
                    self.add(Some(context), text, None);
                }
            }
            "noun" => {
                if let Some(noun) = text(inside.first()) {
                    // Put together from the noun, so there is no literal to change.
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
            "config" => self.parameters(inside),
            _ => {}
        }
    }

    /// `Variant "id",`, or `Variant "id" => "text",`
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

    /// `NAME "Published Name": "about";` The names stay as they were published.
    fn properties(&mut self, tokens: &[TokenTree]) {
        for pair in tokens.windows(2).filter(|pair| is(Some(&pair[0]), ":")) {
            self.plain(text(Some(&pair[1])));
        }
    }

    /// `NAME "id" "text" => "milestone" => "its newer wording";`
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

    /// `…, "label", "about";`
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

    /// Every pair of texts, however deep.
    fn pairs(&mut self, tokens: &[TokenTree]) {
        for token in tokens {
            let Some(inside) = inside(Some(token)) else { continue };
            if let [word, _, about] | [word, _, about, _] = inside.as_slice()
                && let (Some(word), Some(about)) = (text(Some(word)), text(Some(about)))
            {
                // All its forms are listed there, which are no role's or field's name (crates/draw/src/words.rs).
                self.add(Some("word".to_owned()), word, None);
                self.plain(Some(about));
            }
            self.pairs(&inside);
        }
    }
}

/// What people read of a label, of which the id is at this place: `"id"`, or `"id" => "text"`.
fn wording(tokens: &[TokenTree], place: usize) -> Option<Literal> {
    let at = |offset: usize| tokens.get(place + offset);
    let newer = (is(at(1), "=") && is(at(2), ">")).then(|| text(at(3))).flatten();
    newer.or_else(|| Some(Literal { is_id: true, ..text(at(0))? }))
}
