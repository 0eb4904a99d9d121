//! The export dialog, which saves the current moment as an image or the run so far as a log, and the dialog for animations.

pub mod animation;
mod logs;

use super::font::{Font, saved_with_warning};
use super::menu;
use crate::page::widgets::error_text::error_text_view;
use crate::platform;
use logs::log_export_view;
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_draw::diagram::mermaid;
use netsplit_draw::export::{self, FigureContent, FigureForm, SvgFile};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::text_export::stem;
use netsplit_engine::controls::PlayerHandle;
use netsplit_text::{msg, t, tr};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::platform::spawn_local;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub player: PlayerHandle,
    /// The other run of a comparison.
    pub beside: Option<PlayerHandle>,
    /// What the stage shows and hides.
    pub light: Rc<Highlights>,
    pub dark: bool,
}

pub static EXPORT: Lazy<fn(&Props) -> Html> =
    lazy!(export: fn(&Props) -> Html = |props| html! { <Export ..props.clone() /> });

#[derive(Clone, Debug, PartialEq)]
enum ExportStatus {
    /// The export is in progress or has finished.
    Done(String),
    Failed(String),
}

/// The options for what a figure shows, each with its id and label.
const WHAT: [(FigureContent, &str, &str); 3] = [
    (FigureContent::Stage, "stage", msg!("Stage")),
    (FigureContent::Diagram, "diagram", msg!("Space-time diagram")),
    (FigureContent::Both, "both", msg!("Both")),
];

#[component]
fn Export(props: &Props) -> Html {
    let ask = use_state(|| FigureForm::new(props.dark));
    let status = use_state(|| None::<ExportStatus>);
    let figure = use_memo((props.clone(), (*ask).clone()), |(props, ask)| draw(props, ask));
    let font = use_state(Font::default);
    let fetched = font.setter();
    use_effect_with((), move |()| spawn_local(async move { fetched.set(Font::fetch().await) }));
    let say = {
        let status = status.setter();
        use_callback((), move |new: ExportStatus, ()| status.set(Some(new)))
    };
    let change = {
        let ask = ask.clone();
        let status = status.setter();
        Callback::from(move |new: FigureForm| {
            ask.set(new);
            status.set(None);
        })
    };
    let save = {
        let figure = figure.clone();
        let ask = ask.clone();
        let say = say.clone();
        let stem = stem(&props.player.get());
        Callback::from(move |_: MouseEvent| save(&figure, &ask, &stem, &say))
    };
    let copy = {
        let props = props.clone();
        let ask = ask.clone();
        let say = say.clone();
        Callback::from(move |_: MouseEvent| copy_as_mermaid(&props, &ask, &say))
    };
    let problem = match (&*figure, &*status) {
        (_, Some(ExportStatus::Failed(why))) | (Err(why), _) => Some(why.clone()),
        _ => None,
    };
    html! {
        <div class="export-form">
            { form(&ask, props.beside.is_none(), &change) }
            if let Ok(figure) = &*figure {
                <img class="export-preview" src={platform::data_address(&font.add_to(figure.clone()).svg)} alt={t!("Preview of the picture")} />
            }
            <p class="buttons">
                <button class="btn primary" onclick={save} disabled={figure.is_err()}>{ t!("Save picture") }</button>
                if props.beside.is_none() { <button class="btn" onclick={copy} disabled={figure.is_err()}>{ t!("Copy as Mermaid") }</button> }
            </p>
            if props.beside.is_none() { { log_export_view(&props.player, &say) } }
            { outcome_view(status.as_ref(), problem) }
        </div>
    }
}

fn outcome_view(status: Option<&ExportStatus>, problem: Option<String>) -> Html {
    html! {
        <div class="export-said">
            <p class="hint" role="status">{ for status.and_then(ExportStatus::done) }</p>
            <div role="alert">{ for problem.map(|why| html! { <p class="problem">{ error_text_view(&why) }</p> }) }</div>
        </div>
    }
}

impl ExportStatus {
    fn done(&self) -> Option<&str> {
        if let ExportStatus::Done(words) = self { Some(words) } else { None }
    }
}

fn draw(props: &Props, ask: &FigureForm) -> Result<SvgFile, String> {
    let how = ask.how()?;
    let player = props.player.get();
    if let Some(beside) = &props.beside {
        return Ok(export::comparison([&player, &beside.get()], &how, &props.light));
    }
    export::svg_with(&player, &how, &props.light).map_err(as_sentence)
}

fn copy_as_mermaid(props: &Props, ask: &FigureForm, say: &Callback<ExportStatus>) {
    let text = mermaid::write(&props.player.get(), &props.light, ask.span().ok().flatten());
    let say = say.clone();
    platform::copy_then(&text, move || {
        say.emit(ExportStatus::Done(
            t!("Copied. Paste it into a Mermaid block of your Markdown.").to_owned(),
        ));
    });
}

fn as_sentence(why: impl std::fmt::Display) -> String {
    netsplit_draw::numbers::capital(&why.to_string()) + "."
}

fn save(figure: &Result<SvgFile, String>, ask: &FigureForm, stem: &str, say: &Callback<ExportStatus>) {
    let Ok(figure) = figure.clone() else { return };
    let what = WHAT.iter().find(|(what, ..)| *what == ask.what).map_or("", |(_, name, _)| name);
    let name = format!("{stem}-{what}.{}", if ask.png { "png" } else { "svg" });
    let is_png = ask.png;
    let say = say.clone();
    spawn_local(async move {
        let figure = Font::fetch().await.add_to(figure);
        say.emit(if is_png {
            save_png(&name, &figure).await
        } else {
            saved(&name, &platform::save_text(&name, "image/svg+xml", &figure.svg))
        });
    });
}

async fn save_png(name: &str, figure: &SvgFile) -> ExportStatus {
    match platform::png(&figure.svg, figure.size).await {
        Ok(blob) => saved_pixels(name, &platform::save(name, &blob), &figure.svg),
        Err(_) => ExportStatus::Failed(
            t!("The picture is too large for this browser. Choose a smaller scale, or save it as SVG.")
                .to_owned(),
        ),
    }
}

/// Like [`saved`], for a PNG or a GIF of `svg`.
fn saved_pixels<E>(name: &str, done: &Result<(), E>, svg: &str) -> ExportStatus {
    if done.is_ok() { ExportStatus::Done(saved_with_warning(name, svg)) } else { saved(name, done) }
}

/// Converts the result of saving a file into a status message.
fn saved<E>(name: &str, done: &Result<(), E>) -> ExportStatus {
    match done {
        Ok(()) => ExportStatus::Done(t!("Saved {name}.", name)),
        Err(_) => ExportStatus::Failed(t!("The file couldn't be saved. Try again.").to_owned()),
    }
}

/// A comparison has no diagram, so it gets no choice of content.
fn form(ask: &FigureForm, has_diagram: bool, change: &Callback<FigureForm>) -> Html {
    let choice = |label, options: &[&'static str], chosen: usize, choose: fn(&mut FigureForm, usize)| {
        let ask = ask.clone();
        let changed = move |index| {
            let mut ask = ask.clone();
            choose(&mut ask, index);
            ask
        };
        menu(label, options.to_vec(), chosen, change.reform(changed))
    };
    let content = WHAT.iter().position(|(what, ..)| *what == ask.what).unwrap_or_default();
    let text = |set: fn(&mut FigureForm, String)| {
        let change = change.clone();
        let ask = ask.clone();
        Callback::from(move |text: String| {
            let mut ask = ask.clone();
            set(&mut ask, text);
            change.emit(ask);
        })
    };
    html! {
        <fieldset>
            <legend class="unseen">{ t!("Picture") }</legend>
            if has_diagram { { choice(t!("Content"), &WHAT.map(|(.., label)| tr(label)), content, |ask, i| ask.what = WHAT[i].0) } }
            { choice(t!("Format"), &["PNG", "SVG"], usize::from(!ask.png), |ask, i| ask.png = i == 0) }
            { field(t!("Scale"), &ask.scale, t!("0.5 to 8"), &text(|ask, text| ask.scale = text)) }
            { choice(t!("Theme"), &[t!("Light"), t!("Dark")], usize::from(ask.dark), |ask, i| ask.dark = i == 1) }
            if ask.what != FigureContent::Stage {
                { field(t!("From (ms)"), &ask.from, t!("the start"), &text(|ask, text| ask.from = text)) }
                { field(t!("Until (ms)"), &ask.until, t!("this moment"), &text(|ask, text| ask.until = text)) }
            }
        </fieldset>
    }
}

/// Renders a labelled numeric input.
fn field(label: &'static str, value: &str, placeholder: &'static str, change: &Callback<String>) -> Html {
    let oninput =
        change.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    html! {
        <label class="line">
            { label }
            <input class="field num" inputmode="decimal" autocomplete="off" value={value.to_owned()} {placeholder} {oninput} />
        </label>
    }
}
