//! Renders the parts of an exercise. Each part has a question, either the controls or the submitted answer,
//! and a verdict.

use super::answer_form::{Edit, controls_view, hint};
use super::as_example::OpenAsExample;
use crate::page::run::visited_run;
use netsplit_catalogue::route::ExerciseVisit;
use netsplit_draw::class::class;
use netsplit_practice::draw::part_letter;
use netsplit_practice::{Draft, Part, PartState, Task};
use netsplit_text::t;
use yew::prelude::*;

/// The element id of the part being answered.
pub const CURRENT: &str = "current-part";

/// The state and callbacks needed to answer the current part.
pub struct Editor<'a> {
    pub task: Task,
    /// Whether the answers are handed in, so that nothing may give one away unnoticed.
    pub is_homework: bool,
    pub draft: &'a Draft,
    /// The validation message to show if the answer was incomplete when the reader last pressed *Check*.
    pub complaint: Option<&'a str>,
    /// Whether the part's options can be clicked in a figure.
    pub is_in_figure: bool,
    /// Details about the exercise that are added to any link that opens a run.
    pub visit: ExerciseVisit,
    pub edit: Callback<Edit>,
    pub check: Callback<SubmitEvent>,
    pub reveal: Callback<MouseEvent>,
}

/// Renders a part that the reader has reached. Its verdict is shown only if `is_recent` is true.
pub fn part_view(index: usize, part: &Part, state: &PartState, is_recent: bool, editor: &Editor) -> Html {
    let answer = state.right_answer();
    let heading = format!("part-{index}");
    let standing = match (answer, &state.latest) {
        (Some(_), _) if state.is_revealed => "shown",
        (Some(_), _) => "right",
        (None, Some(_)) => "wrong",
        (None, None) => "open",
    };
    html! {
        <section key={index} id={answer.is_none().then_some(CURRENT)} class={class!("exercise-part", standing, (answer.is_some() && !is_recent).then_some("past"))} tabindex="-1"
            aria-labelledby={heading.clone()} data-part={standing}>
            <h2 id={heading.clone()}><b>{ part_letter(index) }</b>{ " " }<span>{ &part.question }</span></h2>
            if let Some(answer) = answer {
                <p class="given">{ part.form.describe(answer) }</p>
            } else {
                { form_view(index, part, state, heading, editor) }
            }
            <div role="status">
                if let Some(complaint) = editor.complaint.filter(|_| answer.is_none()) {
                    <p class="said">{ complaint.to_owned() }</p>
                } else if is_recent {
                    { verdict_view(state, &editor.visit) }
                }
            </div>
            if answer.is_some() {
                <details open={state.is_revealed && is_recent}>
                    <summary>{ t!("Worked solution") }</summary>
                    if answer != Some(part.model_answer()) {
                        <p>{ t!("There are several right answers. Here is one: {answer}", answer = part.form.describe(part.model_answer())) }</p>
                    }
                    <ul>{ for part.reasoning.iter().map(|step| html! { <li>{ step }</li> }) }</ul>
                    <p class="buttons"><OpenAsExample task={editor.task} part={index} /></p>
                </details>
            }
        </section>
    }
}

fn form_view(index: usize, part: &Part, state: &PartState, heading: String, editor: &Editor) -> Html {
    html! {
        <form onsubmit={editor.check.clone()} novalidate=true>
            { for hint(&part.form, editor.task.level, editor.is_in_figure).map(|text| html! { <p class="hint">{ text }</p> }) }
            <fieldset aria-labelledby={heading}>{ controls_view(&part.form, editor.task.level, editor.draft, &state.wrong_numbers(part), &editor.edit) }</fieldset>
            <p class="buttons">
                <button type="submit" class="btn primary">{ t!(verb: "Check") }</button>
                <button type="button" class="btn ghost" onclick={editor.reveal.clone()}>{ t!("Show solution") }</button>
                if !editor.is_homework { <OpenAsExample task={editor.task} part={index} /> }
            </p>
        </form>
    }
}

fn verdict_view(state: &PartState, visit: &ExerciseVisit) -> Html {
    let Some((_, verdict)) = &state.latest else { return Html::default() };
    let (word, watch) = if verdict.is_right {
        (t!("Right."), t!("See it in the run"))
    } else {
        (t!("Not quite."), t!("See where it goes wrong"))
    };
    html! {
        <p class="said">
            if !state.is_revealed { <strong>{ word }</strong>{ " " }{ &verdict.explanation }{ " " } }
            <a href={visit.added_to(&verdict.link)} onclick={|_| visited_run::expect_none()}>{ watch }</a>
        </p>
    }
}
