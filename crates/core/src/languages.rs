//! The languages besides English: a line here, a catalogue `static/languages/<code>.po` and lessons in `static/lessons/<code>`, which
//! `build.rs` compiles. In the page they are files of their own, loaded by whoever reads that language: the lessons, what
//! the page says, what each protocol says, and what is said of labs that are not loaded.

use crate::lazy::{Lazy, LoadError, lazy};
use netsplit_text::{Catalogue, one_or_more, speak, spoken};

/// A lesson as it was compiled, after its id.
pub type Compiled = (&'static str, &'static [u8]);

/// A language besides English.
struct Language {
    /// What it calls itself: `Deutsch`.
    name: &'static str,
    catalogue: Catalogue,
    lessons: Lazy<&'static [Compiled]>,
    contents: Lazy<&'static [u8]>,
}

/// Hands the languages to another macro of this file, after what else that is told: code, name, the rule of its plurals
/// (it must be that of `Plural-Forms` in its catalogue), what stands before tenths and between thousands.
macro_rules! languages {
    ($told:ident $($more:tt)*) => {
        $crate::languages::$told! { $($more)*
            de "Deutsch" one_or_more, (',', '.');
        }
    };
}

/// Declares `LANGUAGES`.
macro_rules! declare {
    ($($code:ident $name:literal $form:expr, $marks:expr;)*) => {
        const COUNT: usize = [$(stringify!($code)),*].len();

        /// The languages besides English.
        static LANGUAGES: [Language; COUNT] = [$(Language {
            name: $name,
            catalogue: Catalogue {
                code: stringify!($code),
                form: $form,
                marks: $marks,
                #[cfg(target_family = "wasm")]
                parts: &[],
                #[cfg(not(target_family = "wasm"))]
                parts: include!(concat!(env!("OUT_DIR"), "/parts-", stringify!($code), ".rs")),
            },
            lessons: pastey::paste!(lazy!([<lessons_ $code>]: &'static [Compiled] =
                include!(concat!(env!("OUT_DIR"), "/lessons-", stringify!($code), ".rs")))),
            contents: pastey::paste!(lazy!([<$code _catalogue>]: &'static [u8] =
                include_bytes!(concat!(env!("OUT_DIR"), "/contents-", stringify!($code))))),
        }),*];
    };
}

/// `texts!(raft)` is the [`Texts`] of the protocol in the folder `raft`, for a `static`.
macro_rules! texts {
    ($part:ident) => {
        $crate::languages::languages!(texts $part:)
    };
    ($part:ident: $($code:ident $name:literal $form:expr, $marks:expr;)*) => {
        $crate::languages::Texts([$(pastey::paste!($crate::lazy::lazy!([<$code _ $part>]: &'static [u8] =
            include_bytes!(concat!(env!("OUT_DIR"), "/", stringify!($code), "-", stringify!($part)))))),*])
    };
}
pub(crate) use {declare, languages, texts};

languages!(declare);

/// What a part of the program says, in each of the languages. `texts!` makes it.
pub struct Texts(pub(crate) [Lazy<&'static [u8]>; COUNT]);

/// What is said anywhere but in a protocol's folder.
static PAGE: Texts = texts!(page);

/// What the first page says of every lab.
static CATALOGUE: Texts = texts!(catalogue);

/// What can be opened in every lab: its scenes, its comparisons, its challenges.
pub static FIND: Texts = texts!(find);

/// The words of every lab, with their definitions.
pub static WORDS: Texts = texts!(words);

/// What exercises and exams say.
pub static PRACTICE: Texts = texts!(practice);

/// What the playground says.
pub static PLAYGROUND: Texts = texts!(playground);

/// What is said about logs that people open.
pub static OWN_RUNS: Texts = texts!(own_runs);

/// Code and name of every language, English first.
pub fn names() -> impl Iterator<Item = (&'static str, &'static str)> {
    let others = LANGUAGES.iter().map(|language| (language.catalogue.code, language.name));
    std::iter::once(("en", "English")).chain(others)
}

/// The place of a language in `LANGUAGES`, if it is one of them.
fn place(code: &str) -> Option<usize> {
    LANGUAGES.iter().position(|language| language.catalogue.code == code)
}

/// Loads a language and speaks it from here on, as far as the page itself goes ([`learn_texts`] for the rest); where there is
/// no such language, English stays.
///
/// # Errors
/// When it does not come.
pub async fn learn(code: &str) -> Result<(), LoadError> {
    if let Some(place) = place(code) {
        // First the texts: without them English stays, with its own decimal points.
        let texts = PAGE.0[place].load().await?;
        speak(&LANGUAGES[place].catalogue);
        netsplit_text::learn(texts);
    }
    Ok(())
}

/// Loads texts in the language that is spoken, and knows them from here on.
///
/// # Errors
/// When they do not come; asking again tries again.
pub async fn learn_texts(texts: &'static Texts) -> Result<(), LoadError> {
    if let Some(place) = place(spoken().code) {
        netsplit_text::learn(texts.0[place].load().await?);
    }
    Ok(())
}

/// Speaks a language from here on, with all texts, outside the page, where nothing has to be waited for: only this thread does.
#[cfg(not(target_family = "wasm"))]
pub fn learn_at_once(code: &str) {
    if let Some(place) = place(code) {
        speak(&LANGUAGES[place].catalogue);
    }
}

/// Loads what the first page says, in the language that is spoken.
///
/// # Errors
/// When it does not come.
pub async fn learn_catalogue() -> Result<(), LoadError> {
    if let Some(place) = place(spoken().code) {
        LANGUAGES[place].contents.load().await?;
    }
    learn_texts(&CATALOGUE).await
}

/// The table of contents in the language that is spoken, as far as it is loaded and not the English one.
pub fn contents() -> Option<&'static [u8]> {
    LANGUAGES[place(spoken().code)?].contents.get()
}

/// Loads the lessons in the language that is spoken.
///
/// # Errors
/// When they do not come.
pub async fn load_lessons() -> Result<(), LoadError> {
    match place(spoken().code) {
        Some(place) => LANGUAGES[place].lessons.load().await.map(drop),
        None => Ok(()),
    }
}

/// The lessons in the language that is spoken, as far as they are loaded and not the English ones.
pub fn lessons() -> &'static [Compiled] {
    place(spoken().code).and_then(|place| LANGUAGES[place].lessons.get()).unwrap_or_default()
}
