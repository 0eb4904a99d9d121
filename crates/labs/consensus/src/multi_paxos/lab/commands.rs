//! The commands that the user can give a server or a client.

use crate::multi_paxos::{MultiPaxos, UserCommand};
use netsplit_kit::client::parse_request;
use netsplit_kit::kv::{READ, WRITE};
use netsplit_kit::quorum::{MEMBERS, members};
use netsplit_sim::prelude::*;

pub const COMMANDS: Commands<MultiPaxos> = commands! {
    WRITE => order;
    READ => order;
    "timeout-now" at "server": "Time out now",
        "The server acts as if its timeout had elapsed: it tries to become leader."
        => |_, _| Ok(UserCommand::TimeOutNow);
    "reconfigure"(MEMBERS) at "server": "Change the members",
        "The leader proposes a reconfiguration: a command that names the new members."
        => |line, names| Ok(UserCommand::Reconfigure(members(line, names)?));
};

fn order(line: &CommandCall, names: &[String]) -> Result<UserCommand, CommandError> {
    parse_request(line, names).map(|(to, op)| UserCommand::Request { to, op })
}
