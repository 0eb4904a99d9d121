//! The panic screen: a card with links to reload or leave the page. It is built directly in the DOM, because
//! no application state can be trusted after a panic.

use netsplit_text::t;
use web_sys::{CustomEvent, CustomEventInit, Document, Element};

/// Installs a panic hook that logs the message to the console and shows the card. The hook is registered
/// through Yew, which would otherwise overwrite it.
pub fn install() {
    yew::set_custom_panic_hook(Box::new(|info| {
        console_error_panic_hook::hook(info);
        let _ = if super::is_guest() { tell(&info.to_string()) } else { show(&info.to_string()) };
    }));
}

fn show(message: &str) -> Option<()> {
    let document = web_sys::window()?.document()?;
    let body = document.body()?;
    let card = element(&document, "div", "panic-card", "")?;
    card.set_attribute("role", "alert").ok()?;
    let head = t!("Sorry, Netsplit itself has crashed. Reload the page to carry on where you left off.");
    card.append_child(&element(&document, "p", "panic-head", head)?.into()).ok()?;
    let href = web_sys::window()?.location().href().ok()?;
    let base = href.split('#').next()?.to_owned();
    let links = [(t!("Reload the page"), href.clone()), (t!("All labs"), base + "#/")];
    for (label, target) in links {
        let link = element(&document, "a", "btn", label)?;
        link.set_attribute("href", &target).ok()?;
        // The link might point to the current address, which the browser wouldn't reload by itself.
        link.set_attribute("data-reload", "").ok()?;
        card.append_child(&link.into()).ok()?;
    }
    card.append_child(&element(&document, "pre", "mono", message)?.into()).ok()?;
    body.append_child(&card.into()).ok()?;
    Some(())
}

/// Reports the panic to the embedding script, which shows the message in every embedded lab.
fn tell(message: &str) -> Option<()> {
    let init = CustomEventInit::new();
    init.set_detail(&message.into());
    let event = CustomEvent::new_with_event_init_dict("netsplit-broke", &init).ok()?;
    web_sys::window()?.dispatch_event(&event).ok().map(drop)
}

fn element(document: &Document, tag: &str, class: &str, text: &str) -> Option<Element> {
    let element = document.create_element(tag).ok()?;
    element.set_class_name(class);
    element.set_text_content(Some(text));
    Some(element)
}
