//! How long a lesson is: in words, and in minutes.

use crate::{Action, Answers, Inline, Lesson, Move};

/// What a learner needs for a word, ms: twice as long as one who only reads.
const WORD: usize = 500;
/// For an answer.
const ANSWER: usize = 15_000;
/// For watching what a lesson waits for: on the screen that passes in a second or two, whatever its simulated time.
const WAIT: usize = 2_000;
/// For going on to the next step.
const STEP: usize = 3_000;

impl Lesson {
    /// How long somebody takes who meets all of it for the first time, in whole minutes.
    pub fn minutes(&self) -> u32 {
        let moves = self.steps.iter().flat_map(|step| &step.moves);
        let all = moves.map(time).sum::<usize>() + self.steps.len() * STEP;
        all.div_ceil(60_000) as u32
    }
}

/// How long one move takes its reader, ms.
fn time(one: &Move) -> usize {
    match &one.what {
        Action::Ask(question) => {
            let answers = match &question.answers {
                Answers::Choose(choices) => choices.iter().map(|choice| words(&choice.text)).sum(),
                Answers::Node { .. } => 0,
            };
            ANSWER + (words(&question.text) + answers) * WORD
        }
        Action::Wait(_) | Action::WaitFor { .. } => WAIT,
        _ => one.words() * WORD,
    }
}

impl Move {
    /// How many words it says.
    pub fn words(&self) -> usize {
        match &self.what {
            Action::Say(block) => block.lines().iter().map(|line| words(line)).sum(),
            _ => 0,
        }
    }
}

fn words(line: &[Inline]) -> usize {
    let count = |piece: &Inline| match piece {
        Inline::Text(words) | Inline::Emphasis(words) | Inline::Strong(words) | Inline::Link(_, words) => {
            words.split_whitespace().filter(|word| word.chars().any(char::is_alphanumeric)).count()
        }
        Inline::Code(_) | Inline::Role(_) => 1,
    };
    line.iter().map(count).sum()
}
