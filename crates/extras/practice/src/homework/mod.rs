//! Homework that marks itself (docs/homework.md).
//!
//! A [`Homework`] and a [`StudentId`] determine a [`Variant`]. A [`HandIn`] holds the student's ID and
//! answers, but neither questions nor points: [`Marking`] generates the variant again from the teacher's own
//! homework, so nothing in a hand-in has to be trusted.

mod address;
mod archive;
mod challenge;
pub mod csv;
mod fingerprint;
mod gradebook;
mod hand_in;
mod inbox;
mod journal;
mod mail;
mod marking;
mod marks;
mod mistakes;
mod older;
pub mod scorm;
mod student;
mod variant;

pub use address::{HomeworkAddress, HomeworkError};
pub use archive::{ARCHIVE_MAX, is_system_file};
pub use challenge::{CHALLENGES_MAX, ChallengeItem};
pub use gradebook::Status;
pub use hand_in::{HandIn, Refusal};
pub use marking::{Marked, Marking, Refused};
pub use marks::{Marks, Mistake, Outcome, PartMark};
pub use mistakes::CommonMistake;
pub use student::{IdError, StudentId};
pub use variant::Variant;

use crate::Points;
use crate::plan::{Item, Plan};
use crate::words::is_invisible;
use netsplit_text::{t, tr};

/// What a teacher sets for a class: exercises, followed by challenges. Both are called tasks.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Homework {
    /// The title, or empty for the default.
    pub title: String,
    /// The exercises, in order.
    pub items: Vec<Item>,
    /// The challenges, in order.
    pub challenges: Vec<ChallengeItem>,
    /// The seed that, together with a student's ID, determines the exercises.
    pub seed: u64,
    /// Whether all students get the same exercises, namely those of the worksheet with this seed.
    pub is_worksheet: bool,
}

impl Homework {
    /// Returns the homework that has the same exercises as a worksheet.
    pub fn of_worksheet(items: Vec<Item>, seed: u64) -> Self {
        Homework { items, seed, is_worksheet: true, ..Homework::default() }
    }

    /// Returns the title to show.
    pub fn heading(&self) -> &str {
        match self.title.as_str() {
            "" if self.is_worksheet => t!("Worksheet"),
            "" => t!("Homework"),
            title => title,
        }
    }

    /// Returns the number of exercises and challenges.
    pub fn task_count(&self) -> usize {
        self.items.len() + self.challenges.len()
    }

    /// Returns the translated title of each task.
    pub fn task_titles(&self) -> Vec<String> {
        let exercises = self.items.iter().map(|item| item.kind.name());
        exercises.chain(self.challenges.iter().map(|item| tr(item.challenge.title).to_owned())).collect()
    }

    /// Returns the points for the whole homework.
    pub fn worth(&self) -> Points {
        let points =
            self.items.iter().map(Item::worth).chain(self.challenges.iter().map(ChallengeItem::worth));
        Points { halves: 2 * points.sum::<u32>() }
    }

    /// Returns a plan for one variant of the exercises.
    pub fn plan(&self) -> Plan {
        Plan { items: self.items.clone(), variants: 1, seed: self.seed, ..Plan::default() }
    }

    /// Returns a hash of the seed and the tasks. The title and the points are left out, so that a teacher can
    /// still change them after the class has started.
    pub fn identity(&self) -> u32 {
        let exercises = self.items.iter().map(|item| format!("{}:{}", item.kind.id, item.level.number()));
        let tasks: Vec<String> = exercises.chain(self.challenges.iter().map(ChallengeItem::id)).collect();
        hash(&format!("{} {}", self.seed, tasks.join(",")))
    }

    /// Returns a name for a file that belongs to this homework, such as `week-3-marks.csv`.
    pub fn file_name(&self, contents: &str, extension: &str) -> String {
        let name = format!("{} {contents}", self.heading()).to_lowercase();
        let words: Vec<&str> =
            name.split(|c: char| !c.is_alphanumeric()).filter(|it| !it.is_empty()).collect();
        format!("{}.{extension}", words.join("-"))
    }
}

fn hash(text: &str) -> u32 {
    twox_hash::XxHash64::oneshot(0, text.as_bytes()) as u32
}

/// Makes text from outside safe to print on one line, and cuts it off after `limit` characters.
fn printable(text: &str, limit: usize) -> String {
    text.chars().take(limit).map(|c| if c.is_control() || is_invisible(c) { ' ' } else { c }).collect()
}
