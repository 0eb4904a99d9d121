//! Lets a teacher choose a lab and tick its challenges. A lab is downloaded only once it is chosen.

use crate::page::widgets::error_text::error_text_view;
use netsplit_catalogue::labs;
use netsplit_catalogue::lazy::LoadError;
use netsplit_kit::lab::Challenge;
use netsplit_practice::homework::ChallengeItem;
use netsplit_text::{t, tr};
use web_sys::HtmlSelectElement;
use yew::platform::spawn_local;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub chosen: Vec<ChallengeItem>,
    pub toggle: Callback<ChallengeItem>,
}

#[component]
pub fn ChallengePicker(props: &Props) -> Html {
    let wanted = use_state(String::new);
    // Setting this also shows the lab that has just loaded.
    let failure = use_state(|| None::<LoadError>);
    let onchange = {
        let wanted = wanted.setter();
        let failure = failure.setter();
        move |event: Event| {
            let id = event.target_unchecked_into::<HtmlSelectElement>().value();
            let failure = failure.clone();
            wanted.set(id.clone());
            spawn_local(async move { failure.set(labs::load(&id).await.err()) });
        }
    };
    let lab = labs::find(&wanted);
    let row = |item: ChallengeItem| {
        let Challenge { title, caption, .. } = item.challenge;
        let checked = props.chosen.iter().any(|chosen| chosen.id() == item.id());
        html! {
            <li key={item.id()}>
                <label>
                    <input type="checkbox" {checked} onchange={props.toggle.reform(move |_| item)} />
                    <span><b>{ tr(title) }</b>{ " · " }{ t!("Par {par}", par = item.challenge.par) }<small>{ tr(caption) }</small></span>
                </label>
            </li>
        }
    };
    let items = lab.into_iter().flat_map(|lab| {
        lab.about.challenges.iter().map(move |challenge| ChallengeItem { lab, challenge, points: None })
    });
    html! {
        <div class="challenge-picker">
            <select class="field" aria-label={t!("Show the challenges of a lab")} {onchange}>
                <option value="" selected={wanted.is_empty()}>{ t!("Choose a lab…") }</option>
                { for labs::cards().map(|card| html! { <option value={card.id} selected={card.id == *wanted}>{ tr(card.title) }</option> }) }
            </select>
            if let Some(why) = failure.as_ref() {
                <p class="exam-error" role="alert">{ error_text_view(&why.to_string()) }</p>
            } else if lab.is_none() && !wanted.is_empty() {
                <p class="hint" role="status">{ t!("Loading…") }</p>
            }
            <ul>{ for items.map(row) }</ul>
        </div>
    }
}
