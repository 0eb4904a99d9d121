//! What stands around the stage of a lab that has a page of its own: the header, the panels, the diagram, the tools, the
//! search for a violation, a talk. It is loaded once the stage runs, which needs nothing of it.

mod challenges;
mod header;
mod rule_off;
mod search_runner;
mod sidebar;

use super::diagram::SpaceTimeDiagram;
use super::header::back_to_exercise;
use super::lesson::ActiveLesson;
use super::memo::{memo_view, memo_view_by_version};
use super::panels::{self, TabbedPanels};
use super::presentation::{ConnectToNotesWindow, NotesEvent, Presentation};
use super::search;
use super::stage_overlay::{StageOverlayProps, stage_overlay_view};
use super::warnings::warnings_view;
use crate::platform::{self, SizeObserver};
use netsplit_core::controls::{Msg, Playback};
use netsplit_core::lazy::{Lazy, LoadError, lazy};
use netsplit_core::player::Side;
use netsplit_core::scenario::{Evidence, ExerciseVisit};
use netsplit_draw::class::class;
use netsplit_sim::NodeId;
use netsplit_text::{t, tr};
use search_runner::SearchRunner;
use yew::prelude::*;

/// What stands around the stage.
pub trait LabPanels {
    /// What it looks like now, in a lesson or without one.
    fn render_slots(&self, playback: &Playback, lesson: Option<&dyn ActiveLesson>) -> LayoutSlots;
    /// The classes of the page: which drawer is open, whether it is shown to a room.
    fn css_classes(&self) -> AttrValue;
    /// Whether it is shown to a room: large, without chrome.
    fn is_presenting(&self) -> bool;
    /// The node in the spotlight.
    fn spotlight_node(&self) -> Option<NodeId>;
    /// Handles a message, and returns it if the caller has to handle it too.
    fn handle_msg(&mut self, asked: Msg, playback: &mut Playback) -> Option<Msg>;
    /// Hears what happens to it, in a lesson or without one; whether something is to be drawn.
    fn on_event(&mut self, event: Event, lesson: bool, playback: &mut Playback) -> bool;
    /// Seconds of real time pass; whether something is to be drawn.
    fn on_animation_frame(&mut self, seconds: f64, playback: &mut Playback) -> bool;
    /// Tells whoever follows from outside how things stand.
    fn send_status_to_notes_window(&mut self, playback: &Playback, lesson: Option<&dyn ActiveLesson>);
    /// It stands on the page.
    fn after_render(&mut self);
}

/// Its parts, each with its place on the page; before it has come they are there, and empty.
pub struct LayoutSlots {
    /// Over everything.
    pub header: Html,
    /// Left of the stage.
    pub left: Html,
    /// Above the stage.
    pub above: Html,
    /// Over the stage itself.
    pub over: Html,
    /// Directly below the stage.
    pub below: Html,
    /// Below the playback controls.
    pub diagram: Html,
    /// Right of the stage.
    pub right: Html,
    /// At the bottom, where the sides are drawers.
    pub bottom: Html,
}

impl LayoutSlots {
    /// The places of all, with nothing but this in the header.
    pub fn with_header(header: Html) -> Self {
        let header = html! { <header class="top">{ header }</header> };
        let (none, bottom) = (Html::default, html! { <div class="bottom"></div> });
        LayoutSlots {
            header,
            left: none(),
            above: none(),
            over: none(),
            below: none(),
            diagram: none(),
            right: none(),
            bottom,
        }
    }
}

/// What happens to it.
pub enum Event {
    /// The diagram has a new size.
    Size(f64, f64),
    /// A drawer is opened, or closed when it was open.
    Drawer(Option<Drawer>),
    /// Somebody who searches for a violation tells how far it is.
    Searched(search::WorkerUpdate),
    /// What a talk needs is loaded, or did not come.
    Talk(Result<ConnectToNotesWindow, LoadError>),
    /// The notes window says something.
    Notes(NotesEvent),
}

/// Creates the panels from the page's callbacks for messages and for panel events.
pub type CreateLabPanels = fn(Callback<Msg>, Callback<Event>) -> Box<dyn LabPanels>;

/// What sets it up.
pub static LAB_PANELS: Lazy<CreateLabPanels> =
    lazy!(desk: CreateLabPanels = |dispatch, happens| Box::new(LoadedLabPanels::new(dispatch, happens)));

/// A part of the page that is a drawer where there is little room.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Drawer {
    /// Scenarios, rules, settings.
    Lab,
    /// The space-time diagram.
    Diagram,
    /// Inspect, Story, Checks…
    Panels,
}

/// On a phone, the playground's stage is below the code.
fn scroll_to_stage() {
    crate::platform::scroll_to(".playground .stage-place");
}

struct LoadedLabPanels {
    dispatch: Callback<Msg>,
    happens: Callback<Event>,
    drawer: Option<Drawer>,
    /// Whether the panels open when the causes have been played: their list is there.
    opens_on_causes: bool,
    /// The panel that somebody has opened.
    tab: Option<usize>,
    /// The exercise that the reader has come from.
    visit: Option<ExerciseVisit>,
    search: SearchRunner,
    shown: Presentation,
    diagram: NodeRef,
    diagram_size: (f64, f64),
    observer: Option<SizeObserver>,
}

impl LoadedLabPanels {
    fn new(dispatch: Callback<Msg>, happens: Callback<Event>) -> Self {
        panels::prefetch_panels();
        let visit = ExerciseVisit::of(&platform::hash());
        let drawer = visit.as_ref().and_then(|visit| match visit.evidence {
            Evidence::Stage => None,
            Evidence::Diagram => Some(Drawer::Diagram),
            Evidence::Panel(_) => Some(Drawer::Panels),
        });
        LoadedLabPanels {
            search: SearchRunner::new(happens.reform(Event::Searched)),
            shown: Presentation::from_session_storage(
                happens.reform(Event::Notes),
                happens.reform(Event::Talk),
            ),
            dispatch,
            happens,
            drawer,
            visit,
            opens_on_causes: false,
            tab: None,
            diagram: NodeRef::default(),
            diagram_size: (0.0, 0.0),
            observer: None,
        }
    }

    fn header(&self, playback: &Playback, lesson: Option<&dyn ActiveLesson>) -> Html {
        let (player, dispatch) =
            (playback.player_at_last_panel_refresh(Side::Left).clone(), self.dispatch.clone());
        let lesson = lesson.map(|lesson| (lesson.title().to_owned(), lesson.has_tools()));
        let notes = self.shown.notes_button_text();
        let tools = lesson.as_ref().is_some_and(|(_, tools)| *tools);
        let version = self.shown.memo_key() << 1 | u64::from(tools);
        let view = move || header::lab_header_view(&player, notes, lesson.as_ref(), &dispatch);
        memo_view_by_version((playback.revision_at_last_panel_refresh(), version), view)
    }

    fn sidebar(&self, playback: &Playback) -> Html {
        let (player, dispatch) =
            (playback.player_at_last_panel_refresh(Side::Left).clone(), self.dispatch.clone());
        // What was refused, and so raised a notice, must stand in its field again; what was solved gets its tick.
        let noticed = playback.notice.is_some().into();
        let version = sidebar::sidebar_memo_key(&player.get());
        memo_view_by_version((version, noticed), move || sidebar::sidebar_view(&player, &dispatch))
    }

    fn rule_off(&self, playback: &Playback) -> Html {
        let (player, dispatch) =
            (playback.player_at_last_panel_refresh(Side::Left).clone(), self.dispatch.clone());
        let version = sidebar::sidebar_memo_key(&player.get());
        memo_view_by_version((version, 0), move || rule_off::line(&player.get(), &dispatch))
    }

    fn below_stage(playback: &Playback, lesson: Option<&dyn ActiveLesson>, dispatch: &Callback<Msg>) -> Html {
        html! {
            <>
                if lesson.is_none_or(ActiveLesson::has_tools) { { warnings_view(playback) } }
                if lesson.is_none() {
                    { panels::featured_panel_view(playback.player_at_last_panel_refresh(Side::Left), dispatch) }
                }
            </>
        }
    }

    fn diagram(&self, playback: &Playback, tools: bool) -> Html {
        let player = playback.current_player(Side::Left).clone();
        html! {
            <div class="timeline-place" ref={self.diagram.clone()}>
                <SpaceTimeDiagram {player} time={playback.playhead_time_us()} selection={playback.selection} highlight={playback.highlighted_events().clone()}
                    size={self.diagram_size} {tools} dispatch={self.dispatch.clone()} />
            </div>
        }
    }

    fn panels(&self, playback: &Playback) -> Html {
        let player = playback.player_at_last_panel_refresh(Side::Left).clone();
        let own_panel = match self.visit {
            Some(ExerciseVisit { evidence: Evidence::Panel(index), .. }) => Some(usize::from(index)),
            _ => None,
        };
        html! {
            <TabbedPanels {player} selection={playback.selection} tab={self.tab} {own_panel} search={self.search.state.clone()}
                causes={playback.highlighted_events().clone()} dispatch={self.dispatch.clone()} />
        }
    }

    fn close_button(&self, drawer: Drawer) -> Html {
        let onclick = self.happens.reform(|_: MouseEvent| Event::Drawer(None));
        let label = match drawer {
            Drawer::Lab => t!("Close scenarios and settings"),
            Drawer::Diagram => t!("Close diagram"),
            Drawer::Panels => t!("Close panels"),
        };
        html! {
            <div class="drawer-head">
                if self.drawer == Some(drawer) { <button class="btn ghost" aria-label={label} {onclick}>{ "✕" }</button> }
            </div>
        }
    }

    fn bottom_bar(&self, has_scenarios: bool) -> Html {
        let button = |drawer: Drawer, label: &'static str| {
            let onclick = self.happens.reform(move |_: MouseEvent| Event::Drawer(Some(drawer)));
            html! { <button class="btn ghost" aria-expanded={(self.drawer == Some(drawer)).to_string()} {onclick}>{ label }</button> }
        };
        html! {
            <>
                <nav class="bottom" aria-label={t!("Sections")}>
                    { button(Drawer::Lab, if has_scenarios { t!("Scenarios") } else { t!("Settings") }) }
                    { button(Drawer::Diagram, t!("Diagram")) }
                    { button(Drawer::Panels, t!("Panels")) }
                </nav>
                { self.shown.blackout_view() }
            </>
        }
    }

    fn toggle(&mut self, drawer: Option<Drawer>) {
        self.drawer = if self.drawer == drawer { None } else { drawer };
    }

    /// Closes a drawer, if it is this one that is open.
    fn close(&mut self, drawer: Drawer) {
        self.drawer = self.drawer.filter(|open| *open != drawer);
    }
}

impl LabPanels for LoadedLabPanels {
    fn render_slots(&self, playback: &Playback, lesson: Option<&dyn ActiveLesson>) -> LayoutSlots {
        LayoutSlots {
            header: self.header(playback, lesson),
            left: html! { <>{ self.close_button(Drawer::Lab) }{ self.sidebar(playback) }</> },
            above: match (&self.visit, lesson) {
                (Some(visit), _) => {
                    html! { <div class="goal-place rule-off">{ back_to_exercise(visit) }</div> }
                }
                (None, None) => self.rule_off(playback),
                (None, Some(_)) => Html::default(),
            },
            over: memo_view(StageOverlayProps::from_playback(playback, &self.dispatch), stage_overlay_view),
            below: Self::below_stage(playback, lesson, &self.dispatch),
            diagram: html! { <>{ self.close_button(Drawer::Diagram) }{ self.diagram(playback, lesson.is_none_or(ActiveLesson::has_tools)) }</> },
            right: html! { <>{ self.close_button(Drawer::Panels) }{ self.panels(playback) }</> },
            bottom: self.bottom_bar(!playback.player().lab().about.scenes.is_empty()),
        }
    }

    fn css_classes(&self) -> AttrValue {
        let drawer = self.drawer.map(|drawer| match drawer {
            Drawer::Lab => "open-left",
            Drawer::Diagram => "open-diagram",
            Drawer::Panels => "open-right",
        });
        class!(self.is_presenting().then_some("presenting"), drawer)
    }

    fn is_presenting(&self) -> bool {
        self.shown.is_presenting()
    }

    fn spotlight_node(&self) -> Option<NodeId> {
        self.shown.spot
    }

    fn handle_msg(&mut self, asked: Msg, playback: &mut Playback) -> Option<Msg> {
        self.opens_on_causes = matches!(asked, Msg::ReplayCauses(_));
        match asked {
            Msg::Tab(tab) => self.tab = Some(tab),
            Msg::ToggleSettings => self.toggle(Some(Drawer::Lab)),
            Msg::Search(ask) => self.handle_search_msg(ask, playback),
            other => {
                match other {
                    // What these do is seen on the stage.
                    Msg::Scene(_) => self.drawer = None,
                    Msg::ReplayCauses(_) => {
                        self.close(Drawer::Panels);
                        scroll_to_stage();
                    }
                    Msg::CodeChanged => self.search.forget(),
                    _ => {}
                }
                return self.shown.handle_msg(other, playback);
            }
        }
        None
    }

    fn on_event(&mut self, event: Event, lesson: bool, playback: &mut Playback) -> bool {
        match event {
            Event::Size(width, height) => self.diagram_size = (width, height),
            Event::Drawer(drawer) => self.toggle(drawer),
            Event::Searched(told) => return self.on_worker_update(told, playback),
            Event::Talk(loaded) => self.shown.connect_to_notes_window(loaded, playback),
            Event::Notes(heard) => {
                if let Some(msg) = self.shown.on_notes_window_event(&heard, lesson, playback) {
                    self.dispatch.emit(msg);
                }
            }
        }
        true
    }

    fn on_animation_frame(&mut self, seconds: f64, playback: &mut Playback) -> bool {
        let played = self.opens_on_causes && !playback.is_replaying_causes();
        if played {
            (self.opens_on_causes, self.drawer) = (false, self.drawer.or(Some(Drawer::Panels)));
            scroll_to_stage();
        }
        self.advance_search(seconds, playback) || played
    }

    fn send_status_to_notes_window(&mut self, playback: &Playback, lesson: Option<&dyn ActiveLesson>) {
        let title =
            lesson.map_or(tr(playback.player().lab().about.title), |lesson| lesson.title()).to_owned();
        let lesson = lesson.map(|lesson| lesson.status_for_notes_window(&playback.player()));
        self.shown.send_status_to_notes_window(&title, lesson, playback);
    }

    fn after_render(&mut self) {
        self.search.focus_card_if_requested();
        if self.observer.is_none() {
            let happens = self.happens.clone();
            let place = self.diagram.cast::<web_sys::Element>();
            self.observer = place.and_then(|place| {
                SizeObserver::new(&place, move |width, height| happens.emit(Event::Size(width, height)))
            });
        }
    }
}
