//! Builds a lesson's handout by playing through it as if the reader only pressed the main button.

use super::guide::{Guide, State};
use super::said::{Said, Speech};
use netsplit_engine::player::{Player, is_slice_over};
use netsplit_lesson_format::{Answers, Lesson, Question};
use std::rc::Rc;

/// One step of a lesson in a handout.
pub struct Sheet<F> {
    pub heading: Option<String>,
    /// The text before the step's question, or all of its text if there is no question.
    pub said: Vec<Said>,
    /// The stage at the moment the question is asked, or at the end of the step if there is no question.
    pub figure: F,
    pub asked: Option<Asked<F>>,
}

/// A question in a handout.
pub struct Asked<F> {
    pub text: Vec<Speech>,
    /// The answers to choose from. Empty if the answer is a node.
    pub choices: Vec<Vec<Speech>>,
    /// Everything that would give the answer away.
    pub answer: Answer<F>,
}

/// The answer to a question. It is printed separately from the question.
pub struct Answer<F> {
    /// The zero-based indices of the correct choices.
    pub right: Vec<usize>,
    /// The feedback for the correct answer.
    pub told: Vec<Speech>,
    /// The step's text after the question.
    pub said: Vec<Said>,
    /// The stage at the end of the step.
    pub figure: F,
}

/// Returns one sheet per step, with figures rendered by `draw`. Stops early if the lesson gets stuck.
pub fn sheets<F>(lesson: Lesson, player: &mut Player, draw: impl Fn(&Guide, &Player) -> F) -> Vec<Sheet<F>> {
    let mut maker = SheetMaker::new(Rc::new(lesson), player);
    let mut sheets = Vec::new();
    while !maker.is_finished() {
        sheets.extend(maker.next(player, &draw));
    }
    sheets
}

/// Makes a handout's sheets one at a time, and keeps to the [time slice](netsplit_engine::player::start_slice).
pub struct SheetMaker<F> {
    guide: Guide,
    /// The figure for the current step's question, once that has been asked.
    asking: Option<F>,
    is_step_done: bool,
    /// Whether the sides of a partition have their notes, as on the page. In a handout, those would give answers away.
    pub shows_status: bool,
}

impl<F> SheetMaker<F> {
    /// `player` must be at the start of the lesson's run.
    pub fn new(lesson: Rc<Lesson>, player: &mut Player) -> Self {
        SheetMaker {
            guide: Guide::begin_unattended(lesson, player),
            asking: None,
            is_step_done: false,
            shows_status: false,
        }
    }

    pub fn is_finished(&self) -> bool {
        self.is_step_done && *self.guide.state() != State::Resting
    }

    /// Works on the next sheet. Returns `None` if the time slice ends first, or if there are no more sheets.
    pub fn next(&mut self, player: &mut Player, draw: impl Fn(&Guide, &Player) -> F) -> Option<Sheet<F>> {
        while !self.is_finished() {
            let guide = &mut self.guide;
            let hides_status = !self.shows_status || guide.hides_status(player);
            player.narrator.set_status_hidden(hides_status);
            match guide.state() {
                _ if self.is_step_done => self.is_step_done = false,
                State::Moving(_) | State::Tasked => {}
                State::Asking => self.asking = Some(draw(guide, player)),
                state => {
                    let stuck =
                        if let State::Stuck(why) = state { Some(Said::Paragraph(why.clone())) } else { None };
                    self.is_step_done = true;
                    return Some(sheet(guide, player, self.asking.take(), draw(guide, player), stuck));
                }
            }
            guide.press(player);
            if is_slice_over() {
                break;
            }
        }
        None
    }
}

/// Builds the sheet for a finished step. `asking` is the figure for the step's question, if any. If the step
/// got stuck, `stuck` gives the reason.
fn sheet<F>(guide: &Guide, player: &Player, asking: Option<F>, end: F, stuck: Option<Said>) -> Sheet<F> {
    let heading = guide.lesson().steps[guide.step()].heading.clone();
    let (before, after) = guide.around_question();
    let mut said = before.to_vec();
    let after = after.iter().cloned().chain(stuck);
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
    let right = (0..choices.len()).filter(|place| choices[*place].right).collect();
    let told = guide.feedback(player).map_or_default(|(_, words)| words);
    Asked {
        text: guide.asked(&question.text, player),
        choices: choices.iter().map(|choice| guide.asked(&choice.text, player)).collect(),
        answer: Answer { right, told, said, figure },
    }
}
