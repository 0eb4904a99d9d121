//! Resolves roles to the nodes that hold them at the instant shown.

use netsplit_engine::player::Player;
use netsplit_engine::scenario::given_names::renaming;
use netsplit_lesson_format::{Phrase, Piece, Role, phrase};
use netsplit_sim::{Frame, Health, NodeFrame, NodeId, sorted_indices};
use netsplit_text::{t, tr};

/// Names that a lesson has given to nodes.
pub type NamedNodes = [(String, NodeId)];

#[derive(Clone, Debug, PartialEq, thiserror::Error)]
#[error("{}", t!("there is no {role} right now", role = word(.0)))]
pub struct RoleNotHeld(pub Role);

impl RoleNotHeld {
    /// Returns whether a node might take on the role without outside help. Nodes never crash or pause by
    /// themselves.
    pub fn may_come(&self) -> bool {
        let Role::One(name, _) = &self.0 else { return true };
        name != Health::Crashed.as_str() && name != Health::Paused.as_str()
    }
}

/// Resolves a role to its nodes. `given_names` are indexed by id. `mentioned` lists the nodes mentioned elsewhere in the
/// line, which *others* excludes.
pub fn find(
    role: &Role,
    frame: &Frame,
    given_names: &[String],
    aliases: &NamedNodes,
    mentioned: &[NodeId],
) -> Result<Vec<NodeId>, RoleNotHeld> {
    let found: Vec<NodeId> = match meant(role, frame, given_names, aliases) {
        Role::One(name, nth) => one(&name, nth, frame, given_names, aliases).into_iter().collect(),
        Role::All(plural) => in_role(frame, |role| is_plural(&plural.to_lowercase(), &role.to_lowercase())),
        Role::Others => {
            frame.nodes.iter().map(|node| node.id).filter(|node| !mentioned.contains(node)).collect()
        }
    };
    if found.is_empty() { Err(RoleNotHeld(role.clone())) } else { Ok(found) }
}

/// Reads a role such as `{Leader}` or `{Others}` without its capitals, unless a node has exactly that name.
fn meant(role: &Role, frame: &Frame, given_names: &[String], aliases: &NamedNodes) -> Role {
    if let Role::One(name, nth) = role
        && has_capitals(name)
        && one(name, *nth, frame, given_names, aliases).is_none()
        && let Ok([Piece::Role(lower)]) = phrase(&format!("{{{}}}", name.to_lowercase())).as_deref()
    {
        return if let Role::One(name, _) = lower { Role::One(name.clone(), *nth) } else { lower.clone() };
    }
    role.clone()
}

fn has_capitals(name: &str) -> bool {
    name.contains(char::is_uppercase)
}

fn one(name: &str, nth: u32, frame: &Frame, given_names: &[String], aliases: &NamedNodes) -> Option<NodeId> {
    let alias = aliases.iter().rfind(|(alias, _)| alias == name).map(|(_, node)| *node);
    let holder = || in_role(frame, |role| role == name).get(nth as usize - 1).copied();
    let whole_name = if nth == 1 { name.to_owned() } else { format!("{name} {nth}") };
    // Without capitals, the word is a role even while no node holds it.
    alias.or_else(holder).or_else(|| by_name(&whole_name, given_names).filter(|_| has_capitals(name)))
}

/// Returns whether `plural` is the plural of `role`, as in `followers` or `processes`.
fn is_plural(plural: &str, role: &str) -> bool {
    plural.strip_prefix(role).is_some_and(|ending| matches!(ending, "s" | "es"))
}

/// Returns the nodes whose role matches, ordered by descending epoch and then by id. A node that isn't up is
/// matched by its health instead, such as `crashed`.
fn in_role(frame: &Frame, matches_role: impl Fn(&str) -> bool) -> Vec<NodeId> {
    let holds_role = |node: &&NodeFrame| match node.health {
        Health::Up => matches_role(node.glyph.role.id()) || matches_role(node.glyph.role.english()),
        health => matches_role(health.as_str()),
    };
    let nodes: Vec<&NodeFrame> = frame.nodes.iter().filter(holds_role).collect();
    let age = |node: &&NodeFrame| u64::MAX - node.glyph.epoch.map_or(0, |epoch| epoch.number);
    sorted_indices(nodes.iter().map(age)).into_iter().map(|place| nodes[place].id).collect()
}

/// Returns the display name of a role.
pub fn word(role: &Role) -> String {
    match role {
        Role::One(name, _) if name == Health::Crashed.as_str() => t!("crashed node").to_owned(),
        Role::One(name, 1) | Role::All(name) => tr(name).to_owned(),
        Role::One(name, nth) => format!("{} {nth}", tr(name)),
        Role::Others => t!("other node").to_owned(),
    }
}

fn by_name(word: &str, names: &[String]) -> Option<NodeId> {
    names.iter().position(|name| name == word).map(NodeId::from)
}

/// Returns the text of an input with each role replaced by the names of the nodes that hold it.
pub fn fill(phrase: &Phrase, player: &Player, aliases: &NamedNodes) -> Result<String, RoleNotHeld> {
    let frame = &player.frame();
    let names = player.node_names();
    let given_names = player.world().short_titles();
    let mut mentioned = Vec::new();
    for piece in phrase {
        match piece {
            Piece::Role(role) if meant(role, frame, given_names, aliases) == Role::Others => {}
            Piece::Role(role) => mentioned.extend(find(role, frame, given_names, aliases, &[])?),
            Piece::Text(words) => {
                let words = renaming(player.world()).all(words);
                mentioned.extend(words.split([' ', ',', '|']).filter_map(|word| by_name(word, names)));
            }
        }
    }
    let mut text = String::new();
    for piece in phrase {
        match piece {
            Piece::Text(words) => text += words,
            Piece::Role(role) => {
                let nodes = find(role, frame, given_names, aliases, &mentioned)?;
                let nodes: Vec<&str> = nodes.iter().map(|node| &*names[node.index()]).collect();
                text += &nodes.join(",");
            }
        }
    }
    Ok(text)
}
