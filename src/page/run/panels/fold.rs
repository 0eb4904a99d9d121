//! The end of a long list, folded away behind a line of text.

use web_sys::Element;
use yew::prelude::*;

/// Renders `content` behind `summary`. The fold opens when `should_open` becomes true, but only the reader
/// closes it.
pub fn fold_view(summary: String, should_open: bool, content: Html) -> Html {
    html! { <Fold {summary} {should_open}>{ content }</Fold> }
}

#[derive(Properties, PartialEq)]
struct FoldProps {
    summary: String,
    should_open: bool,
    children: Html,
}

#[component]
fn Fold(props: &FoldProps) -> Html {
    let details = use_node_ref();
    use_effect_with((details.clone(), props.should_open), |(details, should_open)| {
        if *should_open && let Some(details) = details.cast::<Element>() {
            let _ = details.set_attribute("open", "");
        }
    });
    html! { <details class="more-rows" ref={details}><summary>{ &props.summary }</summary>{ props.children.clone() }</details> }
}
