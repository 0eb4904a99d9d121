//! The layout engine: finds the arrangement, level of detail and scale at which a picture best fills a stage.
//!
//! A flexbox library such as `taffy` would replace only the thirty lines in `flow.rs` that share out the room
//! along a line. Rings, wrapping by choice and the search for the level of detail would remain.

mod flow;
mod ring;
mod search;

use super::card::CardSize;
use super::figures;
use super::layout::Extent;
use netsplit_sim::{Block, Card, CardForm, CardId, Figure, NodeId, Part, Picture};

/// The space in which a picture is drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Viewport {
    /// The size of the stage, in CSS pixels.
    pub size: (f64, f64),
    /// The margins at the top and the bottom, in CSS pixels.
    pub insets: (f64, f64),
    /// Whether the picture is for a projector, and should be as large as possible.
    pub big: bool,
}

/// Everything that a layout depends on. It doesn't change while a run plays, so it makes a good cache key.
#[derive(Clone, Debug, PartialEq)]
pub struct LayoutRequest {
    viewport: Viewport,
    arrangements: Vec<Block>,
    cards: Vec<CardSize>,
    figures: Vec<Extent>,
    groups: usize,
    has_curved_links: bool,
    /// The nodes that a lesson hides. They take no room.
    hidden: Vec<NodeId>,
    /// The persons and the other cards, if they have vector clocks that can't be read anywhere else in the picture.
    with_clocks: Option<[Vec<CardId>; 2]>,
}

impl LayoutRequest {
    pub fn new(picture: &Picture, viewport: Viewport, hidden: &[NodeId]) -> Self {
        LayoutRequest {
            viewport,
            arrangements: picture.arrangements.clone(),
            cards: picture.cards.iter().map(CardSize::of).collect(),
            figures: picture.figures.iter().map(|figure| figures::extent(figure, viewport.size.0)).collect(),
            groups: picture.groups.len(),
            has_curved_links: picture.has_curved_links,
            hidden: hidden.to_vec(),
            with_clocks: cards_with_clocks(picture),
        }
    }
}

fn cards_with_clocks(picture: &Picture) -> Option<[Vec<CardId>; 2]> {
    let has_clock = |card: &Card| matches!(card.parts.first(), Some(Part::VectorClock { .. }));
    let has_diagram = picture.figures.iter().any(|figure| matches!(figure, Figure::CausalOrder { .. }));
    (picture.cards.iter().any(has_clock) && !has_diagram).then(|| {
        let form = |id: &CardId| picture.cards[id.index()].form;
        let cards = (0..).map(CardId).take(picture.cards.len()).filter(|id| form(id) != CardForm::Sheet);
        cards.partition(|id| matches!(form(id), CardForm::Person | CardForm::Crowd)).into()
    })
}
