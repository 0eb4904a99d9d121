//! A button that opens a small panel of further controls.

use netsplit_draw::class::class;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Node};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct MenuProps {
    pub class: &'static str,
    /// The accessible name of the open menu.
    pub name: &'static str,
    /// The content of the button.
    pub label: Html,
    pub children: Html,
}

/// The menu closes when the reader picks an entry, presses Escape, clicks elsewhere or tabs away.
#[component]
pub fn Menu(props: &MenuProps) -> Html {
    let is_open = use_state_eq(|| false);
    let root = use_node_ref();
    let button = use_node_ref();
    // The focus returns to the button, because the focused entry is about to disappear.
    let close = {
        let is_open = is_open.setter();
        let button = button.clone();
        Callback::from(move |()| {
            is_open.set(false);
            if let Some(button) = button.cast::<HtmlElement>() {
                let _ = button.focus();
            }
        })
    };
    let toggle = {
        let is_open = is_open.clone();
        Callback::from(move |_: MouseEvent| is_open.set(!*is_open))
    };
    let onkeydown = {
        let close = close.clone();
        let is_open = *is_open;
        Callback::from(move |event: KeyboardEvent| {
            if is_open && event.key() == "Escape" {
                event.prevent_default();
                close.emit(());
            }
        })
    };
    let onfocusout = {
        let root = root.clone();
        let is_open = is_open.setter();
        Callback::from(move |event: FocusEvent| {
            let next = event.related_target().and_then(|next| next.dyn_into::<Node>().ok());
            if next.zip(root.get()).is_some_and(|(next, root)| !root.contains(Some(&next))) {
                is_open.set(false);
            }
        })
    };
    let pick = close.filter_reform(|event: MouseEvent| {
        event.target_dyn_into::<Element>()?.closest("a, button").ok()?.map(drop)
    });
    let pick = Callback::from(move |event| pick.emit(event).unwrap_or_default());
    html! {
        <div class={class!("menu", props.class)} ref={root} {onkeydown} {onfocusout}>
            <button type="button" class="btn" ref={button} aria-expanded={is_open.to_string()} onclick={toggle}>{ props.label.clone() }</button>
            if *is_open {
                <div class="menu-backdrop" onclick={close.reform(drop)}></div>
                <div class="menu-list" role="group" aria-label={props.name} onclick={pick}>{ props.children.clone() }</div>
            }
        </div>
    }
}
