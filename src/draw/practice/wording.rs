//! What all the formats of an exam say alike.

use crate::practice::{Drag, Form, Handle, Level, Part, Points, Problem};
use netsplit_text::{t, tn, tr};

/// The most alternatives to a model answer that a solution lists.
const ALTERNATIVES_MAX: usize = 11;

/// The label of a part: `(a)`.
pub fn part_letter(index: usize) -> String {
    format!("({})", char::from(b'a' + index as u8))
}

/// What the number is that dragging changes.
pub fn drag_label(Drag { name, handle, .. }: &Drag) -> String {
    match handle {
        Handle::Whole => t!("New start of {name}", name),
        Handle::End => t!("New end of {name}", name),
    }
}

pub fn variant_name(index: usize) -> String {
    t!("Variant {number}", number = index + 1)
}

pub fn problem_name(index: usize, problem: &Problem) -> String {
    format!("{}. {}", index + 1, tr(problem.task.kind.title))
}

pub fn total(problems: &[Problem]) -> Points {
    Points::total(problems.iter().flat_map(|problem| &problem.points))
}

/// How to answer on paper.
pub fn instruction(form: &Form, level: Level) -> Option<&'static str> {
    match form {
        Form::One(_) => Some(t!("Tick one.")),
        Form::Many(_) if level.allows_none() => Some(t!("Tick all that apply.")),
        Form::Many(_) => Some(t!("Tick the ones you choose.")),
        Form::Order(_) => Some(t!("Number the boxes, starting with 1.")),
        Form::Arrows(_) => Some(t!("Draw the arrows in the figure.")),
        Form::Numbers { .. } | Form::Drag(_) => None,
    }
}

/// The boxes to tick or number. Choosing nothing has a box too, so that it can be told from a missing answer.
pub fn boxes(form: &Form, level: Level) -> Vec<String> {
    match form {
        Form::Many(options) if level.allows_none() => {
            options.iter().cloned().chain([form.describe(&Vec::new())]).collect()
        }
        Form::Arrows(_) => Vec::new(),
        _ => form.options(),
    }
}

/// The labels of the numbers that are to be written.
pub fn blanks(form: &Form) -> Vec<String> {
    match form {
        Form::Numbers { labels, .. } => labels.clone(),
        Form::Drag(drag) => vec![drag_label(drag)],
        _ => Vec::new(),
    }
}

/// Which answers are right besides the model answer, if any are.
pub fn alternatives(part: &Part) -> Option<String> {
    let others = &part.accepted[1..];
    if others.len() > ALTERNATIVES_MAX {
        return Some(tn!(
            others.len() as u64,
            "{n} other answer is also right. To check one, enter it in the online exercise.",
            "{n} other answers are also right. To check one, enter it in the online exercise."
        ));
    }
    let answers: Vec<String> = others.iter().map(|answer| part.form.describe(answer)).collect();
    (!answers.is_empty()).then(|| t!("Also right: {answers}", answers = answers.join("; ")))
}
