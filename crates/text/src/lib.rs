//! Translation in the style of gettext: the English text appears in the code and serves as the key into each
//! language's catalogue.
//!
//! [`t!`] translates a message, and [`tn!`] translates a message with plural forms. [`msg!`] only marks a
//! string, such as a name in a table, for [`tr`] to translate later. The catalogues are in
//! `static/languages/*.po`. A test scans the sources for these macros and checks every catalogue against the
//! messages that it finds. A message whose translation hasn't been loaded ([`speak`], [`learn`]) falls back
//! to English.
//!
//! The language must not affect the simulation, so node states and network messages must never contain
//! translated text.

mod figure;
mod label;
mod part;
mod script;

pub use figure::{capital, clock, decimal_mark, fixed, marked, rounded, seconds, shown, thousands, unmarked};
pub use label::Label;
pub use part::write_part;
pub use script::{is_right_to_left, is_wide, word_count};

use part::Part;
use std::cell::{Cell, RefCell};
use std::fmt::{Display, Write};
use std::hash::Hasher;
use twox_hash::XxHash64;

/// A language's plural rule, number format and translations.
#[derive(Debug)]
pub struct Catalogue {
    /// The language code used in `lang` attributes, such as `de`.
    pub code: &'static str,
    /// Returns the index of the plural form to use for a count.
    pub form: fn(u64) -> usize,
    /// The decimal separator and the thousands separator.
    pub marks: (char, char),
    /// The parts that are available from the start, as encoded by [`write_part`]. Other parts are loaded
    /// later with [`learn`].
    pub parts: &'static [&'static [u8]],
}

/// The English catalogue, which needs no translations.
static ENGLISH: Catalogue = Catalogue { code: "en", form: one_or_more, marks: ('.', ','), parts: &[] };

/// The plural rule of the Germanic languages: singular for exactly one, and plural otherwise.
pub fn one_or_more(count: u64) -> usize {
    usize::from(count != 1)
}

thread_local! {
    static SPOKEN: Cell<&'static Catalogue> = const { Cell::new(&ENGLISH) };
    /// The loaded parts of the current catalogue, in load order.
    static LEARNT: RefCell<Vec<Part>> = const { RefCell::new(Vec::new()) };
}

/// Sets this thread's language. If the language changes, the previous language's translations are unloaded.
pub fn speak(catalogue: &'static Catalogue) {
    if SPOKEN.replace(catalogue).code != catalogue.code {
        LEARNT.set(Vec::new());
        for part in catalogue.parts {
            learn(part);
        }
    }
}

/// Loads a part of the current language's catalogue. Loading the same part again has no effect.
pub fn learn(part: &'static [u8]) {
    if let Some(part) = Part::read(part) {
        LEARNT.with_borrow_mut(|learnt| {
            if !learnt.contains(&part) {
                learnt.push(part);
            }
        });
    }
}

/// Returns the catalogue of the current language.
pub fn spoken() -> &'static Catalogue {
    SPOKEN.get()
}

/// The separator between a context and a message, as in gettext's own files.
const CONTEXT_END: &str = "\u{4}";

/// Returns a message's catalogue key: a hash of the message's context (if any) and English text.
pub fn key(context: Option<&str>, text: &str) -> u32 {
    let key = match context {
        None => XxHash64::oneshot(0, text.as_bytes()),
        Some(context) => {
            let mut hash = XxHash64::with_seed(0);
            for piece in [context, CONTEXT_END, text] {
                hash.write(piece.as_bytes());
            }
            hash.finish()
        }
    };
    key as u32
}

/// Looks up the given plural form of a message in the loaded translations.
fn find(context: Option<&str>, text: &str, form: usize) -> Option<&'static str> {
    LEARNT.with_borrow(|learnt| {
        if learnt.is_empty() {
            return None;
        }
        let key = key(context, text);
        learnt.iter().rev().find_map(|part| part.find(key, form))
    })
}

/// Translates `text` into the current language, or returns it unchanged if there is no translation.
pub fn tr(text: &str) -> &str {
    tr_as(None, text)
}

/// Translates `text`, using `context` to distinguish between different meanings of the same English text.
pub fn tr_as<'a>(context: Option<&str>, text: &'a str) -> &'a str {
    find(context, text, 0).unwrap_or(text)
}

/// Translates a message, choosing the plural form for `count`.
pub fn tr_number<'a>(count: u64, one: &'a str, more: &'a str) -> &'a str {
    find(None, one, (spoken().form)(count)).unwrap_or([one, more][one_or_more(count)])
}

/// A placeholder's name and the value to substitute for it.
pub type Hole<'a> = (&'a str, &'a dyn Display);

/// Substitutes values for the `{name}` placeholders in `text`. Placeholders without a value are left
/// unchanged.
pub fn fill(text: &str, holes: &[Hole]) -> String {
    // Avoid over-allocating, because a recording stores many of these strings.
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = place(rest, b'{') {
        out.push_str(&rest[..at]);
        rest = &rest[at + 1..];
        let end = place(rest, b'}').unwrap_or_default();
        if let Some((_, value)) = holes.iter().find(|(name, _)| *name == &rest[..end]) {
            let _ = write!(out, "{value}");
            rest = &rest[end + 1..];
        } else {
            out.push('{');
        }
    }
    out.push_str(rest);
    out
}

/// Returns the index of the first occurrence of `mark`. On strings this short, a plain loop is faster than
/// `find`.
fn place(text: &str, mark: u8) -> Option<usize> {
    text.bytes().position(|byte| byte == mark)
}

/// Translates a message into the current language. Returns a `&'static str` if there are no placeholders, and
/// a `String` otherwise: `t!("Play")`, `t!("Go to {time}", time)`,
/// `t!("{name} is {age} old", name, age = self.age())`. Add a context to disambiguate a message that has
/// several meanings: `t!(verb: "cut")`.
///
/// Unlike `format!`, this fills the placeholders at run time, because the translation arrives then. It has no
/// format options and captures no variables, so name every argument. A test reports a missing one. To keep
/// the braces, write `tr(msg!(…))`.
#[macro_export]
macro_rules! t {
    ($text:literal) => { $crate::tr($text) };
    ($text:literal, $($name:ident $(= $value:expr)?),+ $(,)?) => {
        $crate::fill($crate::tr($text), &[$($crate::hole!($name $($value)?)),+])
    };
    ($context:ident: $text:literal) => { $crate::tr_as(Some(stringify!($context)), $text) };
    ($context:ident: $text:literal, $($name:ident $(= $value:expr)?),+ $(,)?) => {
        $crate::fill($crate::t!($context: $text), &[$($crate::hole!($name $($value)?)),+])
    };
}

/// Translates a message whose plural form depends on a `u64` count: `tn!(count, "{n} event", "{n} events")`.
/// `{n}` is replaced by the count, and other placeholders work as in [`t!`].
#[macro_export]
macro_rules! tn {
    ($count:expr, $one:literal, $more:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {{
        let count: u64 = $count;
        let number = $crate::thousands(count);
        $crate::fill(
            $crate::tr_number(count, $one, $more),
            &[("n", &number as &dyn ::std::fmt::Display) $(, $crate::hole!($name $($value)?))*],
        )
    }};
}

/// Marks a noun for translation by [`counted`]. The noun must have a regular plural, like `server` or
/// `switch`.
#[macro_export]
macro_rules! noun {
    ($text:literal) => {
        $text
    };
}

/// Formats a count with a noun marked by `noun!`, as in `1 server` or `5 servers`.
pub fn counted(count: u64, noun: &str) -> String {
    let [one, more] = [noun.to_owned(), plural(noun)].map(|noun| format!("{{count}} {noun}"));
    fill(tr_number(count, &one, &more), &[("count", &count)])
}

/// The English plural of a regular noun.
pub fn plural(noun: &str) -> String {
    if let Some(stem) = noun.strip_suffix("ry") {
        return format!("{stem}ries");
    }
    let hissing = ["s", "ch", "sh", "x"].iter().any(|end| noun.ends_with(end));
    format!("{noun}{}", if hissing { "es" } else { "s" })
}

/// Builds a placeholder's name–value pair for `t!` and `tn!`.
#[doc(hidden)]
#[macro_export]
macro_rules! hole {
    ($name:ident) => {
        (stringify!($name), &$name as &dyn ::std::fmt::Display)
    };
    ($name:ident $value:expr) => {
        (stringify!($name), &$value as &dyn ::std::fmt::Display)
    };
}

/// Marks a string for later translation by [`tr`], or by [`tr_as`] if it has a context. Expands to the string
/// unchanged.
#[macro_export]
macro_rules! msg {
    ($text:literal) => {
        $text
    };
    ($context:ident: $text:literal) => {
        $text
    };
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    /// Encodes a catalogue part from each message's context, English text and translations.
    fn written(messages: &[(Option<&str>, &str, &[&str])]) -> &'static [u8] {
        let mut part = BTreeMap::new();
        for (context, text, texts) in messages {
            part.insert(key(*context, text), texts.iter().map(|text| (*text).to_owned()).collect());
        }
        write_part(&part).leak()
    }

    static GERMAN: Catalogue = Catalogue { code: "de", marks: (',', '.'), ..ENGLISH };

    #[test]
    fn english_texts_get_their_placeholders_and_plurals_without_a_translation() {
        let time = "4.2 s";
        assert_eq!(t!("Play"), "Play");
        assert_eq!(t!("Go to {time}", time), "Go to 4.2 s");
        assert_eq!(t!("{a} and {b}", b = 2, a = [1].len()), "1 and 2");
        assert_eq!(t!(verb: "cut"), "cut");
        assert_eq!(tn!(1, "{n} event", "{n} events"), "1 event");
        assert_eq!(tn!(1_200, "{n} event of {who}", "{n} events of {who}", who = "n1"), "1,200 events of n1");
        assert_eq!(t!("{{x} {y} {", x = 1), "{1 {y} {");
        assert_eq!(counted(1, noun!("server")), "1 server");
        assert_eq!(counted(12_000, noun!("power switch")), "12000 power switches");
    }

    #[test]
    fn a_translation_has_its_own_text_word_order_plurals_and_number_format() {
        speak(&GERMAN);
        assert_eq!(t!("Play"), "Play", "nothing is learnt yet");
        let part = written(&[
            (None, "Play", &["Abspielen"]),
            (None, "{a} before {b}", &["{b} nach {a}"]),
            (None, "{n} event", &["{n} Ereignis", "{n} Ereignisse"]),
            (Some("verb"), "cut", &["schneiden"]),
        ]);
        learn(part);
        assert_eq!(t!("Play"), "Abspielen");
        assert_eq!(t!("Unknown"), "Unknown");
        assert_eq!(t!("{a} before {b}", a = 1, b = 2), "2 nach 1");
        assert_eq!((t!("cut"), t!(verb: "cut")), ("cut", "schneiden"));
        assert_eq!(tn!(1, "{n} event", "{n} events"), "1 Ereignis");
        assert_eq!(tn!(0, "{n} event", "{n} events"), "0 Ereignisse");
        assert_eq!(tn!(1_200, "{n} event", "{n} events"), "1.200 Ereignisse");
        assert_eq!(tn!(2, "{n} thing", "{n} things"), "2 things");
        assert_eq!((marked("4.25".to_owned()), unmarked("4,25")), ("4,25".to_owned(), "4.25".to_owned()));
        for list in ["1, 2.5", "1,2,3"] {
            assert_eq!((marked(list.to_owned()), unmarked(list)), (list.to_owned(), list.to_owned()));
        }
    }

    #[test]
    fn catalogue_parts_load_once_and_are_dropped_when_the_language_changes() {
        static FRENCH: Catalogue = Catalogue { code: "fr", ..GERMAN };
        speak(&GERMAN);
        let part = |text, said| written(&[(None, text, &[said])]);
        let one = part("Play", "Abspielen");
        let other = part("Pause", "Anhalten");
        for part in [one, other, one] {
            learn(part);
        }
        assert_eq!(LEARNT.with_borrow(Vec::len), 2);
        speak(&GERMAN);
        assert_eq!((t!("Play"), t!("Pause")), ("Abspielen", "Anhalten"));
        speak(&FRENCH);
        assert_eq!((t!("Play"), t!("Pause")), ("Play", "Pause"));
    }
}
