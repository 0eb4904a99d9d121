//! The figures beside the cards, read from what `figure` has returned.

use super::field::{Field, last, one_line};
use super::parts::{self, NAME_CHARS_MAX};
use crate::interner::intern;
use crate::mistake::Mistake;
use netsplit_sim::{BlockBranchStatus, BlockTree, BlockTreeNode, Curve, Figure, LineChart, NodeId, Tone};
use std::collections::BTreeMap;

pub const FIELDS: [&str; 5] = ["note", "chart", "blocks", "spaceTime", "bus"];
const CURVE_TONES: [Tone; 4] = [Tone::Follow, Tone::Lead, Tone::Good, Tone::Candidate];
const POINTS_MAX: usize = 500;
const BLOCKS_MAX: usize = 40;

/// Reads the figure called `name`. An absent value gives an empty figure, which keeps its room.
pub fn figure(name: &str, field: &Field, nodes: &[&str]) -> Result<Figure, Mistake> {
    Ok(match name {
        "chart" => Figure::Chart(chart(field)?),
        "blocks" => {
            Figure::BlockTree { tree: tree(field, nodes)?, contents: Vec::new(), remarks: Vec::new() }
        }
        "spaceTime" => Figure::SpaceTime,
        "bus" => Figure::Bus,
        _ => Figure::Note(parts::note(field)?),
    })
}

fn chart(field: &Field) -> Result<LineChart, Mistake> {
    const EXAMPLE: &str = "{ sent: [[0, 0], [10, 3]] }";
    field.check_object(&["x", "y", "curves"], r#"{ x: "ms", y: "messages", curves: { sent: [[0, 0]] } }"#)?;
    let point = |point: &Field| match &point.items("[10, 3]")?[..] {
        [x, y] if y.number("3")? >= 0.0 => Ok((x.number("10")?, y.number("3")?)),
        _ => Err(point.wrong("[10, 3]")),
    };
    let given = field.get("curves");
    if !given.is_object() && !given.is_absent() {
        return Err(given.wrong(EXAMPLE));
    }
    let mut curves = Vec::new();
    for ((name, points), tone) in given.entries().iter().zip(CURVE_TONES) {
        let points = last(points.items("[[0, 0], [10, 3]]")?, POINTS_MAX);
        let name = intern(&one_line(name, NAME_CHARS_MAX));
        curves.push(Curve { name, tone, points: points.iter().map(point).collect::<Result<_, _>>()? });
    }
    let axis = |name| (intern(&field.get(name).text(NAME_CHARS_MAX)), 1.0);
    Ok(LineChart { title: "", x: axis("x"), y: axis("y"), curves, marks: Vec::new(), measures: Vec::new() })
}

/// Reads a tree in which parents come before their children, and marks the longest chain as the main one.
fn tree(field: &Field, names: &[&str]) -> Result<BlockTree, Mistake> {
    const EXAMPLE: &str = r#"{ id: "b", parent: "a" }"#;
    let nodes: Vec<(&str, NodeId)> = names.iter().copied().zip((0..).map(NodeId)).collect();
    let (mut blocks, mut places) = (Vec::<BlockTreeNode>::new(), BTreeMap::new());
    for block in field.items(r#"[{ id: "a" }, { id: "b", parent: "a" }]"#)? {
        let id = block.get("id").present().ok_or_else(|| block.wrong(EXAMPLE))?;
        let parent: Option<u32> = places.get(&block.get("parent").text(100)).copied();
        let builders = block.get("nodes").items(r#"["n1"]"#)?;
        let at = builders.iter().take(names.len()).filter_map(|node| node.choice(&nodes).transpose());
        places.insert(id.text(100), blocks.len() as u32);
        blocks.push(BlockTreeNode {
            parent,
            level: parent.map_or(0, |parent| blocks[parent as usize].level + 1),
            label: block.get("text").present().unwrap_or(id).text(12),
            hue: 1,
            at: at.collect::<Result<_, _>>()?,
            ..BlockTreeNode::default()
        });
    }
    let mut next = (0..blocks.len()).rev().max_by_key(|nth| blocks[*nth].level);
    while let Some(nth) = next {
        blocks[nth].status = BlockBranchStatus::Main;
        next = blocks[nth].parent.map(|parent| parent as usize);
    }
    let skipped = blocks.len().saturating_sub(BLOCKS_MAX) as u32;
    let mut nodes = last(blocks, BLOCKS_MAX);
    for block in &mut nodes {
        block.parent = block.parent.and_then(|parent| parent.checked_sub(skipped));
    }
    Ok(BlockTree { title: "", nodes })
}
