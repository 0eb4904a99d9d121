//! The newest blocks of a tree, with the main chain on top and each node on the block that it builds on.

use super::FigureContext;
use super::arrows::{arrow, pill, pill_area};
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::kind::{Block, Kind, ParentLink};
use crate::stage::primitives::measures::{GAP, HAIR, PADDING};
use crate::stage::primitives::shape::{Align, Shapes, hue, ink, tone_class};
use crate::stage::primitives::text::Font;
use crate::stage::route::Route;
use netsplit_sim::{BlockBranchStatus, BlockNote, BlockTree, BlockTreeNode, NodeId, Note, RivalBlocks};
use netsplit_text::t;

/// The width of a block, and its greatest height, in px.
const BLOCK_WIDTH: f64 = 70.0;
const BLOCK_HEIGHT_MAX: f64 = 46.0;
/// The least distance between columns, on a narrow and on a wide figure, in px.
const COLUMN_NARROW: f64 = 86.0;
const COLUMN_WIDE: f64 = 90.0;
/// The least and the greatest distance between rows, in px.
const ROW_MIN: f64 = 42.0;
const ROW_MAX: f64 = 88.0;
/// The room that a wide figure keeps for a remark after its last column, in px.
const REMARK: f64 = 70.0;
/// The height of a node's marker, in px.
const MARKER: f64 = 18.0;
/// The most markers on one block. Any others are counted.
const MARKERS_MAX: usize = 5;
const CORNER: f64 = 7.0;
/// The height from which a block has two lines of text.
const TWO_LINES: f64 = 32.0;
/// The width from which the figure has wide columns, and room for a remark.
const WIDE: f64 = 460.0;

pub fn draw(
    out: &mut Shapes,
    tree: &BlockTree,
    notes: [&[BlockNote]; 2],
    rivals: Option<&RivalBlocks>,
    rect: Rect,
    cx: FigureContext,
) {
    let [contents, remarks] = notes;
    let nodes = &tree.nodes[..];
    let is_rival = |nth: usize| rivals.is_some_and(|rivals| rivals.blocks.contains(&(nth as u32)));
    let is_backed: Vec<bool> =
        (0..nodes.len()).map(|nth| !nodes[nth].at.is_empty() || is_rival(nth)).collect();
    let places = places(nodes, &is_backed, rect);
    let shown =
        || nodes.iter().zip(&places).enumerate().filter_map(|(nth, (node, at))| Some((nth, node, (*at)?)));
    // A side branch is still in the race as long as a node builds on it.
    let mut is_live: Vec<bool> = nodes
        .iter()
        .zip(&is_backed)
        .map(|(node, is_backed)| *is_backed || node.status != BlockBranchStatus::Side)
        .collect();
    for (nth, node) in nodes.iter().enumerate().rev() {
        if let Some(parent) = node.parent {
            is_live[parent as usize] |= is_live[nth];
        }
    }
    for (_, node, place) in shown() {
        link(out, nodes, node, place, &places);
    }
    let rivals = rivals.and_then(|rivals| Some((rivals, upper_first(rivals.blocks, &places)?)));
    let mut taken: Vec<Rect> = places.iter().flatten().copied().collect();
    taken.extend(cx.layout.islands.iter().map(|island| island.heading));
    for (nth, node, place) in shown() {
        let note = contents.iter().find(|(block, _)| *block as usize == nth).map(|(_, note)| note);
        let letter = match rivals {
            Some((_, [(upper, _), _])) if upper == nth => "a",
            Some((_, [_, (lower, _)])) if lower == nth => "b",
            _ => "",
        };
        block(out, node, letter, note, place, is_live[nth]);
        let others = shown().filter(|(other, node, _)| *other != nth && !node.at.is_empty());
        taken.extend(markers(
            out,
            &node.at,
            place,
            span_for_markers(place, others.map(|(.., at)| at), cx),
            cx,
        ));
    }
    if let Some((rivals, [(_, upper), (_, lower)])) = rivals
        && let Some(spot) = cx.layout.spot(rivals.backer)
    {
        rival_arrows(out, &rivals.label, spot.body, upper, lower);
    }
    // The newest remarks get the first choice of room.
    for (block, note) in remarks.iter().rev() {
        if let Some(place) = places.get(*block as usize).copied().flatten() {
            // Leave room for the line to a branch that continues from this block.
            let has_child = nodes.iter().any(|node| node.parent == Some(*block));
            remark(out, note, place.widened(if has_child { PADDING + GAP } else { 0.0 }), rect, &mut taken);
        }
    }
}

/// Returns the indices and places of two blocks, the upper one first, if both are shown.
fn upper_first(blocks: [u32; 2], places: &[Option<Rect>]) -> Option<[(usize, Rect); 2]> {
    let placed = |block: u32| Some((block as usize, places.get(block as usize).copied()??));
    let one = placed(blocks[0])?;
    let other = placed(blocks[1])?;
    Some(if one.1.at.y <= other.1.at.y { [one, other] } else { [other, one] })
}

/// Draws an arrow from a card to each of two rival blocks. The one to the upper block bends around the lower one.
fn rival_arrows(out: &mut Shapes, label: &Note, card: Rect, upper: Rect, lower: Rect) {
    let start = |aside: f64| Point::new(card.middle().x + aside, card.at.y);
    let end = Point::new(upper.right() - 14.0, upper.bottom() + 1.0);
    let beside = lower.right() + 80.0;
    let bends = [Point::new(beside, lower.bottom() + 36.0), Point::new(beside, lower.at.y)];
    let routes = [
        Route::Straight(start(-24.0), Point::new(lower.middle().x - 12.0, lower.bottom() + 1.0)),
        Route::Curve([start(24.0), bends[0], bends[1], end]),
    ];
    for (route, share) in routes.iter().zip([0.45, 0.64]) {
        arrow(out, route, label.tone, true);
        pill(out, &label.text, pill_area(&label.text, route.at(share)), label.tone);
    }
}

/// Returns up to `count` levels, in order: those of the tips that nodes build on, and those just before them.
fn levels(nodes: &[BlockTreeNode], is_backed: &[bool], count: usize) -> Vec<u64> {
    let all = || nodes.iter().map(|node| node.level);
    let tips = (0..nodes.len()).rev().filter(|nth| is_backed[*nth]).map(|nth| nodes[nth].level);
    let tips: Vec<u64> = all().max().into_iter().chain(tips).collect();
    let first = all().min().unwrap_or(0);
    let mut levels = Vec::new();
    for level in (0..count as u64).flat_map(|back| tips.iter().filter_map(move |tip| tip.checked_sub(back))) {
        if level >= first && levels.len() < count && !levels.contains(&level) {
            levels.insert(levels.partition_point(|other| *other < level), level);
        }
    }
    levels
}

/// Returns the place of each block, or `None` if there is no room for it.
fn places(nodes: &[BlockTreeNode], is_backed: &[bool], rect: Rect) -> Vec<Option<Rect>> {
    let (least, kept) = if rect.width > WIDE { (COLUMN_WIDE, REMARK) } else { (COLUMN_NARROW, 0.0) };
    let span = rect.width - kept - BLOCK_WIDTH - 2.0 * MARKER;
    let gaps = ((span / least) as usize).max(1);
    let levels = levels(nodes, is_backed, gaps + 1);
    let rows = crate::stage::layout::branches::rows(nodes);
    let column = |node: &BlockTreeNode| levels.iter().position(|level| *level == node.level);
    let mut used: Vec<usize> = Vec::new();
    for (_, row) in nodes.iter().zip(&rows).filter(|(node, _)| column(node).is_some()) {
        if let Err(place) = used.binary_search(row) {
            used.insert(place, *row);
        }
    }
    used.truncate((rect.height / ROW_MIN) as usize);
    // There is always room for one fork, so that the main chain rarely has to move.
    let count = used.len().max(2) as f64;
    let step = Point::new(span / gaps as f64, (rect.height / count).min(ROW_MAX));
    let corner = rect.at + Point::new(MARKER, (rect.height - step.y * count) / 2.0 + MARKER + GAP);
    let height = (step.y - MARKER - PADDING).clamp(MARKER, BLOCK_HEIGHT_MAX);
    let place = |(node, row): (&BlockTreeNode, &usize)| {
        let x = column(node)? as f64;
        let y = used.binary_search(row).ok()? as f64;
        Some(Rect::new(corner.x + x * step.x, corner.y + y * step.y, BLOCK_WIDTH, height))
    };
    nodes.iter().zip(&rows).map(place).collect()
}

/// Joins a block to its nearest ancestor on the stage. The line is dotted if it passes over blocks that aren't
/// shown.
fn link(
    out: &mut Shapes,
    nodes: &[BlockTreeNode],
    node: &BlockTreeNode,
    place: Rect,
    places: &[Option<Rect>],
) {
    let Some(parent) = node.parent else { return };
    let mut ancestors = std::iter::successors(Some(parent), |block| nodes[*block as usize].parent);
    let to = Point::new(place.at.x, place.middle().y);
    let from = ancestors
        .find_map(|block| places[block as usize])
        .map_or(to - Point::new(MARKER - 2.0, 0.0), |place| Point::new(place.right(), place.middle().y));
    let state = match node.status {
        _ if places[parent as usize].is_none() => ParentLink::Skips,
        BlockBranchStatus::Main => ParentLink::Main,
        BlockBranchStatus::Secret => ParentLink::Secret,
        _ => ParentLink::Side,
    };
    let bend = Point::new((to.x - from.x) * 0.7, 0.0);
    out.path(Route::Curve([from, from + bend, to - bend, to]).path(), (Kind::ParentLink(state), ""));
}

fn block(
    out: &mut Shapes,
    node: &BlockTreeNode,
    letter: &str,
    note: Option<&Note>,
    place: Rect,
    is_live: bool,
) {
    // A mark on a side branch says that the block's contents no longer count.
    let is_void = node.status == BlockBranchStatus::Side && node.mark.is_some();
    let is_live = is_live && !is_void;
    let is_ordinary =
        is_live && !matches!(node.status, BlockBranchStatus::Secret | BlockBranchStatus::Refused);
    let state = match node.status {
        BlockBranchStatus::Secret => Block::Secret,
        BlockBranchStatus::Refused => Block::Refused,
        _ if !is_live => Block::Stale,
        _ => Block::Live,
    };
    out.rect(place, CORNER, (Kind::Ornament("blank"), ""));
    out.rect(place, CORNER, (Kind::Block(state), if node.hue == 0 { "unowned" } else { hue(node.hue) }));
    let tone = note.and_then(|note| note.tone);
    if let Some(tone) = tone.filter(|_| is_ordinary) {
        out.rect(place, CORNER, (Kind::Ornament("tree-block-edge"), tone_class(tone)));
    }
    let room = place.width - 2.0;
    let has_two_lines = place.height >= TWO_LINES;
    let half = Point::new(0.0, if has_two_lines { PADDING } else { 0.0 });
    let title = t!("Block {height}", height = node.level) + letter;
    let title = if Font::SmallBold.width(&title) <= room { title } else { node.level.to_string() + letter };
    let style = (if is_live { "" } else { "muted" }, "");
    out.text(&title, place.middle() - half, Align::Middle, Font::SmallBold, style);
    if has_two_lines {
        let (text, font) = note.map_or((&node.label, Font::Small), |note| (&note.text, Font::SmallBold));
        let style = if note.is_some() { style } else { ("faint", "") };
        let width = out.text_within(text, room, place.middle() + half, Align::Middle, font, style);
        if is_void {
            let middle = place.middle() + half;
            let reach = Point::new(width / 2.0 + 2.0, 0.0);
            out.line(middle - reach, middle + reach, (Kind::Ornament("strike"), ""));
        }
    }
}

/// Returns the left and the right limit of a block's markers. Given names share a row with those of `others`.
fn span_for_markers(place: Rect, others: impl Iterator<Item = Rect>, cx: FigureContext) -> (f64, f64) {
    let mut span = (HAIR, cx.layout.size.0 - HAIR);
    let is_named = cx.moment.frame.nodes.iter().any(|node| cx.moment.world.given_name(node.id).is_some());
    if !is_named {
        return span;
    }
    // Further out, a marker would seem to stand on the next block.
    span = (span.0.max(place.middle().x - COLUMN_NARROW), span.1.min(place.middle().x + COLUMN_NARROW));
    for other in others.filter(|other| (other.at.y - place.at.y).abs() < 1.0) {
        let halfway = f64::midpoint(place.middle().x, other.middle().x);
        if other.at.x < place.at.x {
            span.0 = span.0.max(halfway + HAIR);
        } else {
            span.1 = span.1.min(halfway - HAIR);
        }
    }
    span
}

/// Puts a marker on a block for each node whose chain ends there, and counts those that don't fit in `span`. Returns
/// the area that they cover.
fn markers(
    out: &mut Shapes,
    nodes: &[NodeId],
    place: Rect,
    span: (f64, f64),
    cx: FigureContext,
) -> Option<Rect> {
    let shown = nodes.iter().filter(|node| cx.layout.spot(**node).is_some());
    let marker = |node: &NodeId| {
        let card = &cx.picture.cards[node.index()];
        (cx.moment.world.given_name(*node).map_or_else(|| short_title(&card.title), str::to_owned), card.hue)
    };
    let all: Vec<(String, Option<u64>)> = shown.map(marker).collect();
    let natural = |name: &str| Font::Small.width(name) + GAP + HAIR;
    let length = |names: &[(String, Option<u64>)]| names.iter().map(|(name, _)| natural(name)).sum::<f64>();
    let room = span.1 - span.0;
    let most = if all.len() > MARKERS_MAX { MARKERS_MAX - 2 } else { all.len() };
    let mut names = Vec::new();
    for count in (1..=most).rev() {
        names = all[..count].to_vec();
        names.extend((count < all.len()).then(|| (format!("+{}", all.len() - count), None)));
        if length(&names) <= room {
            break;
        }
    }
    let total = length(&names).min(room);
    // Only a single name can still be too long.
    let excess = length(&names) - total;
    let mut left = (place.middle().x - total / 2.0).max(span.0).min(span.1 - total);
    let area = Rect::new(left, place.at.y - MARKER - GAP + 1.0, total, MARKER);
    for (nth, (name, colour)) in names.iter().enumerate() {
        let width = natural(name) - if nth == 0 { excess } else { 0.0 };
        let marker = Rect::new(left, area.at.y, width - 1.0, MARKER);
        out.rect(marker, CORNER - 1.0, (Kind::TipMarker, colour.map_or("unowned", hue)));
        out.text_within(name, width - GAP, marker.middle(), Align::Middle, Font::Small, ("", ""));
        left += width;
    }
    (!names.is_empty()).then_some(area)
}

/// Shortens `Miner 2` to `M2`. A bare number could be taken for a block's.
fn short_title(title: &str) -> String {
    match title.rsplit_once(' ') {
        Some((role, number)) => role.chars().take(1).chain(number.chars()).collect(),
        None => title.to_owned(),
    }
}

/// Writes a remark after a block, or else under it. It is left out if neither place is free.
fn remark(out: &mut Shapes, note: &Note, block: Rect, room: Rect, taken: &mut Vec<Rect>) {
    let font = if note.tone.is_some() { Font::SmallBold } else { Font::Small };
    let after = font.two_lines(&note.text, REMARK + MARKER - PADDING);
    let widest = after.iter().map(|line| font.width(line)).fold(0.0, f64::max);
    let height = font.height() * after.len() as f64;
    let beside = Rect::new(block.right() + PADDING, block.middle().y - height / 2.0, widest, height);
    let width = font.width(&note.text);
    let left = (block.middle().x - width / 2.0).max(room.at.x).min(room.right() - width);
    let under = Rect::new(left, block.bottom() + 2.0, width, font.height());
    let is_free = |place: &Rect| place.right() <= room.right() + 0.5 && !place.overlaps_any(taken);
    let choices = [(beside, after), (under, vec![note.text.clone()])];
    let Some((place, lines)) = choices.into_iter().find(|(place, _)| is_free(place)) else { return };
    for (nth, line) in lines.iter().enumerate() {
        let start = place.at + Point::new(0.0, font.height() * (nth as f64 + 0.5));
        out.text(line, start, Align::Start, font, ink(note.tone, "muted"));
    }
    taken.push(place);
}
