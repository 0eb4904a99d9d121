//! *Edit as text*. The text area lies over an invisible copy of its lines, which carries their numbers and marks.

use super::editor::{self, ExampleEditor, Shown};
use super::value_of;
use crate::platform;
use netsplit_draw::class::class;
use netsplit_lessons::check::Finding;
use netsplit_lessons::example::TEXT_MAX;
use netsplit_text::t;
use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

const AREA_ID: &str = "example-text";
/// A stranger's text could consist of nothing but line breaks or mistakes.
const NUMBERED_LINES_MAX: usize = 3_000;
const MISTAKES_MAX: usize = 10;

pub enum Event {
    /// The text has changed, and the cursor is on this line.
    Typed {
        text: String,
        line: u32,
    },
    Cursor {
        line: u32,
    },
    GoToLine(u32),
}

/// Returns the line of the cursor in the text area that fired an event.
fn cursor_line(event: &web_sys::Event) -> u32 {
    let area = event.target_unchecked_into::<HtmlTextAreaElement>();
    let cursor = area.selection_start().ok().flatten().unwrap_or(0) as usize;
    1 + area.value().encode_utf16().take(cursor).filter(|unit| *unit == u16::from(b'\n')).count() as u32
}

/// Focuses the text area, with the cursor at the start of a line.
pub fn put_cursor(text: &str, line: u32) {
    let area = web_sys::window().and_then(|window| window.document()?.get_element_by_id(AREA_ID));
    let Some(area) = area.map(JsCast::unchecked_into::<HtmlTextAreaElement>) else { return };
    let before = text.lines().take(line.saturating_sub(1) as usize);
    let cursor = before.map(|line| line.encode_utf16().count() + 1).sum::<usize>() as u32;
    let _ = area.set_selection_range(cursor, cursor);
    let _ = area.focus();
    platform::scroll_to(&format!(".text-lines > :nth-child({})", line.saturating_sub(2).max(1)));
}

impl ExampleEditor {
    pub(super) fn on_text_event(&mut self, event: Event) {
        self.set_up = None;
        let line = match event {
            Event::Typed { text, line } => {
                self.change(&format!("{AREA_ID} {line}"), text);
                line
            }
            Event::Cursor { line } => line,
            Event::GoToLine(line) => {
                self.shown = Shown::Text;
                self.cursor_line = Some(line);
                line
            }
        };
        self.visit(self.document.step_at(line));
    }

    pub(super) fn text_view(&self) -> Html {
        let send = self.send.reform(editor::Event::Text);
        let document = &self.document;
        let current = self.selected.as_ref().map(|(step, _)| *step).or(self.added);
        let line_view = |(line, number): (&str, u32)| {
            let is_wrong = document.mistakes.iter().take(MISTAKES_MAX).any(|it| it.place.line == number);
            let is_current = current.is_some() && document.step_at(number) == current;
            html! { <div class={class!(is_wrong.then_some("wrong"), is_current.then_some("current"))}>{ line }</div> }
        };
        let is_wrong = !document.mistakes.is_empty();
        html! {
            <div class="example-text">
                <div class="text-lines" translate="no" aria-hidden="true">{ for document.text.splitn(NUMBERED_LINES_MAX, '\n').zip(1..).map(line_view) }</div>
                <textarea id={AREA_ID} aria-label={t!("Text of the example")} value={document.text.clone()} maxlength={TEXT_MAX.to_string()}
                    spellcheck="false" autocapitalize="off" aria-invalid={is_wrong.then_some("true")} aria-describedby="example-mistakes"
                    data-own-undo={self.last_field.starts_with(AREA_ID).then_some("")}
                    oninput={send.reform(|event: InputEvent| Event::Typed { text: value_of(&event), line: cursor_line(&event) })}
                    onclick={send.reform(|event: MouseEvent| Event::Cursor { line: cursor_line(&event) })}
                    onkeyup={send.reform(|event: KeyboardEvent| Event::Cursor { line: cursor_line(&event) })} />
            </div>
        }
    }

    pub(super) fn mistakes_view(&self) -> Html {
        let mistake_view = |mistake: &Finding| {
            let line = mistake.place.line.max(1);
            let by_step = self.document.describe_by_step(mistake).filter(|_| self.shown != Shown::Text);
            let words = by_step.unwrap_or_else(|| t!("Line {line}: {why}.", line, why = mistake.why));
            let onclick = self.send.reform(move |_| editor::Event::Text(Event::GoToLine(line)));
            html! { <li><button {onclick}>{ words }</button></li> }
        };
        html! {
            <ul class="example-mistakes" id="example-mistakes" aria-label={t!("Mistakes")}>
                { for self.document.mistakes.iter().take(MISTAKES_MAX).map(mistake_view) }
            </ul>
        }
    }
}
