//! A printable sheet of lesson summaries, covering either all topics or a selection, such as the topics of an
//! exam.

use super::print::{paper_header, section_prose, use_paper};
use crate::platform;
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_catalogue::lessons;
use netsplit_catalogue::route::{self, Route};
use netsplit_lesson_format::Lesson;
use netsplit_text::t;
use std::rc::Rc;
use yew::prelude::*;

type Draw = fn(u32, &Rc<Route>) -> Html;

/// The summary sheet, loaded lazily with the lessons.
pub static SUMMARIES: Lazy<Draw> = lazy!(lessons: Draw = |key, route| {
    let Route::Summaries(topics) = &**route else { return Html::default() };
    html! { <Summaries {key} topics={topics.clone()} /> }
});

struct Topic {
    /// The topic's name in URLs, which is the same in every language.
    id: String,
    title: String,
    lessons: Vec<(&'static str, Lesson)>,
}

/// Returns each lesson's id paired with its topic's id.
fn topic_ids() -> impl Iterator<Item = (&'static str, String)> {
    lessons::ids()
        .zip(lessons::topics().into_iter().map(|topic| topic.to_ascii_lowercase().replace(' ', "-")))
}

/// Returns the URL of the summary sheet for a lesson's topic, or for all topics if the lesson isn't built in.
pub(super) fn address_for(lesson: &str) -> String {
    let topic = topic_ids().find(|(id, _)| *id == lesson).map(|(_, topic)| topic);
    route::summaries_address(topic.as_slice())
}

fn topics() -> Vec<Topic> {
    let mut topics: Vec<Topic> = Vec::new();
    for (id, slug) in topic_ids() {
        let Some(lesson) = lessons::find(id) else { continue };
        match topics.iter_mut().find(|topic| topic.id == slug) {
            Some(topic) => topic.lessons.push((id, lesson)),
            None => topics.push(Topic { id: slug, title: lesson.topic.clone(), lessons: vec![(id, lesson)] }),
        }
    }
    topics
}

#[derive(Properties, PartialEq)]
struct Props {
    topics: Vec<String>,
}

#[component]
fn Summaries(props: &Props) -> Html {
    use_paper();
    use_effect_with((), |()| platform::set_title(&format!("{} · Netsplit", t!("Summaries"))));
    let all = use_memo((), |()| topics());
    let chosen_ids = use_state(|| props.topics.clone());
    let is_chosen = |topic: &Topic| chosen_ids.contains(&topic.id);
    let choice = |topic: &Topic| {
        let toggled = all.iter().filter(|other| is_chosen(other) != (other.id == topic.id));
        let toggled = toggled.map(|other| other.id.clone()).collect::<Vec<_>>();
        let set = chosen_ids.setter();
        let onclick = Callback::from(move |_: MouseEvent| {
            platform::set_address(&route::summaries_address(&toggled));
            set.set(toggled.clone());
        });
        html! { <button type="button" class="btn" aria-pressed={is_chosen(topic).to_string()} {onclick}>{ &topic.title }</button> }
    };
    let shows_all = !all.iter().any(is_chosen);
    html! {
        <div class="handout" data-summaries="">
            { paper_header("#/lessons".to_owned(), t!("All lessons"), true) }
            <main>
                <h1>{ t!("Summaries") }</h1>
                <p class="lede">{ t!("The terms and formulas of each lesson, and an exam question to test yourself.") }</p>
                <fieldset>
                    <legend>{ t!("My exam is on …") }</legend>
                    <p class="buttons">{ for all.iter().map(choice) }</p>
                </fieldset>
                { for all.iter().filter(|topic| shows_all || is_chosen(topic)).map(topic_view) }
            </main>
        </div>
    }
}

fn topic_view(topic: &Topic) -> Html {
    let summary = |(id, lesson): &(&'static str, Lesson)| {
        let [points, question, answer] = lesson.summary.as_ref()?;
        Some(html! {
            <article class="recap" data-summary={*id}>
                <h3><a href={route::lesson_address(id, 0)}>{ &lesson.title }</a></h3>
                { section_prose(points) }
                <h4>{ &question.heading }</h4>
                { section_prose(question) }
                <div class="model"><h4>{ &answer.heading }</h4>{ section_prose(answer) }</div>
            </article>
        })
    };
    html! {
        <section key={&*topic.id} class="recaps">
            <h2>{ &topic.title }</h2>
            { for topic.lessons.iter().filter_map(summary) }
        </section>
    }
}
