//! A server, whose workers take requests from a first-in, first-out queue. Health checks wait in the same
//! queue.

use super::{BALANCER, Context, FIRST_SERVER, Job, Message, Reply, Timer, story};
use netsplit_kit::load::exponential;
use netsplit_sim::ran;
use serde::Serialize;
use std::collections::VecDeque;

/// An entry in a server's queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
enum Task {
    Work(Job),
    /// A health check, which takes no time once it reaches a worker.
    Check(Option<u32>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Phase {
    Standby,
    Starting,
    Running,
}

#[derive(Clone, Debug, Serialize)]
pub struct Server {
    pub phase: Phase,
    /// The request that each worker is executing, if any.
    workers: Vec<Option<Job>>,
    queue: VecDeque<Task>,
    /// The number of requests that this server has answered with an error.
    pub errors: u32,
}

impl Server {
    /// Creates a server. Servers beyond the configured number start on standby.
    pub fn start(cx: &mut Context) -> Self {
        let is_spare = u64::from(cx.me.0 - BALANCER.0) > cx.config.servers;
        Server {
            phase: if is_spare { Phase::Standby } else { Phase::Running },
            workers: vec![None; cx.config.workers as usize],
            queue: VecDeque::new(),
            errors: 0,
        }
    }

    pub fn on_message(&mut self, message: Message, cx: &mut Context) {
        match message {
            Message::Work(job) => self.queue.push_back(Task::Work(job)),
            Message::Check(round) => self.queue.push_back(Task::Check(Some(round))),
            // A balancer that has restarted might tell a running server to start.
            Message::Start => self.queue.push_back(Task::Check(None)),
            Message::Closed => return self.on_closed(cx),
            _ => return,
        }
        ran!(cx, "enqueue");
        // A request or health check also wakes a standby server, because `Start` might have been lost or the
        // server might have crashed since receiving it.
        if self.phase == Phase::Standby {
            ran!(cx, "boot");
            self.phase = Phase::Starting;
            cx.set_timer(Timer::Started, cx.config.boot);
        }
        self.dispatch(cx);
    }

    /// Clears the queue when the connection to the balancer breaks. Other servers will execute the requests
    /// that this one hasn't started.
    pub fn on_closed(&mut self, cx: &mut Context) {
        ran!(cx, "clear");
        self.queue.clear();
    }

    pub fn on_started(&mut self, cx: &mut Context) {
        ran!(cx, "started");
        self.phase = Phase::Running;
        self.dispatch(cx);
    }

    /// Hands tasks from the queue to idle workers.
    fn dispatch(&mut self, cx: &mut Context) {
        if self.phase != Phase::Running {
            return;
        }
        while let Some(worker) = self.workers.iter().position(Option::is_none) {
            match self.queue.pop_front() {
                None => return,
                // The check is shallow: a server that fails every request still passes it.
                Some(Task::Check(round)) => {
                    ran!(cx, "answer-check");
                    cx.send(BALANCER, Message::Healthy(round));
                }
                Some(Task::Work(job)) if cx.config.broken && cx.me == FIRST_SERVER => {
                    self.errors += 1;
                    ran!(cx, "error", job.serial => story::FAILS_FAST, job.client);
                    cx.send(BALANCER, Message::Done(job, Reply::Error));
                }
                Some(Task::Work(job)) => {
                    ran!(cx, "work", job.serial);
                    self.workers[worker] = Some(job);
                    let mean = cx.config.work * if cx.me == FIRST_SERVER { cx.config.slow } else { 1 };
                    let time = if cx.config.vary { exponential(mean, cx) } else { mean };
                    cx.set_timer(Timer::Served(worker as u8), time);
                }
            }
        }
    }

    pub fn on_served(&mut self, worker: u8, cx: &mut Context) {
        if let Some(job) = self.workers[usize::from(worker)].take() {
            ran!(cx, "done", job.serial => story::SERVES, job.client);
            cx.send(BALANCER, Message::Done(job, Reply::Success));
        }
        self.dispatch(cx);
    }

    pub fn executing(&self) -> impl Iterator<Item = &Job> {
        self.workers.iter().flatten()
    }

    pub fn waiting(&self) -> impl DoubleEndedIterator<Item = &Job> {
        self.queue.iter().filter_map(|task| match task {
            Task::Work(job) => Some(job),
            Task::Check(_) => None,
        })
    }

    /// Returns the number of requests that are executing or queued.
    pub fn open(&self) -> u64 {
        self.executing().chain(self.waiting()).count() as u64
    }
}
