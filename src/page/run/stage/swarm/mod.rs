//! The stage for a swarm, whose nodes are painted as dots on a canvas. Only hovered, selected or focused
//! nodes are drawn in full, with their names, on top of the canvas.

mod highlight;
mod paint;
mod palette;
mod pointer;
mod view;

pub use view::SwarmCanvasStage;
