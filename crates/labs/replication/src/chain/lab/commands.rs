//! The requests that the user can make a client send.

use crate::chain::{self, ChainReplication};
use netsplit_kit::client::parse_request;
use netsplit_kit::kv::{READ, WRITE};
use netsplit_sim::{CommandCall, CommandError, CommandParser, CommandSpec};

/// The lab's commands.
pub const COMMANDS: &[(CommandSpec, CommandParser<ChainReplication>)] = &[(WRITE, request), (READ, request)];

fn request(line: &CommandCall, names: &[String]) -> Result<chain::Command, CommandError> {
    parse_request(line, names).map(|(to, op)| chain::Command::Request { to, op })
}
