//! The start screen, shown until a run is open. It lists the supported formats and the ways to load a file.

use super::page::{Event, Source, address};
use netsplit_own_runs::{EXAMPLES, Format};
use netsplit_text::t;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// Renders the start screen. If `is_form_needed` is set, the regular expression form comes before the list of
/// formats.
pub fn start_view(send: &Callback<Event>, status: Html, pattern_form: &Html, is_form_needed: bool) -> Html {
    let form = || html! { <><h2>{ t!("Describe your own format") }</h2>{ pattern_form.clone() }</> };
    html! {
        <main>
            <h1>{ t!("Open your own run") }</h1>
            <p class="lede">
                { t!("Open a log, a trace or a client history from your own program. Netsplit draws it \
                    and looks for what went wrong. Nothing is uploaded.") }
            </p>
            { status }
            <div class="own-ways">
                <div class="own-drop">
                    <p>{ t!("Drop a file anywhere on this page") }</p>
                    { file_button(send, t!("Choose a file"), "btn primary") }
                </div>
                <PasteForm send={send.clone()} />
            </div>
            if is_form_needed { { form() } }
            <h2>{ t!("Formats") }</h2>
            <ul class="own-formats">{ for EXAMPLES.map(format_card) }</ul>
            if !is_form_needed { { form() } }
        </main>
    }
}

/// Renders a button that opens the browser's file chooser.
pub fn file_button(send: &Callback<Event>, label: &'static str, class: &'static str) -> Html {
    let send = send.clone();
    let onchange = move |event: web_sys::Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        if let Some(file) = field.files().and_then(|files| files.get(0)) {
            send.emit(Event::Chosen(file));
        }
        // Clear the input so that the same file can be opened again after the next test run.
        field.set_value("");
    };
    html! { <label {class}>{ label }<input class="unseen" type="file" {onchange} /></label> }
}

#[derive(Properties, PartialEq)]
struct PasteProps {
    send: Callback<Event>,
}

#[component]
fn PasteForm(props: &PasteProps) -> Html {
    let field = use_node_ref();
    let onsubmit = props.send.reform({
        let field = field.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            let text = field.cast::<HtmlTextAreaElement>().map(|field| field.value()).unwrap_or_default();
            Event::Loaded(Ok(Source { name: t!("Pasted text").to_owned(), text: text.into(), from: None }))
        }
    });
    html! {
        <form class="own-paste" {onsubmit}>
            <label>{ t!("Or paste a log") }<textarea class="field mono" ref={field} rows="3" spellcheck="false" wrap="off" /></label>
            <button class="btn">{ t!("Open pasted text") }</button>
        </form>
    }
}

fn format_card((format, lines, file): (Format, &'static str, &'static str)) -> Html {
    let about = match format {
        Format::Course => {
            t!("Turn the debug output of your consensus assignment into a picture of roles, terms, messages \
                and safety violations.")
        }
        Format::VectorClocks => t!("See every message, and exactly which events happened before which."),
        Format::Otlp | Format::Jaeger | Format::Zipkin => {
            t!("See each service's spans and a waterfall for each trace, and spot clock skew. JSON from \
                Jaeger and Zipkin works too.")
        }
        Format::Jepsen => {
            t!(
                "Check whether a history is linearizable, or does what its Maelstrom workload requires. If not, \
                see a few operations that prove it."
            )
        }
        Format::Porcupine => {
            t!("Open the HTML file that a failing test wrote, and see which operations conflict.")
        }
        Format::Netsplit => t!("Open the JSON file that you saved with a lab's Export button, and replay \
            the run in that lab."),
    };
    let label = t!("Open an example: {format}", format = format.name());
    html! {
        <li>
            <h3>{ format.name() }</h3>
            <p>{ about }</p>
            <pre class="mono">{ lines }</pre>
            <a class="btn" href={address("", Some(&format!("own_runs/{file}")))} aria-label={label}>{ t!("Open an example") }</a>
        </li>
    }
}
