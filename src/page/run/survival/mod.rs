//! *What can it survive?*, in the *Break it* tab or beside an embed's stage. It loads when it is first shown.

mod job;
mod mover;
mod panel;
mod report;
mod setup;

use crate::page::widgets::lazy_view::lazy_view;
use crate::platform;
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_engine::controls::{Msg, PlayerHandle};
use panel::SurvivalPanel;
use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, Properties, PartialEq)]
pub struct SurvivalProps {
    pub player: PlayerHandle,
    /// `None` if the table is always shown.
    pub memory: Option<Memory>,
    /// The sites to which the reader can move a server, apart from those that have one. `None` if they can't move any.
    pub spare_sites: Option<Vec<String>>,
    pub dispatch: Callback<Msg>,
}

/// Keeps the table while the reader is in another panel, which is where they change the setup. Its type is erased to
/// keep the table's code out of the page that holds it.
#[derive(Clone, Default)]
pub struct Memory(Rc<RefCell<Option<Box<dyn Any>>>>);

impl PartialEq for Memory {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

static PANEL: Lazy<fn(&SurvivalProps) -> Html> =
    lazy!(survival: fn(&SurvivalProps) -> Html = |props| html! { <SurvivalPanel ..props.clone() /> });

/// Starts a survey in a worker.
pub static BEGIN_SURVEY: Lazy<platform::Begin> =
    lazy!(survival: platform::Begin = |job| Box::pin(job::begin(job)));

pub fn survival_view(props: SurvivalProps) -> Html {
    lazy_view("survival", props, &PANEL)
}
