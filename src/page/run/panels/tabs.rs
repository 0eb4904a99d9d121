//! The tab bar and the active panel.

use super::inspect::inspector_view;
use super::protocol_panels::{ProtocolPanelProps, protocol_panel_view};
use super::{AlgorithmProps, ClientOperationsPanel, PanelProps, StoryPanel, algorithm_view};
use crate::page::widgets::icons::{self, icon};
use crate::page::widgets::lazy_view::lazy_view;
use crate::page::widgets::memo::keyed_memo_view;
use crate::page::widgets::menu::Menu;
use gloo_timers::future::TimeoutFuture;
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_draw::class::class;
use netsplit_engine::controls::{Msg, PlayerHandle, Selection, Tab};
use netsplit_sim::{CommandIssuer, Panel, PropertyStatus};
use netsplit_text::{msg, t, tr};
use std::cell::Cell;
use web_sys::HtmlElement;
use yew::platform::spawn_local;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct PanelsProps {
    pub player: PlayerHandle,
    pub selection: Option<Selection>,
    /// Whether the answer to *Why?* is open.
    pub has_answer: bool,
    pub dispatch: Callback<Msg>,
    /// The tab that the reader has opened, if any.
    pub tab: Option<Tab>,
    /// The tab to show until the reader opens one or selects something.
    pub default_tab: Tab,
    /// The index of the lab-specific panel to open initially, if the link specifies one.
    pub own_panel: Option<usize>,
    /// A lesson opens on *Inspect*, because its text is about the state of the nodes.
    pub is_lesson: bool,
    /// Whether the panel is open, in layouts where it is a sheet.
    pub is_open: bool,
    /// Closes the sheet.
    pub close: Callback<()>,
    /// The contents of the *Start* tab, if there is one, and of the *Break it* and *Settings* tabs.
    pub start: Option<Html>,
    pub break_it: Html,
    pub settings: Html,
    /// The entries that follow the panels in a small screen's *More* menu.
    pub more: Html,
}

/// The main tabs. The lab's further panels are listed inside *Inspect*.
const TABS: [(Tab, &str); 6] = [
    (Tab::Start, "Start"),
    (Tab::BreakIt, msg!("Break it")),
    (Tab::Algorithm, msg!("Algorithm")),
    (Tab::Story, msg!("Story")),
    (Tab::Inspect, msg!("Inspect")),
    (Tab::Settings, msg!("Settings")),
];

// These panels are loaded lazily, because they are usually hidden at first.
static CLIENTS_PANEL: Lazy<fn(&PanelProps) -> Html> =
    lazy!(panels: fn(&PanelProps) -> Html = |props| html! { <ClientOperationsPanel ..props.clone() /> });
static EXTRA_PANEL: Lazy<fn(&ProtocolPanelProps) -> Html> =
    lazy!(panels: fn(&ProtocolPanelProps) -> Html = protocol_panel_view);

/// The delay before hidden panels are prefetched, in ms. This gives the page time to finish rendering.
const FETCHED_AFTER: u32 = 1_000;

/// Prefetches the hidden panels after the page has rendered, so that they are ready when their tabs are
/// opened.
pub fn prefetch_panels() {
    spawn_local(async {
        TimeoutFuture::new(FETCHED_AFTER).await;
        // A panel that fails to load is fetched again when its tab is opened.
        let _ = (CLIENTS_PANEL.load().await, EXTRA_PANEL.load().await);
    });
}

/// Elsewhere, "Start" is a verb.
fn translated(tab: Tab, title: &'static str) -> &'static str {
    if tab == Tab::Start { t!(tab: "Start") } else { tr(title) }
}

fn own_id() -> AttrValue {
    thread_local!(static NEXT: Cell<u32> = const { Cell::new(0) });
    format!("panels{}", NEXT.with(|next| next.replace(next.get() + 1))).into()
}

struct TabList<'a> {
    /// Each tab with its title.
    tabs: Vec<(Tab, &'static str)>,
    selected: Tab,
    /// The tab that gets a red dot.
    flagged: Option<Tab>,
    /// The id of the panel that the tabs control.
    panel: &'a AttrValue,
    list: NodeRef,
}

impl TabList<'_> {
    fn view(self, class: &'static str, label: &'static str, open: &Callback<Tab>) -> Html {
        let TabList { tabs, selected, flagged, panel, list } = self;
        let place = tabs.iter().position(|(tab, _)| *tab == selected).unwrap_or(0);
        let onkeydown = {
            let open = open.clone();
            let list = list.clone();
            let tabs = tabs.clone();
            Callback::from(move |event: KeyboardEvent| {
                let Some(to) = moved(place, tabs.len(), &event.key()) else { return };
                event.prevent_default();
                event.stop_propagation();
                let (tab, _) = tabs[to];
                open.emit(tab);
                focus_tab(&list, to);
            })
        };
        let button = |(key, (tab, title)): (usize, (Tab, &'static str))| {
            let is_selected = tab == selected;
            html! {
                <button {key} type="button" role="tab" aria-controls={panel.clone()} aria-selected={is_selected.to_string()}
                    tabindex={if is_selected { "0" } else { "-1" }} title={(tab == Tab::Settings).then(|| tr(title))} onclick={open.reform(move |_| tab)}>
                    if tab == Tab::Settings { { icon(icons::CONTROLS) } }
                    <span class="tab-name">{ translated(tab, title) }</span>
                    <span class={class!((flagged == Some(tab)).then_some("alarm"))} aria-hidden="true"></span>
                </button>
            }
        };
        html! { <div {class} role="tablist" aria-label={label} ref={list} {onkeydown}>{ for tabs.into_iter().enumerate().map(button) }</div> }
    }
}

#[component]
pub fn TabbedPanels(props: &PanelsProps) -> Html {
    let id = use_memo((), |()| own_id());
    let lists = [use_node_ref(), use_node_ref(), use_node_ref()];
    let player = props.player.get();
    let panels = player.world().panels();
    let clients = player.world().commands().iter().any(|command| command.issuer != CommandIssuer::User);
    let own_tabs = panels.iter().enumerate().map(|(index, panel)| (Tab::Own { index }, panel.title()));
    let clients_tab = clients.then_some((Tab::Clients, msg!("Clients")));
    let all: Vec<(Tab, &'static str)> = TABS.into_iter().chain(clients_tab).chain(own_tabs).collect();
    // A terminal or an editor is what the reader came for, so *Inspect* opens on it.
    let typing = panels.iter().position(|panel| matches!(panel, Panel::Terminals(_) | Panel::Documents(_)));
    let inspect = props.own_panel.or(typing).map_or(Tab::Inspect, |index| Tab::Own { index });
    // Until the reader picks a tab, selecting something shows its details. An answer has its own list.
    let has_details = props.selection.is_some_and(Selection::has_details) && !props.has_answer;
    let inspects = props.is_lesson || props.own_panel.is_some() || has_details;
    let wanted = props.tab.unwrap_or(if inspects { inspect } else { props.default_tab });
    // A link or an earlier run can name a panel that this run doesn't have.
    let place = all.iter().position(|(tab, _)| *tab == wanted).unwrap_or(all.len() - 1);
    let (shown, title) = all[place];
    let selected = if place < TABS.len() { shown } else { Tab::Inspect };
    let open_main = {
        let dispatch = props.dispatch.clone();
        let close = props.close.clone();
        let is_open = props.is_open;
        Callback::from(move |tab: Tab| match tab {
            _ if tab == selected && is_open => close.emit(()),
            _ if tab == selected => dispatch.emit(Msg::Tab(shown)),
            Tab::Inspect => dispatch.emit(Msg::Tab(inspect)),
            _ => dispatch.emit(Msg::Tab(tab)),
        })
    };
    let violated =
        player.world().verdicts().iter().any(|verdict| verdict.standing == PropertyStatus::Violated);
    let flagged = violated.then_some(Tab::BreakIt);
    let panel = &*id;
    let [list, inner, listed] = lists;
    let tabs = TABS.into_iter().filter(|(tab, _)| match tab {
        Tab::Start => props.start.is_some(),
        Tab::Algorithm => player.lab().capabilities.has_pseudocode,
        _ => true,
    });
    let further = all.iter().copied().skip(TABS.len());
    let every = tabs.clone().chain(further.clone()).collect();
    let every = TabList { tabs: every, selected: shown, flagged, panel, list: listed };
    let main = TabList { tabs: tabs.collect(), selected, flagged, panel, list };
    let tabs = std::iter::once((Tab::Inspect, msg!("Details"))).chain(further).collect();
    let further = TabList { tabs, selected: shown, flagged: None, panel, list: inner };
    let open = props.dispatch.reform(Msg::Tab);
    let more = html! { <>{ t!("More") }<span class={class!(violated.then_some("alarm"))} aria-hidden="true"></span></> };
    html! {
        <div class="panels">
            { main.view("tabs", t!("Panels"), &open_main) }
            <Menu class="panel-menu narrow-only" name={t!("More")} label={more}>
                { every.view("menu-group", t!("Panels"), &open) }
                { props.more.clone() }
            </Menu>
            <div class="panel-body">
                { sheet_head_view(translated(shown, title), t!("Close panels"), &props.close) }
                if selected == Tab::Inspect && all.len() > TABS.len() {
                    { further.view("subtabs", t!("What to inspect"), &open) }
                }
                <div class="panel-place">
                    <div key={place} class="panel" role="tabpanel" id={panel.clone()} tabindex="0" aria-label={translated(shown, title)}>
                        { panel_view(props, shown, &panels) }
                    </div>
                </div>
            </div>
        </div>
    }
}

/// Renders the name of what a small screen's sheet shows, and the button that closes the sheet.
fn sheet_head_view(title: &'static str, close_label: &'static str, close: &Callback<()>) -> Html {
    html! {
        <div class="sheet-head">
            <b aria-hidden="true">{ title }</b>
            <button type="button" class="btn ghost" aria-label={close_label} onclick={close.reform(drop)}>{ icon(icons::DOWN) }</button>
        </div>
    }
}

fn panel_view(props: &PanelsProps, shown: Tab, own_panels: &[Panel]) -> Html {
    let player = props.player.clone();
    let dispatch = props.dispatch.clone();
    let shared = PanelProps { player, selection: props.selection, dispatch };
    match shown {
        Tab::Start => props.start.clone().unwrap_or_default(),
        Tab::BreakIt => props.break_it.clone(),
        Tab::Algorithm => {
            let PanelProps { player, selection, dispatch } = shared;
            algorithm_view(AlgorithmProps { player, selection, is_locked: false, dispatch })
        }
        Tab::Story => html! { <StoryPanel ..shared /> },
        Tab::Inspect => keyed_memo_view("inspect", shared, inspector_view),
        Tab::Settings => props.settings.clone(),
        Tab::Clients => lazy_view("clients", shared, &CLIENTS_PANEL),
        Tab::Own { index } => {
            let PanelProps { player, dispatch, .. } = shared;
            let panel = own_panels[index].clone();
            lazy_view(panel.title(), ProtocolPanelProps { player, panel, dispatch }, &EXTRA_PANEL)
        }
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
