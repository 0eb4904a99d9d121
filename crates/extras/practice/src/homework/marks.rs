//! The marks for one hand-in.

use super::challenge::ChallengeItem;
use super::hand_in::HandIn;
use super::variant::Variant;
use crate::{Answer, Claim, Part, Points, Problem};
use netsplit_catalogue::link;
use netsplit_engine::scenario::RunCheck;
use netsplit_text::tr;

/// The marks for each part of each task. A challenge has one part.
#[derive(Clone, Debug, PartialEq)]
pub struct Marks(pub Vec<Vec<PartMark>>);

/// The mark for one part. There is no partial credit within a part.
#[derive(Clone, Debug, PartialEq)]
pub struct PartMark {
    /// The points for a right answer.
    pub worth: Points,
    pub outcome: Outcome,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Outcome {
    Right,
    Wrong(Mistake),
    Unanswered,
}

/// A wrong answer, described in the teacher's language.
#[derive(Clone, Debug, PartialEq)]
pub struct Mistake {
    /// The question in the student's variant.
    pub question: String,
    /// The student's answer in words, unless the answer is a run.
    pub answer: Option<String>,
    pub explanation: String,
    /// A link to the run that shows why, if there is such a run.
    pub link: Option<String>,
    /// Whether the answer is a run that was recorded before its lab was corrected, and so might have been right.
    pub is_outdated: bool,
}

impl PartMark {
    pub fn earned(&self) -> Points {
        if self.outcome == Outcome::Right { self.worth } else { Points { halves: 0 } }
    }
}

impl Marks {
    /// Marks a hand-in that [`Variant::resume`] or [`Variant::blank`] has returned.
    pub fn of(variant: &Variant, hand_in: &HandIn) -> Self {
        let challenge = |(item, link): (&ChallengeItem, &String)| {
            vec![PartMark { worth: Points { halves: 2 * item.worth() }, outcome: of_run(item, link) }]
        };
        let problems = variant.problems.iter().zip(&hand_in.answers);
        let exercises = problems.map(|(problem, answers)| of_problem(problem, answers));
        Marks(exercises.chain(variant.homework.challenges.iter().zip(&hand_in.runs).map(challenge)).collect())
    }

    /// Returns the points earned for each task.
    pub fn by_task(&self) -> Vec<Points> {
        let sum =
            |parts: &Vec<PartMark>| Points { halves: parts.iter().map(|part| part.earned().halves).sum() };
        self.0.iter().map(sum).collect()
    }

    /// Returns whether a run fails that might have been right before its lab was corrected.
    pub fn has_outdated_run(&self) -> bool {
        self.0.iter().flatten().any(|part| matches!(&part.outcome, Outcome::Wrong(it) if it.is_outdated))
    }

    pub fn total(&self) -> Points {
        Points::total(&self.by_task())
    }
}

fn of_problem(problem: &Problem, answers: &[Option<Answer>]) -> Vec<PartMark> {
    let parts = problem.exercise.parts.iter().zip(answers).zip(&problem.points);
    parts
        .map(|((part, answer), &worth)| PartMark { worth, outcome: of_answer(part, answer.as_ref()) })
        .collect()
}

fn of_answer(part: &Part, answer: Option<&Answer>) -> Outcome {
    match answer.and_then(|answer| Some((answer, part.mark(answer)?))) {
        None => Outcome::Unanswered,
        Some((_, verdict)) if verdict.is_right => Outcome::Right,
        Some((answer, verdict)) => Outcome::Wrong(Mistake {
            question: part.question.clone(),
            answer: Some(part.form.describe(answer)),
            explanation: verdict.explanation,
            link: Some(verdict.link).filter(|link| !link.is_empty()),
            is_outdated: is_outdated(Claim::of(answer)),
        }),
    }
}

fn of_run(item: &ChallengeItem, link: &str) -> Outcome {
    if link.is_empty() {
        return Outcome::Unanswered;
    }
    let Err(why) = item.check(link) else { return Outcome::Right };
    let question = tr(item.challenge.caption).to_owned();
    let is_outdated = is_outdated(Claim::from_link(link).ok());
    Outcome::Wrong(Mistake { question, answer: None, explanation: why.to_string(), link: None, is_outdated })
}

fn is_outdated(claim: Option<Claim>) -> bool {
    let Some(Claim::Unsafe(payload)) = claim else { return false };
    link::decode(&payload).is_ok_and(|run| run.run_check == Some(RunCheck::Outdated))
}
