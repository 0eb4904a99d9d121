//! A reader's way through one exercise, part by part.

use super::exercise::{Exercise, Part, Verdict};
use super::form::Answer;

/// An exercise with the answers given so far. A part is finished once it's answered correctly or its solution is shown.
#[derive(Clone)]
pub struct Attempt {
    exercise: Exercise,
    /// What has happened in each part that has been reached.
    parts: Vec<PartState>,
    /// Every answer given, in order; `None` for a solution that was asked for.
    log: Vec<Option<Answer>>,
}

/// What has happened in a part.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PartState {
    /// The latest answer and its verdict. After *Show solution*, the model answer.
    pub latest: Option<(Answer, Verdict)>,
    /// How many wrong answers were given.
    pub mistakes: u32,
    /// Whether the reader asked for the solution.
    pub is_revealed: bool,
}

impl PartState {
    /// The right answer that finished this part, if it's finished.
    pub fn right_answer(&self) -> Option<&Answer> {
        self.latest.as_ref().filter(|(_, verdict)| verdict.is_right).map(|(answer, _)| answer)
    }

    /// For each number of the latest answer, that number if it's wrong. Empty if there are several right answers to compare with.
    pub fn wrong_numbers(&self, part: &Part) -> Vec<Option<u32>> {
        let (Some((given, _)), [right]) = (&self.latest, &part.accepted[..]) else { return Vec::new() };
        given.iter().zip(right).map(|(given, right)| (given != right).then_some(*given)).collect()
    }

    /// Whether the reader has needed neither a second try nor the solution.
    pub fn is_flawless(&self) -> bool {
        self.mistakes == 0 && !self.is_revealed
    }
}

impl Attempt {
    /// Resumes an exercise from what [`Attempt::saved`] wrote, or starts it if that is empty. Skips what it can't read.
    pub fn resume(exercise: Exercise, saved: &str) -> Self {
        let mut attempt = Attempt { exercise, parts: vec![PartState::default()], log: Vec::new() };
        for entry in saved.split_terminator(';') {
            if entry == "?" {
                attempt.reveal();
            } else if let Ok(answer) = entry.split_whitespace().map(str::parse).collect() {
                attempt.submit(answer);
            }
        }
        attempt
    }

    /// The answers so far, as text.
    pub fn saved(&self) -> String {
        let entry = |answer: &Option<Answer>| match answer {
            Some(answer) => answer.iter().map(u32::to_string).collect::<Vec<_>>().join(" ") + ";",
            None => "?;".to_owned(),
        };
        self.log.iter().map(entry).collect()
    }

    /// Whether anything has been answered.
    pub fn is_started(&self) -> bool {
        !self.log.is_empty()
    }

    /// The exercise.
    pub fn exercise(&self) -> &Exercise {
        &self.exercise
    }

    /// The finished parts and the current one.
    pub fn reached(&self) -> impl Iterator<Item = (&Part, &PartState)> {
        self.exercise.parts.iter().zip(&self.parts)
    }

    /// The part to answer next; `None` once all are finished.
    pub fn current(&self) -> Option<&Part> {
        self.reached().find(|(_, state)| state.right_answer().is_none()).map(|(part, _)| part)
    }

    /// Marks an answer to the current part. Does nothing if the answer is incomplete.
    pub fn submit(&mut self, answer: Answer) {
        if self.mark(answer.clone(), false).is_some() {
            self.log.push(Some(answer));
        }
    }

    /// Finishes the current part with its model answer.
    pub fn reveal(&mut self) {
        let answer = self.current().map(|part| part.model_answer().clone());
        if answer.and_then(|answer| self.mark(answer, true)).is_some() {
            self.log.push(None);
        }
    }

    fn mark(&mut self, answer: Answer, is_revealed: bool) -> Option<()> {
        let verdict = self.current()?.mark(&answer)?;
        let is_finished = verdict.is_right;
        let state = self.parts.last_mut()?;
        let mistakes = state.mistakes + u32::from(!is_finished);
        *state = PartState { latest: Some((answer, verdict)), mistakes, is_revealed };
        if is_finished && self.parts.len() < self.exercise.parts.len() {
            self.parts.push(PartState::default());
        }
        Some(())
    }

    /// Whether the exercise counts as solved, which takes every part right at the first try. `None` while that is still open.
    pub fn is_solved(&self) -> Option<bool> {
        let is_flawless = self.parts.iter().all(PartState::is_flawless);
        (!is_flawless || self.current().is_none()).then_some(is_flawless)
    }
}
