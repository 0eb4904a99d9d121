//! Kinds of exercise, and their levels.

use super::dice::Dice;
use super::exercise::Exercise;
use netsplit_core::labs::{self, Lab};
use netsplit_core::scenario::Evidence;
use netsplit_text::t;

/// How many runs a generator may discard before it has a good one. It usually needs a handful.
const ATTEMPTS_MAX: u32 = 5_000;

/// How much an exercise asks of its reader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// Use the rule once, on a small case.
    Recognise = 1,
    /// Work through a whole case, as in an exam.
    Apply,
    /// Build or repair a case so that it has a given outcome.
    Construct,
}

impl Level {
    /// From easiest to hardest.
    pub const ALL: [Level; 3] = [Level::Recognise, Level::Apply, Level::Construct];

    /// Its number in links and on the command line: 1, 2 or 3.
    pub fn number(self) -> u32 {
        self as u32
    }

    /// What the parts of an exercise at this level add up to.
    pub fn points(self) -> u32 {
        2 + 2 * self.number()
    }

    /// Whether choosing none of the options can be right. A construction always chooses something.
    pub fn allows_none(self) -> bool {
        self != Level::Construct
    }

    /// The level with this number.
    pub fn parse(number: &str) -> Option<Level> {
        Level::ALL.into_iter().find(|level| number.parse() == Ok(level.number()))
    }

    /// What people call it.
    pub fn name(self) -> &'static str {
        match self {
            Level::Recognise => t!(level: "Recognise"),
            Level::Apply => t!(level: "Apply"),
            Level::Construct => t!(level: "Construct"),
        }
    }
}

/// A kind of exercise. Its texts are marked for translation.
#[derive(Debug)]
pub struct Kind {
    /// Its name in links and on the command line.
    pub id: &'static str,
    /// Its heading.
    pub title: &'static str,
    /// What the reader does at each level, in a sentence.
    pub levels: [&'static str; 3],
    /// The rules that solve it, for a reader who needs a reminder.
    pub rules: &'static [&'static str],
    /// The labs whose runs it uses.
    pub labs: &'static [&'static str],
    /// Where in a lab the reader can see why an answer is right or wrong.
    pub evidence: Evidence,
    /// The lessons that prepare for it, the most useful first.
    pub lessons: &'static [&'static str],
    /// Plays one random run of the [`labs`](Kind::labs), which it is given in that order. Returns `None` if the run would make a
    /// trivial or ambiguous exercise.
    pub(super) generate: fn(&[&'static Lab], Level, &mut Dice) -> Option<Exercise>,
}

impl PartialEq for Kind {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl Kind {
    /// The exercise with this seed, which is the same on every machine and in every language. `None` if its labs aren't loaded.
    pub fn exercise(&self, level: Level, seed: u64) -> Option<Exercise> {
        let labs: Vec<_> = self.labs.iter().map(|id| labs::find(id)).collect::<Option<_>>()?;
        let mut dice = Dice::new(seed, &format!("{} {}", self.id, level.number()));
        (0..ATTEMPTS_MAX).find_map(|_| (self.generate)(&labs, level, &mut dice))
    }
}

/// Everything that determines an exercise.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Task {
    /// Its kind.
    pub kind: &'static Kind,
    /// Its level.
    pub level: Level,
    /// Its seed.
    pub seed: u64,
}

impl Task {
    /// See [`Kind::exercise`].
    pub fn exercise(self) -> Option<Exercise> {
        self.kind.exercise(self.level, self.seed)
    }
}
