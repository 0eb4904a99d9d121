//! Further panels that a protocol shows beside its nodes: grids, tables, curves, graphs, trees, documents. The page draws these,
//! too, without knowing which protocol it is looking at.

use super::ids::NodeId;
use super::input::{CommandCall, Input};
use super::value::{LogCell, Tone, Value};
use netsplit_text::msg;
use serde::Serialize;
use std::rc::Rc;

/// A row of a grid: one node's log, aligned with the others'.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct LogGridRow {
    /// Whose row it is.
    pub node: NodeId,
    /// Its cells, by index from `Panel::Grid::first`.
    pub cells: Vec<LogCell>,
    /// Marks at indexes of this row.
    pub marks: Vec<LogIndexMarker>,
}

/// A mark at an index of a grid row: `commitIndex`, a leader's `nextIndex` for it.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct LogIndexMarker {
    /// The paper's name.
    pub name: &'static str,
    /// Where, from 1.
    pub index: u64,
}

/// A further panel of a lab, shown as a tab.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub enum Panel {
    /// Rows of cells aligned by index: logs.
    Grid {
        /// The tab's name: `Logs`.
        title: &'static str,
        /// The index of the leftmost column.
        first: u64,
        /// A row a node.
        rows: Vec<LogGridRow>,
    },
    /// A plain table.
    Table {
        /// The tab's name.
        title: &'static str,
        /// Column heads.
        head: Vec<&'static str>,
        /// Rows of values.
        rows: Vec<Vec<Value>>,
    },
    /// Curves that grow while the run goes on.
    Series(LineChart),
    /// Things that depend on each other: transactions, blocks.
    Graph(DependencyGraph),
    /// What stands on the screens of nodes at which people type commands, step by step.
    Screens(Vec<TerminalScreen>),
    /// Things that follow each other, and fork.
    Tree(BlockTree),
    /// A document as each node has it, where people write in it.
    Sheets(Vec<DocumentReplica>),
    /// What took how long, and as part of what.
    Waterfall(SpanWaterfall),
}

/// Bars over time, each under the one that it is part of: a trace.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct SpanWaterfall {
    /// The tab's name.
    pub title: &'static str,
    /// The bars, from the top.
    pub bars: Vec<WaterfallBar>,
    /// The same for another program.
    pub file: Option<DownloadableFile>,
}

/// One span: the time that a node spent on a piece of work.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct WaterfallBar {
    /// Which node.
    pub node: NodeId,
    /// How deep it is within others.
    pub level: u32,
    /// From when, µs.
    pub from: i64,
    /// Until when, µs.
    pub to: i64,
    /// Its colour family.
    pub tone: Tone,
}

/// A file that can be saved.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct DownloadableFile {
    /// What it is called.
    pub name: String,
    /// Its media type.
    pub kind: &'static str,
    /// The file's contents.
    pub text: String,
    /// What the button that saves it says: `Save for Jaeger`.
    pub button: &'static str,
}

/// A node's copy of a document. What is typed in it are the commands `insert` (`at`, `text`) and `delete` (`at`, `letters`), `undo` and `redo`.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct DocumentReplica {
    /// Whose it is.
    pub node: NodeId,
    /// All letters in order.
    pub letters: Rc<[DocumentCharacter]>,
    /// Whether there is something to undo.
    pub undo: bool,
    /// Whether there is something to do again.
    pub redo: bool,
    /// What is done first when somebody writes here.
    pub first: Option<Input>,
    /// What else stands in it.
    pub entries: Vec<DocumentField>,
}

/// A letter of a document.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct DocumentCharacter {
    /// Its name, the same in all copies and for ever.
    pub name: u64,
    /// What it is.
    pub letter: char,
    /// Who wrote it.
    pub by: NodeId,
    /// Whether people see it; otherwise it is deleted, and only keeps its place.
    pub shown: bool,
}

/// A part of a document other than its text.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct DocumentField {
    /// What it is called.
    pub name: &'static str,
    /// What stands there.
    pub value: Value,
    /// What can be pressed: what the button says, and the command that it gives.
    pub presses: Vec<(String, CommandCall)>,
}

/// Blocks that each refer to their parent by its hash.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct BlockTree {
    /// The tab's name.
    pub title: &'static str,
    /// The things, each after the one that it follows.
    pub nodes: Vec<BlockTreeNode>,
}

/// A block in the tree.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct BlockTreeNode {
    /// What it follows, by its place in [`BlockTree::nodes`], if that is shown.
    pub parent: Option<u32>,
    /// How many are before it.
    pub level: u64,
    /// What stands in it, in a few letters.
    pub label: String,
    /// What its hue cycles with.
    pub hue: u64,
    /// Which branch it is on.
    pub status: BlockBranchStatus,
    /// How sure it is, as a sign and in a word: `✓✓`, `final`.
    pub mark: Option<(&'static str, &'static str)>,
    /// Who goes on from here.
    pub at: Vec<NodeId>,
    /// All that it says. Whoever hashes it with SHA-256 gets its name.
    pub text: String,
    /// With proof of work, the bound that the first eight digits of its hash must stay below.
    pub limit: Option<u32>,
}

/// Which branch of a tree something is on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub enum BlockBranchStatus {
    /// The one that counts.
    Main,
    /// Another one.
    #[default]
    Side,
    /// One that only its maker knows.
    Secret,
    /// One that others refuse.
    Refused,
}

/// What stands on a node's screen.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct TerminalScreen {
    /// Whose it is. What is typed there are commands to this node.
    pub node: NodeId,
    /// How things stand there, in a few words: `in T3`.
    pub status: Option<String>,
    /// What was typed, and what was answered, the oldest first; none = no answer yet.
    pub lines: Vec<(String, Option<String>)>,
    /// Lines to begin with, as they can be typed: `read alice`.
    pub examples: &'static [&'static str],
}

/// A dependency graph with its anomalies highlighted.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct DependencyGraph {
    /// The tab's name.
    pub title: &'static str,
    /// The things, each in a word (`T3`), with its colour family.
    pub nodes: Vec<(String, Tone)>,
    /// What joins them.
    pub edges: Vec<GraphEdge>,
    /// What is to be said of it, in a sentence: the cycle in words.
    pub caption: Option<String>,
}

/// An arrow of a graph.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct GraphEdge {
    /// From this node to that, by their places in [`DependencyGraph::nodes`].
    pub ends: (u16, u16),
    /// What it says: `rw x`.
    pub label: String,
    /// Whether it is part of what is wrong: a cycle.
    pub lit: bool,
}

/// Curves of something over time, and what they are to be compared with.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct LineChart {
    /// The tab's name.
    pub title: &'static str,
    /// The x axis: its title and the minimum range shown.
    pub x: (&'static str, f64),
    /// The y axis: its title and its maximum.
    pub y: (&'static str, f64),
    /// The curves, from the back to the front.
    pub curves: Vec<Curve>,
    /// Places on the x axis that theory marks, with what it says: `log₂ n + ln n`.
    pub marks: Vec<(String, f64)>,
    /// What is measured along with it, under the paper's names.
    pub measures: Vec<(&'static str, Value)>,
}

/// One curve of a series.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Curve {
    /// What it counts.
    pub name: &'static str,
    /// Its colour family.
    pub tone: Tone,
    /// Its points, by ascending x.
    pub points: Vec<(f64, f64)>,
}

impl Panel {
    /// The tab's name.
    pub fn title(&self) -> &'static str {
        match self {
            Panel::Grid { title, .. } | Panel::Table { title, .. } => title,
            Panel::Series(series) => series.title,
            Panel::Graph(graph) => graph.title,
            Panel::Tree(tree) => tree.title,
            Panel::Screens(_) => msg!("Terminals"),
            Panel::Sheets(_) => msg!("Write"),
            Panel::Waterfall(waterfall) => waterfall.title,
        }
    }
}
