//! The dialog that saves a run or a lesson as an animated SVG or GIF.

use super::{ExportStatus, as_sentence, field, outcome_view, saved, saved_pixels};
use crate::page::run::dialogs::font::Font;
use crate::page::run::dialogs::menu;
use crate::page::run::dialogs::save::file_stem;
use crate::page::run::dialogs::switches::{NODE_SWITCHES_MAX, part_switch, switch, toggled};
use crate::platform;
use gloo_timers::future::TimeoutFuture;
use netsplit_catalogue::lazy::{Lazy, lazy};
use netsplit_catalogue::route::{self, Route};
use netsplit_draw::export::animation::{AnimatedSvg, FRAME_SECONDS};
use netsplit_draw::export::gif::Gif;
use netsplit_draw::export::{FigureOptions, SvgFile, in_colour_scheme, markdown, time};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::text_export::stem;
use netsplit_engine::controls::PlayerHandle;
use netsplit_engine::player::{Player, queries};
use netsplit_engine::scenario::Scenario;
use netsplit_lessons::animation::{Animation, Source, lesson_of};
use netsplit_lessons::figure::{Figure, part_names};
use netsplit_lessons::slides::PROJECTOR;
use netsplit_sim::{Micros, When, format_decimal};
use netsplit_text::{marked, msg, t, tr};
use std::cell::Cell;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::platform::spawn_local;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub player: PlayerHandle,
    /// The address of the lesson or the example to play, in place of the player's run.
    pub lesson: Option<String>,
    /// What the stage shows and hides.
    pub light: Rc<Highlights>,
    /// Whether the page is dark, and with it the preview of the automatic theme.
    pub dark: bool,
}

pub static ANIMATION: Lazy<fn(&Props) -> Html> =
    lazy!(animation: fn(&Props) -> Html = |props| html! { <AnimationForm ..props.clone() /> });

/// Each size with its label. A phone's GIF gets twice the pixels, as a phone's screen has.
const SIZES: [(&str, FigureOptions, f64); 3] = [
    (msg!("Wide (960 × 640)"), FigureOptions { size: (960.0, 640.0), big: false, ..PROJECTOR }, 1.0),
    (msg!("Phone (400 × 640)"), FigureOptions { size: (400.0, 640.0), big: false, ..PROJECTOR }, 2.0),
    (msg!("Slide (1280 × 720)"), PROJECTOR, 1.0),
];
const THEMES: [&str; 3] = [msg!("Automatic"), msg!("Light"), msg!("Dark")];
const AUTOMATIC: usize = 0;
const DARK: usize = 2;
/// The parts around the stage that an animation has, each with its word for `hide` and its label.
const FRAME_PARTS: [(&str, &str); 3] = [
    ("status", msg!("Status")),
    ("sentence", msg!("Captions")),
    ("sides", msg!("Notes on a partition's sides")),
];
/// How much of the reader's own run is suggested, in seconds of playback before any wait for a sentence.
const SUGGESTED_SECONDS: f64 = 15.0;
/// How long frames are drawn before the page gets a turn, in ms.
const SLICE_MS: f64 = 40.0;

#[derive(Clone, PartialEq)]
struct Form {
    /// An index into [`SIZES`], and one into [`THEMES`].
    size: usize,
    theme: usize,
    /// Simulated times in ms, as they were typed. Either can be empty.
    from: String,
    until: String,
    /// The words for `hide`.
    hidden: Vec<String>,
}

impl Form {
    /// Suggests a scene from its start to its end, and of the reader's own run what has just happened.
    fn new(player: &Player) -> Self {
        let ms = |at: Micros| marked(format_decimal(at as i64, 3));
        let branch = player.current_branch();
        let opening = branch.setup.opening_for_reader(&branch.inputs);
        let (from, until) = if branch.is_readers_own() {
            (player.lead_in(SUGGESTED_SECONDS, opening), Some(player.current_instant().at))
        } else {
            (opening, branch.setup.scene.and_then(|id| player.lab().scene(id)).map(|scene| scene.until))
        };
        let until = until.filter(|until| *until > from.at).map_or_default(ms);
        Form { size: 0, theme: AUTOMATIC, from: ms(from.at), until, hidden: Vec::new() }
    }

    fn how(&self) -> FigureOptions {
        FigureOptions { dark: self.theme == DARK, ..SIZES[self.size].1 }
    }

    fn plan(&self, props: &Props) -> Result<Plan, String> {
        // An example's steps say what they hide, and a run's story what to look at.
        let Highlights { vector_clocks, is_outline, .. } = *props.light;
        let light = Highlights { vector_clocks, is_outline, ..Highlights::default() };
        let (source, stem) = match props.lesson.as_deref().map(route::parse_plain) {
            Some(Ok(Route::Lesson { which, .. })) => {
                let stem = file_stem(&lesson_of(&which).map_err(as_sentence)?);
                (Source::Lesson(which), stem)
            }
            _ => self.run(&props.player.get())?,
        };
        let hide = format!("hide={}", self.hidden.join(","));
        let figure =
            Figure::read_look(&hide, &mut source.setup().map_err(as_sentence)?).map_err(as_sentence)?;
        Ok(Plan { source, figure, light, stem })
    }

    /// Returns the part of the player's run that the form asks for, and the name of its file.
    fn run(&self, player: &Player) -> Result<(Source, String), String> {
        let read = |label, text: &str| {
            Some(text.trim()).filter(|it| !it.is_empty()).map(|it| time(label, it)).transpose()
        };
        let from = read(t!("From"), &self.from)?;
        let until = read(t!("Until"), &self.until)?.map(When::after_all_events_at);
        // An opening has a pace of its own, which a scenario leaves out.
        let is_opening = player.current_branch().setup.is_opening;
        let scenario = Box::new(Scenario { is_opening, ..queries::to_scenario(&player.timeline) });
        // An animation isn't of one instant, so its name has no time.
        let stem = stem(player).rsplit_once('-').map_or_default(|(run, _)| run.to_owned());
        Ok((Source::Run { scenario, from, until }, stem))
    }
}

/// What the form asks for.
struct Plan {
    source: Source,
    figure: Figure,
    light: Highlights,
    /// The file's name without its extension.
    stem: String,
}

/// What an author can hide, besides the [`FRAME_PARTS`].
#[derive(Default)]
struct Hideable {
    parts: Vec<String>,
    /// The name and the title of each node.
    nodes: Vec<(String, String)>,
}

impl Hideable {
    fn of(source: &Source) -> Option<Self> {
        let setup = source.setup().ok()?;
        let world = setup.lab.build(&setup.settings, setup.seed).ok()?;
        let has_few = world.node_names().len() <= NODE_SWITCHES_MAX;
        let nodes = world.node_names().iter().cloned().zip(world.node_titles()).filter(|_| has_few).collect();
        Some(Hideable { parts: part_names(&setup), nodes })
    }
}

/// A finished SVG.
struct Preview {
    svg: String,
    /// The data URL of the SVG in the theme of `is_dark`, which a GIF gets too.
    address: AttrValue,
    is_dark: bool,
    seconds: f64,
    title: String,
}

/// Work that reports its progress, and that stops once its dialog has no use for it.
#[derive(Clone)]
struct Job {
    is_cancelled: Rc<Cell<bool>>,
    progress: UseStateSetter<Option<f64>>,
}

impl Job {
    /// Reports the share that is done, and lets the page paint. Returns `None` if the job has been cancelled.
    async fn report(&self, share: f64) -> Option<()> {
        if !self.is_cancelled.get() {
            self.progress.set(Some(share));
            TimeoutFuture::new(0).await;
        }
        (!self.is_cancelled.get()).then_some(())
    }

    fn cancel(&self) {
        self.is_cancelled.set(true);
        self.progress.set(None);
    }
}

#[component]
fn AnimationForm(props: &Props) -> Html {
    let form = use_state(|| Form::new(&props.player.get()));
    let plan = use_memo((*form).clone(), |form| form.plan(props).map(Rc::new));
    let hideable = use_memo((), |()| {
        (*plan).as_ref().ok().and_then(|plan| Hideable::of(&plan.source)).unwrap_or_default()
    });
    let preview = use_state(|| None::<Result<Rc<Preview>, String>>);
    let status = use_state(|| None::<ExportStatus>);
    let progress = use_state(|| None::<f64>);
    let job = use_mut_ref(|| Job { is_cancelled: Rc::default(), progress: progress.setter() });
    let start_job = {
        let job = job.clone();
        move || {
            let mut job = job.borrow_mut();
            job.cancel();
            job.is_cancelled = Rc::default();
            job.clone()
        }
    };
    {
        let plan = plan.clone();
        let preview = preview.setter();
        let status = status.setter();
        let start_job = start_job.clone();
        let latest = job.clone();
        use_effect_with(((*form).clone(), props.dark), move |(form, is_page_dark)| {
            status.set(None);
            preview.set(None);
            spawn_local(show_preview((*plan).clone(), form.clone(), *is_page_dark, start_job(), preview));
            move || latest.borrow().cancel()
        });
    }
    let problem = match (&*preview, &*status) {
        (_, Some(ExportStatus::Failed(why))) | (Some(Err(why)), _) => Some(why.clone()),
        _ => None,
    };
    let ready = preview.as_ref().and_then(|it| it.clone().ok()).zip((*plan).clone().ok());
    let actions = ready.map(|(preview, plan)| {
        let save_svg = {
            let name = format!("{}.svg", plan.stem);
            let preview = preview.clone();
            let status = status.setter();
            move |_| status.set(Some(saved(&name, &platform::save_text(&name, "image/svg+xml", &preview.svg))))
        };
        let save_gif = {
            let plan = plan.clone();
            let preview = preview.clone();
            let how = FigureOptions { scale: SIZES[form.size].2, dark: preview.is_dark, ..form.how() };
            let status = status.setter();
            move |_| spawn_local(save_gif(plan.clone(), preview.clone(), how, start_job(), status.clone()))
        };
        let seconds = libm::round(preview.seconds);
        let kilobytes = preview.svg.len().div_ceil(1_000);
        html! {
            <>
                <p class="buttons">
                    <button class="btn primary" onclick={save_svg}>{ t!("Save SVG") }</button>
                    if let Some(share) = *progress {
                        <button class="btn" onclick={move |_| job.borrow().cancel()}>{ t!("Cancel") }</button>
                        { progress_view(share) }
                    } else {
                        <button class="btn" onclick={save_gif}>{ t!("Save GIF") }</button>
                        <span class="hint num">{ t!("It lasts {seconds} s, and the SVG has {kilobytes} KB.", seconds, kilobytes) }</span>
                    }
                </p>
                <p class="hint">{ t!("An SVG plays in Markdown and on web pages. For slides and newsletters, save a GIF.") }</p>
                { markdown_view(&preview, &plan) }
            </>
        }
    });
    html! {
        <div class="export-form animation-form">
            { fields_view(&form, props.lesson.is_none()) }
            { switches_view(&form, &hideable) }
            <div class="animation-preview">
                if let Some(Ok(preview)) = &*preview {
                    <img class="export-preview" src={preview.address.clone()} alt={t!("Preview of the animation")} />
                } else if preview.is_none() {
                    { progress_view(progress.unwrap_or_default()) }
                }
            </div>
            { actions.unwrap_or_default() }
            { outcome_view(status.as_ref(), problem) }
        </div>
    }
}

fn progress_view(share: f64) -> Html {
    html! { <progress aria-label={t!("Progress")} max="100" value={((share * 100.0) as u32).to_string()} /> }
}

fn fields_view(form: &UseStateHandle<Form>, has_times: bool) -> Html {
    fn setter<T: 'static>(form: &UseStateHandle<Form>, set: fn(&mut Form, T)) -> Callback<T> {
        let form = form.clone();
        Callback::from(move |value| {
            let mut new = (*form).clone();
            set(&mut new, value);
            form.set(new);
        })
    }
    html! {
        <fieldset>
            <legend class="unseen">{ t!("Animation") }</legend>
            { menu(t!("Size"), SIZES.map(|(label, ..)| tr(label)).to_vec(), form.size, setter(form, |form, size| form.size = size)) }
            { menu(t!("Theme"), THEMES.map(tr).to_vec(), form.theme, setter(form, |form, theme| form.theme = theme)) }
            if has_times {
                { field(t!("From (ms)"), &form.from, t!("Automatic"), &setter(form, |form, text| form.from = text)) }
                { field(t!("Until (ms)"), &form.until, t!("Automatic"), &setter(form, |form, text| form.until = text)) }
            }
        </fieldset>
    }
}

fn switches_view(form: &UseStateHandle<Form>, Hideable { parts, nodes }: &Hideable) -> Html {
    let hidden: Vec<&str> = form.hidden.iter().map(String::as_str).collect();
    let shown = |word: &str, label: &str| {
        let next = toggled(&hidden, word).into_iter().map(str::to_owned).collect();
        let next = Form { hidden: next, ..(**form).clone() };
        let form = form.setter();
        switch(label, !hidden.contains(&word), Callback::from(move |_: Event| form.set(next.clone())))
    };
    html! {
        <details class="animation-parts">
            <summary>{ t!("Choose what it shows") }</summary>
            <p>{ for FRAME_PARTS.iter().map(|(word, label)| shown(word, tr(label))) }</p>
            <p>{ for parts.iter().map(|part| part_switch(part, |label| shown(part, label))) }</p>
            <p>{ for nodes.iter().map(|(node, title)| shown(node, title)) }</p>
        </details>
    }
}

fn markdown_view(preview: &Preview, plan: &Plan) -> Html {
    let live = platform::full_address(&plan.source.address());
    let text = markdown::picture(&preview.title, &format!("{}.svg", plan.stem), Some(&live));
    let select = |event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select();
    html! {
        <>
            <label class="line">{ t!("Markdown") }<input class="field mono" readonly={true} value={text} onfocus={select} /></label>
            <p class="hint">{ if markdown::is_public(&live) {
                t!("A click on the picture opens the live run.")
            } else {
                t!("This copy of Netsplit has no public address, so the picture doesn't link to the live run.")
            } }</p>
        </>
    }
}

async fn show_preview(
    plan: Result<Rc<Plan>, String>,
    form: Form,
    is_page_dark: bool,
    job: Job,
    preview: UseStateSetter<Option<Result<Rc<Preview>, String>>>,
) {
    let made = match plan {
        Ok(plan) => make_svg(&plan, &form, is_page_dark, &job).await,
        Err(why) => Some(Err(why)),
    };
    if let Some(made) = made {
        job.progress.set(None);
        preview.set(Some(made.map(Rc::new)));
    }
}

fn begin(plan: &Plan, how: &FigureOptions) -> Result<Animation, String> {
    Animation::new(&plan.source, &plan.figure, &plan.light, how).map_err(as_sentence)
}

/// Returns `None` if the job is cancelled.
async fn make_svg(
    plan: &Plan,
    form: &Form,
    is_page_dark: bool,
    job: &Job,
) -> Option<Result<Preview, String>> {
    let font = Font::fetch().await;
    job.report(0.0).await?;
    let mut animation = match begin(plan, &form.how()) {
        Ok(animation) => animation,
        Err(why) => return Some(Err(why)),
    };
    let count = animation.frame_count() as f64;
    let mut svg = AnimatedSvg::default();
    let mut reported = platform::now();
    for (done, frame) in animation.by_ref().enumerate() {
        svg.add(frame);
        if platform::now() > reported + SLICE_MS {
            job.report(done as f64 / count).await?;
            reported = platform::now();
        }
    }
    let svg = font.add_to(animation.finish_svg(svg, form.theme == AUTOMATIC)).svg;
    let is_dark = form.theme == DARK || form.theme == AUTOMATIC && is_page_dark;
    // Browsers disagree on whether a picture follows its page's theme or the system's.
    let address = platform::data_address(&in_colour_scheme(&svg, is_dark)).into();
    Some(Ok(Preview { svg, address, is_dark, seconds: count * FRAME_SECONDS, title: animation.title() }))
}

async fn save_gif(
    plan: Rc<Plan>,
    preview: Rc<Preview>,
    how: FigureOptions,
    job: Job,
    status: UseStateSetter<Option<ExportStatus>>,
) {
    status.set(None);
    let name = format!("{}.gif", plan.stem);
    let outcome = match make_gif(&plan, &how, &job).await {
        Ok(None) => return,
        Ok(Some(file)) => saved_pixels(&name, &platform::save_bytes(&name, "image/gif", &file), &preview.svg),
        Err(why) => ExportStatus::Failed(why),
    };
    job.progress.set(None);
    status.set(Some(outcome));
}

/// Returns `None` if the job is cancelled.
async fn make_gif(plan: &Plan, how: &FigureOptions, job: &Job) -> Result<Option<Vec<u8>>, String> {
    let refused =
        |_| t!("This browser can't draw the frames. Choose a smaller size, or save the SVG.").to_owned();
    let broken = |why: gif::EncodingError| t!("The GIF couldn't be made: {why}.", why);
    let font = Font::fetch().await;
    let animation = begin(plan, how)?;
    let count = animation.frame_count() as f64;
    let mut gif =
        Gif::new(((how.size.0 * how.scale) as u16, (how.size.1 * how.scale) as u16)).map_err(broken)?;
    let mut previous = None;
    for (done, frame) in animation.enumerate() {
        if previous.as_ref() == Some(&frame) {
            gif.hold();
            continue;
        }
        let SvgFile { svg, size } = font.add_to(frame.svg(how));
        let pixels = platform::pixels(&svg, size).await.map_err(refused)?;
        if job.report(done as f64 / count).await.is_none() {
            return Ok(None);
        }
        gif.add(pixels).map_err(broken)?;
        previous = Some(frame);
    }
    gif.finish().map(Some).map_err(broken)
}
