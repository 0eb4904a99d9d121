//! The pace: which instant to show next. It records ahead of the playhead, so that it can slow down for what is
//! worth watching and pause at exactly the right event.

mod cues;
mod speed;
mod stop_reason;
mod wait;

pub use cues::{Cues, SCENE_SECONDS};
pub use speed::SpeedMode;
pub(super) use speed::{FRAME, Speed, frames, is_flowing, mean_delay};
pub use stop_reason::StopReason;
pub use wait::WaitCondition;

use super::queries::next_goal_instant;
use super::slices::EVENTS_BETWEEN_CHECKS;
use super::timeline::Timeline;
use crate::lab::Playhead;
use netsplit_sim::{Micros, ServiceState, When};

/// The maximum length of a tick, in seconds. Longer ticks, such as the first one after the tab has been
/// hidden, are clamped to this.
pub(super) const TICK_MAX_SECONDS: f64 = 0.1;
/// The maximum number of events per tick, so that a big cluster at 100× speed doesn't freeze the page.
const TICK_EVENTS: u64 = 40_000;
/// The minimum event budget per tick, however slow the machine is.
const TICK_EVENTS_MIN: u64 = 20;
/// The fraction of a frame that a tick can use. The rest is left for drawing.
const TICK_SHARE: f64 = 0.36;
/// The shortest frame time to assume, in seconds, so that a faster display doesn't shrink a tick's budget.
const FRAME_MIN: f64 = 1.0 / 60.0;
/// The time constant with which playback approaches the next action of a counterexample, in seconds.
const REPLAY_SECONDS: f64 = 1.2;
/// Playback is hurrying through a wait if more than this many mean delays pass in a second.
const HURRIED_MEAN_DELAYS_PER_SECOND: f64 = 4.0;

/// An instant at which playback must pause, and the reason.
pub(super) type Stop = (When, StopReason);

pub struct Pace {
    is_playing: bool,
    mode: SpeedMode,
    /// See [`Pace::lock_mode`].
    locked_mode: Option<SpeedMode>,
    /// The speed that the last tick would have had without beats, in simulated seconds per real second.
    eased_speed: f64,
    /// A multiplier applied on top of `eased_speed`.
    haste: f64,
    /// See [`Pace::set_follows_reader`].
    follows_reader: bool,
    cues: Cues,
    /// The condition that will pause playback, if any.
    wait: Option<WaitCondition>,
    /// The speed of the last tick, in simulated seconds per real second.
    speed: f64,
    /// See [`Pace::hurry_replay_until`].
    replay_end: Option<Micros>,
    /// The maximum number of events in the next tick.
    event_budget: u64,
    /// Whether the last tick ran out of budget before reaching its target time.
    is_throttled: bool,
    revision: u64,
}

/// The settings.
impl Pace {
    pub(super) fn new() -> Self {
        Pace {
            is_playing: false,
            mode: SpeedMode::Automatic,
            locked_mode: None,
            eased_speed: 0.0,
            haste: 1.0,
            follows_reader: false,
            cues: Cues::None,
            wait: None,
            speed: 0.0,
            replay_end: None,
            event_budget: TICK_EVENTS,
            is_throttled: false,
            revision: 0,
        }
    }

    pub fn is_playing(&self) -> bool {
        self.is_playing
    }

    pub fn set_playing(&mut self, is_playing: bool) {
        self.is_playing = is_playing;
        self.revision += 1;
    }

    pub fn mode(&self) -> SpeedMode {
        self.mode
    }

    pub fn set_mode(&mut self, mode: SpeedMode) {
        self.mode = self.locked_mode.unwrap_or(mode);
        self.revision += 1;
    }

    /// Sets a speed that no lesson can change or hurry. `None` lifts the lock.
    pub fn lock_mode(&mut self, mode: Option<SpeedMode>) {
        self.locked_mode = mode;
        self.set_mode(self.mode);
        self.set_haste(self.haste);
    }

    /// Returns the current speed, in simulated seconds per real second.
    pub fn speed(&self) -> f64 {
        self.speed
    }

    /// Returns the speed that playback would have if it waited for no sentence.
    pub(super) fn usual_speed(&self) -> f64 {
        self.eased_speed * self.haste
    }

    /// Whether the automatic speed is hurrying through a wait, too fast for a message to be followed.
    pub fn is_hurrying(&self, timeline: &Timeline) -> bool {
        let mean_delays_per_second = self.speed() * 1e6 / speed::mean_delay(timeline.world());
        self.is_playing
            && self.mode == SpeedMode::Automatic
            && mean_delays_per_second > HURRIED_MEAN_DELAYS_PER_SECOND
    }

    pub fn haste(&self) -> f64 {
        self.haste
    }

    /// Multiplies the playback speed by `haste`. Slow passages stay slow relative to the rest.
    pub fn set_haste(&mut self, haste: f64) {
        self.haste = if self.locked_mode.is_some() { 1.0 } else { haste };
    }

    /// Sets whether the automatic speed waits for sentences and hurries to the consequences of the reader's
    /// actions. Lessons leave this off, because they have their own timing.
    pub fn set_follows_reader(&mut self, follows_reader: bool) {
        self.follows_reader = follows_reader;
    }

    pub(super) fn cues(&self) -> Cues {
        self.cues
    }

    pub fn set_cues(&mut self, cues: Cues) {
        self.cues = cues;
    }

    /// If a cue pauses playback at the playhead, returns the reason.
    pub fn cue_at_playhead(&self, timeline: &Timeline) -> Option<StopReason> {
        let (at, why) = self.cues.pause(timeline.current_branch())?;
        (at == timeline.current_instant().at).then_some(why)
    }

    pub(crate) fn pause_condition(&self) -> Option<&WaitCondition> {
        self.wait.as_ref()
    }

    pub fn set_pause_condition(&mut self, wait: Option<WaitCondition>) {
        self.wait = wait;
        self.revision += 1;
    }

    /// Whether playback is slower than intended because there are too many events to process.
    pub fn is_throttled(&self) -> bool {
        self.is_playing && self.is_throttled
    }

    /// Adapts the event budget so that ticks fit their share of a frame. `ms` is how long the last tick took,
    /// and `seconds` is the length of its frame.
    pub fn adapt_event_budget(&mut self, ms: f64, seconds: f64) {
        let part = TICK_SHARE * 1_000.0 * seconds.clamp(FRAME_MIN, TICK_MAX_SECONDS);
        let slower = (self.event_budget as f64 * part / ms.max(part)) as u64;
        let next = if ms > part { slower } else { self.event_budget + self.event_budget / 8 };
        self.event_budget = next.clamp(TICK_EVENTS_MIN, TICK_EVENTS);
    }

    /// Makes playback feel its way up to a full budget, because the run's events have turned out to be slow.
    pub(super) fn expect_slow_events(&mut self) {
        self.event_budget = self.event_budget.min(EVENTS_BETWEEN_CHECKS);
    }

    /// Hurries from each of a counterexample's actions to the next, up to the time `end` (µs). `None` ends that.
    pub(super) fn hurry_replay_until(&mut self, end: Option<Micros>) {
        self.replay_end = end;
    }

    /// Drops all plans, because the playhead has jumped.
    pub(super) fn after_jump(&mut self) {
        self.eased_speed = 0.0;
        self.speed = 0.0;
        self.replay_end = None;
    }

    /// Returns a counter that increases whenever a setting that the page shows changes.
    pub(super) fn revision(&self) -> u64 {
        self.revision
    }
}

/// The steps of a tick, in order.
impl Pace {
    /// Eases the speed for `seconds`, and returns it. `state` is asked only if the lab chooses its own speed.
    pub(super) fn wanted_speed(
        &mut self,
        timeline: &mut Timeline,
        seconds: f64,
        state: impl FnOnce(&Timeline, &Pace) -> ServiceState,
    ) -> Speed {
        let wish = self.speed_to_ease_to(timeline, state);
        self.eased_speed = speed::ease_speed(self.eased_speed, wish.factor, seconds * self.haste);
        Speed { factor: self.usual_speed(), ..wish }
    }

    fn speed_to_ease_to(
        &mut self,
        timeline: &mut Timeline,
        state: impl FnOnce(&Timeline, &Pace) -> ServiceState,
    ) -> Speed {
        self.record_ahead(timeline);
        if let SpeedMode::Fixed(exponent) = self.mode {
            return Speed::steady(libm::pow(10.0, exponent));
        }
        if let Some(own) = timeline.lab().backend().pace().filter(|_| !timeline.world().holds_messages()) {
            // Its speeds are too far apart to ease from one to the next.
            self.eased_speed = 0.0;
            let branch = timeline.current_branch();
            let (factor, until_us) = own.speed(&Playhead {
                world: timeline.world(),
                frame: timeline.frame(),
                state: state(timeline, self),
                inputs: &branch.inputs,
                trace: timeline.trace(),
                recorded_until: branch.last_recorded_instant().at,
            });
            return Speed { factor, until_us };
        }
        self.cues.measure_tempo(timeline);
        self.automatic_speed_at(timeline, timeline.playhead.time_us())
    }

    fn automatic_speed_at(&self, timeline: &Timeline, time: f64) -> Speed {
        let usual = self.cues.speed_at(timeline, time);
        let Some(end) = self.replay_end.filter(|end| time < *end as f64) else { return usual };
        // At the usual pace, a counterexample's deadline can be minutes away.
        let inputs = &timeline.current_branch().inputs;
        match inputs.partition_point(|timed| timed.when.at as f64 <= time) {
            0 => usual,
            next => {
                usual.towards(time, inputs.get(next).map_or(end, |it| it.when.at.min(end)), REPLAY_SECONDS)
            }
        }
    }

    /// Records far enough ahead of the playhead for the automatic speed to anticipate upcoming messages.
    fn record_ahead(&self, timeline: &mut Timeline) {
        let here = timeline.current_instant();
        let ahead = match timeline.lab().backend().pace() {
            Some(own) => own.lookahead_us(),
            None => speed::lookahead_us(timeline.world()),
        };
        let head = timeline.current_branch().last_recorded_instant();
        if head.at < here.at + ahead && head.events < here.events + TICK_EVENTS {
            let events = (here.events + TICK_EVENTS).min(head.events + self.event_budget);
            timeline.record_until(When { at: here.at + 2 * ahead, events });
        }
    }

    /// Returns the time (µs) that a tick of `seconds` should reach at this `speed`.
    pub(super) fn target_time_us(&mut self, timeline: &Timeline, speed: Speed, seconds: f64) -> f64 {
        self.speed = speed.factor;
        speed.time_after(timeline.playhead.time_us(), seconds, speed.factor)
    }

    /// Records up to the time `target` (µs), and returns the first stop on the way.
    pub(super) fn next_stop(&self, timeline: &mut Timeline, target: f64) -> Option<Stop> {
        let here = timeline.current_instant();
        let budget = self.tick_limit(timeline, target);
        timeline.record_until(budget);
        let branch = timeline.current_branch();
        let cue = self.cues.pause(branch).filter(|(at, _)| *at > here.at);
        let stops = [
            branch.first_violation_after(here).map(|when| (when, StopReason::Violation)),
            next_goal_instant(timeline).map(|when| (when, StopReason::Goal)),
            self.wait
                .as_ref()
                .and_then(|wait| wait.next_end(timeline))
                .map(|when| (when, StopReason::WaitEnded)),
            cue.map(|(at, why)| (When::after_all_events_at(at), why)),
        ];
        stops.into_iter().flatten().min_by_key(|(when, _)| *when).filter(|(when, _)| when.at <= budget.at)
    }

    /// Returns how far towards `target` a tick can get within the event budget, as a time in µs.
    pub(super) fn time_within_budget_us(&self, timeline: &Timeline, target: f64) -> f64 {
        let budget = within_recorded_slice(timeline, self.tick_limit(timeline, target));
        let last = timeline.trace().event(budget.events).filter(|event| event.at < target as Micros);
        last.map_or(target, |event| event.at as f64)
    }

    /// Moves the playhead to `stop` if given, or else towards `target` as far as the budget and a beat's `bound` allow.
    /// If the playhead falls short of `wished`, playback is marked as throttled.
    pub(super) fn advance(
        &mut self,
        timeline: &mut Timeline,
        target: f64,
        wished: f64,
        stop: Option<When>,
        bound: Option<When>,
    ) {
        let from = timeline.playhead.time_us();
        let limit = self.tick_limit(timeline, target);
        let limit = When { events: bound.map_or(limit.events, |it| it.events.min(limit.events)), ..limit };
        let when = within_recorded_slice(timeline, stop.unwrap_or(limit));
        timeline.play_to(when, stop.is_none().then_some(target));
        self.is_throttled = stop.is_none() && timeline.current_instant().at < wished as Micros;
        if self.is_throttled {
            let share = (timeline.playhead.time_us() - from) / (wished - from).max(1.0);
            self.eased_speed *= share;
            self.speed *= share;
        }
    }

    /// Returns the furthest instant on the way to `target` that a tick can reach within the event budget.
    fn tick_limit(&self, timeline: &Timeline, target: f64) -> When {
        When { at: target as Micros, events: timeline.current_instant().events + self.event_budget }
    }
}

/// What the narrator needs to know.
impl Pace {
    /// Whether playback slows down until a sentence has been read.
    pub(super) fn waits_for_reader(&self) -> bool {
        self.follows_reader && self.mode == SpeedMode::Automatic
    }

    /// Whether playback can be faster than usual. In a challenge or by hand, the reader needs the time to move. A
    /// program's own pace already skips what it can.
    pub(super) fn can_hurry(timeline: &Timeline) -> bool {
        let is_readers_move =
            timeline.current_branch().setup.goal.is_some() || timeline.world().holds_messages();
        !is_readers_move && !timeline.lab().runs_in_bursts()
    }

    /// Whether playback can skip ahead to a fault's consequence. Scenes and counterexamples have their own timing.
    pub(super) fn can_skip_ahead(&self, timeline: &Timeline) -> bool {
        let scene = timeline.current_branch().untouched_scene();
        Pace::can_hurry(timeline) && scene.is_none() && self.replay_end.is_none()
    }

    /// Estimates the speed that playback would have at the time `at` (µs) without beats.
    pub(super) fn speed_at(&self, timeline: &Timeline, at: Micros) -> f64 {
        if self.mode != SpeedMode::Automatic || timeline.lab().runs_in_bursts() {
            return self.usual_speed();
        }
        self.automatic_speed_at(timeline, at as f64).factor * self.haste
    }
}

/// Clamps `when` to the head if the time slice ran out, because it isn't yet known whether later events should
/// pause playback.
fn within_recorded_slice(timeline: &Timeline, when: When) -> When {
    let branch = timeline.current_branch();
    if branch.is_interrupted { when.min(branch.head.when()) } else { when }
}
