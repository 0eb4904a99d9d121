//! *Your examples*: the list of everything that the browser keeps.

use super::drafts::{self, Draft};
use super::editor::{self, ExampleEditor};
use crate::page::widgets::icons::{self, icon};
use crate::page::widgets::own_copy::{StorageAdvice, save_button};
use crate::platform;
use crate::platform::records::{self, Problem};
use netsplit_catalogue::labs;
use netsplit_lessons::example::{Example, Step, link};
use netsplit_text::{spoken, t, tn, tr};
use yew::prelude::*;

pub const BUTTON_ID: &str = "example-list";
const NAME_CHARS_MAX: usize = 60;

pub enum Event {
    Toggle,
    ChangedInOtherTab,
    Delete { id: String, name: String },
}

pub struct Row {
    draft: Draft,
    name: String,
    /// The lab, the number of steps and the date.
    details: String,
    is_readable: bool,
    text: String,
}

pub fn rows() -> Vec<Row> {
    drafts::all().into_iter().map(Row::of).collect()
}

impl Row {
    fn of(draft: Draft) -> Self {
        let text = link::decode(&draft.work.text);
        let is_readable = text.is_ok();
        let text = text.unwrap_or_default();
        let caption = link::decode(&draft.work.caption).ok();
        let example = Example::read(&text).ok();
        let steps = example.as_ref().map_or(0, |example| example.steps.len() as u64);
        let lab = labs::cards().find(|card| lines_after(&text, "lab:").next() == Some(card.id));
        let details = [
            (!is_readable).then(|| t!("Damaged, or saved by a newer version of Netsplit").to_owned()),
            lab.map(|card| tr(card.title).to_owned()),
            (steps > 0).then(|| tn!(steps, "{n} step", "{n} steps")),
            draft.changed_ms.map(|time| platform::date_and_minute(time, spoken().code)),
        ];
        let details = details.into_iter().flatten().collect::<Vec<_>>().join(" · ");
        let name = if is_readable {
            name(&text, example.as_ref(), caption)
        } else {
            t!("Unreadable example").to_owned()
        };
        Row { draft, name, details, is_readable, text }
    }
}

fn lines_after<'a>(text: &'a str, start: &'a str) -> impl Iterator<Item = &'a str> {
    text.lines().filter_map(move |line| line.strip_prefix(start)).map(str::trim)
}

/// Names an example by its title, or else by what it says first, or else by how it starts.
fn name(text: &str, example: Option<&Example>, caption: Option<String>) -> String {
    let untitled = t!("My example");
    let line = |start| lines_after(text, start).next().map(str::to_owned);
    let title = example.map(Example::title).or_else(|| line("# "));
    let names = [
        title.filter(|title| title != untitled && title != "My example"),
        example.and_then(|example| example.steps.first()).map(Step::label),
        caption,
        Some(lines_after(text, "given ").collect::<Vec<_>>().join("; ")),
        line("settings:"),
    ];
    let name = names.iter().flatten().find(|name| !name.trim().is_empty()).map_or(untitled, String::as_str);
    match name.char_indices().nth(NAME_CHARS_MAX) {
        Some((end, _)) => format!("{}…", name[..end].trim_end()),
        None => name.to_owned(),
    }
}

pub fn storage_problem_view() -> Option<Html> {
    let text = match records::problem()? {
        Problem::Full => t!(
            "Your browser's storage is full, so your latest work isn't saved. Delete some of your examples, or \
             press “Share” and save the text."
        ),
        Problem::Unavailable => t!(
            "Your browser doesn't let Netsplit store your examples. Before you close this tab, press “Share” \
             and save the text."
        ),
    };
    Some(html! { <p class="storage-problem" role="alert">{ text }</p> })
}

impl ExampleEditor {
    pub(super) fn on_list_event(&mut self, event: Event) {
        let mut is_open = self.list.is_some();
        match event {
            Event::Toggle => is_open = !is_open,
            Event::ChangedInOtherTab => {}
            Event::Delete { id, name } => {
                if platform::confirm(&t!("Delete “{name}” from this browser? You can't undo this.", name))
                {
                    drafts::delete(&id);
                    self.focus = Some(BUTTON_ID.to_owned());
                }
            }
        }
        self.list = is_open.then(rows);
    }

    pub(super) fn list_view(&self) -> Html {
        let rows_view = |is_undone: bool| -> Html {
            let rows = self.list.iter().flatten().filter(|row| row.draft.is_undone == is_undone);
            rows.map(|row| self.row_view(row)).collect()
        };
        html! {
            <div class="drafts">
                <button class="btn ghost" id={BUTTON_ID} aria-expanded={self.list.is_some().to_string()}
                    onclick={self.send.reform(|_| editor::Event::List(Event::Toggle))}>{ t!("Your examples") }{ icon(icons::DOWN) }</button>
                if let Some(rows) = &self.list {
                    <div>
                        if rows.is_empty() { <p class="hint">{ t!("Your browser keeps every example that you work on, and lists it here.") }</p> } else { <StorageAdvice /> }
                        <ul aria-label={t!("Your examples")}>{ rows_view(false) }</ul>
                        if rows.iter().any(|row| row.draft.is_undone) {
                            <details><summary>{ t!("Versions before Undo") }</summary><ul>{ rows_view(true) }</ul></details>
                        }
                    </div>
                }
            </div>
        }
    }

    fn row_view(&self, Row { draft, name, details, is_readable, text }: &Row) -> Html {
        let delete = {
            let id = draft.id.clone();
            let name = name.clone();
            self.send
                .reform(move |_| editor::Event::List(Event::Delete { id: id.clone(), name: name.clone() }))
        };
        let save = is_readable.then(|| save_button(name, "md", "text/markdown", text.clone()));
        html! {
            <li key={draft.id.clone()}>
                if self.place.draft.as_ref() == Some(draft) {
                    <b>{ name }</b>
                    { save }
                    <span class="hint">{ t!("Currently open") }</span>
                } else {
                    if *is_readable {
                        <a href={draft.work.address(Some(draft))} aria-label={t!("Continue “{title}”", title = name)} onclick={self.asks_before_leaving()}>{ name }</a>
                    } else {
                        <b>{ name }</b>
                    }
                    { save }
                    <button class="btn ghost small" aria-label={t!("Delete “{name}”", name)} onclick={delete}>{ t!("Delete") }</button>
                }
                <p class="hint">{ details }</p>
            </li>
        }
    }
}
