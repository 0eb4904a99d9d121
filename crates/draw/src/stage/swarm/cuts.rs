//! Draws a swarm's cuts with the same islands, headings and tears as any other picture.

use super::grid::Grid;
use crate::stage::content::sides::Sides;
use crate::stage::cuts::{Cuts, CutsRequest};
use crate::stage::layout::{Detail, Layout, Spot};
use netsplit_engine::moment::Moment;
use netsplit_sim::{CutId, Picture};

/// Finds the sides of a swarm's partition.
pub fn sides(moment: &Moment) -> Sides {
    Sides::of(moment, &Picture::default(), &[])
}

/// Returns all that the drawing of the cuts depends on, apart from the grid. It is cheap enough for every frame.
pub fn request(moment: &Moment, sides: &Sides) -> CutsRequest {
    CutsRequest::with_sides(moment, &Picture::default(), Layout::default(), sides.clone())
}

/// Draws the cuts on a stage of this size, in px.
pub fn cuts(request: &CutsRequest, grid: &Grid, size: (f64, f64), selected: Option<CutId>) -> Cuts {
    let spot = |node| {
        let body = grid.room(node);
        Spot { room: body, body, core: body, is_shown: true }
    };
    let layout = Layout {
        size,
        scale: 1.0,
        detail: Detail::Speck,
        spots: (0..grid.count()).map(spot).collect(),
        islands: grid.islands().to_vec(),
        ..Layout::default()
    };
    Cuts::in_layout(request, &layout, selected)
}
