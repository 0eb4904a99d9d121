//! The sentence comes first, and nothing moves for long without a new one. How long a wait takes on the screen depends on
//! the protocol, the seed and what the reader has done, so both are worked out on a copy of the run.

use super::guide::{Guide, State};
use super::said::{Said, Speech};
use crate::player::Player;

/// How long the run may move without new words, seconds. It is under five because real frames differ from those of a trial.
const SILENCE: f64 = 4.7;
/// The frames in a second of a trial.
const FRAMES: u32 = 30;
/// Seconds after which a trial is abandoned.
const TRIAL_MAX: u32 = 60;

/// The first words of a step, shown while the run is still on its way to them.
#[derive(Clone, Debug, PartialEq)]
pub enum Preview {
    /// Prose.
    Said(Said),
    /// A question, which can't be answered yet.
    Question(Vec<Speech>),
}

impl Guide {
    /// What the step is about to say, while it has said nothing.
    pub fn preview(&self) -> Option<&Preview> {
        self.current.preview.as_ref().filter(|_| self.moves_in_silence())
    }

    /// How many texts the step shows: prose, the question and the feedback.
    pub fn texts_shown(&self) -> usize {
        let more = [self.preview().is_some(), self.question().is_some(), self.answer().is_some()];
        self.said().len() + more.into_iter().filter(|shown| *shown).count()
    }

    fn is_moving(&self) -> bool {
        matches!(self.state(), State::Moving(_))
    }

    fn moves_in_silence(&self) -> bool {
        self.is_moving() && self.said().is_empty() && self.question().is_none()
    }

    /// Finds out what a step that begins with a wait will say first.
    pub(super) fn first_words(&self, player: &Player) -> Option<Preview> {
        // Playing a swarm twice would freeze the page.
        if !self.moves_in_silence() || player.frame().is_swarm() {
            return None;
        }
        let (mut guide, mut trial) = self.trial(player);
        while guide.moves_in_silence() {
            guide.press(&mut trial);
        }
        let said = guide.around_question().0.first().cloned().map(Preview::Said);
        said.or_else(|| Some(Preview::Question(guide.asked(&guide.question()?.text, &trial))))
    }

    /// Speeds the run up evenly if it would take too long to reach the next words. Only somebody who watches needs this:
    /// call it after everything that may have moved the lesson on.
    pub fn fit_pace(&mut self, player: &mut Player) {
        if self.off_script(player).is_some() {
            self.current.paced = None;
            return player.set_haste(1.0);
        }
        let shown = self.texts_shown();
        if !self.is_moving() || self.current.paced == Some(shown) || player.frame().is_swarm() {
            return;
        }
        self.current.paced = Some(shown);
        let (mut guide, mut trial) = self.trial(player);
        let mut frames = 0;
        while guide.is_moving() && guide.texts_shown() == shown && frames < TRIAL_MAX * FRAMES {
            trial.advance_by_real_seconds(1.0 / f64::from(FRAMES));
            guide.follow(&mut trial);
            frames += 1;
        }
        player.set_haste((f64::from(frames) / f64::from(FRAMES) / SILENCE).max(1.0));
    }
}
