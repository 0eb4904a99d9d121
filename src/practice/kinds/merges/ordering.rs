//! Questions that ask for an order of steps.

use super::history::Step;
use crate::practice::kinds::selection::selected;
use crate::practice::{Answer, Form, Part, Verdict};
use std::rc::Rc;

/// At most one order in so many may be right, so that trying a few at random doesn't pay.
const ODDS_MIN: u64 = 15;

/// `None` if no order is right, if too many are, or if the steps are already in one.
pub fn part(
    question: String,
    steps: Vec<Step>,
    is_right: impl Fn(&[Step]) -> bool,
    reasoning: impl Fn(&[Step]) -> Vec<String>,
    judge: impl Fn(&[Step]) -> Verdict + 'static,
) -> Option<Part> {
    if is_right(&steps) {
        return None;
    }
    let form = Form::Order(steps.iter().map(|step| format!("{}: {}", step.who(), step.what())).collect());
    let ordered = move |answer: &Answer| selected(&steps, answer);
    let accepted: Vec<Answer> = form.answers().filter(|answer| is_right(&ordered(answer))).collect();
    let reasoning = reasoning(&ordered(accepted.first()?));
    let judge = Rc::new(move |answer: &Answer| judge(&ordered(answer)));
    let is_hard = accepted.len() as u64 * ODDS_MIN <= form.answer_count();
    is_hard.then_some(Part { question, form, focus: Vec::new(), points: 3, accepted, reasoning, judge })
}
