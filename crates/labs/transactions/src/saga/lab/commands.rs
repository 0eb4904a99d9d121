use crate::saga::{Command, Shop};
use netsplit_sim::prelude::*;

pub const COMMANDS: Commands<Shop> = commands! {
    "buy" at "customer": "Order a lamp",
        "This customer orders a lamp."
        => |_, _| Ok(Command::Buy);
    "restock" at "order service": "Restock a lamp",
        "Starts a saga in which the shop buys a lamp from its supplier."
        => |_, _| Ok(Command::Restock);
    "refuse" at "service": "Refuse next step",
        "This service refuses its next step, so the saga is aborted."
        => |_, _| Ok(Command::Refuse);
    "refill" at "service": "Refill",
        "Tops up any stock or customer accounts that this service keeps."
        => |_, _| Ok(Command::Refill);
};
