//! The page that the class's link opens. It asks for the student's ID and keeps their answers in the browser.

use super::work::Work;
use crate::page::extras::practice::exercises::IdForm;
use crate::page::extras::practice::exercises::student_data::{answers_key, remember_id, remembered_id};
use crate::page::header::page_header;
use crate::platform::{self, records};
use netsplit_practice::homework::{HandIn, Homework, StudentId};
use netsplit_text::{t, tn};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub homework: Homework,
    /// The answers in the link, if the link is a hand-in.
    pub linked: Option<HandIn>,
}

#[component]
pub fn StudentPage(Props { homework, linked }: &Props) -> Html {
    use_effect_with(homework.heading().to_owned(), |title| {
        platform::set_title(&format!("{title} · Netsplit"));
    });
    let linked = use_state(|| linked.clone());
    // A student who has already started goes straight back to their work.
    let student = use_state(|| match &*linked {
        Some(hand_in) => Some(hand_in.student.clone()),
        None => remembered_id().filter(|id| records::read(&answers_key(homework, id)).is_some()),
    });
    let is_unsaved = use_state_eq(|| records::problem().is_some());
    // When another tab saves answers, this tab shows them, because its next edit would otherwise erase them.
    let revision = use_state_eq(String::new);
    let watched = student.as_ref().map(|id| answers_key(homework, id));
    let set_student = student.setter();
    let set_revision = revision.setter();
    use_effect_with(watched, move |key| {
        let listener = key.clone().map(|key| {
            platform::listen("storage", move |event| {
                let changed = js_sys::Reflect::get(event, &"key".into()).ok().and_then(|key| key.as_string());
                match records::read(&key) {
                    _ if changed.as_ref() != Some(&key) => {}
                    Some(answers) => set_revision.set(answers),
                    // The student has cleared their homework in the other tab.
                    None => set_student.set(None),
                }
            })
        });
        move || drop(listener)
    });
    let leave_link = {
        let linked = linked.setter();
        let address = homework.address();
        move || {
            platform::set_address(&address);
            linked.set(None);
        }
    };
    let body = match &*student {
        None => {
            let started = homework.clone();
            let on_id = Callback::from(move |id| {
                let key = answers_key(&started, &id);
                if records::read(&key).is_none() {
                    platform::store(&key, "");
                }
                student.set(Some(id));
            });
            start_view(homework, on_id)
        }
        Some(id) => {
            let key = answers_key(homework, id);
            let saved = (*linked).clone().or_else(|| HandIn::read(&records::read(&key)?).ok());
            let notice = if *is_unsaved {
                Some(t!(
                    "Your browser isn't saving your answers. Before you leave, copy the link under “Hand in”."
                ))
            } else {
                linked.is_some().then(|| t!("These answers come from the link. If you change an answer, any answers that this browser has saved for this ID are overwritten."))
            };
            let on_change = {
                let leave_link = leave_link.clone();
                let homework = homework.clone();
                let revision = revision.setter();
                move |mut hand_in: HandIn| {
                    // The answers might come from an older link.
                    let earlier = records::read(&key).and_then(|text| HandIn::read(&text).ok());
                    let has_kept =
                        earlier.is_some_and(|earlier| hand_in.keep_solved_runs(&homework, &earlier));
                    records::write(&key, hand_in.encode());
                    remember_id(&hand_in.student);
                    is_unsaved.set(records::problem().is_some());
                    leave_link();
                    if has_kept {
                        revision.set(hand_in.encode());
                    }
                }
            };
            let forget = student.setter();
            let on_other_id = Callback::from(move |()| {
                leave_link();
                forget.set(None);
            });
            html! { <Work key={(*revision).clone()} homework={homework.clone()} student={id.clone()} {saved} {notice} {on_change} on_other_id={Some(on_other_id)} /> }
        }
    };
    html! { <div class="catalogue practice homework" data-homework="student">{ page_header() }<main>{ body }</main></div> }
}

fn start_view(homework: &Homework, on_id: Callback<StudentId>) -> Html {
    html! {
        <div class="homework-start">
            <div class="exercise-head"><h1>{ homework.heading() }</h1></div>
            <p>{ tn!(homework.task_count() as u64, "This homework has {n} task and is worth {points}.",
                "This homework has {n} tasks and is worth {points}.", points = homework.worth()) }</p>
            <ol>{ for homework.task_titles().into_iter().map(|title| html! { <li>{ title }</li> }) }</ol>
            <section class="homework-card">
                if !homework.is_worksheet && !homework.items.is_empty() {
                    <p>{ t!("Your ID decides the numbers in your exercises, so check it carefully. Capital letters and spaces don't matter.") }</p>
                }
                <IdForm button={t!("Start the homework")} {on_id} />
            </section>
            <p class="hint">
                { t!("Your answers stay in this browser, so you can leave and come back. Nothing is sent to your teacher until you \
                    hand in your link or file.") }
            </p>
        </div>
    }
}
