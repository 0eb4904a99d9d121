//! Limits text updates to one per second while a screen reader might be announcing the text.

use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// The minimum time between updates, in ms.
const STAYS: f64 = 1_000.0;

/// Returns `text`, but updates the result at most once per second while `listening` is true.
#[hook]
pub fn use_rate_limited_text(text: String, listening: bool) -> String {
    // The text that was last shown, and the time at which it changed.
    let said = use_mut_ref(|| (text.clone(), 0.0));
    let waiting = use_mut_ref(|| None::<Timeout>);
    let update = use_force_update();
    let now = js_sys::Date::now();
    let (last, since) = said.borrow().clone();
    if last == text {
        return text;
    }
    if listening && now - since < STAYS {
        let rest = (STAYS - (now - since)).max(1.0) as u32;
        waiting.borrow_mut().get_or_insert_with(|| Timeout::new(rest, move || update.force_update()));
        return last;
    }
    waiting.borrow_mut().take();
    *said.borrow_mut() = (text.clone(), now);
    text
}
