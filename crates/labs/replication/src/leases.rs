//! What leases assume about clocks (Gray and Cheriton 1989, §5).

use netsplit_sim::{Assumptions, Micros, NodeId, Value, sentence};

netsplit_sim::story! {
    DRIFT_APART "replication.drift-apart"
        "The clocks of {0} and {1} have drifted apart too quickly. The leases assume a drift of at most {2} in {3}.";
}

/// Assumes that no clock with one of these roles jumps, or gains more than `margin` on another during `period`.
pub fn assume_steady_clocks(
    run: &mut Assumptions,
    nodes: usize,
    roles: &[&str],
    margin: Micros,
    period: Micros,
) {
    run.assume_no_clock_jumps(roles);
    let nodes = (0..nodes).map(NodeId::from).filter(|node| run.has_role(*node, roles));
    let rates = nodes.map(|node| (1_000_000 + i64::from(run.clock_drift(node)), node));
    let (Some((slow, one)), Some((fast, other))) = (rates.clone().min(), rates.max()) else { return };
    if (fast - slow) * period as i64 > fast * margin as i64 {
        run.add_broken(sentence!(DRIFT_APART, one, other, Value::Time(margin), Value::Time(period)));
    }
}
