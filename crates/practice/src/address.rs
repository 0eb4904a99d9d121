//! The addresses of the practice and exam pages.

use super::dice::Dice;
use super::kind::{Kind, Level, Task};
use super::kinds;
use super::plan::{self, INSTRUCTIONS_MAX, ITEMS, Item, Plan, PlanError, TITLE_MAX, VARIANTS};
use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use std::fmt;

/// The level of an item that names none.
pub const DEFAULT_LEVEL: Level = Level::Apply;

/// The kinds that a reader wants to practise; empty for all.
pub type Selection = Vec<&'static Kind>;

/// What an address below `#/practice` asks for.
#[derive(Clone, Debug, PartialEq)]
pub enum Address {
    /// `#/practice`, `#/practice?kinds=elections,ring`, `#/practice?lesson=before`: the kinds and the reader's progress.
    Overview(Selection),
    /// `#/practice/elections?level=2&seed=7`: an exercise. Without a seed, a new one.
    Exercise {
        /// Its kind.
        kind: &'static Kind,
        /// Its level.
        level: Level,
        /// Its seed.
        seed: Option<u64>,
        /// The kinds that the next exercise is chosen from.
        among: Selection,
    },
    /// `#/practice?kinds=elections:2,ring:1&seed=2027&exercise=2`: the same exercises for a whole class, those of variant 1 of
    /// the exam with this seed.
    Worksheet {
        /// Its exercises.
        items: Vec<Item>,
        /// Its seed.
        seed: u64,
        /// The index of the exercise to show.
        index: usize,
    },
}

/// The settings after the `?` of an address.
struct Query(Vec<(String, String)>);

impl Query {
    fn parse(query: &str, known: &[&str]) -> Result<Self, PlanError> {
        let pair = |pair: &str| {
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            if !known.contains(&name) {
                return Err(PlanError::Setting(plan::excerpt(name), known.join(", ")));
            }
            Ok((name.to_owned(), percent_decode_str(value).decode_utf8_lossy().into_owned()))
        };
        query.split('&').filter(|pair| !pair.is_empty()).map(pair).collect::<Result<_, _>>().map(Query)
    }

    fn get(&self, name: &str) -> Option<&str> {
        self.0.iter().find(|(known, _)| known == name).map(|(_, value)| value.as_str())
    }

    fn seed(&self) -> Result<Option<u64>, PlanError> {
        self.get("seed").map(plan::parse_seed).transpose()
    }

    fn level(&self) -> Result<Option<Level>, PlanError> {
        self.get("level").map(plan::parse_level).transpose()
    }

    fn items(&self) -> Result<Option<Vec<Item>>, PlanError> {
        let level = self.level()?.unwrap_or(DEFAULT_LEVEL);
        self.get("kinds").map(|list| plan::parse_items(list, &[level])).transpose()
    }

    fn selection(&self) -> Result<Selection, PlanError> {
        let items = self.items()?.unwrap_or_default();
        let is_chosen = |kind: &&'static Kind| {
            items.iter().any(|item| item.kind == *kind)
                || self.get("lesson").is_some_and(|id| kind.lessons.contains(&id))
        };
        Ok(kinds::ALL.iter().copied().filter(is_chosen).collect())
    }
}

impl Address {
    /// Reads what follows `#/practice`.
    ///
    /// # Errors
    /// When it names a kind, level or setting that doesn't exist.
    pub fn parse(rest: &str) -> Result<Self, PlanError> {
        let (path, query) = rest.split_once('?').unwrap_or((rest, ""));
        let id = path.trim_matches('/');
        if !id.is_empty() {
            let (kind, query) = (plan::parse_kind(id)?, Query::parse(query, &["level", "seed", "kinds"])?);
            let level = query.level()?.unwrap_or(Level::Recognise);
            return Ok(Address::Exercise { kind, level, seed: query.seed()?, among: query.selection()? });
        }
        let query = Query::parse(query, &["kinds", "level", "lesson", "seed", "exercise"])?;
        let Some(seed) = query.seed()? else { return Ok(Address::Overview(query.selection()?)) };
        let items = query.items()?.ok_or(PlanError::Items(0))?;
        let numbers = *ITEMS.start()..=items.len() as u32;
        let number = plan::parse_number("exercise", query.get("exercise").unwrap_or("1"), numbers)?;
        Ok(Address::Worksheet { items, seed, index: number as usize - 1 })
    }

    /// The labs that have to be loaded before it can be shown.
    pub fn labs(&self) -> Vec<&'static str> {
        match self {
            Address::Overview(_) => Vec::new(),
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

fn joined(items: impl IntoIterator<Item = impl ToString>) -> String {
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
            Address::Exercise { kind, level, seed, among } => {
                let seed = seed.map(|seed| format!("&seed={seed}")).unwrap_or_default();
                write!(out, "#/practice/{}?level={}{seed}{}", kind.id, level.number(), selected('&', among))
            }
            Address::Worksheet { items, seed, index } => {
                write!(out, "#/practice?kinds={}&seed={seed}", joined(items))?;
                if *index > 0 { write!(out, "&exercise={}", index + 1) } else { Ok(()) }
            }
        }
    }
}

impl Plan {
    /// Reads the query of `#/exam?kinds=elections:2:10,ring&variants=30&seed=2027&title=…`. It may have no items yet. If it has no
    /// seed, it gets `seed`.
    ///
    /// # Errors
    /// When a setting is unknown or invalid.
    pub fn parse(query: &str, seed: u64) -> Result<Self, PlanError> {
        let query =
            Query::parse(query, &["kinds", "level", "variants", "seed", "title", "instructions", "sides"])?;
        Ok(Plan {
            title: query.get("title").unwrap_or_default().chars().take(TITLE_MAX).collect(),
            instructions: query
                .get("instructions")
                .unwrap_or_default()
                .chars()
                .take(INSTRUCTIONS_MAX)
                .collect(),
            is_double_sided: plan::parse_number("sides", query.get("sides").unwrap_or("1"), 1..=2)? == 2,
            items: query.items()?.unwrap_or_default(),
            variants: plan::parse_number("variants", query.get("variants").unwrap_or("1"), VARIANTS)?,
            seed: query.seed()?.unwrap_or(seed),
        })
    }

    /// The address of the page that shows this exam and its solutions.
    pub fn address(&self) -> String {
        let encoded = |text| utf8_percent_encode(text, NON_ALPHANUMERIC).to_string();
        let settings = [
            ("kinds", joined(&self.items)),
            ("variants", self.variants.to_string()),
            ("seed", self.seed.to_string()),
            ("sides", if self.is_double_sided { "2".to_owned() } else { String::new() }),
            ("title", encoded(&self.title)),
            ("instructions", encoded(&self.instructions)),
        ];
        let pairs = settings
            .iter()
            .filter(|(_, value)| !value.is_empty())
            .map(|(name, value)| format!("{name}={value}"));
        format!("#/exam?{}", pairs.collect::<Vec<_>>().join("&"))
    }

    /// Variant 1 as a worksheet. The address contains the exam's seed.
    pub fn worksheet(&self) -> Address {
        Address::Worksheet { items: self.items.clone(), seed: self.seed, index: 0 }
    }

    /// A worksheet with the same kinds and levels but other numbers, whose address doesn't contain the exam's seed.
    pub fn mock_worksheet(&self) -> Address {
        Plan { seed: Dice::new(self.seed, "mock").seed(), ..self.clone() }.worksheet()
    }
}
