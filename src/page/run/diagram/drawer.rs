//! The diagram as a drawer next to the transport. It starts closed, and its upper edge can be dragged.

use super::{AutoSizedDiagram, DiagramProps};
use crate::page::widgets::icons::{self, icon};
use netsplit_draw::numbers::px;
use netsplit_text::t;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

pub fn drawer_view(diagram: DiagramProps) -> Html {
    html! { <><Grip /><AutoSizedDiagram ..diagram /></> }
}

pub fn drawer_button_view(is_open: bool, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="btn pull" aria-expanded={is_open.to_string()} {onclick}>
            { t!("Diagram") }{ icon(if is_open { icons::DOWN } else { icons::UP }) }
        </button>
    }
}

#[component]
fn Grip() -> Html {
    let onpointerdown = Callback::from(|event: PointerEvent| {
        event.prevent_default();
        let _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
    });
    let onpointermove = Callback::from(|event: PointerEvent| {
        let grip: Element = event.target_unchecked_into();
        let drawer = grip.parent_element().filter(|_| grip.has_pointer_capture(event.pointer_id()));
        let Some(drawer) = drawer else { return };
        let height = drawer.get_bounding_client_rect().bottom() - f64::from(event.client_y());
        // `static/styles/lab/drawer.css` keeps the height within limits.
        let style = drawer.unchecked_ref::<HtmlElement>().style();
        let _ = style.set_property("--pulled", &format!("{}px", px(height)));
    });
    html! { <div class="grip" {onpointerdown} {onpointermove}></div> }
}
