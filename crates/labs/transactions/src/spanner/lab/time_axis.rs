//! `TrueTime`'s intervals as bars on a time axis. They show the latest commit wait or, before there is one, how
//! wrong each clock is.

use super::picture::World;
use crate::spanner::properties::ObservedWait;
use crate::spanner::story::ms;
use crate::spanner::{CLIENTS, Interval, SHARDS, Timestamp};
use netsplit_sim::{ClockDial, IntervalBar, IntervalChart, Micros, NodeId, Tone};
use netsplit_text::t;

pub fn chart(world: &World) -> IntervalChart {
    // A wait that a crash or a pause has interrupted ends far beyond the axis.
    let fits = |ObservedWait { wait, .. }: &ObservedWait| {
        wait.last.earliest - wait.s <= 2 * world.config.epsilon as i64
    };
    let wait = world.monitors.wait.filter(|it| world.node(it.shard).state.is_some() && fits(it));
    wait.map_or_else(|| clocks(world), |observed| commit_wait(world, observed))
}

/// Returns what `TT.now()` gives a node at the true time `now`.
pub fn reading_at(world: &World, node: NodeId, now: Micros) -> Interval {
    let local = world.true_dial(node, ClockDial { at: 0, shows: 0, rate: 0 }).reading_at(now);
    world.node(node).disk.daemon.interval(local.max(0) as u64, world.config)
}

/// The time in the middle of the chart, and how far the axis reaches to each side.
#[derive(Clone, Copy)]
struct Axis {
    middle: Timestamp,
    reach: i64,
}

impl Axis {
    fn place(self, time: Timestamp) -> f64 {
        (0.5 + 0.47 * (time - self.middle) as f64 / self.reach as f64).clamp(0.0, 1.0)
    }

    fn reading(self, now: Interval, caption: String, tone: Tone) -> IntervalBar {
        let ends = [format!("earliest {}", ms(now.earliest)), format!("latest {}", ms(now.latest))];
        IntervalBar {
            span: (self.place(now.earliest), self.place(now.latest)),
            caption,
            ends: Some(ends),
            tone,
        }
    }

    fn chart(self, title: String, mark: String, bars: Vec<IntervalBar>) -> IntervalChart {
        let times = [-1, 0, 1].map(|side| self.middle + side * self.reach);
        let ticks = times.map(|time| (self.place(time), format!("{} ms", ms(time)))).to_vec();
        IntervalChart { title, ticks, mark: (0.5, mark), bars }
    }
}

/// Shows each machine's interval, relative to the true time.
fn clocks(world: &World) -> IntervalChart {
    let now = world.monitors.now;
    let reading = |node: NodeId| {
        let Interval { earliest, latest } = reading_at(world, node, now);
        (node, Interval { earliest: earliest - now as i64, latest: latest - now as i64 })
    };
    let readings = [SHARDS[0], SHARDS[1], CLIENTS[0], CLIENTS[1]].map(reading);
    let reach = readings.iter().map(|(_, now)| now.latest.max(-now.earliest)).fold(8_000, i64::max);
    let axis = Axis { middle: 0, reach };
    let bars =
        readings.into_iter().filter(|(node, _)| world.node(*node).state.is_some()).map(|(node, now)| {
            axis.reading(now, format!("{}: ε = {} ms", world.title(node), ms(now.epsilon())), Tone::Follow)
        });
    axis.chart(
        t!("TrueTime: TT.now() on each machine").to_owned(),
        t!("true time").to_owned(),
        bars.collect(),
    )
}

/// Shows the coordinator's interval sliding past s, and then the interval of the next reader.
fn commit_wait(world: &World, ObservedWait { shard, wait, span, reader }: ObservedWait) -> IntervalChart {
    let (s, timestamp) = (wait.s, ms(wait.s));
    // The scale stays the same when ε shrinks, so that a short wait looks short.
    let axis = Axis { middle: s, reach: (s - wait.first.earliest).max(2 * world.config.epsilon as i64) };
    let shade = |from, to, caption| IntervalBar {
        span: (axis.place(from), axis.place(to)),
        caption,
        ends: None,
        tone: Tone::Lead,
    };
    let (shard, mark) = (world.title(shard), t!("commit timestamp s = {timestamp}", timestamp));
    if world.config.commit_wait && !wait.is_over {
        // During the wait, only what remains of it matters.
        let now = wait.last;
        let left = t!("{time} ms to go", time = ms((s - now.earliest).max(0)));
        let clock = t!("TrueTime interval").to_owned();
        let bars = vec![shade(now.earliest.min(s), s, left), axis.reading(now, clock, Tone::Candidate)];
        let title = t!("{shard} waits until {timestamp} is surely past", shard, timestamp);
        return IntervalChart { ticks: Vec::new(), ..axis.chart(title, mark, bars) };
    }
    // An earlier timestamp, such as a participant's, can force s beyond the interval.
    let picks =
        if ms(wait.first.latest) == timestamp { t!("1. Pick s = latest") } else { t!("1. Pick s > latest") };
    let picked = axis.reading(wait.first, picks.to_owned(), Tone::Follow);
    let mut bars = if world.config.commit_wait {
        let waited = t!("2. Commit wait: {time} ms", time = ms((span.1 - span.0) as i64));
        vec![
            picked,
            shade(wait.first.earliest, wait.last.earliest, waited),
            axis.reading(wait.last, t!("3. earliest > s: commit").to_owned(), Tone::Good),
        ]
    } else {
        vec![picked, axis.reading(wait.last, t!("2. Commit without waiting").to_owned(), Tone::Bad)]
    };
    if let Some((client, now)) = reader.filter(|(_, now)| axis.place(now.latest) < 1.0) {
        let reads =
            t!("{client} reads at {timestamp}", client = world.title(client), timestamp = ms(now.latest));
        let tone = if now.latest > s { Tone::Client } else { Tone::Bad };
        bars.push(axis.reading(now, format!("{}. {reads}", bars.len() + 1), tone));
    }
    axis.chart(t!("TrueTime intervals at {shard}", shard), mark, bars)
}
