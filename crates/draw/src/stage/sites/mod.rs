//! Draws a run's sites: as boxes around their nodes or, where the nodes can't move, as badges with a legend.
//!
//! [`with_sites`](super::arrange::with_sites) makes room for the boxes. The page loads both only for a run with sites.

mod badges;
mod boxes;
pub mod distances;

use super::layout::Layout;
use super::primitives::geometry::Rect;
use super::primitives::shape::{Shape, Shapes};
use netsplit_engine::moment::Moment;
use netsplit_sim::{Frame, Health, Picture, Site};

/// The attribute that holds the name of the site that a mark belongs to.
pub const SITE: &str = "data-site";
/// The attribute that holds the indices of the two sites whose distance a mark gives.
pub const BETWEEN: &str = "data-between";

/// The place of a site's name, where the reader takes hold of the site. A cut through a site gives it several.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SiteHeading {
    /// The index among the world's sites.
    pub site: usize,
    pub area: Rect,
    /// The whole box, or else the entry in the legend.
    pub outline: Rect,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct SiteDrawing {
    /// Each box, with its index among the layout's groups.
    pub boxes: Vec<(usize, Shape)>,
    /// The distances and the legend.
    pub beneath_cards: Shapes,
    pub badges: Shapes,
    pub headings: Vec<SiteHeading>,
}

impl SiteDrawing {
    pub fn of_cards(moment: &Moment, picture: &Picture, layout: &Layout) -> Self {
        let mut out = SiteDrawing::default();
        match picture.first_site_group {
            Some(first) => boxes::draw(&mut out, moment, picture, layout, first),
            None if moment.world.sites().is_empty() => {}
            None => badges::on_cards(&mut out, moment, layout),
        }
        out
    }

    /// Tints the `cell` of each node that has a site. The stage has this `size`.
    pub fn of_swarm(moment: &Moment, cell: &dyn Fn(usize) -> Rect, size: (f64, f64)) -> Self {
        let mut out = SiteDrawing::default();
        badges::in_swarm(&mut out, moment, cell, size);
        out
    }
}

pub fn is_down(site: &Site, frame: &Frame) -> bool {
    site.nodes.iter().all(|node| frame.nodes[node.index()].health == Health::Crashed)
}

fn attributes(site: &Site, frame: &Frame) -> Vec<(&'static str, String)> {
    vec![(SITE, site.name.clone()), ("data-site-down", is_down(site, frame).to_string())]
}
