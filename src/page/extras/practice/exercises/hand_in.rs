//! The controls for handing in answers, shared by homework and worksheets.

use super::copy_link::CopyLink;
use super::student_data::{remember_id, remembered_id};
use crate::platform;
use netsplit_draw::class::class;
use netsplit_practice::homework::{HandIn, Homework, IdError, StudentId};
use netsplit_text::t;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct IdProps {
    pub button: AttrValue,
    pub on_id: Callback<StudentId>,
}

#[component]
pub fn IdForm(props: &IdProps) -> Html {
    let typed = use_state(|| remembered_id().map_or_default(|id| id.to_string()));
    let error = use_state(|| None::<IdError>);
    let onsubmit = {
        let id = StudentId::parse(&typed);
        let error = error.setter();
        let on_id = props.on_id.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            error.set(id.clone().err());
            if let Ok(id) = &id {
                remember_id(id);
                on_id.emit(id.clone());
            }
        }
    };
    let set = typed.setter();
    let oninput = move |event: InputEvent| set.set(event.target_unchecked_into::<HtmlInputElement>().value());
    html! {
        <form {onsubmit}>
            <p class="class-link">
                <label>
                    <span>{ t!("Your student ID") }</span>
                    <input class="field" autocomplete="off" autocapitalize="none" spellcheck="false" value={(*typed).clone()} {oninput} />
                </label>
                <button type="submit" class="btn primary">{ &props.button }</button>
            </p>
            <p class="exam-error" role="alert">{ for error.as_ref().map(ToString::to_string) }</p>
        </form>
    }
}

/// Renders the link and the file to hand in. `is_main` is false if they are only a spare copy.
pub fn hand_in_view(homework: &Homework, hand_in: &HandIn, is_main: bool) -> Html {
    html! {
        <>
            <CopyLink label={t!("The link with your answers")} address={homework.hand_in_address(hand_in)} />
            <p class="buttons">
                <button type="button" class={class!("btn", is_main.then_some("primary"))} onclick={download(homework, hand_in)}>{ t!("Download the file") }</button>
            </p>
        </>
    }
}

/// Returns the click handler that saves the file to hand in.
pub fn download(homework: &Homework, hand_in: &HandIn) -> Callback<MouseEvent> {
    let (name, text) = hand_in.file(homework, &platform::full_address(""));
    // If the browser blocks the download, it shows its own message.
    Callback::from(move |_| _ = platform::save_text(&name, "text/plain", &text))
}
