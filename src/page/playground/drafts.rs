//! The reader's code, kept in the browser. Editing an example, a link or a file starts a draft of its own, so nothing
//! that they open can overwrite earlier work.

use crate::platform;
use netsplit_core::scenario::playground::code_parameter;
use netsplit_playground::Program;

/// The numbers of all drafts, the most recently edited first.
const INDEX: &str = "netsplit.playground";
/// The number of the draft that this tab shows, so that reloading continues it.
const OPEN: &str = "netsplit.playground.open";

#[derive(Clone, PartialEq)]
pub struct Draft {
    /// `None` until it has been edited.
    pub number: Option<u32>,
    pub title: String,
    /// The id of its exercise, or nothing.
    pub exercise: String,
    /// The last version that could be loaded.
    pub running: String,
    /// What is in the editor.
    pub text: String,
    /// When it was last saved, for the reader.
    pub date: String,
    /// What this tab last read from the storage or wrote to it.
    stored: Option<String>,
}

fn key(number: u32) -> String {
    format!("{INDEX}.{number}")
}

fn numbers() -> Vec<u32> {
    platform::stored(INDEX).unwrap_or_default().split(' ').filter_map(|number| number.parse().ok()).collect()
}

/// Writes the index without a draft, or with it in front.
fn reindex(number: u32, is_kept: bool) {
    let all =
        is_kept.then_some(number).into_iter().chain(numbers().into_iter().filter(|other| *other != number));
    platform::store(INDEX, &all.map(|number| number.to_string()).collect::<Vec<_>>().join(" "));
}

fn read(number: u32) -> Option<Draft> {
    let stored = platform::stored(&key(number))?;
    let mut fields = stored.splitn(5, '\0').map(str::to_owned);
    let mut field = || fields.next();
    Some(Draft {
        number: Some(number),
        stored: Some(stored.clone()),
        date: field()?,
        title: field()?,
        exercise: field()?,
        running: field()?,
        text: field()?,
    })
}

/// All drafts, the most recently edited first.
pub fn all() -> Vec<Draft> {
    numbers().into_iter().filter_map(read).collect()
}

pub fn delete(number: u32) {
    reindex(number, false);
    platform::store(&key(number), "");
}

impl Draft {
    /// The draft that this tab has open if it runs this program, and otherwise a new one.
    pub fn of(program: &Program) -> Self {
        let exercise = program.exercise.map_or("", |exercise| exercise.id).to_owned();
        let open = platform::kept(OPEN).and_then(|number| read(number.parse().ok()?));
        open.filter(|draft| draft.running == program.source && draft.exercise == exercise).unwrap_or_else(
            || {
                let (running, text) = (program.source.to_owned(), program.source.to_owned());
                Draft {
                    number: None,
                    stored: None,
                    date: String::new(),
                    title: program.about.title.to_owned(),
                    exercise,
                    running,
                    text,
                }
            },
        )
    }

    /// Stores it; false if the browser refuses.
    pub fn save(&mut self) -> bool {
        // If another tab has changed this draft meanwhile, both versions are kept.
        self.number.take_if(|number| platform::stored(&key(*number)) != self.stored);
        let number =
            *self.number.get_or_insert_with(|| numbers().into_iter().max().map_or(1, |last| last + 1));
        self.date = platform::local_date_and_time();
        let head =
            [&self.date, &self.title, &self.exercise, &self.running].map(|field| field.replace('\0', ""));
        let stored = head.join("\0") + "\0" + &self.text;
        platform::store(&key(number), &stored);
        reindex(number, true);
        platform::keep(OPEN, Some(&number.to_string()));
        self.stored = platform::stored(&key(number));
        self.stored == Some(stored)
    }
}

/// The query that opens some code, as a solution to an exercise if `exercise` isn't empty.
pub fn query_for(source: &str, exercise: &str) -> String {
    let code = code_parameter(source);
    if exercise.is_empty() { code } else { format!("exercise={exercise}&{code}") }
}

/// An empty query opens the latest draft, `draft=3` a particular one, and `exercise=…` the latest for that exercise.
/// Any other query stays as it is.
pub fn restore(query: &str) -> String {
    let is_wanted = |draft: &Draft| match query.split_once('=') {
        None => true,
        Some(("draft", number)) => number.parse().ok() == draft.number,
        Some((key, id)) => key == "exercise" && id == draft.exercise,
    };
    let draft = all().into_iter().find(is_wanted);
    platform::keep(
        OPEN,
        draft.as_ref().and_then(|draft| draft.number).map(|number| number.to_string()).as_deref(),
    );
    match draft {
        Some(draft) => query_for(&draft.running, &draft.exercise),
        None if query.starts_with("draft=") => String::new(),
        None => query.to_owned(),
    }
}
