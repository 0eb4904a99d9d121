//! A teacher's specification of an exam, and its syntax in links and on the command line.

use super::kind::{Kind, Level};
use super::kinds;
use netsplit_text::t;
use std::fmt;
use std::ops::RangeInclusive;

pub const ITEMS: RangeInclusive<u32> = 1..=100;
pub const VARIANTS: RangeInclusive<u32> = 1..=300;
/// The allowed range of points for an exercise. The minimum leaves at least half a point for each part.
pub const POINTS: RangeInclusive<u32> = 3..=100;
/// The maximum length of a title in a link, in characters.
pub const TITLE_MAX: usize = 100;
/// The maximum length of the instructions in a link, in characters.
pub const INSTRUCTIONS_MAX: usize = 600;

/// An exam or worksheet. The same plan always gives the same sheets.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Plan {
    /// The heading of each sheet, or empty for the default.
    pub title: String,
    /// The instructions printed below the heading. If empty, the sheets use default instructions that explain
    /// the marking.
    pub instructions: String,
    /// Whether to lay out the sheets for double-sided printing, with a new page for each exercise and an even number
    /// of pages per variant.
    pub is_double_sided: bool,
    /// The exercises, in order.
    pub items: Vec<Item>,
    /// The number of different sheets.
    pub variants: u32,
    /// The seed that determines every exercise. Anyone who has the seed can work out the solutions, so
    /// question sheets don't show it.
    pub seed: u64,
}

/// One exercise of a plan, written `KIND`, `KIND:LEVEL` or `KIND:LEVEL:POINTS`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Item {
    pub kind: &'static Kind,
    pub level: Level,
    /// The points for the exercise, or `None` for the level's default.
    pub points: Option<u32>,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PlanError {
    /// An unknown kind of exercise.
    #[error("{}", t!("there is no kind of exercise called `{id}`. Available kinds: {known}", id = .0, known = known_kinds()))]
    Kind(String),
    /// An unknown level.
    #[error("{}", t!("`{found}` isn't a level. Use 1 (recognise), 2 (apply) or 3 (construct)", found = .0))]
    Level(String),
    /// A setting's value isn't a whole number in the allowed range.
    #[error(
        "{}",
        t!("`{found}` isn't a valid value for `{name}`. Use a whole number from {min} to {max}", name = .0, found = .1, min = .2.start(), max = .2.end())
    )]
    Number(&'static str, String, RangeInclusive<u64>),
    /// Too few or too many exercises.
    #[error("{}", t!("you chose {found} exercises. Choose between 1 and {most}", found = .0, most = ITEMS.end()))]
    Items(usize),
    /// A link doesn't match its check.
    #[error("{}", t!("this link is incomplete. Copy the whole link again. If you changed its seed yourself, delete the part that starts with `check=`, up to the first `&`"))]
    Incomplete,
    /// An unknown setting in a URL.
    #[error("{}", t!("the link has an unknown setting `{name}`. Available settings: {known}", name = .0, known = .1))]
    Setting(String, String),
}

fn known_kinds() -> String {
    kinds::ALL.iter().map(|kind| kind.id).chain(["safety-LAB"]).collect::<Vec<_>>().join(", ")
}

/// Truncates invalid input for quoting in an error message.
pub(super) fn excerpt(text: &str) -> String {
    text.chars().take(40).collect()
}

/// Parses the id of a kind.
///
/// # Errors
/// Fails if there is no such kind.
pub fn parse_kind(id: &str) -> Result<&'static Kind, PlanError> {
    kinds::find(id).ok_or_else(|| PlanError::Kind(excerpt(id)))
}

/// Parses a level number.
///
/// # Errors
/// Fails if there is no such level.
pub fn parse_level(text: &str) -> Result<Level, PlanError> {
    Level::parse(text).ok_or_else(|| PlanError::Level(excerpt(text)))
}

/// Parses the value of the setting `name`.
///
/// # Errors
/// Fails if `text` isn't a whole number in `range`.
pub fn parse_number(name: &'static str, text: &str, range: RangeInclusive<u32>) -> Result<u32, PlanError> {
    let number = text.trim().parse().ok().filter(|number| range.contains(number));
    number.ok_or_else(|| {
        PlanError::Number(name, excerpt(text), (*range.start()).into()..=(*range.end()).into())
    })
}

/// Parses a seed.
///
/// # Errors
/// Fails if `text` isn't a whole number.
pub fn parse_seed(text: &str) -> Result<u64, PlanError> {
    text.trim().parse().map_err(|_| PlanError::Number("seed", excerpt(text), 0..=u64::MAX))
}

/// Parses a comma-separated list of items. A kind without a level is included once for each of `levels`, and
/// `all` stands for every kind in [`kinds::ALL`].
///
/// # Errors
/// Fails if an item is malformed, or if there are too few or too many items.
pub fn parse_items(list: &str, levels: &[Level]) -> Result<Vec<Item>, PlanError> {
    let mut items = Vec::new();
    for text in list.split(',').map(str::trim).filter(|text| !text.is_empty()) {
        let mut fields = text.splitn(3, ':');
        let kinds = match fields.next().unwrap_or_default() {
            "all" => kinds::ALL.to_vec(),
            id => vec![parse_kind(id)?],
        };
        let levels = match fields.next() {
            Some(level) => vec![parse_level(level)?],
            None => levels.to_vec(),
        };
        let points = fields.next().map(|points| parse_number("points", points, POINTS)).transpose()?;
        for kind in kinds {
            items.extend(levels.iter().map(|level| Item { kind, level: *level, points }));
        }
    }
    if ITEMS.contains(&(items.len() as u32)) { Ok(items) } else { Err(PlanError::Items(items.len())) }
}

impl Item {
    /// Returns the item's points, falling back to the level's default.
    pub fn worth(&self) -> u32 {
        self.points.unwrap_or(self.level.points())
    }
}

impl fmt::Display for Item {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        write!(out, "{}:{}", self.kind.id, self.level.number())?;
        self.points.map_or(Ok(()), |points| write!(out, ":{points}"))
    }
}
