use crate::mapreduce::{self, MapReduce};
use netsplit_sim::{ArgumentKind, ArgumentSpec, CommandCall, CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::msg;

const MAX_TEXT: usize = 2_000;

pub const COMMANDS: &[(CommandSpec, CommandParser<MapReduce>)] = &[(
    CommandSpec {
        name: "count",
        label: msg!("Count words"),
        about: "The master starts a new job with this text.",
        at: &["master"],
        issuer: CommandIssuer::User,
        arguments: &[ArgumentSpec {
            name: "text",
            default: "la la la, la la",
            kind: ArgumentKind::Text(MAX_TEXT),
        }],
    },
    |line: &CommandCall, _| Ok(mapreduce::Command::Count(line.text_arg("text", MAX_TEXT)?.to_owned())),
)];
