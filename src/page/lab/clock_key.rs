//! The key to the vector clocks. A card tells the entries apart only by their colours and their order.

use netsplit_draw::class::class;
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
    if !playback.shows_vector_clocks
        || player.world().clock_display().is_some()
        || titles.len() > NAMED_ENTRIES_MAX
    {
        return Html::default();
    }
    // The key names a node as its card does, which can differ from its name in a sentence.
    let cards = player.picture().unwrap_or_default();
    let titles = cards.cards.iter().take(titles.len()).map(|card| &card.title);
    let entry = |(number, title): (u64, &String)| html! { <b class={class!(hue(number))}>{ title }</b> };
    html! { <p class="clock-key"><span>{ t!("Clock entries:") }</span>{ for (1..).zip(titles).map(entry) }</p> }
}
