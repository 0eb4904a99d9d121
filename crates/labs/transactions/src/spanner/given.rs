//! The balances that an example can give.

use super::{Config, Monitors, Node, SHARDS};
use netsplit_sim::{FieldSyntax, GivenState, NodeState, StartingState, StateField};
use netsplit_text::msg;

const FIELDS: &[StateField] = &[
    StateField::new("balance", msg!("Value"), &["shard"], FieldSyntax::Number(99_999)).derived(),
    StateField::new(StateField::ITEMS_KEY, msg!("Row name"), &["shard"], StateField::LABEL),
];

pub const STARTING_STATE: StartingState<Node> =
    StartingState { fields: |_| FIELDS, prepare, ..StartingState::NONE };

fn prepare(given: &GivenState, nodes: &mut [NodeState<Node>], _: &mut Monitors, _: &Config) {
    for shard in SHARDS {
        if let Some(balance) = given.get(shard, "balance").as_number() {
            nodes[shard.index()].disk.shard.versions[0].euros = balance;
        }
    }
}
