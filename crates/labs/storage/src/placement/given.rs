//! An example's own positions and weights. Every key starts on the nodes that they assign it to.

use super::schemes::{key_position, owners, ring_position};
use super::{Config, KEEPER, KEYS, Layout, Map, Monitors, Placement, Scheme};
use netsplit_sim::FieldSyntax::{self, Choice, List, Number};
use netsplit_sim::{GivenState, NodeId, NodeState, StartingState, StateField, Value};
use netsplit_text::msg;
use std::rc::Rc;

pub const STARTING_STATE: StartingState<Placement> = StartingState { fields, prepare, ..StartingState::NONE };

const NUMBER: FieldSyntax = Number(999_999_999);
const KEY_LIST: FieldSyntax = List(&NUMBER, KEYS as u8);
const NODE: &[&str] = &["node"];
const WEIGHT: StateField = StateField::new("weight", msg!("Weight (0 for a spare node)"), NODE, Number(9));
const LEAVES: StateField = StateField::new("leaves", msg!("About to leave"), NODE, Choice(&["no", "yes"]));

const NAMES: StateField = StateField::new(
    StateField::ITEMS_KEY,
    msg!("Names of the keys"),
    &["keeper"],
    List(&StateField::LABEL, KEYS as u8),
);

const ON_RING: &[StateField] = &[
    StateField::new("keys", msg!("Positions of the keys"), &["keeper"], KEY_LIST),
    NAMES,
    StateField::new("at", msg!("Positions on the ring"), NODE, List(&NUMBER, 8)),
    WEIGHT,
    LEAVES,
];
const BY_MODULO: &[StateField] =
    &[StateField::new("keys", msg!("Hashes of the keys"), &["keeper"], KEY_LIST), NAMES, WEIGHT, LEAVES];

fn fields(config: &Config) -> &'static [StateField] {
    match config.way {
        Scheme::Ring => ON_RING,
        Scheme::Modulo => BY_MODULO,
        Scheme::Rendezvous | Scheme::Crush => &[NAMES, WEIGHT, LEAVES],
    }
}

fn prepare(given: &GivenState, nodes: &mut [NodeState<Placement>], _: &mut Monitors, config: &Config) {
    let last = (config.nodes + config.outside) as u16;
    let mut map = Map { layout: layout(given, last).map(Rc::new), ..Map::first(config) };
    // Spare nodes come first, because the last member can't be removed.
    for node in (1..=last).rev().map(NodeId) {
        let Some(weight) = given.get(node, "weight").as_number() else { continue };
        let next = map.with_weight(node, weight as u32);
        if !next.members.is_empty() && next.members != map.members {
            map = next;
        }
    }
    let map = Rc::new(map);
    for (node, NodeState { disk, .. }) in (0..).map(NodeId).zip(nodes) {
        disk.map = map.clone();
        disk.keys = map.keys().filter(|key| owners(*key, &map, config).contains(&node)).collect();
        disk.is_leaver = given.get(node, "leaves").as_text() == Some("yes");
    }
}

/// Returns the given numbers, if there are any. The others come from the hashes, and run from 0 to 99.
fn layout(given: &GivenState, last: u16) -> Option<Layout> {
    let numbers = |node, key| -> Vec<u32> {
        given.get(node, key).items().iter().filter_map(Value::as_number).map(|number| number as u32).collect()
    };
    let mut keys = numbers(KEEPER, "keys");
    let mut points: Vec<Vec<u32>> = (0..=last).map(|node| numbers(NodeId(node), "at")).collect();
    points.iter().flatten().chain(&keys).next()?;

    let usual = |hash: u64| (((hash >> 32) * 100) >> 32) as u32;
    if keys.is_empty() {
        keys = (1..=KEYS).map(|key| usual(key_position(key.into()))).collect();
    }
    for (node, own) in (0..).map(NodeId).zip(&mut points).skip(1).filter(|(_, own)| own.is_empty()) {
        own.push(usual(ring_position(node, 0)));
    }
    // The ring's size affects only the drawing, so any of the textbooks' sizes that fits will do.
    let highest = points.iter().flatten().chain(&keys).copied().max()?;
    let size = match highest {
        64..100 => 100,
        256..360 => 360,
        512..1_000 => 1_000,
        _ => (highest + 1).next_power_of_two(),
    };
    Some(Layout { size, keys, points })
}
