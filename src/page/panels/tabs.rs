//! The tab bar and the active panel.

use super::causes::causes;
use super::checks::{ChecksProps, property_checks_view};
use super::featured::{FeaturedPanel, FeaturedPanelProps};
use super::inspect::inspector_view;
use super::protocol_panels::{ProtocolPanelProps, protocol_panel_view};
use super::{ClientOperationsPanel, PanelProps, StoryPanel};
use crate::page::lazy_view::lazy_view;
use crate::page::memo::keyed_memo_view;
use gloo_timers::future::TimeoutFuture;
use netsplit_core::controls::search::SearchState;
use netsplit_core::controls::{Msg, PlayerHandle, Selection};
use netsplit_core::lazy::{Lazy, lazy};
use netsplit_sim::{CommandIssuer, Panel, PropertyStatus, SortedSet};
use netsplit_text::{msg, t, tr};
use std::cell::Cell;
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::platform::spawn_local;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct PanelsProps {
    pub player: PlayerHandle,
    pub selection: Option<Selection>,
    /// The events that *Why?* identified as causes.
    pub causes: Rc<SortedSet<u64>>,
    /// Sends messages to the page.
    pub dispatch: Callback<Msg>,
    /// The tab that the reader has opened, or `None` for the lab's default tab.
    pub tab: Option<usize>,
    /// The index of the lab-specific panel to open initially, if the link specifies one.
    pub own_panel: Option<usize>,
    /// The state of the search for a violation.
    pub search: Rc<SearchState>,
}

/// The standard tabs. *Clients* appears only in labs with clients, and lab-specific tabs come after these.
const TABS: [&str; 4] = [msg!("Inspector"), msg!("Story"), msg!("Checks"), msg!("Clients")];
/// The index of the *Checks* tab.
pub const CHECKS: usize = 2;

// These panels are loaded lazily, because they are usually hidden at first.
static CHECKS_PANEL: Lazy<fn(&ChecksProps) -> Html> =
    lazy!(panels: fn(&ChecksProps) -> Html = property_checks_view);
static CLIENTS_PANEL: Lazy<fn(&PanelProps) -> Html> =
    lazy!(panels: fn(&PanelProps) -> Html = |props| html! { <ClientOperationsPanel ..props.clone() /> });
static EXTRA_PANEL: Lazy<fn(&ProtocolPanelProps) -> Html> =
    lazy!(panels: fn(&ProtocolPanelProps) -> Html = protocol_panel_view);
static FEATURED_PANEL: Lazy<fn(&FeaturedPanelProps) -> Html> =
    lazy!(panels: fn(&FeaturedPanelProps) -> Html = |props| html! { <FeaturedPanel ..props.clone() /> });

/// Renders the featured panel below the nodes, if the lab has one.
pub fn featured_panel_view(player: &PlayerHandle, dispatch: &Callback<Msg>) -> Html {
    if !player.get().lab().about.opening.features_panel || player.get().world().panels().is_empty() {
        return Html::default();
    }
    let props = FeaturedPanelProps { player: player.clone(), dispatch: dispatch.clone() };
    html! { <div class="featured">{ lazy_view("featured", props, &FEATURED_PANEL) }</div> }
}

/// The delay before hidden panels are prefetched, in ms. This gives the page time to finish rendering.
const FETCHED_AFTER: u32 = 1_000;

/// Prefetches the hidden panels after the page has rendered, so that they are ready when their tabs are
/// opened.
pub fn prefetch_panels() {
    spawn_local(async {
        TimeoutFuture::new(FETCHED_AFTER).await;
        // A panel that fails to load is fetched again when its tab is opened.
        let _ = (CHECKS_PANEL.load().await, CLIENTS_PANEL.load().await, EXTRA_PANEL.load().await);
    });
}

fn own_id() -> AttrValue {
    thread_local!(static NEXT: Cell<u32> = const { Cell::new(0) });
    format!("panels{}", NEXT.with(|next| next.replace(next.get() + 1))).into()
}

/// Shows a tab for each panel, and the contents of the active panel.
#[component]
pub fn TabbedPanels(props: &PanelsProps) -> Html {
    let id = use_memo((), |()| own_id());
    let list = use_node_ref();
    let player = props.player.get();
    let panels = player.world().panels();
    let clients = player.world().commands().iter().any(|command| command.issuer != CommandIssuer::User);
    let usual = if clients { &TABS[..] } else { &TABS[..3] };
    let titles: Vec<&'static str> = usual.iter().copied().chain(panels.iter().map(Panel::title)).collect();
    let violated =
        player.world().verdicts().iter().any(|verdict| verdict.standing == PropertyStatus::Violated);
    // If the lab has a terminal or an editor to type in, open that panel by default.
    let screens = panels.iter().position(|panel| matches!(panel, Panel::Screens(_) | Panel::Sheets(_)));
    let first = props.own_panel.or(screens).map_or(0, |place| usual.len() + place);
    let shown = props.tab.unwrap_or(first).min(titles.len() - 1);
    let onkeydown = {
        let (dispatch, list, count) = (props.dispatch.clone(), list.clone(), titles.len());
        Callback::from(move |event: KeyboardEvent| {
            let Some(to) = moved(shown, count, &event.key()) else { return };
            event.prevent_default();
            event.stop_propagation();
            dispatch.emit(Msg::Tab(to));
            focus_tab(&list, to);
        })
    };
    let tab = |(i, title): (usize, &&'static str)| {
        let onclick = props.dispatch.reform(move |_: MouseEvent| Msg::Tab(i));
        let selected = i == shown;
        let alarm = *title == "Checks" && violated;
        html! {
            <button key={i} type="button" role="tab" id={format!("{}-tab{i}", *id)} aria-controls={format!("{}-panel", *id)}
                aria-selected={selected.to_string()} tabindex={if selected { "0" } else { "-1" }} {onclick}>
                { tr(title) }<span class={if alarm { "alarm" } else { "" }} aria-hidden="true"></span>
            </button>
        }
    };
    let (handle, dispatch) = (props.player.clone(), props.dispatch.clone());
    let shared =
        PanelProps { player: handle.clone(), selection: props.selection, dispatch: dispatch.clone() };
    let is_cause_selected =
        matches!(props.selection, Some(Selection::Event(event)) if props.causes.contains(&event));
    html! {
        <div class={if is_cause_selected { "panels cause-selected" } else { "panels" }}>
            <div class="tabs" role="tablist" aria-label={t!("Panels")} ref={list} {onkeydown}>
                { for titles.iter().enumerate().map(tab) }
            </div>
            <div class="panel" role="tabpanel" id={format!("{}-panel", *id)} tabindex="0" aria-labelledby={format!("{}-tab{shown}", *id)}>
                { match shown {
                    0 => keyed_memo_view("inspect", shared, inspector_view),
                    1 => html! { <StoryPanel key="story" player={handle} selection={props.selection} {dispatch} /> },
                    CHECKS => lazy_view("checks", ChecksProps { player: handle, dispatch, search: props.search.clone() }, &CHECKS_PANEL),
                    3 if clients => lazy_view("clients", shared, &CLIENTS_PANEL),
                    more => {
                        let panel = panels[more - usual.len()].clone();
                        lazy_view(titles[more], ProtocolPanelProps { player: handle, panel, dispatch }, &EXTRA_PANEL)
                    },
                } }
            </div>
            { causes(&player, &props.causes, &props.dispatch) }
        </div>
    }
}

/// Returns the tab to switch to when `key` is pressed on the tab at index `open`, or `None` if `key` isn't a
/// navigation key.
fn moved(open: usize, count: usize, key: &str) -> Option<usize> {
    match key {
        "ArrowRight" => Some((open + 1) % count),
        "ArrowLeft" => Some((open + count - 1) % count),
        "Home" => Some(0),
        "End" => Some(count - 1),
        _ => None,
    }
}

fn focus_tab(list: &NodeRef, tab: usize) {
    let buttons = list.cast::<web_sys::Element>().map(|list| list.children());
    let button = buttons.and_then(|buttons| buttons.item(tab as u32));
    if let Some(button) = button.as_ref().and_then(wasm_bindgen::JsCast::dyn_ref::<HtmlElement>) {
        // This fails only for elements that can't take focus, and a button always can.
        let _ = button.focus();
    }
}
