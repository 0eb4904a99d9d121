//! The driver, which turns a job into tasks and runs again whatever has been lost (§5.1).

use super::lineage::{Task, map_tasks, result_tasks};
use super::{Attempt, Context, Message, Timer, story};
use netsplit_sim::{Micros, NodeId, Outcome, SortedMap, SortedSet, Value, narrate, ran};
use netsplit_text::msg;
use serde::Serialize;

/// A job fails when failed fetches have ended this many attempts at a stage, or one task has lost this many executors.
const FAILURES_MAX: u8 = 4;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Driver {
    pub executors: SortedMap<NodeId, Registration>,
    /// The latest instance of each executor that the driver has given up on.
    lost_instances: SortedMap<NodeId, u32>,
    /// Where each cached partition and each map output is.
    pub locations: SortedMap<Task, NodeId>,
    /// The blocks that have been lost, and not yet been given to another executor.
    pub lost: SortedSet<Task>,
    /// The jobs' operations. The first is running, and the others wait.
    queue: Vec<u32>,
    pub job: Option<Job>,
    attempts: u32,
    /// The latest job's count and duration, unless it failed.
    pub result: Option<(u32, Micros)>,
}

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Registration {
    instance: u32,
    attempt: Option<Attempt>,
    /// Whether the latest heartbeat said that the executor wasn't working on that attempt.
    was_idle: bool,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Job {
    id: u32,
    began: Micros,
    pub finished: SortedSet<Task>,
    count: u32,
    stage_failures: u8,
    /// The number of the latest attempt at a task when the stage last failed.
    resubmitted_after: u32,
    task_failures: SortedMap<Task, u8>,
    /// Whether any task had to compute its partition.
    has_computed: bool,
}

impl Driver {
    pub fn submit(&mut self, cx: &mut Context) {
        self.queue.push(cx.begin_operation("count", "errors", None));
        self.schedule(cx);
    }

    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match *message {
            Message::Heartbeat { instance, attempt, is_busy } => {
                self.on_heartbeat(from, instance, attempt, is_busy, cx);
            }
            Message::Finished { instance, attempt, count, is_kept } => {
                let is_awaited = self.release(from, instance, attempt);
                if is_awaited && is_kept {
                    ran!(cx, "locate", from);
                    self.locations.insert(attempt.task, from);
                }
                if is_awaited || self.lost_instances.get(&from) == Some(&instance) {
                    self.on_result(attempt.job, attempt.task, count, cx);
                }
            }
            Message::FetchFailed { instance, attempt, source } if self.release(from, instance, attempt) => {
                self.on_fetch_failed(attempt, source, cx);
            }
            _ => {}
        }
        self.schedule(cx);
    }

    fn on_heartbeat(
        &mut self,
        executor: NodeId,
        instance: u32,
        latest: u32,
        is_busy: bool,
        cx: &mut Context,
    ) {
        if self.executors.get(&executor).is_none_or(|known| known.instance != instance) {
            // An unknown executor that has had a task belongs to an earlier driver.
            if latest > 0 || self.lost_instances.get(&executor) == Some(&instance) {
                return cx.send(executor, Message::Exit { instance });
            }
            self.forget(executor, cx);
            self.executors.insert(executor, Registration { instance, attempt: None, was_idle: false });
        }
        cx.set_timer(Timer::Silence(executor), cx.config.timeout);
        // TCP would repeat a task or a result that a partition has held up. One idle heartbeat might only have crossed it.
        if let Some(known) = self.executors.get_mut(&executor)
            && let Some(attempt) = known.attempt
        {
            let is_idle = !is_busy || latest != attempt.number;
            if std::mem::replace(&mut known.was_idle, is_idle) && is_idle {
                self.send_launch(executor, instance, attempt, cx);
            }
        }
    }

    /// Frees an executor for its next task. Returns `false` if the driver no longer waits for this attempt.
    fn release(&mut self, executor: NodeId, instance: u32, attempt: Attempt) -> bool {
        let known = self.executors.get_mut(&executor).filter(|known| known.instance == instance);
        known.and_then(|known| known.attempt.take_if(|open| *open == attempt)).is_some()
    }

    /// A closed connection or a long silence means that the executor's memory is gone.
    pub fn on_loss(&mut self, executor: NodeId, cx: &mut Context) {
        self.forget(executor, cx);
        self.schedule(cx);
    }

    fn forget(&mut self, executor: NodeId, cx: &mut Context) {
        let Some(Registration { instance, attempt, .. }) = self.executors.remove(&executor) else { return };
        ran!(cx, "lose", executor => story::LOSES, executor);
        cx.cancel_timer(Timer::Silence(executor));
        self.lost_instances.insert(executor, instance);
        self.unregister(executor, |_| true);
        let Some(attempt) = attempt else { return };
        self.lost.insert(attempt.task, ());
        if let Some(job) = self.job.as_mut().filter(|job| job.id == attempt.job) {
            let failures = job.task_failures.get_or_insert_default(attempt.task);
            *failures += 1;
            if *failures == FAILURES_MAX {
                narrate!(cx, story::ABORTS_TASK);
                self.abort(msg!("a task keeps losing its executor"), cx);
            }
        }
    }

    fn abort(&mut self, reason: &str, cx: &mut Context) {
        if let Some(job) = self.job.take() {
            cx.end_operation(job.id, Outcome::Fail(reason.to_owned()));
            self.result = None;
        }
    }

    fn unregister(&mut self, executor: NodeId, is_affected: fn(Task) -> bool) {
        self.locations.retain(|task, location| {
            let is_lost = *location == executor && is_affected(*task);
            if is_lost {
                self.lost.insert(*task, ());
            }
            !is_lost
        });
    }

    fn on_fetch_failed(&mut self, attempt: Attempt, source: NodeId, cx: &mut Context) {
        ran!(cx, "on-fetch-failed", source);
        self.unregister(source, |task| matches!(task, Task::Map(_)));
        let is_first_in_stage =
            |job: &&mut Job| job.id == attempt.job && attempt.number > job.resubmitted_after;
        let Some(job) = self.job.as_mut().filter(is_first_in_stage) else { return };
        job.resubmitted_after = self.attempts;
        job.stage_failures += 1;
        if job.stage_failures == FAILURES_MAX {
            narrate!(cx, story::ABORTS);
            self.abort(msg!("fetches keep failing"), cx);
        }
    }

    /// A task is deterministic, so it doesn't matter which attempt finishes first.
    fn on_result(&mut self, id: u32, task: Task, count: u32, cx: &mut Context) {
        let Some(job) = self.job.as_mut().filter(|job| job.id == id && matches!(task, Task::Result(_)))
        else {
            return;
        };
        if cx.config.count_once && job.finished.contains(&task) {
            return ran!(cx, "ignore");
        }
        job.finished.insert(task, ());
        job.count += count;
        ran!(cx, "add", job.count);
        if job.finished.len() == result_tasks(cx.config).count() {
            let duration = cx.now.saturating_sub(job.began);
            let sentence = if job.has_computed { &story::FINISHES } else { &story::FINISHES_CACHED };
            ran!(cx, "finish" => sentence, job.count, Value::Time(duration));
            cx.end_operation(job.id, Outcome::Ok(Some(job.count.to_string())));
            self.result = Some((job.count, duration));
            self.job = None;
        }
    }

    /// Walks the lineage back from the result, as far as partitions are missing, and returns the tasks that can run now.
    fn runnable(&self, job: &Job, cx: &Context) -> Vec<Task> {
        let mut tasks: Vec<Task> =
            result_tasks(cx.config).filter(|task| !job.finished.contains(task)).collect();
        if tasks.iter().any(|task| !self.locations.contains(task)) {
            let missing: Vec<Task> =
                map_tasks(cx.config).filter(|task| !self.locations.contains(task)).collect();
            if !missing.is_empty() {
                tasks = missing;
            }
        }
        tasks.retain(|task| {
            self.executors.iter().all(|(_, executor)| executor.attempt.is_none_or(|it| it.task != *task))
        });
        tasks
    }

    /// Gives each idle executor a task: one whose partition it has, or else one whose partition no executor has.
    fn schedule(&mut self, cx: &mut Context) {
        if self.job.is_none() && !self.queue.is_empty() {
            ran!(cx, "submit" => story::SUBMITS);
            self.job = Some(Job { id: self.queue.remove(0), began: cx.now, ..Job::default() });
        }
        let Some(job) = &self.job else { return };
        let mut tasks = self.runnable(job, cx);
        let idle: Vec<NodeId> =
            self.executors.iter().filter(|(_, it)| it.attempt.is_none()).map(|(node, _)| *node).collect();
        for executor in idle {
            let at = |location| tasks.iter().position(|task| self.locations.get(task) == location);
            if let Some(place) = at(Some(&executor)).or_else(|| at(None)) {
                self.launch(tasks.remove(place), executor, cx);
            }
        }
    }

    fn launch(&mut self, task: Task, executor: NodeId, cx: &mut Context) {
        let (Some(job), Some(known)) = (&mut self.job, self.executors.get_mut(&executor)) else { return };
        let is_map = matches!(task, Task::Map(_));
        ran!(cx, if is_map { "launch-map" } else { "launch" }, task.partition(), executor);
        if self.lost.remove(&task).is_some() {
            narrate!(
                cx,
                if is_map { &story::REMAPS } else { &story::RECOMPUTES },
                task.partition(),
                executor
            );
        }
        self.attempts += 1;
        let attempt = Attempt { number: self.attempts, job: job.id, task };
        let instance = known.instance;
        *known = Registration { instance, attempt: Some(attempt), was_idle: false };
        job.has_computed |= !self.locations.contains(&task);
        self.send_launch(executor, instance, attempt, cx);
    }

    fn send_launch(&self, executor: NodeId, instance: u32, attempt: Attempt, cx: &mut Context) {
        let sources = map_tasks(cx.config).map(|map| self.locations.get(&map).copied()).collect();
        cx.send(executor, Message::Launch { instance, attempt, sources });
    }
}
