//! A scene reaches its key moment within ten seconds. Until then, the picture can be held for a sentence only
//! while there is time to spare.

use super::{Player, SpeedMode, pace};
use netsplit_kit::lab::Aim;
use netsplit_sim::Micros;

/// Holds never delay the key moment beyond this many seconds. The rest of the ten is a margin for slow frames.
const KEY_MOMENT_SECONDS: f64 = 9.2;

#[derive(Clone, Copy, Default)]
pub(super) struct KeyMoment {
    at: Micros,
    /// Nothing is held before the first notable message, or a lab would seem not to have started.
    first_message_at: Micros,
    spare_seconds: f64,
}

impl Player {
    /// Sets whether the automatic speed waits for sentences and hurries to the consequences of the reader's
    /// actions. Lessons leave this off, because they have their own timing.
    pub fn set_follows_reader(&mut self, follows_reader: bool) {
        self.follows_reader = follows_reader;
    }

    /// Whether the picture can be held for a sentence at time `at`.
    pub(super) fn can_hold_at(&self, at: Micros) -> bool {
        let key = self.key_moment.unwrap_or_default();
        let has_time = at >= key.at || at > key.first_message_at && key.spare_seconds > 0.0;
        self.follows_reader && self.pace == SpeedMode::Automatic && has_time
    }

    pub(super) fn spend_on_holding(&mut self, seconds: f64) {
        if let Some(key) = &mut self.key_moment {
            key.spare_seconds -= seconds;
        }
    }

    /// Works out how much time there is to spare, unless that is already known.
    pub(super) fn plan_key_moment(&mut self) {
        if !self.follows_reader || self.key_moment.is_some() {
            return;
        }
        let now = self.current_instant().at;
        let at = self.key_moment_time();
        let speed_at = |time| self.cued_speed_at(time);
        let frames = pace::frames_at(speed_at, now, at).take((KEY_MOMENT_SECONDS / pace::FRAME) as usize + 1);
        let spare_seconds = KEY_MOMENT_SECONDS - frames.count() as f64 * pace::FRAME;
        let is_moving = self.messages_in_flight(0).iter().any(|(_, message)| !message.style.routine);
        let first_message_at =
            if is_moving { now } else { pace::next_notable(self.trace(), now).unwrap_or(at) };
        self.key_moment = Some(KeyMoment { at, first_message_at, spare_seconds });
    }

    /// Returns the time by which the scene has made its point and the lab's opening has shown its subject.
    fn key_moment_time(&self) -> Micros {
        let branch = self.current_branch();
        let scene = self.untouched_scene();
        let opening = &self.lab().about.opening;
        let first = self.trace().story_index_after(branch.setup.initial_playhead_position(&branch.inputs));
        let end = scene.map_or(branch.last_recorded_instant().at, |scene| scene.until);
        let time_of = |name: &str| {
            let mut lines = self.trace().story_lines(first..usize::MAX);
            lines.find(|(_, told)| told.line.has_id_or_milestone(name)).map_or(end, |(_, told)| told.when.at)
        };
        let point = scene.map_or(0, |scene| match scene.point {
            Aim::Reach(name) => time_of(name),
            Aim::Violate(_) => branch.violations.last().map_or(end, |when| when.at.min(end)),
        });
        let is_opening = branch.setup.scene == opening.scene && !branch.is_readers_own();
        if is_opening { point.max(time_of(opening.subject)) } else { point }
    }
}
