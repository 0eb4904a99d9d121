//! The speaker's notes window. It runs no simulation of its own, and only displays the status sent by the
//! audience window.

use super::audience::broadcast_channel_name;
use crate::page::widgets::icons::logo;
use crate::page::widgets::keyboard::key_press;
use crate::page::widgets::theme;
use crate::platform::{self, Channel, Listener};
use gloo_timers::callback::Interval;
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_catalogue::route::Route;
use netsplit_draw::class::class;
use netsplit_draw::numbers::clock;
use netsplit_engine::controls::presentation_messages::{
    LessonStatus, MessageFromAudienceWindow, MessageFromSpeakerWindow, NodeStatus, PresentationStatus,
    QuizAnswerOption, SpeakerAction, decode, encode,
};
use netsplit_text::t;
use std::rc::Rc;
use yew::prelude::*;

/// Renders the notes window for the talk named in the route.
type Draw = fn(u32, &Rc<Route>) -> Html;

/// The notes window, loaded lazily with the rest of the talk module.
pub static NOTES: Lazy<Draw> = lazy!(talk: Draw = |key, route| {
    let Route::Notes(name) = &**route else { return Html::default() };
    html! { <SpeakerNotesWindow {key} name={name.clone()} /> }
});

/// Seconds of silence after which the audience window is pinged.
const SILENT: u32 = 3;
/// Seconds of silence after which the audience window is presumed closed.
const LOST: u32 = 8;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The name of the talk.
    pub name: AttrValue,
}

pub enum Event {
    /// A message arrived from the audience window.
    Heard(Vec<u8>),
    /// A second has passed.
    Second,
    /// The speaker requested an action in the audience window.
    Ask(SpeakerAction),
    Key(KeyboardEvent),
    /// The speaker restarted the timer.
    Begin,
    /// A node's checkbox was toggled.
    Tick {
        node: u16,
    },
    /// The speaker asked to partition the ticked nodes from the rest.
    Split,
}

/// The storage key for the latest talk's start time. Storing the time keeps the timer from resetting when the
/// notes window is reopened.
const BEGAN: &str = "netsplit.talk.began";

/// Returns the saved start time of the talk called `name`, if any.
fn began(name: &str) -> Option<f64> {
    platform::stored(BEGAN)?.strip_prefix(name)?.trim().parse().ok()
}

fn remember(name: &str, began: f64) {
    platform::store(BEGAN, &format!("{name} {began:.0}"));
}

pub struct SpeakerNotesWindow {
    channel: Option<Channel>,
    status: Option<Box<PresentationStatus>>,
    /// Seconds since the last message from the audience window.
    silent: u32,
    /// The talk's start time. Like `now`, it is in ms since the Unix epoch.
    began: f64,
    now: f64,
    ticked: Vec<u16>,
    _seconds: Interval,
    _listeners: Vec<Listener>,
}

impl Component for SpeakerNotesWindow {
    type Message = Event;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        platform::set_title(t!("Notes · Netsplit"));
        let heard = ctx.link().clone();
        let second = ctx.link().clone();
        let pressed = ctx.link().clone();
        let channel = Channel::open(&broadcast_channel_name(&ctx.props().name), move |bytes| {
            heard.send_message(Event::Heard(bytes));
        });
        let gone = channel.as_ref().map(Channel::sender);
        let leaving = gone.map(|gone| {
            platform::listen("pagehide", move |_| gone.send(&encode(&MessageFromSpeakerWindow::Gone)))
        });
        let keys = crate::page::run::keys::listen(
            None,
            pressed,
            |notes, key| notes.pressed(key).is_some(),
            Event::Key,
        );
        let notes = SpeakerNotesWindow {
            channel,
            status: None,
            silent: 0,
            began: began(&ctx.props().name).unwrap_or_else(js_sys::Date::now),
            now: js_sys::Date::now(),
            ticked: Vec::new(),
            _seconds: Interval::new(1_000, move || second.send_message(Event::Second)),
            _listeners: [Some(keys), leaving].into_iter().flatten().collect(),
        };
        remember(&ctx.props().name, notes.began);
        notes.tell(&MessageFromSpeakerWindow::Hello);
        notes
    }

    fn update(&mut self, ctx: &Context<Self>, event: Event) -> bool {
        match event {
            Event::Heard(bytes) => return self.hear(&bytes),
            Event::Second => {
                self.now = js_sys::Date::now();
                self.silent += 1;
                if self.silent.is_multiple_of(SILENT) {
                    self.tell(&MessageFromSpeakerWindow::Hello);
                }
            }
            Event::Ask(action) => self.tell(&MessageFromSpeakerWindow::Do(action)),
            Event::Key(key) => {
                if let Some(action) = self.pressed(&key) {
                    self.tell(&MessageFromSpeakerWindow::Do(action));
                }
                return false;
            }
            Event::Begin => {
                self.began = self.now;
                remember(&ctx.props().name, self.began);
            }
            Event::Tick { node } if self.ticked.contains(&node) => {
                self.ticked.retain(|ticked| *ticked != node);
            }
            Event::Tick { node } => self.ticked.push(node),
            Event::Split => {
                let apart = std::mem::take(&mut self.ticked);
                self.tell(&MessageFromSpeakerWindow::Do(SpeakerAction::Split(apart)));
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let ask = ctx.link().callback(Event::Ask);
        html! {
            <div class="notes" data-notes="" data-state={self.connection_state()} onclick={release_focus_after_click}>
                { self.header(ctx) }
                <main>
                    <p class="notes-state" role="status">{ self.connection_text() }</p>
                    if let Some(status) = self.status.as_deref().filter(|_| !self.lost()) {
                        { lesson_notes_view(status, &ask) }
                        { self.audience_summary_view(status, ctx, &ask) }
                        { controls(status, &ask) }
                    }
                </main>
            </div>
        }
    }
}

impl SpeakerNotesWindow {
    fn tell(&self, message: &MessageFromSpeakerWindow) {
        if let Some(channel) = &self.channel {
            channel.send(&encode(message));
        }
    }

    fn hear(&mut self, bytes: &[u8]) -> bool {
        match decode(bytes) {
            Some(MessageFromAudienceWindow::Status(status)) => {
                self.ticked.retain(|ticked| status.nodes.iter().any(|node| node.node == *ticked));
                self.status = Some(status);
                self.silent = 0;
            }
            Some(MessageFromAudienceWindow::Gone) => {
                self.status = None;
                self.silent = LOST;
            }
            None => return false,
        }
        true
    }

    fn lost(&self) -> bool {
        self.silent >= LOST
    }

    fn connection_state(&self) -> &'static str {
        match (&self.status, self.lost()) {
            (_, true) => "alone",
            (Some(_), _) => "together",
            (None, _) => "waiting",
        }
    }

    fn connection_text(&self) -> &'static str {
        match (&self.channel, self.connection_state()) {
            (None, _) => t!("The notes window doesn't work in this browser. Try a different one."),
            (_, "alone") => {
                t!("Can't reach the audience's window. If it's closed, open a lab, start presenter mode and \
                 open the notes from there.")
            }
            (_, "waiting") => t!("Waiting for the audience's window…"),
            _ => "",
        }
    }

    /// Maps a key to a speaker action. Supports the keys of a presentation remote and some of the audience
    /// window's shortcuts.
    fn pressed(&self, event: &KeyboardEvent) -> Option<SpeakerAction> {
        let key = key_press(event).shortcut();
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return None;
        }
        let spot = self.status.as_ref().and_then(|status| status.spot);
        Some(match (&*key, event.shift_key()) {
            ("PageDown", _) => SpeakerAction::Continue,
            ("PageUp", _) => SpeakerAction::Back,
            ("ArrowRight", false) => SpeakerAction::NextStoryLine,
            ("ArrowLeft", false) => SpeakerAction::PreviousStoryLine,
            ("ArrowRight", true) => SpeakerAction::NextMilestone,
            ("ArrowLeft", true) => SpeakerAction::PreviousMilestone,
            (" ", _) => SpeakerAction::Toggle,
            ("b", _) => SpeakerAction::Black,
            ("h", _) => SpeakerAction::Heal,
            ("Escape", _) => SpeakerAction::Spotlight(spot?),
            _ => return None,
        })
    }

    fn header(&self, ctx: &Context<Self>) -> Html {
        let title = self.status.as_ref().map_or(t!("Notes"), |status| &*status.title).to_owned();
        let seconds = ((self.now - self.began) / 1_000.0).max(0.0) as u64;
        html! {
            <header class="top">
                <span class="brand">{ logo() }</span>
                <div class="crumb"><h1>{ title }</h1></div>
                <span class="grow"></span>
                <output class="talk-time mono" aria-label={t!("Time since the talk began")}>{ format!("{}:{:02}", seconds / 60, seconds % 60) }</output>
                <button type="button" class="btn" onclick={ctx.link().callback(|_| Event::Begin)}>{ t!("Restart the timer") }</button>
                <button type="button" class="btn ghost" onclick={Callback::from(|_: MouseEvent| theme::toggle_for_this_window())}>{ t!("Switch theme") }</button>
            </header>
        }
    }

    /// Renders a text summary of what the audience sees, with controls for the nodes and the network.
    fn audience_summary_view(
        &self,
        status: &PresentationStatus,
        ctx: &Context<Self>,
        ask: &Callback<SpeakerAction>,
    ) -> Html {
        let time = clock(status.at as f64);
        let state = match (status.running, status.black) {
            (true, false) => t!("{time}, running", time),
            (false, false) => t!("{time}, paused", time),
            (true, true) => t!("{time}, running, black screen", time),
            (false, true) => t!("{time}, paused, black screen", time),
        };
        html! {
            <section class="notes-seen" aria-labelledby="seen-head">
                <h2 id="seen-head">{ t!("Audience view") }</h2>
                <p class="num" data-seen-time="">{ state }</p>
                <p class="newest">{ status.newest.clone().unwrap_or_default() }</p>
                <ul class="notes-nodes">{ for status.nodes.iter().map(|node| self.node(node, status, ctx, ask)) }</ul>
                if status.more > 0 { <p class="hint">{ t!("and {count} more", count = status.more) }</p> }
                <p class="buttons">
                    <button type="button" class="btn" disabled={self.ticked.is_empty()} onclick={ctx.link().callback(|_| Event::Split)}>{ t!("Split off ticked nodes") }</button>
                    { button(t!("Heal the network"), "", SpeakerAction::Heal, !status.cut, ask) }
                </p>
            </section>
        }
    }

    fn node(
        &self,
        node: &NodeStatus,
        status: &PresentationStatus,
        ctx: &Context<Self>,
        ask: &Callback<SpeakerAction>,
    ) -> Html {
        let number = node.node;
        let lit = status.spot == Some(number);
        let tick = ctx.link().callback(move |_: yew::Event| Event::Tick { node: number });
        let ask_for = |action: SpeakerAction| ask.reform(move |_: MouseEvent| action.clone());
        let (kill, kill_label) = if node.crashed {
            (t!("Restart"), t!("Restart {name}", name = node.name))
        } else {
            (t!("Kill"), t!("Kill {name}", name = node.name))
        };
        html! {
            <li key={number} data-noted={node.name.clone()}>
                <label><input type="checkbox" checked={self.ticked.contains(&number)} onchange={tick} aria-label={t!("Tick {name}", name = node.name)} /><span>{ &node.spoken }</span></label>
                <button type="button" class={class!("btn", "small", lit.then_some("on"))} aria-pressed={lit.to_string()} aria-label={t!("Spotlight on {name}", name = node.name)}
                    onclick={ask_for(SpeakerAction::Spotlight(number))}>{ t!("Spotlight") }</button>
                <button type="button" class="btn small" aria-label={kill_label} onclick={ask_for(SpeakerAction::KillOrRestart(number))}>{ kill }</button>
            </li>
        }
    }
}

/// Space would otherwise press the clicked control again, instead of playing the run. A click without a count comes
/// from the keyboard, which keeps its place.
#[expect(clippy::needless_pass_by_value, reason = "Yew passes events by value")]
fn release_focus_after_click(event: MouseEvent) {
    if event.detail() > 0 {
        platform::blur(":focus");
    }
}

fn button(
    label: &str,
    class: &'static str,
    action: SpeakerAction,
    disabled: bool,
    ask: &Callback<SpeakerAction>,
) -> Html {
    let onclick = ask.reform(move |_: MouseEvent| action.clone());
    html! { <button type="button" class={class!("btn", class)} {disabled} {onclick}>{ label.to_owned() }</button> }
}

/// Renders the current lesson step, its speaker notes and a preview of the next step.
fn lesson_notes_view(status: &PresentationStatus, ask: &Callback<SpeakerAction>) -> Html {
    let Some(lesson) = &status.lesson else {
        return html! {
            <section class="notes-said" aria-label={t!("Lesson")}>
                if !status.about.is_empty() { <div class="speaker"><p>{ &status.about }</p></div> }
                <p class="hint">{ t!("No lesson is open. To get notes, open a lesson in the audience's window.") }</p>
            </section>
        };
    };
    html! {
        <section class="notes-said" aria-label={t!("Lesson")} data-step={lesson.step.to_string()}>
            <h2>{ t!("{heading} (step {step} of {steps})", heading = lesson.heading, step = lesson.step, steps = lesson.steps) }</h2>
            if lesson.off_script {
                <p class="stray">{ t!("The audience's window has left the lesson.") }{ " " }{ button(t!("Back to the lesson"), "primary", SpeakerAction::ReturnToLesson, false, ask) }</p>
            }
            { for lesson.said.iter().map(|line| html! { <p>{ line }</p> }) }
            { quiz_view(lesson) }
            { for lesson.then.iter().map(|line| html! { <p>{ line }</p> }) }
            <h3>{ t!("Notes") }</h3>
            <div class="speaker">
                { for lesson.notes.iter().map(|note| html! { <p>{ note }</p> }) }
                if lesson.notes.is_empty() { <p class="hint">{ t!("No notes for this step.") }</p> }
            </div>
            <h3>{ t!("Next") }</h3>
            <div class="following">
                if let Some((heading, words)) = &lesson.next { <p><b>{ heading }</b></p><p>{ words }</p> } else { <p class="hint">{ t!("This is the last step.") }</p> }
            </div>
        </section>
    }
}

/// Renders the quiz question with the correct answers marked.
fn quiz_view(lesson: &LessonStatus) -> Html {
    let answer = |QuizAnswerOption { right, text, feedback }: &QuizAnswerOption| {
        html! { <li class={class!(right.then_some("right"))}>{ if *right { "✔ " } else { "" } }{ text }<span class="told">{ " " }{ feedback }</span></li> }
    };
    html! {
        if let Some(question) = &lesson.question {
            <p><strong>{ question }</strong></p>
            // Label the answers with letters, as in the audience window.
            <ol class="answers letters">{ for lesson.answers.iter().map(answer) }</ol>
        }
    }
}

/// Renders the playback, navigation and blackout controls for the audience window.
fn controls(status: &PresentationStatus, ask: &Callback<SpeakerAction>) -> Html {
    let (back, next) = match &status.lesson {
        Some(lesson) => (t!("Back"), &*lesson.button),
        None => (t!("Previous milestone"), t!("Next milestone")),
    };
    let play = if status.running { t!("Pause") } else { t!("Play") };
    let black = ask.reform(|_: MouseEvent| SpeakerAction::Black);
    html! {
        <div class="notes-controls" role="group" aria-label={t!("Controls for the audience's window")}>
            { button(back, "", SpeakerAction::Back, false, ask) }
            { button(next, "primary", SpeakerAction::Continue, false, ask) }
            { button(play, "", SpeakerAction::Toggle, false, ask) }
            { button(t!("Step back"), "", SpeakerAction::PreviousStoryLine, false, ask) }
            { button(t!("Step forward"), "", SpeakerAction::NextStoryLine, false, ask) }
            if status.lesson.is_some() {
                { button(t!("Previous milestone"), "", SpeakerAction::PreviousMilestone, false, ask) }
                { button(t!("Next milestone"), "", SpeakerAction::NextMilestone, false, ask) }
            }
            <button type="button" class="btn" aria-pressed={status.black.to_string()} onclick={black}>{ t!("Black screen") }</button>
        </div>
    }
}
