//! The commands that the user can give a server or a client.

use crate::raft::{MembershipRequest, Raft, UserCommand};
use netsplit_kit::kv::{Op, READ, WRITE};
use netsplit_kit::quorum::{MEMBERS, members};
use netsplit_sim::{
    ArgumentKind, ArgumentSpec, CommandCall, CommandError, CommandIssuer, CommandParser, CommandSpec, NodeId,
};
use netsplit_text::{msg, t};

const SERVER: ArgumentSpec = ArgumentSpec { name: msg!("server"), default: "n6", kind: ArgumentKind::Node };

/// Each command's specification and parser.
pub const COMMANDS: &[(CommandSpec, CommandParser<Raft>)] = &[
    (WRITE, request),
    (READ, request),
    (
        CommandSpec {
            name: "timeout-now",
            label: msg!("Time out now"),
            about: "The server acts as if its election timeout had elapsed.",
            at: &["server"],
            issuer: CommandIssuer::User,
            arguments: &[],
        },
        |_, _| Ok(UserCommand::TimeOutNow),
    ),
    (
        CommandSpec {
            name: "transfer",
            label: msg!("Transfer leadership"),
            about: "The leader stops accepting requests, brings its successor's log up to date and tells the \
                successor to start an election. If you don't choose a successor, the leader picks the most \
                up-to-date follower.",
            at: &["server"],
            issuer: CommandIssuer::User,
            arguments: &[ArgumentSpec { name: msg!("to"), default: "", kind: ArgumentKind::Node }],
        },
        |line, names| Ok(UserCommand::Transfer(server(line, "to", names)?)),
    ),
    (
        CommandSpec {
            name: "add-server",
            label: msg!("Add a server"),
            about: "The leader first sends its log to the new server. Once that server has caught up, it \
                becomes a member.",
            at: &["server"],
            issuer: CommandIssuer::User,
            arguments: &[SERVER],
        },
        |line, names| Ok(UserCommand::Reconfigure(MembershipRequest::Add(the_server(line, names)?))),
    ),
    (
        CommandSpec {
            name: "remove-server",
            label: msg!("Remove a server"),
            about: "The leader removes a server from the configuration. It can even remove itself.",
            at: &["server"],
            issuer: CommandIssuer::User,
            arguments: &[SERVER],
        },
        |line, names| Ok(UserCommand::Reconfigure(MembershipRequest::Remove(the_server(line, names)?))),
    ),
    (
        CommandSpec {
            name: "reconfigure",
            label: msg!("Change the members"),
            about: "The leader uses joint consensus to make these servers the only members.",
            at: &["server"],
            issuer: CommandIssuer::User,
            arguments: &[MEMBERS],
        },
        |line, names| Ok(UserCommand::Reconfigure(MembershipRequest::Members(members(line, names)?))),
    ),
];

fn request(line: &CommandCall, names: &[String]) -> Result<UserCommand, CommandError> {
    Ok(UserCommand::Request { op: Op::of(line)?, to: server(line, "to", names)? })
}

/// Parses an optional argument that names a server.
fn server(
    line: &CommandCall,
    argument: &'static str,
    names: &[String],
) -> Result<Option<NodeId>, CommandError> {
    line.node_arg(argument, "n", names, t!("a server, for example n2"))
}

/// Parses the required `server` argument.
fn the_server(line: &CommandCall, names: &[String]) -> Result<NodeId, CommandError> {
    server(line, "server", names)?
        .ok_or_else(|| line.invalid_argument_error("server", t!("a server, for example n6")))
}
