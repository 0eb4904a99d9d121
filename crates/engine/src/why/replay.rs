//! Replays a run without some of its actions, and looks for the outcome.
//!
//! The functions are `async` only so that [`Inquiry::advance`](super::Inquiry::advance) can interrupt them.

use super::case::Case;
use super::outcome::{Outcome, response_time};
use super::progress::Progress;
use crate::status::service_status_without_remedy;
use netsplit_sim::{
    Input, Micros, PropertyStatus, RunOutcome, ServiceState, Sim, Status, StoryRecord, Trace, When,
};
use std::task::Poll;

/// How many events of a built-in lab run between two chances to pause.
const EVENTS_BETWEEN_PAUSES: u64 = 200;
/// How often a status that is still changing is checked during the grace period.
const STATUS_CHECKS: u64 = 8;

/// How a replay ended.
#[derive(Clone, Default)]
pub struct Ending {
    pub has_outcome: bool,
    /// Whether the replay could be set up and didn't get stuck.
    pub is_complete: bool,
    /// The status at the time of the question, if that is about the status.
    pub status: Option<Status>,
    /// How long the client in question waited for its answer, in µs.
    pub response_time: Option<Micros>,
}

/// Replays the run without the actions `left_out`. A sentence counts from the action `since` onwards.
pub async fn without(case: &Case, left_out: &[usize], since: usize) -> Ending {
    let Some(mut replay) = Replay::new(case, left_out, since) else { return Ending::default() };
    let subject = &case.subject;
    let mut ending = Ending::default();
    replay.run_until(subject.when.at, subject.inputs).await;
    ending.has_outcome = match subject.outcome {
        Outcome::State(state, _) => {
            let status = ending.status.insert(replay.status());
            replay.settles_in(state, status.clone()).await
        }
        Outcome::Violation(property) => {
            replay.work_for(case.grace_us).await;
            replay.is_violated(property)
        }
        Outcome::MissedDeadline(property) => replay.is_violated(property),
        Outcome::Waiting { client, since, is_stranded } => {
            if is_stranded {
                replay.work_for(case.grace_us).await;
            }
            ending.response_time = response_time(&*replay.world, client, since);
            ending.response_time.is_none()
        }
        Outcome::Sentence(_) | Outcome::Input => {
            replay.world = replay.world.future();
            replay.work_for(case.grace_us.max((subject.when.at - case.actions[since].at) / 4)).await;
            replay.has_seen_outcome
        }
    };
    Ending { is_complete: !replay.world.is_stuck(), ..ending }
}

/// Returns the status of the reader's run just before `action`.
pub async fn status_before(case: &Case, action: usize) -> Option<Status> {
    let place = case.actions[action].place()?;
    let mut replay = Replay::new(case, &[], action)?;
    replay.apply_inputs_before(place).await;
    replay.run(case.inputs[place].when).await;
    Some(replay.status())
}

/// Whether the reader's run was recovering all the time from `action` until the next action or the question.
pub async fn keeps_recovering_after(case: &Case, action: usize) -> bool {
    let from = case.actions[action].at;
    let until = case.actions.get(action + 1).map_or(case.subject.when.at, |next| next.at);
    let interval = case.grace_us.max(until - from) / STATUS_CHECKS;
    if from + interval >= until {
        return true;
    }
    let Some(mut replay) = Replay::new(case, &[], action) else { return false };
    let mut at = from + interval;
    while at < until {
        replay.run_until(at, case.inputs.partition_point(|timed| timed.when.at <= at)).await;
        if replay.status().state != ServiceState::Recovering {
            return false;
        }
        at += interval;
    }
    true
}

/// Whether `fault` would have interrupted the service if it had been postponed until the system had recovered.
pub async fn interrupts_if_postponed(case: &Case, fault: usize) -> bool {
    let Some(input) = case.actions[fault].input() else { return false };
    let Some(mut replay) = Replay::new(case, &[fault], fault) else { return false };
    replay.run_until(case.subject.when.at, case.subject.inputs).await;
    for check in 0..STATUS_CHECKS {
        if replay.status().state != ServiceState::Recovering {
            // Clients can still be trying one server after another, and almost any fault would hold them up.
            if !replay.world.client_operations().is_empty() {
                replay.wait(case.grace_us / STATUS_CHECKS).await;
            }
            return replay.world.apply_input(input, None).is_ok()
                && replay.status().state == ServiceState::Recovering;
        }
        // The wait doubles, because some protocols take far longer to recover than their messages take.
        replay.wait((case.grace_us / STATUS_CHECKS) << check).await;
    }
    false
}

/// Returns the story of a run without the actions `left_out`, from the last of them to the time `until`.
pub async fn story_without(case: &Case, left_out: &[usize], until: Micros) -> Option<Vec<StoryRecord>> {
    let mut replay = Replay::new(case, left_out, *left_out.iter().max()?)?;
    replay.story = Some(Vec::new());
    replay.run_until(until, case.inputs.partition_point(|timed| timed.when.at <= until)).await;
    replay.story
}

struct Replay<'a> {
    case: &'a Case,
    world: Box<dyn Sim>,
    inputs: Vec<(When, Option<Input>)>,
    /// The number of inputs that have had their turn.
    done: usize,
    /// The place of the input from which a sentence counts, or `None` if it counts from the start.
    since: Option<usize>,
    has_seen_outcome: bool,
    /// The lines after the input `since`, if they are wanted.
    story: Option<Vec<StoryRecord>>,
}

impl<'a> Replay<'a> {
    /// Starts from the last snapshot that both runs share.
    fn new(case: &'a Case, left_out: &[usize], since: usize) -> Option<Self> {
        let first = left_out.iter().copied().fold(since, usize::min);
        let (world, done) = match case.actions[first].place() {
            None => (case.setup.lab.build(&case.settings_without(left_out), case.setup.seed).ok()?, 0),
            Some(place) => {
                let (world, done) = case.snapshots.iter().rfind(|(_, done)| *done <= place)?;
                (world.fork(), *done)
            }
        };
        case.progress
            .update(|progress| progress.next_replay(world.when().at, case.subject.when.at + case.grace_us));
        let inputs = case.inputs_without(left_out);
        let since = case.actions[since].place();
        Some(Replay { case, world, inputs, done, since, has_seen_outcome: false, story: None })
    }

    fn status(&self) -> Status {
        service_status_without_remedy(&*self.world)
    }

    fn is_violated(&self, property: &str) -> bool {
        let verdicts = self.world.verdicts();
        verdicts
            .iter()
            .any(|it| it.property.label.id() == property && it.standing == PropertyStatus::Violated)
    }

    fn is_watching(&self) -> bool {
        Some(self.done) > self.since && !self.has_seen_outcome
    }

    /// Whether `status` is the one in question, or turns into it without help.
    async fn settles_in(&mut self, wanted: ServiceState, mut status: Status) -> bool {
        let subject = &self.case.subject;
        // With random loss, an outage comes and goes, and any action changes when it does.
        let is_down_to_luck = subject.outcome.is_outage() && self.world.network_config().loss > 0;
        for _ in 0..STATUS_CHECKS {
            // A forecast that ends in a recovery has already ruled an outage out.
            let can_change = is_down_to_luck
                || status.state == ServiceState::Recovering && !wanted.is_outage()
                || (status.state, wanted) == (ServiceState::Working, ServiceState::Finished);
            if subject.matches(&status) || !can_change {
                break;
            }
            self.wait(self.case.grace_us / STATUS_CHECKS).await;
            status = self.status();
        }
        subject.matches(&status)
    }

    /// Lets time pass without inputs, and with no message held back.
    async fn wait(&mut self, time: Micros) {
        self.world = self.world.future();
        self.run(When::after_all_events_at(self.world.when().at + time)).await;
    }

    /// Continues beyond the time of the outcome.
    async fn work_for(&mut self, time: Micros) {
        let end = self.case.subject.when.at + time;
        self.run_until(end, self.inputs.partition_point(|(when, _)| when.at <= end)).await;
    }

    /// Applies the first `inputs` inputs, and continues to the time `at`.
    async fn run_until(&mut self, at: Micros, inputs: usize) {
        self.apply_inputs_before(inputs).await;
        self.run(When::after_all_events_at(at)).await;
    }

    async fn apply_inputs_before(&mut self, end: usize) {
        while self.done < end && !self.has_seen_outcome {
            let (when, input) = std::mem::take(&mut self.inputs[self.done]);
            self.run(when).await;
            self.done += 1;
            if let Some(input) = &input {
                // A setting can be invalid without an earlier one, and is then left out too.
                let _ = self.listen(|world, trace| world.apply_input(input, trace));
            }
        }
    }

    async fn run(&mut self, until: When) {
        while !self.has_seen_outcome {
            offer_pause().await;
            self.case.progress.update(|progress| Progress { at: self.world.when().at, ..progress });
            let events = until.events.min(match self.world.steps_taken() {
                Some(_) => self.case.setup.lab.backend().prepare(&mut *self.world, until),
                None => self.world.when().events + EVENTS_BETWEEN_PAUSES,
            });
            match self.listen(|world, trace| world.run(When { events, ..until }, trace)) {
                RunOutcome::Violated => {
                    if let Outcome::Violation(property) = self.case.subject.outcome {
                        self.has_seen_outcome = self.is_violated(property);
                    }
                }
                RunOutcome::ReachedTarget if events < until.events && self.world.when().events >= events => {}
                RunOutcome::ReachedTarget | RunOutcome::Stuck => return,
            }
        }
    }

    /// Advances the world by `step`. Recording is slow, so it is only on while the story matters.
    fn listen<T>(&mut self, step: impl FnOnce(&mut dyn Sim, Option<&mut Trace>) -> T) -> T {
        if self.is_watching()
            && let Some(story) = &mut self.story
        {
            let mut trace = Trace::default();
            let result = step(&mut *self.world, Some(&mut trace));
            story.extend(trace.story.iter().cloned());
            return result;
        }
        let (Outcome::Sentence(kind), true) = (&self.case.subject.outcome, self.is_watching()) else {
            return step(&mut *self.world, None);
        };
        // Only the story is read, so it doesn't matter that the trace lacks the earlier events.
        let mut trace = if kind.is_milestone { Trace::milestones_only() } else { Trace::default() };
        let result = step(&mut *self.world, Some(&mut trace));
        self.has_seen_outcome = trace.story.iter().any(|record| kind.includes(&record.line));
        result
    }
}

/// Returns to the caller of `poll` once.
fn offer_pause() -> impl Future<Output = ()> {
    let mut has_paused = false;
    std::future::poll_fn(move |_| {
        if std::mem::replace(&mut has_paused, true) { Poll::Ready(()) } else { Poll::Pending }
    })
}
