//! What all the formats of an exam say alike.

use netsplit_practice::{Answer, Drag, Form, Handle, Level, Part, Points, Problem};
use netsplit_text::{t, tr};

/// Which sheets of an exam.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sheets {
    /// Those for the students.
    Questions,
    /// The right answers alone, for marking quickly.
    Key,
    /// The right answers with the steps that lead to them.
    Solutions,
}

impl Sheets {
    /// Their heading in an exam with this title.
    pub fn heading(self, title: &str) -> String {
        match self {
            Sheets::Questions => title.to_owned(),
            Sheets::Key => t!("Answer key: {title}", title),
            Sheets::Solutions => t!("Solutions: {title}", title),
        }
    }

    /// The name of their file, without its extension.
    pub fn file_stem(self) -> &'static str {
        match self {
            Sheets::Questions => "questions",
            Sheets::Key => "key",
            Sheets::Solutions => "solutions",
        }
    }
}

/// The label of a part: `(a)`.
pub fn part_letter(index: usize) -> String {
    format!("({})", char::from(b'a' + index as u8))
}

/// What the number is that dragging changes.
pub fn drag_label(Drag { name, handle, .. }: &Drag) -> String {
    match handle {
        Handle::Whole => t!("New start time of {name}", name),
        Handle::End => t!("New end time of {name}", name),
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
        Form::Many(_) => Some(t!("Tick each one you choose. If there are several solutions, give only one.")),
        Form::Order(_) => Some(t!("Fill in the boxes to show the order.")),
        Form::Arrows(_) => Some(t!("Draw the arrows in the figure.")),
        Form::Numbers { .. } | Form::Drag(_) => None,
    }
}

/// The boxes to tick. Choosing nothing has a box too, so that it can be told from a missing answer.
pub fn boxes(form: &Form, level: Level) -> Vec<String> {
    match form {
        Form::Many(options) if level.allows_none() => {
            options.iter().cloned().chain([form.describe(&Vec::new())]).collect()
        }
        Form::One(options) | Form::Many(options) => options.clone(),
        _ => Vec::new(),
    }
}

/// What students write for each option: its name if all names are short, else its number.
pub fn short_names(form: &Form) -> Vec<String> {
    let options = form.options();
    let are_short = options.iter().all(|option| option.chars().count() <= 3);
    if are_short { options } else { (1..=options.len()).map(|number| number.to_string()).collect() }
}

/// The options, each with its short name.
pub fn named_options(form: &Form) -> Vec<String> {
    let named =
        |(name, option): (String, String)| if name == option { name } else { format!("({name}) {option}") };
    short_names(form).into_iter().zip(form.options()).map(named).collect()
}

/// The short names of the options in an answer.
pub fn short_answer(form: &Form, answer: &Answer) -> Vec<String> {
    let names = short_names(form);
    answer.iter().map(|index| names[*index as usize].clone()).collect()
}

/// An answer as students write it.
pub fn written(form: &Form, answer: &Answer) -> String {
    if matches!(form, Form::Order(_)) {
        short_answer(form, answer).join("\u{a0}")
    } else {
        form.describe(answer)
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
    let answers: Vec<String> = part.accepted[1..].iter().map(|answer| written(&part.form, answer)).collect();
    (!answers.is_empty()).then(|| t!("Also correct: {answers}", answers = answers.join("; ")))
}
