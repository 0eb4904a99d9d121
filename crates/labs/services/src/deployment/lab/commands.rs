use crate::deployment::{Command, Deployment};
use netsplit_sim::prelude::*;

pub const COMMANDS: Commands<Deployment> = commands! {
    "release" at "balancer": "Release the new version",
        "Starts the rollout of version 2."
        => |_, _| Ok(Command::Release);
    "back" at "balancer": "Roll back to version 1",
        "Puts the old version back in use for all requests. If a feature flag is on, this only switches it \
         off."
        => |_, _| Ok(Command::Back);
};
