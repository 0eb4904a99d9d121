//! The labelled buttons that act on a run (*Kill*, *Split*, *Heal*, *Nodes* and the lab's main command), and the hint
//! that explains an armed tool.

use super::action_bar::ActionBarView;
use super::keys::refocus_after_click;
use super::main_button::MainButton;
use crate::page::widgets::icons::{self, icon};
use crate::page::widgets::memo::memo_view;
use crate::page::widgets::menu::Menu;
use crate::platform;
use netsplit_engine::controls::resizing::{SizeChange, resizing, size_changes};
use netsplit_engine::controls::{
    ActionBar, Dialog, Msg, Permissions, Playback, PlayerHandle, Selection, Tool,
};
use netsplit_engine::player::{Side, queries};
use netsplit_text::t;
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub struct ActionsProps {
    player: PlayerHandle,
    tool: Tool,
    selection: Option<Selection>,
    permissions: Permissions,
    offers_resizing: bool,
    dispatch: Callback<Msg>,
}

impl ActionsProps {
    pub fn new(playback: &Playback, side: Side, dispatch: &Callback<Msg>) -> Self {
        ActionsProps {
            player: playback.player_at_last_panel_refresh(side).clone(),
            tool: playback.tool,
            selection: playback.stage_selection(),
            permissions: Permissions::ALL,
            offers_resizing: false,
            dispatch: dispatch.clone(),
        }
    }

    pub fn with_permissions(self, permissions: Permissions) -> Self {
        ActionsProps { permissions, ..self }
    }

    /// Adding a node can start a new run, which a lesson or a comparison couldn't follow.
    pub fn with_resizing(self, offers_resizing: bool) -> Self {
        ActionsProps { offers_resizing, ..self }
    }
}

pub fn actions_view(props: &ActionsProps) -> Html {
    let player = props.player.get();
    let ask = |msg: Msg| props.dispatch.reform(move |_: MouseEvent| msg.clone());
    let is_killing = props.tool == Tool::Kill;
    let kill = props.dispatch.reform(move |event: MouseEvent| {
        // A click without a count comes from the keyboard, whose next step is to choose a node.
        if !is_killing && event.detail() == 0 {
            platform::focus_first(&[".node[tabindex='0']"]);
        }
        Msg::Tool(if is_killing { Tool::Select } else { Tool::Kill })
    });
    let repairs = queries::inputs_that_heal(&player.timeline);
    // A disabled button would lose the keyboard's focus as soon as it has been pressed.
    let is_whole = repairs.is_empty();
    let heal = (!is_whole).then(|| ask(Msg::ActAll(repairs)));
    html! {
        <div class="tools" role="group" aria-label={t!("Tools")} onclick={refocus_after_click()}>
            <button class="btn danger" aria-label={t!("Kill nodes")} aria-pressed={is_killing.to_string()} onclick={kill}
                title={t!("Kill the next node that you click")}>
                { icon(icons::KILL) }{ t!("Kill") }
            </button>
            <button class="btn danger" aria-label={t!("Split the network")} aria-haspopup="dialog" onclick={ask(Msg::Dialog(Some(Dialog::Split)))}
                title={t!("You can also drag a line across the picture.")}>{ icon(icons::CUT) }{ t!("Split") }</button>
            <button class="btn" aria-label={t!("Heal the network")} aria-disabled={is_whole.to_string()} onclick={heal}>{ t!("Heal") }</button>
            if props.offers_resizing { <NodesMenu actions={props.clone()} /> }
            <MainButton player={props.player.clone()} dispatch={props.dispatch.clone()} />
            { action_bar_view(props) }
        </div>
    }
}

/// Renders the actions of the selection, if it has any.
pub fn action_bar_view(props: &ActionsProps) -> Html {
    let bar = props.selection.and_then(|it| ActionBar::of(&props.player.get(), it, props.permissions));
    html! { if let Some(bar) = bar { <ActionBarView {bar} dispatch={props.dispatch.clone()} /> } }
}

#[derive(Properties, PartialEq)]
struct NodesMenuProps {
    actions: ActionsProps,
}

#[component]
fn NodesMenu(NodesMenuProps { actions: props }: &NodesMenuProps) -> Html {
    // Asking in every refresh would take a twelfth of the page's time with 31 servers.
    let player = props.player.get();
    let run = (
        props.player.ignoring_revision(),
        player.timeline.branches.current_index(),
        player.current_branch().setup.goal.is_some(),
    );
    if !*use_memo(run, |_| resizing(&player).is_some()) {
        return Html::default();
    }
    let name = t!("Add or remove nodes");
    let label = html! {
        <>
            <span aria-hidden="true" title={name}>{ "±" }<span class="if-roomy">{ " " }{ t!("Nodes") }</span></span>
            <span class="unseen">{ name }</span>
        </>
    };
    html! { <Menu class="resizing" {name} {label}>{ resizing_entries(&props.player, &props.dispatch) }</Menu> }
}

/// Renders a menu's entries for adding and removing nodes.
pub fn resizing_entries(player: &PlayerHandle, dispatch: &Callback<Msg>) -> Html {
    // As a view of their own, the entries are worked out only while the menu is open.
    memo_view((player.clone(), dispatch.clone()), |(player, dispatch)| {
        let entry = |change: SizeChange| {
            let label = change.label.clone();
            let note = change.note.clone();
            let disabled = change.msg.is_none();
            let player = player.clone();
            let dispatch = dispatch.clone();
            let onclick = move |_: MouseEvent| {
                // The player must no longer be borrowed when the message is handled.
                let msg = change.accept(&player.get());
                if let Some(msg) = msg {
                    dispatch.emit(msg);
                }
            };
            html! { <><button type="button" title={note.clone()} {disabled} {onclick}>{ label }</button><p class="hint">{ note }</p></> }
        };
        size_changes(&player.get()).into_iter().flatten().map(entry).collect()
    })
}

/// If the reader has armed a tool, renders a hint on how to use it and a button that puts it away.
pub fn tool_hint_view(playback: &Playback, dispatch: &Callback<Msg>) -> Option<Html> {
    let tool = playback.tool_to_explain()?;
    let (hint, leave) = match tool {
        Tool::Select => return None,
        Tool::Kill => (t!("Click or tap a node to kill it."), t!("Cancel")),
        Tool::Cut => (t!("Drag a line across the picture to split the network."), t!("Cancel")),
        Tool::Links => (t!("Click or tap a link to cut or restore it."), t!(finish: "Done")),
    };
    let default_tool = playback.default_tool;
    let onclick = dispatch.reform(move |_: MouseEvent| Msg::Tool(default_tool));
    Some(html! {
        <div class="banner tool-hint" role="status">
            <p>{ hint }if tool == Tool::Kill { <span class="by-keys">{ " " }{ t!("Or use the arrow keys and Enter.") }</span> }</p>
            <button class="btn small" {onclick}>{ leave }</button>
        </div>
    })
}
