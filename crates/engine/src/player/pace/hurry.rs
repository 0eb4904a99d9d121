//! Hurries from the reader's action to its consequence, and through attempts that can't succeed. Ongoing work
//! always has some message in flight, so the usual pace would crawl through both.

use super::consequence::{end_of_overdue_requests, find_stops, routine_milestones};
use super::speed::{FRAME, Speed, mean_delay, notable_flights};
use crate::player::input_kinds::is_repair;
use crate::player::queries::{waiting_since, was_under_way};
use crate::player::timeline::Timeline;
use crate::status::is_on_failing_side;
use netsplit_sim::{Input, Label, Micros, NodeId, ServiceState, Status, StoryRecord, Trace, When};
use std::rc::Rc;

/// The most time that the timeouts before a consequence take on the screen, in seconds.
const WAITING_SECONDS: f64 = 1.7;
/// The last round trip before a consequence, in mean delays, and the most seconds that it takes on the screen.
const APPROACH_MEAN_DELAYS: f64 = 2.5;
const APPROACH_SECONDS: f64 = 2.6;
/// A sentence on the way can put off the consequence until this many seconds after the action.
const DEADLINE_SECONDS: f64 = 4.8;
/// For this many seconds after an action, attempts keep the usual pace, so that the reader sees one of them fail.
const PATIENCE_SECONDS: f64 = 6.0;
const RETRY_SPEEDUP: f64 = 4.0;

#[derive(Default)]
pub(super) struct Hurry {
    /// The seconds played since the reader's last fault or repair, or since the playhead jumped.
    seconds: f64,
    /// Whether the consequence has yet to be looked for.
    is_stale: bool,
    follows_repair: bool,
    /// See [`Hurry::is_old_news`].
    old_news: Vec<Label>,
    /// The times to slow down at, in order. The first is the current goal, and the last is the consequence.
    stops: Vec<Micros>,
    /// The value of `seconds` when playback left the previous stop.
    departed_at_seconds: f64,
    /// The lab's status, which says whose attempts are in vain. It is renewed every second.
    status: Option<Rc<Status>>,
    /// The value of `seconds` at the reader's last action of any kind.
    acted_at_seconds: f64,
    /// The instant of the reader's last fault or repair, and the state in which it left the lab.
    change: Option<(When, ServiceState)>,
    /// The speed at which clients sit out their timeouts.
    overdue: Option<Speed>,
    /// See [`Pace::expect_fault_at`](super::Pace::expect_fault_at).
    coming_fault: Option<Micros>,
}

impl Hurry {
    pub fn expect_fault_at(&mut self, at: Micros) {
        self.coming_fault = Some(at);
    }

    /// Notes that the reader's `input` has changed the future.
    pub fn expect_consequence(&mut self, timeline: &Timeline, input: &Input) {
        if matches!(
            input,
            Input::Command { .. }
                | Input::Work { .. }
                | Input::Deliver(_)
                | Input::Timeout(_)
                | Input::Hold(_)
                | Input::Set { .. }
        ) {
            // The reader wants to watch these at the usual pace, unless a consequence is still to come.
            self.is_stale |= self.hurries_past(timeline.current_instant().at);
            self.overdue = None;
            self.status = None;
            // There is nothing to watch yet if a request has to queue behind an overdue one.
            if input.command().is_none_or(|(client, _)| waiting_since(timeline, client).is_none()) {
                self.acted_at_seconds = self.seconds;
            }
        } else {
            *self = Hurry { is_stale: true, follows_repair: is_repair(input), ..Hurry::default() };
        }
    }

    /// Whether time `at` lies on the way to a consequence.
    pub fn hurries_past(&self, at: Micros) -> bool {
        self.stops.last().is_some_and(|consequence| at < *consequence) && !self.stops.contains(&at)
    }

    /// Whether a line is about messages from before the reader blocked the system. Their success would seem to
    /// contradict the status.
    pub fn is_leftover(&self, trace: &Trace, told: &StoryRecord) -> bool {
        matches!(self.change, Some((when, ServiceState::Blocked)) if was_under_way(trace, told, when))
    }

    /// Whether a line's milestone was already common before the reader blocked the system. Holding the picture
    /// for it would only put off the effect of their action.
    pub fn is_old_news(&self, told: &StoryRecord) -> bool {
        told.line.milestone.is_some_and(|milestone| self.old_news.contains(&milestone))
    }

    /// Notes that the reader has watched for another `seconds`. Returns `true` once a second, if hurrying is possible.
    pub fn count_seconds(&mut self, timeline: &Timeline, seconds: f64) -> bool {
        let before = self.seconds;
        self.seconds += seconds;
        self.seconds as u64 != before as u64 && can_hurry(timeline)
    }

    /// Looks for new reasons to hurry. `status` is that of the service.
    pub fn reconsider(&mut self, timeline: &mut Timeline, status: Rc<Status>) {
        let watched = self.seconds - self.acted_at_seconds;
        let now = timeline.playhead.time_us();
        let is_hurrying =
            self.hurries_past(now as Micros) || self.overdue.is_some_and(|speed| now < speed.until_us);
        if self.change.is_some() && watched >= WAITING_SECONDS && !is_hurrying {
            let approach = APPROACH_MEAN_DELAYS * mean_delay(timeline.world());
            let goal = end_of_overdue_requests(timeline, &status).map(|end| end as f64 - approach);
            self.overdue =
                goal.map(|goal| Speed { factor: (goal - now) / 1e6 / WAITING_SECONDS, until_us: goal });
        }
        if watched >= PATIENCE_SECONDS
            && timeline
                .current_branch()
                .untouched_scene()
                .is_none_or(|scene| scene.until < timeline.current_instant().at)
        {
            self.status = Some(status);
        }
    }

    /// Looks for the consequence of the reader's last action, unless it is known.
    pub fn plan(&mut self, timeline: &mut Timeline, follows_reader: bool) {
        if self.coming_fault.is_some_and(|at| timeline.current_instant().at > at) {
            *self = Hurry { is_stale: true, ..Hurry::default() };
        }
        if !std::mem::take(&mut self.is_stale) {
            return;
        }
        self.stops.clear();
        if follows_reader && can_hurry(timeline) {
            let status = timeline.world().status_without_remedy();
            self.change = status.as_ref().map(|status| (timeline.current_instant(), status.state));
            self.stops = find_stops(timeline, status.as_ref(), self.follows_repair).unwrap_or_default();
        }
        let is_blocked = matches!(self.change, Some((_, ServiceState::Blocked)));
        self.old_news = if is_blocked { routine_milestones(timeline) } else { Vec::new() };
    }

    /// Raises the `usual` speed where necessary.
    pub fn speed(&mut self, timeline: &Timeline, usual: Speed) -> Speed {
        let now = timeline.playhead.time_us();
        while matches!(self.stops[..], [reached, _, ..] if reached as f64 <= now) {
            self.stops.remove(0);
            self.departed_at_seconds = self.seconds;
        }
        self.foreseen_speed(timeline, now, usual)
    }

    /// Returns the speed that playback is expected to have at `time` (µs), which is at or after the playhead.
    pub fn foreseen_speed(&self, timeline: &Timeline, time: f64, usual: Speed) -> Speed {
        let Some(consequence) = self.stops.first().map(|at| *at as f64).filter(|at| time < *at) else {
            let is_in_vain = self.are_flights_in_vain(timeline, time as Micros);
            let factor = if is_in_vain { usual.factor * RETRY_SPEEDUP } else { usual.factor };
            let faster = self.overdue.filter(|speed| time < speed.until_us && speed.factor > factor);
            return faster.unwrap_or(Speed { factor, ..usual });
        };
        let now = timeline.playhead.time_us();
        let spent = self.seconds - self.departed_at_seconds;
        let approach = consequence - APPROACH_MEAN_DELAYS * mean_delay(timeline.world());
        let (start, goal, seconds) = match () {
            () if time < approach => (now, approach, WAITING_SECONDS - spent),
            () if now < approach => (approach, consequence, APPROACH_SECONDS),
            () => (now, consequence, WAITING_SECONDS + APPROACH_SECONDS - spent),
        };
        let needed = (goal - start) / 1e6 / seconds.max(FRAME);
        if needed > usual.factor {
            Speed { factor: needed, until_us: goal }
        } else {
            Speed { until_us: usual.until_us.min(goal), ..usual }
        }
    }

    /// Returns the seconds that are left to reach the next stop after the time `at`, or infinity without one.
    pub fn seconds_to_deadline(&self, at: Micros) -> f64 {
        let has_stop = self.stops.first().is_some_and(|stop| at < *stop);
        if has_stop { DEADLINE_SECONDS - (self.seconds - self.departed_at_seconds) } else { f64::INFINITY }
    }

    /// Whether there are messages to slow down for, but only from nodes that can't achieve anything.
    fn are_flights_in_vain(&self, timeline: &Timeline, at: Micros) -> bool {
        let Some(status) = &self.status else { return false };
        let is_stuck = |node: NodeId| {
            status.state == ServiceState::Blocked
                || status.unserved.contains(node)
                || is_on_failing_side(status, node)
        };
        let mut flights = notable_flights(timeline.trace(), at).peekable();
        flights.peek().is_some() && flights.all(|message| is_stuck(message.name.from))
    }
}

/// In a challenge, the reader needs the time for their next move. Programs are too slow to run far ahead.
fn can_hurry(timeline: &Timeline) -> bool {
    let branch = timeline.current_branch();
    branch.setup.goal.is_none() && !branch.has_slow_events() && !timeline.world().holds_messages()
}
