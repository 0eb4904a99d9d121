//! The panels beside the stage, as tabs: what is selected, the story, the checks, the clients, and what else the
//! lab shows.

mod causes;
mod checks;
mod clients;
mod document_editor;
mod featured;
mod inspect;
mod line_chart;
mod protocol_panels;
mod story;
mod tabs;
mod terminal;
mod tree;
pub mod waterfall;

pub use checks::status_symbol_and_css_class;
pub use clients::ClientOperationsPanel;
pub use story::StoryPanel;
pub use tabs::{CHECKS, TabbedPanels, featured_panel_view, prefetch_panels};

use netsplit_core::controls::{Msg, PlayerHandle, Selection};

/// What every panel is given.
#[derive(Clone, yew::Properties, PartialEq)]
pub struct PanelProps {
    /// The player.
    pub player: PlayerHandle,
    /// What is selected.
    #[prop_or_default]
    pub selection: Option<Selection>,
    /// To the page.
    pub dispatch: yew::Callback<Msg>,
}
