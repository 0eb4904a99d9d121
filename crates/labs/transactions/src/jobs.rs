//! How a client that runs one transaction at a time comes by its next job: from a command, or at random.

use netsplit_sim::{Context, MS, Protocol};
use serde::Serialize;

#[derive(Clone, Copy, Debug)]
pub enum Command<Job> {
    /// A busy client drops the job.
    Begin(Job),
    /// A busy client keeps the job for later, unless it has kept one already.
    Queue(Job),
}

/// The job that follows a client's open transaction, if there is one.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(transparent)]
pub struct Queued<Job>(Option<Job>);

impl<Job: Copy> Queued<Job> {
    pub const NONE: Self = Queued(None);

    pub fn job(&self) -> Option<Job> {
        self.0
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    /// Keeps the command's job if it can wait, and returns it otherwise.
    pub fn keep_or_return(&mut self, command: Command<Job>, is_busy: bool) -> Option<Job> {
        match command {
            Command::Queue(job) if is_busy && self.is_empty() => {
                self.0 = Some(job);
                None
            }
            Command::Begin(job) | Command::Queue(job) => Some(job),
        }
    }

    /// Sets the `timer` at which an idle client takes the job. The pause lets the last outcome be seen.
    pub fn wake_if_due<P: Protocol>(&self, is_busy: bool, timer: P::Timer, cx: &mut Context<P>) {
        if !is_busy && !self.is_empty() {
            cx.set_timer(timer, MS);
        }
    }

    pub fn take_if_due(&mut self, is_busy: bool) -> Option<Job> {
        self.0.take_if(|_| !is_busy)
    }
}

/// Sets the `timer` for the next random job, unless the `rate` is 0. That is in hundredths of a job per second.
pub fn schedule<P: Protocol>(rate: u64, timer: P::Timer, cx: &mut Context<P>) {
    if let Some(mean) = 100_000_000_u64.checked_div(rate) {
        let after = cx.random(mean / 2, mean + mean / 2);
        cx.set_timer(timer, after);
    }
}
