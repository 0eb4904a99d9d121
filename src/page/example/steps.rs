//! The list of an example's steps, and the field that adds one.

use super::editor::{self, ExampleEditor, Request, Shown};
use super::value_of;
use crate::page::widgets::icons::{self, icon};
use crate::platform;
use netsplit_engine::controls::Playback;
use netsplit_engine::player::Player;
use netsplit_lessons::example::{Choice, Content, Step};
use netsplit_text::t;
use yew::prelude::*;

pub const CAPTION_ID: &str = "example-caption";

pub enum Event {
    Caption(String),
    Add,
    Visit(usize),
    /// These change the step that is being visited.
    Reword(String),
    MakeQuestion,
    Choice(usize, String),
    ToggleRight(usize),
    MoveTo(usize),
    Remove,
}

fn step_id(step: usize) -> String {
    format!("example-step-{step}")
}

fn choice_id(choice: usize) -> String {
    format!("example-choice-{choice}")
}

/// Returns what a form would make of its step. A choice without a text doesn't count.
fn without_blanks(form: &Content) -> Content {
    let mut content = form.clone();
    content.choices.retain(|choice| !choice.text.trim().is_empty());
    content
}

impl ExampleEditor {
    pub(super) fn on_steps_event(&mut self, event: Event, playback: &mut Playback) {
        playback.set_playing(false);
        self.set_up = None;
        match event {
            Event::Caption(text) => self.set_caption(text),
            Event::Add => {
                self.focus = Some(CAPTION_ID.to_owned());
                if !self.caption.trim().is_empty() && self.document.example.is_some() {
                    self.request = Some(Request::AddStep(Content::caption(&*self.caption)));
                }
            }
            Event::Visit(step) => self.visit(Some(step)),
            Event::Reword(text) => self.edit_content("step", |form| form.text = text),
            Event::MakeQuestion => {
                let right = Choice { is_right: true, ..Choice::default() };
                self.edit_content("", |form| form.choices = vec![right, Choice::default()]);
                self.focus = Some(choice_id(0));
            }
            Event::Choice(choice, text) => {
                self.edit_content(&choice_id(choice), |form| form.choices[choice].text = text);
            }
            Event::ToggleRight(choice) => self.edit_content("", |form| form.choices[choice].is_right ^= true),
            Event::MoveTo(place) => {
                let Some((step, _)) = self.selected else { return };
                self.edit("", |example| example.swap(step.min(place)));
                self.visit(Some(place));
                self.focus = Some(step_id(place));
            }
            Event::Remove => {
                let Some((step, _)) = self.selected.take() else { return };
                self.edit("", |example| example.remove(step));
                let next = self.document.steps().len().checked_sub(1).map(|last| step_id(step.min(last)));
                self.focus = next.or_else(|| Some(CAPTION_ID.to_owned()));
            }
        }
    }

    /// Shows a step on the stage and opens its form. Without a step, shows the example's start.
    pub(super) fn visit(&mut self, step: Option<usize>) {
        self.selected =
            step.and_then(|place| Some((place, self.document.steps().get(place)?.content().cloned())));
        self.request = Some(Request::Visit(step));
        self.add_blank_choice();
    }

    pub(super) fn add_step(&mut self, content: Content, playback: &mut Playback) {
        let Some((mut example, ends)) = self.document.example.clone().zip(self.document.ends()) else {
            return;
        };
        let is_question = !content.choices.is_empty();
        // The caption stays in its field until now, because the request might have been overtaken.
        let rest = self.caption.strip_prefix(&content.text).map(str::to_owned);
        let step = example.add_step(ends, &playback.player(), content);
        if let Some(rest) = rest {
            self.set_caption(rest);
        }
        if is_question {
            // *Ask the class* is about to scroll out of view.
            self.focus = Some(step_id(step));
        }
        self.change("", example.text());
        self.kept_actions = editor::actions(playback.player().timeline.applied_inputs());
        self.selected = None;
        self.added = Some(step);
        self.staged_step = Some(step);
        playback.announce_to_screen_reader(t!("Added step {number}.", number = step + 1));
    }

    fn set_caption(&mut self, text: String) {
        self.needs_saving |= text != self.caption;
        self.caption = text;
    }

    /// Whether the step's form has words that the text can't hold yet.
    pub(super) fn has_unfinished_question(&self) -> bool {
        let Some((step, Some(form))) = &self.selected else { return false };
        let Some(saved) = self.document.steps().get(*step).and_then(Step::content) else { return false };
        let form = without_blanks(form);
        let is_new = |choice: &Choice| saved.choices.iter().all(|old| old.text != choice.text.trim());
        let is_reworded =
            !form.text.trim().is_empty() && form.text.split_whitespace().ne(saved.text.split_whitespace());
        !form.is_complete() && (is_reworded || form.choices.iter().any(is_new))
    }

    /// Closes the step's form, unless that would lose something.
    pub(super) fn leave_step(&mut self) {
        if !self.has_unfinished_question() {
            self.selected = None;
        }
    }

    fn edit_content(&mut self, field: &str, change: impl FnOnce(&mut Content)) {
        let Some((step, Some(form))) = &mut self.selected else { return };
        change(form);
        let step = *step;
        let content = without_blanks(form);
        self.add_blank_choice();
        if content.is_complete() {
            self.edit(&format!("{field} {step}"), |example| example.steps[step].set_content(content));
        }
    }

    /// A question always has room for one more choice.
    fn add_blank_choice(&mut self) {
        if let Some((_, Some(form))) = &mut self.selected
            && form.choices.last().is_some_and(|last| !last.text.is_empty())
        {
            form.choices.push(Choice::default());
        }
    }

    pub(super) fn caption_view(&self) -> Html {
        let send = self.send.reform(editor::Event::Steps);
        let add = send.clone();
        let onkeydown = move |event: KeyboardEvent| {
            if event.key() == "Enter" && !event.is_composing() {
                event.prevent_default();
                add.emit(Event::Add);
            }
        };
        html! {
            <>
                <textarea class="field" id={CAPTION_ID} rows="2" aria-label={t!("Caption")} placeholder={t!("What do you want to say here?")} enterkeyhint="done"
                    value={self.caption.clone()} data-own-undo={(!self.caption.is_empty()).then_some("")} {onkeydown}
                    onfocus={send.reform(|event: FocusEvent| Event::Caption(value_of(&event)))}
                    oninput={send.reform(|event: InputEvent| Event::Caption(value_of(&event)))} />
                <button class="btn primary" disabled={self.document.example.is_none()} onclick={send.reform(|_| Event::Add)}>{ t!("Add a step") }</button>
            </>
        }
    }

    pub(super) fn steps_view(&self, player: &Player) -> Html {
        let send = self.send.reform(editor::Event::Steps);
        let step_view = |(place, step): (usize, &Step)| {
            let form = self.selected.as_ref().filter(|(selected, _)| *selected == place);
            let is_question = step.content().is_some_and(|content| !content.choices.is_empty());
            html! {
                <li key={place}>
                    <button class="step-name" id={step_id(place)} aria-current={form.map(|_| "step")} onclick={send.reform(move |_| Event::Visit(place))}>
                        <b class="num">{ place + 1 }</b>{ " " }<span>{ step.label() }</span>
                        if step.begins_new_run() { { " " }<span class="tag">{ t!("New run") }</span> }
                        if is_question { { " " }<span class="tag">{ t!("Question") }</span> }
                    </button>
                    if let Some((_, form)) = form { { self.step_form_view(place, form.as_ref(), &send) } }
                </li>
            }
        };
        html! {
            <div class="example-steps">
                <h2>{ t!("Steps") }</h2>
                if self.document.steps().is_empty() {
                    <p class="hint">{ first_hint(player) }</p>
                }
                <ol aria-label={t!("Steps")}>{ for self.document.steps().iter().enumerate().map(step_view) }</ol>
            </div>
        }
    }

    fn step_form_view(&self, step: usize, form: Option<&Content>, send: &Callback<Event>) -> Html {
        let mover = |label: &'static str, path, to: Option<usize>| {
            let to =
                to.filter(|to| self.document.example.as_ref().is_some_and(|it| it.can_swap(step.min(*to))))?;
            Some(
                html! { <button class="btn small" aria-label={label} title={label} onclick={send.reform(move |_| Event::MoveTo(to))}>{ icon(path) }</button> },
            )
        };
        html! {
            <div class="step-form">
                if let Some(form) = form {
                    <textarea class="field" rows="2" aria-label={t!("Text of step {number}", number = step + 1)} value={form.text.clone()}
                        oninput={send.reform(|event: InputEvent| Event::Reword(value_of(&event)))} />
                    { form.choices.iter().enumerate().map(|(place, choice)| choice_view(place, choice, send)).collect::<Html>() }
                    if !form.choices.is_empty() && !without_blanks(form).is_complete() {
                        <p class="hint">{ t!("A question needs two choices or more. Tick the right ones.") }</p>
                    }
                }
                <div class="step-buttons">
                    if form.is_none() {
                        <button class="btn small" onclick={self.shows(Shown::Text)}>{ t!("Edit its text") }</button>
                    } else if form.is_some_and(|form| form.choices.is_empty()) {
                        <button class="btn small" onclick={send.reform(|_| Event::MakeQuestion)}>{ t!("Make it a question") }</button>
                    }
                    { mover(t!("Move up"), icons::UP, step.checked_sub(1)) }
                    { mover(t!("Move down"), icons::DOWN, Some(step + 1)) }
                    <button class="btn small" onclick={send.reform(|_| Event::Remove)}>{ t!("Remove") }</button>
                </div>
            </div>
        }
    }
}

fn first_hint(player: &Player) -> &'static str {
    if player.world().holds_messages() && player.world().command_gestures().drag == Some("send") {
        t!("To send a message, drag from one node to another. It waits until you deliver it. For any other \
            event, select a node. Add a step wherever you have something to say.")
    } else {
        t!("Play the run, kill nodes or split the network. Add a step wherever you have something to say.")
    }
}

fn choice_view(place: usize, choice: &Choice, send: &Callback<Event>) -> Html {
    let name = t!("Choice {number}", number = place + 1);
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" {
            platform::focus(&choice_id(place + 1));
        }
    };
    html! {
        <div key={place} class="step-choice">
            <input class="field" id={choice_id(place)} aria-label={name.clone()} placeholder={name} value={choice.text.clone()} autocomplete="off" {onkeydown}
                oninput={send.reform(move |event: InputEvent| Event::Choice(place, value_of(&event)))} />
            <label>
                <input type="checkbox" aria-label={t!("Choice {number} is right", number = place + 1)} checked={choice.is_right}
                    onchange={send.reform(move |_| Event::ToggleRight(place))} />
                { t!(correct: "right") }
            </label>
        </div>
    }
}
