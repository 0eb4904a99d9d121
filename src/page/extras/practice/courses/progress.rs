//! Which assignments the reader has done. This stays in the browser, and counts in every course.

use crate::page::lesson::progress::load_progress;
use crate::page::run::solved_challenges::{is_solved, load_solved_challenges};
use crate::platform;
use netsplit_lessons::progress::Progress;
use netsplit_practice::course::{Activity, Assignment, Course};
use netsplit_text::t;
use yew::prelude::*;

/// The storage key for the ids of the chapters that were read to the end (static/chapters/chapter.js).
const READ: &str = "netsplit.chapters";
/// The storage key for the addresses of the worksheets and homework that the reader has ticked off.
const TICKED: &str = "netsplit.ticked";

fn is_listed(key: &str, word: &str) -> bool {
    platform::stored(key).is_some_and(|list| list.split(' ').any(|known| known == word))
}

pub fn is_done(assignment: &Assignment) -> bool {
    let Assignment { activity, ids, .. } = assignment;
    match activity {
        Activity::Lesson => load_progress(&ids[0]) == Progress::Done,
        Activity::Chapter => is_listed(READ, &ids[0]),
        Activity::Challenge => {
            ids[0].split_once('/').is_some_and(|(lab, id)| is_solved(&load_solved_challenges(), lab, id))
        }
        Activity::Worksheet | Activity::Homework => {
            platform::stored(TICKED).is_some_and(|list| list.split(' ').any(|known| assignment.is_at(known)))
        }
    }
}

/// Ticks off a worksheet or homework, or removes its tick.
pub fn set_ticked(assignment: &Assignment, is_ticked: bool) {
    let before = platform::stored(TICKED).unwrap_or_default();
    let others = before.split_whitespace().filter(|known| !assignment.is_at(known));
    platform::store(
        TICKED,
        &others.chain(is_ticked.then_some(assignment.address.as_str())).collect::<Vec<_>>().join(" "),
    );
}

/// Renders how much of a course is done.
pub fn course_progress_view(course: &Course) -> Html {
    let all: Vec<Assignment> = course.weeks.iter().flat_map(|week| course.assignments(week)).collect();
    progress_view(all.iter().filter(|assignment| is_done(assignment)).count(), all.len())
}

pub fn progress_view(done: usize, all: usize) -> Html {
    html! {
        <p class="course-progress">
            <progress value={done.to_string()} max={all.max(1).to_string()} aria-label={t!("Your progress")} />
            <span>{ t!("{done} of {all} done", done, all) }</span>
        </p>
    }
}

/// Renders a circle that is ticked if something is done.
pub fn tick_view(is_done: bool) -> Html {
    if is_done {
        html! { <span class="done-mark done" role="img" aria-label={t!("done")}>{ "✓" }</span> }
    } else {
        html! { <span class="done-mark" /> }
    }
}

/// Renders the component again when the reader comes back from a chapter or makes progress in another tab.
#[hook]
pub fn use_fresh_progress() -> UseForceUpdateHandle {
    let update = use_force_update();
    let handle = update.clone();
    use_effect_with((), move |()| {
        let listeners = ["pageshow", "storage"].map(|event| {
            let handle = handle.clone();
            platform::listen(event, move |_| handle.force_update())
        });
        move || drop(listeners)
    });
    update
}
