//! The end of a worksheet, where a student gets something to hand in.

use super::hand_in::{IdForm, hand_in_view};
use super::storage;
use super::student_data::forget_button;
use crate::platform;
use netsplit_practice::homework::{HandIn, Homework, StudentId, Variant};
use netsplit_text::{t, tn};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub worksheet: Homework,
}

#[component]
pub fn WorksheetHandIn(Props { worksheet }: &Props) -> Html {
    let hand_in = use_state(|| None::<HandIn>);
    let on_id = {
        let worksheet = worksheet.clone();
        let hand_in = hand_in.setter();
        move |id| hand_in.set(first_answers(&worksheet, &id))
    };
    let open =
        hand_in.iter().flat_map(|it| it.answers.iter().flatten()).filter(|answer| answer.is_none()).count();
    html! {
        <section class="exercise-end worksheet-hand-in">
            <h2>{ t!("Hand in") }</h2>
            <p>{ t!("If your teacher collects this worksheet, give them a link or a file. Both contain your first answer to each question.") }</p>
            <IdForm button={t!("Get my link")} {on_id} />
            <div role="status">
                if open > 0 {
                    <p>{ tn!(open as u64, "{n} question has no answer. Only the answers that you gave in this tab are included.",
                        "{n} questions have no answer. Only the answers that you gave in this tab are included.") }</p>
                }
            </div>
            if let Some(hand_in) = &*hand_in {
                { hand_in_view(worksheet, hand_in, false) }
                <p class="buttons">{ forget_button(&hand_in.student, Callback::from(|()| platform::reload())) }</p>
            }
        </section>
    }
}

/// Collects the first answers, because a student gets an explanation after each attempt.
fn first_answers(worksheet: &Homework, student: &StudentId) -> Option<HandIn> {
    let variant = Variant::new(worksheet, student).ok()?;
    let mut hand_in = variant.blank();
    for (answers, problem) in hand_in.answers.iter_mut().zip(&variant.problems) {
        *answers = storage::load_attempt(problem.task)?.first_answers();
    }
    Some(hand_in)
}
