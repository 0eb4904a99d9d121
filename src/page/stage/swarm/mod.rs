//! The stage for a swarm, whose nodes are painted as dots on a canvas. Only hovered, selected or focused
//! nodes are drawn in full on top, with their names.

mod highlight;
mod paint;
mod palette;
mod pointer;
mod view;

pub use view::SwarmCanvasStage;
