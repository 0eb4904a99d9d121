//! The sink publishes the sums. It is the last task that a barrier reaches, so it also acts as the coordinator.

use super::input::{Sum, span};
use super::message::Barrier;
use super::{Body, Context, Message, SOURCES, Timer, story};
use netsplit_sim::{narrate, ran};
use serde::Serialize;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Sink {
    /// The results of the open transaction.
    pub pending: Vec<Sum>,
    is_checkpointing: bool,
}

impl Sink {
    /// Starts an attempt of the job. Any but the first rolls all tasks back to the latest complete checkpoint.
    pub fn start(cx: &mut Context) -> Self {
        cx.disk.attempt += 1;
        if cx.disk.attempt > 1 {
            narrate!(cx, story::ROLLS_BACK);
            ran!(cx, "attempt", cx.disk.attempt);
            ran!(cx, "roll-back", cx.disk.completed);
            tell_sources(Body::Restore { checkpoint: cx.disk.completed }, cx);
        }
        schedule(cx);
        Sink::default()
    }

    pub fn trigger(&mut self, cx: &mut Context) {
        if std::mem::replace(&mut self.is_checkpointing, true) {
            return narrate!(cx, story::STILL_RUNNING; cx.disk.started);
        }
        cx.cancel_timer(Timer::Checkpoint);
        cx.disk.started += 1;
        ran!(cx, "trigger", cx.disk.started);
        tell_sources(Body::Trigger(Barrier { number: cx.disk.started, completed: cx.disk.completed }), cx);
    }

    pub fn on_sum(&mut self, sum: Sum, cx: &mut Context) {
        ran!(cx, "on-sum", sum.value);
        if cx.config.transactional {
            self.pending.push(sum);
            narrate!(cx, story::BUFFERS, sum.value);
        } else {
            publish(sum, cx);
        }
    }

    /// One write to the disk completes the checkpoint and commits its output, so a crash can't separate the two.
    pub fn on_barrier(&mut self, barrier: Barrier, cx: &mut Context) {
        ran!(cx, "on-complete", barrier.number);
        cx.disk.completed = barrier.number;
        ran!(cx, "complete" => story::COMPLETE, barrier.number);
        for sum in std::mem::take(self).pending {
            ran!(cx, "commit", sum.value);
            publish(sum, cx);
        }
        schedule(cx);
    }
}

fn publish(sum: Sum, cx: &mut Context) {
    cx.disk.published.push(sum);
    narrate!(cx, story::PUBLISHES, sum.value, span(sum.window));
}

fn tell_sources(body: Body, cx: &mut Context) {
    for source in SOURCES {
        cx.send(source, Message { attempt: cx.disk.attempt, body });
    }
}

fn schedule(cx: &mut Context) {
    if cx.config.every > 0 {
        cx.set_timer(Timer::Checkpoint, cx.config.every);
    }
}
