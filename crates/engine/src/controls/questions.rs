//! Keeps the question that the reader has asked with *Why?*, and shows the steps of its answer one after another.
//! The answer itself comes from `why`, which the page loads on demand.

use super::{AdvanceOutcome, Msg, Playback, Question, Selection};
use crate::player::Side;
use netsplit_sim::When;
use std::rc::Rc;

/// How long each step is shown.
const SECONDS_PER_STEP: f64 = 1.1;

/// A question whose answer is on the screen.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct OpenQuestion {
    pub question: Question,
    pub side: Side,
    /// Tells this question from an earlier one in the same words.
    pub serial: u64,
}

/// A replay of an answer's steps.
#[derive(Default)]
pub(super) struct StepReplay {
    /// The instants and events still to show, or `None` until the answer is known.
    steps: Option<std::vec::IntoIter<(When, Option<u64>)>>,
    /// Seconds until the next step is shown.
    wait: f64,
}

impl Playback {
    pub fn open_question(&self) -> Option<OpenQuestion> {
        self.question
    }

    /// Closes the answer, and resumes playback if only the question had paused it.
    pub fn close_question(&mut self) {
        self.question = None;
        self.step_replay = None;
        self.highlight = Rc::default();
        if self.is_paused_by_question {
            self.set_playing(true);
        }
    }

    /// Stops a replay of steps if the reader does anything else, and closes the answer if they move on.
    pub(super) fn interrupt_answer(&mut self, msg: &Msg) {
        match msg {
            Msg::ShowSteps(_) => {}
            Msg::Act(_)
            | Msg::ActAll(_)
            | Msg::ByHand(_)
            | Msg::Undo
            | Msg::Branch(_)
            | Msg::Select(None | Some(Selection::Node(_) | Selection::Site(_))) => self.close_question(),
            Msg::Forward(_) | Msg::Back(_) => self.cancel_resuming(),
            _ => self.step_replay = None,
        }
    }

    /// Pauses, so that the picture still matches the answer when that is read.
    pub(super) fn ask(&mut self, side: Side, question: Question) {
        let was_playing = self.is_playing() || self.is_paused_by_question;
        self.step_replay = None;
        self.for_each_player(|player| player.pace.set_playing(false));
        let serial = self.current_player(side).get().change_counter();
        self.question = Some(OpenQuestion { question, side, serial });
        self.is_paused_by_question = was_playing;
    }

    pub(super) fn ask_and_replay(&mut self, side: Side, event: u64) {
        self.ask(side, Question::Event(event));
        self.step_replay = Some(StepReplay::default());
        self.is_paused_by_question = false;
    }

    pub(super) fn show_steps(&mut self, steps: Vec<(When, Option<u64>)>) {
        if self.question.is_some() {
            self.highlight = Rc::new(steps.iter().filter_map(|(_, event)| *event).collect());
        }
        if let Some(replay) = &mut self.step_replay {
            replay.steps = Some(steps.into_iter());
        }
    }

    /// Shows the next step once it is due.
    pub(super) fn advance_step_replay(&mut self, seconds: f64) -> AdvanceOutcome {
        let (Some(StepReplay { steps: Some(steps), wait }), Some(OpenQuestion { side, .. })) =
            (&mut self.step_replay, self.question)
        else {
            return AdvanceOutcome::Unchanged;
        };
        *wait -= seconds;
        if *wait > 0.0 {
            return AdvanceOutcome::Unchanged;
        }
        *wait = SECONDS_PER_STEP;
        let Some((when, event)) = steps.next() else {
            self.step_replay = None;
            return AdvanceOutcome::TimePassed;
        };
        self.runs.seek(side, when);
        self.side = side;
        self.selection = event.map(Selection::Event);
        AdvanceOutcome::Jumped
    }
}
