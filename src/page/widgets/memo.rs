//! Memoised views that re-render only when their input changes. They share one component type, because in
//! WebAssembly each component type costs several KB and a function costs almost nothing.

use std::any::Any;
use std::rc::Rc;
use yew::prelude::*;
use yew::virtual_dom::Key;

/// A view function and its input, with the input's type erased.
trait Part {
    fn view(&self) -> Html;
    fn is(&self, other: &dyn Part) -> bool;
    fn any(&self) -> &dyn Any;
}

struct Drawn<P> {
    from: P,
    by: fn(&P) -> Html,
}

impl<P: PartialEq + 'static> Part for Drawn<P> {
    fn view(&self) -> Html {
        (self.by)(&self.from)
    }

    fn is(&self, other: &dyn Part) -> bool {
        let other = other.any().downcast_ref::<Self>();
        other.is_some_and(|other| std::ptr::fn_addr_eq(self.by, other.by) && self.from == other.from)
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

/// A component that re-renders only when its view function or input changes.
#[component]
pub fn Memo(props: &Props) -> Html {
    props.part.view()
}

/// Renders `by(from)`, and re-renders only when `from` changes. This makes a plain function behave like a
/// component without hooks.
pub fn memo_view<P: PartialEq + 'static>(from: P, by: fn(&P) -> Html) -> Html {
    memo_of(None, Rc::new(Drawn { from, by }))
}

/// Like `memo_view`, but with a key, for use in lists or wherever another view might replace this one.
pub fn keyed_memo_view<P: PartialEq + 'static>(key: impl Into<Key>, from: P, by: fn(&P) -> Html) -> Html {
    memo_of(Some(key.into()), Rc::new(Drawn { from, by }))
}

fn memo_of(key: Option<Key>, part: Rc<dyn Part>) -> Html {
    match key {
        Some(key) => html! { <Memo {key} {part} /> },
        None => html! { <Memo {part} /> },
    }
}

struct Versioned {
    version: (u64, u64),
    view: Rc<dyn Fn() -> Html>,
}

impl PartialEq for Versioned {
    fn eq(&self, other: &Self) -> bool {
        self.version == other.version
    }
}

/// Renders `view`, and calls it again only when `version` changes.
pub fn memo_view_by_version(version: (u64, u64), view: impl Fn() -> Html + 'static) -> Html {
    memo_view(Versioned { version, view: Rc::new(view) }, |versioned| (versioned.view)())
}
