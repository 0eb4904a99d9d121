//! Fixed windows in event time (Dataflow, §2.2), and the triggers that say when to emit their sums (§2.3).

use super::input::{Event, LENGTH, Minute, Sum, Window, clock, span};
use super::{Body, Context, Message, SINK, story};
use netsplit_sim::{NodeId, narrate, ran};
use serde::Serialize;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Windows {
    /// The events that have been counted, in the order of their arrival.
    pub events: Vec<Event>,
    /// The latest watermark of each source.
    pub inputs: [Minute; 2],
}

impl Windows {
    /// An operator is only as far in event time as its slowest input.
    pub fn watermark(&self) -> Minute {
        self.inputs[0].min(self.inputs[1])
    }

    pub fn has_fired(&self, window: Window) -> bool {
        (window + 1) * LENGTH <= self.watermark()
    }

    pub fn sum(&self, window: Window) -> u32 {
        self.events.iter().filter(|event| event.window() == window).map(|event| event.value).sum()
    }

    /// A late event fires its window again. The mode is accumulating, so the new sum replaces the old one.
    pub fn on_event(&mut self, event: Event, attempt: u32, cx: &mut Context) {
        ran!(cx, "on-event", event.value, clock(event.time));
        ran!(cx, "check-late", clock(self.watermark()));
        let window = event.window();
        let (source, _) = event.id;
        let is_late = self.has_fired(window);
        if is_late && !cx.config.late {
            return ran!(cx, "late", self.sum(window) => story::DROPS; source, clock(event.time), event.value);
        }
        self.events.push(event);
        if is_late {
            ran!(cx, "late", self.sum(window));
            narrate!(cx, story::LATE; source, clock(event.time), event.value, self.sum(window));
            self.emit(window, attempt, cx);
        } else {
            ran!(cx, "add", self.sum(window));
            narrate!(cx, story::ADDS; source, clock(event.time), event.value, span(window), self.sum(window));
        }
    }

    /// A window fires when the watermark reaches its end, unless it is empty.
    pub fn on_watermark(&mut self, source: NodeId, time: Minute, attempt: u32, cx: &mut Context) {
        let before = self.watermark();
        if time <= self.inputs[source.index()] {
            return;
        }
        ran!(cx, "on-watermark", clock(time));
        self.inputs[source.index()] = time;
        ran!(cx, "minimum", clock(self.watermark()));
        if self.watermark() == before {
            narrate!(cx, story::WAITS, source, clock(time), clock(before));
        }
        for window in before / LENGTH..self.watermark() / LENGTH {
            if self.sum(window) > 0 {
                ran!(cx, "fire", self.sum(window));
                narrate!(cx, story::FIRES; clock(self.watermark()), span(window), self.sum(window));
                self.emit(window, attempt, cx);
            }
        }
    }

    fn emit(&self, window: Window, attempt: u32, cx: &mut Context) {
        cx.send(SINK, Message { attempt, body: Body::Sum(Sum { window, value: self.sum(window) }) });
    }
}
