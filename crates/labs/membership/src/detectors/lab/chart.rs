//! The chart of one member's suspicion of another, with a horizontal line for each threshold.

use crate::detectors::suspicion_log::{SPAN, SuspicionLog};
use crate::detectors::{Config, Member, Method};
use netsplit_sim::{Curve, LineChart, Micros, NodeState, Panel, Tone};
use netsplit_text::msg;

/// A horizontal line: its name, its colour and its height.
type Line = (&'static str, Tone, f64);

fn seconds(time: Micros) -> f64 {
    time as f64 / 1e6
}

/// Builds the chart panel. With φ accrual, it shows φ and the applications' thresholds; otherwise, it shows
/// the running timeout.
pub fn suspicion_chart(slots: &[NodeState<Member>], log: &SuspicionLog, config: &Config) -> Panel {
    let (name, axis, lines): (_, _, Vec<Line>) = match config.method {
        Method::Accrual => (
            "φ",
            msg!("φ (capped)"),
            vec![
                (msg!("load balancer"), Tone::Good, config.balancer_threshold as f64),
                (msg!("scheduler"), Tone::Candidate, config.scheduler_threshold as f64),
                (msg!("membership"), Tone::Bad, config.threshold as f64),
            ],
        ),
        Method::Timeout => (
            msg!("silence"),
            msg!("Seconds (capped)"),
            vec![(msg!("timeout"), Tone::Bad, seconds(config.timeout))],
        ),
        Method::Swim => {
            let observer = slots.get(log.observer.index()).and_then(|slot| slot.state.as_ref());
            let timeout =
                observer.map_or(config.suspicion, |member| member.suspicion_timeout(log.target, config));
            let line = (msg!("suspicion timeout"), Tone::Bad, seconds(timeout));
            (msg!("time under suspicion"), msg!("Seconds (capped)"), vec![line])
        }
    };
    let cap = 1.25 * lines.iter().map(|(_, _, height)| *height).fold(0.0, f64::max);
    let horizontal = |(name, tone, height): Line| Curve {
        name,
        tone,
        points: vec![(0.0, height), (seconds(SPAN), height)],
    };
    let points =
        log.samples(log.target, log.now).map(|(at, level)| (seconds(at - log.start()), level.min(cap)));
    let level = Curve { name, tone: Tone::Follow, points: points.collect() };
    Panel::LineChart(LineChart {
        title: "Suspicion level",
        x: (msg!("The last 8 seconds"), seconds(SPAN)),
        y: (axis, cap),
        curves: lines.into_iter().map(horizontal).chain([level]).collect(),
        marks: Vec::new(),
        measures: vec![
            (msg!("monitoring member"), log.observer.into()),
            (msg!("monitored member"), log.target.into()),
        ],
    })
}
