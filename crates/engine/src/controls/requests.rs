//! Turns a lab's commands into inputs, for the main button and for the dialog behind it.

use super::primary_protocol_command;
use crate::player::Player;
use crate::scenario::Origin;
use netsplit_kit::kv::KEY;
use netsplit_sim::{
    ArgumentKind, ArgumentSpec, CommandCall, CommandIssuer, CommandSpec, Frame, GlyphShape, Health, Input,
    NodeFrame, NodeId, Renaming, Sim, Site, SortedMap, Work,
};
use netsplit_text::{t, tr};

/// The argument that gets a fresh number. Others, such as an amount, keep their defaults.
const VALUE: &str = "value";
const OPERATIONS_SEARCHED: usize = 1_000;

/// Returns what the main button does, or `None` if the reader has to choose the details.
pub fn main_work(player: &Player) -> Option<Work> {
    player.world().work().or_else(|| general_work(player))
}

/// If every node that could take the main command has crashed, says so. Its dialog could only refuse.
pub fn main_work_refusal(player: &Player) -> Option<String> {
    let command = primary_protocol_command(player.world())?;
    let frame = player.frame();
    if command.issuer == CommandIssuer::Client {
        let clients = || frame.nodes.iter().filter(|node| node.glyph.shape == GlyphShape::Square);
        let are_down = clients().next().is_some() && clients().all(|node| node.health == Health::Crashed);
        return are_down.then(|| t!("No client is running. Restart one first.").to_owned());
    }
    let targets: Vec<_> = frame.nodes.iter().filter(|node| command.at.contains(&node.kind)).collect();
    targets.iter().all(|node| node.health == Health::Crashed).then(|| match targets[..] {
        [only] => t!(
            "{node} is down and can't take this request. Restart it first.",
            node = player.node_titles()[only.id.index()]
        ),
        _ => t!("No suitable node is running. Restart one first.").to_owned(),
    })
}

/// Fills in the main command as its dialog would, for a lab that supplies no work of its own.
fn general_work(player: &Player) -> Option<Work> {
    let command = primary_protocol_command(player.world())?;
    let frame = player.frame();
    // In a command that is about another node, the choice of that node is the point.
    if command.issuer == CommandIssuer::User && command.arguments.iter().any(is_node) {
        return None;
    }
    let running = |node: NodeId| frame.nodes.get(node.index()).filter(|node| node.health == Health::Up);
    let target = natural_target(&frame, command);
    let attempt = |values: &SortedMap<&'static str, String>| {
        let input = command_input(player, command, target, values).ok()?;
        running(input.command()?.0)?;
        player.lab().check(player.world(), &input).is_ok().then_some(input)
    };
    let input = attempt(&fresh_arguments(player, command, target))?;
    Some(Work { label: tr(command.label).to_owned(), input })
}

/// Returns the arguments that replace a command's defaults, so that no two writes have the same value. The value
/// is that of the lab's own work if there is one, and is left out if the command wouldn't accept it.
pub fn fresh_arguments(
    player: &Player,
    command: &CommandSpec,
    target: Option<NodeId>,
) -> SortedMap<&'static str, String> {
    let mut fresh = SortedMap::default();
    for argument in command.arguments.iter().filter(|argument| matches!(argument.kind, ArgumentKind::Item(_)))
    {
        if let Some(item) = own_item(player) {
            fresh.insert(argument.name, item);
        }
    }
    if command.arguments.iter().any(needs_fresh_value) {
        let work = player.world().work();
        let call =
            work.as_ref().and_then(|work| work.input.command()).filter(|(_, call)| call.name == command.name);
        let own = call.and_then(|(_, call)| call.arg(VALUE));
        fresh.insert(VALUE, own.map_or_else(|| fresh_value(player).to_string(), str::to_owned));
    }
    let input = command_input(player, command, target, &fresh);
    if input.is_ok_and(|input| player.lab().check(player.world(), &input).is_ok()) {
        fresh
    } else {
        SortedMap::default()
    }
}

/// Returns what a request is most likely about: the first row or key that an example has given, or else the key
/// that the reader used last.
fn own_item(player: &Player) -> Option<String> {
    let world = player.world();
    let given =
        world.given_items().first().copied().or_else(|| Some(world.given_writes().first()?.key.as_str()));
    let script = player.moment().script;
    let inputs = player.current_branch().inputs.iter().rev();
    let mut typed = inputs.filter(|timed| Origin::of(timed, script) == Origin::Reader);
    given.or_else(|| typed.find_map(|timed| timed.input.command()?.1.arg(KEY.name))).map(str::to_owned)
}

fn is_node(argument: &ArgumentSpec) -> bool {
    matches!(argument.kind, ArgumentKind::Node | ArgumentKind::NodeOfRole(_))
}

/// A default that is a word is kept, because the protocol might understand only a few words.
fn needs_fresh_value(argument: &ArgumentSpec) -> bool {
    argument.name == VALUE && (argument.default.len() == 1 || argument.default.parse::<u64>().is_ok())
}

/// Returns a number above every value in the run's inputs, and above the number of requests that clients have made.
fn fresh_value(player: &Player) -> u64 {
    let inputs = player.current_branch().inputs.iter();
    let given = inputs.filter_map(|timed| timed.input.command()?.1.arg(VALUE)?.parse::<u64>().ok());
    given.fold(player.world().client_operations().len() as u64, u64::max).saturating_add(1)
}

/// Returns the crowned node with the highest epoch.
pub(super) fn newest_leader<'a>(nodes: impl Iterator<Item = &'a NodeFrame>) -> Option<&'a NodeFrame> {
    let crowned = nodes.filter(|node| node.glyph.shape == GlyphShape::Crown);
    crowned.max_by_key(|node| node.glyph.epoch.map(|epoch| epoch.number))
}

/// Whether a client is waiting for the reply to its latest request.
pub(super) fn is_busy(world: &dyn Sim, client: NodeId) -> bool {
    let mut recent = world.client_operations().iter().rev().take(OPERATIONS_SEARCHED);
    recent.find(|operation| operation.client == client).is_some_and(|latest| latest.ended.is_none())
}

/// Picks the client that sends a command to `target`. The client should be up and able to reach the target. A
/// client at the target's site is preferred, because switching servers can cost a client its guarantees. After that,
/// an idle client is preferred, because a busy one would only queue the request.
pub fn requesting_client(
    world: &dyn Sim,
    frame: &Frame,
    command: &CommandSpec,
    target: Option<NodeId>,
) -> Option<NodeId> {
    let clients = || frame.nodes.iter().filter(|node| !command.at.contains(&node.kind));
    let can_send = |client: &&NodeFrame| {
        let reaches = |target| frame.cuts.iter().all(|cut| !cut.blocks(client.id, target));
        client.health == Health::Up && target.is_none_or(reaches)
    };
    let site = target.and_then(|target| Site::of(world.sites(), target));
    let is_near = |client: NodeId| site.is_some_and(|site| site.nodes.contains(client));
    let drawbacks = |client: &&NodeFrame| (!is_near(client.id), is_busy(world, client.id));
    clients().filter(can_send).min_by_key(drawbacks).or_else(|| clients().next()).map(|client| client.id)
}

/// Returns the default target when no node is selected: the crowned node with the highest epoch or, failing
/// that, the first eligible node that is up.
pub fn natural_target(frame: &Frame, command: &CommandSpec) -> Option<NodeId> {
    let mut eligible =
        frame.nodes.iter().filter(|node| command.at.contains(&node.kind) && node.health == Health::Up);
    newest_leader(eligible.clone()).or_else(|| eligible.next()).map(|node| node.id)
}

/// Converts a command into an input. Arguments that aren't in `values` get their defaults.
///
/// # Errors
/// Returns an explanation if no node can take the command.
pub fn command_input(
    player: &Player,
    command: &CommandSpec,
    target: Option<NodeId>,
    values: &SortedMap<&'static str, String>,
) -> Result<Input, String> {
    let frame = player.frame();
    let mut args = Vec::new();
    let node = if command.issuer == CommandIssuer::Client {
        if let Some(target) = target {
            args.push(("to".to_owned(), player.node_names()[target.index()].clone()));
        }
        requesting_client(player.world(), &frame, command, target)
            .ok_or_else(|| t!("This run has no client to send this request. Start a run with a client."))?
    } else {
        target.ok_or_else(|| t!("No suitable node is running. Restart one first."))?
    };
    for argument in command.arguments {
        let given = values.get(argument.name).map_or(argument.default, String::as_str);
        let value = if is_node(argument) {
            let given = Renaming::for_text(player.node_titles(), player.node_names()).first(given);
            chosen(&node_options(player, command, argument, target), &given).to_owned()
        } else if let (ArgumentKind::Nodes, Some(typed)) = (argument.kind, values.get(argument.name)) {
            Renaming::new(player.node_titles(), player.node_names()).all(typed)
        } else {
            given.to_owned()
        };
        args.push((argument.name.to_owned(), value));
    }
    Ok(Input::Command { node, command: CommandCall { name: command.name.to_owned(), args } })
}

/// Returns the node names that `argument` accepts. If the argument specifies a role, the list contains the
/// nodes with that role; otherwise, it contains the nodes that offer the command. A drag command's own target
/// is excluded. If the argument is optional, the list starts with an empty name.
pub fn node_options(
    player: &Player,
    command: &CommandSpec,
    argument: &ArgumentSpec,
    target: Option<NodeId>,
) -> Vec<String> {
    let is_drag = player.world().command_gestures().drag == Some(command.name);
    let mut names = Vec::new();
    if argument.default.is_empty() {
        names.push(String::new());
    }
    for node in &player.frame().nodes {
        let is_eligible = match argument.kind {
            ArgumentKind::NodeOfRole(role) => node.kind == role,
            _ => command.at.contains(&node.kind),
        };
        let is_dragged = is_drag && target == Some(node.id);
        if is_eligible && !is_dragged {
            names.push(player.node_names()[node.id.index()].clone());
        }
    }
    names
}

/// Returns `given` if it is among `options`, and the first option otherwise.
pub fn chosen<'o>(options: &'o [String], given: &str) -> &'o str {
    options.iter().find(|name| *name == given).or(options.first()).map_or("", String::as_str)
}
