//! Marks what a fault has cost: the nodes that are no longer served, and the log entries that are out of reach.

use super::Stage;
use crate::stage::card::CardDrawing;
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::measures::SMALL_CORNER;
use netsplit_sim::{Card, CardForm, Cell, CellState, Frame, Health, Log, NodeId, NodeSet, Part, Status};

/// The status is costly, and without a fault there is no casualty.
fn has_fault(frame: &Frame) -> bool {
    !frame.cuts.is_empty() || frame.nodes.iter().any(|node| node.health != Health::Up)
}

/// Returns the nodes whose cards say that they are kept waiting.
pub fn unserved(stage: &Stage) -> NodeSet {
    let frame = stage.moment.frame;
    if !has_fault(frame) {
        return NodeSet::default();
    }
    let status = (stage.moment.status)();
    // A sign on every server, or on dozens of them, would single out none.
    let is_anyone_served =
        frame.nodes.iter().any(|it| it.health == Health::Up && !status.unserved.contains(it.id));
    // A server with its side's mark needs no second sign, because that side's heading says what fails.
    let marks_servers = is_anyone_served && !stage.layout.is_crowded() && stage.cuts.marks.0.is_empty();
    let cards = frame.nodes.iter().zip(&stage.picture.cards);
    let marked = cards.filter(|(node, card)| {
        let is_person = matches!(card.form, CardForm::Person | CardForm::Crowd);
        node.health == Health::Up && is_unserved(&status, node.id) && (is_person || marks_servers)
    });
    marked.map(|(node, _)| node.id).collect()
}

/// Marks the log entries that are out of reach.
pub fn mark(stage: &Stage, cards: &mut [Option<CardDrawing>]) {
    if !has_fault(stage.moment.frame) {
        return;
    }
    let status = (stage.moment.status)();
    for (node, card) in stage.moment.frame.nodes.iter().zip(cards) {
        let Some(card) = card else { continue };
        let Some(window) = card.log else { continue };
        for slot in stranded(stage, &status, node.id).into_iter().filter_map(|index| window.slot(index)) {
            card.contents.rect(slot, SMALL_CORNER, (Kind::Stranded, ""));
        }
    }
}

/// On a side that still works, a node lacks at most the other side's news, and a sign would contradict the heading.
fn is_unserved(status: &Status, node: NodeId) -> bool {
    let is_on_working_side = status.sides.iter().any(|side| side.is_working && side.nodes.contains(node));
    status.unserved.contains(node) && !is_on_working_side
}

/// Whether a node has crashed, or is cut off from the side that still works.
fn is_out_of_reach(stage: &Stage, status: &Status, node: NodeId) -> bool {
    let is_cut_off = status.sides.iter().any(|side| side.is_working)
        && status.sides.iter().any(|side| !side.is_working && side.nodes.contains(node));
    is_cut_off || stage.moment.frame.nodes[node.index()].health == Health::Crashed
}

fn log_of(card: &Card) -> Option<&Log> {
    card.parts.iter().find_map(|part| if let Part::Log(log) = part { Some(log) } else { None })
}

/// Returns the indices of the entries in a node's log that no replica within reach holds.
fn stranded(stage: &Stage, status: &Status, node: NodeId) -> Vec<u64> {
    let log = |node: NodeId| stage.picture.cards.get(node.index()).and_then(log_of);
    let Some(own) = log(node).filter(|_| is_out_of_reach(stage, status, node)) else { return Vec::new() };
    let nodes = &stage.moment.frame.nodes;
    let peers = nodes.iter().filter(|peer| peer.id != node && peer.kind == nodes[node.index()].kind);
    let mut replicas: Vec<(NodeId, &Log)> = peers.filter_map(|peer| Some((peer.id, log(peer.id)?))).collect();
    if replicas.is_empty() {
        return Vec::new();
    }
    replicas.retain(|(peer, _)| !is_out_of_reach(stage, status, *peer));
    let is_stranded = |cell: &&Cell| {
        cell.state != CellState::Missing && !replicas.iter().any(|(_, log)| might_hold(log, cell))
    };
    own.cells.iter().filter(is_stranded).filter_map(|cell| cell.index).collect()
}

/// A picture has only the end of a log, so any entry before that counts as held.
fn might_hold(log: &Log, cell: &Cell) -> bool {
    let is_earlier = match log.cells.first() {
        Some(first) => cell.index < first.index,
        None => log.marks.iter().any(|mark| cell.index <= Some(mark.after)),
    };
    is_earlier || log.cells.iter().any(|other| other.index == cell.index && other.text == cell.text)
}
