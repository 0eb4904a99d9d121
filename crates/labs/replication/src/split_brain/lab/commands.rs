//! The commands that the user can give to a worker.

use crate::split_brain::SplitBrain;
use netsplit_sim::{CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::msg;

/// The lab's only command, which makes a worker request the lease.
pub const COMMANDS: &[(CommandSpec, CommandParser<SplitBrain>)] = &[(
    CommandSpec {
        name: "ask",
        label: msg!("Request the lease"),
        about: "If the worker is idle, it asks every replica for the lease. If it gets the lease, it's the \
            leader and can make deposits.",
        at: &["worker"],
        issuer: CommandIssuer::User,
        arguments: &[],
    },
    |_, _| Ok(()),
)];
