//! The rendered text of a lesson, with roles resolved to node names.

use super::roles::{self, NamedNodes};
use netsplit_engine::player::Player;
use netsplit_lesson_format::{Block, Inline, Section};
use netsplit_sim::Frame;

/// An inline span of lesson text.
#[derive(Clone, Debug, PartialEq)]
pub enum Speech {
    /// Plain text, in which glossary terms may be explained.
    Words(String),
    Emphasis(String),
    Strong(String),
    Code(String),
    /// A link's URL and its text.
    Link {
        target: String,
        text: String,
    },
    /// The name of a node.
    Node(String),
}

/// A block of lesson text.
#[derive(Clone, Debug, PartialEq)]
pub enum Said {
    Paragraph(Vec<Speech>),
    List(Vec<Vec<Speech>>),
    Code(String),
}

impl Said {
    /// Converts the block to plain text, with one line per list item.
    pub fn lines(&self) -> Vec<String> {
        match self {
            Said::Paragraph(words) => vec![plain(words)],
            Said::List(items) => items.iter().map(|item| format!("* {}", plain(item))).collect(),
            Said::Code(text) => vec![text.clone()],
        }
    }
}

/// Renders a block, replacing each role with the nodes that currently hold it.
pub fn block(block: &Block, frame: &Frame, player: Option<&Player>, aliases: &NamedNodes) -> Said {
    let line = |line: &Vec<Inline>| line_of(line, frame, player, aliases);
    match block {
        Block::Paragraph(words) => Said::Paragraph(line(words)),
        Block::List(items) => Said::List(items.iter().map(line).collect()),
        Block::Code(text) => Said::Code(text.clone()),
    }
}

/// Renders a summary section, which doesn't depend on a run.
pub fn section_text(section: &Section) -> Vec<Said> {
    section.blocks.iter().map(|one| block(one, &Frame::default(), None, &[])).collect()
}

/// Renders a line, replacing each role with the nodes that currently hold it. If no node holds a role, the
/// role's name is shown instead. Nodes get the readable names that they have in `player`.
pub fn line_of(line: &[Inline], frame: &Frame, player: Option<&Player>, aliases: &NamedNodes) -> Vec<Speech> {
    let names = player.map_or(&[][..], Player::node_titles);
    let given_names = player.map_or(&[][..], |player| player.world().short_titles());
    let titled =
        |words: &String| player.map_or_else(|| words.clone(), |player| player.names().with_titles(words));
    let piece = |piece: &Inline| match piece {
        Inline::Text(words) => Speech::Words(titled(words)),
        Inline::Emphasis(words) => Speech::Emphasis(titled(words)),
        Inline::Strong(words) => Speech::Strong(titled(words)),
        Inline::Code(words) => Speech::Code(words.clone()),
        Inline::Link { target, text: words } => Speech::Link { target: target.clone(), text: words.clone() },
        Inline::Role(role) => match roles::find(role, frame, given_names, aliases, &[]) {
            Ok(nodes) => {
                let nodes: Vec<&str> = nodes.iter().map(|node| &*names[node.index()]).collect();
                Speech::Node(nodes.join(", "))
            }
            Err(_) => Speech::Words(roles::word(role)),
        },
    };
    line.iter().map(piece).collect()
}

/// Concatenates spans as plain text.
pub fn plain(said: &[Speech]) -> String {
    let word = |piece: &Speech| match piece {
        Speech::Words(words)
        | Speech::Emphasis(words)
        | Speech::Strong(words)
        | Speech::Code(words)
        | Speech::Link { text: words, .. }
        | Speech::Node(words) => words.clone(),
    };
    said.iter().map(word).collect()
}
