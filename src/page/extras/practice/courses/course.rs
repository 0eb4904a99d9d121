//! A course as students see it: its weeks, with what they have done so far.

use super::editor::{Editor, blank, own_seed};
use super::progress::{course_progress_view, is_done, set_ticked, tick_view, use_fresh_progress};
use super::recent;
use super::week_editor::activity_name;
use crate::page::header::page_header;
use crate::page::widgets::error_text::error_text_view;
use crate::platform;
use netsplit_practice::course::{
    Activity, Assignment, Contents, Course, CourseAddress, FILE_BYTES_MAX, Source, Week,
};
use netsplit_text::{spoken, t, tn};
use std::rc::Rc;
use yew::platform::spawn_local;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct LoaderProps {
    /// The part of the URL after `#/`.
    pub rest: String,
}

/// Reads the course that a URL names, and shows it, its editor, or the reason why it can't be opened.
#[component]
pub fn CourseLoader(props: &LoaderProps) -> Html {
    let loaded = use_state(|| None);
    let set = loaded.setter();
    use_effect_with(props.rest.clone(), move |rest| {
        let rest = rest.clone();
        spawn_local(async move { set.set(Some(load(&rest).await)) });
    });
    match (*loaded).clone() {
        None => html! { <p id="boot" role="status">{ t!("Loading…") }</p> },
        Some(Ok((course, address))) if address.is_editor => html! { <Editor {course} /> },
        Some(Ok((course, address))) => html! { <CoursePage {course} {address} /> },
        Some(Err(why)) => html! {
            <main class="refusal">
                <div class="card" role="alert">
                    <h1>{ t!("This course can't be opened") }</h1>
                    <p>{ error_text_view(&why) }</p>
                    <p class="buttons"><a class="btn primary" href="#/courses">{ t!("All courses") }</a></p>
                </div>
            </main>
        },
    }
}

async fn load(rest: &str) -> Result<(Rc<Course>, CourseAddress), String> {
    let mut address = CourseAddress::parse(rest)?;
    let read = |text: &str| Course::read(text).map_err(|why| why.to_string());
    let seed = own_seed();
    let course = match &address.source {
        Source::Blank => blank(seed),
        Source::Shipped(shipped) if address.is_editor => Course { seed, ..shipped.course() },
        Source::Shipped(shipped) => shipped.course(),
        Source::Link(text) => read(text)?,
        Source::File(path) => match platform::fetch_text(path).await {
            Ok(text) if text.len() <= FILE_BYTES_MAX => read(&text)?,
            Ok(_) => return Err(super::editor::unreadable(path)),
            Err(why) => return Err(format!("{path}: {why}")),
        },
    };
    // A link to a built-in course has to open even if the course has become shorter.
    address
        .week
        .take_if(|index| matches!(address.source, Source::Shipped(_)) && *index >= course.weeks.len());
    match address.week {
        Some(index) if index >= course.weeks.len() => {
            Err(t!("this course has no week {number}. Remove `week` from the link", number = index + 1))
        }
        _ => Ok((Rc::new(course), address)),
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    course: Rc<Course>,
    address: CourseAddress,
}

#[component]
fn CoursePage(Props { course, address }: &Props) -> Html {
    let contents = use_memo((), |()| Contents::load());
    let update = use_fresh_progress();
    let title = if course.title.is_empty() { t!("Course").to_owned() } else { course.title.clone() };
    let starts = course.starts.as_deref();
    let this_week = starts.and_then(|date| course.week_on_day(platform::days_since(date)));
    let shown_week = address.week.or(this_week);
    use_effect_with((title.clone(), shown_week), |(title, week)| {
        platform::set_title(&format!("{title} · Netsplit"));
        if let Some(index) = week {
            platform::show_element(&heading_id(*index));
        }
    });

    let link_prefix = match &address.source {
        Source::Shipped(shipped) => format!("#/course/{}?", shipped.id),
        Source::File(path) => format!("#/course?from={path}&"),
        Source::Blank | Source::Link(_) => course.address() + "?",
    };
    let is_shipped = matches!(address.source, Source::Shipped(_));
    use_effect_with((link_prefix.clone(), title.clone()), move |(link_prefix, title)| {
        if !is_shipped {
            recent::remember_opened(link_prefix.trim_end_matches(['?', '&']), title);
        }
    });

    let on_tick = Callback::from(move |(assignment, is_ticked): (Assignment, bool)| {
        set_ticked(&assignment, is_ticked);
        update.force_update();
    });
    let week_view = |(index, week): (usize, &Week)| {
        let number = index + 1;
        let is_sitting = matches!(address.source, Source::Shipped(shipped) if shipped.is_self_paced);
        let name = if is_sitting { t!("Sitting {number}", number) } else { t!("Week {number}", number) };
        let date = starts.map(|date| platform::day_and_month(date, 7 * index as u32, spoken().code));
        let assignments = course.assignments(week);
        html! {
            <section class={classes!("week", (shown_week == Some(index)).then_some("current"))}
                data-week={number.to_string()} aria-labelledby={heading_id(index)}>
                <div class="week-words">
                    <p class="course-facts">
                        <a href={format!("{link_prefix}week={number}")}>{ name }</a>
                        if let Some(date) = date { <span>{ date }</span> }
                        if this_week == Some(index) { <b>{ t!("This week") }</b> }
                    </p>
                    <h2 id={heading_id(index)} tabindex="-1">{ if week.title.is_empty() { t!("Week {number}", number) } else { week.title.clone() } }</h2>
                    <p class="course-about">{ &week.note }</p>
                </div>
                <ul>{ for assignments.iter().map(|assignment| assignment_view(assignment, &contents, &on_tick)) }</ul>
            </section>
        }
    };
    let weeks = &course.weeks[shown_week.unwrap_or(0)..];
    let next = weeks.iter().flat_map(|week| course.assignments(week)).find(|assignment| !is_done(assignment));
    html! {
        <div class="catalogue courses one-course">
            { page_header() }
            <main>
                <h1>{ title }</h1>
                <p class="lede">{ &course.about }</p>
                <div class="course-head">
                    if let Some(next) = next {
                        <a class="btn primary" href={next.address.clone()}>{ t!("Next: {title}", title = link_text(&next, &contents)) }</a>
                    }
                    { course_progress_view(course) }
                </div>
                { for course.weeks.iter().enumerate().map(week_view) }
                <footer>
                    <p>{ t!("Your progress stays in this browser, and your teacher can't see it. Tick off worksheets and homework yourself.") }</p>
                    { editor_link(course, &address.source) }
                </footer>
            </main>
        </div>
    }
}

/// The editor leads to the marking page and its answers, so only the course's author is offered it. A built-in
/// course has no homework, and is adapted under a new seed.
fn editor_link(course: &Course, source: &Source) -> Option<Html> {
    let (href, label) = match source {
        Source::Shipped(shipped) => {
            (format!("#/course-editor/{}", shipped.id), t!("For teachers: adapt this course"))
        }
        _ if recent::was_edited(course) => {
            (course.editor_address(), t!("For teachers: edit this course or mark its homework"))
        }
        _ => return None,
    };
    Some(html! { <a class="btn" {href}>{ label }</a> })
}

fn heading_id(index: usize) -> String {
    format!("week-{}", index + 1)
}

fn link_text(Assignment { activity, ids, .. }: &Assignment, contents: &Contents) -> String {
    if activity.is_bundled() {
        activity_name(*activity).to_owned()
    } else {
        contents.title(*activity, &ids[0]).unwrap_or_default()
    }
}

fn assignment_view(
    assignment: &Assignment,
    contents: &Contents,
    on_tick: &Callback<(Assignment, bool)>,
) -> Html {
    let Assignment { activity, ids, address } = assignment;
    let is_done = is_done(assignment);
    let facts = match activity {
        Activity::Lesson => {
            contents.lesson(&ids[0]).map(|lesson| t!("Lesson, {minutes} min", minutes = lesson.minutes))
        }
        Activity::Chapter => Some(t!("Chapter to read").to_owned()),
        Activity::Challenge => contents.challenge(&ids[0]).map(|challenge| {
            tn!(u64::from(challenge.par), "Challenge in {n} action", "Challenge in {n} actions")
        }),
        Activity::Worksheet | Activity::Homework => {
            Some(ids.iter().filter_map(|id| contents.title(*activity, id)).collect::<Vec<_>>().join(" · "))
        }
    };
    let text = link_text(assignment, contents);
    let toggled = (assignment.clone(), !is_done);
    html! {
        <li data-activity={activity.keyword()} data-done={is_done.to_string()}>
            if activity.is_bundled() {
                <input type="checkbox" checked={is_done} aria-label={t!("{title} is done", title = text)}
                    onchange={on_tick.reform(move |_| toggled.clone())} />
            } else {
                { tick_view(is_done) }
            }
            <a href={address.clone()}>{ text }</a>
            <span class="course-facts">{ facts }</span>
        </li>
    }
}
