//! Hands the run that the reader has built in a lab back to the exercise that sent them there.

use crate::platform;
use netsplit_catalogue::route::ExerciseVisit;
use std::cell::RefCell;

/// The session storage key for an [`Errand`], which therefore outlasts a reload.
const KEY: &str = "netsplit.visited-run";

thread_local! {
    /// A learning platform's frame might have no storage.
    static UNSTORED: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// The addresses that belong to a trip to the lab.
struct Errand {
    exercise: String,
    /// The run that the task starts from.
    start: String,
    /// The run with which the reader left the lab, or an empty text.
    built: String,
}

impl Errand {
    fn load() -> Option<Self> {
        let text = UNSTORED.with_borrow(Clone::clone).or_else(|| platform::kept(KEY))?;
        let mut lines = text.split('\n').map(str::to_owned);
        Some(Errand { exercise: lines.next()?, start: lines.next()?, built: lines.next()? })
    }

    fn save(self) {
        let text = [self.exercise, self.start, self.built].join("\n");
        platform::keep(KEY, Some(&text));
        UNSTORED.set(Some(text).filter(|text| platform::kept(KEY).as_ref() != Some(text)));
    }
}

/// Notes that the reader is leaving the current page to build a run from `start`.
pub fn expect(start: &str) {
    Errand { exercise: platform::hash(), start: start.to_owned(), built: String::new() }.save();
}

/// Notes that the reader's next visit to a lab is only for watching, so that its run isn't taken for an answer.
pub fn expect_none() {
    platform::keep(KEY, None);
    UNSTORED.set(None);
}

pub fn leave(visit: &ExerciseVisit, run: &str) {
    if let Some(errand) = Errand::load().filter(|errand| errand.exercise == visit.exercise) {
        Errand { built: run.to_owned(), ..errand }.save();
    }
}

/// Returns the run that was built from `start` for the current page, once.
pub fn take(start: &str) -> Option<String> {
    let mut errand = Errand::load().filter(|it| it.exercise == platform::hash() && it.start == start)?;
    let built = std::mem::take(&mut errand.built);
    errand.save();
    Some(built).filter(|built| !built.is_empty())
}
