use crate::dfs::{Command, Files};
use netsplit_sim::prelude::*;

pub const COMMANDS: Commands<Files> = commands! {
    "append" at "client": "Append a line",
        "Adds a line at the end of the file."
        => |_, _| Ok(Command::Append);
    "read" at "client": "Read the file",
        "Reads the last chunk or, with NFS, the whole file."
        => |_, _| Ok(Command::Read);
};
