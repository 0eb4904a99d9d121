//! Sets `data-resting` on the page while the speaker's pointer rests, so that the controls can fade.

use crate::platform::{self, Listener};
use gloo_timers::callback::Timeout;
use std::cell::Cell;
use std::rc::Rc;

/// How long the controls stay after the pointer has moved, in ms.
const REST_MS: u32 = 3_000;
/// A control that fades, and has the focus only because of a click.
const CLICKED: &str = ":is(.top, .tools, .transport) button:focus:not(:focus-visible, [aria-expanded=true], .menu-list *, dialog *)";

/// Watches the pointer and the keyboard's focus until it is dropped. Keys don't count, because a clicker sends them.
pub struct RestWatch {
    _listeners: [Listener; 4],
}

impl RestWatch {
    pub fn start() -> Self {
        let timer = Rc::new(Cell::new(Some(show_controls())));
        let listen = |event| {
            let timer = timer.clone();
            platform::listen(event, move |_| timer.set(Some(show_controls())))
        };
        // The clicker's next key would give a clicked button a focus ring, and the button would then never fade.
        platform::blur(CLICKED);
        let click = platform::listen("click", |_| platform::blur(CLICKED));
        RestWatch { _listeners: [listen("pointermove"), listen("pointerdown"), listen("focusin"), click] }
    }
}

/// Returns the timer that hides the controls again.
fn show_controls() -> Timeout {
    platform::set_root_attribute("data-resting", "off");
    Timeout::new(REST_MS, || platform::set_root_attribute("data-resting", "on"))
}
