//! *Why?*: finds the actions behind an outcome by replaying the run without them.
//!
//! A crash works through messages that never arrive, so following each event back to its trigger can't find it.
//! `outcome` says what has to recur in a replay, `actions` what can be left out, and `blame` which replays to try.
//! `recovery` prepares the question why a system is recovering. `steps` then tells how the actions led to the outcome.

mod actions;
mod blame;
mod bug;
mod case;
mod outcome;
mod progress;
mod recovery;
mod replay;
mod settings;
mod steps;
mod words;

pub use progress::Progress;
pub use steps::{Step, StepKind};

use crate::controls::Question;
use crate::lab::Bug;
use crate::player::Player;
use crate::scenario::Scenario;
use case::Case;
use netsplit_sim::Input;
use std::cell::Cell;
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Answer {
    /// Each set is enough for the outcome, and needs all of its actions. There is no set if the outcome would have
    /// happened anyway. A setting that the run started with appears as [`Input::Set`].
    pub causes: Vec<Vec<Input>>,
    /// The cause in one sentence, or the evidence if the system works and no action is the reason.
    pub headline: String,
    /// What happens without the cause. It can be empty.
    pub detail: String,
    /// The way from the cause to the outcome, earliest first.
    pub steps: Vec<Step>,
    /// The run with and without the cause.
    pub both_runs: Option<Rc<[Scenario; 2]>>,
}

impl Answer {
    /// Returns the headline and the detail as one line.
    pub fn text(&self) -> String {
        format!("{} {}", self.headline, self.detail).trim_end().to_owned()
    }
}

/// The search for an answer. It has its own copy of the run, so the player is free to move on.
pub struct Inquiry {
    /// The question in words.
    pub title: String,
    /// The event that the question is about, if there is one.
    pub event: Option<u64>,
    progress: Rc<Cell<Progress>>,
    work: Pin<Box<dyn Future<Output = Answer>>>,
}

impl Inquiry {
    /// Returns `None` if the run has no such outcome, or if the story says nothing about the event in question.
    pub fn new(player: &Player, question: Question) -> Option<Self> {
        let case = Case::new(player, outcome::Subject::of(player, question)?);
        let title = case.subject.title.clone();
        let event = case.subject.event;
        let bug = bug::find(player, &case.subject.outcome);
        Some(Inquiry { title, event, progress: case.progress.clone(), work: Box::pin(answer(case, bug)) })
    }

    pub fn progress(&self) -> Progress {
        self.progress.get()
    }

    /// Works until the answer is found or `should_pause` returns true. Don't call it again after the answer.
    pub fn advance(&mut self, should_pause: &dyn Fn() -> bool) -> Option<Answer> {
        loop {
            match self.work.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
                Poll::Ready(answer) => return Some(answer),
                Poll::Pending if should_pause() => return None,
                Poll::Pending => {}
            }
        }
    }
}

/// Answers a question in one go. See [`Inquiry::new`].
pub fn explain(player: &Player, question: Question) -> Option<Answer> {
    Inquiry::new(player, question)?.advance(&|| false)
}

async fn answer(case: Case, bug: Option<Bug>) -> Answer {
    let mut blame = match recovery::find(&case).await {
        Some(blame) => blame,
        None => blame::find(&case).await,
    };
    blame::try_each_set(&case, &mut blame).await;
    blame::add_faults_that_stop_a_side(&case, &mut blame).await;
    blame::leave_out_shared_repairs(&case, &mut blame).await;
    let inputs = |set: &Vec<usize>| set.iter().flat_map(|action| case.actions[*action].inputs()).collect();
    let is_comparable = !blame.sets.is_empty() && !blame.left_out.is_empty();
    let mut answer = Answer {
        causes: blame.sets.iter().map(inputs).collect(),
        headline: words::headline(&case, &blame),
        detail: words::detail(&case, &blame),
        steps: steps::find(&case, &blame.named()).await,
        both_runs: is_comparable.then(|| Rc::new(case.both_runs(&blame.left_out))),
    };
    if let Some(bug) = bug {
        bug::blame(bug, &case.subject.outcome, &mut answer);
    }
    answer
}
