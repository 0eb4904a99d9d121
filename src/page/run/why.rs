//! The answer to *Why?*. It stays visible until the reader dismisses it, acts or lets the run continue.

use crate::page::widgets::lazy_view::lazy_view;
use crate::platform;
use gloo_timers::future::TimeoutFuture;
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_draw::causes::{Cause, describe_causes};
use netsplit_draw::class::class;
use netsplit_draw::numbers::seconds;
use netsplit_engine::controls::{ComparisonTarget, Msg, Playback, PlayerHandle, Question, Selection};
use netsplit_engine::player::{Player, is_slice_over, queries, start_slice};
use netsplit_engine::why::{Answer, Inquiry, Progress, Step, StepKind};
use netsplit_sim::When;
use netsplit_text::t;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The greatest length of a chain of events that trigger each other.
const CHAIN_MAX: usize = 7;
/// A quicker answer shows no progress, which would only flicker.
const NOTICEABLE_MS: f64 = 300.0;

static ANSWER: Lazy<fn(&Props) -> Html> =
    lazy!(why: fn(&Props) -> Html = |props| html! { <AnswerPanel ..props.clone() /> });

/// Renders the answer to the open question, if there is one. `dispatch` has a callback for each side.
pub fn answer_view(playback: &Playback, dispatch: &[Callback<Msg>]) -> Html {
    let Some(open) = playback.open_question() else { return Html::default() };
    let player = playback.current_player(open.side).ignoring_revision();
    let now = player.get().current_instant();
    let props =
        Props { question: open.question, player, now, dispatch: dispatch[open.side as usize].clone() };
    let side = open.side.as_str();
    html! {
        <div class="why-place" data-asked-on={side}>
            <>{ lazy_view(format!("{side}{}", open.serial), props, &ANSWER) }</>
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct Props {
    question: Question,
    player: PlayerHandle,
    now: When,
    dispatch: Callback<Msg>,
}

/// Works out the answer to one question, a time slice for each message.
struct AnswerPanel {
    title: String,
    /// `None` once the answer is known.
    inquiry: Option<Inquiry>,
    asked_at_ms: f64,
    progress: Option<Progress>,
    answer: Answer,
    /// Those at the time of the question, which a visit to an earlier step must not change.
    broken_assumptions: Vec<String>,
    root: NodeRef,
    /// The element that had the focus before this panel took it. It is found after the first view, whose callback needs it.
    opener: Rc<RefCell<Option<HtmlElement>>>,
}

impl Component for AnswerPanel {
    type Message = ();
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let player = ctx.props().player.get();
        let question = ctx.props().question;
        let inquiry = Inquiry::new(&player, question);
        let event = match (&inquiry, question) {
            (Some(inquiry), _) if player.lab().capabilities.is_explained_by_events => inquiry.event,
            (None, Question::Event(event)) => Some(event),
            _ => None,
        };
        let steps = event.map_or_default(|event| events_behind(&player, event));
        let is_about_status = matches!(question, Question::Status | Question::Service);
        let report = is_about_status.then(|| player.status_report()).flatten();
        AnswerPanel {
            broken_assumptions: report.map_or_default(|report| report.broken_assumptions.clone()),
            title: inquiry
                .as_ref()
                .map_or_else(|| t!("What led to this").to_owned(), |inquiry| inquiry.title.clone()),
            inquiry,
            asked_at_ms: platform::now(),
            progress: None,
            answer: Answer { steps, ..Answer::default() },
            root: NodeRef::default(),
            opener: Rc::default(),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, (): ()) -> bool {
        let Some(inquiry) = &mut self.inquiry else { return false };
        start_slice(platform::now);
        // A module's processes can serve only one run at a time.
        let is_free = !ctx.props().player.get().timeline.is_catching_up();
        let Some(answer) = is_free.then(|| inquiry.advance(&is_slice_over)).flatten() else {
            ctx.link().send_future(TimeoutFuture::new(0));
            let is_noticeable = platform::now() - self.asked_at_ms >= NOTICEABLE_MS;
            let progress = Some(inquiry.progress()).filter(|progress| is_noticeable && progress.replay > 0);
            return std::mem::replace(&mut self.progress, progress) != progress;
        };
        self.inquiry = None;
        self.progress = None;
        let shown = std::mem::replace(&mut self.answer, answer).steps;
        if shown.is_empty() {
            self.report_steps(ctx);
        } else {
            self.answer.steps = shown;
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        let Some(root) = self.root.cast::<HtmlElement>() else { return };
        if is_first {
            self.opener.replace(platform::focused(&root).and_then(|element| element.dyn_into().ok()));
            let _ = root.focus();
            self.report_steps(ctx);
            ctx.link().send_future(TimeoutFuture::new(0));
        }
        keep_current_step_in_view(&root).unwrap_or_default();
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { now, dispatch, .. } = ctx.props();
        let answer = &self.answer;
        let opener = self.opener.clone();
        let close = dispatch.reform(move |()| {
            if let Some(opener) = opener.take() {
                let _ = opener.focus();
            }
            Msg::Select(None)
        });
        let onclick = close.reform(|_: MouseEvent| ());
        let progress = self.progress.map(|progress| progress_view(progress, &onclick));
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                event.prevent_default();
                event.stop_propagation();
                close.emit(());
            }
        });
        let compare = answer.both_runs.clone().map(|runs| {
            let onclick =
                dispatch.reform(move |_: MouseEvent| Msg::Compare(ComparisonTarget::Runs(runs.clone())));
            html! { <button type="button" class="btn both-runs" {onclick}>{ t!("Show both runs") }</button> }
        });
        let current = answer.steps.iter().rposition(|step| step.when == *now);
        let step = |(index, step): (usize, &Step)| step_view(step, current == Some(index), dispatch);
        html! {
            <section class="causes" aria-label={t!("What led to this")} tabindex="-1" ref={self.root.clone()} {onkeydown}>
                <h2>{ &self.title }</h2>
                <button type="button" class="btn ghost small" aria-label={t!("Hide the causes")} {onclick}>{ "✕" }</button>
                <p aria-live="polite">
                    if self.inquiry.is_some() {
                        { t!("Replaying with one action left out at a time…") }
                    } else {
                        <b>{ &answer.headline }</b>{ " " }{ &answer.detail }
                    }
                </p>
                if !self.broken_assumptions.is_empty() {
                    <p role="note"><b>{ t!("Broken assumption") }{ ": " }</b>{ self.broken_assumptions.join(" ") }</p>
                }
                { progress }
                { compare }
                <ol class="say">{ for answer.steps.iter().enumerate().map(step) }</ol>
            </section>
        }
    }
}

impl AnswerPanel {
    fn report_steps(&self, ctx: &Context<Self>) {
        let steps: Vec<_> = self.answer.steps.iter().map(|step| (step.when, step.event)).collect();
        if !steps.is_empty() {
            ctx.props().dispatch.emit(Msg::ShowSteps(steps));
        }
    }
}

fn progress_view(progress: Progress, cancel: &Callback<MouseEvent>) -> Html {
    let words = t!("Replay {number}", number = progress.replay);
    html! {
        <div class="replays">
            <span aria-hidden="true">{ &words }</span>
            <progress max="100" value={progress.percent().to_string()} aria-label={words.clone()} />
            <button type="button" class="btn small" onclick={cancel}>{ t!("Cancel") }</button>
        </div>
    }
}

fn events_behind(player: &Player, event: u64) -> Vec<Step> {
    let step = |Cause { when, event, text }| Step {
        when,
        event,
        text,
        kind: if event.is_some() { StepKind::Consequence } else { StepKind::Action },
    };
    describe_causes(player, &queries::causes_to_replay(&player.timeline, event, CHAIN_MAX))
        .into_iter()
        .map(step)
        .collect()
}

fn step_view(step: &Step, is_now: bool, dispatch: &Callback<Msg>) -> Html {
    let when = step.when;
    let event = step.event;
    let dispatch = dispatch.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        if let Some(event) = event {
            dispatch.emit(Msg::Select(Some(Selection::Event(event))));
        }
        dispatch.emit(Msg::Seek(when));
    });
    let kind = match step.kind {
        StepKind::Action => Some("fault"),
        StepKind::Loss => Some("losses"),
        StepKind::Consequence => None,
    };
    let time = seconds(when.at);
    html! {
        <li class={class!("tale", is_now.then_some("now"), kind)} aria-current={is_now.then_some("step")} {onclick}>
            <button type="button" class="t" aria-label={t!("Go to {time} s", time)}>{ &time }</button>
            <span class="what">{ &step.text }</span>
        </li>
    }
}

/// Scrolls the list, but not the page around it, until its current row is in view.
fn keep_current_step_in_view(panel: &Element) -> Option<()> {
    let list = panel.query_selector(".say").ok()??;
    let row = list.query_selector(".now").ok()??.get_bounding_client_rect();
    let view = list.get_bounding_client_rect();
    let distance = (row.bottom() - view.bottom()).max(0.0).min(row.top() - view.top());
    list.set_scroll_top(list.scroll_top() + distance.ceil() as i32);
    Some(())
}
