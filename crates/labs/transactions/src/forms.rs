//! The commands' forms in a blank example, whose rows have letters instead of our names.

use netsplit_sim::ProtocolView;
use netsplit_sim::prelude::{ArgumentSpec, CommandSpec};

/// Returns the commands of `P`, with `letter` as the default of the argument called `row`. The result is never freed,
/// so keep it in a static.
pub fn commands_with<P: ProtocolView>(row: &str, letter: &'static str) -> &'static [CommandSpec] {
    let mut commands = Vec::new();
    for (command, _) in P::COMMANDS {
        let mut arguments = Vec::new();
        for argument in command.arguments {
            let default = if argument.name == row { letter } else { argument.default };
            arguments.push(ArgumentSpec { default, ..*argument });
        }
        commands.push(CommandSpec { arguments: arguments.leak(), ..*command });
    }
    commands.leak()
}

/// The most characters that a form takes for a row, whose name an example can give.
pub const ROW_NAME_MAX: usize = netsplit_sim::StateField::LABEL_MAX as usize;
