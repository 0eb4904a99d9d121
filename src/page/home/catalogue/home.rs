//! The frame of the home page, which brings the demo to life before it loads the rest. Meanwhile, visitors read
//! the copy of the page in `index.html`.

use super::{SURROUNDINGS, Surroundings};
use crate::page::home::home_demo::HomePageDemo;
use crate::page::widgets::lazy_view::load_error_view;
use crate::platform;
use netsplit_catalogue::lazy::{Lazy, LoadError, lazy};
use netsplit_catalogue::route::Route;
use netsplit_catalogue::{incidents, labs};
use netsplit_text::t;
use std::rc::Rc;
use yew::prelude::*;

type Draw = fn(u32, &Rc<Route>) -> Html;

/// Labs and embeds don't need this part. `static/scripts/boot.js` requests it together with the main module.
static HOME: Lazy<Draw> = lazy!(home: Draw = |key, _| html! { <HomePage {key} /> });

/// Loads what the home page shows first: its demo if the visit starts here, and otherwise its text.
///
/// # Errors
/// Fails if the page can't be downloaded. The demo reports its own errors.
pub async fn load_home_page(is_first_page: bool) -> Result<Draw, LoadError> {
    if is_first_page {
        let _ = labs::load(labs::tour::LAB).await;
    } else {
        load_surroundings().await?;
    }
    HOME.load().await
}

async fn load_surroundings() -> Result<fn() -> Surroundings, LoadError> {
    incidents::load().await?;
    SURROUNDINGS.load().await
}

enum Event {
    /// The demo has appeared, or *Try again* was pressed.
    Load,
    /// The surroundings finished loading, or failed to load.
    Loaded(Result<fn() -> Surroundings, LoadError>),
}

struct HomePage {
    /// `None` while the surroundings are loading.
    surroundings: Option<Result<fn() -> Surroundings, LoadError>>,
    on_shown: Callback<()>,
}

impl Component for HomePage {
    type Message = Event;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        platform::set_title(t!("Netsplit: distributed systems, live"));
        HomePage { surroundings: SURROUNDINGS.get().map(Ok), on_shown: ctx.link().callback(|()| Event::Load) }
    }

    fn update(&mut self, ctx: &Context<Self>, event: Event) -> bool {
        match event {
            Event::Load if matches!(self.surroundings, Some(Ok(_))) => false,
            Event::Load => {
                ctx.link().send_future(async { Event::Loaded(load_surroundings().await) });
                false
            }
            Event::Loaded(loaded) => {
                self.surroundings = Some(loaded);
                true
            }
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        // Even an empty header has its height, so the demo stays in place when the rest arrives.
        let only_header = |content: Html| Surroundings {
            header: html! { <header class="top">{ content }</header> },
            ..Surroundings::default()
        };
        let Surroundings { header, buttons, map } = match &self.surroundings {
            Some(Ok(render)) => render(),
            Some(Err(why)) => only_header(load_error_view(why, ctx.link().callback(|_| Event::Load))),
            None => only_header(Html::default()),
        };
        html! {
            <div class="catalogue map" aria-busy={self.surroundings.is_none().then_some("true")}>
                { header }
                <main>
                    <div class="first">
                        <div class="first-words">
                            <h1>{ t!("Distributed systems you can break") }</h1>
                            <p class="lede">{ t!("Real algorithms, running live in your browser.") }</p>
                            { buttons }
                        </div>
                        <div class="hero-place">
                            <HomePageDemo on_shown={self.on_shown.clone()} />
                        </div>
                    </div>
                    { map }
                </main>
            </div>
        }
    }
}
