//! The course that the reader last opened from a link, and the ones that they have edited. They exist only as
//! links, which are easy to lose.

use crate::page::widgets::own_copy::{StorageAdvice, save_button};
use crate::platform::{self, records};
use netsplit_practice::course::{Course, CourseAddress, Source};
use netsplit_text::t;
use yew::prelude::*;

/// The storage keys. Each value has a line for each course, newest first: its address, a space and its title.
/// An edited course also has a tab and its seed.
const OPENED: &str = "netsplit.course.opened";
const EDITED: &str = "netsplit.course.edited";

pub fn remember_opened(address: &str, title: &str) {
    platform::store(OPENED, &format!("{address} {title}"));
}

/// Lists a course in place of the version that it was edited from. Every other course stays, even one with the same
/// seed: it might come from another file or another tab.
pub fn remember_edited(course: &Course, earlier: &Course) {
    let address = course.editor_address();
    let own = format!("{address} {}\t{}", course.title.trim(), course.seed);
    let others = edited_except(&[&address, &earlier.editor_address()]);
    records::write(EDITED, [vec![own], others].concat().join("\n"));
}

fn edited_except(addresses: &[&str]) -> Vec<String> {
    let is_other = |line: &&str| line.split(' ').next().is_some_and(|address| !addresses.contains(&address));
    records::read(EDITED).unwrap_or_default().lines().filter(is_other).map(str::to_owned).collect()
}

/// Returns whether some version of this course was edited in this browser. The title must match too, because
/// courses that are written by hand can share a seed.
pub fn was_edited(course: &Course) -> bool {
    let own = format!("{}\t{}", course.title, course.seed);
    let stored = records::read(EDITED).unwrap_or_default();
    stored.lines().any(|line| line.split_whitespace().skip(1).eq(own.split_whitespace()))
}

/// Returns the address and the title of each stored course.
fn recall(key: &str) -> Vec<(String, String)> {
    let course = |line: &str| {
        let (address, title) = line.split('\t').next()?.split_once(' ')?;
        Some((address.to_owned(), if title.is_empty() { t!("Course") } else { title }.to_owned()))
    };
    records::read(key).unwrap_or_default().lines().filter_map(course).collect()
}

/// Renders links to the recent courses, if there are any.
#[component]
pub fn RecentCourses() -> Html {
    let update = use_force_update();
    let edited = recall(EDITED);
    html! {
        <>
            for (href, title) in recall(OPENED) {
                <p class="course-head"><a class="btn primary" {href}>{ t!("Continue “{title}”", title) }</a></p>
            }
            if !edited.is_empty() {
                <div class="own-courses">
                    <ul>{ for edited.iter().map(|(address, title)| edited_view(address, title, &update)) }</ul>
                    <StorageAdvice />
                </div>
            }
        </>
    }
}

fn edited_view(address: &str, title: &str, update: &UseForceUpdateHandle) -> Html {
    let source = CourseAddress::parse(address.trim_start_matches("#/")).map(|address| address.source);
    let delete = {
        let address = address.to_owned();
        let question = t!("Delete “{name}” from this browser? You can't undo this.", name = title);
        let update = update.clone();
        move |_| {
            if platform::confirm(&question) {
                records::write(EDITED, edited_except(&[&address]).join("\n"));
                update.force_update();
            }
        }
    };
    html! {
        <li>
            <a class="btn" href={address.to_owned()}>{ t!("Edit “{title}” or mark its homework", title) }</a>
            if let Ok(Source::Link(text)) = source { { save_button(title, "md", "text/markdown", text) } }
            <button type="button" class="btn ghost small" aria-label={t!("Delete “{name}”", name = title)} onclick={delete}>{ t!("Delete") }</button>
        </li>
    }
}
