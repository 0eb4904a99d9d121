use crate::mapreduce::{Command, MapReduce};
use netsplit_sim::prelude::*;

const MAX_TEXT: usize = 2_000;

const TEXT: ArgumentSpec = ArgumentSpec::text("text", "la la la, la la", MAX_TEXT);

pub const COMMANDS: Commands<MapReduce> = commands! {
    "count"(TEXT) at "master": "Count words",
        "The master starts a new job with this text."
        => |line, _| Ok(Command::Count(line.text_arg("text", MAX_TEXT)?.to_owned()));
};
