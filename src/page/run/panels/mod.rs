//! The tabbed panels beside the stage: the guarantees, the algorithm, the story, the inspector, the clients, and any
//! lab-specific panels.

mod algorithm;
mod checks;
mod clients;
mod document_editor;
mod fold;
mod inspect;
mod line_chart;
mod protocol_panels;
mod story;
mod tabs;
mod terminal;
mod tree;
pub mod waterfall;

pub use algorithm::{AlgorithmProps, algorithm_view};
pub use checks::{guarantees_view, verdict_symbol_and_css_class};
pub use clients::ClientOperationsPanel;
pub use fold::fold_view;
pub use story::{StoryPanel, why_button};
pub use tabs::{TabbedPanels, prefetch_panels};

use netsplit_engine::controls::{Msg, PlayerHandle, Selection};

#[derive(Clone, yew::Properties, PartialEq)]
pub struct PanelProps {
    pub player: PlayerHandle,
    #[prop_or_default]
    pub selection: Option<Selection>,
    pub dispatch: yew::Callback<Msg>,
}
