//! Checks that a lesson uses the terms that an exam on its topic would use.

use crate::{Action, Answers, Inline, Lesson, Question, prose};

impl Lesson {
    /// Returns the terms that don't occur in any step. Matching ignores case, and a term may be part of a
    /// longer word, so that plurals and German compounds count.
    pub fn missing_terms(&self) -> impl Iterator<Item = &str> {
        let lines = self.steps.iter().flat_map(|step| &step.moves).flat_map(|one| one.what.lines());
        let lines: Vec<String> = lines.map(|line| comparable(&prose::plain(line))).collect();
        self.terms.iter().map(String::as_str).filter(move |term| {
            let term = comparable(term);
            !lines.iter().any(|line| line.contains(&term))
        })
    }
}

impl Action {
    /// Returns the lines of prose and question text that the action shows to the reader.
    pub fn lines(&self) -> Vec<&Vec<Inline>> {
        match self {
            Action::Say(block) => block.lines().iter().collect(),
            Action::Ask(Question { text, answers: Answers::Choose(choices) }) => {
                choices.iter().flat_map(|choice| [&choice.text, &choice.feedback]).chain([text]).collect()
            }
            Action::Ask(Question { text, answers: Answers::Node { yes, no, .. } }) => vec![text, yes, no],
            Action::Task(task) => vec![&task.text],
            _ => Vec::new(),
        }
    }
}

fn comparable(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase()
}
