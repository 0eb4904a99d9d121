//! The stage. A [`Picture`](netsplit_sim::Picture) says what there is, [`arrange`] decides where it goes, and
//! [`drawing`] turns both into [`shape`]s. The page, the exports and the command line all draw those shapes.

pub mod arrange;
pub mod beside;
pub mod branches;
pub mod card;
pub mod clock_rows;
mod contour;
pub mod cut;
pub mod cut_line;
pub mod cuts;
pub mod drawing;
mod fence;
pub mod figure;
mod figures;
pub mod flight;
mod gaps;
pub mod geometry;
mod groups;
mod icons;
pub mod in_flight;
pub mod lane_cuts;
pub mod layout;
pub mod lifelines;
pub mod links;
pub mod look;
pub mod measures;
pub mod picture;
mod ring_scale;
pub mod route;
pub mod shape;
mod side_notes;
pub mod swarm;
pub mod text;
mod tidy_cut;
pub mod tokens;
mod waiting;
mod wires;
