//! Oral messages (§3): the algorithm OM(m). A traitor can change any order that it relays.

use super::general::General;
use super::message::{Path, Plan};
use super::{COMMANDER, Config, Context};
use netsplit_sim::{NodeId, Value, ran};

/// Step 2 of OM(m): returns the orders to relay. The lieutenant acts as the commander in OM(m − 1) for each
/// order of this round. An order that didn't arrive counts as RETREAT.
pub fn all_orders(general: &General, me: NodeId, config: &Config) -> Vec<(Path, Plan)> {
    let mut paths = vec![Path::from([COMMANDER])];
    for _ in 1..general.round {
        let longer =
            |path: &Path| others(path, me, config).map(|next| extended(path, next)).collect::<Vec<_>>();
        paths = paths.iter().flat_map(longer).collect();
    }
    paths.into_iter().map(|path| (path.clone(), heard(general, &path))).collect()
}

/// Step 3 of OM(m): takes a majority vote over the order received directly from the commander and the orders
/// that the other lieutenants received. Each of the latter is determined recursively by OM(m − 1).
pub fn majority(general: &General, me: NodeId, config: &Config) -> Plan {
    resolve(general, &Path::from([COMMANDER]), me, config)
}

/// Reports the outermost vote of [`majority`], which has no context because the picture calls it too.
pub fn report_majority(general: &General, cx: &mut Context) {
    ran!(cx, "own-vote");
    ran!(cx, "check-depth", cx.config.traitors);
    if cx.config.traitors > 0 {
        ran!(cx, "other-votes");
    }
    ran!(cx, "majority", tally(&votes(general, &Path::from([COMMANDER]), cx.me, cx.config)));
}

fn tally(votes: &[Plan]) -> Value {
    let count = |plan| votes.iter().filter(|vote| **vote == plan).count() as u64;
    Value::Map([Plan::Attack, Plan::Retreat].map(|plan| (plan.into(), count(plan).into())).into())
}

fn resolve(general: &General, path: &Path, me: NodeId, config: &Config) -> Plan {
    let all = votes(general, path, me, config);
    let attacks = all.iter().filter(|plan| **plan == Plan::Attack).count();
    if 2 * attacks > all.len() { Plan::Attack } else { Plan::Retreat }
}

/// Returns the values over which a lieutenant takes the majority for `path`: the order that it received along
/// that path and, unless this was the last round, the order that each other lieutenant received.
pub fn votes(general: &General, path: &Path, me: NodeId, config: &Config) -> Vec<Plan> {
    let mut votes = vec![heard(general, path)];
    if path.len() as u64 <= config.traitors {
        for next in others(path, me, config) {
            votes.push(resolve(general, &extended(path, next), me, config));
        }
    }
    votes
}

/// Returns the lieutenants other than `me` that aren't on `path`.
fn others<'a>(path: &'a Path, me: NodeId, config: &Config) -> impl Iterator<Item = NodeId> + 'a {
    config.lieutenants().filter(move |next| *next != me && !path.contains(next))
}

fn extended(path: &Path, next: NodeId) -> Path {
    path.iter().copied().chain([next]).collect()
}

fn heard(general: &General, path: &Path) -> Plan {
    general.heard.get(path).copied().unwrap_or_default()
}
