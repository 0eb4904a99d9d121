//! Paces scenes and challenges for the reader. A scene opens before its first fault, plays slowly enough to
//! follow and pauses at its end. A challenge pauses while it can still be won. These cues stop applying once
//! the reader acts.

use super::{Branch, Player, Setup, StopReason, pace};
use crate::lab::Playhead;
use netsplit_kit::lab::Scene;
use netsplit_sim::{Input, MS, Micros, TimedInput, When};

/// The minimum time that a scene takes to watch, in seconds.
pub const SCENE_SECONDS: f64 = 8.0;
/// The maximum number of events recorded in advance to measure a scene's length. A scene with more events is
/// assumed to be long enough.
const SCENE_EVENTS: u64 = 20_000;
/// The minimum screen time before the first fault, in seconds.
const CALM_SECONDS: f64 = 1.2;
/// How much simulated time, in µs, is shown before a fault that precedes the scene's `opens` time.
const CALM: Micros = 5 * MS;
/// The approximate screen time, in seconds, for fast-forwarding from an early fault to the scene's `opens`
/// time.
const RUSH_SECONDS: f64 = 2.0;

/// How much the player guides the reader through a scene or a challenge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cues {
    /// No guidance. A lesson or a comparison controls playback.
    None,
    /// Scenes are paced, but playback doesn't pause.
    Pace,
    /// Scenes are paced and pause at the end, and challenges pause for the reader's move.
    PaceAndPause,
}

/// Returns the time of the first crash, pause, disk fault or cut. Inputs at time 0 count as setup and are ignored.
fn first_fault(inputs: &[TimedInput]) -> Option<Micros> {
    let is_fault = |input: &Input| {
        matches!(
            input,
            Input::Crash(_) | Input::Pause(_) | Input::Wipe(_) | Input::Stall(_) | Input::Cut { .. }
        )
    };
    inputs.iter().find(|done| done.when.at > 0 && is_fault(&done.input)).map(|done| done.when.at)
}

impl Setup {
    /// Returns the instant at which to open a run for a reader. A scene opens before its first fault.
    pub fn opening_for_reader(&self, inputs: &[TimedInput]) -> When {
        let opens = self.initial_playhead_position(inputs);
        let fault = first_fault(inputs).filter(|fault| self.goal.is_none() && *fault <= opens.at);
        fault.map_or(opens, |fault| When::after_all_events_at(fault.saturating_sub(CALM)))
    }
}

impl Player {
    pub fn set_cues(&mut self, cues: Cues) {
        self.cues = cues;
    }

    /// If a cue pauses playback at the current instant, returns the reason.
    pub fn cue_here(&self) -> Option<StopReason> {
        self.cue().filter(|(at, _)| *at == self.current_instant().at).map(|(_, why)| why)
    }

    /// Returns the time at which a cue pauses playback, and the reason.
    pub(super) fn cue(&self) -> Option<(Micros, StopReason)> {
        if self.cues != Cues::PaceAndPause {
            return None;
        }
        let scene = self.untouched_scene().filter(|_| !self.current_branch().setup.is_opening);
        let end = scene.map(|scene| (scene.until, StopReason::SceneEnd));
        end.or_else(|| Some((self.first_move()?, StopReason::ReadersTurn)))
    }

    /// Returns the current scene, unless the reader has acted in it.
    pub(super) fn untouched_scene(&self) -> Option<&'static Scene> {
        let branch = self.current_branch();
        let scene = self.lab().scene(branch.setup.scene?)?;
        (branch.parent.is_none() && !branch.is_readers_own()).then_some(scene)
    }

    /// Returns the time of the first move in the challenge's known solution, unless the reader has already
    /// acted.
    fn first_move(&self) -> Option<Micros> {
        let branch = self.current_branch();
        let challenge = self.lab().challenge(branch.setup.scene?)?;
        let untouched = branch.inputs.len() == branch.setup.goal.as_ref()?.given as usize;
        (challenge.solution)().first().map(|(at, _)| *at).filter(|_| untouched)
    }

    /// Returns the automatic playback speed, and the simulated time (µs) at which it must be recomputed.
    pub(super) fn following_speed(&mut self) -> (f64, f64) {
        if let Some(module) = self.lab().module().filter(|_| !self.world().holds_messages()) {
            // Its speeds are too far apart to ease from one to the next.
            self.speed = 0.0;
            let branch = self.current_branch();
            return module.speed(&Playhead {
                world: self.world(),
                frame: &self.frame,
                state: self.status().state,
                inputs: &branch.inputs,
                trace: self.trace(),
                recorded_until: branch.last_recorded_instant().at,
            });
        }
        if let Some(scene) = self.scene_paced_at(self.current_instant().at) {
            self.measure_tempo(scene);
        }
        self.plan_key_moment();
        self.hurried_speed(self.cued_speed_at(self.playhead_time_us()))
    }

    fn scene_paced_at(&self, at: Micros) -> Option<&'static Scene> {
        self.untouched_scene().filter(|scene| self.cues != Cues::None && at < scene.until)
    }

    /// Like [`pace::automatic_speed_at`], but follows the scene's cues.
    pub(super) fn cued_speed_at(&self, time: f64) -> (f64, f64) {
        let at = time as Micros;
        let (usual, limit) = pace::automatic_speed_at(self.trace(), self.world(), time);
        let Some(scene) = self.scene_paced_at(at) else { return (usual, limit) };
        let branch @ Branch { setup, inputs, .. } = self.current_branch();
        // The tempo is measured without the work that follows the scene, so rushing there would cut the scene short.
        let is_work_next = limit.is_finite() && limit > scene.until as f64 && branch.next_work().is_some();
        let usual = if is_work_next && !setup.is_opening { pace::idle_speed(self.world()) } else { usual };
        let speed = usual * branch.tempo.unwrap_or(1.0);
        let start = setup.opening_for_reader(inputs).at;
        match first_fault(inputs) {
            Some(fault) if (start..fault).contains(&at) => {
                (speed.min((fault - start) as f64 / 1e6 / CALM_SECONDS), limit)
            }
            Some(fault) if (fault..scene.opens).contains(&at) => {
                // The speed grows by a factor of e⁴ (about 50) over this stretch. Playback therefore covers
                // the whole stretch in the allotted time if it is given a head start of 1/50 of the distance.
                let covered = time - fault as f64 + (scene.opens - fault) as f64 / 50.0;
                (usual.max(covered / 1e6 * 4.0 / RUSH_SECONDS), scene.opens as f64)
            }
            _ => (speed, limit),
        }
    }

    /// Measures a scene's playback speed as a fraction of the usual speed. The result is less than 1 if the
    /// scene would otherwise end too quickly.
    fn measure_tempo(&mut self, scene: &Scene) {
        if self.current_branch().tempo.is_some() {
            return;
        }
        let events = self.current_instant().events + SCENE_EVENTS;
        self.branches[self.active].record_until(When { at: scene.until, events });
        let is_recorded = self.current_branch().last_recorded_instant().at >= scene.until;
        let frames = pace::frames(self.trace(), self.world(), scene.opens, scene.until);
        let seconds = frames.take((SCENE_SECONDS / pace::FRAME) as usize).count() as f64 * pace::FRAME;
        let tempo = if is_recorded { (seconds / SCENE_SECONDS).clamp(0.01, 1.0) } else { 1.0 };
        self.branches[self.active].tempo = Some(tempo);
    }
}
