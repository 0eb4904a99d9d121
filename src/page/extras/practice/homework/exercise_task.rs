//! An exercise in a homework. The student answers the parts in any order, and gets no verdict.

use super::challenge_task::kept_run_text;
use crate::page::extras::practice::exercises::{
    Edit, InteractiveFigure, PHONE, controls_view, figures_with_draft, hint,
};
use crate::platform;
use netsplit_practice::draw::part_letter;
use netsplit_practice::{Address, Answer, Claim, Draft, Exercise, ExerciseFigure, Form, Part, Task};
use netsplit_text::{t, tr};
use yew::prelude::*;

/// The element id of the part being answered.
const CURRENT: &str = "current-part";

#[derive(Properties, PartialEq)]
pub struct Props {
    pub task: Task,
    /// The answer to each part.
    pub answers: Vec<Option<Answer>>,
    /// Called after every edit, with `None` while the part's answer is incomplete.
    pub on_answer: Callback<(usize, Option<Answer>)>,
    pub on_next: Callback<()>,
}

pub enum Event {
    Edit(Edit),
    Open(usize),
    Continue,
    Resized,
}

pub struct ExerciseTask {
    exercise: Exercise,
    drafts: Vec<Draft>,
    /// The index of the part being answered. The figures show one part at a time.
    current: usize,
    complaint: Option<String>,
    /// The id of the element to focus after the next render.
    to_focus: Option<String>,
    _resize: Option<platform::Listener>,
}

impl Component for ExerciseTask {
    type Message = Event;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let Props { task, answers, .. } = ctx.props();
        let exercise = task.exercise().expect("the variant has this exercise");
        let draft = |(part, answer): (&Part, &Option<Answer>)| match answer {
            Some(answer) => Draft::filled_in(&part.form, &exercise.figures, answer),
            None => Draft::new(&part.form, &exercise.figures),
        };
        let kept = platform::kept(&part_key(*task)).and_then(|index| index.parse().ok());
        let link = ctx.link().clone();
        ExerciseTask {
            drafts: exercise.parts.iter().zip(answers).map(draft).collect(),
            current: kept.filter(|index| *index < answers.len()).unwrap_or(0),
            exercise,
            complaint: None,
            to_focus: None,
            _resize: platform::listen_media(PHONE, move |_| link.send_message(Event::Resized)),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, event: Event) -> bool {
        let part = &self.exercise.parts[self.current];
        let form = &part.form;
        let draft = &mut self.drafts[self.current];
        self.complaint = None;
        match event {
            Event::Edit(Edit::Type(_, link)) if is_worse_run(part, &link, &draft.typed.concat()) => {
                self.complaint = Some(kept_run_text().to_owned());
            }
            Event::Edit(edit) => {
                self.to_focus = edit.apply(form, draft);
                ctx.props().on_answer.emit((self.current, draft.finish(form).ok()));
            }
            Event::Open(index) => self.open(ctx, index),
            Event::Continue => match draft.finish(form) {
                Err(complaint) => self.complaint = Some(complaint),
                Ok(_) if self.current + 1 < self.drafts.len() => self.open(ctx, self.current + 1),
                Ok(_) => ctx.props().on_next.emit(()),
            },
            Event::Resized => {}
        }
        true
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if let Some(id) = self.to_focus.take() {
            platform::focus(&id);
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Exercise { setting, figures, parts } = &self.exercise;
        let kind = ctx.props().task.kind;
        let (figures, marks) = figures_with_draft(figures, &parts[self.current], &self.drafts[self.current]);
        let is_in_figure =
            figures.iter().flat_map(ExerciseFigure::names).any(|name| marks.options.contains(name));
        let edit = ctx.link().callback(Event::Edit);
        let figure = |figure: ExerciseFigure| html! { <InteractiveFigure {figure} marks={marks.clone()} edit={edit.clone()} /> };
        html! {
            <div class="exercise" data-exercise={kind.id}>
                <div class="situation">
                    { for setting.iter().map(|text| html! { <p>{ text }</p> }) }
                    if !figures.is_empty() { <div class="exercise-figures">{ for figures.into_iter().map(figure) }</div> }
                </div>
                <div class="questions">
                    <div>{ for (0..parts.len()).map(|index| self.part_view(ctx, index, is_in_figure)) }</div>
                    <details class="reminder">
                        <summary>{ t!("Remind me of the rules") }</summary>
                        <ul>{ for kind.rules.iter().map(|rule| html! { <li>{ tr(rule) }</li> }) }</ul>
                    </details>
                </div>
            </div>
        }
    }
}

/// Returns whether a run that fails is about to replace one that succeeds.
fn is_worse_run(part: &Part, new: &str, old: &str) -> bool {
    let is_right = |link| {
        let verdict = Claim::from_link(link).ok().and_then(|claim| part.mark(&claim.answer()));
        verdict.is_some_and(|verdict| verdict.is_right)
    };
    matches!(part.form, Form::Run { .. }) && is_right(old) && !is_right(new)
}

/// Returns the key under which the tab remembers the current part, for when the student returns from a lab.
fn part_key(task: Task) -> String {
    format!("netsplit.homework part {}", Address::from(task))
}

impl ExerciseTask {
    fn open(&mut self, ctx: &Context<Self>, index: usize) {
        platform::keep(&part_key(ctx.props().task), Some(&index.to_string()));
        self.current = index;
        self.to_focus = Some(CURRENT.to_owned());
    }

    fn part_view(&self, ctx: &Context<Self>, index: usize, is_in_figure: bool) -> Html {
        let part = &self.exercise.parts[index];
        let answer = &ctx.props().answers[index];
        let is_current = index == self.current;
        let heading = format!("part-{index}");
        let letter = part_letter(index);
        let link = ctx.link();
        let level = ctx.props().task.level;
        let standing = if is_current { "open" } else { "closed" };
        let onsubmit = link.callback(|event: SubmitEvent| {
            event.prevent_default();
            Event::Continue
        });
        html! {
            <section key={index} id={is_current.then_some(CURRENT)} class={classes!("exercise-part", standing)} tabindex="-1"
                aria-labelledby={heading.clone()} data-part={standing}>
                <h3 id={heading.clone()}><b>{ &letter }</b>{ " " }<span>{ &part.question }</span></h3>
                if is_current {
                    <form {onsubmit} novalidate=true>
                        { for hint(&part.form, level, is_in_figure).map(|text| html! { <p class="hint">{ text }</p> }) }
                        <fieldset aria-labelledby={heading}>{ controls_view(&part.form, level, &self.drafts[index], &[], &link.callback(Event::Edit)) }</fieldset>
                        <p class="buttons"><button type="submit" class="btn primary">{ t!("Continue") }</button></p>
                        <div role="status">{ for self.complaint.as_ref().map(|text| html! { <p class="said">{ text }</p> }) }</div>
                    </form>
                } else {
                    <p class="given">
                        <span>{ for answer.as_ref().map(|answer| part.form.describe(answer)) }</span>
                        <button type="button" class="btn" onclick={link.callback(move |_| Event::Open(index))}>
                            { if answer.is_some() { t!("Change part {letter}", letter) } else { t!("Answer part {letter}", letter) } }
                        </button>
                    </p>
                }
            </section>
        }
    }
}
