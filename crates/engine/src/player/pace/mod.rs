//! The pace: which instant to show next. It records ahead of the playhead, so that it can slow down for what is
//! worth watching and pause at exactly the right event.

mod consequence;
mod cues;
mod hurry;
mod replay;
mod speed;
mod stop_reason;
mod wait;

pub use cues::{Cues, SCENE_SECONDS};
pub use speed::SpeedMode;
pub(super) use speed::{FRAME, Speed, frames};
pub use stop_reason::StopReason;
pub use wait::WaitCondition;

use super::queries::next_goal_instant;
use super::slices::EVENTS_BETWEEN_CHECKS;
use super::timeline::Timeline;
use crate::lab::Playhead;
use hurry::Hurry;
use netsplit_sim::{Input, Micros, ServiceState, Status, StoryRecord, When};
use std::rc::Rc;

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
/// Each second of playback earns this many seconds by which it can later be delayed for a sentence.
const SPARE_SECONDS_PER_SECOND: f64 = 0.45;
/// The most spare seconds that can be saved up, or owed after a long sentence.
const SPARE_SECONDS_MAX: f64 = 3.0;
/// Playback is hurrying through a wait if more than this many mean delays pass in a second.
const HURRIED_MEAN_DELAYS_PER_SECOND: f64 = 4.0;

/// An instant at which playback must pause, and the reason.
pub(super) type Stop = (When, StopReason);

pub struct Pace {
    is_playing: bool,
    mode: SpeedMode,
    /// See [`Pace::lock_mode`].
    locked_mode: Option<SpeedMode>,
    /// The speed of the last tick, in simulated seconds per real second.
    speed: f64,
    /// A multiplier applied on top of `speed`.
    haste: f64,
    /// See [`Pace::set_follows_reader`].
    follows_reader: bool,
    cues: Cues,
    /// The condition that will pause playback, if any.
    wait: Option<WaitCondition>,
    /// The speed that the narrator allowed in the last tick, in simulated seconds per real second.
    speed_limit: f64,
    /// See [`Pace::spare_seconds`].
    spare_seconds: f64,
    hurry: Hurry,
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
            speed: 0.0,
            haste: 1.0,
            follows_reader: false,
            cues: Cues::None,
            wait: None,
            speed_limit: f64::INFINITY,
            spare_seconds: 0.0,
            hurry: Hurry::default(),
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
        self.usual_speed().min(self.speed_limit)
    }

    /// Returns the speed that playback would have if it waited for no sentence.
    pub(super) fn usual_speed(&self) -> f64 {
        self.speed * self.haste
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

    /// Notes that the reader has just applied `input`.
    pub(super) fn after_action(&mut self, timeline: &Timeline, input: &Input) {
        self.spare_seconds = (self.spare_seconds + SPARE_SECONDS_MAX).min(SPARE_SECONDS_MAX);
        self.hurry.expect_consequence(timeline, input);
        self.replay_end = None;
    }

    /// Treats the run's own fault at the time `at` (µs) like one of the reader's, and hurries on to its consequence.
    pub fn expect_fault_at(&mut self, at: Micros) {
        self.hurry.expect_fault_at(at);
    }

    /// Hurries from each of a counterexample's actions to the next, up to the time `end` (µs).
    pub(super) fn hurry_replay_until(&mut self, end: Option<Micros>) {
        self.replay_end = end;
    }

    /// Drops all plans, because the playhead has jumped.
    pub(super) fn after_jump(&mut self) {
        self.speed = 0.0;
        self.speed_limit = f64::INFINITY;
        self.spare_seconds = 0.0;
        self.hurry = Hurry::default();
        self.replay_end = None;
    }

    /// Returns a counter that increases whenever a setting that the page shows changes.
    pub(super) fn revision(&self) -> u64 {
        self.revision
    }
}

/// The steps of a tick, in order.
impl Pace {
    /// Returns the speed that playback should have now. `state` is asked only if the lab chooses its own speed.
    pub(super) fn wanted_speed(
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
            self.speed = 0.0;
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
        let usual = self.cues.speed_at(timeline, timeline.playhead.time_us());
        self.hurry.plan(timeline, self.follows_reader);
        let usual = self.hurry.speed(timeline, usual);
        self.replay_end.map_or(usual, |end| replay::speed(timeline, end, usual))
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

    /// Eases the speed towards `wish`, and returns the time (µs) that a tick of `seconds` should reach without
    /// exceeding the narrator's `limit`.
    pub(super) fn target_time_us(
        &mut self,
        timeline: &Timeline,
        wish: Speed,
        limit: Speed,
        seconds: f64,
    ) -> f64 {
        self.speed = speed::ease_speed(self.speed, wish.factor, seconds * self.haste);
        self.speed_limit = limit.factor;
        let usual = self.usual_speed();
        let played = if limit.factor < usual { seconds * limit.factor / usual } else { seconds };
        let earned = played * SPARE_SECONDS_PER_SECOND - (seconds - played);
        self.spare_seconds = (self.spare_seconds + earned).clamp(-SPARE_SECONDS_MAX, SPARE_SECONDS_MAX);
        let now = timeline.playhead.time_us();
        wish.time_after(now, seconds, self.speed()).min(limit.until_us.max(now))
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

    /// Moves the playhead to `stop` if given, or else towards `target` as far as the budget allows. If the
    /// playhead falls short of `wished`, playback is marked as throttled.
    pub(super) fn advance(&mut self, timeline: &mut Timeline, target: f64, wished: f64, stop: Option<When>) {
        let from = timeline.playhead.time_us();
        let when = within_recorded_slice(timeline, stop.unwrap_or_else(|| self.tick_limit(timeline, target)));
        timeline.play_to(when, stop.is_none().then_some(target));
        self.is_throttled = stop.is_none() && timeline.current_instant().at < wished as Micros;
        if self.is_throttled {
            self.speed *= (timeline.playhead.time_us() - from) / (wished - from).max(1.0);
        }
    }

    /// Notes that the reader has watched for another `seconds`. `service` returns the status of the service.
    pub(super) fn finish_tick(
        &mut self,
        timeline: &mut Timeline,
        seconds: f64,
        service: impl FnOnce(&Timeline, &Pace) -> Rc<Status>,
    ) {
        // A fixed speed never hurries, so it can do without the forecast.
        if self.hurry.count_seconds(timeline, seconds) && self.waits_for_reader() {
            let status = service(timeline, self);
            self.hurry.reconsider(timeline, status);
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

    /// Whether playback can wait for a milestone without putting off the consequence of the reader's action.
    /// On the way to a pause that the reader has asked for, or to the end of a counterexample, it does so only while it
    /// has time to spare.
    pub(super) fn waits_for_milestone(&self, timeline: &Timeline, told: &StoryRecord) -> bool {
        let is_on_its_way = self.wait.is_some() || self.replay_end.is_some_and(|end| told.when.at < end);
        self.waits_for_reader()
            && (!is_on_its_way || self.spare_seconds > 0.0)
            && !self.hurry.is_leftover(timeline.trace(), told)
            && !self.hurry.is_old_news(told)
            && !self.hurry.hurries_past(told.when.at)
    }

    /// Returns by how many seconds playback can be delayed for a sentence that could be skipped. It has to earn
    /// them, so such sentences never make a run much longer.
    pub(super) fn spare_seconds(&self) -> f64 {
        if self.waits_for_reader() { self.spare_seconds.max(0.0) } else { 0.0 }
    }

    /// Returns within how many seconds the consequence of the reader's action has to be shown, or infinity.
    pub(super) fn seconds_to_deadline(&self, timeline: &Timeline) -> f64 {
        self.hurry.seconds_to_deadline(timeline.current_instant().at)
    }

    /// Estimates the seconds that playback needs to reach the time `at`, if it waits for no sentence. The result is at
    /// most `most`.
    pub(super) fn seconds_until(&self, timeline: &Timeline, at: Micros, most: f64) -> f64 {
        let now = timeline.playhead.time_us();
        if timeline.lab().runs_in_bursts() {
            return ((at as f64 - now) / 1e6 / self.speed()).min(most);
        }
        let speed_at = |time| self.hurry.foreseen_speed(timeline, time, self.cues.speed_at(timeline, time));
        speed::seconds_between(speed_at, now, at as f64, most * self.haste) / self.haste
    }

    /// Whether the picture and the status have moved on from a line, because it is left over from before the
    /// reader's action or because whatever its event sent has arrived.
    pub(super) fn has_left_behind(&self, timeline: &Timeline, told: &StoryRecord) -> bool {
        let delay = timeline.world().network_config().delay_max;
        self.hurry.is_leftover(timeline.trace(), told) || told.when.at + delay < timeline.current_instant().at
    }
}

/// Clamps `when` to the head if the time slice ran out, because it isn't yet known whether later events should
/// pause playback.
fn within_recorded_slice(timeline: &Timeline, when: When) -> When {
    let branch = timeline.current_branch();
    if branch.is_interrupted { when.min(branch.head.when()) } else { when }
}
