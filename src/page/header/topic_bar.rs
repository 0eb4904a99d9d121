//! The bar that joins a topic's lab, lessons, chapter and practice. `xtask/src/chapter_frame.rs` writes the same
//! bar into the chapters.

use crate::page::plugins;
use crate::platform;
use netsplit_catalogue::{labs, lessons, route};
use netsplit_draw::class::class;
use netsplit_engine::extras::Extra;
use netsplit_text::{t, tr};
use yew::prelude::*;

/// Titles are sized in steps of this many characters (static/styles/topic.css).
const TITLE_STEP: usize = 14;

/// A page of a topic that the program shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum TopicPage {
    Lab,
    Lesson,
    Practice,
}

impl TopicPage {
    /// Returns the address that opens the page afresh.
    pub fn address(self, lab: &str) -> String {
        match self {
            TopicPage::Lab => format!("#/{lab}"),
            TopicPage::Lesson => lessons::teaching(lab)
                .next()
                .map_or_else(|| "#/lessons".to_owned(), |id| route::lesson_address(id, 0)),
            TopicPage::Practice => format!("#/practice?topic={lab}"),
        }
    }
}

pub fn topic_bar_view(lab: &str, current: TopicPage) -> Html {
    let title = labs::cards().find(|card| card.id == lab).map_or("", |card| tr(card.title));
    let has_lesson = current == TopicPage::Lesson || lessons::teaching(lab).next().is_some();
    let length = (title.chars().count() / TITLE_STEP).to_string();
    html! {
        <nav class="topic-bar" aria-label={t!("Topic")} data-length={length}>
            if current == TopicPage::Lab { <h1 class="topic-title">{ title }</h1> } else { <p class="topic-title">{ title }</p> }
            <div class="topic-links">
                { link(lab, TopicPage::Lab, current) }
                if has_lesson { { link(lab, TopicPage::Lesson, current) } }
                { study_links(lab, current) }
            </div>
        </nav>
    }
}

/// Renders the links to the chapter and the exercises, which a lab on a small screen has in its title's menu.
pub fn study_links(lab: &str, current: TopicPage) -> Html {
    let card = labs::cards().find(|card| card.id == lab);
    let has_chapter = card.is_some_and(|card| card.has_chapter);
    let has_practice = current == TopicPage::Practice || card.is_some_and(|card| card.has_challenges);
    html! {
        <>
            if has_chapter { <a href={route::chapter_address(lab) + &platform::query_string()}>{ t!("Chapter") }</a> }
            if has_practice && plugins::has(Extra::Practice) { { link(lab, TopicPage::Practice, current) } }
        </>
    }
}

fn link(lab: &str, page: TopicPage, current: TopicPage) -> Html {
    let (name, class) = match page {
        TopicPage::Lab => (t!("Lab"), None),
        TopicPage::Lesson => (t!("Lesson"), Some("to-lesson")),
        TopicPage::Practice => (t!("Practice"), None),
    };
    let plain = page.address(lab);
    let is_current = page == current;
    // From an exercise, *Practice* leads up to the topic's list.
    let href = match page {
        TopicPage::Practice if is_current => Some(plain),
        _ => (!is_current).then(|| platform::resuming_address(&plain)),
    };
    html! { <a class={class!(class)} {href} aria-current={is_current.then_some("page")}>{ name }</a> }
}
