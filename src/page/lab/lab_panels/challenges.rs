//! The list of challenges in the *Break it* tab.

use crate::page::run::panels::fold_view;
use crate::page::run::solved_challenges::{is_solved, load_solved_challenges};
use netsplit_draw::class::class;
use netsplit_engine::controls::{Msg, current_challenge};
use netsplit_engine::player::Player;
use netsplit_kit::lab::Challenge;
use netsplit_text::{t, tn, tr};
use yew::prelude::*;

/// The number of rows for challenges. If there are more challenges, the last row unfolds the rest.
const ROWS: usize = 2;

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
    let (shown, folded) = all.split_at(if all.len() > ROWS { ROWS - 1 } else { all.len() });
    let list = |challenges: &'static [Challenge]| {
        html! { <ul>{ for challenges.iter().map(|challenge| item(challenge, running)) }</ul> }
    };
    // A reader who has begun with the challenges wants to see the next one.
    let has_begun =
        running.is_some() || all.iter().any(|challenge| is_solved(&solved, about.id, challenge.id));
    html! {
        <section class="sect challenges" aria-label={t!("Challenges")}>
            <h3>{ t!("Challenges") }</h3>
            { list(shown) }
            if !folded.is_empty() {
                { fold_view(tn!(folded.len() as u64, "and {n} more challenge", "and {n} more challenges"), has_begun, list(folded)) }
            }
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
                <span class="par num">{ " " }{ t!("par {par}", par = challenge.par) }</span>
                if solved { <span class="tick" aria-hidden="true">{ "✔" }</span><span class="unseen">{ ", " }{ t!("solved") }</span> }
            </button>
        </li>
    }
}
