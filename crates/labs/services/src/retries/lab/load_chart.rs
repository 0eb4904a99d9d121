//! The chart that shows a metastable failure: after the trigger, load stays above capacity and goodput stays
//! at zero.

use crate::retries::traffic::{RECENT_EVERY, Traffic};
use crate::retries::{Config, Sample};
use netsplit_sim::{Curve, LineChart, Micros, Note, Plot, PlotAxis, PlotCurve, SharedVec, Tone};
use netsplit_text::{msg, t, tr};

/// Rates are averaged over this many intervals, because a single one holds only a few requests.
const SMOOTHING: usize = 3;
/// The x axis covers at least this many seconds.
const SECONDS: f64 = 5.0;

/// The recent samples are twice as dense.
const RECENT_SMOOTHING: usize = 2 * SMOOTHING;
/// The time that the stage's moving average covers, in µs.
pub const AVERAGED: Micros = RECENT_SMOOTHING as u64 * RECENT_EVERY;
/// The time that the stage's plot covers, in µs.
const PLOTTED: Micros = 3_000_000;

/// Plots the recent load and goodput against the current capacity. The panel also shows the new requests.
pub fn plot(traffic: &Traffic, config: &Config) -> Plot {
    // Time passes without events too, and the rates then fall to zero and stay there.
    let samples = traffic.recent_and_next(RECENT_SMOOTHING + 1);
    let chart = smoothed_chart(&samples, config, RECENT_SMOOTHING);
    let shown = chart.curves.into_iter().filter(|curve| matches!(curve.tone, Tone::Bad | Tone::Good));
    let switches =
        samples.iter().zip(samples.iter().skip(1)).filter(|(old, new)| new.is_shedding && !old.is_shedding);
    let capacity = 1.0 / seconds(config.work);
    Plot {
        title: t!("Calls per second, moving average").to_owned(),
        x: PlotAxis::Recent(PLOTTED),
        y: (0.0, chart.y.1),
        zooms_out: false,
        levels: vec![(capacity, Note::new(t!("capacity")))],
        curves: shown.map(plot_curve).collect(),
        events: (switches.map(|(old, _)| old.at as f64).collect(), t!("shedding on").to_owned()),
    }
}

fn plot_curve(Curve { name, tone, points }: Curve) -> PlotCurve {
    let points = points.into_iter().map(|(at, rate)| (at * 1e6, rate));
    let points = points.chain([(Micros::MAX as f64, 0.0)]).collect();
    PlotCurve { name: tr(name).to_owned(), tone: Some(tone), points, is_filled: tone == Tone::Good }
}

pub fn load_chart(samples: &SharedVec<Sample>, config: &Config) -> LineChart {
    smoothed_chart(samples, config, SMOOTHING)
}

fn smoothed_chart(samples: &SharedVec<Sample>, config: &Config, intervals: usize) -> LineChart {
    let rate = |name, tone, total: fn(&Sample) -> u32| {
        let point = |(index, sample): (usize, &Sample)| {
            let start = samples.get(index.saturating_sub(intervals))?;
            let rate = f64::from(total(sample) - total(start)) / seconds(sample.at - start.at);
            Some((seconds(sample.at), libm::round(rate)))
        };
        Curve { name, tone, points: samples.iter().enumerate().skip(1).filter_map(point).collect() }
    };
    let curves = vec![
        capacity(samples, config),
        rate(msg!("new requests"), Tone::Follow, |sample| sample.requests),
        rate(msg!("load with retries"), Tone::Bad, |sample| sample.calls),
        rate(msg!("goodput"), Tone::Good, |sample| sample.successes),
    ];
    let rates = curves.iter().flat_map(|curve| &curve.points).map(|(_, rate)| *rate);
    let highest = rates.fold(2.0 / seconds(config.work), f64::max);
    LineChart {
        title: msg!("Load"),
        x: (msg!("seconds"), SECONDS),
        y: (msg!("per second"), highest),
        curves,
        marks: Vec::new(),
        measures: Vec::new(),
    }
}

/// Returns the capacity curve: a horizontal line, with a step wherever the service time was changed.
fn capacity(samples: &SharedVec<Sample>, config: &Config) -> Curve {
    let point = |at: f64, service_time| (at, 1.0 / seconds(service_time));
    let mut current = samples.get(0).map_or(config.work, |first| first.service_time);
    let mut points = vec![point(0.0, current)];
    for sample in samples.iter() {
        if sample.service_time != current {
            points.extend([current, sample.service_time].map(|time| point(seconds(sample.at), time)));
            current = sample.service_time;
        }
    }
    let end = samples.last().map_or(0.0, |last| seconds(last.at));
    points.push(point(end.max(SECONDS), current));
    Curve { name: msg!("capacity"), tone: Tone::Lead, points }
}

fn seconds(time: Micros) -> f64 {
    time as f64 / 1e6
}
