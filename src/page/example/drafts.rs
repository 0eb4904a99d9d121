//! Keeps examples in the browser. Each has its own record, so neither a new example nor another tab overwrites it.

use super::ADDRESS;
use crate::platform::{self, records};
use netsplit_engine::scenario::query;
use std::cmp::Reverse;

/// A record's key goes on with the draft's id.
const KEY: &str = "netsplit.example ";
/// Earlier versions kept all of a lab's texts under one key, which goes on with the lab's id.
const OLD_KEY: &str = "netsplit.examples ";

/// What an author has made, encoded as in a link. A part that is missing is empty.
#[derive(Clone, Default, PartialEq)]
pub struct Work {
    pub text: String,
    /// The run, if it has actions that are in no step.
    pub run: String,
    /// The caption that has yet to be added.
    pub caption: String,
    /// A half-made question, and the values that *Set up* has refused.
    pub unfinished: String,
}

impl Work {
    fn from_query(pairs: &str) -> Self {
        let part = |name| query::value(pairs, name).unwrap_or_default().to_owned();
        Work {
            text: part("text"),
            run: part("run"),
            caption: part("caption"),
            unfinished: part("unfinished"),
        }
    }

    pub fn of_text(text: String) -> Self {
        Work { text, ..Work::default() }
    }

    fn query(&self) -> String {
        let parts = [
            ("text", &self.text),
            ("run", &self.run),
            ("caption", &self.caption),
            ("unfinished", &self.unfinished),
        ];
        let present = parts.iter().filter(|(_, value)| !value.is_empty());
        present.map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join("&")
    }

    /// Returns the address that opens this work, as a state of `draft`.
    pub fn address(&self, draft: Option<&Draft>) -> String {
        let draft = draft.map_or_default(|draft| format!("&draft={}", draft.id));
        format!("{ADDRESS}{}{draft}", self.query())
    }
}

#[derive(Clone, PartialEq)]
pub struct Draft {
    pub id: String,
    pub work: Work,
    /// The time of the last change, in ms since 1970. Earlier versions didn't record it.
    pub changed_ms: Option<u64>,
    /// Whether this is a version that *Undo* has taken back.
    pub is_undone: bool,
}

impl Draft {
    fn new(work: Work) -> Self {
        Draft { id: platform::unique_word(), work, changed_ms: Some(platform::epoch_ms()), is_undone: false }
    }

    fn read(id: &str) -> Option<Self> {
        let record = records::read(&format!("{KEY}{id}"))?;
        Some(Draft {
            id: id.to_owned(),
            work: Work::from_query(&record),
            changed_ms: query::value(&record, "changed").and_then(|time| time.parse().ok()),
            is_undone: record.ends_with("&undone"),
        })
    }

    fn write(&self) {
        let changed = self.changed_ms.map_or_default(|time| format!("&changed={time}"));
        let undone = if self.is_undone { "&undone" } else { "" };
        records::write(&format!("{KEY}{}", self.id), format!("{}{changed}{undone}", self.work.query()));
    }
}

/// Returns the drafts of all labs, the latest first.
pub fn all() -> Vec<Draft> {
    let mut all: Vec<_> =
        records::keys(KEY).iter().filter_map(|key| Draft::read(&key[KEY.len()..])).collect();
    all.sort_by_key(|draft| Reverse(draft.changed_ms));
    all
}

pub fn delete(id: &str) {
    records::remove(&format!("{KEY}{id}"));
}

/// Keeps a text that *Undo* is about to take back.
pub fn keep_undone(text: String) {
    if !all().iter().any(|draft| draft.is_undone && draft.work.text == text) {
        Draft { is_undone: true, ..Draft::new(Work::of_text(text)) }.write();
    }
}

/// Gives each text that an earlier version stored a record of its own.
pub fn migrate() {
    for key in records::keys(OLD_KEY) {
        let known = all();
        for text in records::read(&key).unwrap_or_default().split_whitespace() {
            if known.iter().all(|draft| draft.work.text != text) {
                Draft { changed_ms: None, ..Draft::new(Work::of_text(text.to_owned())) }.write();
            }
        }
        if records::problem().is_none() {
            records::remove(&key);
        }
    }
}

/// The open example's place among the drafts.
#[derive(Default)]
pub struct Place {
    /// The draft as this tab last read or wrote it.
    pub draft: Option<Draft>,
    /// A blank example or a stranger's link, which isn't worth keeping until it is changed.
    template: Option<Work>,
}

impl Place {
    pub fn for_template(work: Work) -> Self {
        Place { draft: None, template: Some(work) }
    }

    /// Returns the place of the example in the editor's address, and the work to go on with.
    pub fn open(address: &str) -> (Self, Work) {
        let pairs = address.trim_start_matches(ADDRESS);
        let work = Work::from_query(pairs);
        if let Some(id) = query::value(pairs, "draft") {
            let is_same = |draft: &Draft| {
                draft.work.text == work.text
                    && draft.work.caption == work.caption
                    && draft.work.unfinished == work.unfinished
            };
            let mut place = Place { draft: Draft::read(id).filter(is_same), template: None };
            if place.draft.is_none() {
                place.save(Some(work.clone()));
            }
            return (place, work);
        }
        // The way back from playing an example carries only its text.
        let is_bare = work.run.is_empty() && work.caption.is_empty() && work.unfinished.is_empty();
        match all().into_iter().find(|draft| is_bare && !draft.is_undone && draft.work.text == work.text) {
            Some(draft) => (Place { draft: Some(draft.clone()), template: None }, draft.work),
            None => (Place::for_template(work.clone()), work),
        }
    }

    /// Stores `work` in place of its previous version, or beside it if another tab has changed that meanwhile.
    pub fn save(&mut self, work: Option<Work>) {
        let work = work.filter(|work| self.template.as_ref() != Some(work));
        if work.as_ref() == self.draft.as_ref().map(|draft| &draft.work) {
            return;
        }
        let own = self.draft.take().filter(|draft| Draft::read(&draft.id).as_ref() == Some(draft));
        match (work, own) {
            (Some(work), Some(own)) => self.draft.insert(Draft { id: own.id, ..Draft::new(work) }).write(),
            (Some(work), None) => self.draft.insert(Draft::new(work)).write(),
            (None, Some(own)) => delete(&own.id),
            (None, None) => {}
        }
    }
}
