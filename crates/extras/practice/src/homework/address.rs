//! The URLs under `#/homework` and `#/mark`.

use super::challenge::{CHALLENGES_MAX, ChallengeItem};
use super::hand_in::{HandIn, Refusal};
use super::{Homework, printable};
use crate::address::{Query, joined};
use crate::plan::{self, PlanError, TITLE_MAX};
use crate::{Address, check};
use netsplit_catalogue::labs;
use netsplit_engine::scenario::preset::DEFAULT_SEED;
use netsplit_text::t;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

const SETTINGS: &[&str] =
    &["kinds", "level", "challenges", "seed", "title", "variants", "edit", "scorm", "hand-in"];

/// A parsed URL under `#/homework`.
#[derive(Clone, Debug, PartialEq)]
pub enum HomeworkAddress {
    /// The teacher's page for putting a homework together: `#/homework`, or any homework with `edit=on`.
    Edit(Option<Homework>),
    /// The class's link, such as `#/homework?kinds=elections:2&seed=7`.
    Class(Homework),
    /// The class's link with a student's answers in `hand-in=…`.
    HandIn(Homework, HandIn),
    /// The class's link with `scorm=on`, which a SCORM package opens in a frame.
    Scorm(Homework),
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HomeworkError {
    #[error(transparent)]
    Plan(#[from] PlanError),
    /// A challenge isn't written as `LAB/ID`.
    #[error("{}", t!("can't read the challenge `{found}`. Write the lab and the challenge with a slash between them, as in `raft/two-leaders`", found = .0))]
    Syntax(String),
    /// A challenge's lab or id doesn't exist. Holds the reason.
    #[error("{}", t!("the challenge `{found}` can't be used: {why}", found = .0, why = .1))]
    Challenge(String, String),
    /// A challenge is listed twice.
    #[error("{}", t!("the challenge `{found}` is listed twice. Remove one of the two entries", found = .0))]
    Repeated(String),
    /// There are too many challenges.
    #[error("{}", t!("a homework can have at most {most} challenges", most = CHALLENGES_MAX))]
    Challenges,
    #[error("{}", t!("the link lists no exercises and no challenges. Add `kinds`, `challenges` or both"))]
    Empty,
    /// The link leads to some other page.
    #[error("{}", t!("this isn't the link to a homework or a worksheet. Use the link that you gave to your class"))]
    Link,
    /// The answers in the link can't be used.
    #[error(transparent)]
    HandIn(#[from] Refusal),
}

impl HomeworkAddress {
    /// Parses the query of a URL under `#/homework`. The labs in [`Homework::labs_in`] must be loaded.
    ///
    /// # Errors
    /// Fails if the homework or the hand-in is invalid.
    pub fn parse(query: &str) -> Result<Self, HomeworkError> {
        if query.is_empty() {
            return Ok(HomeworkAddress::Edit(None));
        }
        let settings = Query::parse(query, SETTINGS)?;
        if settings.get("edit") == Some("on") {
            return Ok(HomeworkAddress::Edit(Some(Homework::of_settings(&settings)?)));
        }
        let homework = Homework::parse(query)?;
        Ok(match settings.get("hand-in") {
            Some(code) => {
                let hand_in = HandIn::decode(code)?;
                hand_in.check_homework(&homework)?;
                HomeworkAddress::HandIn(homework, hand_in)
            }
            None if settings.get("scorm") == Some("on") => HomeworkAddress::Scorm(homework),
            None => HomeworkAddress::Class(homework),
        })
    }
}

impl Homework {
    /// Returns the labs that must be loaded before `query` is parsed. An invalid query can yield too few.
    pub fn labs_in(query: &str) -> Vec<&'static str> {
        let Ok(settings) = Query::parse(query, SETTINGS) else { return Vec::new() };
        let items = settings.items().ok().flatten().unwrap_or_default();
        let of_challenges = entries(&settings, "challenges").filter_map(|entry| {
            let id = labs::id_for(entry.split('/').next()?);
            labs::cards().map(|card| card.id).find(|lab| *lab == id)
        });
        items.iter().flat_map(|item| item.kind.labs).copied().chain(of_challenges).collect()
    }

    /// Parses a query such as `kinds=elections:2,ring:1:10&challenges=raft/same-term&seed=7&title=Week%203`.
    ///
    /// # Errors
    /// Fails if a setting is unknown or invalid, or if there are no tasks.
    pub fn parse(query: &str) -> Result<Self, HomeworkError> {
        let homework = Homework::of_settings(&Query::parse(query, SETTINGS)?)?;
        if homework.task_count() == 0 { Err(HomeworkError::Empty) } else { Ok(homework) }
    }

    fn of_settings(settings: &Query) -> Result<Self, HomeworkError> {
        let has_items = entries(settings, "kinds").next().is_some();
        let variants = settings.get("variants").map(|text| plan::parse_number("variants", text, 1..=1));
        let mut homework = Homework {
            title: printable(settings.get("title").unwrap_or_default().trim(), TITLE_MAX),
            items: if has_items { settings.items()?.unwrap_or_default() } else { Vec::new() },
            challenges: Vec::new(),
            seed: settings.seed()?.unwrap_or(DEFAULT_SEED),
            is_worksheet: variants.transpose()?.is_some(),
        };
        for entry in entries(settings, "challenges") {
            homework.add_challenge(ChallengeItem::parse(entry)?)?;
        }
        Ok(homework)
    }

    /// Appends a challenge.
    ///
    /// # Errors
    /// Fails if the homework already has this challenge, or has too many.
    pub fn add_challenge(&mut self, item: ChallengeItem) -> Result<(), HomeworkError> {
        if self.challenges.iter().any(|other| other.id() == item.id()) {
            return Err(HomeworkError::Repeated(item.id()));
        }
        if self.challenges.len() == CHALLENGES_MAX {
            return Err(HomeworkError::Challenges);
        }
        self.challenges.push(item);
        Ok(())
    }

    /// Returns the homework's query, given a link to a homework, to its marking page or to a worksheet.
    ///
    /// # Errors
    /// Fails if the link leads to any other page.
    pub fn query_in(link: &str) -> Result<String, HomeworkError> {
        // A link that was copied from a mail can be wrapped, quoted and in angle brackets.
        let link: String = link.lines().map(|line| line.trim_matches([' ', '\t', '<', '>'])).collect();
        let route = link.trim().split_once("#/").and_then(|(_, route)| route.split_once('?'));
        match route {
            Some(("homework" | "mark", query)) if !query.is_empty() => Ok(query.to_owned()),
            Some(("practice", query)) => match Address::parse(&format!("?{query}"))? {
                Address::Worksheet { items, seed, .. } => Ok(Homework::of_worksheet(items, seed).query(None)),
                _ => Err(HomeworkError::Link),
            },
            _ => Err(HomeworkError::Link),
        }
    }

    /// Returns the query, with a setting that says how to open the homework.
    fn query(&self, extra: Option<(&str, String)>) -> String {
        let settings = [
            ("kinds", joined(&self.items)),
            ("challenges", joined(&self.challenges)),
            ("variants", if self.is_worksheet { "1" } else { "" }.to_owned()),
            ("title", utf8_percent_encode(&self.title, NON_ALPHANUMERIC).to_string()),
            extra.unwrap_or_default(),
        ];
        check::query(&settings, self.seed)
    }

    /// Returns the URL for the class.
    pub fn address(&self) -> String {
        format!("#/homework?{}", self.query(None))
    }

    /// Returns the URL at which the teacher changes this homework.
    pub fn edit_address(&self) -> String {
        self.address_with("edit", "on".to_owned())
    }

    pub(super) fn address_with(&self, name: &str, value: String) -> String {
        format!("#/homework?{}", self.query(Some((name, value))))
    }

    pub fn mark_address(&self) -> String {
        format!("#/mark?{}", self.query(None))
    }

    /// Returns the URL of an exam with the same exercises. The class knows the homework's seed, so the exam
    /// gets a new one.
    pub fn exam_address(&self) -> String {
        if self.items.is_empty() {
            "#/exam".to_owned()
        } else {
            format!("#/exam?kinds={}", joined(&self.items))
        }
    }

    /// Returns the URL that a student hands in. It opens the homework with the student's answers.
    pub fn hand_in_address(&self, hand_in: &HandIn) -> String {
        self.address_with("hand-in", hand_in.code())
    }
}

/// Returns the entries of a comma-separated setting.
fn entries<'a>(settings: &'a Query, name: &str) -> impl Iterator<Item = &'a str> + use<'a> {
    settings.get(name).unwrap_or_default().split(',').map(str::trim).filter(|entry| !entry.is_empty())
}
