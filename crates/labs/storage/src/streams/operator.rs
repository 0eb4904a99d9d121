//! Asynchronous barrier snapshotting at a task with two inputs (Carbone et al., §4.2).

use super::message::Barrier;
use super::windows::Windows;
use super::{Body, Context, Message, SINK, save, saved, story};
use netsplit_sim::{NodeId, narrate, ran};
use serde::Serialize;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Operator {
    pub windows: Windows,
    /// The input whose barrier has arrived first, and the barrier's number.
    pub ahead: Option<(NodeId, u32)>,
    /// What has arrived behind that barrier.
    pub held: Vec<Body>,
}

impl Operator {
    pub fn on_input(&mut self, from: NodeId, body: Body, attempt: u32, cx: &mut Context) {
        if cx.config.align && self.ahead.is_some_and(|(input, _)| input == from) {
            if let Body::Event(event) = body {
                narrate!(cx, story::HOLDS, event.value, from);
            }
            ran!(cx, "hold", from);
            return self.held.push(body);
        }
        match body {
            Body::Event(event) => self.windows.on_event(event, attempt, cx),
            Body::Watermark(time) => self.windows.on_watermark(from, time, attempt, cx),
            Body::Barrier(barrier) => self.on_barrier(from, barrier, attempt, cx),
            _ => {}
        }
    }

    /// With both barriers in, the state reflects exactly the events ahead of them. That is why, unlike in the
    /// Chandy-Lamport algorithm, no channel has to be recorded.
    fn on_barrier(&mut self, from: NodeId, barrier: Barrier, attempt: u32, cx: &mut Context) {
        ran!(cx, "on-barrier", barrier.number);
        let Some((first, _)) = self.ahead.take() else {
            self.ahead = Some((from, barrier.number));
            return ran!(cx, "block" => story::FIRST_BARRIER, barrier.number, from);
        };
        ran!(cx, "save");
        save(&mut cx.disk.states, barrier, self.windows.clone());
        narrate!(cx, story::SAVES, barrier.number);
        ran!(cx, "forward");
        cx.send(SINK, Message { attempt, body: Body::Barrier(barrier) });
        ran!(cx, "release");
        for body in std::mem::take(&mut self.held) {
            self.on_input(first, body, attempt, cx);
        }
    }

    /// Goes back to a checkpoint. Returns whether the operator still has it.
    pub fn restore(&mut self, checkpoint: u32, cx: &mut Context) -> bool {
        let Some(windows) = saved(&cx.disk.states, checkpoint) else { return false };
        ran!(cx, "restore");
        *self = Operator { windows, ..Operator::default() };
        if checkpoint == 0 {
            narrate!(cx, story::CLEARS);
        } else {
            narrate!(cx, story::RESTORES, checkpoint);
        }
        true
    }
}
