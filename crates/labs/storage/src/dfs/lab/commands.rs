use crate::dfs::{self, Files};
use netsplit_sim::{CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::msg;

const fn plain(name: &'static str, label: &'static str, about: &'static str) -> CommandSpec {
    CommandSpec { name, label, about, at: &["client"], issuer: CommandIssuer::User, arguments: &[] }
}

pub const COMMANDS: &[(CommandSpec, CommandParser<Files>)] = &[
    (plain("append", msg!("Append a line"), msg!("Adds a line at the end of the file.")), |_, _| {
        Ok(dfs::Command::Append)
    }),
    (
        plain("read", msg!("Read the file"), msg!("Reads the last chunk or, with NFS, the whole file.")),
        |_, _| Ok(dfs::Command::Read),
    ),
];
