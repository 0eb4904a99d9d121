//! The practice pages: an overview of the different kinds of exercises, and a page for each exercise.

mod answer_form;
mod as_example;
mod copy_link;
mod exercise;
mod figures;
mod hand_in;
mod header;
mod lab_choice;
mod overview;
mod parts;
mod prepare;
mod run_field;
mod storage;
pub mod student_data;
mod topic;
mod worksheet;

pub use answer_form::{Edit, controls_view, hint};
pub use copy_link::CopyLink;
pub use figures::{InteractiveFigure, PHONE, figures_with_draft};
pub use hand_in::{IdForm, download, hand_in_view};
pub use lab_choice::lab_choice_view;
pub use prepare::load_resources;
pub use run_field::RunField;

use exercise::{ExercisePage, Sequence};
use netsplit_catalogue::languages;
use netsplit_catalogue::lazy::LoadError;
use netsplit_practice::plan::Plan;
use netsplit_practice::{Address, Exam, Task};
use netsplit_text::t;
use overview::Overview;
use topic::TopicPractice;
use yew::prelude::*;

/// Loads the resources for a practice page. Returns an error message if the rest of its URL is invalid.
pub async fn prepare(rest: String) -> Result<Option<String>, LoadError> {
    let address = Address::parse(&rest);
    load_resources(&address.as_ref().map_or_default(Address::labs)).await?;
    // An exercise's topic can be a lab that isn't loaded. Without the translation, its title stays in English.
    let _ = languages::load_catalogue().await;
    Ok(address.err().map(|why| why.to_string()))
}

pub fn page(key: u32, rest: &str) -> Option<Html> {
    let (task, sequence) = match Address::parse(rest).ok()? {
        Address::Overview(among) => return Some(html! { <Overview {key} {among} /> }),
        Address::Topic(lab) => return Some(html! { <TopicPractice {key} {lab} /> }),
        Address::Exercise { kind, level, seed, among } => (
            Task { kind, level, seed: seed.unwrap_or_else(|| crate::platform::random_seed(6)) },
            Sequence::Adaptive(among),
        ),
        Address::Worksheet { items, seed, index } => {
            let plan = Plan { items, variants: 1, seed, ..Plan::default() };
            let tasks: Vec<Task> =
                Exam::of(&plan)?.variants.iter().flatten().map(|problem| problem.task).collect();
            (tasks[index], Sequence::Worksheet { plan, tasks, index })
        }
    };
    Some(html! { <ExercisePage {key} {task} {sequence} /> })
}

/// Warns a teacher that homework has no secret key, and points to an exam for graded work.
pub fn answers_warning(exam_address: String) -> Html {
    html! {
        <>
            { t!("Any student can find the answers to homework, because Netsplit runs entirely in the browser.") }{ " " }
            <a href={exam_address} target="_blank">{ t!("For graded work, export an exam to Moodle.") }</a>
        </>
    }
}
