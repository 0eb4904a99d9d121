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
use netsplit_sim::{Block, Figure, NodeId, Picture};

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
    lane_figure: Option<usize>,
    /// Whether large text matters more than detail.
    is_presenting: bool,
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
            lane_figure: picture
                .figures
                .iter()
                .position(|figure| matches!(figure, Figure::CausalOrder { .. } | Figure::Sequence(_))),
            is_presenting: false,
        }
    }

    /// Like [`LayoutRequest::new`], but gives up detail so that no text is smaller than 20 px.
    pub fn for_presenter(picture: &Picture, viewport: Viewport, hidden: &[NodeId]) -> Self {
        let extent = |figure| figures::extent(figure, viewport.size.0 / search::PROJECTOR_SCALE);
        LayoutRequest {
            figures: picture.figures.iter().map(extent).collect(),
            is_presenting: true,
            ..Self::new(picture, viewport, hidden)
        }
    }
}
