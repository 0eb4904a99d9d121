//! The commands that make a client send a request.

use crate::partitions::{Level, Register};
use netsplit_kit::client::{PendingRequest, parse_request};
use netsplit_kit::kv::{READ, WRITE};
use netsplit_sim::prelude::*;

const READ_LOCAL: CommandSpec = CommandSpec {
    name: "read-local",
    label: msg!("Read locally"),
    about: msg!(
        "A client asks this server to answer from its own replica. That works during a partition, but the \
         value might be stale."
    ),
    ..READ
};

pub const COMMANDS: Commands<Register> = commands! {
    WRITE => request;
    READ => request;
    READ_LOCAL => local_read;
};

fn request(call: &CommandCall, names: &[String]) -> Result<PendingRequest<Level>, CommandError> {
    parse_request(call, names).map(|(to, op)| PendingRequest { to, op, with: Level::Default })
}

fn local_read(call: &CommandCall, names: &[String]) -> Result<PendingRequest<Level>, CommandError> {
    let read = CommandCall { name: READ.name.to_owned(), args: call.args.clone() };
    Ok(PendingRequest { with: Level::Local, ..request(&read, names)? })
}
