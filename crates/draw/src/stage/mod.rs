//! The stage: nodes on an ellipse, messages in flight and cuts. Geometry is kept separate from drawing.

pub mod badges;
pub mod beside;
pub mod cut;
pub mod cut_line;
pub mod dials;
pub mod figure;
pub mod flight;
pub mod geometry;
pub mod hash_ring;
pub mod in_flight;
pub mod key;
pub mod labels;
pub mod layout;
pub mod links;
pub mod look;
pub mod messages;
mod places;
pub mod plan;
pub mod rings;
pub mod seat;
pub mod shapes;
pub mod swarm;
