//! The committed rows that an example can give.

use super::parameters::Dataset;
use super::{Acid, Config, DATABASE, Datum, Monitors, Row};
use netsplit_sim::{FieldSyntax, GivenState, NodeState, StartingState, StateField};
use netsplit_text::msg;

pub const STARTING_STATE: StartingState<Acid> = StartingState {
    fields: |config| if config.keeps == Dataset::Accounts { ACCOUNTS } else { DOCTORS },
    prepare,
    ..StartingState::NONE
};

const ROW_NAMES: FieldSyntax = FieldSyntax::List(&StateField::LABEL, Row::COUNT as u8);
const ACCOUNTS: &[StateField] = &rows(FieldSyntax::Number(1_000_000));
const DOCTORS: &[StateField] = &rows(FieldSyntax::Choice(&["on", "off"]));

const fn rows(syntax: FieldSyntax) -> [StateField; Row::COUNT + 1] {
    [
        StateField::new("alice", msg!("First row"), &["database"], syntax).derived(),
        StateField::new("bob", msg!("Second row"), &["database"], syntax).derived(),
        StateField::new("carol", msg!("Third row"), &["database"], syntax).derived(),
        StateField::new("dave", msg!("Fourth row"), &["database"], syntax).derived(),
        StateField::new(StateField::ITEMS_KEY, msg!("Row names (such as x,y)"), &["database"], ROW_NAMES),
    ]
}

fn prepare(given: &GivenState, nodes: &mut [NodeState<Acid>], monitors: &mut Monitors, _: &Config) {
    let disk = &mut nodes[DATABASE.index()].disk;
    for (row, page) in Row::all().zip(&mut disk.pages) {
        let value = given.get(DATABASE, row.name());
        let balance = value.as_number().map(|number| Datum::Euros(number as i64));
        let duty = value.as_text().map(|word| Datum::OnCall(word == "on"));
        page.image.value = balance.or(duty).or(page.image.value);
    }
    monitors.begin(disk);
}
