//! The interactive space-time diagram, with panning, zooming, search and selection.

mod chunk;
mod controls;
mod drawer;
mod fitted;
mod overlay;
mod pointer;
mod view;

pub use drawer::{drawer_button_view, drawer_view};
pub use fitted::AutoSizedDiagram;
pub use view::DiagramProps;
