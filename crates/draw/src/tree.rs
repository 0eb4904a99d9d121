//! Draws a block tree as SVG, with the main chain in the top row and the other branches below it.

use super::class::class;
use super::describe::name;
use super::numbers::{px, round_steps};
use super::stage::branches::rows;
use super::stage::geometry::Point;
use super::stage::route::Route;
use netsplit_sim::{BlockBranchStatus, BlockTree, BlockTreeNode};
use netsplit_text::{t, tr};
use yew::prelude::*;

/// The horizontal and vertical spacing of blocks, in px.
const STEP: (f64, f64) = (46.0, 46.0);
/// The size of a block, in px.
const SIZE: (f64, f64) = (36.0, 24.0);
/// The space at the top for the level numbers, in px.
const HEAD: f64 = 22.0;
/// The extra space above each row when blocks have marks, in px.
const SIGNS: f64 = 14.0;
/// The minimum distance between level numbers, in px.
const NUMBERS: f64 = 30.0;
/// Below this scale, text is too small to read and is omitted.
const LEGIBLE: f64 = 0.7;

/// The options for drawing a block tree.
pub struct View<'a> {
    pub names: &'a [String],
    pub scale: f64,
    /// The index of the selected block.
    pub picked: Option<usize>,
    /// The index of the block that the reader has tampered with, which invalidates the block and its
    /// descendants.
    pub altered: Option<usize>,
    /// Called with a block's index when the reader selects it.
    pub pick: Callback<usize>,
}

/// Returns the total width of the tree, in px.
pub fn width(tree: &BlockTree, scale: f64) -> f64 {
    let (first, last) = ends(tree);
    (last - first + 1) as f64 * STEP.0 * scale + 8.0
}

fn ends(tree: &BlockTree) -> (u64, u64) {
    let levels = || tree.nodes.iter().map(|node| node.level);
    (levels().min().unwrap_or(0), levels().max().unwrap_or(0))
}

pub fn tree(tree: &BlockTree, view: &View) -> Html {
    let (first, last) = ends(tree);
    let rows = rows(&tree.nodes);
    let above =
        if view.scale >= LEGIBLE && tree.nodes.iter().any(|node| node.mark.is_some()) { SIGNS } else { 0.0 };
    let down = STEP.1 * view.scale + above;
    let height = HEAD + (rows.iter().max().unwrap_or(&0) + 1) as f64 * down + 4.0;
    let size = (px(width(tree, view.scale)), px(height));
    let place = |node: usize| {
        Point::new(left(tree.nodes[node].level - first, view.scale), HEAD + above + rows[node] as f64 * down)
    };
    let broken = broken(tree, view.altered);
    let step = round_steps()
        .take_while(|step| *step <= last)
        .find(|step| *step as f64 * STEP.0 * view.scale >= NUMBERS)
        .unwrap_or(1);
    let number = |level: u64| {
        let x = ((level - first) as f64 * STEP.0 + SIZE.0 / 2.0) * view.scale + 4.0;
        html! { <text key={level.to_string()} class="logs-head" x={px(x)} y="13">{ level }</text> }
    };
    let line = |(i, node): (usize, &BlockTreeNode)| {
        let half = SIZE.1 * view.scale / 2.0;
        let from = place(node.parent? as usize) + Point::new(SIZE.0 * view.scale, half);
        let to = place(i) + Point::new(0.0, half);
        let bend = Point::new((to.x - from.x).max(4.0) / 2.0, 0.0);
        let path = Route::Curve([from, from + bend, to - bend, to]).path();
        let class = class!(
            "tree-line",
            (node.status == BlockBranchStatus::Main).then_some("main"),
            broken[i].then_some("broken")
        );
        Some(html! { <path key={i} {class} d={path} /> })
    };
    let shown = |(i, node): (usize, &BlockTreeNode)| block(node, place(i), view, (i, broken[i]));
    html! {
        <svg class="logs tree" width={size.0} height={size.1} role="group" aria-label={spoken(tree)}>
            <g aria-hidden="true">{ for (first..=last).filter(|level| level.is_multiple_of(step)).map(number) }</g>
            <g aria-hidden="true">{ for tree.nodes.iter().enumerate().filter_map(line) }</g>
            { for tree.nodes.iter().enumerate().map(shown) }
        </svg>
    }
}

/// Returns, for each block, whether tampering with block `altered` invalidates it.
fn broken(tree: &BlockTree, altered: Option<usize>) -> Vec<bool> {
    let mut broken = vec![false; tree.nodes.len()];
    for (i, node) in tree.nodes.iter().enumerate() {
        broken[i] = altered == Some(i) || node.parent.is_some_and(|parent| broken[parent as usize]);
    }
    broken
}

/// Returns the left and right edges of a block, in px.
pub fn span(tree: &BlockTree, node: usize, scale: f64) -> (f64, f64) {
    let left = left(tree.nodes[node].level - ends(tree).0, scale);
    (left, left + SIZE.0 * scale)
}

/// Returns the left edge of a column, in px.
fn left(column: u64, scale: f64) -> f64 {
    column as f64 * STEP.0 * scale + 4.0
}

/// Returns the block that an arrow key moves to: the parent, a child (preferring the main chain), or another
/// block at the same level.
pub fn node_for_key(nodes: &[BlockTreeNode], from: usize, key: &str) -> Option<usize> {
    let level = nodes.get(from)?.level;
    let mut all = nodes.iter().enumerate();
    match key {
        "ArrowLeft" => nodes[from].parent.map(|parent| parent as usize),
        "ArrowRight" => {
            let next = all.filter(|(_, node)| node.parent == Some(from as u32));
            next.min_by_key(|(_, node)| node.status != BlockBranchStatus::Main).map(|(place, _)| place)
        }
        "ArrowUp" => all.rfind(|(place, node)| node.level == level && *place < from).map(|(place, _)| place),
        "ArrowDown" => all.find(|(place, node)| node.level == level && *place > from).map(|(place, _)| place),
        _ => None,
    }
}

fn spoken(tree: &BlockTree) -> String {
    let branches = tree.nodes.iter().filter(|node| node.status != BlockBranchStatus::Main).count();
    let last =
        tree.nodes.iter().rfind(|node| node.status == BlockBranchStatus::Main).map_or(0, |node| node.level);
    t!(
        "{title}: the main chain ends at block {last}. Blocks on other branches: {branches}.",
        title = tr(tree.title),
        last,
        branches
    )
}

/// Describes a block in words: its level, its label, its branch status and which nodes have it as their chain
/// tip.
fn told(node: &BlockTreeNode, names: &[String]) -> String {
    let stands = match node.status {
        BlockBranchStatus::Main => t!("on the main chain"),
        BlockBranchStatus::Side => t!("on a fork"),
        BlockBranchStatus::Secret => t!("withheld"),
        BlockBranchStatus::Refused => t!("refused"),
    };
    let what = t!("block {level}, {label}, {stands}", level = node.level, label = node.label, stands);
    let what = node.mark.map_or(what.clone(), |(_, word)| format!("{what}, {}", tr(word)));
    if node.at.is_empty() {
        return what;
    }
    let nodes = node.at.iter().map(|node| name(names, *node)).collect::<Vec<_>>().join(" ");
    t!("{what}; chain tip for {nodes}", what, nodes)
}

fn block(node: &BlockTreeNode, Point { x, y }: Point, view: &View, (place, broken): (usize, bool)) -> Html {
    let hue = (node.level > 0).then(|| format!("e{}", node.hue.saturating_sub(1) % 6 + 1));
    let stands = match node.status {
        BlockBranchStatus::Main => None,
        BlockBranchStatus::Side => Some("side"),
        BlockBranchStatus::Secret => Some("open"),
        BlockBranchStatus::Refused => Some("refused"),
    };
    let is_picked = view.picked == Some(place);
    let class = class!("logs-cell", hue, stands, broken.then_some("broken"), is_picked.then_some("picked"));
    let width = SIZE.0 * view.scale;
    let height = SIZE.1 * view.scale;
    let onclick = view.pick.reform(move |_: MouseEvent| place);
    let words = told(node, view.names);
    html! {
        <g key={place} {class} role="button" tabindex="-1" aria-pressed={is_picked.to_string()}
            aria-label={words.clone()} {onclick}>
            <title>{ words }</title>
            <rect x={px(x)} y={px(y)} width={px(width)} height={px(height)} rx={px(4.0 * view.scale)} />
            if view.scale >= LEGIBLE {
                <text x={px(x + width / 2.0)} y={px(y + height / 2.0 + 4.5)}>{ &node.label }</text>
                if let Some((sign, _)) = node.mark {
                    <text class="tree-at mark" x={px(x + width / 2.0)} y={px(y - 4.0)}>{ sign }</text>
                }
                if !node.at.is_empty() {
                    <text class="tree-at" x={px(x + width / 2.0)} y={px(y + height + 12.0)}>{ format!("×{}", node.at.len()) }</text>
                }
            }
        </g>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn node(parent: Option<u32>, level: u64, stands: BlockBranchStatus) -> BlockTreeNode {
        BlockTreeNode { parent, level, status: stands, ..BlockTreeNode::default() }
    }

    #[test]
    fn side_branches_are_drawn_below_the_main_chain_without_overlapping() {
        let main = |parent, level| node(parent, level, BlockBranchStatus::Main);
        let side = |parent, level| node(Some(parent), level, BlockBranchStatus::Side);
        // The main chain is 0 – 1 – 2 – 3 – 4. Blocks 1' and 2' fork from 0, 2" from 1, and 4' from 3.
        let nodes = [
            main(None, 0),
            main(Some(0), 1),
            side(0, 1),
            side(2, 2),
            main(Some(1), 2),
            side(1, 2),
            main(Some(4), 3),
            main(Some(6), 4),
            side(6, 4),
        ];
        assert_eq!(rows(&nodes), [0, 0, 1, 1, 0, 2, 0, 0, 1]);
    }

    #[test]
    fn arrow_keys_move_along_the_branches() {
        // The main chain is 0 – 1 – 2, and 1' forks from 0.
        let side = node(Some(0), 1, BlockBranchStatus::Side);
        let nodes = [
            node(None, 0, BlockBranchStatus::Main),
            side,
            node(Some(0), 1, BlockBranchStatus::Main),
            node(Some(2), 2, BlockBranchStatus::Main),
        ];
        let led = ["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown", "Tab"]
            .map(|key| node_for_key(&nodes, 2, key));
        assert_eq!(led, [Some(0), Some(3), Some(1), None, None]);
        assert_eq!(node_for_key(&nodes, 0, "ArrowRight"), Some(2));
    }

    #[test]
    fn altering_a_block_breaks_it_and_its_descendants() {
        let nodes = vec![
            node(None, 0, BlockBranchStatus::Main),
            node(Some(0), 1, BlockBranchStatus::Main),
            node(Some(1), 2, BlockBranchStatus::Main),
        ];
        assert_eq!(broken(&BlockTree { title: "", nodes }, Some(1)), [false, true, true]);
    }
}
