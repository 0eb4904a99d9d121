//! Views whose code is loaded when they are first rendered.

use super::error_text::reload_button;
use netsplit_catalogue::lazy::{Lazy, LoadError, LoadFuture, is_outdated};
use netsplit_text::t;
use std::any::Any;
use std::rc::Rc;
use yew::platform::spawn_local;
use yew::prelude::*;
use yew::virtual_dom::Key;

/// A lazily loaded view function and its input, with the input's type erased.
trait Part {
    /// Renders the view, or returns `None` if its code isn't loaded yet.
    fn view(&self) -> Option<Html>;
    /// Returns a future that loads the view's code, or `None` if the code is already loaded.
    fn load(&self) -> Option<LoadFuture<()>>;
    fn is(&self, other: &dyn Part) -> bool;
    fn any(&self) -> &dyn Any;
}

struct Drawn<P: 'static> {
    from: P,
    by: &'static Lazy<fn(&P) -> Html>,
}

impl<P: PartialEq> Part for Drawn<P> {
    fn view(&self) -> Option<Html> {
        self.by.get().map(|by| by(&self.from))
    }

    fn load(&self) -> Option<LoadFuture<()>> {
        let by = self.by;
        by.get().is_none().then(|| -> LoadFuture<()> { Box::pin(async { by.load().await.map(drop) }) })
    }

    fn is(&self, other: &dyn Part) -> bool {
        let other = other.any().downcast_ref::<Self>();
        other.is_some_and(|other| std::ptr::eq(self.by, other.by) && self.from == other.from)
    }

    fn any(&self) -> &dyn Any {
        self
    }
}

#[derive(Properties)]
pub struct Props {
    part: Rc<dyn Part>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.part.is(&*other.part)
    }
}

pub enum Event {
    /// The code finished loading, or failed to load.
    Loaded(Result<(), LoadError>),
    Again,
}

/// A component that loads its code on first render, and re-renders only when its input changes.
pub struct LazyView {
    failed: Option<LoadError>,
}

impl Component for LazyView {
    type Message = Event;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        load(ctx);
        LazyView { failed: None }
    }

    fn update(&mut self, ctx: &Context<Self>, event: Event) -> bool {
        self.failed = match event {
            Event::Loaded(loaded) => loaded.err(),
            Event::Again => {
                load(ctx);
                None
            }
        };
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        ctx.props().part.view().unwrap_or_else(|| match &self.failed {
            Some(why) => load_error_view(why, ctx.link().callback(|_| Event::Again)),
            None => html! { <p class="hint loading" role="status">{ t!("Loading…") }</p> },
        })
    }
}

pub fn load_error_view(why: &LoadError, again: Callback<MouseEvent>) -> Html {
    html! {
        <div class="card missing" role="alert">
            <p>{ why.to_string() }</p>
            if is_outdated() {
                { reload_button() }
            } else {
                <button type="button" class="btn" onclick={again}>{ t!("Try again") }</button>
            }
        </div>
    }
}

/// Loads the view's code if necessary and sends the result to the component.
fn load(ctx: &Context<LazyView>) {
    let Some(coming) = ctx.props().part.load() else { return };
    let link = ctx.link().clone();
    spawn_local(async move { link.send_message(Event::Loaded(coming.await)) });
}

/// Renders `by(from)` once its code has loaded, memoised like [`super::memo::memo_view_by_version`].
pub fn lazy_view<P: PartialEq + 'static>(
    key: impl Into<Key>,
    from: P,
    by: &'static Lazy<fn(&P) -> Html>,
) -> Html {
    lazy_part(key.into(), Rc::new(Drawn { from, by }))
}

fn lazy_part(key: Key, part: Rc<dyn Part>) -> Html {
    html! { <LazyView {key} {part} /> }
}
