//! The page on which a teacher puts a course together. The address always holds the current course, so a
//! reload loses nothing.

use super::recent;
use super::week_editor::WeekEditor;
use crate::page::header::page_header;
use crate::page::widgets::error_text::error_text_view;
use crate::platform::{self, records};
use netsplit_practice::course::{Contents, Course, FILE_BYTES_MAX, SHIPPED, WEEKS_MAX, Week};
use netsplit_practice::plan::{INSTRUCTIONS_MAX, TITLE_MAX};
use netsplit_text::{spoken, t};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub course: Rc<Course>,
}

pub struct Editor {
    course: Course,
    contents: Rc<Contents>,
    /// The course as it was before a week was removed or another course was opened.
    undo: Option<Course>,
    /// The result of copying the link, or the reason why a file can't be opened.
    notice: Option<Result<&'static str, String>>,
}

pub enum Msg {
    Title(String),
    About(String),
    Start(String),
    SetWeek(usize, Week),
    AddWeek,
    /// Swaps the week at this index with the next one.
    SwapWeeks(usize),
    RemoveWeek(usize),
    Undo,
    Opened(Result<Course, String>),
    Copied,
}

impl Component for Editor {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        platform::set_title(&format!("{} · Netsplit", t!("Make a course")));
        Editor {
            course: (*ctx.props().course).clone(),
            contents: Rc::new(Contents::load()),
            undo: None,
            notice: None,
        }
    }

    fn update(&mut self, _: &Context<Self>, msg: Msg) -> bool {
        let before = self.course.clone();
        let course = &mut self.course;
        let undo = self.undo.take();
        self.notice = None;
        let is_other_course = matches!(msg, Msg::Opened(Ok(_)));
        match msg {
            Msg::Title(title) => course.title = title,
            Msg::About(about) => course.about = about,
            Msg::Start(date) => course.set_start(&date),
            Msg::SetWeek(index, week) => course.weeks[index] = week,
            Msg::AddWeek => course.weeks.push(Week::default()),
            Msg::SwapWeeks(index) => course.weeks.swap(index, index + 1),
            Msg::RemoveWeek(index) => {
                self.undo = Some(course.clone());
                course.weeks.remove(index);
            }
            Msg::Undo => *course = undo.unwrap_or_else(|| course.clone()),
            Msg::Opened(Ok(opened)) => {
                let replaced = std::mem::replace(course, opened);
                if replaced != blank(replaced.seed) {
                    recent::remember_edited(&replaced, &replaced);
                }
                self.undo = Some(replaced);
            }
            Msg::Opened(Err(why)) => self.notice = Some(Err(why)),
            Msg::Copied => self.notice = Some(Ok(t!("The link is copied."))),
        }
        platform::set_address(&self.course.editor_address());
        recent::remember_edited(&self.course, if is_other_course { &self.course } else { &before });
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let course = &self.course;
        let link = ctx.link();
        let week_view = |(index, week): (usize, &Week)| {
            html! {
                <WeekEditor number={index + 1} week={week.clone()} contents={self.contents.clone()}
                    date={course.starts.as_deref().map(|date| platform::day_and_month(date, 7 * index as u32, spoken().code))}
                    homework={course.homework_addresses(week)}
                    on_change={link.callback(move |week| Msg::SetWeek(index, week))}
                    on_earlier={(index > 0).then(|| link.callback(move |_| Msg::SwapWeeks(index - 1)))}
                    on_later={(index + 1 < course.weeks.len()).then(|| link.callback(move |_| Msg::SwapWeeks(index)))}
                    on_remove={link.callback(move |_| Msg::RemoveWeek(index))} />
            }
        };
        let typed =
            |msg: fn(String) -> Msg| link.callback(move |event: InputEvent| msg(input_of(&event).value()));
        let templates = SHIPPED.iter().map(|shipped| {
            let template = shipped.course();
            let title = template.title.clone();
            let onclick =
                link.callback(move |_| Msg::Opened(Ok(Course { seed: own_seed(), ..template.clone() })));
            html! { <button type="button" class="btn" {onclick}>{ title }</button> }
        });
        html! {
            <div class="catalogue courses course-editor">
                { page_header() }
                <main>
                    <h1>{ t!("Make a course") }</h1>
                    <p class="lede">
                        { t!("Add topics to each week, and give your class the link. The link contains the whole course, so \
                            every change makes a new link.") }
                    </p>
                    <p class="buttons templates"><span>{ t!("Start from:") }</span>{ for templates }{ open_file_view(ctx) }</p>
                    if let Some(Err(why)) = &self.notice { <p class="course-error" role="alert">{ error_text_view(why) }</p> }
                    if records::problem().is_some() {
                        <p class="course-error" role="alert">{ t!("Your browser isn't saving this course. Before you leave, copy its link.") }</p>
                    }
                    <div class="course-fields">
                        <label>{ t!("Title of the course") }
                            <input class="field" value={course.title.clone()} maxlength={TITLE_MAX.to_string()} oninput={typed(Msg::Title)} />
                        </label>
                        <label>{ t!("First day of week 1 (optional)") }
                            <input class="field" type="date" max="9999-12-31" value={course.starts.clone()}
                                onchange={link.callback(|event: Event| Msg::Start(input_of(&event).value()))} />
                        </label>
                        <label class="wide">{ t!("Introduction (optional)") }
                            <input class="field" value={course.about.clone()} maxlength={INSTRUCTIONS_MAX.to_string()} oninput={typed(Msg::About)} />
                        </label>
                    </div>
                    { for course.weeks.iter().enumerate().map(week_view) }
                    { self.toolbar_view(ctx) }
                </main>
            </div>
        }
    }
}

impl Editor {
    fn toolbar_view(&self, ctx: &Context<Self>) -> Html {
        let address = self.course.address();
        let text = self.course.to_string();
        let link = ctx.link();
        let full_address = platform::full_address(&address);
        let copied = link.callback(|()| Msg::Copied);
        let copy = move |_| {
            let copied = copied.clone();
            platform::copy_then(&full_address, move || copied.emit(()));
        };
        // If the browser blocks the download, it shows its own message.
        let save = move |_| drop(platform::save_text("course.md", "text/markdown", &text));
        html! {
            <p class="buttons course-toolbar">
                <button type="button" class="btn" disabled={self.course.weeks.len() >= WEEKS_MAX} onclick={link.callback(|_| Msg::AddWeek)}>
                    { t!("Add a week") }
                </button>
                if self.undo.is_some() { <button type="button" class="btn" onclick={link.callback(|_| Msg::Undo)}>{ t!("Undo") }</button> }
                <span class="grow" role="status">{ self.notice.clone().and_then(Result::ok) }</span>
                <button type="button" class="btn" onclick={save}>{ t!("Save as a file") }</button>
                <a class="btn" href={address}>{ t!("View as a student") }</a>
                <button type="button" class="btn primary" onclick={copy}>{ t!("Copy the link for your class") }</button>
            </p>
        }
    }
}

/// With its own seed, a teacher's course has other numbers in its exercises than anybody else's.
pub fn own_seed() -> u64 {
    platform::random_seed(9)
}

pub fn blank(seed: u64) -> Course {
    Course { seed, weeks: vec![Week::default()], ..Course::default() }
}

fn input_of(event: &Event) -> HtmlInputElement {
    event.target_unchecked_into()
}

fn open_file_view(ctx: &Context<Editor>) -> Html {
    let link = ctx.link().clone();
    let onchange = move |event: Event| {
        let field = input_of(&event);
        let Some(file) = field.files().and_then(|files| files.get(0)) else { return };
        // Otherwise choosing the same file again, after correcting it, would do nothing.
        field.set_value("");
        link.send_future(async move { Msg::Opened(read_file(file).await) });
    };
    html! { <label class="btn">{ t!("A course file…") }<input type="file" class="unseen" accept=".md,.txt" {onchange} /></label> }
}

async fn read_file(file: web_sys::File) -> Result<Course, String> {
    if file.size() > FILE_BYTES_MAX as f64 {
        return Err(unreadable(&file.name()));
    }
    let text =
        platform::read_text(&file).await.map_err(|why| t!("{file}: {why}.", file = file.name(), why))?;
    Course::read(&text).map_err(|why| format!("{}, {why}", file.name()))
}

pub fn unreadable(file: &str) -> String {
    t!(
        "{file} can't be opened. Choose a course file of up to {limit} KB.",
        file,
        limit = FILE_BYTES_MAX / 1_000
    )
}
