//! The page where a teacher drops the class's hand-ins.

use super::report;
use crate::page::extras::practice::exercises::answers_warning;
use crate::page::header::page_header;
use crate::page::widgets::error_text::error_text_view;
use crate::platform::{self, records};
use gloo_timers::callback::Timeout;
use js_sys::Uint8Array;
use netsplit_practice::homework::{ARCHIVE_MAX, Homework, Marking, Refusal, csv};
use netsplit_text::{capital, t, tn};
use std::collections::VecDeque;
use wasm_bindgen_futures::JsFuture;
use web_sys::{File, FileList, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// How long to mark before yielding to the browser, in milliseconds.
const SLICE_MS: f64 = 40.0;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub homework: Homework,
}

pub enum Event {
    Files(Vec<File>),
    Read(File, Result<Vec<u8>, Refusal>),
    Pasted,
    Continue,
    Stop,
    Choose(String),
    Clear,
    Download(&'static str, fn(&Marking) -> String),
}

pub struct MarkingPage {
    marking: Marking,
    /// The files that haven't been read yet. They are read one at a time, to save memory.
    unread: VecDeque<File>,
    /// The file that is being read.
    reading: Option<File>,
    pasted: NodeRef,
    next_slice: Option<Timeout>,
    /// Makes the browser ask before a reload, while some marks aren't in session storage.
    unload_warning: Option<platform::Listener>,
}

/// Marks are personal data, so they go into session storage, which ends with the tab.
fn storage_key(homework: &Homework) -> String {
    format!("netsplit.marking {} {}", homework.identity(), homework.is_worksheet)
}

impl Component for MarkingPage {
    type Message = Event;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        platform::set_title(&format!("{} · Netsplit", t!("Mark homework")));
        let homework = ctx.props().homework.clone();
        let saved = platform::kept(&storage_key(&homework)).unwrap_or_default();
        let marking = Marking::resume(homework, &saved);
        ctx.link().send_message(Event::Continue);
        MarkingPage {
            marking,
            unread: VecDeque::new(),
            reading: None,
            pasted: NodeRef::default(),
            next_slice: None,
            unload_warning: None,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, event: Event) -> bool {
        match event {
            Event::Files(files) => self.unread.extend(files),
            Event::Read(file, contents) => {
                // The teacher might have stopped in the meantime.
                if self.reading.take_if(|reading| *reading == file).is_some() {
                    self.marking.add(&file.name(), contents);
                }
            }
            Event::Pasted => {
                if let Some(area) = self.pasted.cast::<HtmlTextAreaElement>()
                    && !area.value().is_empty()
                {
                    self.marking.add(t!("Pasted text"), Ok(area.value().into_bytes()));
                    area.set_value("");
                }
            }
            Event::Continue => {}
            Event::Stop => {
                self.marking.stop();
                for file in self.reading.take().into_iter().chain(self.unread.drain(..)) {
                    self.marking.add(&file.name(), Err(Refusal::Stopped));
                }
            }
            Event::Choose(source) => _ = self.marking.choose(&source),
            Event::Clear => {
                if platform::confirm(t!("Remove these hand-ins and their marks from this tab?")) {
                    self.marking = Marking::new(self.marking.homework().clone());
                }
            }
            Event::Download(contents, write) => {
                let name = self.marking.homework().file_name(contents, "csv");
                // If the browser blocks the download, it shows its own message.
                let _ = platform::save_bytes(&name, "text/csv", write(&self.marking).as_bytes());
            }
        }
        self.mark_slice(ctx);
        self.save();
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let homework = self.marking.homework();
        let link = ctx.link();
        // Claiming the event keeps the window's own handler from opening the first file as a log.
        let ondrop = link.batch_callback(|event: DragEvent| {
            let files = files_in(event.data_transfer()?.files().as_ref());
            if files.is_empty() {
                return None;
            }
            event.prevent_default();
            Some(Event::Files(files))
        });
        let onchange = link.callback(|event: web_sys::Event| {
            let field = event.target_unchecked_into::<HtmlInputElement>();
            let files = files_in(field.files().as_ref());
            field.set_value("");
            Event::Files(files)
        });
        html! {
            <div class="catalogue practice homework marking" data-homework="mark" {ondrop}>
                { page_header() }
                <main>
                    <div class="exercise-head">
                        <div><a href={homework.edit_address()}>{ homework.heading() }</a><h1>{ t!("Mark homework") }</h1></div>
                    </div>
                    <div class="marking-inputs">
                        <div class="marking-drop">
                            <p>{ t!("Drop the hand-ins on this page: the students' files, or a zip archive of them.") }</p>
                            <label class="btn primary">{ t!("Choose files") }<input class="unseen" type="file" multiple=true {onchange} /></label>
                            <p class="hint">{ t!("The files stay on your computer. Every answer is checked again, and every run is replayed.") }</p>
                        </div>
                        <div class="marking-paste">
                            <label><span>{ t!("Or paste hand-in links") }</span><textarea ref={&self.pasted} class="field" rows="3" /></label>
                            <button type="button" class="btn" onclick={link.callback(|_| Event::Pasted)}>{ t!("Mark these links") }</button>
                        </div>
                    </div>
                    { self.status_view(ctx) }
                    if self.waiting() == 0 { { report::view(&self.marking, &link.callback(Event::Choose)) } }
                    { limits_view(homework.exam_address()) }
                </main>
            </div>
        }
    }
}

impl MarkingPage {
    fn waiting(&self) -> usize {
        self.marking.waiting() + self.unread.len() + usize::from(self.reading.is_some())
    }

    fn save(&mut self) {
        let key = storage_key(self.marking.homework());
        let is_saved = self.marking.saved().filter(|_| self.waiting() == 0).is_some_and(|text| {
            let text = (self.done() > 0).then_some(text);
            platform::keep(&key, text.as_deref());
            platform::kept(&key) == text
        });
        self.unload_warning = (!is_saved).then(records::ask_before_unloading);
    }

    fn done(&self) -> usize {
        self.marking.marked().len() + self.marking.refused().len()
    }

    /// Marks for one slice of time, and arranges for the work to continue.
    fn mark_slice(&mut self, ctx: &Context<Self>) {
        let deadline = platform::now() + SLICE_MS;
        while platform::now() < deadline && self.marking.step() {}
        let link = ctx.link().clone();
        self.next_slice =
            (self.marking.waiting() > 0).then(|| Timeout::new(0, move || link.send_message(Event::Continue)));
        if self.next_slice.is_none()
            && self.reading.is_none()
            && let Some(file) = self.unread.pop_front()
        {
            self.reading = Some(file.clone());
            ctx.link().send_future(async move { Event::Read(file.clone(), read(&file).await) });
        }
    }

    fn status_view(&self, ctx: &Context<Self>) -> Html {
        let marked = self.marking.marked().len();
        let waiting = self.waiting();
        let done = self.done();
        let download = |label: &'static str, contents, write| {
            html! { <button type="button" class="btn" onclick={ctx.link().callback(move |_| Event::Download(contents, write))}>{ label }</button> }
        };
        html! {
            <p class="buttons marking-status" data-marked={marked.to_string()} data-waiting={waiting.to_string()}>
                <b role="status" aria-busy={(waiting > 0).to_string()}>
                    if done + waiting > 0 { { tn!(marked as u64, "{n} hand-in has been marked.", "{n} hand-ins have been marked.") } }
                </b>
                if waiting > 0 {
                    <progress aria-label={t!("Marking")} max={(done + waiting).to_string()} value={done.to_string()} />
                    <button type="button" class="btn" onclick={ctx.link().callback(|_| Event::Stop)}>{ t!("Stop marking") }</button>
                } else if marked > 0 {
                    { download(t!("Download CSV for a spreadsheet"), "marks", csv::spreadsheet) }
                    { download(t!("Download CSV for a gradebook"), "gradebook", csv::gradebook) }
                }
                if waiting == 0 && done > 0 {
                    <button type="button" class="btn" onclick={ctx.link().callback(|_| Event::Clear)}>{ t!("Clear the marks") }</button>
                    <span class="hint">{ t!("The marks stay until you close this tab.") }</span>
                }
            </p>
        }
    }
}

fn files_in(list: Option<&FileList>) -> Vec<File> {
    (0..).map_while(|index| list?.get(index)).collect()
}

async fn read(file: &File) -> Result<Vec<u8>, Refusal> {
    if file.size() > ARCHIVE_MAX as f64 {
        return Err(Refusal::TooLarge(ARCHIVE_MAX >> 20));
    }
    let buffer = JsFuture::from(file.array_buffer()).await.map_err(|_| Refusal::Unreadable)?;
    Ok(Uint8Array::new(&buffer).to_vec())
}

/// The page at `#/mark`, which doesn't know the homework yet.
#[component]
pub fn AskForLink() -> Html {
    use_effect_with((), |()| platform::set_title(&format!("{} · Netsplit", t!("Mark homework"))));
    let field = use_node_ref();
    let error = use_state(String::new);
    let onsubmit = {
        let field = field.clone();
        let error = error.setter();
        move |event: SubmitEvent| {
            event.prevent_default();
            let link = field.cast::<HtmlInputElement>().map_or_default(|input| input.value());
            match Homework::query_in(&link) {
                Ok(query) => platform::go(&format!("#/mark?{query}")),
                Err(why) => error.set(capital(&why.to_string())),
            }
        }
    };
    html! {
        <div class="catalogue practice homework" data-homework="link">
            { page_header() }
            <main>
                <div class="exercise-head"><div><a href="#/practice">{ t!("Practice") }</a><h1>{ t!("Mark homework") }</h1></div></div>
                <form class="homework-card homework-start" {onsubmit}>
                    <p>{ t!("Paste the link that you gave to your class. Don't use a student's link, because a student could have changed the tasks in it.") }</p>
                    <p class="class-link">
                        <label><span>{ t!("The link to the homework or worksheet") }</span><input ref={field} class="field" autocomplete="off" /></label>
                        <button type="submit" class="btn primary">{ t!("Continue") }</button>
                    </p>
                    <p class="exam-error" role="alert">{ error_text_view(&error) }</p>
                </form>
                { limits_view("#/exam".to_owned()) }
            </main>
        </div>
    }
}

/// Tells teachers what they can't conclude from a mark.
fn limits_view(exam_address: String) -> Html {
    html! {
        <section class="homework-limits">
            <h2>{ t!("What a mark proves") }</h2>
            <p>{ t!("A mark proves that an answer is right. It doesn't prove who found the answer.") }</p>
            <p>{ answers_warning(exam_address) }</p>
        </section>
    }
}
