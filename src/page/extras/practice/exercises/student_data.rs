//! What the browser stores about a student, and the button that removes it from a shared computer.

use crate::page::run::visited_run;
use crate::platform::{self, records};
use netsplit_practice::homework::{Homework, StudentId};
use netsplit_text::t;
use yew::prelude::*;

const STUDENT: &str = "netsplit.student";
const HOMEWORK: &str = "netsplit.homework ";
/// How the session storage keys start that hold a student's steps, runs and answers to worksheets.
const IN_THIS_TAB: [&str; 3] = [HOMEWORK, "netsplit.practice ", "netsplit.branches "];

/// Returns the ID that was last used in this browser.
pub fn remembered_id() -> Option<StudentId> {
    StudentId::parse(&platform::stored(STUDENT)?).ok()
}

pub fn remember_id(student: &StudentId) {
    platform::store(STUDENT, student.as_str());
}

/// Returns the key of a student's answers. Its record is empty from the start of the homework to the first answer.
pub fn answers_key(homework: &Homework, student: &StudentId) -> String {
    format!("{HOMEWORK}{} {} {student}", homework.identity(), homework.is_worksheet)
}

/// Removes one student's ID and all their answers. Other students' answers stay.
fn forget(student: &StudentId) {
    let own = format!(" {student}");
    for key in records::keys(HOMEWORK).iter().filter(|key| key.ends_with(&own)) {
        records::remove(key);
    }
    if remembered_id().as_ref() == Some(student) {
        records::remove(STUDENT);
    }
    visited_run::expect_none();
    for prefix in IN_THIS_TAB {
        platform::forget_kept(prefix);
    }
}

pub fn forget_button(student: &StudentId, on_forgotten: Callback<()>) -> Html {
    let student = student.clone();
    let onclick = move |_| {
        let question = t!(
            "Remove the ID {id} and its answers to every homework from this browser? Make sure that you have your link or file first.",
            id = student
        );
        if platform::confirm(&question) {
            forget(&student);
            on_forgotten.emit(());
        }
    };
    html! { <button type="button" class="btn ghost" {onclick}>{ t!("Clear my homework from this computer") }</button> }
}
