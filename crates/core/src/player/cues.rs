//! Playing a scene or a challenge to a reader. A scene opens before its first fault, passes slowly enough to be read and
//! pauses at its end; a challenge pauses while it can still be won. This holds until the reader acts: then the run is theirs.

use super::{Branch, Player, Setup, StopReason, pace};
use netsplit_kit::lab::Scene;
use netsplit_sim::{Input, MS, Micros, TimedInput, When};

/// A scene takes at least this many seconds to watch.
pub const SCENE_SECONDS: f64 = 8.0;
/// How many events are recorded in advance to learn how long a scene takes. One that has more isn't over too quickly.
const SCENE_EVENTS: u64 = 20_000;
/// The system is seen for at least this many seconds before its first fault.
const CALM_SECONDS: f64 = 1.2;
/// That much of the run is shown before a fault that lies before a scene's `opens`, µs.
const CALM: Micros = 5 * MS;
/// From such a fault to `opens`, time passes ever faster, and takes about this many seconds.
const RUSH_SECONDS: f64 = 2.0;

/// What is done for the reader of a scene or a challenge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cues {
    /// Nothing: a lesson or a comparison decides what is shown.
    None,
    /// Scenes are paced, but nothing pauses.
    Pace,
    /// Scenes are paced and pause at their ends, and challenges wait.
    PaceAndPause,
}

/// The time of the first crash, pause or cut. What is done at the very start is only the setting.
fn first_fault(inputs: &[TimedInput]) -> Option<Micros> {
    let is_fault = |input: &Input| matches!(input, Input::Crash(_) | Input::Pause(_) | Input::Cut { .. });
    inputs.iter().find(|done| done.when.at > 0 && is_fault(&done.input)).map(|done| done.when.at)
}

impl Setup {
    /// The instant at which a run with these inputs is opened for a reader: a scene before its first fault.
    pub fn opening_for_reader(&self, inputs: &[TimedInput]) -> When {
        let opens = self.initial_playhead_position(inputs);
        let fault = first_fault(inputs).filter(|fault| self.goal.is_none() && *fault <= opens.at);
        fault.map_or(opens, |fault| When::after_all_events_at(fault.saturating_sub(CALM)))
    }
}

impl Player {
    /// Says what is done for the reader from now on.
    pub fn set_cues(&mut self, cues: Cues) {
        self.cues = cues;
    }

    /// Why the run pauses by itself at the instant shown, if it does.
    pub fn cue_here(&self) -> Option<StopReason> {
        self.cue().filter(|(at, _)| *at == self.current_instant().at).map(|(_, why)| why)
    }

    /// The time at which the run pauses by itself, and why.
    pub(super) fn cue(&self) -> Option<(Micros, StopReason)> {
        if self.cues != Cues::PaceAndPause {
            return None;
        }
        let scene = self.untouched_scene().filter(|_| !self.current_branch().setup.is_opening);
        let end = scene.map(|scene| (scene.until, StopReason::SceneEnd));
        end.or_else(|| Some((self.first_move()?, StopReason::ReadersTurn)))
    }

    /// The scene that is played, unless the reader has done something in it.
    fn untouched_scene(&self) -> Option<&'static Scene> {
        let branch = self.current_branch();
        let scene = self.lab().scene(branch.setup.scene?)?;
        (branch.parent.is_none() && branch.inputs.len() == (scene.script)().len()).then_some(scene)
    }

    /// When the known solution of the challenge begins, unless the reader has done something already.
    fn first_move(&self) -> Option<Micros> {
        let branch = self.current_branch();
        let challenge = self.lab().challenge(branch.setup.scene?)?;
        let untouched = branch.inputs.len() == branch.setup.goal.as_ref()?.given as usize;
        (challenge.solution)().first().map(|(at, _)| *at).filter(|_| untouched)
    }

    /// The factor that follows what happens, and the time at which it must be asked for again, µs.
    pub(super) fn following_speed(&mut self) -> (f64, f64) {
        let (at, time) = (self.current_instant().at, self.playhead_time_us());
        let (usual, limit) = pace::automatic_speed_at(self.trace(), self.world(), time);
        let scene = self.untouched_scene().filter(|scene| self.cues != Cues::None && at < scene.until);
        let Some(scene) = scene else { return (usual, limit) };
        let speed = usual * self.tempo(scene);
        let Branch { setup, inputs, .. } = self.current_branch();
        let start = setup.opening_for_reader(inputs).at;
        match first_fault(inputs) {
            Some(fault) if (start..fault).contains(&at) => {
                (speed.min((fault - start) as f64 / 1e6 / CALM_SECONDS), limit)
            }
            Some(fault) if (fault..scene.opens).contains(&at) => {
                // Growing by e⁴, about fiftyfold, it covers the stretch if it starts with a fiftieth of it.
                let covered = time - fault as f64 + (scene.opens - fault) as f64 / 50.0;
                (usual.max(covered / 1e6 * 4.0 / RUSH_SECONDS), scene.opens as f64)
            }
            _ => (speed, limit),
        }
    }

    /// The share of its usual speed at which a scene is played: less than 1 if it would be over too quickly.
    fn tempo(&mut self, scene: &Scene) -> f64 {
        if let Some(tempo) = self.current_branch().tempo {
            return tempo;
        }
        let events = self.current_instant().events + SCENE_EVENTS;
        self.branches[self.active].record_until(When { at: scene.until, events });
        let is_recorded = self.current_branch().last_recorded_instant().at >= scene.until;
        let frames = pace::frames(self.trace(), self.world(), scene.opens, scene.until);
        let seconds = frames.take((SCENE_SECONDS / pace::FRAME) as usize).count() as f64 * pace::FRAME;
        let tempo = if is_recorded { (seconds / SCENE_SECONDS).clamp(0.01, 1.0) } else { 1.0 };
        *self.branches[self.active].tempo.insert(tempo)
    }
}
