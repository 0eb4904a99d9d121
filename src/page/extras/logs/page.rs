//! Loads and parses a file, then shows either the run or an error.

use super::DROPPED;
use super::node_picker::NodePicker;
use super::pattern_form::PatternForm;
use super::start::{Lead, start_view};
use super::state::Opened;
use super::viewer::Viewer;
use crate::page::header::page_header;
use crate::page::plugins::Draw;
use crate::page::widgets::error_text::error_text_view;
use crate::platform;
use gloo_timers::future::TimeoutFuture;
use netsplit_catalogue::languages;
use netsplit_catalogue::lazy::LoadError;
use netsplit_catalogue::route::{Route, is_on_this_site};
use netsplit_draw::class::class;
use netsplit_engine::scenario::query;
use netsplit_logs::{FilePart, ImportError, Log, Pattern, Progress};
use netsplit_text::t;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use web_sys::File;
use yew::html::Scope;
use yew::prelude::*;

const OVERVIEW: &str = "#/code";
/// How long a file is parsed before the browser gets a turn, in ms.
const SLICE: f64 = 25.0;
/// The progress bar moves in steps of this many percent, because each step redraws the page.
const PERCENT_STEP: u32 = 5;

/// Loads the styles and the translations.
pub async fn prepare() -> Result<Draw, LoadError> {
    let styles = platform::load_style_sheet("own_runs.css");
    languages::load_texts(&languages::OWN_RUNS).await?;
    styles.await.ok_or(LoadError)?;
    Ok(|key, route| {
        let query = if let Route::Open(query) = &**route { query.clone() } else { String::new() };
        html! { <OwnRunsPage {key} {query} /> }
    })
}

/// The text of a log before parsing.
pub struct Source {
    pub name: String,
    pub text: Rc<str>,
    /// The files that make up the text, if there are several.
    pub files: Vec<FilePart>,
    /// The file's path, if it was fetched from this site.
    pub from: Option<String>,
}

/// What the reader has said about how to read a file.
#[derive(Clone)]
pub struct Hints {
    /// A regular expression, or an empty string.
    pattern: String,
    /// Whether a click on a name wrote the expression. It then suits only this file.
    is_picked: bool,
}

impl Hints {
    fn typed(pattern: String) -> Self {
        Hints { pattern, is_picked: false }
    }
}

/// A source, together with the result of reading it.
pub struct Reading {
    source: Rc<Source>,
    hints: Hints,
    result: Result<Rc<Opened>, String>,
}

thread_local! {
    /// The most recently opened file, kept so that the reader can return to it from a lab or the board.
    static KEPT: RefCell<Option<Rc<Reading>>> = const { RefCell::new(None) };
}

#[derive(Properties, PartialEq)]
pub struct Props {
    query: String,
}

/// A way to tell Netsplit how to read the open file.
#[derive(Clone, Copy, PartialEq)]
pub enum Form {
    Nodes,
    Pattern,
}

pub enum Event {
    Chosen(Vec<File>),
    /// The file's text finished loading, or failed to load.
    Loaded(Result<Source, String>),
    /// Parses the file with this regular expression, or without one if the string is empty.
    Pattern(String),
    /// Does the same with the expression that a click on a node's name has produced.
    Picked(String),
    /// Parsing has come this far, in percent.
    Advanced(u32),
    Parsed(Reading),
    Stop,
    Toggle(Form),
    Close,
}

pub struct OwnRunsPage {
    /// Whether the reader asked for `#/code`, rather than for their logs.
    is_overview: bool,
    pattern: String,
    reading: Option<Rc<Reading>>,
    error: Option<String>,
    is_loading: bool,
    /// The hints with which a file is being parsed. That task goes on only while they exist.
    task: Option<Rc<Hints>>,
    /// How far that task has come, once it has taken long enough to say so.
    percent: Option<u32>,
    form: Option<Form>,
    /// Incremented on every parse, so that each result gets new panels.
    version: u32,
}

impl Component for OwnRunsPage {
    type Message = Event;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        platform::set_title(t!("Your code · Netsplit"));
        let parameter = |name: &str| {
            let value = query::value(&ctx.props().query, name)?;
            Some(query::decoded(value).into_owned())
        };
        let pattern = parameter("regex").unwrap_or_default();
        let from = parameter("from");
        let is_overview = platform::hash().starts_with(OVERVIEW);
        let kept = KEPT.with_borrow(Clone::clone).filter(|kept| !is_overview && kept.source.from == from);
        let mut page = OwnRunsPage {
            is_overview,
            pattern,
            reading: None,
            error: None,
            is_loading: false,
            task: None,
            percent: None,
            form: None,
            version: 0,
        };
        match (DROPPED.take(), kept, from) {
            (Some(files), ..) => ctx.link().send_message(Event::Chosen(files)),
            (_, Some(kept), _) if kept.hints.pattern == page.pattern => page.reading = Some(kept),
            (_, Some(kept), _) => page.read(ctx, kept.source.clone(), Hints::typed(page.pattern.clone())),
            (.., Some(path)) => {
                page.is_loading = true;
                ctx.link().send_future(async { Event::Loaded(fetch(path).await) });
            }
            _ => {}
        }
        page
    }

    fn update(&mut self, ctx: &Context<Self>, event: Event) -> bool {
        self.error = None;
        if !matches!(event, Event::Advanced(_) | Event::Toggle(_)) {
            self.is_loading = matches!(event, Event::Chosen(_));
            self.task = None;
            self.percent = None;
        }
        match event {
            Event::Chosen(files) => {
                ctx.link().send_future(async move { Event::Loaded(read_files(&files).await) });
            }
            Event::Loaded(Ok(source)) => {
                self.read(ctx, Rc::new(source), Hints::typed(self.pattern_for_next_file()));
            }
            Event::Loaded(Err(why)) => self.error = Some(why),
            Event::Pattern(pattern) => self.read_again(ctx, Hints::typed(pattern)),
            Event::Picked(pattern) => self.read_again(ctx, Hints { pattern, is_picked: true }),
            Event::Advanced(percent) => self.percent = self.task.as_ref().map(|_| percent),
            Event::Parsed(reading) => self.show(reading),
            Event::Stop => {}
            Event::Toggle(form) => self.form = (self.form != Some(form)).then_some(form),
            Event::Close => {
                self.pattern = self.pattern_for_next_file();
                self.reading = None;
                KEPT.set(None);
            }
        }
        if self.lead() == Lead::Overview {
            platform::set_address(OVERVIEW);
        } else if !self.is_loading {
            let from = self.reading.as_ref().and_then(|reading| reading.source.from.as_deref());
            platform::set_address(&address(&self.pattern, from));
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let reading = self.reading.as_deref();
        let opened = reading.and_then(|reading| reading.result.as_ref().ok());
        let error = self.error.as_ref().or(reading.and_then(|reading| reading.result.as_ref().err()));
        let text = reading.map(|reading| reading.source.text.clone());
        let picker = html! {
            if let Some(text) = text.clone() { <NodePicker {text} pick={link.callback(Event::Picked)} /> }
        };
        let form = html! { <div><PatternForm key={self.version} pattern={self.pattern.clone()} {text} apply={link.callback(Event::Pattern)} /></div> };
        let status = html! {
            <div class="own-status">
                if let Some(why) = error { <p class="own-error" role="alert">{ error_text_view(why) }</p> }
                <p role="status">{ if self.is_loading { t!("Reading the file…") } else { "" } }</p>
                if let Some(percent) = self.percent {
                    <p class="own-progress">
                        <progress max="100" value={percent.to_string()} aria-label={t!("Reading the file…")} />
                        <button class="btn" onclick={link.callback(|_| Event::Stop)}>{ t!("Stop reading") }</button>
                    </p>
                }
            </div>
        };
        html! {
            <div class={class!("catalogue own-page", opened.map(|_| "opened"))}>
                { page_header() }
                if let Some(opened) = opened {
                    { status }
                    <Viewer parses={self.version} opened={opened.clone()} send={link.callback(|event| event)} form={self.form.map(|shown| (shown, if shown == Form::Nodes { picker } else { form }))} />
                } else {
                    { start_view(&link.callback(|event| event), status, &html! { <>{ picker }{ form }</> }, self.lead()) }
                }
            </div>
        }
    }
}

impl OwnRunsPage {
    fn lead(&self) -> Lead {
        if self.reading.is_some() || !self.pattern.is_empty() {
            Lead::Pattern
        } else if self.is_overview {
            Lead::Overview
        } else {
            Lead::Logs
        }
    }

    /// An expression that was typed or came in a link stays in use, but one that a click wrote doesn't.
    /// This asks `KEPT`, because dropping a file recreates the page, with the expression still in its address.
    fn pattern_for_next_file(&self) -> String {
        let is_picked = |kept: &Rc<Reading>| kept.hints.is_picked && kept.hints.pattern == self.pattern;
        if KEPT.with_borrow(|kept| kept.as_ref().is_some_and(is_picked)) {
            String::new()
        } else {
            self.pattern.clone()
        }
    }

    fn show(&mut self, reading: Reading) {
        self.form = None;
        self.pattern.clone_from(&reading.hints.pattern);
        self.reading = Some(Rc::new(reading));
        self.version += 1;
        KEPT.set(self.reading.clone());
    }

    fn read_again(&mut self, ctx: &Context<Self>, hints: Hints) {
        match self.reading.clone() {
            Some(reading) => self.read(ctx, reading.source.clone(), hints),
            None => self.pattern = hints.pattern,
        }
    }

    /// Starts to parse a file. Whatever is open stays open until that is done.
    fn read(&mut self, ctx: &Context<Self>, source: Rc<Source>, hints: Hints) {
        let task = Rc::downgrade(self.task.insert(Rc::new(hints.clone())));
        let link = ctx.link().clone();
        self.is_loading = true;
        wasm_bindgen_futures::spawn_local(async move {
            if let Some(log) = parse(&source, &hints.pattern, &task, &link).await {
                let result = log
                    .map(|log| Rc::new(Opened::new(source.name.clone(), log)))
                    .map_err(|why| format!("{}: {why}", source.name));
                link.send_message(Event::Parsed(Reading { source, hints, result }));
            }
        });
    }
}

/// Parses a file in slices. Returns `None` if the page has dropped `task` in the meantime.
async fn parse(
    source: &Source,
    pattern: &str,
    task: &Weak<Hints>,
    link: &Scope<OwnRunsPage>,
) -> Option<Result<Log, String>> {
    let pattern = match (!pattern.is_empty()).then(|| Pattern::new(pattern)).transpose() {
        Ok(pattern) => pattern,
        Err(why) => return Some(Err(why.to_string())),
    };
    let progress = Progress::default();
    let mut reader = std::pin::pin!(netsplit_logs::read_in_slices(
        &source.text,
        &source.files,
        pattern.as_ref(),
        &progress
    ));
    let mut shown = None;
    let mut result = None;
    loop {
        // Loading the file before the first slice, and drawing it after the last, each need a turn of their own.
        TimeoutFuture::new(0).await;
        task.upgrade()?;
        if let Some(result) = result {
            return Some(result);
        }
        let end = platform::now() + SLICE;
        while result.is_none() && platform::now() < end {
            result = netsplit_logs::advance(reader.as_mut()).map(|log| log.map_err(|why| why.to_string()));
        }
        let percent = progress.percent() / PERCENT_STEP * PERCENT_STEP;
        if result.is_none() && shown.replace(percent) != Some(percent) {
            link.send_message(Event::Advanced(percent));
        }
    }
}

/// Returns this page's URL, encoding a regular expression and, optionally, the path of a file on this site.
/// The URL never contains the log itself.
pub fn address(pattern: &str, from: Option<&str>) -> String {
    let regex =
        (!pattern.is_empty()).then(|| format!("regex={}", utf8_percent_encode(pattern, NON_ALPHANUMERIC)));
    let from = from.map(|path| format!("from={}", path.replace('%', "%25").replace('&', "%26")));
    let query: Vec<String> = from.into_iter().chain(regex).collect();
    if query.is_empty() { "#/open".to_owned() } else { format!("#/open?{}", query.join("&")) }
}

async fn read_files(files: &[File]) -> Result<Source, String> {
    let names: Vec<String> = files.iter().map(File::name).collect();
    let name = netsplit_logs::shortened(&names.join(", "), 80).into_owned();
    if files.iter().map(|file| file.size()).sum::<f64>() > netsplit_logs::BYTES_MAX as f64 {
        return Err(format!("{name}: {}", ImportError::TooLarge));
    }
    let mut texts = Vec::new();
    for file in files {
        texts.push((file.name(), read_file(file).await?));
    }
    let (text, files) = netsplit_logs::join(texts);
    Ok(Source { name, text: text.into(), files, from: None })
}

async fn read_file(file: &File) -> Result<String, String> {
    // Yield so that the browser can paint the loading indicator.
    TimeoutFuture::new(20).await;
    platform::read_text(file).await.map_err(|why| t!("{file}: {why}.", file = file.name(), why))
}

async fn fetch(path: String) -> Result<Source, String> {
    let shown = netsplit_logs::shortened(&path, 80).into_owned();
    if !is_on_this_site(&path) {
        return Err(t!(
            "This link points to {file}, but Netsplit can't open files from other sites. Download the \
                file, then drop it on this page.",
            file = shown
        ));
    }
    let text = platform::fetch_text(&path).await.map_err(|why| t!("{file}: {why}.", file = shown, why))?;
    Ok(Source {
        name: shown.rsplit('/').next().unwrap_or_default().to_owned(),
        text: text.into(),
        files: Vec::new(),
        from: Some(path),
    })
}
