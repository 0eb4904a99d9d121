//! The demo on the home page: a small live cluster that the visitor breaks. Its lab's tour says what is
//! happening, what to try next and how much the picture shows.

use crate::page::run::stage::{StageProps, stage_view, unmeasured_stage_view};
use crate::page::widgets::icons::{self, icon};
use crate::page::widgets::lazy_view::load_error_view;
use crate::platform::{self, FrameLoop, SizeObserver, VisibilityObserver};
use netsplit_catalogue::labs::{self, tour};
use netsplit_catalogue::lazy::LoadError;
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::primitives::geometry::Insets;
use netsplit_engine::controls::{Msg, Permissions, PlayerHandle, Tool};
use netsplit_engine::player::{Cues, Player, Setup, StopReason, queries};
use netsplit_sim::{Input, When, format_decimal};
use netsplit_text::t;
use std::rc::Rc;
use tour::{Caption, Ideas};
use yew::platform::spawn_local;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// Called once the demo is ready to play, or shows an error instead.
    pub on_shown: Callback<()>,
}

pub enum Event {
    Loaded(Result<(), LoadError>),
    /// The first frame is on the screen.
    Painted,
    Retry,
    /// An animation frame, with the seconds elapsed since the previous one.
    Frame {
        seconds: f64,
    },
    Size {
        width: f64,
        height: f64,
    },
    Visible(bool),
    Stage(Msg),
    /// The button of the caption's invitation was pressed.
    Accept,
    Play(bool),
    StartOver,
    /// The link to the lab was clicked.
    Open(MouseEvent),
}

/// A small view of the first lab, with the kill tool selected.
pub struct HomePageDemo {
    run: Option<Run>,
    failed: Option<LoadError>,
    /// The size of the stage, once it has been measured.
    size: Option<(f64, f64)>,
    reduced: bool,
    is_visible: bool,
    dispatch: Callback<Msg>,
    stage: NodeRef,
    observers: Option<(SizeObserver, Option<VisibilityObserver>)>,
    /// Runs only while the demo is playing, so that an idle demo uses no CPU time.
    frames: Option<FrameLoop>,
}

struct Run {
    player: PlayerHandle,
    /// Whether the run should play whenever it is in view.
    should_play: bool,
    caption: Caption,
    /// The ideas that the captions have explained so far.
    known: Ideas,
    light: Rc<Highlights>,
}

fn load(ctx: &Context<HomePageDemo>) {
    let link = ctx.link().clone();
    spawn_local(async move { link.send_message(Event::Loaded(labs::load(tour::LAB).await)) });
}

impl Component for HomePageDemo {
    type Message = Event;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let reduced = platform::media("(prefers-reduced-motion: reduce)");
        let run = Run::begin(!reduced);
        if run.is_none() {
            load(ctx);
        }
        HomePageDemo {
            run,
            failed: None,
            size: None,
            reduced,
            is_visible: false,
            dispatch: ctx.link().callback(Event::Stage),
            stage: NodeRef::default(),
            observers: None,
            frames: None,
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if self.observers.is_some() {
            return;
        }
        let Some(element) = self.stage.cast::<web_sys::Element>() else { return };

        let link = ctx.link().clone();
        let size = SizeObserver::new(&element, move |width, height| {
            link.send_message(Event::Size { width, height });
        });
        let link = ctx.link().clone();
        let visibility =
            VisibilityObserver::new(&element, move |seen| link.send_message(Event::Visible(seen)));
        self.is_visible |= visibility.is_none();
        self.observers = size.map(|size| (size, visibility));
        ctx.link().send_future(async {
            platform::next_paint().await;
            Event::Painted
        });
    }

    fn update(&mut self, ctx: &Context<Self>, event: Event) -> bool {
        match event {
            Event::Loaded(Ok(())) => self.run = Run::begin(!self.reduced),
            Event::Painted => ctx.props().on_shown.emit(()),
            Event::Loaded(Err(why)) => {
                self.failed = Some(why);
                self.observers = None;
                ctx.props().on_shown.emit(());
            }
            Event::Retry => {
                self.failed = None;
                load(ctx);
            }
            Event::Size { width, height } => self.size = Some((width, height)),
            Event::Visible(is_visible) => self.is_visible = is_visible,
            Event::StartOver => self.run = Run::begin(self.run.as_ref().is_none_or(|run| run.should_play)),
            Event::Open(click) => self.open(&click),
            Event::Frame { .. } | Event::Stage(_) | Event::Accept | Event::Play(_) => {
                if let Some(run) = &mut self.run {
                    run.handle_event(event);
                }
            }
        }
        self.sync_playback(ctx);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        if let Some(why) = &self.failed {
            return load_error_view(why, ctx.link().callback(|_| Event::Retry));
        }
        let Some(run) = &self.run else {
            return html! { <p class="hint loading" role="status">{ t!("Loading…") }</p> };
        };
        let player = run.player.get();
        let link = ctx.link();
        let invitation = run.caption.invitation.as_ref();
        let is_waiting = invitation.is_none() && run.should_play;
        let pause = if is_waiting { t!("Watch…") } else { t!("Continue") };
        let should_play = run.should_play;
        let (name, path) = if should_play { (t!("Pause"), icons::PAUSE) } else { (t!("Play"), icons::PLAY) };
        html! {
            <section class="hero" aria-label={t!("Try it")} data-lab={tour::LAB} data-time={format_decimal(player.current_instant().at as i64, 3)}
                data-events={player.current_instant().events.to_string()} data-running={player.pace.is_playing().to_string()}>
                <div class="hero-caption" aria-live="polite">{ caption_view(&run.caption) }</div>
                <div class="hero-stage" ref={self.stage.clone()}>{ self.drawing(run) }</div>
                <div class="hero-buttons">
                    // One button serves every invitation, so that it keeps the focus.
                    <button type="button" class="btn invitation" aria-disabled={is_waiting.then_some("true")} onclick={link.callback(|_| Event::Accept)}>
                        { invitation.map_or(pause, |invitation| invitation.label.as_str()) }
                    </button>
                    <p class="hero-hint">{ invitation.map(|invitation| invitation.gesture) }</p>
                    { round_button(name, path, link.callback(move |_| Event::Play(!should_play))) }
                    { round_button(t!("Start over"), icons::RESTART, link.callback(|_| Event::StartOver)) }
                    <a href={format!("#/{}", tour::LAB)} onclick={link.callback(Event::Open)}>{ t!("Open the lab") }</a>
                </div>
            </section>
        }
    }
}

impl HomePageDemo {
    /// Plays the run and requests animation frames, but only while the demo is visible and not paused.
    fn sync_playback(&mut self, ctx: &Context<Self>) {
        let plays = self.is_visible && self.run.as_ref().is_some_and(|run| run.should_play);
        if let Some(run) = self.run.as_mut().filter(|run| run.player.get().pace.is_playing() != plays) {
            run.player.get_mut().pace.set_playing(plays);
            run.refresh();
        }
        if plays != self.frames.is_some() {
            let link = ctx.link().clone();
            self.frames =
                plays.then(|| FrameLoop::new(move |seconds| link.send_message(Event::Frame { seconds })));
        }
    }

    /// Opens the lab at the current moment. If a modifier key is held, the browser handles the link as usual.
    fn open(&mut self, click: &MouseEvent) {
        let Some(run) = &mut self.run else { return };
        if click.ctrl_key() || click.meta_key() || click.shift_key() {
            return;
        }
        click.prevent_default();
        run.should_play = false;
        platform::go(&queries::address(&run.player.get().timeline));
    }

    fn drawing(&self, run: &Run) -> Html {
        let Some(size) = self.size else { return unmeasured_stage_view() };
        stage_view(StageProps {
            player: run.player.clone(),
            time: run.player.get().timeline.playhead.time_us(),
            selection: None,
            tool: Tool::Kill,
            size,
            big: false,
            is_presenting: false,
            reduced: self.reduced,
            insets: Some(Insets::both(8.0)),
            light: run.light.clone(),
            permissions: Permissions::ALL,
            dispatch: self.dispatch.clone(),
        })
    }
}

fn round_button(name: &'static str, path: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="round" aria-label={name} title={name} {onclick}>{ icon(path) }</button> }
}

fn caption_view(caption: &Caption) -> Html {
    let piece = |(nth, text): (usize, &'static str)| {
        if nth % 2 == 1 {
            html! { <dfn>{ text }</dfn> }
        } else {
            html! { text }
        }
    };
    html! {
        <>
            <p class="hero-line">{ caption.headline.clone() }</p>
            <p>{ for caption.explanation.split('*').enumerate().map(piece) }</p>
        </>
    }
}

impl Run {
    fn begin(should_play: bool) -> Option<Run> {
        let settings = tour::SETTINGS.into();
        let setup = Setup::new(labs::find(tour::LAB)?, settings, tour::SEED);
        let mut player =
            Player::from_recording(setup, Vec::new(), When::after_all_events_at(tour::OPENS)).ok()?;
        player.pace.set_cues(Cues::Pace);
        // The status takes long to work out, and its words would come before their explanation.
        player.narrator.set_status_hidden(true);
        let mut run = Run {
            player: PlayerHandle::new(player),
            should_play,
            caption: tour::opening(),
            known: Ideas::default(),
            light: Rc::default(),
        };
        run.show(run.known);
        Some(run)
    }

    /// Makes the picture show these ideas, and no others.
    fn show(&mut self, known: Ideas) {
        self.known = known;
        let hidden = tour::CLIENTS.to_vec();
        self.light = Rc::new(Highlights { hidden, is_outline: true, ..Highlights::default() });
        self.player.get_mut().picture_filter = Some(Rc::new(move |timeline, picture| {
            // A lost message stays on the stage for a while.
            let messages = timeline.messages_in_flight(2 * timeline.world().network_config().delay_max);
            tour::simplify(picture, timeline.frame(), &messages, known);
        }));
    }

    /// Brings the stage and the caption up to date with the run.
    fn refresh(&mut self) {
        self.player = self.player.with_current_revision();
        let player = self.player.get();
        let inputs = player.timeline.applied_inputs();
        if inputs.is_empty() {
            return;
        }
        self.caption = tour::caption(player.world(), player.timeline.frame(), inputs);
        drop(player);
        let known = self.known.with(self.caption.introduces);
        if known != self.known {
            self.show(known);
        }
    }

    fn frame(&mut self, seconds: f64) {
        let stop = self.player.get_mut().advance_by_real_seconds(seconds);
        self.should_play &= stop == StopReason::NotStopped;
        if self.player != self.player.with_current_revision() {
            self.refresh();
        }
    }

    fn handle_event(&mut self, event: Event) {
        match event {
            Event::Frame { seconds } => return self.frame(seconds),
            Event::Play(should_play) => self.should_play = should_play,
            Event::Stage(Msg::Act(input)) => self.act(input),
            Event::Accept => {
                let invitation = self.caption.invitation.take();
                for input in invitation.map_or_default(|invitation| invitation.inputs) {
                    self.act(input);
                }
                self.should_play = true;
            }
            _ => {}
        }
        self.refresh();
    }

    fn act(&self, input: Input) {
        let mut player = self.player.get_mut();
        for input in tour::inputs_for(input, &player.frame()) {
            // `Player::act` would start the lab's own writes. The stage and the tour offer only valid inputs.
            let _ = player.timeline.act_without_undo(&input);
        }
    }
}
