//! The list of challenges in the left panel.

use crate::page::solved_challenges::{is_solved, load_solved_challenges};
use netsplit_core::controls::{Msg, current_challenge};
use netsplit_core::player::Player;
use netsplit_draw::class::class;
use netsplit_kit::lab::Challenge;
use netsplit_text::{t, tr};
use yew::prelude::*;

/// Renders the list of challenges, if the lab has any.
pub fn challenge_list_view(player: &Player, dispatch: &Callback<Msg>) -> Html {
    let about = player.lab().about;
    let solved = load_solved_challenges();
    let item = |challenge: &'static Challenge, running: Option<&str>| {
        item(challenge, running, is_solved(&solved, about.id, challenge.id), dispatch)
    };
    let running = current_challenge(player).map(|challenge| challenge.id);
    if about.challenges.is_empty() {
        return html! {};
    }
    html! {
        <section aria-labelledby="challenges-head">
            <h2 id="challenges-head">{ t!("Challenges") }</h2>
            <ul class="scenes">{ for about.challenges.iter().map(|challenge| item(challenge, running)) }</ul>
        </section>
    }
}

fn item(
    challenge: &'static Challenge,
    running: Option<&str>,
    solved: bool,
    dispatch: &Callback<Msg>,
) -> Html {
    let onclick = dispatch.reform(move |_: MouseEvent| Msg::Scene(challenge.id));
    let on = running == Some(challenge.id);
    html! {
        <li key={challenge.id}>
            <button class={class!("scene", on.then_some("on"))} data-challenge={challenge.id} data-solved={solved.to_string()}
                aria-current={on.then_some("true")} title={tr(challenge.caption)} {onclick}>
                <span>{ tr(challenge.title) }</span>
                <span class="par num">{ " " }{ t!("par {par}", par = challenge.par()) }</span>
                if solved { <span class="tick" aria-hidden="true">{ "✔" }</span><span class="unseen">{ ", " }{ t!("solved") }</span> }
            </button>
        </li>
    }
}
