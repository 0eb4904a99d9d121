use crate::rpc::{Procedure, Rpc};
use netsplit_sim::prelude::*;

pub const COMMANDS: Commands<Rpc> = commands! {
    "pay" at "customer": "Pay for a lamp",
        "Calls pay(40) on the payment server."
        => |_, _| Ok(Procedure::Pay);
    "paid" at "customer": "Check payments",
        "Calls paid(), which returns how much this customer has paid."
        => |_, _| Ok(Procedure::Paid);
};
