//! The diagram as a strip below the transport, which the reader can pull up.

use super::view::SLIM;
use super::{AutoSizedDiagram, DiagramProps};
use netsplit_draw::icons::{self, icon};
use netsplit_draw::numbers::px;
use netsplit_text::t;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct StripProps {
    pub diagram: DiagramProps,
    pub is_open: bool,
    pub set_open: Callback<bool>,
}

/// Sets a custom property on the strip's container, which `static/lab.css` sizes.
fn set_length(grip: &NodeRef, property: &str, length: Option<f64>) -> Option<()> {
    let style = grip.get()?.parent_element()?.dyn_into::<HtmlElement>().ok()?.style();
    style.set_property(property, &length.map(|length| format!("{}px", px(length))).unwrap_or_default()).ok()
}

#[component]
pub fn DiagramStrip(props: &StripProps) -> Html {
    let grip = use_node_ref();
    let is_open = props.is_open;
    let onpointerdown = Callback::from(|event: PointerEvent| {
        event.prevent_default();
        let _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
    });
    let onpointermove = {
        let grip = grip.clone();
        let set_open = props.set_open.clone();
        Callback::from(move |event: PointerEvent| {
            let held = grip.cast::<Element>().filter(|grip| grip.has_pointer_capture(event.pointer_id()));
            let Some(strip) = held.and_then(|grip| grip.parent_element()) else { return };
            let height = strip.get_bounding_client_rect().bottom() - f64::from(event.client_y());
            set_length(&grip, "--pulled", Some(height));
            if is_open != (height > SLIM) {
                set_open.emit(!is_open);
            }
        })
    };
    let onclick = {
        let grip = grip.clone();
        props.set_open.reform(move |_: MouseEvent| {
            set_length(&grip, "--pulled", None);
            !is_open
        })
    };
    html! {
        <>
            <div class="grip" ref={grip} {onpointerdown} {onpointermove}></div>
            <button type="button" class="btn small pull" aria-expanded={is_open.to_string()} {onclick}>
                { t!("Diagram") }{ icon(if is_open { icons::DOWN } else { icons::UP }) }
            </button>
            <AutoSizedDiagram ..props.diagram.clone() />
        </>
    }
}
