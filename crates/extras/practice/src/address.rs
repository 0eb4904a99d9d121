//! The URLs of the practice and exam pages.

use super::check;
use super::dice::Dice;
use super::kind::{Kind, Level, Task};
use super::kinds;
use super::plan::{self, INSTRUCTIONS_MAX, ITEMS, Item, Plan, PlanError, TITLE_MAX, VARIANTS};
use netsplit_catalogue::labs;
use netsplit_engine::scenario::query;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use std::fmt;

pub const DEFAULT_LEVEL: Level = Level::Apply;

/// The kinds of exercise that the reader wants to practise. An empty list means all kinds.
pub type Selection = Vec<&'static Kind>;

/// A parsed URL under `#/practice`.
#[derive(Clone, Debug, PartialEq)]
pub enum Address {
    /// The overview of exercise kinds and the reader's progress, such as `#/practice`,
    /// `#/practice?kinds=elections,ring` or `#/practice?lesson=before`.
    Overview(Selection),
    /// The exercises and challenges on the topic of one lab, such as `#/practice?topic=paxos`.
    Topic(&'static str),
    /// A single exercise, such as `#/practice/elections?level=2&seed=7`.
    Exercise {
        kind: &'static Kind,
        level: Level,
        /// The seed that generates the exercise, or `None` for a new exercise.
        seed: Option<u64>,
        /// The kinds that the next exercise is chosen from.
        among: Selection,
    },
    /// A fixed set of exercises for a whole class, such as
    /// `#/practice?kinds=elections:2,ring:1&seed=2027&exercise=2`. The exercises match variant 1 of the exam
    /// with the same seed.
    Worksheet {
        /// The kind and level of each exercise.
        items: Vec<Item>,
        seed: u64,
        /// The index of the exercise to show.
        index: usize,
    },
}

/// The name-value pairs in a URL's query string.
pub(super) struct Query(Vec<(String, String)>);

impl Query {
    pub(super) fn parse(query: &str, allowed: &[&str]) -> Result<Self, PlanError> {
        let pair = |(name, value): (&str, Option<&str>)| {
            if !allowed.contains(&name) {
                return Err(PlanError::Setting(plan::excerpt(name), allowed.join(", ")));
            }
            Ok((name.to_owned(), query::decoded(value.unwrap_or_default()).into_owned()))
        };
        let pairs = query::pairs(check::verified(query)?).filter(|(name, _)| *name != check::NAME);
        pairs.map(pair).collect::<Result<_, _>>().map(Query)
    }

    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.0.iter().find(|(key, _)| key == name).map(|(_, value)| value.as_str())
    }

    pub(super) fn seed(&self) -> Result<Option<u64>, PlanError> {
        self.get("seed").map(plan::parse_seed).transpose()
    }

    fn level(&self) -> Result<Option<Level>, PlanError> {
        self.get("level").map(plan::parse_level).transpose()
    }

    pub(super) fn items(&self) -> Result<Option<Vec<Item>>, PlanError> {
        let level = self.level()?.unwrap_or(DEFAULT_LEVEL);
        self.get("kinds").map(|list| plan::parse_items(list, &[level])).transpose()
    }

    fn selection(&self) -> Result<Selection, PlanError> {
        let items = self.items()?.unwrap_or_default();
        let is_chosen = |kind: &&'static Kind| {
            items.iter().any(|item| item.kind == *kind)
                || self.get("lesson").is_some_and(|id| kind.lessons.contains(&id))
        };
        Ok(kinds::every().filter(is_chosen).collect())
    }
}

impl Address {
    /// Parses the part of a URL that follows `#/practice`.
    ///
    /// # Errors
    /// Fails if the URL names an unknown kind, level or setting.
    pub fn parse(rest: &str) -> Result<Self, PlanError> {
        let (path, query) = rest.split_once('?').unwrap_or((rest, ""));
        let id = path.trim_matches('/');
        if !id.is_empty() {
            let kind = plan::parse_kind(id)?;
            let query = Query::parse(query, &["level", "seed", "kinds"])?;
            let level = query.level()?.unwrap_or(Level::Recognise);
            return Ok(Address::Exercise { kind, level, seed: query.seed()?, among: query.selection()? });
        }

        let query = Query::parse(query, &["kinds", "level", "lesson", "seed", "exercise", "topic"])?;
        if let Some(card) = labs::cards().find(|card| Some(card.id) == query.get("topic").map(labs::id_for)) {
            return Ok(Address::Topic(card.id));
        }
        let Some(seed) = query.seed()? else { return Ok(Address::Overview(query.selection()?)) };
        let items = query.items()?.ok_or(PlanError::Items(0))?;
        let numbers = *ITEMS.start()..=items.len() as u32;
        let number = plan::parse_number("exercise", query.get("exercise").unwrap_or("1"), numbers)?;
        Ok(Address::Worksheet { items, seed, index: number as usize - 1 })
    }

    /// Returns the labs that must be loaded before the page can be shown.
    pub fn labs(&self) -> Vec<&'static str> {
        match self {
            Address::Overview(_) => Vec::new(),
            Address::Topic(lab) => vec![*lab],
            Address::Exercise { kind, .. } => kind.labs.to_vec(),
            Address::Worksheet { items, .. } => {
                items.iter().flat_map(|item| item.kind.labs).copied().collect()
            }
        }
    }
}

impl From<Task> for Address {
    fn from(Task { kind, level, seed }: Task) -> Self {
        Address::Exercise { kind, level, seed: Some(seed), among: Selection::new() }
    }
}

pub(super) fn joined(items: impl IntoIterator<Item = impl ToString>) -> String {
    items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(",")
}

impl fmt::Display for Address {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let selected = |separator: char, kinds: &Selection| match kinds[..] {
            [] => String::new(),
            _ => format!("{separator}kinds={}", joined(kinds.iter().map(|kind| kind.id))),
        };
        match self {
            Address::Overview(kinds) => write!(out, "#/practice{}", selected('?', kinds)),
            Address::Topic(lab) => write!(out, "#/practice?topic={lab}"),
            Address::Exercise { kind, level, seed, among } => {
                let seed = seed.map_or_default(|seed| format!("&seed={seed}"));
                write!(out, "#/practice/{}?level={}{seed}{}", kind.id, level.number(), selected('&', among))
            }
            Address::Worksheet { items, seed, index } => {
                let exercise = if *index > 0 { (index + 1).to_string() } else { String::new() };
                let settings = [("kinds", joined(items)), ("exercise", exercise)];
                write!(out, "#/practice?{}", check::query(&settings, *seed))
            }
        }
    }
}

impl Plan {
    /// Parses the query of a URL such as `#/exam?kinds=elections:2:10,ring&variants=30&seed=2027&title=…`.
    /// The list of items may be empty. Uses `seed` if the query has no seed.
    ///
    /// # Errors
    /// Fails if a setting is unknown or invalid.
    pub fn parse(query: &str, seed: u64) -> Result<Self, PlanError> {
        let query =
            Query::parse(query, &["kinds", "level", "variants", "seed", "title", "instructions", "sides"])?;
        let text = |name: &str, chars_max: usize| {
            query.get(name).unwrap_or_default().chars().take(chars_max).collect()
        };
        Ok(Plan {
            title: text("title", TITLE_MAX),
            instructions: text("instructions", INSTRUCTIONS_MAX),
            is_double_sided: plan::parse_number("sides", query.get("sides").unwrap_or("1"), 1..=2)? == 2,
            items: query.items()?.unwrap_or_default(),
            variants: plan::parse_number("variants", query.get("variants").unwrap_or("1"), VARIANTS)?,
            seed: query.seed()?.unwrap_or(seed),
        })
    }

    /// Returns the URL of the page that shows this exam and its solutions.
    pub fn address(&self) -> String {
        let encoded = |text| utf8_percent_encode(text, NON_ALPHANUMERIC).to_string();
        let settings = [
            ("kinds", joined(&self.items)),
            ("variants", self.variants.to_string()),
            ("sides", if self.is_double_sided { "2".to_owned() } else { String::new() }),
            ("title", encoded(&self.title)),
            ("instructions", encoded(&self.instructions)),
        ];
        format!("#/exam?{}", check::query(&settings, self.seed))
    }

    /// Returns variant 1 as a worksheet. The worksheet's URL reveals the exam's seed.
    pub fn worksheet(&self) -> Address {
        Address::Worksheet { items: self.items.clone(), seed: self.seed, index: 0 }
    }

    /// Returns a worksheet with the same kinds and levels as the exam but different numbers. Its URL doesn't
    /// reveal the exam's seed.
    pub fn mock_worksheet(&self) -> Address {
        Plan { seed: Dice::new(self.seed, "mock").seed(), ..self.clone() }.worksheet()
    }
}
