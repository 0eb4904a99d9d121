//! Paces scenes and challenges for the reader. A scene opens before its first fault, plays slowly enough to
//! follow and pauses at its end. A challenge pauses while it can still be won. These cues stop applying once
//! the reader acts.

use super::speed::{self, FRAME, Speed};
use super::stop_reason::StopReason;
use crate::player::timeline::{Branch, Timeline, first_fault};
use netsplit_kit::lab::Scene;
use netsplit_sim::{Micros, When};

/// The minimum time that a scene takes to watch, in seconds.
pub const SCENE_SECONDS: f64 = 8.0;
/// The maximum number of events recorded in advance to measure a scene's length. A scene with more events is
/// assumed to be long enough.
const SCENE_EVENTS: u64 = 20_000;
/// The minimum screen time before the first fault, in seconds.
const CALM_SECONDS: f64 = 1.2;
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

impl Cues {
    /// Returns the time at which a cue pauses playback, and the reason.
    pub(super) fn pause(self, branch: &Branch) -> Option<(Micros, StopReason)> {
        if self != Cues::PaceAndPause {
            return None;
        }
        let scene = branch.untouched_scene().filter(|_| !branch.setup.is_opening);
        let end = scene.map(|scene| (scene.until, StopReason::SceneEnd));
        end.or_else(|| Some((first_move(branch)?, StopReason::ReadersTurn)))
    }

    fn scene_paced_at(self, branch: &Branch, at: Micros) -> Option<&'static Scene> {
        branch.untouched_scene().filter(|scene| self != Cues::None && at < scene.until)
    }

    /// Like [`speed::automatic_speed_at`], but follows the scene's cues.
    pub(super) fn speed_at(self, timeline: &Timeline, time: f64) -> Speed {
        let at = time as Micros;
        let branch = timeline.current_branch();
        let automatic = speed::automatic_speed_at(timeline.trace(), timeline.world(), time);
        let Some(scene) = self.scene_paced_at(branch, at) else {
            // Lessons and comparisons have their own timing.
            return match self {
                Cues::None => automatic,
                _ => speed::slowed_for_heartbeats(automatic, timeline.trace(), timeline.world(), time),
            };
        };
        let until_us = automatic.until_us;
        // The tempo is measured without the work that follows the scene, so rushing there would cut the scene short.
        let is_work_next =
            until_us.is_finite() && until_us > scene.until as f64 && branch.next_work().is_some();
        let usual = if is_work_next && !branch.setup.is_opening {
            speed::idle_speed(timeline.world())
        } else {
            automatic.factor
        };
        let factor = usual * branch.tempo.unwrap_or(1.0);
        let start = branch.setup.opening_for_reader(&branch.inputs).at;
        match first_fault(&branch.inputs) {
            Some(fault) if (start..fault).contains(&at) => {
                Speed { factor: factor.min((fault - start) as f64 / 1e6 / CALM_SECONDS), until_us }
            }
            Some(fault) if (fault..scene.opens).contains(&at) => {
                // The speed grows by a factor of e⁴ (about 50) over this stretch. Playback therefore covers
                // the whole stretch in the allotted time if it is given a head start of 1/50 of the distance.
                let covered = time - fault as f64 + (scene.opens - fault) as f64 / 50.0;
                Speed { factor: usual.max(covered / 1e6 * 4.0 / RUSH_SECONDS), until_us: scene.opens as f64 }
            }
            _ => Speed { factor, until_us },
        }
    }

    /// Measures the scene's playback speed as a fraction of the usual speed, unless that is known. The result is
    /// less than 1 if the scene would otherwise end too quickly.
    pub(super) fn measure_tempo(self, timeline: &mut Timeline) {
        let here = timeline.current_instant();
        let branch = timeline.current_branch();
        let Some(scene) = self.scene_paced_at(branch, here.at).filter(|_| branch.tempo.is_none()) else {
            return;
        };
        timeline.record_until(When { at: scene.until, events: here.events + SCENE_EVENTS });
        let is_recorded = timeline.current_branch().last_recorded_instant().at >= scene.until;
        let frames = speed::frames(timeline.trace(), timeline.world(), scene.opens, scene.until);
        let seconds = frames.take((SCENE_SECONDS / FRAME) as usize).count() as f64 * FRAME;
        let tempo = if is_recorded { (seconds / SCENE_SECONDS).clamp(0.01, 1.0) } else { 1.0 };
        timeline.branches.current_mut().tempo = Some(tempo);
    }
}

/// Returns the time of the first move in the challenge's known solution, unless the reader has already acted.
fn first_move(branch: &Branch) -> Option<Micros> {
    let challenge = branch.setup.lab.challenge(branch.setup.scene?)?;
    let untouched = branch.inputs.len() == branch.setup.goal.as_ref()?.given as usize;
    challenge.solution.actions().next().map(|(at, _)| at).filter(|_| untouched)
}
