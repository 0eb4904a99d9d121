//! Paces a lesson so that text appears before the action it describes, and the run never plays for long
//! without new text. The length of a wait depends on the protocol, the seed and the reader's actions, so both
//! the preview and the pace are computed on a copy of the run.

use super::guide::{Audience, Guide, State};
use super::said::{Said, Speech};
use netsplit_engine::player::{Player, is_slice_over};

/// The longest the run may play without new text, in seconds. It is just under five, because real frames can
/// differ from those of a trial run.
const SILENCE_SECONDS_MAX: f64 = 4.7;
const FRAMES_PER_SECOND: u32 = 30;
const TRIAL_SECONDS_MAX: u32 = 60;
/// The number of events that a trial can run even after the time slice is over, so that an ordinary lesson
/// has the same pace on every machine.
pub(super) const TRIAL_EVENTS_MIN: u64 = 2_000;

/// A step's first piece of text, shown while the run is still playing up to that point.
#[derive(Clone, Debug, PartialEq)]
pub enum Preview {
    /// A block of prose.
    Said(Said),
    /// A question that can't be answered yet.
    Question(Vec<Speech>),
}

impl Guide {
    /// Returns the step's upcoming text, as long as the step hasn't shown any text yet.
    pub fn preview(&self) -> Option<&Preview> {
        if self.moves_in_silence() { self.current.preview.as_ref() } else { None }
    }

    /// Returns the number of pieces of text that the step shows, counting prose, the question and the
    /// feedback.
    pub fn texts_shown(&self) -> usize {
        let has_feedback = self.answer().is_some() && !self.is_answer_untested();
        let more = [self.preview().is_some(), self.question().is_some(), has_feedback];
        self.said().len() + more.into_iter().filter(|shown| *shown).count()
    }

    fn is_moving(&self) -> bool {
        matches!(self.state(), State::Moving(_)) || self.is_on_way_to_goal()
    }

    fn moves_in_silence(&self) -> bool {
        self.is_moving() && self.said().is_empty() && self.question().is_none()
    }

    /// Looks ahead to find the first piece of text in a step that begins with a wait.
    pub(super) fn first_words(&self, player: &Player) -> Option<Preview> {
        // Playing a swarm twice would freeze the page.
        if self.audience == Audience::Nobody || !self.moves_in_silence() || player.frame().is_swarm() {
            return None;
        }
        let (mut guide, mut trial) = self.trial(player);
        while guide.moves_in_silence() {
            if !guide.skip_wait(&mut trial) {
                return None;
            }
        }
        match guide.around_question().0.first() {
            Some(block) => Some(Preview::Said(block.clone())),
            None => Some(Preview::Question(guide.asked(&guide.question()?.text, &trial))),
        }
    }

    /// Speeds the run up uniformly if it would take too long to reach the next piece of text. This is only
    /// needed for live playback. Call it after anything that may have advanced the lesson.
    pub fn fit_pace(&mut self, player: &mut Player) {
        if self.off_script(player).is_some() {
            self.current.paced = None;
            return player.pace.set_haste(1.0);
        }
        let shown = self.texts_shown();
        let is_playing = self.is_moving() && !self.is_between_actions();
        if !is_playing || self.current.paced == Some(shown) || player.frame().is_swarm() {
            return;
        }
        self.current.paced = Some(shown);

        let (mut guide, mut trial) = self.trial(player);
        trial.pace.set_playing(true);
        let mut frames = 0;
        while guide.is_moving()
            && guide.texts_shown() == shown
            && frames < TRIAL_SECONDS_MAX * FRAMES_PER_SECOND
        {
            trial.advance_by_real_seconds(1.0 / f64::from(FRAMES_PER_SECOND));
            guide.follow(&mut trial);
            frames += 1;
            let events = trial.current_instant().events.saturating_sub(player.current_instant().events);
            if self.is_sliced && events > TRIAL_EVENTS_MIN && is_slice_over() {
                break;
            }
        }
        player
            .pace
            .set_haste((f64::from(frames) / f64::from(FRAMES_PER_SECOND) / SILENCE_SECONDS_MAX).max(1.0));
    }
}
