//! A lesson as a printable handout: each step with a figure of the stage, then the summary and the glossary.
//! The answers are on separate pages so that they can be withheld.

use super::card::answer_letter;
use super::rich_text::{direction, in_direction};
use crate::page::run::dialogs::qr::qr_code_svg;
use crate::page::widgets::icons::logo;
use crate::page::widgets::markup::markup_view;
use crate::page::widgets::memo::{keyed_memo_view, memo_view};
use crate::page::widgets::theme;
use crate::platform;
use gloo_timers::callback::Timeout;
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_catalogue::route::{self, LessonSource, Route};
use netsplit_catalogue::{labs, lessons};
use netsplit_draw::diagram::{NoteCache, figure as diagram};
use netsplit_draw::numbers::clock;
use netsplit_draw::qr;
use netsplit_draw::stage::static_figure::{INSETS, about, drawing};
use netsplit_engine::player::{Player, is_slice_over, start_slice};
use netsplit_engine::words::{Glossary, Piece, head, split_at_terms};
use netsplit_lesson_format::{Lesson, Section};
use netsplit_lessons::handout::{Answer, Asked, Sheet, SheetMaker};
use netsplit_lessons::slides::highlights;
use netsplit_lessons::{Guide, Said, Speech, section_text};
use netsplit_sim::SortedSet;
use netsplit_text::{t, tr};
use std::rc::Rc;
use yew::prelude::*;

/// A function that renders the handout for the lesson in a route.
type Draw = fn(u32, &Rc<Route>) -> Html;

/// The handout page, loaded lazily with the lessons.
pub static PRINT: Lazy<Draw> = lazy!(lessons: Draw = |key, route| {
    let Route::Print(which) = &**route else { return Html::default() };
    html! { <Handout {key} which={Which(which.clone())} /> }
});

/// The size of a figure, in CSS pixels. Figures are printed beside their text at slightly below this size, so
/// that three steps fit on every page (including the first), even on US Letter paper.
const SIZE: (f64, f64) = (400.0, 262.0);
/// The most sheets that one time slice adds, because the browser has to lay them out afterwards.
const SHEETS_PER_SLICE: usize = 6;

#[derive(Clone, PartialEq)]
struct Which(LessonSource);

#[derive(Properties, PartialEq)]
struct Props {
    which: Which,
}

/// Forces the light theme while a printable page is shown, because paper is white.
#[hook]
pub(super) fn use_paper() {
    use_effect_with((), |()| {
        platform::set_root_attribute("data-theme", "light");
        theme::apply_current_theme
    });
}

/// Renders the header of a printable page, with a link back to the lesson or the list of lessons.
pub(super) fn paper_header(address: String, label: &'static str, can_print: bool) -> Html {
    let print = Callback::from(|_: MouseEvent| platform::print());
    html! {
        <header class="top">
            <a class="brand" href="#/">{ logo() }{ "Netsplit" }</a>
            <span class="grow"></span>
            // This checkbox is handled entirely in `static/styles/print.css`.
            <label class="check"><input type="checkbox" class="with-answers" checked=true />{ " " }{ t!("Include answers") }</label>
            <a class="btn" href={address}>{ label }</a>
            <button type="button" class="btn primary" disabled={!can_print} onclick={print}>{ t!("Print") }</button>
        </header>
    }
}

#[component]
fn Handout(props: &Props) -> Html {
    use_paper();
    html! { <Pages key={route::handout_address(&props.which.0)} which={props.which.clone()} /> }
}

enum Event {
    /// Works on the handout for one time slice.
    Work,
    /// Stops the work, or continues it.
    Toggle,
}

/// A finished sheet with its number. It never changes, so it is rendered only once.
#[derive(Clone)]
struct Numbered {
    number: usize,
    sheet: Rc<Sheet<Figure>>,
}

impl PartialEq for Numbered {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.sheet, &other.sheet)
    }
}

/// The technical terms in use, as their lower-case text and their index in the glossary. Two English terms can
/// have the same translation.
type Terms = SortedSet<(String, usize)>;

/// The handout, which grows as its lesson is played.
struct Pages {
    lesson: Rc<Lesson>,
    player: Player,
    maker: SheetMaker<Figure>,
    sheets: Vec<Numbered>,
    terms: Terms,
    is_stopped: bool,
    next_slice: Option<Timeout>,
}

impl Component for Pages {
    type Message = Event;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        start_slice(platform::now);
        let lesson =
            Rc::new(lessons::of(&ctx.props().which.0).expect("the application has looked at the lesson"));
        let mut player = netsplit_lessons::player(&lesson).expect("the application has looked at the lesson");
        platform::set_title(&format!("{} · Netsplit", lesson.title));
        let maker = SheetMaker::new(lesson.clone(), &mut player);
        Pages {
            lesson,
            player,
            maker,
            sheets: Vec::new(),
            terms: Terms::default(),
            is_stopped: false,
            next_slice: None,
        }
    }

    fn update(&mut self, _: &Context<Self>, event: Event) -> bool {
        match event {
            Event::Work => self.work(),
            Event::Toggle => self.is_stopped ^= true,
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let link = ctx.link().clone();
        let has_work = !self.is_stopped && !self.maker.is_finished();
        self.next_slice = has_work.then(|| Timeout::new(0, move || link.send_message(Event::Work)));
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Pages { lesson, sheets, .. } = self;
        let is_finished = self.maker.is_finished();
        let link = route::lesson_source_address(&ctx.props().which.0, 0);
        let address = platform::full_address(&link);
        let (model, summary) = lesson.summary.as_ref().and_then(|parts| parts.split_last()).unzip();
        let sheet = |sheet: &Numbered| keyed_memo_view(sheet.number, sheet.clone(), on_paper);
        html! {
            <div class="handout" data-handout={is_finished.then_some("")} data-sheets={sheets.len().to_string()}>
                { paper_header(link, t!("Open the lesson"), is_finished) }
                <main>
                    { for (!is_finished).then(|| self.progress(ctx)) }
                    <header class="subject">
                        <div><h1>{ &lesson.title }</h1>if !lesson.about.is_empty() { <p class="lede">{ &lesson.about }</p> }</div>
                        { memo_view(address, |address| live_link(address)) }
                    </header>
                    { sheets.iter().map(sheet).collect::<Html>() }
                    { summary.unwrap_or_default().iter().map(section).collect::<Html>() }
                    { words(&self.terms, labs::words_of(self.player.lab())) }
                    { answers(sheets, model) }
                </main>
            </div>
        }
    }
}

impl Pages {
    fn work(&mut self) {
        start_slice(platform::now);
        let glossary = labs::words_of(self.player.lab());
        for _ in (0..SHEETS_PER_SLICE).take_while(|nth| *nth == 0 || !is_slice_over()) {
            let Some(sheet) = self.maker.next(&mut self.player, figure) else { return };
            for place in texts(&sheet).iter().flat_map(|text| places(text, glossary)) {
                self.terms.insert((head(glossary[place].0).to_lowercase(), place), ());
            }
            self.sheets.push(Numbered { number: self.sheets.len() + 1, sheet: Rc::new(sheet) });
        }
    }

    /// Says how far the handout has come. This is printed too, so that nobody takes a part for the whole.
    fn progress(&self, ctx: &Context<Self>) -> Html {
        let done = self.sheets.len();
        let steps = self.lesson.steps.len();
        let time = self.player.current_instant().at;
        let label = t!("The handout isn't finished yet.");
        html! {
            <p class="unfinished">
                <progress max={steps.to_string()} value={done.to_string()} aria-label={label} />
                <span>{ label }{ " " }{ t!("Step {step} of {steps} has reached {time}.", step = done + 1, steps, time = clock(time as f64)) }</span>
                <button type="button" class="btn" onclick={ctx.link().callback(|_| Event::Toggle)}>
                    { if self.is_stopped { t!("Continue") } else { t!("Stop here") } }
                </button>
            </p>
        }
    }
}

fn live_link(address: &str) -> Html {
    // Nobody would type a link that holds a whole example, but it still works in a PDF.
    if address.len() > qr::LINK_MAX {
        return html! { <div class="live"><p><a href={address.to_owned()}>{ t!("Open the lesson") }</a></p></div> };
    }
    html! {
        <div class="live">
            <p>{ t!("Try it live: {address}", address) }</p>
            { for qr::of(address, None).map(|code| qr_code_svg(&code)) }
        </div>
    }
}

/// A snapshot of a lesson: the stage or the diagram, whichever is the main picture at that step.
struct Figure {
    drawing: Html,
    is_diagram: bool,
    time: String,
}

/// Draws the figure for the current step, including its text alternative.
fn figure(guide: &Guide, player: &Player) -> Figure {
    let is_diagram = guide.prefers_diagram();
    let drawing = if is_diagram { lanes(guide, player) } else { stage(guide, player) };
    Figure { drawing, is_diagram, time: clock(player.current_instant().at as f64) }
}

fn stage(guide: &Guide, player: &Player) -> Html {
    let light = highlights(guide);
    let size = light.canvas.as_ref().map_or(SIZE, |canvas| canvas.size);
    let (width, height) = size;
    html! {
        <svg class="drawing stage-view" data-canvas={light.canvas.as_ref().map(|_| "")} viewBox={format!("0 0 {width} {height}")} role="img" aria-label={about(&player.moment(), &light)}>
            { markup_view(drawing(&player.moment(), size, INSETS, false, &light)) }
        </svg>
    }
}

fn lanes(guide: &Guide, player: &Player) -> Html {
    let sheet =
        diagram::Sheet { player, light: &highlights(guide), span: None, notes: &mut NoteCache::default() };
    let diagram::Figure { drawing, height, about } = sheet.draw((SIZE.0, 2.0 * SIZE.1), 1.0, false);
    html! {
        <svg class="drawing stage-view" viewBox={format!("0 0 {} {height}", SIZE.0)} role="img" aria-label={about}>{ markup_view(drawing) }</svg>
    }
}

fn shown(figure: &Figure, caption: String) -> Html {
    html! { <figure>{ figure.drawing.clone() }<figcaption>{ caption }</figcaption></figure> }
}

/// Returns the caption for a step's figure.
fn caption(number: impl std::fmt::Display, Figure { is_diagram, time, .. }: &Figure) -> String {
    if *is_diagram {
        t!("Figure {number}: run up to {time}", number, time)
    } else {
        t!("Figure {number}: nodes at {time}", number, time)
    }
}

fn heading(number: usize, sheet: &Sheet<Figure>) -> String {
    match &sheet.heading {
        Some(heading) => t!("Step {number}: {heading}", number, heading),
        None => t!("Step {number}", number),
    }
}

fn on_paper(&Numbered { number, ref sheet }: &Numbered) -> Html {
    html! {
        <section class="sheet" data-sheet={number.to_string()}>
            <div>
                <h2>{ heading(number, sheet) }</h2>
                { for sheet.said.iter().map(block_view) }
                { for sheet.asked.as_ref().map(question) }
            </div>
            { shown(&sheet.figure, caption(number, &sheet.figure)) }
        </section>
    }
}

fn question(asked: &Asked<Figure>) -> Html {
    let choice = |(i, words): (usize, &Vec<Speech>)| html! { <li key={i}>{ line(words) }</li> };
    html! {
        <div class="question">
            <p><strong>{ line(&asked.text) }</strong></p>
            if !asked.choices.is_empty() { <ol class="letters">{ for asked.choices.iter().enumerate().map(choice) }</ol> }
        </div>
    }
}

fn section(section: &Section) -> Html {
    html! { <section class="recap"><h2>{ &section.heading }</h2>{ section_prose(section) }</section> }
}

/// Renders the body of a summary section, without its heading.
pub(super) fn section_prose(section: &Section) -> Html {
    section_text(section).iter().map(block_view).collect()
}

/// Renders each question's answer and what happens next in the run, followed by the model answer to the exam
/// question.
fn answers(sheets: &[Numbered], model: Option<&Section>) -> Html {
    let asking = sheets.iter().filter(|numbered| numbered.sheet.asked.is_some());
    let answers: Vec<Html> =
        asking.map(|sheet| keyed_memo_view(sheet.number, sheet.clone(), answer)).collect();
    if answers.is_empty() && model.is_none() {
        return Html::default();
    }
    html! {
        <section class="answers">
            <h2>{ t!("Answers") }</h2>
            <p class="hint">{ t!("The answers are printed on separate pages, so you can hand out the questions without them.") }</p>
            <div class="all">{ answers }</div>
            { for model.map(section) }
        </section>
    }
}

fn answer(&Numbered { number, ref sheet }: &Numbered) -> Html {
    let Some(asked) = &sheet.asked else { return Html::default() };
    let Answer { right, told, said: then, figure } = &asked.answer;
    let choice = |right: &usize| {
        html! { <p><strong>{ format!("{}) ", answer_letter(*right)) }{ line(&asked.choices[*right]) }</strong></p> }
    };
    html! {
        <section class="sheet" data-answer={number.to_string()}>
            <div>
                <h3>{ heading(number, sheet) }</h3>
                <p>{ line(&asked.text) }</p>
                { for right.iter().map(choice) }
                if !told.is_empty() { <p>{ line(told) }</p> }
                { for then.iter().map(block_view) }
            </div>
            { shown(figure, caption(t!("{number} (answer)", number), figure)) }
        </section>
    }
}

/// Renders the technical terms that the lesson uses, in alphabetical order, with their definitions.
fn words(used: &Terms, glossary: Glossary) -> Html {
    if used.is_empty() {
        return Html::default();
    }
    let word = |place: usize| {
        let (word, about) = glossary[place];
        html! { <div key={place}><dt>{ head(word) }</dt><dd>{ tr(about) }</dd></div> }
    };
    html! { <section class="terms"><h2>{ t!("Words") }</h2><dl>{ for used.iter().map(|((_, place), ())| word(*place)) }</dl></section> }
}

fn places(text: &str, glossary: Glossary) -> Vec<usize> {
    let place = |piece: Piece| if let Piece::Word { place, .. } = piece { Some(place) } else { None };
    split_at_terms(text, glossary).into_iter().filter_map(place).collect()
}

/// Returns all of a step's prose as plain strings.
fn texts(sheet: &Sheet<Figure>) -> Vec<String> {
    let prose = |block: &Said| match block {
        Said::Paragraph(words) => vec![netsplit_lessons::plain(words)],
        Said::List(items) => items.iter().map(|item| netsplit_lessons::plain(item)).collect(),
        Said::Code(_) => Vec::new(),
    };
    let mut texts: Vec<String> = sheet.said.iter().flat_map(prose).collect();
    if let Some(asked) = &sheet.asked {
        texts.extend(asked.answer.said.iter().flat_map(prose));
        let lines = [&asked.text, &asked.answer.told].into_iter().chain(&asked.choices);
        texts.extend(lines.map(|line| netsplit_lessons::plain(line)));
    }
    texts
}

fn block_view(block: &Said) -> Html {
    match block {
        Said::Paragraph(words) => html! { <p dir={direction(words)}>{ line(words) }</p> },
        Said::List(items) => {
            html! { <ul dir={direction(&items.concat())}>{ for items.iter().map(|item| html! { <li>{ line(item) }</li> }) }</ul> }
        }
        Said::Code(text) => html! { <pre>{ text }</pre> },
    }
}

/// Renders a line of text for printing, without glossary tooltips.
fn line(pieces: &[Speech]) -> Html {
    let piece = |(i, piece): (usize, &Speech)| match piece {
        Speech::Words(text) => html! { <span key={i}>{ text }</span> },
        Speech::Emphasis(text) => html! { <em key={i}>{ text }</em> },
        Speech::Strong(text) => html! { <strong key={i}>{ text }</strong> },
        Speech::Code(text) => html! { <code key={i}>{ text }</code> },
        Speech::Link { target, text } if platform::saved_file::lacks(target) => {
            html! { <span key={i}>{ text }</span> }
        }
        Speech::Link { target, text } => html! { <a key={i} href={target.clone()}>{ text }</a> },
        Speech::Node(name) => html! { <b key={i}>{ name }</b> },
    };
    in_direction(pieces, html! { <>{ for pieces.iter().enumerate().map(piece) }</> })
}
