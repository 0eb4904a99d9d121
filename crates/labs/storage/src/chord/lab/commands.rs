use crate::chord::{self, Chord};
use netsplit_sim::{ArgumentKind, ArgumentSpec, CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::msg;

const MAX_KEY: usize = 12;

pub const COMMANDS: &[(CommandSpec, CommandParser<Chord>)] = &[
    (
        CommandSpec {
            name: "look-up",
            label: msg!("Look up"),
            about: "This node finds out which node is responsible for a key.",
            at: &["node"],
            issuer: CommandIssuer::User,
            arguments: &[ArgumentSpec {
                name: msg!("key"),
                default: "lamp",
                kind: ArgumentKind::Text(MAX_KEY),
            }],
        },
        |line, _| Ok(chord::Command::LookUp(line.text_arg("key", MAX_KEY)?.to_owned())),
    ),
    (
        CommandSpec {
            name: "join",
            label: msg!("Join the ring"),
            about: "A node outside the ring finds its successor and joins.",
            at: &["node"],
            issuer: CommandIssuer::User,
            arguments: &[],
        },
        |_, _| Ok(chord::Command::Join),
    ),
];
