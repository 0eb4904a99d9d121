//! Parts of the page whose code is loaded when they are first drawn.

use netsplit_core::lazy::{Lazy, LoadError, LoadFuture};
use netsplit_text::t;
use std::any::Any;
use std::rc::Rc;
use yew::platform::spawn_local;
use yew::prelude::*;
use yew::virtual_dom::Key;

/// What a part is drawn from, whatever its type.
trait Part {
    /// What it looks like, once it is loaded.
    fn view(&self) -> Option<Html>;
    /// Loads it; none when it is loaded.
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

/// Properties of [`LazyView`].
#[derive(Properties)]
pub struct Props {
    part: Rc<dyn Part>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.part.is(&*other.part)
    }
}

/// What happens to [`LazyView`].
pub enum Event {
    /// It is loaded, or it did not come.
    Loaded(Result<(), LoadError>),
    /// *Try again* was pressed.
    Again,
}

/// A part that is loaded when it is first drawn, and drawn again only when what it is drawn from has changed.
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

/// Says that something did not come, and offers to try again.
pub fn load_error_view(why: &LoadError, again: Callback<MouseEvent>) -> Html {
    html! {
        <div class="card missing" role="alert">
            <p>{ why.to_string() }</p>
            <button type="button" class="btn" onclick={again}>{ t!("Try again") }</button>
        </div>
    }
}

/// Loads what is not loaded, and says so.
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
