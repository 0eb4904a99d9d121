//! `TrueTime`'s intervals as bars on a time axis. They show the latest commit wait or, before there is one, how
//! wrong each clock is.

use super::picture::World;
use crate::database_service::are_separated;
use crate::spanner::properties::ObservedWait;
use crate::spanner::story::ms;
use crate::spanner::{Interval, SHARDS, TIME_MASTER, Timestamp};
use netsplit_sim::{ClockDial, IntervalBar, IntervalChart, Micros, NodeId, Tone};
use netsplit_text::t;

pub fn chart(world: &World) -> IntervalChart {
    // A wait that a crash or a pause has interrupted ends far beyond the axis.
    let fits = |ObservedWait { wait, .. }: &ObservedWait| {
        wait.last.earliest - wait.s <= 2 * world.config.epsilon as i64
    };
    // Without polls, the growing intervals matter more than a commit that is over.
    let is_stale = |it: &ObservedWait| {
        it.wait.is_over
            && world.monitors.now > it.span.1 + world.network.config.delay_max
            && !can_poll(world, it.shard)
    };
    let wait =
        world.monitors.wait.filter(|it| world.node(it.shard).state.is_some() && fits(it) && !is_stale(it));
    wait.map_or_else(|| clocks(world), |observed| commit_wait(world, observed))
}

fn can_poll(world: &World, shard: NodeId) -> bool {
    world.node(TIME_MASTER).state.is_some() && !are_separated(world, shard, TIME_MASTER)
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
}

fn chart_of(title: String, mark: String, bars: Vec<IntervalBar>) -> IntervalChart {
    // The bars and the mark carry their own numbers.
    IntervalChart { title, ticks: Vec::new(), mark: (0.5, mark), bars }
}

/// Shows each shard's interval, relative to the true time.
fn clocks(world: &World) -> IntervalChart {
    let now = world.monitors.now;
    let reading = |node: NodeId| {
        let Interval { earliest, latest } = reading_at(world, node, now);
        (node, Interval { earliest: earliest - now as i64, latest: latest - now as i64 })
    };
    let readings = SHARDS.map(reading);
    let reach = readings.iter().map(|(_, now)| now.latest.max(-now.earliest)).fold(8_000, i64::max);
    let axis = Axis { middle: 0, reach };
    let bars =
        readings.into_iter().filter(|(node, _)| world.node(*node).state.is_some()).map(|(node, now)| {
            let shard = world.title(node);
            let epsilon = ms(now.epsilon());
            if can_poll(world, node) || !world.config.uncertainty || world.config.drift_bound == 0 {
                axis.reading(now, format!("{shard}: ε = {epsilon} ms"), Tone::Follow)
            } else {
                axis.reading(
                    now,
                    t!("{shard}: ε = {epsilon} ms and growing", shard, epsilon),
                    Tone::Candidate,
                )
            }
        });
    chart_of(
        t!("TrueTime: each shard's clock uncertainty").to_owned(),
        format!("{} = 0", t!("true time")),
        bars.collect(),
    )
}

/// Shows the coordinator's interval sliding past s, and then the interval of the next reader.
fn commit_wait(world: &World, ObservedWait { shard, wait, span, reader }: ObservedWait) -> IntervalChart {
    let s = wait.s;
    let timestamp = ms(wait.s);
    // The scale stays the same when ε shrinks, so that a short wait looks short.
    let axis = Axis { middle: s, reach: (s - wait.first.earliest).max(2 * world.config.epsilon as i64) };
    let shade = |from, to, caption| IntervalBar {
        span: (axis.place(from), axis.place(to)),
        caption,
        ends: None,
        tone: Tone::Lead,
    };
    let shard = world.title(shard);
    let mark = t!("commit timestamp s = {timestamp}", timestamp);
    if world.config.commit_wait && !wait.is_over {
        // During the wait, only what remains of it matters.
        let now = wait.last;
        let left = t!("{time} ms to go", time = ms((s - now.earliest).max(0)));
        let clock = t!("TrueTime interval").to_owned();
        let bars = vec![shade(now.earliest.min(s), s, left), axis.reading(now, clock, Tone::Candidate)];
        let title = t!("{shard} waits until {timestamp} is surely past", shard, timestamp);
        return chart_of(title, mark, bars);
    }
    // An earlier timestamp, such as a participant's, can force s beyond the interval.
    let picks =
        if ms(wait.first.latest) == timestamp { t!("Pick s = latest") } else { t!("Pick s > latest") };
    let picked = axis.reading(wait.first, picks.to_owned(), Tone::Follow);
    let mut bars = if world.config.commit_wait {
        let waited = t!("Commit wait: {time} ms", time = ms((span.1 - span.0) as i64));
        vec![
            picked,
            shade(wait.first.earliest, wait.last.earliest, waited),
            axis.reading(wait.last, t!("s has passed: commit").to_owned(), Tone::Good),
        ]
    } else {
        vec![picked, axis.reading(wait.last, t!("Commit without waiting").to_owned(), Tone::Bad)]
    };
    if let Some((client, now)) = reader.filter(|(_, now)| axis.place(now.latest) < 1.0) {
        let reads = t!(
            "{client}'s clock: read at {timestamp}",
            client = world.title(client),
            timestamp = ms(now.latest)
        );
        let tone = if now.latest > s { Tone::Client } else { Tone::Bad };
        // A phone has room for three bars.
        bars.remove(0);
        bars.push(axis.reading(now, reads, tone));
    }
    chart_of(t!("TrueTime at {shard}'s latest commit", shard), mark, bars)
}
