//! One student's variant of a homework.

use super::hand_in::{HandIn, Refusal};
use super::student::StudentId;
use super::{Homework, fingerprint, older};
use crate::Problem;

/// The tasks of a homework as one student sees them.
pub struct Variant {
    /// The homework, which holds the challenges. They are the same for every student.
    pub homework: Homework,
    pub student: StudentId,
    pub problems: Vec<Problem>,
}

impl Variant {
    /// Generates a student's variant. The homework's labs must be loaded.
    ///
    /// # Errors
    /// Fails if a generator finds no suitable run.
    pub fn new(homework: &Homework, student: &StudentId) -> Result<Self, Refusal> {
        let mut variant = Variant::without_problems(homework, student);
        while variant.add_problem()? {}
        Ok(variant)
    }

    pub(super) fn without_problems(homework: &Homework, student: &StudentId) -> Self {
        Variant { homework: homework.clone(), student: student.clone(), problems: Vec::new() }
    }

    /// Generates the next exercise. Returns `false` if the variant is already complete.
    pub(super) fn add_problem(&mut self) -> Result<bool, Refusal> {
        let plan = self.homework.plan();
        let Some(item) = plan.items.get(self.problems.len()) else { return Ok(false) };
        let seed = if self.homework.is_worksheet {
            self.homework.seed
        } else {
            twox_hash::XxHash64::oneshot(self.homework.seed, self.student.as_str().as_bytes())
        };
        self.problems.push(Problem::draw(item, seed, 1, self.problems.iter()).ok_or(Refusal::NoVariant)?);
        Ok(true)
    }

    /// Returns a hand-in without any answers.
    pub fn blank(&self) -> HandIn {
        let exercises = self.problems.iter().map(|problem| &problem.exercise);
        let challenges = self
            .homework
            .challenges
            .iter()
            .map(|item| fingerprint::of_challenge(item.challenge, &item.start()));
        HandIn {
            student: self.student.clone(),
            homework: self.homework.identity(),
            title: self.homework.title.clone(),
            is_worksheet: self.homework.is_worksheet,
            fingerprints: exercises.clone().map(fingerprint::of_exercise).chain(challenges).collect(),
            answers: exercises.map(|exercise| vec![None; exercise.parts.len()]).collect(),
            runs: vec![String::new(); self.homework.challenges.len()],
        }
    }

    /// Copies the usable answers from `saved` into a blank hand-in, so the result always has one well-formed
    /// entry for each question. Also returns the tasks that have changed since `saved` was made, whose
    /// answers are dropped.
    pub fn resume(&self, saved: &HandIn) -> (HandIn, Vec<usize>) {
        let mut hand_in = self.blank();
        let saved = older::migrate(self, saved, &hand_in.fingerprints);
        let is_changed = |task: &usize| saved.fingerprints.get(*task) != hand_in.fingerprints.get(*task);
        let changed: Vec<usize> = (0..self.homework.task_count()).filter(is_changed).collect();

        let exercises = self.problems.iter().zip(&saved.answers).enumerate();
        for (task, (problem, answers)) in exercises.filter(|(task, _)| !changed.contains(task)) {
            for (index, (part, answer)) in problem.exercise.parts.iter().zip(answers).enumerate() {
                hand_in.answers[task][index] = answer.clone().filter(|answer| part.form.fits(answer));
            }
        }
        for (index, (run, link)) in hand_in.runs.iter_mut().zip(&saved.runs).enumerate() {
            if !changed.contains(&(self.problems.len() + index)) {
                run.clone_from(link);
            }
        }
        (hand_in, changed)
    }
}
