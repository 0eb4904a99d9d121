//! Builds a lesson's handout by playing through it as if the reader only pressed the main button.

use super::guide::{Guide, State};
use super::said::{Said, Speech};
use crate::player::Player;
use netsplit_lesson_format::{Answers, Lesson, Question};
use std::rc::Rc;

/// One step of a lesson in a handout.
pub struct Sheet<F> {
    /// The step's own heading, if it has one.
    pub heading: Option<String>,
    /// The text before the step's question, or all of its text if there is no question.
    pub said: Vec<Said>,
    /// The stage at the moment the question is asked, or at the end of the step if there is no question.
    pub figure: F,
    /// The step's question, if any.
    pub asked: Option<Asked<F>>,
}

/// A question in a handout.
pub struct Asked<F> {
    /// The text of the question.
    pub text: Vec<Speech>,
    /// The answers to choose from. Empty if the answer is a node.
    pub choices: Vec<Vec<Speech>>,
    /// Everything that would give the answer away.
    pub answer: Answer<F>,
}

/// The answer to a question. It is printed separately from the question.
pub struct Answer<F> {
    /// The zero-based index of the correct choice.
    pub right: Option<usize>,
    /// The feedback for the correct answer.
    pub told: Vec<Speech>,
    /// The step's text after the question.
    pub said: Vec<Said>,
    /// The stage at the end of the step.
    pub figure: F,
}

/// Returns one sheet per step, with figures rendered by `draw`. Stops early if the lesson gets stuck.
pub fn sheets<F>(lesson: Lesson, player: &mut Player, draw: impl Fn(&Guide, &Player) -> F) -> Vec<Sheet<F>> {
    let mut guide = Guide::begin(Rc::new(lesson), player);
    let mut sheets = Vec::new();
    let mut asking = None;
    loop {
        let stuck = match guide.state() {
            State::Moving(_) => {
                guide.press(player);
                continue;
            }
            State::Asking => {
                asking = Some(draw(&guide, player));
                guide.press(player);
                continue;
            }
            State::Stuck(why) => Some(Said::Paragraph(why.clone())),
            State::Resting | State::Over => None,
        };
        sheets.push(sheet(&guide, player, asking.take(), draw(&guide, player), stuck));
        if *guide.state() != State::Resting {
            return sheets;
        }
        guide.press(player);
    }
}

/// Builds the sheet for a finished step. `asking` is the figure for the step's question, if any. If the step
/// got stuck, `stuck` gives the reason.
fn sheet<F>(guide: &Guide, player: &Player, asking: Option<F>, end: F, stuck: Option<Said>) -> Sheet<F> {
    let heading = guide.lesson().steps[guide.step()].heading.clone();
    let (before, after) = guide.around_question();
    let (mut said, after) = (before.to_vec(), after.iter().cloned().chain(stuck));
    let Some((question, figure)) = guide.question().zip(asking) else {
        said.extend(after);
        return Sheet { heading, said, figure: end, asked: None };
    };
    let asked = Some(asked(question, guide, player, after.collect(), end));
    Sheet { heading, said, figure, asked }
}

fn asked<F>(question: &Question, guide: &Guide, player: &Player, said: Vec<Said>, figure: F) -> Asked<F> {
    let choices = match &question.answers {
        Answers::Choose(choices) => &choices[..],
        Answers::Node { .. } => &[],
    };
    let right = choices.iter().position(|choice| choice.right);
    let told = guide.feedback(player).map(|(_, words)| words).unwrap_or_default();
    Asked {
        text: guide.asked(&question.text, player),
        choices: choices.iter().map(|choice| guide.asked(&choice.text, player)).collect(),
        answer: Answer { right, told, said, figure },
    }
}
