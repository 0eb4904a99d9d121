//! Limits text updates to one per second while a screen reader might be announcing the text.

use gloo_timers::callback::Timeout;
use yew::prelude::*;

const INTERVAL_MS: f64 = 1_000.0;

/// Returns `text`, but updates the result at most once per second while `listening` is true.
#[hook]
pub fn use_rate_limited_text(text: String, listening: bool) -> String {
    // The text that was last shown, and the time at which it changed.
    let shown = use_mut_ref(|| (text.clone(), 0.0));
    let timer = use_mut_ref(|| None::<Timeout>);
    let update = use_force_update();
    let now = js_sys::Date::now();
    let (last, since) = shown.borrow().clone();
    if last == text {
        return text;
    }
    if listening && now - since < INTERVAL_MS {
        let rest = (INTERVAL_MS - (now - since)).max(1.0) as u32;
        timer.borrow_mut().get_or_insert_with(|| Timeout::new(rest, move || update.force_update()));
        return last;
    }
    timer.borrow_mut().take();
    *shown.borrow_mut() = (text.clone(), now);
    text
}
