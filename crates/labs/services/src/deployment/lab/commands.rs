use crate::deployment::{self, Deployment};
use netsplit_sim::{CommandIssuer, CommandParser, CommandSpec};
use netsplit_text::msg;

const fn plain(name: &'static str, label: &'static str, about: &'static str) -> CommandSpec {
    CommandSpec { name, label, about, at: &["balancer"], issuer: CommandIssuer::User, arguments: &[] }
}

pub const COMMANDS: &[(CommandSpec, CommandParser<Deployment>)] = &[
    (plain("release", msg!("Release the new version"), msg!("Starts the rollout of version 2.")), |_, _| {
        Ok(deployment::Command::Release)
    }),
    (
        plain(
            "back",
            msg!("Roll back to version 1"),
            msg!(
                "Puts the old version back in use for all requests. If a feature flag is on, this only \
                 switches it off."
            ),
        ),
        |_, _| Ok(deployment::Command::Back),
    ),
];
