use crate::swarm::{self, Peer};
use netsplit_sim::{ArgumentKind, ArgumentSpec, CommandCall, CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::msg;

const MAX_TEXT: usize = 500;

pub const COMMANDS: &[(CommandSpec, CommandParser<Peer>)] = &[(
    CommandSpec {
        name: "share",
        label: msg!("Share another file"),
        about: "Cuts your text into pieces and offers them to the peers.",
        at: &["seed"],
        issuer: CommandIssuer::User,
        arguments: &[ArgumentSpec {
            name: "text",
            default: "Cogito, ergo sum.",
            kind: ArgumentKind::Text(MAX_TEXT),
        }],
    },
    |line: &CommandCall, _| Ok(swarm::Command::Share(line.text_arg("text", MAX_TEXT)?.to_owned())),
)];
