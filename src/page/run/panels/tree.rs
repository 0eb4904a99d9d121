//! A block tree that can be panned and zoomed. A block's text can be edited, and its hash updates as the
//! reader types.

use crate::page::widgets::markup::element_view;
use netsplit_draw::class::class;
use netsplit_draw::tree::{View, node_for_key, span, tree, width};
use netsplit_kit::sha256::Hash;
use netsplit_sim::{BlockBranchStatus, BlockTree, BlockTreeNode, SortedSet};
use netsplit_text::{t, tr};
use std::cell::Cell;
use web_sys::{Element, HtmlTextAreaElement};
use yew::prelude::*;

/// The minimum and maximum zoom factors.
const SCALES: (f64, f64) = (0.04, 1.6);

#[derive(Properties, PartialEq)]
pub struct Props {
    pub tree: BlockTree,
    pub names: Vec<String>,
}

/// Shows the block tree, along with the selected block's text and hash.
#[component]
pub fn BlockTreePanel(props: &Props) -> Html {
    let scroll = use_node_ref();
    let scale = use_state_eq(|| 1.0_f64);
    // The block that the reader has picked, and the edited version of its text.
    let picked = use_state_eq(|| None::<String>);
    let typed = use_state_eq(|| None::<String>);
    let nodes = &props.tree.nodes;
    let place = picked.as_ref().and_then(|text| nodes.iter().position(|node| node.text == *text));
    let newest = nodes.iter().rposition(|node| node.status == BlockBranchStatus::Main);
    let altered = place.filter(|_| typed.is_some());
    let shown = place.or(newest);
    {
        let scroll = scroll.clone();
        let reach = shown.map(|shown| span(&props.tree, shown, *scale));
        // Scroll the selected block into view.
        use_effect_with(reach, move |reach| {
            let (Some(scroll), Some((left, right))) = (scroll.cast::<Element>(), *reach) else { return };
            let seen = f64::from(scroll.scroll_left());
            if left < seen || right > seen + f64::from(scroll.client_width()) {
                // Include the preceding block too. The browser clamps the scroll position to the valid range.
                scroll.set_scroll_left((2.0 * left - right) as i32);
            }
        });
    }
    // Picking the newest block clears the selection, so that the panel follows new blocks again.
    let pick = {
        let newest = newest.map(|place| nodes[place].text.clone());
        let texts: Vec<String> = nodes.iter().map(|node| node.text.clone()).collect();
        let picked = picked.clone();
        let typed = typed.clone();
        Callback::from(move |place: usize| {
            typed.set(None);
            picked.set(texts.get(place).cloned().filter(|text| Some(text) != newest.as_ref()));
        })
    };
    let onkeydown = {
        let pick = pick.clone();
        let nodes = nodes.clone();
        Callback::from(move |event: KeyboardEvent| {
            if let Some(place) = shown.and_then(|shown| node_for_key(&nodes, shown, &event.key())) {
                event.prevent_default();
                event.stop_propagation();
                pick.emit(place);
            }
        })
    };
    let zoom = |to: f64| {
        let scale = scale.clone();
        Callback::from(move |_: MouseEvent| scale.set((*scale * to).clamp(SCALES.0, SCALES.1)))
    };
    let all = {
        let scale = scale.clone();
        let scroll = scroll.clone();
        let whole = width(&props.tree, 1.0);
        Callback::from(move |_: MouseEvent| {
            if let Some(scroll) = scroll.cast::<Element>() {
                scale.set((f64::from(scroll.client_width()) / whole).clamp(SCALES.0, 1.0));
            }
        })
    };
    let view = View { names: &props.names, scale: *scale, picked: shown, altered };
    let onclick = Callback::from(move |event: MouseEvent| {
        if let Some(place) = clicked_block(&event) {
            pick.emit(place);
        }
    });
    let (onpointerdown, onpointermove) = use_drag(&scroll);
    let marks: SortedSet<_> = nodes.iter().filter_map(|node| node.mark).collect();
    let signs: Vec<String> = marks.iter().map(|((sign, word), ())| format!("{sign} {}", tr(word))).collect();
    html! {
        <section class="sect" aria-label={tr(props.tree.title)}>
            <div class="tree-bar">
                <button type="button" class="btn st-zoom" aria-label={t!("Zoom out")} onclick={zoom(1.0 / 1.5)}>{ "−" }</button>
                <button type="button" class="btn st-zoom" aria-label={t!("Zoom in")} onclick={zoom(1.5)}>{ "+" }</button>
                <button type="button" class="btn" onclick={all}>{ t!("Show all") }</button>
            </div>
            <div class="tree-scroll" ref={scroll} tabindex="0" role="group" {onclick} {onkeydown} {onpointerdown} {onpointermove}
                aria-label={t!("{title}. Use the arrow keys to move through it.", title = tr(props.tree.title))}>
                { element_view(tree(&props.tree, &view)) }
            </div>
            if !signs.is_empty() { <p class="hint">{ signs.join(" · ") }</p> }
            if let Some(node) = shown.map(|place| &nodes[place]) { { text(node, &typed, &picked) } }
        </section>
    }
}

fn clicked_block(event: &MouseEvent) -> Option<usize> {
    let block = event.target_dyn_into::<Element>()?.closest("[data-block]").ok()??;
    block.get_attribute("data-block")?.parse().ok()
}

/// Returns pointer handlers for scrolling by mouse drag. Touch input already scrolls natively.
#[hook]
fn use_drag(scroll: &NodeRef) -> (Callback<PointerEvent>, Callback<PointerEvent>) {
    let held = use_memo((), |()| Cell::new(0_i32));
    let down = {
        let held = held.clone();
        Callback::from(move |event: PointerEvent| held.set(event.client_x()))
    };
    let scroll = scroll.clone();
    let drag = Callback::from(move |event: PointerEvent| {
        if event.buttons() & 1 == 1 && event.pointer_type() == "mouse" {
            if let Some(scroll) = scroll.cast::<Element>() {
                scroll.set_scroll_left(scroll.scroll_left() + held.get() - event.client_x());
            }
            held.set(event.client_x());
        }
    });
    (down, drag)
}

/// Renders a block's text as an editable field, together with its hash.
fn text(
    node: &BlockTreeNode,
    typed: &UseStateHandle<Option<String>>,
    picked: &UseStateHandle<Option<String>>,
) -> Html {
    let words = typed.as_ref().unwrap_or(&node.text);
    let hash = Hash::of(words);
    let is_low = node.limit.is_none_or(|limit| hash.begins_below(limit));
    let oninput = {
        let typed = typed.clone();
        let picked = picked.clone();
        let own = node.text.clone();
        Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
            picked.set(Some(own.clone()));
            typed.set(Some(text).filter(|text| *text != own));
        })
    };
    let undo = {
        let typed = typed.clone();
        Callback::from(move |_: MouseEvent| typed.set(None))
    };
    let limit = node.limit.map(|limit| format!("{limit:08x}"));
    let verdict = match (typed.is_some(), &limit) {
        (true, Some(limit)) if !is_low => t!(
            "Your edit changes this block's hash, so the blocks after it no longer link to it. The hash's \
             first 8 digits no longer form a number below {limit}, so the proof of work isn't valid either.",
            limit
        ),
        (true, _) => {
            t!("Your edit changes this block's hash, so the blocks after it no longer link to it.").to_owned()
        }
        (false, Some(limit)) => {
            t!("Proof of work: the hash's first 8 digits must form a number below {limit}.", limit)
        }
        (false, None) => String::new(),
    };
    html! {
        <div class="tree-text">
            <label>
                { t!("Edit block {level} ({label}) and watch its hash:", label = node.label, level = node.level) }
                <textarea class="field" rows="5" spellcheck="false" autocomplete="off" autocapitalize="none" value={words.clone()} {oninput} />
            </label>
            <p>{ t!("The SHA-256 hash of this text:") }{ " " }
                <code class={class!("tree-hash", (!is_low).then_some("bad"))} data-hash={hash.to_string()}>{ hash.to_string() }</code></p>
            <p role="status">{ verdict }</p>
            if typed.is_some() { <button type="button" class="btn" onclick={undo}>{ t!("Restore text") }</button> }
        </div>
    }
}
