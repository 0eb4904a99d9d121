use crate::tracing::{Command, Tracing};
use netsplit_sim::prelude::*;

pub const COMMANDS: Commands<Tracing> = commands! {
    "order" at "customer": "Order a lamp",
        "This customer orders a lamp from the shop."
        => |_, _| Ok(Command::Order);
};
