//! The list of an open run's lines. Only the visible rows are rendered, and two empty images act as spacers
//! for the rest.

use super::state::Action;
use super::viewer::{PartProps, on_key, use_size};
use netsplit_draw::class::class;
use netsplit_logs::Format;
use netsplit_logs_draw::topic_class;
use netsplit_text::t;
use web_sys::Element;
use yew::prelude::*;

/// The height of a row, in pixels. Must match `own_runs.css`.
const ROW: usize = 22;
/// The number of extra rows rendered beyond each edge, so that scrolling shows no gap.
const SPARE: usize = 15;
const ID: &str = "own-lines";

/// Scrolls the page to the list, which a narrow window shows far below the findings.
pub fn bring_into_view() {
    let window = web_sys::window();
    let height = window.as_ref().and_then(|window| window.inner_height().ok()?.as_f64());
    if let Some(list) = window.and_then(|window| window.document()?.get_element_by_id(ID))
        && height.is_some_and(|height| list.get_bounding_client_rect().bottom() > height + 1.0)
    {
        list.scroll_into_view_with_bool(false);
    }
}

/// Maps a navigation key to an action, for both the list and the diagram.
pub fn step_of_key(event: &KeyboardEvent) -> Option<Action> {
    let by = match event.key().as_str() {
        "ArrowDown" | "j" => 1,
        "ArrowUp" | "k" => -1,
        "PageDown" => 20,
        "PageUp" => -20,
        "End" => isize::MAX,
        "Home" => isize::MIN,
        _ => return None,
    };
    event.prevent_default();
    Some(Action::Step(by))
}

#[component]
pub fn LineList(part: &PartProps) -> Html {
    let place = use_node_ref();
    let top = use_state_eq(|| 0_usize);
    let rows = use_size(&place).1 as usize / ROW;
    let view = part.opened.view.borrow();
    use_effect_with((part.version, rows), {
        let place = place.clone();
        let top = top.clone();
        let selected = view.place();
        move |_| {
            let Some(list) = place.cast::<Element>() else { return };
            if rows == 0 {
                return;
            }
            let first = (list.scroll_top().max(0) as usize).div_ceil(ROW);
            if !(first..first + rows.saturating_sub(1)).contains(&selected) {
                list.set_scroll_top((selected.saturating_sub(rows / 2) * ROW) as i32);
            }
            top.set(list.scroll_top().max(0) as usize / ROW);
        }
    });
    let first = top.saturating_sub(SPARE).min(view.listed.len());
    let end = (*top + rows + SPARE).min(view.listed.len());
    let onscroll = move |event: Event| {
        top.set(event.target_unchecked_into::<Element>().scroll_top().max(0) as usize / ROW);
    };
    let gap = |rows: usize| html! { <svg width="1" height={(rows * ROW).to_string()} aria-hidden="true" /> };
    let active =
        view.listed[first..end].contains(&view.selected).then(|| format!("own-event-{}", view.selected));
    html! {
        <div id={ID} class="own-lines mono" ref={place} {onscroll} tabindex="0" role="listbox" aria-label={t!("Lines")}
            aria-activedescendant={active} onkeydown={on_key(&part.act, step_of_key)}>
            { gap(first) }
            <div role="presentation">{ for (first..end).map(|place| row(part, place)) }</div>
            { gap(view.listed.len() - end) }
        </div>
    }
}

fn row(part: &PartProps, place: usize) -> Html {
    let log = &part.opened.log;
    let run = part.opened.run();
    let view = part.opened.view.borrow();
    let index = view.listed[place];
    let event = run.event(index);
    let class = class!(
        run.spans.is_empty().then(|| topic_class(event.topic)),
        event.is_unread.then_some("unread"),
        view.marked(run).contains(&index).then_some("marked")
    );
    html! {
        <div key={index} id={format!("own-event-{index}")} {class} role="option" aria-selected={(index == view.selected).to_string()}
            aria-posinset={(place + 1).to_string()} aria-setsize={view.listed.len().to_string()} data-line={event.line.to_string()}
            title={event.is_unread.then(|| t!("Netsplit couldn't parse this line."))} onclick={part.act.reform(move |_| Action::Select(index))}>
            <span class="own-number" title={log.origin_of(event.line)}>{ event.line }</span>{ " " }
            // The lines of a text log show their own time, and those of a course log also begin with the node.
            if !log.format.is_text_log() { <span class="own-time">{ run.axis.label(event.at) }</span>{ " " } }
            if log.format != Format::Course { <span class="own-node">{ run.lane(event.lane) }</span>{ " " } }
            <span>{ &*event.text }</span>
        </div>
    }
}
