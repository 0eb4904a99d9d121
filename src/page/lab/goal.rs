//! The line above the stage that shows a run's goal and caption.

use netsplit_draw::class::class;
use netsplit_engine::controls::achievement::{
    describe_action_count, describe_challenge_result, describe_goal,
};
use netsplit_engine::controls::{PlayerHandle, caption_of_run};
use netsplit_engine::player::queries;
use netsplit_text::t;
use yew::prelude::*;

/// Renders the goal, the progress towards it and, unless `away` is set, the caption. The caption is always
/// plain text, never markup.
pub fn goal_and_caption_view(handle: &PlayerHandle, away: bool, close: &Callback<()>) -> Html {
    let player = handle.get();
    let caption = Some(player.names().with_titles(&caption_of_run(&player)))
        .filter(|caption| !away && !caption.is_empty());
    let goal = player.current_branch().setup.goal.as_ref().zip(queries::goal_progress(&player.timeline));
    if goal.is_none() && caption.is_none() {
        return html! { <div class="goal-place"></div> };
    }
    let goal_line = goal.map(|(goal, progress)| {
        let reached = progress.reached.map(|(_, actions)| describe_challenge_result(actions, goal.par));
        html! {
            <p class={class!("goal", reached.is_some().then_some("reached"))} data-goal={goal.aim.name().clone()} data-par={goal.par.to_string()}
                data-deeds={progress.actions.to_string()} data-reached={reached.is_some().to_string()}>
                <span><b>{ t!("Goal:") }{ " " }</b>{ describe_goal(&player, &goal.aim) }</span>
                <span class="num">{ t!("Par {par}", par = goal.par) }</span>
                <span class="num">{ describe_action_count(progress.actions) }</span>
                if let Some(reached) = reached { <span class="num"><span aria-hidden="true">{ "✔ " }</span>{ reached }</span> }
            </p>
        }
    });
    let close = close.reform(|_: MouseEvent| ());
    html! {
        <section class="goal-place" aria-label={t!("About this run")}>
            { goal_line }
            if let Some(caption) = caption {
                <div class="caption"><p>{ caption }</p><button class="btn ghost small" aria-label={t!("Hide the caption")} onclick={close}>{ "✕" }</button></div>
            }
        </section>
    }
}
