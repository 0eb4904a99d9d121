//! One frame of playback. The pace proposes a speed, the narrator fits it to the present beat, and the timeline goes
//! to the resulting instant.

use super::narrator::Narrator;
use super::pace::{Pace, Speed, Stop, StopReason, TICK_MAX_SECONDS};
use super::timeline::{RUN_EVENTS_MAX, Timeline};
use netsplit_sim::{Micros, When};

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

    /// Advances the runs to the same time, at the speed of the slowest. Returns each one's reason to pause, if any.
    pub fn run<const N: usize>(mut ticks: [Self; N]) -> [StopReason; N] {
        if ticks.iter().any(|tick| tick.timeline.current_instant().events >= RUN_EVENTS_MAX) {
            return [StopReason::RecordingFull; N];
        }
        let wishes = ticks.each_mut().map(Tick::wanted_speed);
        let speed = wishes.into_iter().fold(Speed::steady(f64::INFINITY), Speed::slower);
        let earliest = |times: [f64; N]| times.into_iter().fold(f64::INFINITY, f64::min);
        let wished =
            earliest(ticks.each_mut().map(|it| it.pace.target_time_us(it.timeline, speed, it.seconds)));

        let stops = ticks.each_mut().map(|tick| tick.pace.next_stop(tick.timeline, wished));
        let until = stops.iter().flatten().map(|(when, _)| when.at).fold(wished as Micros, Micros::min);
        let bounds =
            ticks.each_mut().map(|tick| tick.narrator.narration.plan(tick.timeline, tick.pace, until));
        let target = bounds.iter().flatten().map(|when| when.at as f64).fold(wished, f64::min);
        // A stop wins over a beat that rests at the same time, or the next tick would already be past it.
        let stops = stops.map(|stop| stop.filter(|(when, _)| when.at <= target as Micros));
        let first = stops.iter().flatten().map(|(when, _)| when.at).min();

        // Each run has an event budget per tick, so advance only as far as all can get.
        let reach = |tick: &Self| tick.pace.time_within_budget_us(tick.timeline, target);
        let reached = if N == 1 { target } else { earliest(ticks.each_ref().map(reach)) };
        std::array::from_fn(|side| {
            let tick = &mut ticks[side];
            let from = tick.timeline.playhead.time_us();
            let own = stops[side].map(|(when, _)| when).filter(|when| Some(when.at) == first);
            let stop = own.or(first.map(When::after_all_events_at));
            tick.pace.advance(tick.timeline, reached.max(from), target, stop, bounds[side]);
            let usual_seconds = (tick.timeline.playhead.time_us() - from) / 1e6 / tick.pace.usual_speed();
            tick.narrator.narration.after_tick(tick.timeline, tick.seconds, usual_seconds);
            tick.finish(stops[side])
        })
    }

    fn wanted_speed(&mut self) -> Speed {
        let state = |timeline: &Timeline, pace: &Pace| self.narrator.status(timeline, pace).state;
        let usual = self.pace.wanted_speed(self.timeline, self.seconds, state);
        self.narrator.narration.speed(self.timeline, self.pace, usual)
    }

    /// Returns the reason, if any, to pause after a tick that was due to end at `stop`.
    fn finish(&mut self, stop: Option<Stop>) -> StopReason {
        let here = self.timeline.current_instant();
        match stop {
            Some((when, why)) if when == here || when == When::after_all_events_at(here.at) => {
                self.narrator.narration.after_stop(self.pace, why);
                why
            }
            _ if self.timeline.world().is_stuck() => StopReason::Stuck,
            _ => StopReason::NotStopped,
        }
    }
}
