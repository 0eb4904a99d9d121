//! The application: follows the address.

use super::bench::BenchmarkPage;
use super::catalogue::{LESSONS, MAP};
use super::compare::ComparePage;
use super::consistency_board::BOARD;
use super::exam::EXAM;
use super::glossary::GLOSSARY;
use super::lab::LabPage;
use super::lesson::{PRINT, SUMMARIES, poll_lesson_file_for_change};
use super::own_runs;
use super::partition_comparison::SPLIT;
use super::playground::{RESTORE_DRAFT, load_editor};
use super::practice::PRACTICE;
use super::presentation::NOTES;
use super::real_systems::SYSTEMS;
use super::route_loader::{self, RouteLoadResult};
use super::theme;
use crate::platform;
use netsplit_core::labs;
use netsplit_core::lazy::{Lazy, LoadError, lazy};
use netsplit_core::scenario::playground;
use netsplit_core::scenario::route::{self, LessonSource, Route};
use netsplit_playground::ID_PREFIX;
use netsplit_text::{t, tr};
use std::rc::Rc;
use yew::html::Scope;
use yew::platform::spawn_local;
use yew::prelude::*;

/// The application.
pub struct App {
    page: PageState,
    /// Counts navigations, so that each opens a page of its own.
    visit: u32,
    _listeners: Vec<platform::Listener>,
}

/// Draws the page of a route, the first argument being its key.
type Draw = fn(u32, &Rc<Route>) -> Html;

/// What the address asks for, or why it can't be had.
pub enum PageState {
    /// Nothing has come yet.
    Loading,
    /// The page of a route.
    Of(Rc<Route>, Draw),
    /// The address leads nowhere.
    Error {
        /// Why.
        why: String,
        /// The lab that it seems to be about.
        lab: Option<&'static str>,
    },
    /// A part of the program did not come.
    Unloaded(LoadError),
}

/// What happens to the application.
pub enum Event {
    /// The address changed.
    Navigated,
    /// What this navigation, to this address, asked for has come.
    Opened(u32, String, PageState),
    /// The system's theme changed.
    Theme,
}

impl Component for App {
    type Message = Event;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        theme::apply_current_theme();
        let link = ctx.link().clone();
        let navigated = platform::listen("hashchange", move |_| link.send_message(Event::Navigated));
        let link = ctx.link().clone();
        let themed = platform::listen_media(theme::DARK, move |_| link.send_message(Event::Theme));
        let link = ctx.link().clone();
        let [over, dropped] = own_runs::listen_for_files(move || link.send_message(Event::Navigated));
        open(0, ctx.link());
        App {
            page: PageState::Loading,
            visit: 0,
            _listeners: [Some(navigated), Some(over), Some(dropped), themed].into_iter().flatten().collect(),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, event: Event) -> bool {
        match event {
            Event::Navigated => {
                self.visit += 1;
                platform::note_shown_address(None);
                open(self.visit, ctx.link());
                false
            }
            // What was asked for before the last navigation is not wanted any more.
            Event::Opened(visit, hash, page) if visit == self.visit => {
                platform::note_shown_address(Some(hash));
                platform::start_at_top();
                self.page = page;
                true
            }
            Event::Opened(..) => false,
            Event::Theme => {
                // Paper stays white.
                if !matches!(&self.page, PageState::Of(route, _) if matches!(**route, Route::Print(_) | Route::Summaries(_)))
                {
                    theme::apply_current_theme();
                }
                false
            }
        }
    }

    fn view(&self, _: &Context<Self>) -> Html {
        match &self.page {
            PageState::Loading => html! { <p id="boot" role="status">{ t!("Loading Netsplit…") }</p> },
            PageState::Of(route, draw) => draw(self.visit, route),
            PageState::Error { why, lab } => invalid_link_view(why, *lab),
            PageState::Unloaded(why) => load_failure_view(why),
        }
    }
}

/// Loads what the address asks for, and says when it has come.
fn open(visit: u32, link: &Scope<App>) {
    let (hash, link) = (platform::hash(), link.clone());
    if hash.contains("watch=on")
        && let Ok(Route::Lesson { which: LessonSource::From { path, watch: true }, .. }) = route::parse(&hash)
    {
        let (link, named) = (link.clone(), path.clone());
        poll_lesson_file_for_change(
            path,
            move || platform::hash().contains(&named),
            move || link.send_message(Event::Navigated),
        );
    }
    spawn_local(async move {
        let page = PageState::of(&hash).await.unwrap_or_else(PageState::Unloaded);
        link.send_message(Event::Opened(visit, hash, page));
    });
}

impl PageState {
    async fn of(hash: &str) -> Result<Self, LoadError> {
        let hash = &match playground::query_of(hash) {
            Some(query) => format!("#/playground?{}", RESTORE_DRAFT.load().await?(query)),
            None => hash.to_owned(),
        };
        Ok(match route_loader::parse_and_load_route(hash).await? {
            RouteLoadResult::Route(route) => {
                let draw = load_page_renderer(&route).await?;
                PageState::Of(Rc::new(route), draw)
            }
            RouteLoadResult::Refused(why) => PageState::Error { why, lab: mentioned_lab(hash) },
        })
    }
}

/// What draws the page of a route.
async fn load_page_renderer(route: &Route) -> Result<Draw, LoadError> {
    match route {
        Route::Catalogue => MAP.load().await,
        Route::Lessons => LESSONS.load().await,
        Route::Lab(_) | Route::Lesson { .. } => {
            if matches!(route, Route::Lab(run) if run.lab.starts_with(ID_PREFIX)) {
                load_editor().await?;
            }
            Ok(|key, route| html! { <LabPage {key} {route} /> })
        }
        Route::Compare(_) => COMPARE.load().await,
        Route::Bench => BENCH.load().await,
        Route::Glossary => GLOSSARY.load().await,
        Route::Board(_) => BOARD.load().await,
        Route::Split(_) => SPLIT.load().await,
        Route::Systems(_) => SYSTEMS.load().await,
        Route::Practice(_) => PRACTICE.load().await,
        Route::Exam(_) => EXAM.load().await,
        Route::Open(_) => own_runs::load().await,
        Route::Notes(_) => NOTES.load().await,
        Route::Print(_) => PRINT.load().await,
        Route::Summaries(_) => SUMMARIES.load().await,
    }
}

static COMPARE: Lazy<Draw> = lazy!(compare: Draw = |key, route| html! { <ComparePage {key} {route} /> });
static BENCH: Lazy<Draw> = lazy!(bench: Draw = |key, _| html! { <BenchmarkPage {key} /> });

/// The lab that a broken address was about, if that much can be told; else the first.
fn mentioned_lab(hash: &str) -> Option<&'static str> {
    let path = hash.trim_start_matches("#/");
    let id = path.split(['?', '/']).next()?;
    let mut ids = labs::cards().map(|card| card.id);
    ids.find(|known| *known == id).or_else(|| labs::cards().map(|card| card.id).next())
}

/// Says why an address cannot be followed, and offers a fresh start.
fn invalid_link_view(why: &str, lab: Option<&'static str>) -> Html {
    platform::set_title("Netsplit");
    let fresh = lab.map(|lab| {
        (format!("#/{lab}"), labs::cards().find(|card| card.id == lab).map_or("", |card| tr(card.title)))
    });
    html! {
        <main class="refusal">
            <div class="card" role="alert">
                <h1>{ t!("This link can't be opened") }</h1>
                <p>{ why }</p>
                <p class="buttons">
                    if let Some((href, title)) = fresh {
                        <a class="btn primary" href={href}>{ t!("Open the lab “{title}”", title) }</a>
                    }
                    <a class="btn" href="#/">{ t!("All labs") }</a>
                </p>
            </div>
        </main>
    }
}

/// Says that a part of the program did not come, and offers to try again.
fn load_failure_view(why: &LoadError) -> Html {
    platform::set_title("Netsplit");
    html! {
        <main class="refusal">
            <div class="card" role="alert">
                <h1>{ t!("This page didn't load") }</h1>
                <p>{ why.to_string() }</p>
                <p class="buttons"><a class="btn primary" href={platform::hash()} data-reload="">{ t!("Try again") }</a></p>
            </div>
        </main>
    }
}
