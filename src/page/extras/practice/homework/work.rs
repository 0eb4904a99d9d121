//! A student's tasks, one at a time, followed by the step for handing in. No exercise is marked here until
//! the homework has been handed in to a learning platform.

use super::challenge_task::ChallengeTask;
use super::exercise_task::ExerciseTask;
use crate::page::extras::practice::exercises::student_data::forget_button;
use crate::page::extras::practice::exercises::{download, hand_in_view};
use crate::page::widgets::error_text::error_text_view;
use crate::page::widgets::own_copy::StorageAdvice;
use crate::platform;
use netsplit_draw::class::class;
use netsplit_practice::homework::{HandIn, Homework, Marks, Refusal, StudentId, Variant};
use netsplit_practice::{Answer, Points};
use netsplit_text::{marked, t, tn};
use yew::prelude::*;

const STEP_HEADING_ID: &str = "homework-step";

#[derive(Properties, PartialEq)]
pub struct Props {
    pub homework: Homework,
    pub student: StudentId,
    /// The answers to start with. Later changes to this property have no effect.
    pub saved: Option<HandIn>,
    /// A warning to show above the tasks.
    pub notice: Option<&'static str>,
    pub on_change: Callback<HandIn>,
    /// Lets the student enter another ID. Only a page that keeps the answers in the browser has it.
    #[prop_or_default]
    pub on_other_id: Option<Callback<()>>,
    /// Hands in the answers and their score to a learning platform.
    #[prop_or_default]
    pub on_finish: Option<Callback<(HandIn, Points)>>,
    /// Whether the platform has the score, so that the answers can no longer be changed.
    #[prop_or_default]
    pub is_finished: bool,
}

pub enum Event {
    /// Shows the task with this index. The index after the last task stands for handing in.
    Show(usize),
    Answer(usize, usize, Option<Answer>),
    Run(usize, String),
    Finish,
}

pub struct Work(Result<State, Refusal>);

struct State {
    variant: Variant,
    hand_in: HandIn,
    /// Whether some saved answers were dropped, because their tasks have changed.
    has_lost_answers: bool,
    step: usize,
    has_step_changed: bool,
}

impl Component for Work {
    type Message = Event;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let Props { homework, student, saved, .. } = ctx.props();
        Work(Variant::new(homework, student).map(|variant| {
            let (hand_in, changed) =
                saved.as_ref().map_or_else(|| (variant.blank(), Vec::new()), |saved| variant.resume(saved));
            let tasks = homework.task_count();
            let first_open = (0..tasks).find(|task| !is_done(&hand_in, *task)).unwrap_or(tasks);
            let step =
                platform::kept(&step_key(&variant)).and_then(|step| step.parse().ok()).unwrap_or(first_open);
            State { variant, hand_in, has_lost_answers: !changed.is_empty(), step, has_step_changed: true }
        }))
    }

    fn update(&mut self, ctx: &Context<Self>, event: Event) -> bool {
        let Ok(State { variant, hand_in, step, has_step_changed, .. }) = &mut self.0 else { return false };
        let before = hand_in.clone();
        match event {
            Event::Show(index) => {
                *step = index;
                *has_step_changed = true;
            }
            Event::Answer(task, part, answer) => hand_in.answers[task][part] = answer,
            Event::Run(index, link) => hand_in.runs[index] = link,
            Event::Finish => {
                if let Some(finish) = &ctx.props().on_finish {
                    finish.emit((hand_in.clone(), Marks::of(variant, hand_in).total()));
                }
            }
        }
        if *hand_in != before {
            ctx.props().on_change.emit(hand_in.clone());
        }
        true
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if let Ok(state) = &mut self.0
            && std::mem::take(&mut state.has_step_changed)
        {
            platform::keep(&step_key(&state.variant), Some(&state.step.to_string()));
            platform::focus(STEP_HEADING_ID);
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let state = match &self.0 {
            Ok(state) => state,
            Err(why) => return html! { <p role="alert">{ error_text_view(&why.to_string()) }</p> },
        };
        let Props { homework, student, notice, on_other_id, is_finished, .. } = ctx.props();
        let lost_answers_notice = state.has_lost_answers.then(|| {
            t!("Netsplit has been updated since these answers were saved, and some tasks have changed. The answers to those tasks were removed.")
        });
        html! {
            <>
                <div class="exercise-head">
                    <div>
                        <h1>{ homework.heading() }</h1>
                        <p class="homework-student">
                            <span>{ t!("Student ID: {id}", id = student) }</span>
                            if let Some(other) = on_other_id {
                                <button type="button" class="btn ghost" onclick={other.reform(|_| ())}>{ t!("Use another ID") }</button>
                            }
                        </p>
                    </div>
                    if !is_finished { { state.steps_view(ctx) } }
                </div>
                <div role="alert">{ for lost_answers_notice.into_iter().chain(*notice).map(|text| html! { <p class="homework-notice">{ text }</p> }) }</div>
                if state.step < homework.task_count() && !is_finished {
                    { state.task_view(ctx) }
                } else {
                    { state.last_step_view(ctx) }
                }
                { for on_other_id.as_ref().map(|on_cleared| state.storage_view(on_cleared)) }
            </>
        }
    }
}

/// Returns the key under which the tab remembers the current step, for when the student returns from a lab.
fn step_key(variant: &Variant) -> String {
    format!("netsplit.homework step {} {}", variant.homework.identity(), variant.student)
}

fn is_done(hand_in: &HandIn, task: usize) -> bool {
    let (answered, questions) = hand_in.progress(task);
    answered == questions
}

impl State {
    fn storage_view(&self, on_cleared: &Callback<()>) -> Html {
        let Variant { homework, student, .. } = &self.variant;
        html! {
            <div class="homework-storage">
                <div>
                    if !self.hand_in.is_blank() {
                        <StorageAdvice>
                            <button type="button" class="textlink" onclick={download(homework, &self.hand_in)}>{ t!("Save my answers") }</button>
                        </StorageAdvice>
                    }
                </div>
                { forget_button(student, on_cleared.clone()) }
            </div>
        }
    }

    fn steps_view(&self, ctx: &Context<Work>) -> Html {
        let tasks = self.variant.homework.task_count();
        let chip = |step: usize| {
            let is_current = step == self.step;
            let onclick = ctx.link().callback(move |_| Event::Show(step));
            html! {
                <button type="button" class={class!("btn", is_current.then_some("on"))} aria-current={is_current.then_some("step")} {onclick}>
                    if step == tasks {
                        { t!("Hand in") }
                    } else {
                        { t!("Task {number}", number = step + 1) }
                        // A tick would suggest that the answers are right.
                        if is_done(&self.hand_in, step) { <span class="answered" role="img" aria-label={t!("answered")} /> }
                    }
                </button>
            }
        };
        html! { <nav class="buttons" aria-label={t!("Steps of the homework")}>{ for (0..=tasks).map(chip) }</nav> }
    }

    fn task_view(&self, ctx: &Context<Work>) -> Html {
        let Variant { homework, problems, .. } = &self.variant;
        let task = self.step;
        let link = ctx.link();
        let on_next = link.callback(move |()| Event::Show(task + 1));
        let (worth, body) = if let Some(problem) = problems.get(task) {
            let on_answer = link.callback(move |(part, answer)| Event::Answer(task, part, answer));
            let answers = self.hand_in.answers[task].clone();
            (
                homework.items[task].worth(),
                html! { <ExerciseTask key={task} task={problem.task} {answers} {on_answer} {on_next} /> },
            )
        } else {
            let index = task - problems.len();
            let item = homework.challenges[index];
            let run = self.hand_in.runs[index].clone();
            let on_run = link.callback(move |link| Event::Run(index, link));
            (item.worth(), html! { <ChallengeTask key={task} {item} {run} {on_run} {on_next} /> })
        };
        html! {
            <>
                <h2 id={STEP_HEADING_ID} class="homework-step" tabindex="-1">
                    { format!("{}. {} ", task + 1, homework.task_titles()[task]) }<small>{ Points { halves: 2 * worth }.to_string() }</small>
                </h2>
                <div>{ body }</div>
            </>
        }
    }

    /// Returns the number of each task that has a run which doesn't count.
    fn failed_runs(&self) -> impl Iterator<Item = usize> {
        let runs = self.variant.homework.challenges.iter().zip(&self.hand_in.runs);
        let numbered = (self.variant.problems.len() + 1..).zip(runs);
        numbered
            .filter(|(_, (item, run))| !run.is_empty() && item.check(run).is_err())
            .map(|(number, _)| number)
    }

    fn last_step_view(&self, ctx: &Context<Work>) -> Html {
        let Props { homework, on_finish, is_finished, .. } = ctx.props();
        let progress = (0..homework.task_count()).map(|task| self.hand_in.progress(task));
        let unanswered: usize = progress.map(|(answered, questions)| questions - answered).sum();
        let status = if *is_finished {
            let earned = marked(Marks::of(&self.variant, &self.hand_in).total().number());
            t!(
                "You have handed in this homework. Your score is {earned} out of {worth}.",
                earned,
                worth = homework.worth().number()
            )
        } else if unanswered == 0 {
            t!("You have answered every question.").to_owned()
        } else {
            tn!(
                unanswered as u64,
                "You haven't answered {n} question yet.",
                "You haven't answered {n} questions yet."
            )
        };
        html! {
            <section class="homework-card homework-start" data-open-questions={unanswered.to_string()}>
                <h2 id={STEP_HEADING_ID} tabindex="-1">{ t!("Hand in") }</h2>
                <p role="status">{ status }</p>
                { for self.failed_runs().map(|number| html! {
                    <p class="homework-notice">{ t!("Your run for task {number} doesn't solve the challenge, so it earns no points.", number) }</p>
                }) }
                if on_finish.is_none() {
                    <p>{ t!("Give your teacher the link or the file. Both contain your ID and your answers. If you change an answer \
                        later, you need to hand in a new link or file.") }</p>
                } else {
                    if !is_finished {
                        <p>{ t!("Your score goes to your learning platform. After that, you can't change your answers.") }</p>
                        <p class="buttons">
                            <button type="button" class="btn primary" onclick={ctx.link().callback(|_| Event::Finish)}>{ t!("Submit my answers") }</button>
                        </p>
                    }
                    <p>{ t!("You can keep a copy of your answers as a link or a file.") }</p>
                }
                { hand_in_view(homework, &self.hand_in, on_finish.is_none()) }
            </section>
        }
    }
}
