//! Hands a panic over to `static/scripts/crash.js`, because this module is unusable afterwards.

use web_sys::{CustomEvent, CustomEventInit};

/// Installs a panic hook that logs the message to the console and tells the scripts. The hook is registered
/// through Yew, which would otherwise overwrite it.
pub fn report_panics() {
    yew::set_custom_panic_hook(Box::new(|info| {
        console_error_panic_hook::hook(info);
        let _ = tell(&info.to_string());
    }));
}

fn tell(message: &str) -> Option<()> {
    let init = CustomEventInit::new();
    init.set_detail(&message.into());
    let event = CustomEvent::new_with_event_init_dict("netsplit-broke", &init).ok()?;
    web_sys::window()?.dispatch_event(&event).ok().map(drop)
}
