//! The row with the selection's actions. Those that don't fit are in its menu.

use crate::page::widgets::icons::{self, icon};
use crate::page::widgets::menu::Menu;
use crate::platform::{self, SizeObserver};
use netsplit_draw::class::class;
use netsplit_engine::controls::{Action, ActionBar, Msg};
use netsplit_text::t;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub bar: ActionBar,
    pub dispatch: Callback<Msg>,
}

/// What the browser has made of a bar that showed all its actions.
#[derive(Clone, PartialEq)]
struct Measured {
    bar: ActionBar,
    width: i32,
    /// How many of the actions fit in the row.
    fitting: usize,
    opens_upwards: bool,
}

#[component]
pub fn ActionBarView(Props { bar, dispatch }: &Props) -> Html {
    let root = use_node_ref();
    let width = use_width(&root);
    let measured = use_state_eq(|| None::<Measured>);
    let known = measured.as_ref().filter(|it| it.bar == *bar && it.width == width);
    use_effect_with((known.is_some(), bar.clone(), width), {
        let root = root.clone();
        let measured = measured.setter();
        move |(is_known, bar, width)| {
            if !is_known {
                measured.set(root.cast().and_then(|root| measure(&root, bar, *width)));
            }
        }
    });
    let (in_row, in_menu) = bar.actions.split_at(known.map_or(bar.actions.len(), |it| it.fitting));
    let send = |msg: &Msg| {
        let msg = msg.clone();
        dispatch.reform(move |_: MouseEvent| msg.clone())
    };
    let button = |class: Option<&'static str>, Action { label, hint, msg }: &Action| {
        html! { <button key={label.clone()} type="button" {class} title={hint.clone()} onclick={send(msg)}>{ label }</button> }
    };
    let more = t!("More actions");
    let label = html! { <>{ icon(icons::DOWN) }<span class="unseen">{ more }</span></> };
    let upwards = known.is_some_and(|it| it.opens_upwards).then_some("upwards");
    html! {
        <div class={class!("action-bar", upwards)} ref={root} role="toolbar" aria-label={bar.title.clone()} onclick={|event| hand_focus_back(&event)}>
            <b title={bar.title.clone()}>{ &bar.title }</b>
            <div class="bar-row">{ for in_row.iter().map(|action| button(Some("btn"), action)) }</div>
            if known.is_none() || !in_menu.is_empty() {
                <Menu class="bar-menu" name={more} {label}><>{ for in_menu.iter().map(|action| button(None, action)) }</></Menu>
            }
            <button class="btn close" type="button" aria-label={t!("Close")} onclick={send(&Msg::Select(None))}>{ "×" }</button>
        </div>
    }
}

#[hook]
fn use_width(element: &NodeRef) -> i32 {
    let width = use_state_eq(|| 0);
    use_effect_with((element.clone(), width.setter()), |(element, width)| {
        let width = width.clone();
        let observer =
            element.cast().and_then(|it| SizeObserver::new(&it, move |px, _| width.set(px as i32)));
        move || drop(observer)
    });
    *width
}

/// Buttons that don't fit have wrapped out of sight. Also tells the style sheet how much room the menu has.
fn measure(root: &HtmlElement, bar: &ActionBar, width: i32) -> Option<Measured> {
    let row = root.query_selector(".bar-row").ok()??;
    let buttons = row.children();
    let top = |nth: u32| Some(buttons.item(nth)?.dyn_into::<HtmlElement>().ok()?.offset_top());
    let fitting = (0..buttons.length()).take_while(|nth| top(*nth) == top(0)).count();

    let page = root.closest(".lab, .compare").ok()??;
    let own = root.get_bounding_client_rect();
    let whole = page.get_bounding_client_rect();
    let above = own.top() - whole.top();
    let below = whole.bottom() - own.bottom();
    let room = above.max(below) / platform::scale_of(&page);
    root.style().set_property("--menu-room", &format!("{room:.0}px")).ok()?;
    Some(Measured { bar: bar.clone(), width, fitting, opens_upwards: above > below })
}

/// The bar is about to go, so the focus returns to the stage for the keyboard, and to the page for a pointer.
fn hand_focus_back(event: &MouseEvent) {
    let target: Element = event.target_unchecked_into();
    let closest = |selector| target.closest(selector).ok()?;
    let Some(page) = closest("button:not([aria-expanded])").and_then(|_| closest(".lab, .compare")) else {
        return;
    };
    let find = |selector| page.query_selector(selector).ok()?;
    let pressed = || find(".drawing [aria-pressed=true]").or_else(|| find(".node[tabindex='0']"));
    // A click without a count comes from the keyboard.
    let on_stage = if event.detail() == 0 { pressed() } else { None };
    platform::focus_in_place(&on_stage.unwrap_or(page));
}
