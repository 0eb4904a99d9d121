//! The header of the practice pages that belong to one lab.

use crate::page::header::topic_bar::{TopicPage, topic_bar_view};
use crate::page::header::{HeaderExtras, header_view};
use crate::platform;
use yew::prelude::*;

/// Renders the site's header and the topic's bar on a practice page, and bookmarks that page.
pub fn practice_header(lab: &'static str) -> Html {
    html! { <PracticeHeader {lab} /> }
}

#[derive(Properties, PartialEq)]
struct Props {
    lab: &'static str,
}

#[component]
fn PracticeHeader(props: &Props) -> Html {
    let _listeners =
        use_memo(props.lab, |lab| platform::bookmark_on_leaving(TopicPage::Practice.address(lab), || None));
    html! {
        <>
            { header_view(HeaderExtras { title: Some(String::new()), is_shared: true, ..HeaderExtras::default() }) }
            { topic_bar_view(props.lab, TopicPage::Practice) }
        </>
    }
}
