//! A challenge in a homework. The answer is the link to a run that solves the challenge.

use crate::page::extras::practice::exercises::{Edit, RunField};
use netsplit_practice::homework::ChallengeItem;
use netsplit_text::{t, tn, tr};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub item: ChallengeItem,
    /// The link that the student has pasted.
    pub run: String,
    pub on_run: Callback<String>,
    pub on_next: Callback<()>,
}

#[component]
pub fn ChallengeTask(Props { item, run, on_run, on_next }: &Props) -> Html {
    // The lab has already said whether the goal was reached, so this verdict gives nothing away.
    let verdict = use_memo((*item, run.clone()), |(item, run)| (!run.is_empty()).then(|| item.check(run)));
    let (status, text) = match &*verdict {
        None => ("open", None),
        Some(Ok(actions)) => {
            let text = tn!(
                *actions as u64,
                "This run solves the challenge in {n} action.",
                "This run solves the challenge in {n} actions."
            );
            ("solved", Some(text))
        }
        Some(Err(why)) => ("wrong", Some(why.to_string())),
    };
    let has_kept_run = use_state(|| false);
    let edit = {
        let item = *item;
        let is_solved = matches!(*verdict, Some(Ok(_)));
        let has_kept_run = has_kept_run.setter();
        let on_run = on_run.clone();
        move |edit| {
            let Edit::Type(_, link) = edit else { return };
            let is_worse = is_solved && item.check(&link).is_err();
            has_kept_run.set(is_worse);
            if !is_worse {
                on_run.emit(link);
            }
        }
    };
    html! {
        <section class={classes!("exercise-part", "homework-start", status)} data-challenge={status}>
            <p>{ tr(item.challenge.caption) }</p>
            <p class="hint">{ t!("Reach the goal in the lab, then come back here. You can use as many actions and attempts as you like.") }</p>
            <RunField start={item.address()} link={run.clone()} {edit} />
            <div role="status">
                if *has_kept_run { <p class="hint">{ kept_run_text() }</p> }
                { for text.map(|text| html! { <p class="said">{ text }</p> }) }
            </div>
            <p class="buttons"><button type="button" class="btn primary" onclick={on_next.reform(|_| ())}>{ t!("Continue") }</button></p>
        </section>
    }
}

pub fn kept_run_text() -> &'static str {
    t!("Your latest run doesn't reach the goal, so your earlier run stays.")
}
