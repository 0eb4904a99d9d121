use crate::retries::{Command, Retries};
use netsplit_sim::prelude::*;

pub const COMMANDS: Commands<Retries> = commands! {
    "order" at "crowd": "Order a lamp",
        "One of these users orders a lamp."
        => |_, _| Ok(Command::Order);
    "update" at "client": "Update the row",
        "This client starts a new update of the row."
        => |_, _| Ok(Command::Update);
};
