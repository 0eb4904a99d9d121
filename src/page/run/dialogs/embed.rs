//! The dialog that generates HTML for embedding a lab in another page.

use super::save::{Download, SaveButton};
use crate::platform::{self, site_files};
use netsplit_draw::snippet::{Form, Look, default_height, snippet};
use netsplit_engine::controls::PlayerHandle;
use netsplit_engine::player::queries;
use netsplit_text::{msg, spoken, t, tr};
use web_sys::{HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub player: PlayerHandle,
    /// The URL of the active lesson, if any.
    pub lesson: Option<String>,
}

/// The allowed heights of an embed, in CSS pixels.
const HEIGHTS: std::ops::RangeInclusive<u32> = 240..=2_000;

const FORMS: [(Form, &str); 2] =
    [(Form::Element, msg!("HTML element with a script")), (Form::Frame, msg!("iframe, without a script"))];
const THEMES: [(&str, &str); 3] =
    [("auto", msg!("Automatic")), ("light", msg!("Light")), ("dark", msg!("Dark"))];
const CONTROLS: [(&str, &str); 3] = [
    ("bar", msg!("Play, step, undo")),
    ("full", msg!("All controls")),
    ("none", msg!("None (scripts control it)")),
];
const PSEUDOCODE: [(&str, &str); 2] = [("off", msg!("Hidden")), ("on", msg!("Shown"))];

/// Returns a label and a URL for each embedding option, with the default first.
fn addresses(props: &Props) -> Vec<(&'static str, String)> {
    use netsplit_catalogue::route;
    let player = props.player.get();
    let scenario = queries::to_scenario(&player.timeline);
    let lesson = props.lesson.clone().map(|address| (t!("The lesson, from this step"), address));
    let start = route::start_address(&scenario).ok().map(|address| (t!("The run, from its start"), address));
    lesson.into_iter().chain([(t!("This moment"), route::address(&scenario))]).chain(start).collect()
}

/// Shows the HTML snippet that embeds the current run or lesson.
#[component]
pub fn EmbedCodeForm(props: &Props) -> Html {
    let addresses = use_memo((), |()| addresses(props));
    let what = use_state(|| 0_usize);
    let form = use_state(|| 0_usize);
    let theme = use_state(|| 0_usize);
    let controls = use_state(|| 0_usize);
    let pseudocode = use_state(|| 0_usize);
    let height = use_state(|| None);
    let copied = use_state(|| false);
    let lab = props.player.get().lab();
    let title = tr(lab.about.title);
    let look = Look {
        height: height.unwrap_or(default_height(PSEUDOCODE[*pseudocode].0)),
        theme: THEMES[*theme].0,
        controls: CONTROLS[*controls].0,
        pseudocode: PSEUDOCODE[*pseudocode].0,
        language: spoken().code,
        title: t!("Netsplit: {title}", title),
        still: lab.capabilities.is_listed.then_some(lab.about.id),
    };
    let home = platform::full_address("");
    let at_home = ["//localhost", "//127.0.0.1", "//[::1]"].iter().any(|host| home.contains(host));
    let text = snippet(FORMS[*form].0, &addresses[*what].1, &look, &home);
    let choose = |state: &UseStateHandle<usize>, label: &'static str, options: Vec<&'static str>| {
        let copied = copied.setter();
        let chosen = **state;
        let state = state.clone();
        let onchange = Callback::from(move |event: Event| {
            state.set(event.target_unchecked_into::<HtmlSelectElement>().selected_index().max(0) as usize);
            copied.set(false);
        });
        html! {
            <label class="line">{ label }
                <select class="field" {onchange}>
                    { for options.iter().enumerate().map(|(i, option)| html! { <option key={i} selected={i == chosen}>{ tr(option) }</option> }) }
                </select>
            </label>
        }
    };
    let resize = {
        let height = height.clone();
        let copied = copied.setter();
        Callback::from(move |event: Event| {
            let typed = event.target_unchecked_into::<HtmlInputElement>().value_as_number();
            height.set(typed.is_finite().then(|| (typed as u32).clamp(*HEIGHTS.start(), *HEIGHTS.end())));
            copied.set(false);
        })
    };
    let copy = {
        let text = text.clone();
        let copied = copied.setter();
        Callback::from(move |_: MouseEvent| {
            let copied = copied.clone();
            platform::copy_then(&text, move || copied.set(true));
        })
    };
    let select =
        Callback::from(|event: FocusEvent| event.target_unchecked_into::<HtmlTextAreaElement>().select());
    html! {
        <div class="share-form embed-form">
            <p class="hint">{ t!("Paste this code into a web page to show the lab there.") }</p>
            <div class="pair">
                { choose(&what, t!("Content"), addresses.iter().map(|(label, _)| *label).collect()) }
                { choose(&form, t!("Format"), FORMS.iter().map(|(_, label)| *label).collect()) }
                { choose(&theme, t!("Theme"), THEMES.iter().map(|(_, label)| *label).collect()) }
                { choose(&controls, t!("Controls"), CONTROLS.iter().map(|(_, label)| *label).collect()) }
                if lab.capabilities.has_pseudocode {
                    { choose(&pseudocode, t!("Algorithm"), PSEUDOCODE.iter().map(|(_, label)| *label).collect()) }
                }
                <label class="line">{ t!("Height (px)") }
                    <input class="field num" type="number" min={HEIGHTS.start().to_string()} max={HEIGHTS.end().to_string()} value={look.height.to_string()} onchange={resize} />
                </label>
            </div>
            <textarea class="field mono" rows="8" readonly={true} aria-label={t!("HTML code")} value={text.clone()} onfocus={select} />
            if at_home {
                <p class="hint">{ t!("This code only works on your own computer. For a public page, open this dialog on the Netsplit website and copy the code there.") }</p>
            }
            <p class="buttons">
                <button class="btn primary" onclick={copy}>{ t!("Copy") }</button>
                <span class="hint" role="status">{ if *copied { t!("Copied.") } else { "" } }</span>
            </p>
            if site_files::are_available() {
                <SaveButton download={Download::Folder} label={t!("Download the folder as a zip")}
                    hint={t!("To host the lab yourself, unpack the zip on your site and point the code's addresses there.")} />
            }
        </div>
    }
}
