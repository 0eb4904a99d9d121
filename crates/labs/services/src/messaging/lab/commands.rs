use crate::messaging::{Command, Messaging};
use netsplit_kit::shop::CUSTOMERS;
use netsplit_sim::prelude::*;

const CUSTOMER: ArgumentSpec = ArgumentSpec::text("customer", "ann", 8);

pub const COMMANDS: Commands<Messaging> = commands! {
    "order"(CUSTOMER) at "shop": "Order a lamp",
        "A customer orders a lamp."
        => parse_order;
};

fn parse_order(line: &CommandCall, _: &[String]) -> Result<Command, CommandError> {
    let name = line.arg("customer").unwrap_or("ann").trim();
    let place = CUSTOMERS.iter().position(|known| *known == name);
    place.map(|place| Command::Order(place as u8)).ok_or_else(|| {
        line.invalid_argument_error("customer", &t!("one of {names}", names = CUSTOMERS.join(", ")))
    })
}
