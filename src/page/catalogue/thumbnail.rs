//! The small picture on a card: the nodes and links of a lab's own stage, as it stands when the lab is opened.

use yew::prelude::*;

/// A line for each lab, written by `tests/native/render.rs`: its id, its links as a path, and each node as its place, radius and tone.
const SKETCHES: &str = include_str!("../../../static/sketches.txt");

/// The picture of a lab; an empty one if there is none yet.
pub fn lab_thumbnail_view(lab: &str) -> Html {
    let line =
        SKETCHES.lines().find_map(|line| line.strip_prefix(lab)?.strip_prefix('|')).unwrap_or_default();
    let mut parts = line.split('|');
    let links = parts.next().unwrap_or_default().to_owned();
    let node = |node: &str| {
        let mut words = node.split(' ').map(str::to_owned);
        let mut next = || words.next().unwrap_or_default();
        let (cx, cy, r, tone) = (next(), next(), next(), next());
        html! { <circle {cx} {cy} {r} class={tone} /> }
    };
    html! {
        <svg class="sketch" viewBox="0 0 160 80" aria-hidden="true"><path d={links} />{ for parts.map(node) }</svg>
    }
}
