//! Warnings about the settings. They appear below the stage so that they don't cover any nodes.

use crate::page::widgets::memo::memo_view_by_version;
use netsplit_engine::controls::Playback;
use netsplit_engine::player::{Player, Side};
use yew::prelude::*;

/// Renders one line per warning. Any text after a colon is hidden until the line is expanded.
pub fn warnings_view(playback: &Playback) -> Html {
    let player = playback.player_at_last_panel_refresh(Side::Left).clone();
    memo_view_by_version((playback.revision_at_last_panel_refresh(), 0), move || lines(&player.get()))
}

fn lines(player: &Player) -> Html {
    let warning = |why: String| match why.split_once(':') {
        Some((short, _)) => {
            html! { <details class="warning"><summary>{ short }</summary><p>{ &why }</p></details> }
        }
        None => html! { <p class="warning">{ why }</p> },
    };
    let all = player.world().setting_warnings();
    html! { <div class="warnings">{ for all.into_iter().map(warning) }</div> }
}
