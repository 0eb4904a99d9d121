//! The commands that the user can give to nodes.

use crate::gossip::{Command, Gossip};
use netsplit_sim::prelude::*;

pub const COMMANDS: Commands<Gossip> = commands! {
    "tell" at "node": "Make an update",
        "Changes the item in this node's database, as a client would."
        => |_, _| Ok(Command::Update);
    "delete" at "node": "Delete the item",
        "Deletes the item from this node's database, as a client would."
        => |_, _| Ok(Command::Delete);
};
