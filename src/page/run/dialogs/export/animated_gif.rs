//! Exports part of a run as an animated GIF.

use super::{ExportStatus, field, saved};
use crate::platform;
use gloo_timers::future::TimeoutFuture;
use netsplit_draw::export::{self, FigureForm, FigureOptions, SvgFile, time};
use netsplit_draw::film::{Film, SECONDS_MAX, SECONDS_MIN, instants};
use netsplit_draw::text_export::stem;
use netsplit_engine::controls::PlayerHandle;
use netsplit_engine::player::start_slice;
use netsplit_sim::{Micros, format_decimal};
use netsplit_text::{marked, t, unmarked};
use std::cell::Cell;
use std::rc::Rc;
use yew::platform::spawn_local;
use yew::prelude::*;

/// The default span of simulated time to export, in µs.
const SUGGESTED: Micros = 1_000_000;
/// The largest scale allowed. Larger frames produce files of tens of megabytes.
const SCALE_MAX: f64 = 2.0;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub player: PlayerHandle,
    /// The figure options to apply to each frame.
    pub ask: FigureForm,
    /// Reports the outcome of the export.
    pub say: Callback<ExportStatus>,
}

/// The raw text of the form's fields, and the progress of the export.
#[derive(Clone, PartialEq)]
struct Form {
    from: String,
    until: String,
    seconds: String,
    /// While an export is running, the number of frames rendered so far and the total number of frames.
    making: Option<(usize, usize)>,
}

/// A validated GIF export: the time of each frame and the rendering options.
struct Plan {
    instants: Vec<Micros>,
    how: FigureOptions,
}

impl Form {
    fn new(now: Micros) -> Self {
        let ms = |at: Micros| marked(format_decimal(at as i64, 3));
        let from = ms(now.saturating_sub(SUGGESTED));
        let until = ms(now);
        Form { from, until, seconds: "8".to_owned(), making: None }
    }

    fn plan(&self, ask: &FigureForm, now: Micros) -> Result<Plan, String> {
        let from = time(t!("From"), self.from.trim())?;
        let until = time(t!("Until"), self.until.trim())?;
        if from >= until || until > now {
            return Err(t!(
                "“GIF from” must be earlier than “GIF until”, which can't be later than the moment shown \
                 ({now} ms).",
                now = marked(format_decimal(now as i64, 3))
            ));
        }
        let seconds =
            unmarked(self.seconds.trim()).parse().ok().filter(|s| (SECONDS_MIN..=SECONDS_MAX).contains(s));
        let seconds = seconds.ok_or_else(|| {
            t!(
                "`{text}` isn't a valid GIF length. Enter a number of seconds from {low} to {high}.",
                text = self.seconds,
                low = SECONDS_MIN,
                high = SECONDS_MAX
            )
        })?;
        let how = FigureOptions { span: None, ..ask.how()? };
        if how.scale > SCALE_MAX {
            let scale = marked(how.scale.to_string());
            return Err(t!(
                "A scale of {scale} is too large for a GIF. Enter {high} or less.",
                scale,
                high = SCALE_MAX
            ));
        }
        Ok(Plan { instants: instants(from, until, seconds), how })
    }
}

#[component]
pub fn GifExportForm(props: &Props) -> Html {
    let now = props.player.get().current_instant().at;
    let form = use_state(|| Form::new(now));
    let stopped = use_mut_ref(|| Rc::new(Cell::new(false)));
    {
        let stopped = stopped.clone();
        use_effect_with((), move |()| move || stopped.borrow().set(true));
    }
    let change = |set: fn(&mut Form, String)| {
        let form = form.clone();
        Callback::from(move |text: String| {
            let mut new = (*form).clone();
            set(&mut new, text);
            form.set(new);
        })
    };
    let on_progress = {
        let form = form.clone();
        Callback::from(move |making| form.set(Form { making, ..(*form).clone() }))
    };
    let make = {
        let form = form.clone();
        let props = props.clone();
        let stopped = stopped.clone();
        Callback::from(move |_: MouseEvent| {
            let plan = match form.plan(&props.ask, now) {
                Ok(plan) => plan,
                Err(why) => return props.say.emit(ExportStatus::Failed(why)),
            };
            let stop = Rc::new(Cell::new(false));
            stopped.replace(stop.clone());
            let props = props.clone();
            let on_progress = on_progress.clone();
            spawn_local(async move {
                let status = render_and_save_gif(&props.player, plan, &stop, &on_progress).await;
                if !stop.get() {
                    on_progress.emit(None);
                    props.say.emit(status);
                }
            });
        })
    };
    let cancel = {
        let form = form.clone();
        Callback::from(move |_: MouseEvent| {
            stopped.borrow().set(true);
            form.set(Form { making: None, ..(*form).clone() });
        })
    };
    html! {
        <section class="export-logs" aria-labelledby="export-film">
            <h3 id="export-film">{ t!("Animated GIF of the run") }</h3>
            <p class="hint">{ t!("Loops part of the run, for slides and wikis. The options above apply here too.") }</p>
            <fieldset disabled={form.making.is_some()}>
                <legend class="unseen">{ t!("GIF options") }</legend>
                { field(t!("GIF from (ms)"), &form.from, "", &change(|form, text| form.from = text)) }
                { field(t!("GIF until (ms)"), &form.until, "", &change(|form, text| form.until = text)) }
                { field(t!("GIF length (s)"), &form.seconds, t!("1 to 24"), &change(|form, text| form.seconds = text)) }
            </fieldset>
            <p class="buttons">
                if let Some((done, all)) = form.making {
                    <progress aria-label={t!("GIF progress")} max={all.to_string()} value={done.to_string()} />
                    <span class="hint num">{ t!("{done} of {all} frames", done, all) }</span>
                    <button class="btn" onclick={cancel}>{ t!("Cancel") }</button>
                } else {
                    <button class="btn" onclick={make}>{ t!("Save GIF") }</button>
                }
            </p>
        </section>
    }
}

/// Renders the GIF and saves it, unless the export is cancelled first.
async fn render_and_save_gif(
    player: &PlayerHandle,
    plan: Plan,
    stop: &Cell<bool>,
    on_progress: &Callback<Option<(usize, usize)>>,
) -> ExportStatus {
    let (name, player) = {
        let player = player.get();
        (format!("{}-film.gif", stem(&player)), player.clone_with_current_branch_only())
    };
    match render_gif(player, plan, stop, on_progress).await {
        Ok(Some(file)) => saved(&name, &platform::save_bytes(&name, "image/gif", &file)),
        Ok(None) => ExportStatus::Done(String::new()),
        Err(why) => ExportStatus::Failed(why),
    }
}

/// Renders and encodes the GIF. Returns `None` if the export was cancelled.
async fn render_gif(
    mut player: netsplit_engine::player::Player,
    plan: Plan,
    stop: &Cell<bool>,
    on_progress: &Callback<Option<(usize, usize)>>,
) -> Result<Option<Vec<u8>>, String> {
    let refused = |_| t!("The frames are too large for this browser. Choose a smaller scale.").to_owned();
    let broken = |why: gif::EncodingError| t!("The GIF couldn't be made: {why}.", why);
    let all = plan.instants.len();
    let mut film = None;
    for (done, at) in plan.instants.into_iter().enumerate() {
        on_progress.emit(Some((done, all)));
        // Yield between frames so that the page can repaint and respond to *Cancel*.
        TimeoutFuture::new(0).await;
        player.seek_time(at);
        while player.timeline.is_catching_up() && !stop.get() {
            TimeoutFuture::new(0).await;
            start_slice(platform::now);
            player.catch_up();
        }
        let SvgFile { svg, size } =
            export::animation_frame(&player, &plan.how).map_err(|why| why.to_string())?;
        let (pixels, size) = platform::pixels(&svg, size).await.map_err(refused)?;
        if stop.get() {
            return Ok(None);
        }
        let film = match &mut film {
            Some(film) => film,
            None => film.insert(Film::new(size).map_err(broken)?),
        };
        film.add(pixels).map_err(broken)?;
    }
    film.map(|film| film.finish().map_err(broken)).transpose()
}
