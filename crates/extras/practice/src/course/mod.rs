//! Courses: weeks of lessons, chapters, challenges, worksheets and homework. `docs/courses.md` describes the
//! file format.

mod address;
mod contents;
mod file;
mod line;
mod shipped;

pub use address::{CourseAddress, Source};
pub use contents::Contents;
pub use file::{CourseError, FILE_BYTES_MAX};
pub use shipped::{SHIPPED, Shipped};

use crate::homework::CHALLENGES_MAX;
use crate::{DEFAULT_LEVEL, Level, check};
use netsplit_catalogue::route::chapter_address;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

pub const WEEKS_MAX: usize = 52;
/// The maximum number of entries in a week.
pub const ENTRIES_MAX: usize = 40;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Course {
    pub title: String,
    /// A paragraph that introduces the course.
    pub about: String,
    /// The first day of week 1, written `2027-01-11`. Without it, the weeks have no dates.
    pub starts: Option<String>,
    /// Determines the numbers in the worksheets and the homework.
    pub seed: u64,
    pub weeks: Vec<Week>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Week {
    pub title: String,
    /// A paragraph for the students, such as the papers to read.
    pub note: String,
    pub entries: Vec<Entry>,
}

/// One thing on a week's list.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    pub activity: Activity,
    /// A lesson's id, a chapter's lab, a challenge (`raft/two-leaders`) or an exercise (`elections:2`).
    pub id: String,
}

/// What students do with an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Activity {
    Lesson,
    Chapter,
    Challenge,
    /// An exercise on the week's worksheet, which is the same for every student and is marked immediately.
    Worksheet,
    /// An exercise or a challenge in the week's homework, which students hand in.
    Homework,
}

/// One link that students follow. All of a week's worksheet entries make one assignment, and so do its
/// homework entries.
#[derive(Clone, Debug, PartialEq)]
pub struct Assignment {
    pub activity: Activity,
    /// The ids of its entries. There is at least one.
    pub ids: Vec<String>,
    /// Its address, relative to Netsplit's page.
    pub address: String,
}

impl Assignment {
    /// Returns whether `address` sets the same tasks with the same seed, with or without a check and a title.
    pub fn is_at(&self, address: &str) -> bool {
        let is_essential = |part: &&str| !part.starts_with("check=") && !part.starts_with("title=");
        let own = self.address.split(['?', '&']).filter(is_essential);
        own.eq(address.split(['?', '&']).filter(is_essential))
    }
}

impl Activity {
    pub const ALL: [Activity; 5] =
        [Activity::Lesson, Activity::Chapter, Activity::Challenge, Activity::Worksheet, Activity::Homework];

    /// Returns the word that starts the activity's lines in a course file.
    pub fn keyword(self) -> &'static str {
        match self {
            Activity::Lesson => "lesson",
            Activity::Chapter => "chapter",
            Activity::Challenge => "challenge",
            Activity::Worksheet => "worksheet",
            Activity::Homework => "homework",
        }
    }

    /// Returns whether a week's entries of this activity make a single assignment.
    pub fn is_bundled(self) -> bool {
        matches!(self, Activity::Worksheet | Activity::Homework)
    }
}

impl Entry {
    pub fn new(activity: Activity, id: impl Into<String>) -> Self {
        Entry { activity, id: id.into() }
    }

    /// Returns the address at which the entry can be seen on its own. An exercise gets new numbers there.
    pub fn preview_address(&self) -> String {
        let Entry { activity, id } = self;
        match activity {
            Activity::Lesson => format!("#/lesson/{id}"),
            Activity::Chapter => chapter_address(id),
            _ if is_challenge(id) => challenge_address(id),
            _ => {
                let mut fields = id.split(':');
                let kind = fields.next().unwrap_or_default();
                let level = fields.next().and_then(Level::parse).unwrap_or(DEFAULT_LEVEL);
                format!("#/practice/{kind}?level={}", level.number())
            }
        }
    }
}

/// Returns whether an entry's id names a challenge.
pub fn is_challenge(id: &str) -> bool {
    id.contains('/')
}

/// Returns the address of a challenge, given its name, such as `raft/two-leaders`.
pub fn challenge_address(name: &str) -> String {
    format!("#/{}", name.replace('/', "?challenge="))
}

impl Week {
    /// Adds the entries that the week doesn't have yet, as far as there is room.
    pub fn add(&mut self, entries: impl IntoIterator<Item = Entry>) {
        for entry in entries {
            let is_set_challenge =
                |entry: &Entry| entry.activity == Activity::Homework && is_challenge(&entry.id);
            let challenges =
                self.entries.iter().chain([&entry]).filter(|entry| is_set_challenge(entry)).count();
            let has_room = self.entries.len() < ENTRIES_MAX && challenges <= CHALLENGES_MAX;
            if has_room && !self.entries.contains(&entry) {
                self.entries.push(entry);
            }
        }
    }

    fn ids(&self, activity: Activity) -> Vec<String> {
        self.entries.iter().filter(|entry| entry.activity == activity).map(|entry| entry.id.clone()).collect()
    }
}

impl Course {
    /// Returns a week's assignments in the teacher's order, but with the worksheet and the homework last.
    pub fn assignments(&self, week: &Week) -> Vec<Assignment> {
        let single = week.entries.iter().filter(|entry| !entry.activity.is_bundled());
        let single = single.map(|entry| (entry.activity, vec![entry.id.clone()]));
        let bundled =
            [Activity::Worksheet, Activity::Homework].map(|activity| (activity, week.ids(activity)));
        single.chain(bundled).filter_map(|(activity, ids)| self.assignment(week, activity, ids)).collect()
    }

    fn assignment(&self, week: &Week, activity: Activity, ids: Vec<String>) -> Option<Assignment> {
        let first = ids.first()?;
        let address = match activity {
            Activity::Lesson | Activity::Chapter | Activity::Challenge => {
                Entry::new(activity, first).preview_address()
            }
            Activity::Worksheet => {
                format!("#/practice?{}", check::query(&[("kinds", ids.join(","))], self.seed))
            }
            Activity::Homework => format!("#/homework?{}", self.homework_query(week)?),
        };
        Some(Assignment { activity, ids, address })
    }

    /// Returns the addresses at which a week's homework is done and marked, if the week has any.
    pub fn homework_addresses(&self, week: &Week) -> Option<[String; 2]> {
        let query = self.homework_query(week)?;
        Some(["homework", "mark"].map(|page| format!("#/{page}?{query}")))
    }

    fn homework_query(&self, week: &Week) -> Option<String> {
        let mut ids = week.ids(Activity::Homework);
        if ids.is_empty() {
            return None;
        }
        // Hand-ins depend on the order of the tasks, so moving an entry must not change that order.
        ids.sort();
        let (challenges, exercises): (Vec<String>, Vec<String>) =
            ids.into_iter().partition(|id| is_challenge(id));
        let settings = [
            ("kinds", exercises.join(",")),
            ("challenges", challenges.join(",")),
            ("title", utf8_percent_encode(&week.title, NON_ALPHANUMERIC).to_string()),
        ];
        Some(check::query(&settings, self.seed))
    }

    /// Returns the index of the week that contains a day, counted from the start of the course.
    pub fn week_on_day(&self, day: i64) -> Option<usize> {
        usize::try_from(day.div_euclid(7)).ok().filter(|index| *index < self.weeks.len())
    }
}
