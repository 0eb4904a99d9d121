//! An exercise: a situation, and questions about it.

use super::figure::Figure;
use super::form::{Answer, Form};
use std::rc::Rc;

/// A situation and the questions about it, in the reader's language. All exercises of a kind and level have the same parts, with
/// the same points, so that the variants of an exam are equally hard.
#[derive(Clone)]
pub struct Exercise {
    /// The situation, a paragraph each. It states every assumption that the answers depend on.
    pub setting: Vec<String>,
    /// What the questions are about.
    pub figures: Vec<Figure>,
    /// The questions. On paper all are visible together, so none gives away the answer to another.
    pub parts: Vec<Part>,
}

/// Marks an answer that [fits](Form::fits) its form, by playing or checking a run. It doesn't use the answer key.
pub type Judge = Rc<dyn Fn(&Answer) -> Verdict>;

/// One question.
#[derive(Clone)]
pub struct Part {
    /// The question, worded so that it works on paper as well as on a screen.
    pub question: String,
    /// How it is answered.
    pub form: Form,
    /// The names of the things in the figures that it asks about. The page highlights them.
    pub focus: Vec<String>,
    /// What it is worth in an exam.
    pub points: u32,
    /// The answer key: every right answer, with the model answer first.
    pub accepted: Vec<Answer>,
    /// The steps that lead to the model answer, a sentence each. A teacher uses them as marking points.
    pub reasoning: Vec<String>,
    /// Marks an answer.
    pub judge: Judge,
}

/// What a judge says about an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// Whether it's right.
    pub is_right: bool,
    /// Why this particular answer is right or wrong.
    pub explanation: String,
    /// The address of the moment that shows it.
    pub link: String,
}

impl Exercise {
    /// Whether a reader would see no difference between the two.
    pub fn asks_the_same_as(&self, other: &Exercise) -> bool {
        let is_same = |(a, b): (&Part, &Part)| a.question == b.question && a.form == b.form;
        self.figures == other.figures
            && self.setting == other.setting
            && self.parts.iter().zip(&other.parts).all(is_same)
    }
}

impl Part {
    /// The answer that solution sheets show.
    pub fn model_answer(&self) -> &Answer {
        &self.accepted[0]
    }

    /// Marks an answer. `None` if it doesn't fit the form.
    pub fn mark(&self, answer: &Answer) -> Option<Verdict> {
        self.form.fits(answer).then(|| (self.judge)(answer))
    }
}
