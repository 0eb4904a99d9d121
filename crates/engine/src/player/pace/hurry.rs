//! Hurries from the reader's action to its consequence, and through attempts that can't succeed. Ongoing work
//! always has some message in flight, so the usual pace would crawl through both.

use super::causes::{USUAL_DELAYS, was_under_way};
use super::outage::is_repair;
use super::{Player, pace, retention};
use netsplit_sim::{
    EventKind, Input, Label, Micros, NodeId, Operation, ServiceState, Status, StoryRecord, When,
};

/// The most time that the timeouts before a consequence take on the screen, in seconds.
const WAITING_SECONDS: f64 = 2.0;
/// The last round trip before a consequence, in mean delays, and the most seconds that it takes on the screen.
const APPROACH_MEAN_DELAYS: f64 = 2.5;
const APPROACH_SECONDS: f64 = 2.2;
/// How far ahead to look for a consequence, in mean delays and in events.
const HORIZON_MEAN_DELAYS: f64 = 400.0;
const HORIZON_EVENTS: u64 = 4_000;
/// In a system that still works, a milestone later than this probably has nothing to do with the action.
const WORKING_HORIZON_MEAN_DELAYS: f64 = 20.0;
/// An unusual milestone that follows a timeout within this many mean delays is part of the same consequence.
const SEQUEL_MEAN_DELAYS: f64 = 4.0;
/// At how many milestones the lab is asked whether it has recovered. Each answer can take a millisecond.
const STATUS_CHECKS_MAX: usize = 32;
/// At how many milestones playback slows down between a repair and the end of the recovery.
const MENDING_STEPS_MAX: usize = 2;
/// A milestone that occurs twice in this many lines before the action, and since the previous fault, is routine.
const ROUTINE_LINES: usize = 200;
/// For this many seconds after an action, attempts keep the usual pace, so that the reader sees one of them fail.
const PATIENCE_SECONDS: f64 = 6.0;
const RETRY_SPEEDUP: f64 = 4.0;
/// How many of the latest requests are checked for being overdue.
const REQUESTS_SEARCHED: usize = 200;

#[derive(Default)]
pub(super) struct Hurry {
    /// The seconds played since the reader's last fault or repair, or since the playhead jumped.
    seconds: f64,
    /// Whether the consequence has yet to be looked for.
    is_stale: bool,
    follows_repair: bool,
    /// See [`Player::is_old_news`].
    old_news: Vec<Label>,
    /// The times to slow down at, in order. The first is the current goal, and the last is the consequence.
    stops: Vec<Micros>,
    /// The value of `seconds` when playback left the previous stop.
    departed_at_seconds: f64,
    /// The lab's status, which says whose attempts are in vain. It is renewed every second.
    status: Option<Status>,
    /// The value of `seconds` at the reader's last action of any kind.
    acted_at_seconds: f64,
    /// The instant of the reader's last fault or repair, and the state in which it left the lab.
    change: Option<(When, ServiceState)>,
    /// The speed at which clients sit out their timeouts, and the time (µs) up to which it applies.
    overdue: Option<(f64, f64)>,
}

impl Player {
    /// Notes that the reader's `input` has changed the future.
    pub(super) fn expect_consequence(&mut self, input: &Input) {
        if matches!(
            input,
            Input::Command { .. }
                | Input::Work { .. }
                | Input::Deliver(_)
                | Input::Hold(_)
                | Input::Set { .. }
        ) {
            // The reader wants to watch these at the usual pace, unless a consequence is still to come.
            self.hurry.is_stale |= self.hurries_past(self.current_instant().at);
            self.hurry.overdue = None;
            self.hurry.status = None;
            // There is nothing to watch yet if a request has to queue behind an overdue one.
            if input.command().is_none_or(|(client, _)| self.waiting_since(client).is_none()) {
                self.hurry.acted_at_seconds = self.hurry.seconds;
            }
        } else {
            self.hurry = Hurry { is_stale: true, follows_repair: is_repair(input), ..Hurry::default() };
        }
    }

    /// Whether time `at` lies on the way to a consequence.
    pub(super) fn hurries_past(&self, at: Micros) -> bool {
        self.hurry.stops.last().is_some_and(|consequence| at < *consequence)
            && !self.hurry.stops.contains(&at)
    }

    /// Returns the seconds played since the reader's last fault or repair, or since the playhead jumped.
    pub(super) fn seconds_since_change(&self) -> f64 {
        self.hurry.seconds
    }

    /// Whether a line is about messages from before the reader blocked the system. Their success would seem to
    /// contradict the status.
    pub(super) fn is_leftover(&self, told: &StoryRecord) -> bool {
        matches!(self.hurry.change, Some((when, ServiceState::Blocked)) if was_under_way(self.trace(), told, when))
    }

    /// Whether a line's milestone was already common before the reader blocked the system. Holding the picture
    /// for it would only put off the effect of their action.
    pub(super) fn is_old_news(&self, told: &StoryRecord) -> bool {
        told.line.milestone.is_some_and(|milestone| self.hurry.old_news.contains(&milestone))
    }

    /// In a challenge, the reader needs the time for their next move. Programs are too slow to run far ahead.
    fn can_hurry(&self) -> bool {
        let branch = self.current_branch();
        self.follows_reader
            && branch.setup.goal.is_none()
            && !branch.has_slow_events()
            && !self.world().holds_messages()
    }

    pub(super) fn count_hurried_seconds(&mut self, seconds: f64) {
        let before = self.hurry.seconds;
        self.hurry.seconds += seconds;
        if self.hurry.seconds as u64 == before as u64 {
            return;
        }
        let watched = self.hurry.seconds - self.hurry.acted_at_seconds;
        let now = self.playhead_time_us();
        let is_hurrying =
            self.hurries_past(now as Micros) || self.hurry.overdue.is_some_and(|(_, goal)| now < goal);
        if self.hurry.change.is_some() && watched >= WAITING_SECONDS && !is_hurrying && self.can_hurry() {
            let approach = APPROACH_MEAN_DELAYS * pace::mean_delay(self.world());
            let goal = self.end_of_overdue_requests().map(|end| end as f64 - approach);
            self.hurry.overdue = goal.map(|goal| ((goal - now) / 1e6 / WAITING_SECONDS, goal));
        }
        if watched >= PATIENCE_SECONDS
            && self.can_hurry()
            && self.untouched_scene().is_none_or(|scene| scene.until < self.current_instant().at)
        {
            self.hurry.status = self.world().status();
        }
    }

    /// Returns the time by which the clients that the status counts as served are rid of their overdue requests.
    fn end_of_overdue_requests(&mut self) -> Option<Micros> {
        let world = self.world();
        let here = self.current_instant();
        let usual = USUAL_DELAYS * world.network_config().delay_max;
        let latest = world.client_operations().iter().rev().take(REQUESTS_SEARCHED);
        let overdue = latest.filter(|it| it.ended.is_none() && it.invoked + usual < here.at);
        let overdue: Vec<_> = overdue.map(|it| (it.client, it.invoked)).collect();
        if overdue.is_empty() {
            return None;
        }
        let status = world.status().filter(|it| {
            matches!(it.state, ServiceState::Working | ServiceState::Partial | ServiceState::Recovering)
        })?;
        let at = here.at + (HORIZON_MEAN_DELAYS * pace::mean_delay(world)) as Micros;
        self.branches[self.active].record_until(When { at, events: here.events + HORIZON_EVENTS });
        let is_awaited = |it: &&Operation| {
            overdue.contains(&(it.client, it.invoked)) && !status.unserved.contains(it.client)
        };
        self.recorded_operations().iter().filter(is_awaited).filter_map(|it| Some(it.ended.as_ref()?.0)).max()
    }

    /// Raises the `usual` speed where necessary. `limit` is the time (µs) at which it must be recomputed.
    pub(super) fn hurried_speed(&mut self, (usual, limit): (f64, f64)) -> (f64, f64) {
        if std::mem::take(&mut self.hurry.is_stale) {
            self.hurry.stops = self.can_hurry().then(|| self.find_stops()).flatten().unwrap_or_default();
            self.hurry.old_news = self.find_old_news();
        }
        let now = self.playhead_time_us();
        while matches!(self.hurry.stops[..], [reached, _, ..] if reached as f64 <= now) {
            self.hurry.stops.remove(0);
            self.hurry.departed_at_seconds = self.hurry.seconds;
        }
        let Some(consequence) = self.hurry.stops.first().map(|at| *at as f64).filter(|at| now < *at) else {
            let usual = if self.are_flights_in_vain() { usual * RETRY_SPEEDUP } else { usual };
            let faster = self.hurry.overdue.filter(|(speed, goal)| now < *goal && *speed > usual);
            return faster.unwrap_or((usual, limit));
        };
        let approach = consequence - APPROACH_MEAN_DELAYS * pace::mean_delay(self.world());
        let (goal, deadline) = if now < approach {
            (approach, WAITING_SECONDS)
        } else {
            (consequence, WAITING_SECONDS + APPROACH_SECONDS)
        };
        let spent = self.hurry.seconds - self.hurry.departed_at_seconds;
        let needed = (goal - now) / 1e6 / (deadline - spent).max(pace::FRAME);
        if needed > usual { (needed, goal) } else { (usual, limit.min(goal)) }
    }

    /// Whether there are messages to slow down for, but only from nodes that can't achieve anything.
    fn are_flights_in_vain(&self) -> bool {
        let Some(status) = &self.hurry.status else { return false };
        let is_stuck = |node: NodeId| {
            status.state == ServiceState::Blocked
                || status.unserved.contains(node)
                || status.sides.iter().any(|side| !side.is_working && side.nodes.contains(node))
        };
        let mut flights = pace::notable_flights(self.trace(), self.current_instant().at).peekable();
        flights.peek().is_some() && flights.all(|message| is_stuck(message.name.from))
    }

    /// Returns the time of the milestone that ends the lab's recovery, or else of the first unusual one.
    /// After a repair, the times of the first steps of the recovery come before it.
    fn find_stops(&mut self) -> Option<Vec<Micros>> {
        let here = self.current_instant();
        let status = self.world().status();
        let state = status.as_ref().map(|status| status.state);
        self.hurry.change = state.map(|state| (here, state));
        let mean_delays = match state {
            Some(ServiceState::Finished) => return None,
            Some(ServiceState::Working) => WORKING_HORIZON_MEAN_DELAYS,
            _ => HORIZON_MEAN_DELAYS,
        };
        let at = here.at + (mean_delays * pace::mean_delay(self.world())) as Micros;
        let events = here.events + HORIZON_EVENTS;
        self.branches[self.active].record_until(When { at, events });
        let later = self.trace().story_lines(self.story_line_count_at_playhead()..usize::MAX);
        let later =
            later.map(|(_, told)| told).take_while(|told| told.when.at <= at && told.when.events <= events);
        let milestones: Vec<&StoryRecord> =
            later.filter(|told| told.line.milestone.is_some() && !self.is_leftover(told)).collect();
        let is_unusual = |told: &StoryRecord| !self.is_routine(told, status.as_ref());
        let recovery =
            if state == Some(ServiceState::Recovering) { self.end_of_recovery(&milestones) } else { None };
        let place = recovery.or_else(|| milestones.iter().position(|told| is_unusual(told)))?;
        let first = milestones[place];
        // A milestone at a timeout can be a mere suspicion, which the outcome follows closely.
        let event = self.trace().event(first.when.events);
        let is_timeout = event.is_some_and(|event| matches!(event.kind, EventKind::Timer(_)));
        let soon = first.when.at + (SEQUEL_MEAN_DELAYS * pace::mean_delay(self.world())) as Micros;
        let next = milestones[place..].iter().find(|told| told.line.milestone != first.line.milestone);
        let sequel = next.filter(|told| is_timeout && told.when.at <= soon && is_unusual(told));
        let mut stops: Vec<&StoryRecord> = Vec::new();
        for told in milestones[..place].iter().filter(|_| self.hurry.follows_repair) {
            let is_new = stops.iter().all(|stop| stop.line.milestone != told.line.milestone);
            if stops.len() < MENDING_STEPS_MAX && is_new && self.precedents(told).next().is_none() {
                stops.push(told);
            }
        }
        stops.push(sequel.unwrap_or(&first));
        Some(stops.iter().map(|told| told.when.at).collect())
    }

    fn find_old_news(&self) -> Vec<Label> {
        if !matches!(self.hurry.change, Some((_, ServiceState::Blocked))) {
            return Vec::new();
        }
        let count = self.story_line_count_at_playhead();
        let earlier = self.trace().story_lines(count.saturating_sub(ROUTINE_LINES)..count);
        earlier.filter_map(|(_, told)| told.line.milestone.filter(|_| self.is_routine(told, None))).collect()
    }

    /// Whether a milestone was common before the action, or an unaffected node merely repeats it.
    fn is_routine(&self, told: &StoryRecord, status: Option<&Status>) -> bool {
        let is_unaffected = status.is_some_and(|it| {
            it.state == ServiceState::Partial
                && !told.line.named_nodes().any(|node| it.unserved.contains(node))
        });
        let mut alike = self.precedents(told);
        alike.next().is_some_and(|it| is_unaffected && it.node == told.node) || alike.next().is_some()
    }

    /// Returns the lines with the same milestone between the previous fault and the action, latest first.
    fn precedents(&self, told: &StoryRecord) -> impl Iterator<Item = &StoryRecord> {
        let count = self.story_line_count_at_playhead();
        let now = self.current_instant().at;
        let earlier = self.trace().story_lines(count.saturating_sub(ROUTINE_LINES)..count).rev();
        let earlier = earlier.map(|(_, it)| it).take_while(move |it| it.event.is_some() || it.when.at == now);
        earlier.filter(|it| it.line.milestone == told.line.milestone)
    }

    /// If a recovery ends only when the clients have their replies, the step before that is the one to watch.
    fn end_of_recovery(&self, milestones: &[&StoryRecord]) -> Option<usize> {
        let headline = self.world().status()?.headline;
        let is_at_server = |place: &usize| {
            let latest = self.recorded_operations().iter().rev().take(REQUESTS_SEARCHED);
            latest.filter_map(|it| it.ended.as_ref()).all(|(at, _)| *at != milestones[*place].when.at)
        };
        let first_with = |is_wanted: &dyn Fn(Status) -> bool| {
            self.first_with_status(milestones, is_wanted).filter(is_at_server)
        };
        first_with(&|status| status.state != ServiceState::Recovering)
            .or_else(|| first_with(&|status| status.headline != headline))
    }

    fn first_with_status(
        &self,
        milestones: &[&StoryRecord],
        is_wanted: &dyn Fn(Status) -> bool,
    ) -> Option<usize> {
        let branch = self.current_branch();
        let mut world = self.world().fork();
        let mut seen = self.inputs_at_playhead;
        milestones.iter().take(STATUS_CHECKS_MAX).position(|told| {
            retention::replay_inputs_until(
                &mut *world,
                &mut seen,
                &branch.inputs[..branch.head_inputs],
                told.when,
                None,
            );
            world.status().is_none_or(is_wanted)
        })
    }
}
