//! The stage's overlay: facts about the run on the left, and tools on the right.

use super::playback_bar::rewound_notice_view;
use netsplit_core::controls::{
    Dialog, Msg, Playback, PlayerHandle, Selection, Tool, primary_protocol_command,
};
use netsplit_core::player::Side;
use netsplit_draw::icons::{self, icon};
use netsplit_sim::Input;
use netsplit_text::{counted, marked, msg, t, tr};
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub struct StageOverlayProps {
    pub player: PlayerHandle,
    /// The active tool.
    pub tool: Tool,
    pub selection: Option<Selection>,
    /// Sends messages to the page.
    pub dispatch: Callback<Msg>,
}

impl StageOverlayProps {
    /// Builds the overlay's properties from the playback of a single run.
    pub fn from_playback(playback: &Playback, dispatch: &Callback<Msg>) -> Self {
        let (player, selection) =
            (playback.player_at_last_panel_refresh(Side::Left).clone(), playback.selection);
        StageOverlayProps { player, tool: playback.tool, selection, dispatch: dispatch.clone() }
    }
}

/// Renders the overlay: facts about the run, the toolbar and the legend.
pub fn stage_overlay_view(from: &StageOverlayProps) -> Html {
    let StageOverlayProps { player, tool, selection, dispatch } = from;
    html! {
        <>
            <div class="over">{ chips(player, dispatch) }{ toolbar_view(player, *tool, *selection, dispatch) }</div>
        </>
    }
}

const TOOLS: [(Tool, &str, &str); 4] = [
    (Tool::Select, msg!("Select"), icons::SELECT),
    (Tool::Kill, msg!("Kill nodes"), icons::KILL),
    (Tool::Cut, msg!("Draw a cut"), icons::CUT),
    (Tool::Links, msg!("Cut links"), icons::LINKS),
];

/// Renders the tool buttons, and the buttons for network-wide faults.
pub fn toolbar_view(
    player: &PlayerHandle,
    tool: Tool,
    selection: Option<Selection>,
    dispatch: &Callback<Msg>,
) -> Html {
    let player = player.get();
    let in_hand = tool;
    let swarm = player.frame().is_swarm();
    // A swarm has too many links to pick one with the pointer.
    let tools = TOOLS.into_iter().filter(|(tool, ..)| !swarm || *tool != Tool::Links);
    let ask = |msg: Msg| dispatch.reform(move |_: MouseEvent| msg.clone());
    let tool = |(tool, name, path): (Tool, &'static str, &'static str)| {
        let pressed = in_hand == tool;
        html! {
            <button key={name} class="btn square" aria-label={tr(name)} title={tr(name)} aria-pressed={pressed.to_string()} onclick={ask(Msg::Tool(tool))}>{ icon(path) }</button>
        }
    };
    let node = match selection {
        Some(Selection::Node(node)) => Some(node),
        _ => None,
    };
    let offered = primary_protocol_command(player.world());
    let repairs = player.inputs_that_heal();
    let whole = repairs.is_empty();
    html! {
        <div class="tools">
            <div class="tool-group" role="group" aria-label={t!("Tools")}>{ for tools.map(tool) }</div>
            <button class="btn" aria-label={t!("Split the network")} title={t!("Split the network")} onclick={ask(Msg::Dialog(Some(Dialog::Split)))}>{ icon(icons::SPLIT) }<span class="label">{ t!("Split") }</span></button>
            <button class="btn" aria-label={t!("Heal the network")} title={t!("Heal the network")} disabled={whole} onclick={ask(Msg::ActAll(repairs))}>{ icon(icons::HEAL) }<span class="label">{ t!("Heal") }</span></button>
            if let Some(command) = offered {
                <button class="btn" aria-label={tr(command.label)} title={tr(command.about)} onclick={ask(Msg::Dialog(Some(Dialog::Command(command.name, node))))}>{ icon(icons::WRITE) }<span class="label">{ tr(command.label) }</span></button>
            }
        </div>
    }
}

/// Renders chips for the seed, the node counts and the network settings, plus a notice if the run has been
/// rewound.
fn chips(handle: &PlayerHandle, dispatch: &Callback<Msg>) -> Html {
    let player = handle.get();
    let shown = |key: &str| {
        let param = player.lab().param(key).ok()?;
        Some(marked(param.format_plain(player.world().setting(key)?)))
    };
    let delay =
        format!("{}–{} ms", shown("delay_min").unwrap_or_default(), shown("delay_max").unwrap_or_default());
    let repairs = player.inputs_that_heal();
    let is_injected =
        |setting: &str| repairs.iter().any(|input| matches!(input, Input::Set { key, .. } if key == setting));
    let class = |setting: &str| if is_injected(setting) { "chip injected" } else { "chip wide-only" };
    html! {
        <div class="chips">
            <span class="chip">{ t!("seed") }{ " " }<b>{ player.current_branch().setup.seed }</b></span>
            <span class="chip wide-only"><b>{ roster(&player.frame()) }</b></span>
            <span class={class("delay_max")}>{ t!(noun: "Delay") }{ " " }<b>{ delay }</b></span>
            <span class={class("loss")}>{ t!("Loss") }{ " " }<b>{ shown("loss") }{ "%" }</b></span>
            if is_injected("duplicate") { <span class="chip injected">{ t!("Duplication") }{ " " }<b>{ shown("duplicate") }{ "%" }</b></span> }
            { rewound_notice_view(handle, dispatch) }
        </div>
    }
}

/// Summarises the nodes by kind, for example `5 servers, 2 clients`.
fn roster(frame: &netsplit_sim::Frame) -> String {
    let mut kinds: Vec<(&str, usize)> = Vec::new();
    for node in &frame.nodes {
        match kinds.iter_mut().find(|(kind, _)| *kind == node.kind) {
            Some((_, count)) => *count += 1,
            None => kinds.push((node.kind, 1)),
        }
    }
    kinds.into_iter().map(|(kind, count)| counted(count as u64, kind)).collect::<Vec<_>>().join(", ")
}
