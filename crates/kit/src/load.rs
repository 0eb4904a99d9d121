//! Load: when requests come and how long they take, by chance; and how long people wait under it, as a distribution.

use netsplit_sim::{
    Context, Curve, DelayDistribution, LineChart, MS, Micros, OperationUpdates, Outcome, Protocol, SharedVec,
    Tone,
};
use netsplit_text::{msg, t, tn};

/// A time of which only the mean is known: exponentially distributed. So far apart are requests of many people, and so long
/// does work take in the models of queueing theory.
pub fn exponential<P: Protocol>(mean: Micros, cx: &mut Context<P>) -> Micros {
    let draw = cx.random(0, u32::MAX.into());
    DelayDistribution::Exponential { mean }.sample(draw << 32 | u64::from(u32::MAX))
}

/// Sets the timer for when somebody comes next, if that is `between` on average; without it, for when to look whether that has changed.
pub fn set_arrival_timer<P: Protocol>(between: Option<Micros>, timer: P::Timer, cx: &mut Context<P>) {
    let after = exponential(between.unwrap_or(1_000 * MS), cx);
    cx.set_timer(timer, after);
}

/// How many wait, for a tag that is always there: nothing moves when somebody has to wait.
pub fn describe_queue(count: u64) -> String {
    if count == 0 { t!("none waiting").to_owned() } else { tn!(count, "{n} waiting", "{n} waiting") }
}

/// The requests that end within so much time make one point of a curve, µs.
const WINDOW: Micros = 200 * MS;

/// How long requests took. Failures are kept apart: a service that refuses everything immediately isn't fast.
#[derive(Clone, Debug, Default)]
pub struct ResponseTimes {
    succeeded: Percentiles,
    failed: Percentiles,
    /// When the current window ends, µs.
    window_end: Micros,
}

/// A point for each window in which requests ended.
#[derive(Clone, Debug, Default)]
struct Percentiles {
    points: SharedVec<Point>,
    /// How long the requests of the current window took, µs.
    times: Vec<Micros>,
}

/// The requests of one window.
#[derive(Clone, Copy, Debug)]
struct Point {
    /// When it ended, µs.
    at: Micros,
    /// Half of them took longer than this, µs.
    half: Micros,
    /// One of a hundred took longer than this, µs.
    slowest: Micros,
}

impl Percentiles {
    fn close_window(&mut self, at: Micros) {
        self.times.sort_unstable();
        let of = |hundredths: usize| self.times.get(self.times.len() * hundredths / 100).copied();
        if let (Some(half), Some(slowest)) = (of(50), of(99)) {
            self.points.push_with_downsampling(Point { at, half, slowest });
        }
        self.times.clear();
    }

    fn curve(&self, name: &'static str, tone: Tone, read: fn(&Point) -> Micros) -> Curve {
        let points = self.points.iter().map(|point| (point.at as f64 / 1e6, read(point) as f64 / 1e3));
        Curve { name, tone, points: points.collect() }
    }
}

impl ResponseTimes {
    /// Takes in what has ended in an event at this time.
    pub fn watch(&mut self, now: Micros, asked: &OperationUpdates) {
        if now >= self.window_end {
            self.succeeded.close_window(self.window_end);
            self.failed.close_window(self.window_end);
            self.window_end = (now / WINDOW + 1) * WINDOW;
        }
        for operation in asked.ended.iter().filter_map(|number| asked.operation_by_number(*number)) {
            let succeeded = matches!(operation.ended, Some((_, Outcome::Ok(_))));
            let kind = if succeeded { &mut self.succeeded } else { &mut self.failed };
            kind.times.push(now - operation.invoked);
        }
    }

    /// The curves, for a panel.
    pub fn series(&self) -> LineChart {
        let curves = vec![
            self.failed.curve(msg!("time until failure (median)"), Tone::Bad, |point| point.half),
            self.succeeded.curve(msg!("99th percentile"), Tone::Candidate, |point| point.slowest),
            self.succeeded.curve(msg!("median"), Tone::Lead, |point| point.half),
        ];
        let most = curves.iter().flat_map(|curve| &curve.points).map(|(_, y)| *y).fold(100.0, f64::max);
        LineChart {
            title: msg!("Latency"),
            x: (msg!("seconds"), 2.0),
            y: (msg!("latency (ms)"), most),
            curves,
            marks: Vec::new(),
            measures: Vec::new(),
        }
    }
}
