//! The key to the vector clocks. A card tells the entries apart only by their colours and their order.

use netsplit_draw::class::class;
use netsplit_draw::stage::clock_rows::{ROWS_MAX, server_entries};
use netsplit_draw::stage::shape::hue;
use netsplit_engine::controls::Playback;
use netsplit_text::t;
use yew::prelude::*;

/// With more nodes than this, the key would crowd out the stage.
const NAMED_ENTRIES_MAX: usize = 9;

/// Renders each node's name in the colour of its entry, while the reader has vector clocks switched on.
pub fn clock_key_view(playback: &Playback) -> Html {
    let player = playback.player();
    let titles = player.node_titles();
    if !playback.shows_vector_clocks || player.world().clock_display().is_some() || player.frame().is_swarm()
    {
        return Html::default();
    }
    let cards = player.picture().unwrap_or_default();
    let servers = server_entries(&cards, titles.len());
    if titles.len() > NAMED_ENTRIES_MAX {
        let words = if servers > ROWS_MAX {
            t!("Not all clocks fit, so a node shows its clock only when you select it or it is named below.")
        } else {
            t!("Select a node to see its whole clock.")
        };
        return html! { <p class="clock-key">{ words }</p> };
    }
    // The key names a node as its card does, which can differ from its name in a sentence.
    let titles = cards.cards.iter().take(titles.len()).map(|card| &card.title);
    let entry = |(number, title): (u64, &String)| {
        let class = class!(hue(number), (number > servers as u64).then_some("client-entry"));
        html! { <b {class}>{ title }</b> }
    };
    html! { <p class="clock-key"><span>{ t!("Clock entries (latest changes outlined):") }</span>{ for (1..).zip(titles).map(entry) }</p> }
}
