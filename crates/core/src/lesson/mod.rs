//! Lessons: given on a live run that the reader may disturb at any time. Their format is `netsplit-lesson`'s; here
//! their roles, milestones and inputs get their meaning.

pub mod check;
mod guide;
pub mod handout;
pub mod line;
mod moves;
mod open;
mod pacing;
pub mod progress;
mod question;
mod roles;
mod said;
pub mod transcript;

pub use guide::{Answer, Guide, OffScript, State};
pub use moves::ActionError;
pub use open::{OpenError, player};
pub use pacing::Preview;
pub use roles::{RoleNotHeld, word};
pub use said::{Said, Speech, plain, section_text};

use crate::languages::{self, Compiled};
use crate::lazy::{Lazy, lazy};
use crate::scenario::route::LessonSource;
use netsplit_lesson_format::{Heading, Lesson, Problem};
use netsplit_sim::SortedMap;
use std::cell::RefCell;

/// The lessons that come with the program, in the order of the table of contents. In the page they are loaded with
/// whatever asks for them, so nothing may that every visitor downloads.
static COMPILED: &[Compiled] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

/// The ids of the lessons that come with the program, in the order of the table of contents.
pub fn ids() -> impl Iterator<Item = &'static str> {
    listed().map(|(id, _)| id)
}

/// The same, and whether each is on the way of somebody who has ninety minutes before an exam.
pub fn listed() -> impl Iterator<Item = (&'static str, bool)> {
    let lines = include_str!("../../../../static/lessons/contents.txt").lines();
    lines.map(|line| line.split_once(' ').map_or((line, false), |(id, _)| (id, true)))
}

/// The table of contents in English.
static CONTENTS: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/contents"));

/// The table of contents, in the language that is spoken.
pub fn contents() -> Vec<Heading> {
    postcard::from_bytes(languages::contents().unwrap_or(CONTENTS)).unwrap_or_default()
}

/// The English topic of each lesson in the table of contents: a lab's group, or one of its own.
pub fn topics() -> Vec<String> {
    let contents: Vec<Heading> = postcard::from_bytes(CONTENTS).unwrap_or_default();
    contents.into_iter().map(|heading| heading.topic).collect()
}

/// The lesson of this id, in the language that is spoken if there is one.
pub fn find(id: &str) -> Option<Lesson> {
    let (_, bytes) = languages::lessons().iter().chain(COMPILED).find(|(known, _)| *known == id)?;
    postcard::from_bytes(bytes).ok()
}

/// Reads the text of a lesson.
type Read = fn(&str) -> (Lesson, Vec<Problem>);

/// What reads the text of a lesson: loaded when an author's own lesson is opened.
pub static READ: Lazy<Read> = lazy!(markdown: Read = netsplit_lesson_format::read);

thread_local! {
    /// Lessons of authors' own that were read, by their paths.
    static READ_SO_FAR: RefCell<SortedMap<String, Lesson>> = RefCell::default();
}

/// Keeps a lesson of an author's own, instead of what was kept under its path before.
pub fn keep(path: &str, lesson: Lesson) {
    READ_SO_FAR.with_borrow_mut(|lessons| lessons.insert(path.to_owned(), lesson));
}

/// The lesson that an address asks for, if it is loaded or was read.
pub fn of(which: &LessonSource) -> Option<Lesson> {
    match which {
        LessonSource::Ours(id) => find(id),
        LessonSource::From { path, .. } => READ_SO_FAR.with_borrow(|lessons| lessons.get(path).cloned()),
    }
}
