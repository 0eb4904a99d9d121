//! Automatic playback speed. Messages that change state move slowly enough to watch, while routine traffic
//! passes quickly unless nothing else is happening.

use netsplit_sim::{DeliveryStatus, MessageRecord, Micros, Sim, Tone, Trace};

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum SpeedMode {
    /// The speed adapts to the messages in flight.
    Automatic,
    /// A fixed speed, given as a power of ten: -3 is 1/1000× and 2 is 100×.
    Fixed(f64),
}

impl SpeedMode {
    /// Returns how many times as long as usual a step is shown that takes no simulated time.
    pub fn slowness(self) -> f64 {
        /// The automatic speed shows a message at about this power of ten.
        const USUAL: f64 = -2.0;
        match self {
            SpeedMode::Automatic => 1.0,
            SpeedMode::Fixed(exponent) => libm::pow(10.0, USUAL - exponent).max(1.0),
        }
    }
}

/// The speed that playback should have.
#[derive(Clone, Copy)]
pub struct Speed {
    /// In simulated seconds per real second.
    pub factor: f64,
    /// The simulated time at which the speed must be chosen again.
    pub until_us: f64,
}

impl Speed {
    pub fn steady(factor: f64) -> Self {
        Speed { factor, until_us: f64::INFINITY }
    }

    #[must_use]
    pub fn slower(self, other: Speed) -> Self {
        Speed { factor: self.factor.min(other.factor), until_us: self.until_us.min(other.until_us) }
    }

    /// Raises the speed so that the rest of the way from `now_us` to the time `goal` would take `seconds`. Playback
    /// thus covers any distance quickly, and slows down as it arrives.
    #[must_use]
    pub fn towards(self, now_us: f64, goal: Micros, seconds: f64) -> Self {
        let factor = (goal as f64 - now_us) / 1e6 / seconds;
        if factor > self.factor { Speed { factor, until_us: goal as f64 } } else { self }
    }

    /// Returns the simulated time (µs) that playback reaches from `now_us` in `seconds`, having eased to `factor`.
    pub fn time_after(self, now_us: f64, seconds: f64, factor: f64) -> f64 {
        (now_us + seconds * factor * 1e6).min(self.until_us.max(now_us + 1.0))
    }
}

/// How long a message stays on screen if it changes state, in seconds.
const FLIGHT_SCREEN_SECONDS: f64 = 1.5;
/// The minimum time that a message stays on screen when many are in flight, in seconds.
const FLIGHT_SCREEN_SECONDS_MIN: f64 = 0.6;
/// If more than this many messages are in flight, each gets less time on screen.
const FLIGHTS_BEFORE_SPEEDUP: f64 = 8.0;
/// While nothing notable is in flight, the speed is chosen so that the rest of the gap would take this many
/// seconds. Playback therefore slows down as the next message approaches.
const IDLE_GAP_SCREEN_SECONDS: f64 = 0.7;
/// The baseline speed while nothing notable is in flight, in mean delays per second.
const IDLE_MEAN_DELAYS_PER_SECOND: f64 = 8.0;
/// How long a heartbeat stays on screen while nothing else is happening, in seconds.
const HEARTBEAT_SCREEN_SECONDS: f64 = 0.7;
/// Of a gap between notable messages, only this many mean delays at its end are slowed down for heartbeats.
const HEARTBEAT_MEAN_DELAYS: f64 = 2.0;
/// With more nodes than this, nobody would follow a single heartbeat.
const HEARTBEAT_NODES_MAX: usize = 12;
/// The speed when messages are delivered by hand, in mean delays per second. It is low so that the user's
/// actions stay close together.
const MANUAL_MEAN_DELAYS_PER_SECOND: f64 = 1.0;
/// How far the player records ahead, in mean delays.
const LOOKAHEAD_MEAN_DELAYS: f64 = 100.0;
/// The frame duration used to estimate viewing time, in seconds.
pub const FRAME: f64 = 1.0 / 30.0;
/// How many earlier messages to examine, for example when looking for a previous loss on the same link.
const LOOKBACK_MESSAGES: u64 = 64;
/// When playback speeds up, its speed grows by a factor of e this many times a second.
const ACCELERATION_PER_SECOND: f64 = 6.0;

/// The mean one-way delay, in µs.
pub fn mean_delay(world: &dyn Sim) -> f64 {
    let network = world.network_config();
    (network.delay_min as f64 + network.delay_max as f64).max(2_000.0) / 2.0
}

/// Returns how far ahead of the playhead the recording must extend, in µs.
pub(super) fn lookahead_us(world: &dyn Sim) -> Micros {
    // Playback speeds through a wait only if it can see the end.
    ((mean_delay(world) * LOOKAHEAD_MEAN_DELAYS) as Micros).max(world.longest_timeout())
}

/// Returns the speed while no notable message is in flight or in sight.
pub(super) fn idle_speed(world: &dyn Sim) -> f64 {
    mean_delay(world)
        * if world.holds_messages() { MANUAL_MEAN_DELAYS_PER_SECOND } else { IDLE_MEAN_DELAYS_PER_SECOND }
        / 1e6
}

/// Returns the speed at `time` (µs).
pub(super) fn automatic_speed_at(trace: &Trace, world: &dyn Sim, time: f64) -> Speed {
    let cruise = idle_speed(world);
    let at = time as Micros;
    let lengths =
        notable_flights(trace, at).map(|message| message.ends.saturating_sub(message.sent).max(1_000));
    let (count, shortest) =
        lengths.fold((0_u32, Micros::MAX), |(count, shortest), length| (count + 1, shortest.min(length)));
    if count > 0 {
        let seconds = (FLIGHT_SCREEN_SECONDS * FLIGHTS_BEFORE_SPEEDUP / f64::from(count))
            .clamp(FLIGHT_SCREEN_SECONDS_MIN, FLIGHT_SCREEN_SECONDS);
        return Speed::steady(shortest as f64 / 1e6 / seconds);
    }
    let Some(next) = next_notable(trace, at) else { return Speed::steady(cruise) };
    let gap = (next as f64 - time).max(0.0) / 1e6 / IDLE_GAP_SCREEN_SECONDS;
    Speed { factor: gap.max(cruise), until_us: next as f64 }
}

/// Lowers the `usual` speed at `time` (µs) so that heartbeats can be seen to travel, where that costs little time.
pub(super) fn slowed_for_heartbeats(usual: Speed, trace: &Trace, world: &dyn Sim, time: f64) -> Speed {
    let delay = mean_delay(world);
    let factor = delay / 1e6 / HEARTBEAT_SCREEN_SECONDS;
    let is_early_in_gap = usual.until_us.is_finite() && usual.until_us - time > HEARTBEAT_MEAN_DELAYS * delay;
    if usual.factor <= factor || is_early_in_gap || world.node_names().len() > HEARTBEAT_NODES_MAX {
        return usual;
    }
    let flying = trace.messages_in_flight(time as Micros, 0);
    let travels = |(_, message): &&(u64, &MessageRecord)| !message.is_held() && !is_lost(message);
    let Some((newest, _)) = flying.iter().rfind(travels) else { return usual };
    // Where even the clients' requests are routine, the subject is their sum, which takes long to develop.
    let is_load = |message: &MessageRecord| message.style.routine && message.style.tone == Tone::Client;
    let mut recent = (newest.saturating_sub(LOOKBACK_MESSAGES)..=*newest).filter_map(|n| trace.message(n));
    if recent.any(is_load) { usual } else { Speed { factor, ..usual } }
}

fn is_lost(message: &MessageRecord) -> bool {
    matches!(message.fate, DeliveryStatus::Lost(_))
}

/// Whether the reader has a message to follow at time `at`.
pub fn is_flowing(trace: &Trace, at: Micros) -> bool {
    notable_flights(trace, at).next().is_some()
}

/// Iterates over the messages in flight at time `at` that are worth slowing down for.
fn notable_flights(trace: &Trace, at: Micros) -> impl Iterator<Item = &MessageRecord> {
    let flying = trace.messages_in_flight(at, 0).into_iter();
    let flying = flying.filter(move |(_, message)| message.ends > at && message.ends != Micros::MAX);
    flying.filter(move |(n, message)| is_notable(trace, *n, message)).map(|(_, message)| message)
}

/// Iterates over the simulated times (µs) that playback from `from` to `to` would show, one per [`FRAME`].
pub fn frames(trace: &Trace, world: &dyn Sim, from: Micros, to: Micros) -> impl Iterator<Item = f64> {
    let mut factor = 0.0;
    let next = move |time: &f64| {
        let wish = automatic_speed_at(trace, world, *time);
        factor = ease_speed(factor, wish.factor, FRAME);
        Some(wish.time_after(*time, FRAME, factor))
    };
    std::iter::successors(Some(from as f64), next).take_while(move |time| *time < to as f64)
}

/// Returns the time at which the first notable message after `at` is sent, if one has been recorded.
fn next_notable(trace: &Trace, at: Micros) -> Option<Micros> {
    let first = netsplit_sim::first_index_where(trace.messages.len(), |i| {
        trace.messages.get(i).is_some_and(|message| message.sent > at)
    });
    let mut later = (first as u64..).zip(trace.messages.iter_from(first));
    later.find(|(n, message)| is_notable(trace, *n, message)).map(|(_, message)| message.sent)
}

/// Whether message `n` is worth slowing down for. Routine messages aren't, and neither are repeated losses on
/// the same link.
fn is_notable(trace: &Trace, n: u64, message: &MessageRecord) -> bool {
    if message.style.routine || !is_lost(message) {
        return !message.style.routine;
    }
    let way = |message: &MessageRecord| (message.name.from, message.name.to);
    let earlier = (n.saturating_sub(LOOKBACK_MESSAGES)..n).rev().filter_map(|n| trace.message(n));
    let mut same_way = earlier.filter(|other| way(other) == way(message) && !other.style.routine);
    !same_way.next().is_some_and(is_lost)
}

/// Eases the speed towards `new`. Speeding up is gradual, but slowing down is immediate, so that the start of
/// an important message isn't rushed.
pub(super) fn ease_speed(old: f64, new: f64, seconds: f64) -> f64 {
    if old <= 0.0 || new <= old {
        return new;
    }
    (old * libm::exp(seconds * ACCELERATION_PER_SECOND)).min(new)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn playback_speeds_up_gradually_and_slows_down_immediately() {
        let faster = ease_speed(1.0, 100.0, FRAME);
        assert!(1.0 < faster && faster < 2.0, "{faster}");
        assert_eq!(ease_speed(100.0, 1.0, FRAME), 1.0);
        assert_eq!(ease_speed(0.0, 100.0, FRAME), 100.0);
    }

    #[test]
    fn a_frame_stops_where_the_speed_must_be_chosen_again() {
        let speed = Speed { factor: 1.0, until_us: 500.0 };
        assert_eq!(speed.time_after(0.0, FRAME, speed.factor), 500.0);
    }
}
