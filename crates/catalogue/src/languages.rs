//! Translations. Each language other than English needs a line in this file, a catalogue at
//! `static/languages/<code>.po` and lessons in each lab's `lessons/<code>`. `build.rs` compiles the catalogue and
//! the lessons. In the browser, translations are loaded on demand, with separate files for the lessons, the
//! interface, each protocol and the descriptions of unloaded labs.

use crate::lazy::{Lazy, LoadError, lazy};
use netsplit_text::{Catalogue, one_or_more, speak, spoken};

/// A lesson's id and its compiled bytes.
pub type Compiled = (&'static str, &'static [u8]);

/// A language other than English.
struct Language {
    /// The language's native name, such as `Deutsch`.
    name: &'static str,
    catalogue: Catalogue,
    lessons: Lazy<&'static [Compiled]>,
    contents: Lazy<&'static [u8]>,
}

/// Invokes another macro in this file, passing it any extra arguments followed by the list of languages. Each
/// entry has a code, a name, a plural rule (which must match `Plural-Forms` in the language's catalogue), and
/// the decimal and thousands separators.
macro_rules! languages {
    ($told:ident $($more:tt)*) => {
        $crate::languages::$told! { $($more)*
            de "Deutsch" one_or_more, (',', '.');
        }
    };
}

macro_rules! declare {
    ($($code:ident $name:literal $form:expr, $marks:expr;)*) => {
        const COUNT: usize = [$(stringify!($code)),*].len();

        /// All languages other than English.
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

/// `texts!(raft)` expands to the [`Texts`] of the protocol in the `raft` folder, for use in a `static`.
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

/// The translations for one part of the program, in every language. Created by `texts!`.
pub struct Texts(pub(crate) [Lazy<&'static [u8]>; COUNT]);

/// Translations for the general interface, which is defined outside the protocols' folders.
static PAGE: Texts = texts!(page);

/// Translations of the lab summaries on the home page.
static CATALOGUE: Texts = texts!(catalogue);

/// Translations of the titles of every lab's scenes, comparisons and challenges.
pub static FIND: Texts = texts!(find);

/// Translations of the files that declare the labs' rules.
pub static RULES: Texts = texts!(rules);

/// Translations of every lab's glossary.
pub static WORDS: Texts = texts!(words);

/// Translations of every lab's *Start* panel.
pub static START: Texts = texts!(start);

/// Translations for exercises and exams.
pub static PRACTICE: Texts = texts!(practice);

/// Translations of every lab's pseudocode, and for the panel that shows it.
pub static ALGORITHM: Texts = texts!(algorithm);

/// Translations of the tooltips that explain the marks on the stage.
pub static EXPLANATIONS: Texts = texts!(explanations);
/// Translations of the accounts of real incidents.
pub static INCIDENTS: Texts = texts!(incidents);

/// Translations for *What can it survive?*
pub static SURVIVAL: Texts = texts!(survival);

pub static COURSES: Texts = texts!(courses);

pub static PLAYGROUND: Texts = texts!(playground);

/// Translations for the editor in which people make their own examples.
pub static EXAMPLE: Texts = texts!(example);

/// Translations for the pages that show a user's own logs.
pub static OWN_RUNS: Texts = texts!(own_runs);

/// Translations for the labs of WebAssembly modules.
pub static PROGRAMS: Texts = texts!(programs);

/// Returns the code and name of every language, English first.
pub fn names() -> impl Iterator<Item = (&'static str, &'static str)> {
    let others = LANGUAGES.iter().map(|language| (language.catalogue.code, language.name));
    std::iter::once(("en", "English")).chain(others)
}

/// Returns the index of a language in `LANGUAGES`.
fn place(code: &str) -> Option<usize> {
    LANGUAGES.iter().position(|language| language.catalogue.code == code)
}

/// Loads the interface translations for a language and switches to it. Use [`load_texts`] to load the other
/// translations. An unknown code leaves the interface in English.
///
/// # Errors
/// Fails if the download fails.
pub async fn switch_to(code: &str) -> Result<(), LoadError> {
    if let Some(place) = place(code) {
        // Load the translations before switching, so that a failure leaves both the text and the number
        // format in English.
        let texts = PAGE.0[place].load().await?;
        speak(&LANGUAGES[place].catalogue);
        netsplit_text::learn(texts);
    }
    Ok(())
}

/// Loads and registers `texts` for the current language.
///
/// # Errors
/// Fails if the download fails. Calling this function again retries it.
pub async fn load_texts(texts: &'static Texts) -> Result<(), LoadError> {
    if let Some(place) = place(spoken().code) {
        netsplit_text::learn(texts.0[place].load().await?);
    }
    Ok(())
}

/// Switches the current thread to a language and registers all of that language's translations. Only
/// available in native builds, where nothing has to be downloaded.
#[cfg(not(target_family = "wasm"))]
pub fn switch_to_bundled(code: &str) {
    if let Some(place) = place(code) {
        speak(&LANGUAGES[place].catalogue);
    }
}

/// Loads the home page's translations for the current language.
///
/// # Errors
/// Fails if the download fails.
pub async fn load_catalogue() -> Result<(), LoadError> {
    if let Some(place) = place(spoken().code) {
        LANGUAGES[place].contents.load().await?;
    }
    load_texts(&CATALOGUE).await
}

/// Returns the translated table of contents, or `None` if the current language is English or the translation
/// isn't loaded.
pub fn contents() -> Option<&'static [u8]> {
    LANGUAGES[place(spoken().code)?].contents.get()
}

/// Loads and returns the lessons that are translated into a language.
///
/// # Errors
/// Fails if the download fails.
pub async fn load_lessons(code: &str) -> Result<&'static [Compiled], LoadError> {
    match place(code) {
        Some(place) => LANGUAGES[place].lessons.load().await,
        None => Ok(&[]),
    }
}

/// Returns the translated lessons. The slice is empty if the current language is English or the translations
/// aren't loaded.
pub fn lessons() -> &'static [Compiled] {
    place(spoken().code).and_then(|place| LANGUAGES[place].lessons.get()).unwrap_or_default()
}
