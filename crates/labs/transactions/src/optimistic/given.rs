//! The balances that an example can give.

use super::history::History;
use super::{Config, Monitors, Node, OPENING_BALANCES, ROWS, Row};
use netsplit_sim::{FieldSyntax, GivenState, NodeState, StartingState, StateField};
use netsplit_text::msg;

const FIELDS: &[StateField] = &[
    StateField::new("balance", msg!("Value"), &["shard"], FieldSyntax::Number(99_999)).derived(),
    StateField::new(StateField::ITEMS_KEY, msg!("Row name"), &["shard"], StateField::LABEL),
];

pub const STARTING_STATE: StartingState<Node> =
    StartingState { fields: |_| FIELDS, prepare, ..StartingState::NONE };

fn prepare(given: &GivenState, nodes: &mut [NodeState<Node>], monitors: &mut Monitors, _: &Config) {
    let balances = ROWS.map(|row| {
        given.get(row, "balance").as_number().map_or(OPENING_BALANCES[row.index()], |it| it as i64)
    });
    for (shard, balance) in nodes.iter_mut().zip(balances) {
        shard.disk.row = Row::new(balance);
    }
    monitors.history = History::new(balances);
}
