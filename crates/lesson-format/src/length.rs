//! Estimates the length of a lesson, in words and in minutes.

use crate::{Action, Answers, Block, Inline, Lesson, Move, Step, plain};
use netsplit_text::{is_wide, word_count};

/// A learner spends twice as long on each word as in ordinary reading.
const WORD_MS: usize = 500;
const ANSWER_MS: usize = 15_000;
const TASK_MS: usize = 25_000;
/// A wait lasts a second or two on screen, regardless of its simulated duration.
const WAIT_MS: usize = 2_000;
const STEP_MS: usize = 3_000;

impl Lesson {
    /// Estimates how many minutes a first-time learner needs for the lesson, rounded up.
    pub fn minutes(&self) -> u32 {
        let moves = self.steps.iter().flat_map(|step| &step.moves);
        let total_ms = moves.map(time).sum::<usize>() + self.steps.len() * STEP_MS;
        total_ms.div_ceil(60_000) as u32
    }
}

/// Estimates the time that a learner spends on one move, in ms.
fn time(item: &Move) -> usize {
    match &item.what {
        Action::Ask(question) => {
            let answers = match &question.answers {
                Answers::Choose(choices) => choices.iter().map(|choice| words(&choice.text)).sum(),
                Answers::Node { .. } => 0,
            };
            ANSWER_MS + (words(&question.text) + answers) * WORD_MS
        }
        Action::Task(task) => TASK_MS + words(&task.text) * WORD_MS,
        Action::Wait(_) | Action::WaitFor { .. } => WAIT_MS,
        _ => item.words() * WORD_MS,
    }
}

impl Step {
    /// Whether all that the step says fits into a few lines above the stage, at a projector.
    pub fn is_brief(&self) -> bool {
        /// The letters in a line, and what a choice's button costs beyond its text.
        const LINE: usize = 85;
        const BUTTON: usize = 10;
        const LINES_MAX: usize = 3;
        let letters =
            |line: &[Inline]| -> usize { plain(line).chars().map(|it| 1 + usize::from(is_wide(it))).sum() };
        let lines = |item: &Move| match &item.what {
            Action::Say(Block::Paragraph(line)) => letters(line).div_ceil(LINE),
            Action::Ask(question) => {
                let answers: usize = match &question.answers {
                    Answers::Choose(all) => {
                        all.iter().map(|it| BUTTON + letters(&it.text) + letters(&it.feedback)).sum()
                    }
                    Answers::Node { yes, no, .. } => letters(yes) + letters(no),
                };
                letters(&question.text).div_ceil(LINE) + answers.div_ceil(LINE)
            }
            Action::Say(_) | Action::Task(_) => LINES_MAX + 1,
            _ => 0,
        };
        usize::from(self.heading.is_some()) + self.moves.iter().map(lines).sum::<usize>() <= LINES_MAX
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
        Inline::Text(words)
        | Inline::Emphasis(words)
        | Inline::Strong(words)
        | Inline::Link { text: words, .. } => {
            let signs = words.split_whitespace().filter(|word| !word.contains(char::is_alphanumeric));
            word_count(words).saturating_sub(signs.map(word_count).sum())
        }
        Inline::Code(_) | Inline::Role(_) => 1,
    };
    line.iter().map(count).sum()
}
