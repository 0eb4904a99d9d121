//! One frame of playback. The pace proposes an instant, the narrator can slow it down for a sentence, and the
//! timeline goes there.

use super::narrator::Narrator;
use super::pace::{Pace, Speed, Stop, StopReason, TICK_MAX_SECONDS};
use super::timeline::{RUN_EVENTS_MAX, Timeline};
use netsplit_sim::When;

pub struct Tick<'a> {
    timeline: &'a mut Timeline,
    pace: &'a mut Pace,
    narrator: &'a mut Narrator,
    /// The real time that has passed.
    seconds: f64,
}

impl<'a> Tick<'a> {
    pub fn new(
        timeline: &'a mut Timeline,
        pace: &'a mut Pace,
        narrator: &'a mut Narrator,
        seconds: f64,
    ) -> Self {
        Tick { timeline, pace, narrator, seconds: seconds.clamp(0.0, TICK_MAX_SECONDS) }
    }

    /// Advances one run, and returns the reason to pause, if any.
    pub fn run(mut self) -> StopReason {
        if self.is_recording_full() {
            return StopReason::RecordingFull;
        }
        let wish = self.wanted_speed();
        let target = self.target_time_us(wish);
        let stop = self.pace.next_stop(self.timeline, target);
        self.pace.advance(self.timeline, target, target, stop.map(|(when, _)| when));
        self.finish(stop)
    }

    /// Advances two runs to the same time, at the slower one's speed.
    pub fn run_both(mut ticks: [Self; 2]) -> [StopReason; 2] {
        if ticks.iter().any(Tick::is_recording_full) {
            return [StopReason::RecordingFull; 2];
        }
        let [left, right] = ticks.each_mut().map(Tick::wanted_speed);
        let wish =
            Speed { factor: left.factor.min(right.factor), until_us: left.until_us.min(right.until_us) };
        let [left, right] = ticks.each_mut().map(|tick| tick.target_time_us(wish));
        let target = left.min(right);
        let stops = ticks.each_mut().map(|tick| tick.pace.next_stop(tick.timeline, target));
        let first = stops.iter().flatten().map(|(when, _)| when.at).min();
        // Each side has an event budget per tick, so advance only as far as both can get.
        let [left, right] =
            ticks.each_ref().map(|tick| tick.pace.time_within_budget_us(tick.timeline, target));
        let reached = left.min(right);
        std::array::from_fn(|side| {
            let tick = &mut ticks[side];
            let own = stops[side].map(|(when, _)| when).filter(|when| Some(when.at) == first);
            tick.pace.advance(tick.timeline, reached, target, own.or(first.map(When::after_all_events_at)));
            tick.finish(stops[side])
        })
    }

    fn is_recording_full(&self) -> bool {
        self.timeline.current_instant().events >= RUN_EVENTS_MAX
    }

    fn wanted_speed(&mut self) -> Speed {
        self.pace.wanted_speed(self.timeline, |timeline, pace| self.narrator.status(timeline, pace).state)
    }

    fn target_time_us(&mut self, wish: Speed) -> f64 {
        let limit = self.narrator.speed_limit(self.timeline, self.pace);
        self.pace.target_time_us(self.timeline, wish, limit, self.seconds)
    }

    /// Returns the reason, if any, to pause after a tick that was due to end at `stop`.
    fn finish(&mut self, stop: Option<Stop>) -> StopReason {
        let seconds = self.seconds * self.pace.haste();
        self.pace.finish_tick(self.timeline, seconds, |timeline, pace| self.narrator.service(timeline, pace));
        // Haste speeds up the run, but not the reader.
        self.narrator.after_tick(self.timeline, self.pace, self.seconds);
        let here = self.timeline.current_instant();
        match stop {
            Some((when, why)) if when == here || when == When::after_all_events_at(here.at) => {
                self.narrator.after_stop(self.timeline);
                why
            }
            _ if self.timeline.world().is_stuck() => StopReason::Stuck,
            _ => StopReason::NotStopped,
        }
    }
}
