//! The picture of a protocol that doesn't describe one: a plain card for each node, made from its cells, badges
//! and caption, in the place that the roster gives it.

use super::look::PlainCells;
use netsplit_sim::{
    Axis, Badge, Block, Bubble, Card, CardForm, CardId, Cell, CellState, Frame, Log, LogCell, NodeFrame,
    NodeId, Note, Part, Picture, RingPlaces, STOPWATCH, Spacing, StagePosition, Tone,
};
use netsplit_text::t;

/// With more nodes than this on the ring, only the links that carry a message are drawn.
const LINKED_MAX: usize = 9;

/// Builds the picture. `are_linked` says whether two nodes normally talk to each other.
pub fn picture(
    frame: &Frame,
    titles: &[String],
    cells: PlainCells,
    are_linked: &dyn Fn(NodeId, NodeId) -> bool,
) -> Picture {
    let card = |node: &NodeFrame| card(node, titles[node.id.index()].clone(), frame, cells);
    let mut picture = Picture::new(frame.nodes.iter().map(card).collect());
    let ring = placed(frame, |place| place == StagePosition::Ring);
    for (nth, a) in ring.iter().enumerate().filter(|_| ring.len() <= LINKED_MAX) {
        for b in ring[nth + 1..].iter().filter(|b| are_linked(NodeId(a.0), NodeId(b.0))) {
            picture.add_link(*a, *b);
        }
    }
    let tiers = numbered(frame, StagePosition::Column);
    for pair in tiers.windows(2).filter(|_| tiers.iter().all(|tier| tier.len() == 1)) {
        if are_linked(NodeId(pair[0][0].0), NodeId(pair[1][0].0)) {
            picture.add_link(pair[0][0], pair[1][0]);
        }
    }
    let clients = placed(frame, |place| place == StagePosition::Side);
    picture.arrangements =
        cores(frame, tiers).into_iter().flat_map(|core| core.with_clients(&clients)).collect();
    picture
}

fn placed(frame: &Frame, is_wanted: impl Fn(StagePosition) -> bool) -> Vec<CardId> {
    frame.nodes.iter().filter(|node| is_wanted(node.place)).map(|node| node.id.into()).collect()
}

/// Returns the nodes of each column or site, in order.
fn numbered(frame: &Frame, place: fn(u8) -> StagePosition) -> Vec<Vec<CardId>> {
    (0..16).map(|nth| placed(frame, |other| other == place(nth))).filter(|nodes| !nodes.is_empty()).collect()
}

/// Returns the ways to arrange all nodes but the clients.
fn cores(frame: &Frame, tiers: Vec<Vec<CardId>>) -> Vec<Block> {
    let lines = if tiers.is_empty() { numbered(frame, StagePosition::Site) } else { tiers };
    if !lines.is_empty() {
        let line = |axis, cards: &Vec<CardId>| match cards[..] {
            [card] => card.into(),
            [a, b] => Block::Line(axis, Spacing::Open, vec![a.into(), b.into()]),
            _ => Block::Line(axis, Spacing::Tight, cards.iter().map(|card| Block::Card(*card)).collect()),
        };
        let across = |axis| lines.iter().map(move |cards| line(axis, cards));
        return vec![Block::row(across(Axis::Column)), Block::column(across(Axis::Row))];
    }
    let turn = |node: &NodeFrame| if let StagePosition::At(turn) = node.place { Some(turn) } else { None };
    let turns: Vec<u16> = frame.nodes.iter().filter_map(turn).collect();
    let places = if turns.is_empty() { RingPlaces::Free } else { RingPlaces::At(turns) };
    vec![Block::Ring { cards: placed(frame, |place| place != StagePosition::Side), places, figure: None }]
}

fn card(node: &NodeFrame, title: String, frame: &Frame, cells: PlainCells) -> Card {
    let (view, mut card) = (&node.view, Card::from_glyph(title, node.glyph));
    let tags = view.badges.iter();
    if card.form == CardForm::Person {
        let words = view.caption.iter().cloned().chain(tags.map(|badge| badge.text_at(frame.when.at)));
        let is_bad = view.badges.iter().any(|badge| badge.tone == Tone::Bad);
        card.bubble = Some(Bubble { text: words.collect::<Vec<_>>().join(" · "), is_bad });
        return card;
    }
    let alike = || frame.nodes.iter().filter(|other| other.kind == node.kind).map(|other| &other.view);
    let words = view.caption.iter().map(Note::new).chain(tags.map(tag)).collect();
    card.timeout = node.countdown;
    // Most nodes have nothing to say most of the time, so their words hang below the card instead of leaving a
    // blank in it.
    card.footer = Some(Part::Tags { tags: words, lines: if frame.badges { 3 } else { 1 } });
    card.width = 184;
    let has_log = cells != PlainCells::Hidden
        && alike().any(|view| !view.cells.is_empty() || !view.cells_summary.is_empty());
    if has_log {
        let cells = view.cells.iter().map(|one| cell(one, cells)).collect();
        card.parts.push(Part::Log(Log { cells, marks: Vec::new() }));
    }
    card
}

fn tag(badge: &Badge) -> Note {
    let text = if badge.since.is_some() { format!("{} {STOPWATCH}", badge.text) } else { badge.text.clone() };
    Note { since: badge.since, until: badge.until, ..Note::toned(text, badge.tone) }
}

fn cell(cell: &LogCell, shown: PlainCells) -> Cell {
    let (index, epoch, value) = (cell.index, cell.label(), &cell.value);
    let (state, details) = if cell.committed {
        (CellState::Solid, t!("#{index} ({epoch}): {value}, committed", index, epoch, value))
    } else {
        (CellState::Pending, t!("#{index} ({epoch}): {value}, not committed yet", index, epoch, value))
    };
    let text = if shown == PlainCells::Values { value.clone() } else { epoch };
    Cell { state, index: Some(index), details, ..Cell::new(text, cell.epoch) }
}
