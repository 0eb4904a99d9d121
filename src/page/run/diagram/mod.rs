//! The message diagram on the page, which follows the run and can be searched.

mod body;
mod controls;
mod model;
mod pointer;
mod view;

use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_engine::controls::{Msg, PlayerHandle, Selection, Tool};
use netsplit_sim::{Micros, SortedSet};
use std::rc::Rc;
use view::MessageDiagram;
use yew::prelude::*;

pub static DIAGRAM: Lazy<fn(&DiagramProps) -> Html> =
    lazy!(desk: fn(&DiagramProps) -> Html = |props| html! { <MessageDiagram ..props.clone() /> });

#[derive(Clone, Properties, PartialEq)]
pub struct DiagramProps {
    /// The player and its time (µs) as of the last refresh of the panels.
    pub player: PlayerHandle,
    pub time: Micros,
    pub selection: Option<Selection>,
    pub tool: Tool,
    /// The events that *Why?* points at.
    pub causes: Rc<SortedSet<u64>>,
    pub light: Rc<Highlights>,
    /// Whether it has a projector's type.
    pub is_big: bool,
    /// Whether it is a lab's instrument, with a toolbar, and with rows that lead to their instants. Otherwise it is a
    /// picture that never shows the future.
    pub has_tools: bool,
    pub close: Option<Callback<()>>,
    pub dispatch: Callback<Msg>,
}
