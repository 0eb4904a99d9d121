//! Estimates the length of a lesson, in words and in minutes.

use crate::{Action, Answers, Inline, Lesson, Move};

/// The time that a learner spends on each word, in ms. This is twice as long as in ordinary reading.
const WORD: usize = 500;
/// The time that it takes to answer a question, in ms.
const ANSWER: usize = 15_000;
/// The time that it takes to carry out a task, in ms.
const TASK: usize = 25_000;
/// The time that it takes to watch a `wait` directive, in ms. A wait lasts a second or two on screen,
/// regardless of its simulated duration.
const WAIT: usize = 2_000;
/// The time that it takes to move on to the next step, in ms.
const STEP: usize = 3_000;

impl Lesson {
    /// Estimates how many minutes a first-time learner needs for the lesson, rounded up.
    pub fn minutes(&self) -> u32 {
        let moves = self.steps.iter().flat_map(|step| &step.moves);
        let all = moves.map(time).sum::<usize>() + self.steps.len() * STEP;
        all.div_ceil(60_000) as u32
    }
}

/// Estimates the time that a learner spends on one move, in ms.
fn time(one: &Move) -> usize {
    match &one.what {
        Action::Ask(question) => {
            let answers = match &question.answers {
                Answers::Choose(choices) => choices.iter().map(|choice| words(&choice.text)).sum(),
                Answers::Node { .. } => 0,
            };
            ANSWER + (words(&question.text) + answers) * WORD
        }
        Action::Task(task) => TASK + words(&task.text) * WORD,
        Action::Wait(_) | Action::WaitFor { .. } => WAIT,
        _ => one.words() * WORD,
    }
}

impl Move {
    /// Counts the words in a `Say` move. Returns 0 for other moves.
    pub fn words(&self) -> usize {
        match &self.what {
            Action::Say(block) => block.lines().iter().map(|line| words(line)).sum(),
            _ => 0,
        }
    }
}

pub fn words(line: &[Inline]) -> usize {
    let count = |piece: &Inline| match piece {
        Inline::Text(words) | Inline::Emphasis(words) | Inline::Strong(words) | Inline::Link(_, words) => {
            words.split_whitespace().filter(|word| word.chars().any(char::is_alphanumeric)).count()
        }
        Inline::Code(_) | Inline::Role(_) => 1,
    };
    line.iter().map(count).sum()
}
