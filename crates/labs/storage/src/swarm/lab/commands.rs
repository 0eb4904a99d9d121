use crate::swarm::{Command, Peer};
use netsplit_sim::prelude::*;

const MAX_TEXT: usize = 500;

const TEXT: ArgumentSpec = ArgumentSpec::text("text", "Cogito, ergo sum.", MAX_TEXT);

pub const COMMANDS: Commands<Peer> = commands! {
    "share"(TEXT) at "seed": "Share another file",
        "Cuts your text into pieces and offers them to the peers."
        => |line, _| Ok(Command::Share(line.text_arg("text", MAX_TEXT)?.to_owned()));
};
