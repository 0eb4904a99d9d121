//! The stage. A [`Picture`](netsplit_sim::Picture) says what there is, and five steps draw it:
//!
//! 1. [`sides`] finds which nodes a partition has put on which side;
//! 2. [`arrange`] decides where the cards go, with an island for each side;
//! 3. [`route`] finds the way from one card to another;
//! 4. [`tokens`] places the messages and their labels;
//! 5. [`drawing`] turns all of that into [`shape`]s, which the page, the exports and the command line draw.

pub mod arrange;
pub mod beside;
pub mod branches;
pub mod card;
pub mod clock_entries;
mod clock_rows;
pub mod cut;
pub mod cut_line;
pub mod cuts;
pub mod drawing;
pub mod figure;
mod figures;
pub mod flight;
mod gaps;
pub mod geometry;
mod groups;
mod headings;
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
pub mod sides;
mod stubs;
pub mod swarm;
pub mod text;
pub mod tokens;
mod waiting;
