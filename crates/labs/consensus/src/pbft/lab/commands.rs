//! The commands that the user can give replicas and clients.

use crate::pbft::{self, Pbft};
use netsplit_kit::kv::{KEY, Op, VALUE};
use netsplit_sim::{CommandCall, CommandError, CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::{msg, t};

/// Each command's specification and parser.
pub const COMMANDS: &[(CommandSpec, CommandParser<Pbft>)] = &[
    (
        CommandSpec {
            name: "write",
            label: msg!("Write"),
            about: "A client sends a write request to this replica. If the replica is a backup, it forwards \
                the request to the primary.",
            at: &["replica"],
            issuer: CommandIssuer::Client,
            arguments: &[KEY, VALUE],
        },
        request,
    ),
    (
        CommandSpec {
            name: "read",
            label: msg!("Read"),
            about: "A client sends a read request to this replica. Reads go through the same three phases as \
                writes.",
            at: &["replica"],
            issuer: CommandIssuer::Client,
            arguments: &[KEY],
        },
        request,
    ),
    (
        CommandSpec {
            name: "timeout-now",
            label: msg!("Time out now"),
            about: "The replica acts as if its timeout had expired: it starts a view change.",
            at: &["replica"],
            issuer: CommandIssuer::User,
            arguments: &[],
        },
        |_, _| Ok(pbft::Command::TimeOutNow),
    ),
];

fn request(line: &CommandCall, names: &[String]) -> Result<pbft::Command, CommandError> {
    let to = line.node_arg("to", "r", names, t!("a replica, such as r0"))?;
    Ok(pbft::Command::Request { op: Op::of(line)?, to })
}
