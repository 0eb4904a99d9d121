//! A lab's live pseudocode, in the *Algorithm* tab or beside an embed's stage. It loads when it is first shown.

mod load;
mod panel;
mod rows;

use crate::page::widgets::lazy_view::lazy_view;
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_engine::controls::{Msg, PlayerHandle, Selection};
use panel::AlgorithmPanel;
use yew::prelude::*;

#[derive(Clone, Properties, PartialEq)]
pub struct AlgorithmProps {
    pub player: PlayerHandle,
    pub selection: Option<Selection>,
    /// Whether the reader can only watch, because a lesson or the host page controls the run.
    pub is_locked: bool,
    pub dispatch: Callback<Msg>,
}

static PANEL: Lazy<fn(&AlgorithmProps) -> Html> =
    lazy!(algorithm: fn(&AlgorithmProps) -> Html = |props| html! { <AlgorithmPanel ..props.clone() /> });

pub fn algorithm_view(props: AlgorithmProps) -> Html {
    lazy_view("algorithm", props, &PANEL)
}
