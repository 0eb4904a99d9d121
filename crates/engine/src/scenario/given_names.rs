//! Lets people call a node by the name that their example has given it, and a site's nodes by the site's name. Inputs
//! themselves hold only short names, so a run stays the same when a node or a site is renamed.

use super::text::{ACTIONS, InputFormat, NODE_ACTIONS, SLOW_ARGUMENTS, TextError, known_word};
use crate::lab::Lab;
use netsplit_sim::{
    CommandCall, CommandSpec, Input, NodeId, Renaming, Sim, Site, parse_arguments, quote_argument,
};

/// The actions that take one node, and so become several inputs if they name a site.
const FOR_EACH_NODE: [&str; 7] = ["kill", "restart", "pause", "resume", "wipe", "stall", "unstall"];

/// The arguments that a client's request takes without declaring them.
const ADDRESSES: [&str; 2] = ["to", "from"];

/// Returns what turns a world's given names into short ones.
pub fn renaming(world: &dyn Sim) -> Renaming<'_> {
    Renaming::for_text(world.short_titles(), world.node_names())
}

/// Parses a line that somebody has written. A line such as `kill Dublin` gives an input for each node of the site.
///
/// # Errors
/// Fails like [`parse_input`].
pub fn parse_inputs(lab: &Lab, world: &dyn Sim, line: &str) -> Result<Vec<Input>, TextError> {
    let line = with_short_names(line, world);
    match line.trim().split_once(' ') {
        Some((word, nodes)) if FOR_EACH_NODE.contains(&word) => {
            nodes.split(',').map(|node| parse_input(lab, world, &format!("{word} {node}"))).collect()
        }
        _ => Ok(vec![parse_input(lab, world, &line)?]),
    }
}

/// Parses a line that stands for one input.
///
/// # Errors
/// Fails like [`InputFormat::parse`], but lists the nodes by their given names.
pub fn parse_input(lab: &Lab, world: &dyn Sim, line: &str) -> Result<Input, TextError> {
    let mut result = InputFormat { lab, nodes: world.node_names() }.parse(&with_short_names(line, world));
    if let Err(TextError::NoNode(_, known) | TextError::Neither(_, known)) = &mut result {
        *known = renaming(world).reversed().all(known);
    }
    match result {
        Err(TextError::NoNode(name, nodes)) if !world.sites().is_empty() => {
            let sites: Vec<&str> = world.sites().iter().map(|site| site.name.as_str()).collect();
            Err(TextError::NoNodeOrSite(name, nodes, sites.join(", ")))
        }
        // Somebody's own program can read any argument.
        Ok(Input::Command { ref command, .. } | Input::Work { ref command, .. })
            if lab.backend().source().is_none()
                && let Some(why) = unknown_argument(command, world) =>
        {
            Err(why)
        }
        other => other,
    }
}

/// Finds a misspelt argument, which the protocol would ignore.
fn unknown_argument(command: &CommandCall, world: &dyn Sim) -> Option<TextError> {
    let specs = world.commands();
    let spec = specs.iter().find(|spec| spec.name == command.name)?;
    let is_known = |key: &str| specs.iter().flat_map(|spec| arguments_of(spec)).any(|known| known == key);
    let (key, _) = command.args.iter().find(|(key, _)| !is_known(key))?;
    let known: Vec<&str> = arguments_of(spec).filter(|key| *key != "from").collect();
    Some(TextError::NoArgument(key.clone(), known.join(", ")))
}

fn arguments_of(spec: &CommandSpec) -> impl Iterator<Item = &'static str> {
    let declared = spec.arguments.iter().map(|argument| argument.name);
    declared.clone().chain(ADDRESSES.into_iter().filter(move |key| declared.clone().all(|name| name != *key)))
}

/// Replaces given names wherever a line expects a node, and a site's name with a list of its nodes. A value that
/// happens to be such a name stays as it is. Our own words get their usual capitals, unless they are a name.
pub fn with_short_names(line: &str, world: &dyn Sim) -> String {
    let mut given = world.short_titles().to_vec();
    let mut short = world.node_names().to_vec();
    for site in world.sites() {
        given.push(site.name.clone());
        short.push(list(site.nodes.iter(), world));
    }
    let names = Renaming::for_text(&given, &short);
    let line = line.trim();
    let (word, rest) = line.split_once(' ').unwrap_or((line, ""));
    let is_name = names.first(line) != line || world.node_names().iter().any(|name| name == word);
    let word = if is_name { word } else { known_word(word, ACTIONS.iter().copied()) };
    let rest = rest.trim_start();
    if rest.is_empty() {
        return word.to_owned();
    }
    let rest = match word {
        "isolate" if let Some(cut) = cut_around_site(rest, world) => return cut,
        "cut" | "cut-one-way" | "isolate" => names.all(rest),
        "drop" | "duplicate" | "delay" | "deliver" => {
            let (ends, number) = rest.split_at(rest.rfind('#').unwrap_or(0));
            names.all(ends) + number
        }
        "slow" => in_arguments(word, rest, &names, world),
        "ongoing" => in_command(&names.first(rest), &names, world),
        _ if NODE_ACTIONS.contains(&word) => names.first(rest),
        _ if ACTIONS.contains(&word) => rest.to_owned(),
        _ => return in_command(&names.first(line), &names, world),
    };
    format!("{word} {rest}")
}

fn list(nodes: impl Iterator<Item = NodeId>, world: &dyn Sim) -> String {
    nodes.map(|node| world.node_names()[node.index()].as_str()).collect::<Vec<_>>().join(",")
}

/// Returns the line that cuts off the site called `name`, if there is one.
fn cut_around_site(name: &str, world: &dyn Sim) -> Option<String> {
    let site = world.sites().iter().find(|site| site.name == name.trim_matches('"'))?;
    Some(format!("cut {} | {}", list(site.nodes.iter(), world), list(nodes_beyond(site, world), world)))
}

/// Returns the nodes that a site can't reach once it is isolated. A client without a site isn't among them.
pub fn nodes_beyond(site: &Site, world: &dyn Sim) -> impl Iterator<Item = NodeId> {
    let others = world.frame().nodes.into_iter().filter(|node| !site.nodes.contains(node.id));
    others.filter(|node| Site::of(world.sites(), node.id).is_some() || !node.is_client()).map(|node| node.id)
}

/// Whether a command's argument names one or more nodes. A command doesn't declare the `to` of a client's request.
pub fn takes_nodes(world: &dyn Sim, command: &str, key: &str) -> bool {
    let spec = world.commands().into_iter().find(|spec| spec.name == command);
    let argument = spec.and_then(|spec| spec.arguments.iter().find(|argument| argument.name == key));
    argument.map_or(ADDRESSES.contains(&key), |argument| argument.kind.names_nodes())
}

fn in_command(line: &str, names: &Renaming, world: &dyn Sim) -> String {
    let Some((node, rest)) = line.split_once(' ') else { return line.to_owned() };
    let rest = rest.trim_start();
    let (command, arguments) = rest.split_once(' ').unwrap_or((rest, ""));
    let command = known_word(command, world.commands().into_iter().map(|spec| spec.name));
    let arguments = in_arguments(command, arguments.trim_start(), names, world);
    format!("{node} {command} {arguments}").trim_end().to_owned()
}

fn in_arguments(command: &str, text: &str, names: &Renaming, world: &dyn Sim) -> String {
    let Some(pairs) = parse_arguments(text) else { return text.to_owned() };
    let mut arguments = Vec::new();
    let known: Vec<&str> = match world.commands().into_iter().find(|spec| spec.name == command) {
        Some(spec) => arguments_of(spec).collect(),
        None => SLOW_ARGUMENTS.to_vec(),
    };
    for (key, value) in pairs {
        let key = known_word(&key, known.iter().copied());
        let value = if takes_nodes(world, command, key) { names.all(&value) } else { value };
        arguments.push(format!("{key}={}", quote_argument(&value)));
    }
    arguments.join(" ")
}
