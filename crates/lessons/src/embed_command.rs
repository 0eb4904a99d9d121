//! Text commands that a host page sends to an embedded lab.

use crate::figure::sites;
use crate::{ActionError, RoleNotHeld, line};
use netsplit_engine::controls::{LessonAction, Msg};
use netsplit_engine::player::{Player, StepSize};
use netsplit_engine::scenario::given_names::renaming;
use netsplit_engine::scenario::text::TextError;
use netsplit_engine::scenario::{ScenarioError, preset};
use netsplit_lesson_format::{Role, tidy};
use netsplit_sim::{CommandCall, CommandSpec, Input, parse_fixed_point};
use netsplit_text::t;

#[derive(Debug, thiserror::Error)]
pub enum ParseError {
    /// The line isn't a valid input.
    #[error(transparent)]
    Input(#[from] ActionError),
    /// The lab has no such scenario.
    #[error(transparent)]
    Scene(#[from] ScenarioError),
    /// The argument of `seek` isn't a valid time.
    #[error(
        "{}",
        t!("`{line}` needs a simulated time in milliseconds, for example `seek 1200`", line = .0)
    )]
    Time(String),
    /// A node can't move to that site, for this reason.
    #[error("{0}")]
    Move(String),
    /// The user's program has no command with this name and these arguments.
    #[error("{}", t!(
        "`{line}` doesn't match any command in this protocol. Check the name and arguments. Available commands: {commands}",
        line = .0,
        commands = .1
    ))]
    Command(String, String),
    /// The user's program never mentions this name, so there is no point in waiting for a node to take on
    /// that role.
    #[error("{}", t!("`{name}` isn't a node or a role in this protocol. Available nodes: {nodes}", name = .0, nodes = .1))]
    Name(String, String),
}

/// The result of interpreting a command line at the current instant.
pub enum EmbedCommandAction {
    /// The message to handle. A parse error becomes a message that displays the error.
    Do(Msg),
    /// No node has the named role yet, but one might soon.
    WaitFor(RoleNotHeld),
}

/// Interprets a command line against the player's current state.
pub fn interpret_embed_command(line: &str, player: &Player) -> EmbedCommandAction {
    match parse_embed_command(line, player) {
        Ok(msg) => EmbedCommandAction::Do(msg),
        Err(ParseError::Input(ActionError::Nobody(why))) if why.may_come() => {
            EmbedCommandAction::WaitFor(why)
        }
        Err(why) => EmbedCommandAction::Do(Msg::ShowError(format!("{why}."))),
    }
}

/// Parses a line as an input (`kill leader`) or a playback command (`play`, `seek 1200`, `start over`).
///
/// # Errors
/// Fails if the line is neither.
pub fn parse_embed_command(line: &str, player: &Player) -> Result<Msg, ParseError> {
    let line = &tidy(line);
    let (word, rest) = line.split_once(' ').unwrap_or((line, ""));
    let is_name = renaming(player.world()).first(line) != *line;
    let word = if is_name { word.to_owned() } else { word.to_lowercase() };
    Ok(match (word.as_str(), rest) {
        ("play", "") => Msg::SetRunning(true),
        ("pause", "") => Msg::SetRunning(false),
        ("step", "") => Msg::Forward(StepSize::Story),
        ("back", "") => Msg::Back(StepSize::Story),
        ("undo", "") => Msg::Undo,
        ("now", "") => Msg::SeekToEnd,
        ("continue", "") => Msg::Lesson(LessonAction::Continue),
        ("next", "") => Msg::Lesson(LessonAction::ContinueByClicker),
        ("previous", "") => Msg::Lesson(LessonAction::BackByClicker),
        ("start", "over") => Msg::StartOver,
        ("new", "run") => Msg::NewRun,
        ("seek", time) => Msg::SeekTime(micros(time).ok_or_else(|| ParseError::Time(line.clone()))?),
        ("scenario", id) => Msg::Scene(scene(player, id)?),
        ("move", what) => move_node(what, player).map_err(ParseError::Move)?,
        _ => match <[Input; 1]>::try_from(read_inputs(line, player)?) {
            Ok([input]) => Msg::Act(input),
            Err(inputs) => Msg::ActAll(inputs),
        },
    })
}

/// Parses what follows the word `move`, such as `n3 Dublin`.
fn move_node(what: &str, player: &Player) -> Result<Msg, String> {
    let what = renaming(player.world()).first(what);
    let (node, site) =
        what.split_once(' ').ok_or(t!("`move` needs a node and a site, for example `move n3 Dublin`"))?;
    Ok(Msg::Resized(Box::new(sites::moved(player, node, site.trim().trim_matches('"'))?)))
}

/// Parses an input. A user-written protocol would silently accept a misspelt argument or role, so those
/// mistakes are caught here.
fn read_inputs(line: &str, player: &Player) -> Result<Vec<Input>, ParseError> {
    let read = line::read(line, player);
    let Some(source) = player.lab().backend().source() else { return Ok(read?) };
    let commands = player.world().commands();
    let nodes = player.node_names();
    // The program might spell a role in capitals and then change its case in `look`.
    let could_be_role = |name: &str| {
        let is_node = nodes.iter().any(|node| node.eq_ignore_ascii_case(name));
        source.contains(name) || !is_node && source.to_ascii_lowercase().contains(name)
    };
    let is_wrong_command = match read.as_deref() {
        Ok([Input::Command { command, .. }]) => !commands.iter().any(|spec| accepts(spec, command)),
        Err(ActionError::Text(TextError::Form(text, _))) => {
            nodes.iter().any(|node| text.split(' ').next() == Some(node))
        }
        Err(ActionError::Nobody(why @ RoleNotHeld(Role::One(name, _))))
            if why.may_come() && !could_be_role(name) =>
        {
            return Err(ParseError::Name(name.clone(), nodes.join(", ")));
        }
        _ => false,
    };
    if is_wrong_command && !commands.is_empty() {
        return Err(ParseError::Command(
            line.to_owned(),
            commands.into_iter().map(usage).collect::<Vec<_>>().join(", "),
        ));
    }
    Ok(read?)
}

fn accepts(spec: &CommandSpec, call: &CommandCall) -> bool {
    spec.name == call.name
        && call.args.iter().all(|(key, _)| spec.arguments.iter().any(|known| known.name == key))
}

/// Formats a command with its default arguments, such as `write key=x value=1`.
fn usage(spec: &CommandSpec) -> String {
    let text = spec
        .arguments
        .iter()
        .fold(spec.name.to_owned(), |text, argument| text + " " + argument.name + "=" + argument.default);
    format!("`{text}`")
}

/// Parses a time in milliseconds and converts it to µs. Extra decimal places, which can occur in values
/// computed by a script, are dropped.
fn micros(text: &str) -> Option<u64> {
    let text = text.trim_end_matches("ms").trim();
    let end = text.find('.').map_or(text.len(), |point| text.len().min(point + 4));
    parse_fixed_point(text.get(..end)?, 3)?.try_into().ok()
}

/// Looks up a scene or challenge, and returns the lab's static copy of its id.
fn scene(player: &Player, id: &str) -> Result<&'static str, ScenarioError> {
    let lab = player.lab();
    lab.titled(id).map(|(id, _)| id).ok_or_else(|| preset::unknown_scene(lab, id))
}

#[cfg(test)]
mod tests {
    use super::parse_embed_command;
    use netsplit_catalogue::labs;
    use netsplit_engine::controls::Msg;
    use netsplit_engine::lab::Settings;
    use netsplit_engine::player::{Player, Setup};
    use netsplit_sim::Input;

    #[test]
    fn a_line_is_parsed_as_an_input_or_a_playback_command() {
        let lab = labs::all()[0];
        let player = Player::new(Setup::new(lab, Settings::new(), 1)).expect("the lab as it is");
        let asked = |line: &str| parse_embed_command(line, &player).map_err(|why| why.to_string());
        assert_eq!(asked("play"), Ok(Msg::SetRunning(true)));
        assert_eq!(asked(" start over "), Ok(Msg::StartOver));
        assert_eq!(asked("seek 1200.5"), Ok(Msg::SeekTime(1_200_500)));
        assert_eq!(asked("seek 333.3333333333333"), Ok(Msg::SeekTime(333_333)));
        assert_eq!(asked("heal"), Ok(Msg::Act(Input::HealAll)));
        assert!(matches!(asked("pause n1"), Ok(Msg::Act(Input::Pause(_)))));
        let scene = lab.about.scenes[0].id;
        assert_eq!(asked(&format!("scenario {scene}")), Ok(Msg::Scene(scene)));
        for (line, found, remedy) in [
            ("seek soon", "`seek soon`", "milliseconds, for example `seek 1200`"),
            ("kill leader", "no leader", "right now"),
            ("", "empty", "`kill n1`"),
        ] {
            let why = asked(line).expect_err("it is neither");
            assert!(why.contains(found) && why.contains(remedy), "{line}: {why}");
        }
        assert!(asked("scenario x").is_err_and(|why| why.contains("no scenario `x`")));
    }
}
