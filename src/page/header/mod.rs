//! The header of every page.

pub mod find;
pub mod language;
pub mod topic_bar;

use crate::page::header::find::SearchBox;
use crate::page::header::language::language_picker_view;
use crate::page::plugins;
use crate::page::widgets::icons::{self, icon, logo};
use crate::page::widgets::menu::Menu;
use crate::page::widgets::theme;
use crate::platform::{self, saved_file};
use netsplit_catalogue::route::ExerciseVisit;
use netsplit_draw::class::class;
use netsplit_engine::extras::Extra;
use netsplit_text::t;
use yew::prelude::*;

/// What a page adds to the common header.
#[derive(Default)]
pub struct HeaderExtras {
    pub skip_link: Html,
    /// Replaces the site's name on small screens and in presenter mode.
    pub title: Option<String>,
    pub buttons: Html,
    /// Entries at the top of the menu.
    pub menu: Html,
    /// Whether the page belongs to *Your code*, which the link to a moment doesn't reveal.
    pub is_own_code: bool,
    /// Whether the page's own title and links stand in the header, which sends the sections to the menu.
    pub is_shared: bool,
}

/// Renders the header of a page that adds nothing to it.
pub fn page_header() -> Html {
    header_view(HeaderExtras::default())
}

pub fn header_view(extras: HeaderExtras) -> Html {
    let HeaderExtras { skip_link, title, buttons, menu, is_own_code, is_shared } = extras;
    let toggle = Callback::from(|_: MouseEvent| theme::toggle_and_save());
    let home = saved_file::start().unwrap_or_else(|| "#/".to_owned());
    let brand = if is_shared {
        html! { <a class="brand" href={home}>{ logo() }{ "Netsplit" }</a> }
    } else {
        // The name isn't a link of its own, because *Labs* beside it leads to the same page.
        html! { <span class="brand" onclick={move |_| platform::go(&home)}>{ logo() }{ "Netsplit" }</span> }
    };
    let is_site = !saved_file::is_open();
    let label = html! {
        <>
            <span class="wide-only">{ icon(icons::MORE) }</span><span class="narrow-only">{ icon(icons::MENU) }</span>
            <span class="unseen">{ t!("Menu") }</span>
        </>
    };
    html! {
        <header class={class!("top site", title.is_some().then_some("titled"), is_shared.then_some("shared"))} onclick={|event| open_find(&event)}>
            { skip_link }
            { brand }
            if is_site { <nav class="sections wide-only" aria-label={t!("Sections")}>{ section_links(is_own_code) }</nav> }
            <span class="top-title" aria-hidden="true">{ title.clone() }</span>
            if is_site { <SearchBox /> } else { <span class="grow wide-only"></span> }
            { buttons }
            <Menu class="more" name={t!("Menu")} {label}>
                if is_site {
                    <div class="menu-group narrow-only">
                        if title.is_some() { <button type="button" data-opens-find="">{ t!("Find a topic") }</button> }
                        { section_links(is_own_code) }
                    </div>
                }
                { menu }
                <div class="menu-group">
                    <a href="#/glossary">{ icon(icons::BOOK) }{ t!("Glossary") }</a>
                    <button type="button" onclick={toggle}>{ icon(icons::THEME) }{ t!("Switch theme") }</button>
                    if is_site { { language_picker_view() } }
                </div>
            </Menu>
        </header>
    }
}

/// Where the title has taken the place of *Find*, an entry in the menu brings the field back while it has the focus.
/// The header handles the click, because the menu first takes the focus for its own button.
fn open_find(event: &MouseEvent) {
    let target: web_sys::Element = event.target_unchecked_into();
    let Some(Ok(Some(header))) = target.has_attribute("data-opens-find").then(|| target.closest("header"))
    else {
        return;
    };
    // A hidden field can't take the focus.
    let _ = header.set_attribute("data-finding", "");
    platform::focus_first(&[".find .field"]);
    let _ = header.remove_attribute("data-finding");
}

fn section_links(is_own_code: bool) -> Html {
    let hash = platform::hash();
    let own_code = if plugins::has(Extra::Logs) { "#/code" } else { "#/playground" };
    let current = match hash.trim_start_matches("#/").split(['/', '?']).next() {
        Some("lesson" | "lessons" | "courses" | "course" | "course-editor" | "challenges") => "#/courses",
        Some("practice" | "exam" | "homework" | "mark") => "#/practice",
        page if is_own_code || matches!(page, Some("code" | "open")) => own_code,
        Some("glossary" | "systems" | "board" | "bench") => "",
        _ => "#/",
    };
    let sections = [
        ("#/", t!("Labs")),
        ("#/courses", t!("Courses")),
        ("#/practice", t!("Practice")),
        (own_code, t!("Your code")),
    ];
    let link = |(href, name): (&'static str, &'static str)| {
        html! { <a {href} aria-current={(href == current).then_some("true")}>{ name }</a> }
    };
    sections.into_iter().filter(|(href, _)| plugins::has_page(href)).map(link).collect()
}

/// Renders a link back to the exercise that the reader came from.
pub fn back_to_exercise(visit: &ExerciseVisit) -> Html {
    html! { <a class="btn primary" href={visit.exercise.clone()}>{ icon(icons::BACK) }{ t!("Back to the exercise") }</a> }
}
