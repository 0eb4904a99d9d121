//! Warnings about the settings. They share one line below the stage, so that they don't cover any nodes.

use crate::page::widgets::memo::memo_view_by_version;
use netsplit_engine::controls::Playback;
use netsplit_engine::player::{Player, Side};
use yew::prelude::*;

/// The line has the first warning up to its colon, and unfolds to show them all. The buttons for playing by hand
/// take its place.
pub fn warnings_view(playback: &Playback) -> Html {
    let player = playback.player_at_last_panel_refresh(Side::Left).clone();
    memo_view_by_version((playback.revision_at_last_panel_refresh(), 0), move || line(&player.get()))
}

fn line(player: &Player) -> Html {
    let all = player.world().setting_warnings();
    let Some(first) = all.first().filter(|_| !player.world().holds_messages()) else {
        return Html::default();
    };
    let short = first.split_once(':').map_or(first.as_str(), |(short, _)| short);
    let rest = all.iter().filter(|why| *why != short);
    html! {
        <details class="warning">
            <summary>{ short }if all.len() > 1 { { format!(" (+{})", all.len() - 1) } }</summary>
            { for rest.map(|why| html! { <p>{ why }</p> }) }
        </details>
    }
}
