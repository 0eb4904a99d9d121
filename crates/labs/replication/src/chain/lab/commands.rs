//! The requests that the user can make a client send.

use crate::chain::{ChainReplication, Command};
use netsplit_kit::client::parse_request;
use netsplit_kit::kv::{READ, WRITE};
use netsplit_sim::prelude::*;

pub const COMMANDS: Commands<ChainReplication> = commands! {
    WRITE => request;
    READ => request;
};

fn request(line: &CommandCall, names: &[String]) -> Result<Command, CommandError> {
    parse_request(line, names).map(|(to, op)| Command::Request { to, op })
}
