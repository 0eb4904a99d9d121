//! The plot of one member's suspicion of another, with a horizontal line for each threshold.

use crate::detectors::suspicion_log::{SPAN, Segment};
use crate::detectors::{Member, Method, Opinion};
use netsplit_sim::{
    FormattedMs, Health, Micros, NodeId, Note, PictureContext, Plot, PlotAxis, PlotCurve, Tone,
};
use netsplit_text::t;

/// With φ accrual, the plot shows φ and the applications' thresholds; otherwise, it shows the running timeout.
pub fn suspicion(world: &PictureContext<Member>) -> Plot {
    let config = world.config;
    let log = &world.monitors.log;
    let watched = watched(world);
    let observer = world.title(log.observer);
    let target = world.title(watched);
    let level = |phi: u64, text: String, tone| (phi as f64, Note::toned(text, tone));
    let limit = |time: Micros, text: String| vec![(time as f64 / 1e6, Note::toned(text, Tone::Bad))];
    let (title, name, levels) = match config.method {
        Method::Accrual => {
            let low = config.balancer_threshold;
            let middle = config.scheduler_threshold;
            let high = config.threshold;
            let levels = vec![
                level(high, t!("φ = {phi}: suspected", phi = high), Tone::Bad),
                level(middle, t!("φ = {phi}: scheduler gives up", phi = middle), Tone::Lead),
                level(low, t!("φ = {phi}: load balancer avoids it", phi = low), Tone::Lead),
            ];
            (t!("{observer}'s suspicion of {target}", observer, target), "φ", levels)
        }
        Method::Timeout => {
            let text = t!("timeout, {time}: suspected", time = FormattedMs(config.timeout));
            let title = t!("{observer} waits to hear from {target}", observer, target);
            (title, t!("silence"), limit(config.timeout, text))
        }
        Method::Swim => {
            let member = world.node(log.observer).state;
            let timeout = member.map_or(config.suspicion, |member| member.suspicion_timeout(watched, config));
            let text = t!("after {time}: declared dead", time = FormattedMs(timeout));
            (t!("{observer}'s suspicion of {target}", observer, target), t!("duration"), limit(timeout, text))
        }
    };

    let top = 1.25 * levels.iter().map(|(height, _)| *height).fold(0.0, f64::max);
    // The observer's next event is at most a period away.
    let until = log.now + config.every.min(SPAN);
    let points = log.samples(watched, until).map(|(at, level)| (at as f64, level)).collect();
    let mut heartbeats = Vec::new();
    if config.method != Method::Swim {
        heartbeats.extend(log.segments(watched).filter_map(Segment::heartbeat).map(|at| at as f64));
    }
    Plot {
        title,
        x: PlotAxis::Recent(SPAN),
        y: (0.0, top),
        zooms_out: false,
        levels,
        curves: vec![PlotCurve { name: name.to_owned(), tone: Some(Tone::Follow), points, is_filled: true }],
        events: (heartbeats, t!("last heartbeat").to_owned()),
    }
}

/// Returns the member to plot. The log can't see the network, so it would notice a cut only after the climb.
fn watched(world: &PictureContext<Member>) -> NodeId {
    let log = &world.monitors.log;
    let observer = match world.node(log.observer).state {
        Some(observer) if world.config.method != Method::Swim => observer,
        _ => return log.target,
    };
    let is_silent = |node: NodeId| {
        world.nodes[node.index()].health != Health::Up || world.network.blocks(node, log.observer)
    };
    // The log decides how long a crash stays in the plot.
    let is_eligible = |node: NodeId| {
        node == log.target || (world.node(node).state.is_some() && log.segments(node).next().is_some())
    };
    let silent = observer.peers.iter().filter(|(node, _)| is_silent(*node) && is_eligible(*node));
    silent
        .min_by_key(|(node, peer)| (peer.opinion != Opinion::Trusted, *node != log.target))
        .map_or(log.target, |(node, _)| *node)
}
