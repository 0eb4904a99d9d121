//! The start screen, shown until a log is open. Its one drop zone takes modules, saved failures and logs.

use super::page::{Event, Source, address};
use super::ways::{RecentModules, ways_view};
use crate::page::dropped_file::opens_elsewhere;
use crate::page::widgets;
use netsplit_draw::class::class;
use netsplit_logs::{EXAMPLES, Format};
use netsplit_text::t;
use web_sys::{File, HtmlTextAreaElement};
use yew::prelude::*;

/// What comes first, below the drop zone.
#[derive(Clone, Copy, PartialEq)]
pub enum Lead {
    /// The three ways to bring your own code.
    Overview,
    Logs,
    /// The form for a regular expression.
    Pattern,
}

pub fn start_view(send: &Callback<Event>, status: Html, pattern_form: &Html, lead: Lead) -> Html {
    let form = || html! { <><h2>{ t!("Describe your own format") }</h2>{ pattern_form.clone() }</> };
    let overview = || html! { <><RecentModules />{ ways_view() }</> };
    html! {
        <main class={class!("own-start", (lead == Lead::Overview).then_some("overview"))}>
            <div class="own-head">
                <div>
                    <h1>{ t!("Your code") }</h1>
                    <p class="lede">
                        { t!("Put your own system on the stage. Kill its nodes, split its network and rewind, or \
                            find out from its logs what went wrong.") }
                    </p>
                </div>
                <div class="own-drop">
                    <p>{ t!("Drop a .wasm module, a log or a saved failure here, or on any lab") }</p>
                    { file_button(send, t!("Choose a file"), "btn primary") }
                    <p class="hint">{ t!("Your file never leaves this browser.") }</p>
                </div>
            </div>
            { status }
            if lead == Lead::Overview { { overview() } }
            if lead == Lead::Pattern { { form() } }
            <PasteForm send={send.clone()} />
            <h2>{ t!("Log formats") }</h2>
            <ul class="own-formats">{ for EXAMPLES.map(format_card) }</ul>
            if lead != Lead::Pattern { { form() } }
            if lead != Lead::Overview { { overview() } }
        </main>
    }
}

pub fn file_button(send: &Callback<Event>, label: &'static str, class: &'static str) -> Html {
    let send = send.clone();
    let choose = move |files: Vec<File>| {
        let send = send.clone();
        yew::platform::spawn_local(async move {
            if !opens_elsewhere(&files[0]).await {
                send.emit(Event::Chosen(files));
            }
        });
    };
    widgets::file_button::files_button(label.into(), class, choose.into())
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
            let text = field.cast::<HtmlTextAreaElement>().map_or_default(|field| field.value());
            Event::Loaded(Ok(Source {
                name: t!("Pasted text").to_owned(),
                text: text.into(),
                files: Vec::new(),
                from: None,
            }))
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
        Format::Course | Format::Etcd | Format::Hashicorp | Format::Custom => {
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
        Format::Schedule => {
            t!("Check whether a schedule from your homework is conflict serializable, and see its conflicts.")
        }
        Format::Netsplit => t!("Open the JSON file that you saved with a lab's Export button, and replay \
            the run in that lab."),
    };
    let label = t!("Open an example: {format}", format = format.name());
    html! {
        <li>
            <h3>{ format.name() }</h3>
            <p>
                { about }
                if format == Format::Course { { " " }{ t!("The logs of etcd, Consul, Nomad and Vault work too. Drop several files to merge them by time.") } }
            </p>
            <pre class="mono">{ lines }</pre>
            <a class="btn" href={address("", Some(&format!("own_runs/{file}")))} aria-label={label}>{ t!("Open an example") }</a>
        </li>
    }
}
