//! The price that an example can give. The caches start empty.

use super::{Config, Monitors, Node, Price};
use netsplit_sim::{FieldSyntax, GivenState, NodeState, StartingState, StateField};
use netsplit_text::msg;

const FIELDS: &[StateField] = &[
    StateField::new("price", msg!("Value"), &["database"], FieldSyntax::Number(99_999)).derived(),
    StateField::new(StateField::ITEMS_KEY, msg!("Item name"), &["database"], StateField::LABEL),
];

pub const STARTING_STATE: StartingState<Node> =
    StartingState { fields: |_| FIELDS, prepare, ..StartingState::NONE };

fn prepare(given: &GivenState, nodes: &mut [NodeState<Node>], _: &mut Monitors, config: &Config) {
    let database = config.database();
    if let Some(price) = given.get(database, "price").as_number() {
        nodes[database.index()].disk.database.item.price = Price(price);
    }
}
