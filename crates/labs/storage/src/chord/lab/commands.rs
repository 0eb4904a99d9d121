use crate::chord::{Chord, Command};
use netsplit_sim::prelude::*;

const MAX_KEY: usize = 12;

const KEY: ArgumentSpec = ArgumentSpec::item(msg!("key"), "lamp", MAX_KEY);

pub const COMMANDS: Commands<Chord> = commands! {
    "look-up"(KEY) at "node": "Look up",
        "This node finds out which node is responsible for a key."
        => |line, _| Ok(Command::LookUp(line.text_arg("key", MAX_KEY)?.to_owned()));
    "join" at "node": "Join the ring",
        "A node outside the ring finds its successor and joins."
        => |_, _| Ok(Command::Join);
};
