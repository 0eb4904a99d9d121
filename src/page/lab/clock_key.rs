//! The key to the vector clocks. A card tells the entries apart only by their order.

use netsplit_draw::class::class;
use netsplit_draw::stage::clock_rows::server_entries;
use netsplit_engine::controls::Playback;
use netsplit_text::t;
use yew::prelude::*;

const NAMED_ENTRIES_MAX: usize = 9;

/// Renders the nodes' names in the order of their entries, while the reader has vector clocks switched on.
pub fn clock_key_view(playback: &Playback) -> Html {
    let player = playback.player();
    let titles = player.node_titles();
    if !playback.shows_vector_clocks || player.world().clock_display().is_some() || player.frame().is_swarm()
    {
        return Html::default();
    }
    let cards = player.timeline.playhead.picture().unwrap_or_default();
    let servers = server_entries(&cards, titles.len());
    // The key names a node as its card does, which can differ from its name in a sentence.
    let entry = |nth: usize| {
        let class = class!((nth >= servers).then_some("client-entry"));
        html! { <b {class}>{ for cards.cards.get(nth).map(|card| card.title.as_str()) }</b> }
    };
    let is_crowd = titles.len() > NAMED_ENTRIES_MAX;
    html! {
        <p class="clock-key">
            <span>{ t!("Entries:") }</span>
            if is_crowd {
                { entry(0) }{ "…" }{ entry(servers.saturating_sub(1)) }
            } else {
                { for (0..titles.len()).map(entry) }
            }
            <span class="own-entry">{ t!("its own") }</span>
            <span class="changed-entry">{ t!("last changed") }</span>
            if is_crowd { <strong>{ t!("Select a node to see its whole clock.") }</strong> }
        </p>
    }
}
