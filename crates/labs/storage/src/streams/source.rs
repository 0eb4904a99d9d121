//! A source reads events from a log that it can replay. Its only state is how far it has read.

use super::input::{END, Event, LENGTH, Minute, clock, sequel};
use super::message::Barrier;
use super::{Body, Context, Message, OPERATOR, Timer, save, saved, story};
use netsplit_sim::{MS, narrate, ran};
use serde::Serialize;

/// A log takes no more events than this, apart from those that `append` adds.
const LOG_MAX: usize = 50;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Source {
    pub offset: u32,
    /// The highest timestamp so far.
    newest: Minute,
    /// The watermark that was announced last.
    pub watermark: Minute,
}

/// The two sources take turns.
pub fn schedule_first(cx: &mut Context) {
    cx.set_timer(Timer::Event, 5 * MS + u64::from(cx.me.0) * cx.config.pace / 2);
}

impl Source {
    /// Reads the next event at the usual pace. One that was [appended](Source::append) has had to wait for that.
    pub fn on_event_due(&mut self, attempt: u32, cx: &mut Context) {
        let first_appended = (cx.disk.log.len() as u32).saturating_sub(cx.disk.appended);
        let has_waited = self.offset >= first_appended.max(cx.disk.frontier);
        if has_waited && let Some(event) = cx.disk.log.get(self.offset as usize).copied() {
            narrate!(cx, story::REACHES, clock(event.time), event.value);
        }
        self.read(attempt, cx);
    }

    fn read(&mut self, attempt: u32, cx: &mut Context) {
        cx.set_timer(Timer::Watermark, cx.config.pace / 4);
        let Some(mut event) = cx.disk.log.get(self.offset as usize).copied() else { return };
        ran!(cx, "read", self.offset);
        ran!(cx, "advance");
        self.offset += 1;
        let is_replay = self.offset <= cx.disk.frontier;
        cx.disk.frontier = cx.disk.frontier.max(self.offset);

        if !cx.config.event_time {
            // The source's clock advances by a minute in the time between two events, but stops when the stream does.
            let latest = if event.time < END { END - 1 } else { END + cx.disk.appended };
            let now = (cx.now / cx.config.pace).min(latest.into()) as Minute;
            narrate!(cx, story::STAMPS, event.value, clock(event.time), clock(now));
            event.time = now;
        } else if is_replay {
            narrate!(cx, story::REPLAYS, event.value, clock(event.time));
        } else {
            narrate!(cx, story::READS, event.value, clock(event.time));
        }

        self.newest = self.newest.max(event.time);
        ran!(cx, "send-event", clock(event.time));
        cx.send(OPERATOR, Message { attempt, body: Body::Event(event) });
        if (self.offset as usize) < cx.disk.log.len() {
            cx.set_timer(Timer::Event, cx.config.pace);
        }
    }

    /// A heuristic watermark (Dataflow, §1.3): the source guesses that no event is more than `lag` behind the
    /// newest. It announces only the ends of windows, because nothing happens in between.
    pub fn announce_watermark(&mut self, attempt: u32, cx: &mut Context) {
        let is_at_end = self.offset as usize >= cx.disk.log.len();
        ran!(cx, "guess", clock(self.newest), cx.config.lag);
        let guess = self.newest.saturating_sub(cx.config.lag as Minute).max(if is_at_end { END } else { 0 });
        ran!(cx, "round");
        let watermark = guess - guess % LENGTH;
        if watermark > self.watermark {
            ran!(cx, "announce", clock(watermark));
            self.watermark = watermark;
            narrate!(cx, story::ANNOUNCES, clock(watermark));
            cx.send(OPERATOR, Message { attempt, body: Body::Watermark(watermark) });
        }
    }

    /// A source saves its offset and puts a barrier into the stream at that very place (Carbone et al., §4.2).
    pub fn checkpoint(&self, barrier: Barrier, attempt: u32, cx: &mut Context) {
        ran!(cx, "on-trigger", barrier.number);
        ran!(cx, "inject", self.offset);
        save(&mut cx.disk.offsets, barrier, self.offset);
        narrate!(cx, story::INJECTS, self.offset, barrier.number);
        cx.send(OPERATOR, Message { attempt, body: Body::Barrier(barrier) });
    }

    /// Rewinds to a checkpoint. Returns whether the source still has it.
    pub fn restore(&mut self, checkpoint: u32, attempt: u32, cx: &mut Context) -> bool {
        let Some(offset) = saved(&cx.disk.offsets, checkpoint) else { return false };
        let times = cx.disk.log.iter().take(offset as usize).map(|event| event.time);
        let newest = if cx.config.event_time { times.max().unwrap_or(0) } else { 0 };
        *self = Source { offset, newest, watermark: 0 };
        ran!(cx, "rewind", offset => story::REWINDS, offset);
        cx.send(OPERATOR, Message { attempt, body: Body::Restore { checkpoint } });
        cx.cancel_timer(Timer::Watermark);
        schedule_first(cx);
        true
    }

    /// Continues the stream by one event.
    pub fn append(&mut self, attempt: u32, cx: &mut Context) {
        let (value, time) = sequel(cx.me, cx.disk.appended);
        let index = cx.disk.log.len() as u32;
        cx.disk.appended += 1;
        cx.disk.log.push(Event { value, time, id: (cx.me, index) });
        if attempt > 0 && self.offset == index {
            self.read(attempt, cx);
        } else {
            narrate!(cx, story::QUEUES, clock(time), value);
        }
    }

    pub fn add(&mut self, value: u32, time: Minute, attempt: u32, cx: &mut Context) {
        let log = &mut cx.disk.log;
        if log.len() >= LOG_MAX + cx.disk.appended as usize {
            return narrate!(cx, story::LOG_FULL);
        }
        log.insert(cx.disk.frontier as usize, Event { value, time, id: (cx.me, log.len() as u32) });
        if attempt > 0 && self.offset == cx.disk.frontier {
            self.read(attempt, cx);
        }
    }
}
