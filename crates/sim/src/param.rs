//! Describes every lab parameter as data, so that links, controls, files and the command line all handle
//! parameters the same way.

use super::ids::format_decimal;
use crate::{GivenLine, Site};
use netsplit_text::{Label, marked, t};

/// The unit of a parameter's stored integer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// A plain count.
    Count,
    /// Milliseconds, stored in µs.
    Ms,
    /// Per cent, stored in hundredths of a per cent.
    Percent,
    /// A rate per second, stored in hundredths.
    PerSecond,
    /// On (1) or off (0).
    Switch,
    /// One of the listed choices, stored as its index.
    Choice(&'static [Label]),
}

impl Unit {
    /// Returns the number of implied decimal places in the stored integer.
    pub const fn decimal_places(self) -> u32 {
        match self {
            Unit::Ms => 3,
            Unit::Percent | Unit::PerSecond => 2,
            Unit::Count | Unit::Switch | Unit::Choice(_) => 0,
        }
    }

    /// Returns the suffix shown after the number, e.g. `ms` or `%`.
    pub fn suffix(self) -> &'static str {
        match self {
            Unit::Ms => " ms",
            Unit::Percent => "%",
            Unit::PerSecond => " /s",
            Unit::Count | Unit::Switch | Unit::Choice(_) => "",
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Param {
    /// The name used in links, files and `--set`, e.g. `timeout_min`.
    pub key: &'static str,
    /// The name shown on the page, e.g. `Election timeout, shortest`.
    pub label: &'static str,
    /// One sentence that explains what the setting does or, for a rule, why the rule exists.
    pub about: &'static str,
    pub unit: Unit,
    pub min: i64,
    pub max: i64,
    pub default: i64,
    /// Whether the parameter can change during a run. If not, changing it restarts the run.
    pub live: bool,
    /// Whether this is a protocol rule rather than a setting. Turning a rule off introduces a bug.
    pub rule: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SettingError {
    #[error("{}", t!("there is no setting called `{key}`. Available settings: {known}", key, known))]
    Unknown {
        key: String,
        /// The valid keys, separated by commas.
        known: String,
    },
    /// A parameter that isn't live was changed during a run.
    #[error("{}", t!("`{key}` can only be set at the start of a run", key))]
    NotLive { key: &'static str },
    /// The value is not a number, or not one of the choices.
    #[error("{}", t!("`{key}` is `{found}`, but should be {wanted}", key, found, wanted))]
    Unreadable {
        key: &'static str,
        /// The text that could not be parsed.
        found: String,
        /// A description of the valid values.
        wanted: String,
    },
    #[error("{}", t!("`{key}` is {found}, but should be {wanted}", key, found, wanted))]
    OutOfRange {
        key: &'static str,
        /// The rejected value.
        found: String,
        /// A description of the valid range.
        wanted: String,
    },
    /// A `given` line, and what is wrong with it.
    #[error("`{0}`: {1}")]
    Given(Box<GivenLine>, String),
    /// Some values conflict with each other.
    #[error("{0}")]
    Conflict(String),
}

impl Param {
    /// Formats `value` for links and files, with no unit suffix or spaces: `150`, `on`, `read-committed`.
    pub fn format_plain(&self, value: i64) -> String {
        match self.unit {
            Unit::Switch => if value == 0 { "off" } else { "on" }.to_owned(),
            Unit::Choice(choices) => {
                choice(choices, value).map_or_else(|| "?".to_owned(), |label| choice_name_to_id(label.id()))
            }
            unit => format_decimal(value, unit.decimal_places()),
        }
    }

    /// Like [`Param::format_plain`], but localised for display.
    pub fn format_localized(&self, value: i64) -> String {
        match self.unit {
            Unit::Switch => if value == 0 { t!("off") } else { t!("on") }.to_owned(),
            Unit::Choice(choices) => choice(choices, value).map_or("?", Label::text).to_owned(),
            Unit::Count | Unit::Ms | Unit::Percent | Unit::PerSecond => marked(self.format_plain(value)),
        }
    }

    /// Formats `value` for display with its unit, e.g. `150 ms`.
    pub fn format_with_unit(&self, value: i64) -> String {
        format!("{}{}", self.format_localized(value), self.unit.suffix())
    }

    /// Parses a value written in this parameter's unit.
    ///
    /// # Errors
    /// Fails if the text is malformed or the value is out of range.
    pub fn parse(&self, text: &str) -> Result<i64, SettingError> {
        let text = text.trim();
        let value = match self.unit {
            Unit::Switch => match text {
                "on" | "true" | "1" | "yes" => Some(1),
                "off" | "false" | "0" | "no" => Some(0),
                _ => None,
            },
            Unit::Choice(choices) => choices
                .iter()
                .position(|label| {
                    [label.id(), label.english()].map(choice_name_to_id).contains(&choice_name_to_id(text))
                })
                .map(|i| i as i64),
            unit => parse_fixed_point(text, unit.decimal_places()),
        };
        let value = value.ok_or_else(|| SettingError::Unreadable {
            key: self.key,
            found: text.to_owned(),
            wanted: self.describe_range(),
        })?;
        self.check_range(value)
    }

    /// Returns `value` if it is within range.
    ///
    /// # Errors
    /// Fails if the value is out of range.
    pub fn check_range(&self, value: i64) -> Result<i64, SettingError> {
        if (self.min..=self.max).contains(&value) {
            return Ok(value);
        }
        let found = self.format_with_unit(value);
        Err(SettingError::OutOfRange { key: self.key, found, wanted: self.describe_range() })
    }

    /// The valid values in words: `150 to 300 ms`, `on or off`.
    pub fn describe_range(&self) -> String {
        match self.unit {
            Unit::Switch => t!("on or off").to_owned(),
            Unit::Choice(choices) => {
                choices.iter().map(|label| choice_name_to_id(label.id())).collect::<Vec<_>>().join(", ")
            }
            unit => {
                let least = self.format_localized(self.min);
                let most = self.format_localized(self.max);
                t!("{least} to {most}{unit}", least, most, unit = unit.suffix())
            }
        }
    }
}

fn choice(choices: &[Label], value: i64) -> Option<Label> {
    choices.get(usize::try_from(value).ok()?).copied()
}

/// Converts a choice's name to the id used in links and files, e.g. `read-committed`. An id can't contain
/// spaces.
pub fn choice_name_to_id(name: &str) -> String {
    name.replace(' ', "-")
}

/// Parses a decimal such as `12.5`, with at most `places` decimal places, into an integer multiple of
/// `10^-places`.
pub fn parse_fixed_point(text: &str, places: u32) -> Option<i64> {
    let (sign, digits) = text.strip_prefix('-').map_or((1, text), |rest| (-1, rest));
    let (whole, rest) = digits.split_once('.').unwrap_or((digits, ""));
    let readable = |part: &str| part.len() <= 12 && part.bytes().all(|b| b.is_ascii_digit());
    if whole.is_empty() || !readable(whole) || !readable(rest) || rest.len() > places as usize {
        return None;
    }
    let whole: i64 = whole.parse().ok()?;
    let rest: i64 = format!("{rest:0<width$}", width = places as usize).parse().unwrap_or(0);
    Some(sign * (whole * 10_i64.pow(places) + rest))
}

/// A protocol's configuration. [`config!`](crate::config) generates the implementation from a table.
pub trait Config: Clone + Default + 'static {
    /// Every parameter, in the order in which the page shows them.
    const PARAMS: &'static [Param] = &[];
    /// Three lines for each rule: its key, its label and its explanation. The page lists the rules of all labs
    /// from this copy, because using `PARAMS` would move every lab's table into a download that all labs share.
    const RULE_LINES: &'static str = "";

    fn params() -> &'static [Param] {
        Self::PARAMS
    }
    /// Returns this configuration's parameters. These are the same as `Self::params()`, unless the protocol
    /// is defined at run time.
    fn own_params(&self) -> &'static [Param] {
        Self::params()
    }
    fn get(&self, key: &str) -> Option<i64>;
    /// Sets `key` to `value`, which must be within range. Returns `false` if there is no such key.
    fn set(&mut self, key: &str, value: i64) -> bool;
    /// Takes note of the sites that a run was given, if the protocol depends on them.
    fn set_sites(&mut self, _sites: &[Site]) {}
    /// Describes the conflict between the current values, if there is one.
    fn describe_conflict(&self) -> Option<String> {
        None
    }
}

/// The configuration of a protocol without parameters.
impl Config for () {
    fn get(&self, _key: &str) -> Option<i64> {
        None
    }

    fn set(&mut self, _key: &str, _value: i64) -> bool {
        false
    }
}

/// A non-numeric parameter type: a switch, or one of several choices.
pub trait SwitchOrChoice: Copy {
    /// The type of the parameter's key, which makes [`Setting`](crate::Setting)s.
    type Key;
    const UNIT: Unit;
    /// The largest stored value; the smallest is 0.
    const MAX: i64;
    /// Converts from the stored integer, which must be within range.
    fn from_stored(value: i64) -> Self;
}

impl SwitchOrChoice for bool {
    type Key = crate::setting::Switch;
    const UNIT: Unit = Unit::Switch;
    const MAX: i64 = 1;

    fn from_stored(value: i64) -> Self {
        value != 0
    }
}

/// Declares an enum of a parameter's choices, each written as `Variant "id"` or
/// `Variant "id" => "newer wording"`.
///
/// Links store the variant index, so add new variants at the end.
#[macro_export]
macro_rules! choices {
    ($(#[$doc:meta])* $visible:vis enum $name:ident {
        $($(#[$about:meta])* $variant:ident $id:literal $(=> $text:literal)?,)+
    }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
        #[serde(crate = "serde")] // Also finds a `serde` that is imported from `netsplit-harness`.
        $visible enum $name { $(#[doc = $id] $(#[$about])* $variant,)+ }
        impl $name {
            #[allow(dead_code, reason = "not every choice is ever named")]
            $visible fn label(self) -> $crate::Label {
                [$($crate::label!($id $(=> $text)?)),+][self as usize]
            }
        }
        // Each enum needs its own type of key, because a generic `const fn` can't turn a variant into a number.
        #[allow(dead_code, reason = "not every choice is ever set in code")]
        const _: () = {
            /// The key of a choice.
            #[derive(Clone, Copy)]
            pub struct ChoiceKey {
                /// The parameter's name in links and files.
                pub key: &'static str,
            }
            impl ChoiceKey {
                /// Selects a variant.
                #[inline]
                $visible const fn is(self, choice: $name) -> $crate::Setting {
                    $crate::Setting::unchecked(self.key, choice as i64)
                }
            }
            impl $crate::SwitchOrChoice for $name {
                type Key = ChoiceKey;
                const UNIT: $crate::Unit =
                    $crate::Unit::Choice(&[$($crate::label!($id $(=> $text)?)),+]);
                const MAX: i64 = [$($name::$variant),+].len() as i64 - 1;
                fn from_stored(value: i64) -> Self {
                    [$($name::$variant),+][value as usize]
                }
            }
        };
    };
}

/// Declares a configuration with one parameter per line. A number is written as
/// `name: u64 = default, min..=max, unit, how, label, about;`, and a switch or a choice (see
/// [`choices!`](crate::choices)) as `name: Type = default, how, label, about;`.
///
/// The default and the range are in stored units, and `unit` says how they are shown. Times are stored in µs, so
/// `150_000` with `Unit::Ms` appears as 150 ms.
///
/// `how` is `live`, `restart` or `rule`. A final `pub mod param;` declares a module with a key for each
/// parameter: see [`Setting`](crate::Setting). `with sites: Type;` after the parameters adds a field that is made
/// `From` the run's sites.
#[macro_export]
macro_rules! config {
    ($(#[$doc:meta])* pub struct $name:ident { $(
        $key:ident: $kind:ident = $default:expr $(, $min:literal..=$max:literal, $units:ident::$unit:ident)?,
        $how:ident, $label:literal, $about:literal;
    )* } $(with $sites:ident: $layout:ty;)? $(conflict $conflict:expr;)? $(pub mod $module:ident;)?) => {
        $crate::config!(@keys [$($module)?] $($key $about [$kind $($unit)?])*);
        $(#[$doc])*
        #[derive(Clone, Debug, PartialEq, serde::Serialize)]
        #[serde(crate = "serde")] // Also finds a `serde` that is imported from `netsplit-harness`.
        pub struct $name {
            $(#[doc = $about] pub $key: $kind,)*
            $(#[doc = "The sites that the run was given."] #[serde(skip)] pub $sites: $layout,)?
        }
        impl Default for $name {
            fn default() -> Self {
                $name { $($key: $default,)* $($sites: <$layout>::default(),)? }
            }
        }
        #[allow(clippy::cast_lossless, reason = "a field is a number, a switch or a choice")]
        impl $crate::Config for $name {
            const PARAMS: &'static [$crate::Param] = &[$($crate::Param {
                key: stringify!($key), label: $label, about: $about,
                unit: $crate::config!(@unit $kind $($units::$unit)?),
                min: $crate::config!(@min $($min)?), max: $crate::config!(@max $kind $($max)?),
                default: $default as i64,
                live: $crate::config!(@live $how), rule: $crate::config!(@rule $how),
            },)*];
            const RULE_LINES: &'static str = concat!($($crate::config!(@lines $how $key $label $about)),*);
            fn get(&self, key: &str) -> Option<i64> {
                match key { $(stringify!($key) => Some(self.$key as i64),)* _ => None }
            }
            fn set(&mut self, key: &str, value: i64) -> bool {
                match key {
                    $(stringify!($key) => self.$key = $crate::config!(@from $kind value),)*
                    _ => return false,
                }
                true
            }
            $(fn set_sites(&mut self, sites: &[$crate::Site]) {
                self.$sites = sites.into();
            })?
            $(fn describe_conflict(&self) -> Option<String> {
                let check: fn(&$name) -> Option<String> = $conflict;
                check(self)
            })?
        }
    };
    (@keys [] $($unused:tt)*) => {};
    (@keys [$module:ident] $($key:ident $about:literal $kind:tt)*) => {
        /// A key for each parameter, which makes settings.
        #[allow(non_upper_case_globals, reason = "a parameter is spelt the same in code and in links")]
        #[allow(dead_code, unused_imports, clippy::wildcard_imports, reason = "not every key is used")]
        pub mod $module {
            use super::*;
            $crate::config!(@network $module);
            $(#[doc = $about]
            pub const $key: $crate::config!(@key $kind) = {
                type ThisKey = $crate::config!(@key $kind);
                ThisKey { key: stringify!($key) }
            };)*
        }
    };
    (@network param) => { pub use $crate::network_param::*; };
    (@network $other:ident) => {};
    (@key [u64 $unit:ident]) => { $crate::setting::$unit };
    (@key [$kind:ident $($unit:ident)?]) => { <$kind as $crate::SwitchOrChoice>::Key };
    (@unit $kind:ident $unit:expr) => { $unit };
    (@unit $kind:ident) => { <$kind as $crate::SwitchOrChoice>::UNIT };
    (@min $min:literal) => { $min };
    (@min) => { 0 };
    (@max $kind:ident $max:literal) => { $max };
    (@max $kind:ident) => { <$kind as $crate::SwitchOrChoice>::MAX };
    (@from u64 $value:expr) => { $value as u64 };
    (@from $kind:ident $value:expr) => { <$kind as $crate::SwitchOrChoice>::from_stored($value) };
    (@live live) => { true };
    (@live rule) => { true };
    (@live restart) => { false };
    (@rule rule) => { true };
    (@rule live) => { false };
    (@rule restart) => { false };
    (@lines rule $key:ident $label:literal $about:literal) => {
        concat!(stringify!($key), "\n", $label, "\n", $about, "\n")
    };
    (@lines $($setting:tt)*) => { "" };
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_text::label;

    const LOSS: Param = Param {
        key: "loss",
        label: "Loss",
        about: "",
        unit: Unit::Percent,
        min: 0,
        max: 10_000,
        default: 0,
        live: true,
        rule: false,
    };

    #[test]
    fn a_reworded_choice_is_read_under_both_names() {
        const LEVELS: &[Label] = &[label!("snapshot"), label!("serialisable" => "serializable")];
        let level = Param { key: "level", unit: Unit::Choice(LEVELS), max: 1, ..LOSS };
        assert_eq!(["serialisable", "serializable"].map(|name| level.parse(name)), [Ok(1), Ok(1)]);
    }

    #[test]
    fn a_choice_is_written_without_spaces() {
        const LEVELS: &[Label] = &[label!("serialisable" => "serializable"), label!("read committed")];
        let level = Param { key: "level", unit: Unit::Choice(LEVELS), max: 1, ..LOSS };
        assert_eq!(
            (level.format_plain(1).as_str(), level.format_localized(1).as_str()),
            ("read-committed", "read committed")
        );
        assert_eq!(["read-committed", "read committed"].map(|text| level.parse(text)), [Ok(1), Ok(1)]);
        assert_eq!(level.describe_range(), "serialisable, read-committed");
    }

    #[test]
    fn values_are_read_and_shown_in_their_unit() {
        assert_eq!(LOSS.parse("2.5"), Ok(250));
        assert_eq!(LOSS.format_with_unit(250), "2.5%");
        for (bad, found) in [
            ("lots", "`lots`"),
            ("2.555", "`2.555`"),
            ("101", "101%"),
            ("-1", "-1%"),
            ("", "``"),
            ("99999999999999999999", "`99999999999999999999`"),
        ] {
            let why = LOSS.parse(bad).unwrap_err().to_string();
            assert_eq!(why, format!("`loss` is {found}, but should be 0 to 100%"));
        }
    }
}
