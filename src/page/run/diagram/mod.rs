//! The interactive space-time diagram, with panning, zooming, search and selection.

mod chunk;
mod controls;
mod fitted;
mod overlay;
mod pointer;
mod strip;
mod view;

pub use fitted::AutoSizedDiagram;
pub use strip::DiagramStrip;
pub use view::DiagramProps;
