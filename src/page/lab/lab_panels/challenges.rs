//! The list of challenges in the *Break it* tab.

use crate::page::run::panels::fold_view;
use crate::page::run::solved_challenges::{is_solved, load_solved_challenges};
use netsplit_draw::class::class;
use netsplit_engine::controls::{Msg, current_challenge};
use netsplit_engine::player::Player;
use netsplit_kit::lab::Challenge;
use netsplit_text::{t, tr};
use yew::prelude::*;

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
    let all = about.challenges;
    let list = html! { <ul>{ for all.iter().map(|challenge| item(challenge, running)) }</ul> };
    // A reader who has begun with the challenges wants to see the next one.
    let has_begun =
        running.is_some() || all.iter().any(|challenge| is_solved(&solved, about.id, challenge.id));
    html! {
        <div class="challenges" role="group" aria-label={t!("Challenges")}>
            { fold_view(t!("Challenges").to_owned(), has_begun, list) }
        </div>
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
                <span class="par num">{ " " }{ t!("par {par}", par = challenge.par) }</span>
                if solved { <span class="tick" aria-hidden="true">{ "✔" }</span><span class="unseen">{ ", " }{ t!("solved") }</span> }
            </button>
        </li>
    }
}
