//! Load modelling: random arrival and service times, and the distribution of the resulting response times.

use netsplit_sim::{
    Context, Curve, DelayDistribution, LineChart, MS, Micros, OperationUpdates, Outcome, Protocol, SharedVec,
    Tone,
};
use netsplit_text::{msg, t, tn};

/// Samples an exponentially distributed duration with the given mean. Queueing theory uses this distribution
/// for both inter-arrival times and service times.
pub fn exponential<P: Protocol>(mean: Micros, cx: &mut Context<P>) -> Micros {
    let draw = cx.random(0, u32::MAX.into());
    DelayDistribution::Exponential { mean }.sample(draw << 32 | u64::from(u32::MAX))
}

/// Sets the timer for the next arrival, where `between` is the mean time between arrivals. If `between` is
/// `None`, the timer fires after about a second so that the caller can check again.
pub fn set_arrival_timer<P: Protocol>(between: Option<Micros>, timer: P::Timer, cx: &mut Context<P>) {
    let after = exponential(between.unwrap_or(1_000 * MS), cx);
    cx.set_timer(timer, after);
}

/// Formats a queue length for a card. An empty queue gets text too, so that the layout doesn't shift when a
/// request has to wait.
pub fn describe_queue(count: u64) -> String {
    if count == 0 { t!("none waiting").to_owned() } else { tn!(count, "{n} waiting", "{n} waiting") }
}

/// The length of a window, in µs. The requests that finish in one window form one point on a curve.
const WINDOW: Micros = 200 * MS;

/// Response times of requests. Failures are tracked separately, so that a service that rejects everything
/// immediately doesn't look fast.
#[derive(Clone, Debug, Default)]
pub struct ResponseTimes {
    succeeded: Percentiles,
    failed: Percentiles,
    /// The end of the current window, in µs.
    window_end: Micros,
}

/// Response time percentiles, with one point for each window in which requests finished.
#[derive(Clone, Debug, Default)]
struct Percentiles {
    points: SharedVec<Point>,
    /// The response times in the current window, in µs.
    times: Vec<Micros>,
}

/// The response time percentiles of one window.
#[derive(Clone, Copy, Debug)]
struct Point {
    /// The end of the window, in µs.
    at: Micros,
    /// The median response time, in µs.
    half: Micros,
    /// The 99th percentile response time, in µs.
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
    /// Records the response times of the operations that ended during the event at `now`.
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

    /// Returns the latency chart for a panel.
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
