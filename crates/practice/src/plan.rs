//! What a teacher asks for, as links and the command line write it.

use super::kind::{Kind, Level};
use super::kinds;
use netsplit_text::t;
use std::fmt;
use std::ops::RangeInclusive;

/// How many exercises an exam can have.
pub const ITEMS: RangeInclusive<u32> = 1..=40;
/// How many variants an exam can have.
pub const VARIANTS: RangeInclusive<u32> = 1..=300;
/// What an exercise can be worth. The minimum leaves at least half a point for each part.
pub const POINTS: RangeInclusive<u32> = 3..=100;
/// The longest title in a link, in characters.
pub const TITLE_MAX: usize = 100;
/// The longest instructions in a link, in characters.
pub const INSTRUCTIONS_MAX: usize = 600;

/// An exam or worksheet. The same plan always gives the same sheets.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Plan {
    /// Its heading; empty for the default.
    pub title: String,
    /// What students are told below the heading; empty for the default, which is a marking rule.
    pub instructions: String,
    /// Whether each exercise gets a page, and each variant an even number of pages.
    pub is_double_sided: bool,
    /// Its exercises, in order.
    pub items: Vec<Item>,
    /// How many different sheets there are.
    pub variants: u32,
    /// Decides all their numbers. Anyone who has it can work out the solutions, so question sheets don't show it.
    pub seed: u64,
}

/// One exercise of a plan, written `KIND`, `KIND:LEVEL` or `KIND:LEVEL:POINTS`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Item {
    /// Its kind.
    pub kind: &'static Kind,
    /// Its level.
    pub level: Level,
    /// What it's worth, if not what its parts add up to.
    pub points: Option<u32>,
}

/// Why a plan or an address can't be read.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PlanError {
    /// No such kind.
    #[error("{}", t!("there is no kind of exercise called `{id}`. Available kinds: {known}", id = .0, known = known_kinds()))]
    Kind(String),
    /// No such level.
    #[error("{}", t!("`{found}` isn't a level. Use 1 (recognise), 2 (apply) or 3 (construct)", found = .0))]
    Level(String),
    /// The value of a setting is no number in its range.
    #[error(
        "{}",
        t!("`{found}` isn't a valid value for `{name}`. Use a whole number from {min} to {max}", name = .0, found = .1, min = .2.start(), max = .2.end())
    )]
    Number(&'static str, String, RangeInclusive<u64>),
    /// Too few or too many exercises.
    #[error("{}", t!("you chose {found} exercises. Choose between 1 and {most}", found = .0, most = ITEMS.end()))]
    Items(usize),
    /// A name in an address that means nothing.
    #[error("{}", t!("the link has an unknown setting `{name}`. Available settings: {known}", name = .0, known = .1))]
    Setting(String, String),
}

fn known_kinds() -> String {
    kinds::ALL.iter().map(|kind| kind.id).collect::<Vec<_>>().join(", ")
}

/// As much of a mistake as an error repeats.
pub(super) fn excerpt(text: &str) -> String {
    text.chars().take(40).collect()
}

/// Reads the id of a kind.
///
/// # Errors
/// When there is no such kind.
pub fn parse_kind(id: &str) -> Result<&'static Kind, PlanError> {
    kinds::find(id).ok_or_else(|| PlanError::Kind(excerpt(id)))
}

/// Reads the number of a level.
///
/// # Errors
/// When there is no such level.
pub fn parse_level(text: &str) -> Result<Level, PlanError> {
    Level::parse(text).ok_or_else(|| PlanError::Level(excerpt(text)))
}

/// Reads the value of the setting `name`.
///
/// # Errors
/// When it's no whole number in the range.
pub fn parse_number(name: &'static str, text: &str, range: RangeInclusive<u32>) -> Result<u32, PlanError> {
    let number = text.trim().parse().ok().filter(|number| range.contains(number));
    number.ok_or_else(|| {
        PlanError::Number(name, excerpt(text), (*range.start()).into()..=(*range.end()).into())
    })
}

/// Reads a seed.
///
/// # Errors
/// When it's no whole number.
pub fn parse_seed(text: &str) -> Result<u64, PlanError> {
    text.trim().parse().map_err(|_| PlanError::Number("seed", excerpt(text), 0..=u64::MAX))
}

/// Reads a comma-separated list of items. A kind without a level comes once at each of `levels`; `all` stands for every kind.
///
/// # Errors
/// When an item can't be read, or there are too few or too many.
pub fn parse_items(list: &str, levels: &[Level]) -> Result<Vec<Item>, PlanError> {
    let mut items = Vec::new();
    for text in list.split(',').map(str::trim).filter(|text| !text.is_empty()) {
        let mut fields = text.splitn(3, ':');
        let kinds = match fields.next().unwrap_or_default() {
            "all" => kinds::ALL.to_vec(),
            id => vec![parse_kind(id)?],
        };
        let levels =
            fields.next().map(parse_level).transpose()?.map_or_else(|| levels.to_vec(), |level| vec![level]);
        let points = fields.next().map(|points| parse_number("points", points, POINTS)).transpose()?;
        for kind in kinds {
            items.extend(levels.iter().map(|level| Item { kind, level: *level, points }));
        }
    }
    if ITEMS.contains(&(items.len() as u32)) { Ok(items) } else { Err(PlanError::Items(items.len())) }
}

impl Item {
    /// Its points.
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
