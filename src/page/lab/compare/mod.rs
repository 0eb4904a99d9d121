//! The page that compares two runs. It shows two stages with shared playback, along with each run's costs and
//! results.

mod side;
mod view;

use crate::page::run::keys;
use crate::page::run::presentation::{ConnectToNotesWindow, NotesEvent, Presentation};
use crate::platform::{self, FrameSchedule, Listener, SizeObserver};
use netsplit_catalogue::lazy::LoadError;
use netsplit_catalogue::resolve;
use netsplit_catalogue::route::{self, Route};
use netsplit_engine::controls::{AdvanceOutcome, Dialog, Msg, Notice, Playback};
use netsplit_engine::player::{Side, in_slices, queries, start_slice};
use netsplit_engine::scenario::Scenario;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties)]
pub struct Props {
    /// The route that opened the page.
    pub route: Rc<Route>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.route, &other.route)
    }
}

pub enum Event {
    /// A child component sent a message for the given side.
    Do(Side, Msg),
    /// An animation frame, with the seconds elapsed since the previous frame.
    Frame {
        seconds: f64,
    },
    /// A stage was resized.
    Size {
        side: Side,
        width: f64,
        height: f64,
    },
    Key(KeyboardEvent),
    CloseNotice,
    /// The reader asked to open one side's run on its own.
    Alone(Side),
    Notes(NotesEvent),
    /// The code that connects to the notes window finished loading, or failed to load.
    Talk(Result<ConnectToNotesWindow, LoadError>),
}

pub struct ComparePage {
    playback: Playback,
    /// One callback per side, shared by all child components. Creating a new callback on every frame would
    /// re-render every child.
    dispatch: [Callback<Msg>; 2],
    dialog: Option<Dialog>,
    /// The state of presenter mode.
    shown: Presentation,
    reduced: bool,
    sizes: [(f64, f64); 2],
    root: NodeRef,
    stages: [NodeRef; 2],
    observers: Vec<SizeObserver>,
    frames: FrameSchedule,
    _keys: Listener,
}

impl Component for ComparePage {
    type Message = Event;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let Route::Compare(runs) = &*ctx.props().route else {
            unreachable!("this page is only opened by a comparison's route")
        };
        let fresh = runs.iter().all(|run| run.run_check.is_none());
        start_slice(platform::now);
        let (pair, faithful) =
            in_slices(|| resolve::pair(runs)).expect("the route was checked when it was parsed");
        let titles = Side::BOTH.map(|side| pair.player(side).lab().about.title);
        platform::set_title(&format!("{} · Netsplit", view::comparison_title(titles)));
        pair.for_both(|player| player.pace.set_follows_reader(true));
        let mut playback = Playback::new(Box::new(pair));
        playback.set_playing(fresh);
        playback.notice = (!faithful).then_some(Notice::OtherVersion);
        let link = ctx.link().clone();
        let mut frames =
            FrameSchedule::new(Rc::new(move |seconds| link.send_message(Event::Frame { seconds })));
        frames.set_needed(true);
        let keys =
            keys::listen(None, ctx.link().clone(), |page, key| page.msg_for_key(key).is_some(), Event::Key);
        ComparePage {
            playback,
            dispatch: Side::BOTH.map(|side| ctx.link().callback(move |msg| Event::Do(side, msg))),
            dialog: None,
            shown: Presentation::from_session_storage(
                ctx.link().callback(Event::Notes),
                ctx.link().callback(Event::Talk),
            ),
            reduced: platform::media("(prefers-reduced-motion: reduce)"),
            sizes: [(0.0, 0.0); 2],
            root: NodeRef::default(),
            stages: [NodeRef::default(), NodeRef::default()],
            observers: Vec::new(),
            frames,
            _keys: keys,
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if !first {
            return;
        }
        let observer = |side: Side| {
            let link = ctx.link().clone();
            let element: web_sys::Element = self.stages[side as usize].cast()?;
            SizeObserver::new(&element, move |width, height| {
                link.send_message(Event::Size { side, width, height });
            })
        };
        self.observers = Side::BOTH.into_iter().filter_map(observer).collect();
    }

    fn update(&mut self, _: &Context<Self>, event: Event) -> bool {
        start_slice(platform::now);
        if !matches!(event, Event::Frame { .. }) {
            self.frames.set_needed(true);
        }
        match event {
            Event::Frame { seconds } => return self.frame(seconds),
            Event::Size { side, width, height } => self.sizes[side as usize] = (width, height),
            Event::CloseNotice => self.playback.notice = None,
            Event::Alone(side) => {
                // Drop the caption, because it describes the comparison rather than this run.
                let alone = Scenario {
                    caption: String::new(),
                    ..queries::to_scenario(&self.playback.current_player(side).get().timeline)
                };
                self.leave(&route::address(&alone));
            }
            Event::Do(_, Msg::Compare(with)) => {
                let address = with.comparison_url(&self.playback.player());
                match address {
                    Ok(address) => self.leave(&address),
                    Err(why) => self.playback.notice = Some(Notice::Error(format!("{why}."))),
                }
            }
            Event::Key(key) => return self.key(&key),
            Event::Do(side, msg) => self.handle_msg(side, msg),
            Event::Talk(loaded) => self.shown.connect_to_notes_window(loaded, &mut self.playback),
            Event::Notes(heard) => {
                if let Some(msg) = self.shown.on_notes_window_event(&heard, false, &mut self.playback) {
                    self.handle_msg(self.playback.side, msg);
                }
                self.report_status();
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        self.page_view(ctx)
    }
}

impl ComparePage {
    /// Advances playback by one animation frame, and returns whether to re-render.
    fn frame(&mut self, passed: f64) -> bool {
        let passed = self.playback.advance_by_real_seconds(passed, platform::now);
        if matches!(passed, AdvanceOutcome::Jumped | AdvanceOutcome::Stopped(_)) {
            self.playback.refresh_after_change();
        }
        if !matches!(passed, AdvanceOutcome::Unchanged | AdvanceOutcome::TimePassed) {
            self.report_status();
        }
        self.write_address();
        let is_recoloured = self.playback.extend_status_logs(platform::now);
        let has_changed = is_recoloured || passed != AdvanceOutcome::Unchanged;
        self.frames.set_needed(has_changed || self.playback.needs_frames());
        has_changed
    }

    fn write_address(&mut self) {
        if self.playback.take_url_update_due() {
            platform::set_address(&self.playback.url_fragment());
        }
    }

    /// Navigates to another page. Playback is paused first, so that it no longer updates the URL.
    fn leave(&mut self, address: &str) {
        self.playback.set_playing(false);
        platform::go(address);
    }

    fn msg_for_key(&self, event: &KeyboardEvent) -> Option<Msg> {
        if self.dialog.is_some() || !keys::should_handle_keys(&self.root) {
            return None;
        }
        let player = self.playback.current_player(self.playback.side);
        keys::msg_for_key_event(event, player, self.playback.selection, false, false)
    }

    fn key(&mut self, event: &KeyboardEvent) -> bool {
        let Some(msg) = self.msg_for_key(event) else { return false };
        self.handle_msg(self.playback.side, msg);
        true
    }

    /// Sends the current status to the notes window, if one is open.
    fn report_status(&mut self) {
        let titles = Side::BOTH.map(|side| self.playback.current_player(side).get().lab().about.title);
        self.shown.send_status_to_notes_window(&view::comparison_title(titles), None, &self.playback);
    }

    /// Handles a message for one side. Messages that apply only to panels or to the single-lab page are
    /// ignored.
    fn handle_msg(&mut self, side: Side, msg: Msg) {
        match self.shown.handle_msg(msg, &mut self.playback) {
            None => {}
            Some(Msg::Dialog(dialog)) => self.open(dialog),
            Some(msg) => {
                if matches!(msg, Msg::Act(_) | Msg::ActAll(_) | Msg::Tool(_)) {
                    self.dialog = None;
                }
                self.playback.handle_msg(side, msg);
            }
        }
        self.playback.refresh_after_change();
        self.report_status();
        self.write_address();
    }

    fn open(&mut self, dialog: Option<Dialog>) {
        if dialog == Some(Dialog::Share) {
            self.playback.set_playing(false);
        }
        self.playback.notice = self.playback.notice.take().filter(|notice| !notice.is_error());
        self.dialog = dialog;
    }
}
