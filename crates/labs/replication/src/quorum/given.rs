//! The state that an example can give: each node's numbered versions of the key x.
//!
//! A higher number replaces a lower one. Different values with the same number are concurrent.

use super::cassandra::OpKind;
use super::partitioning::range_of;
use super::replication::replicas;
use super::{Config, Monitors, Quorum};
use netsplit_kit::dotted_versions::{Dot, Siblings, Version, VersionSet};
use netsplit_sim::FieldSyntax::{List, Number, Pair, Text};
use netsplit_sim::{
    GivenState, GivenWrite, Micros, NodeId, NodeState, SortedMap, StartingState, StateField, Value,
};
use netsplit_text::msg;
use std::rc::Rc;

pub const KEY: &str = "x";
/// A version's number becomes its timestamp. The timestamps of the run's own writes come after these.
pub const VERSION_MAX: u32 = 999;

/// Returns the timestamp for a clock's reading. The run's first two milliseconds are squeezed into the second, since
/// the given versions have the first. A clock that is set back to before the run reads 0, and loses even to those.
pub fn stamp_at(reading: Micros) -> Micros {
    let first = Micros::from(VERSION_MAX) + 1;
    if reading == 0 { 0 } else { reading.max(first + reading / 2) }
}

const FIELDS: &[StateField] = &[StateField::new(
    KEY,
    msg!("Key x (version:value)"),
    &["node"],
    List(&Pair(&Number(VERSION_MAX), &Text(40)), 8),
)];

pub const STARTING_STATE: StartingState<Quorum> =
    StartingState { fields: |_| FIELDS, prepare, writes, ..StartingState::NONE };

/// Returns the nodes that have each version, which is given by its number and its value.
fn holders<'a>(given: &'a GivenState, config: &Config) -> SortedMap<(u64, &'a str), Vec<NodeId>> {
    let mut holders: SortedMap<(u64, &str), Vec<NodeId>> = SortedMap::default();
    for node in (0..config.nodes as u16).map(NodeId) {
        for item in given.get(node, KEY).items() {
            if let [number, Value::Text(value)] = item.items() {
                holders.get_or_insert_default((number.as_number().unwrap_or(0), value.as_str())).push(node);
            }
        }
    }
    holders
}

fn writes(given: &GivenState, config: &Config) -> Vec<GivenWrite> {
    let mut writes = Vec::new();
    for ((_, value), nodes) in &holders(given, config) {
        let is_complete = nodes.len() as u64 >= config.smallest_quorum(OpKind::Write);
        writes.push(GivenWrite { key: KEY.to_owned(), value: (*value).to_owned(), is_complete });
    }
    writes
}

fn prepare(given: &GivenState, nodes: &mut [NodeState<Quorum>], monitors: &mut Monitors, config: &Config) {
    let key: Rc<str> = KEY.into();
    let range = range_of(KEY, config);
    let home = range.home;
    let holders = holders(given, config);
    let is_crashed = |node: &NodeId| given.get(*node, StateField::HEALTH.key).as_text() == Some("crashed");
    let absent = replicas(range, config).find(is_crashed).unwrap_or(home);
    let mut versions: Vec<Rc<Version>> = Vec::new();
    for (((stamp, value), holders), count) in holders.iter().zip(1..) {
        let mut past = VersionSet::default();
        versions.iter().filter(|old| old.stamp < *stamp).for_each(|old| past.add(old.dot));
        let version =
            Rc::new(Version { value: (*value).into(), dot: Dot { node: home, count }, past, stamp: *stamp });
        let copy = Siblings::one(version.clone());
        for node in holders {
            let disk = &mut nodes[node.index()].disk;
            if replicas(range, config).any(|replica| replica == *node) {
                disk.store_versions(&key, &copy, config);
            } else {
                disk.keep_for(absent, &key, &copy, config);
            }
        }
        nodes[home.index()].disk.made.insert(key.clone(), count);
        versions.push(version);
    }

    // A version counts as acknowledged if a write quorum has it, or has one that replaces it.
    for version in &versions {
        let has =
            |node: &NodeId| nodes[node.index()].disk.store.get(KEY).is_some_and(|it| it.cover(version.dot));
        if replicas(range, config).filter(has).count() as u64 >= config.smallest_quorum(OpKind::Write) {
            monitors.on_given(key.clone(), version, &versions);
        }
    }
}
