//! The thumbnail on a card: the lab's own stage, as `tests/native/render.rs` has drawn it.

use yew::prelude::*;

/// Renders a lab's thumbnail, with one image per theme. A browser doesn't fetch a lazy image while it is
/// hidden, so `static/map.css` decides which one is loaded, and when.
pub fn lab_thumbnail_view(lab: &str) -> Html {
    let image = |theme: &'static str| {
        // Firefox ignores `loading` unless it is set before `src`.
        html! { <img class={theme} alt="" loading="lazy" src={format!("thumbnails/{lab}-{theme}.svg")} /> }
    };
    html! { <div class="thumbnail">{ image("light") }{ image("dark") }</div> }
}
