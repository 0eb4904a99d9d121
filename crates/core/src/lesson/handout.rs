//! A lesson given to a reader who only presses the one button, step by step: what a hand-out shows of it.

use super::guide::{Guide, State};
use super::said::{Said, Speech};
use crate::player::Player;
use netsplit_lesson_format::{Answers, Lesson, Question};
use std::rc::Rc;

/// A step of a lesson on paper.
pub struct Sheet<F> {
    /// The heading over it, if it has one of its own.
    pub heading: Option<String>,
    /// What it says: before its question, or all if it asks nothing.
    pub said: Vec<Said>,
    /// The stage as the step leaves it; where it asks, as whoever is asked sees it.
    pub figure: F,
    /// Its question.
    pub asked: Option<Asked<F>>,
}

/// A question on paper.
pub struct Asked<F> {
    /// What is asked.
    pub text: Vec<Speech>,
    /// The answers to choose from; none where a node is asked for.
    pub choices: Vec<Vec<Speech>>,
    /// What gives the answer away.
    pub answer: Answer<F>,
}

/// The answer to a question: to be printed elsewhere.
pub struct Answer<F> {
    /// The right choice, from 0.
    pub right: Option<usize>,
    /// What is said to it.
    pub told: Vec<Speech>,
    /// What the step says then.
    pub said: Vec<Said>,
    /// The stage as the step leaves it.
    pub figure: F,
}

/// The steps of a lesson, each with the figures that `draw` makes. A lesson that gets stuck ends there.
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

/// A step that has come to its end: with the stage when it asked, if it did, and why it got stuck, if it did.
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
