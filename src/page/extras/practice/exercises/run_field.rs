//! The controls for giving a run as an answer. The reader opens the lab, builds a run and comes back, and the
//! run's link is filled in.

use super::answer_form::Edit;
use crate::page::run::visited_run;
use crate::platform;
use netsplit_catalogue::route::{Evidence, ExerciseVisit};
use netsplit_practice::Claim;
use netsplit_text::t;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The link that opens the lab with the variant.
    pub start: String,
    /// The text in the field.
    pub link: String,
    pub edit: Callback<Edit>,
}

#[component]
pub fn RunField(Props { start, link, edit }: &Props) -> Html {
    let fill_in = {
        let edit = edit.clone();
        Callback::from(move |link: String| {
            edit.emit(Edit::Toggle(Claim::UNSAFE));
            edit.emit(Edit::Type(0, link));
        })
    };
    let bring_back = fill_in.clone();
    use_effect_with(start.clone(), move |start| {
        if let Some(run) = visited_run::take(start) {
            bring_back.emit(platform::full_address(&run));
        }
    });
    let visit = ExerciseVisit { exercise: platform::hash(), evidence: Evidence::Stage };
    let open = |address: &str, label: &'static str| {
        let start = start.clone();
        html! { <a class="btn" href={visit.added_to(address)} onclick={move |_| visited_run::expect(&start)}>{ label }</a> }
    };
    let built = Claim::from_link(link).ok().and_then(|claim| claim.link());
    let oninput =
        fill_in.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    html! {
        <div class="run-field">
            <p class="buttons">
                { open(start, t!("Build a run in the lab")) }
                { for built.map(|link| open(&link, t!("Continue your run"))) }
            </p>
            <label>
                <span>{ t!("Link to your run") }</span>
                <input class="field" autocomplete="off" spellcheck="false" value={link.clone()} {oninput} />
            </label>
            <p class="hint">{ t!("When you come back from the lab, the link is filled in for you. You can also paste a link.") }</p>
        </div>
    }
}
