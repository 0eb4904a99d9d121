//! The delays that a run's rules give the messages between its sites.

use netsplit_sim::{DelayRule, FormattedMs, MS, Sim, Site};
use netsplit_text::t;

/// Returns the typical delay from one site to another, if a rule for those sites gives one.
pub fn delay(world: &dyn Sim, from: &Site, to: &Site) -> Option<String> {
    let network = world.network();
    let applies =
        |rule: &&DelayRule| rule.kind.is_none() && from.is_within(&rule.from) && to.is_within(&rule.to);
    let median = network.rules.iter().chain(&network.distances).find(applies)?.median();
    let step = if median < 10 * MS { MS / 10 } else { MS };
    Some(FormattedMs((median + step / 2) / step * step).to_string())
}

/// Returns the distance between two sites, such as `12 ms`. It has both directions if they differ.
pub fn label(world: &dyn Sim, one: &Site, other: &Site) -> Option<String> {
    let delays = [delay(world, one, other), delay(world, other, one)];
    let mut times: Vec<String> = delays.into_iter().flatten().collect();
    times.dedup();
    (!times.is_empty()).then(|| times.join(" / "))
}

/// Returns the entries of a caption that gives every distance.
pub fn caption(world: &dyn Sim) -> Vec<String> {
    let sites = world.sites();
    let pairs =
        || sites.iter().enumerate().flat_map(|(nth, one)| sites[nth + 1..].iter().map(move |it| (one, it)));
    let mut labels: Vec<Option<String>> = pairs().map(|(one, other)| label(world, one, other)).collect();
    labels.dedup();
    if let [Some(time)] = &labels[..] {
        return vec![t!("{time} between sites", time)];
    }
    let entry = |(one, other): (&Site, &Site)| {
        // A line mustn't break inside an entry.
        Some(format!("{}–{} {}", one.name, other.name, label(world, one, other)?).replace(' ', "\u{a0}"))
    };
    pairs().filter_map(entry).collect()
}
