//! The UI around the stage of a standalone lab: the header, panels, diagram, tools, violation search and
//! presenter mode. This module loads once the stage is running; the stage doesn't depend on it.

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

/// The lab page's interface to the lazily loaded UI around the stage.
pub trait LabPanels {
    /// Renders the content of each layout slot.
    fn render_slots(&self, playback: &Playback, lesson: Option<&dyn ActiveLesson>) -> LayoutSlots;
    /// Returns the page's CSS classes for the open drawer and for presenter mode.
    fn css_classes(&self) -> AttrValue;
    /// Returns whether presenter mode is on, which enlarges the stage and hides the surrounding UI.
    fn is_presenting(&self) -> bool;
    /// Returns the node in the presenter's spotlight, if any.
    fn spotlight_node(&self) -> Option<NodeId>;
    /// Handles a message, and hands it back if the caller needs to handle it too.
    fn handle_msg(&mut self, asked: Msg, playback: &mut Playback) -> Option<Msg>;
    /// Handles a panel event and returns whether the page needs to re-render. `lesson` is true if a lesson is
    /// active.
    fn on_event(&mut self, event: Event, lesson: bool, playback: &mut Playback) -> bool;
    /// Advances by `seconds` of real time and returns whether the page needs to re-render.
    fn on_animation_frame(&mut self, seconds: f64, playback: &mut Playback) -> bool;
    fn send_status_to_notes_window(&mut self, playback: &Playback, lesson: Option<&dyn ActiveLesson>);
    /// Called after each render of the page.
    fn after_render(&mut self);
}

/// The content of each region around the stage. The regions are empty until the panels have loaded.
pub struct LayoutSlots {
    /// At the top of the page.
    pub header: Html,
    /// Left of the stage.
    pub left: Html,
    /// Above the stage.
    pub above: Html,
    /// Overlaid on the stage.
    pub over: Html,
    /// Directly below the stage.
    pub below: Html,
    /// Below the playback controls.
    pub diagram: Html,
    /// Right of the stage.
    pub right: Html,
    /// The bottom bar, for narrow layouts where the side panels are drawers.
    pub bottom: Html,
}

impl LayoutSlots {
    /// Returns slots that are all empty except for the header.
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

/// An event handled by the panels.
pub enum Event {
    /// The diagram was resized.
    Size(f64, f64),
    /// Opens a drawer, or closes it if it is already open.
    Drawer(Option<Drawer>),
    /// A progress report from a worker that is searching for a violation.
    Searched(search::WorkerUpdate),
    /// The code that connects to the notes window finished loading, or failed to load.
    Talk(Result<ConnectToNotesWindow, LoadError>),
    /// An event from the notes window.
    Notes(NotesEvent),
}

/// Creates the panels from the page's callbacks for messages and for panel events.
pub type CreateLabPanels = fn(Callback<Msg>, Callback<Event>) -> Box<dyn LabPanels>;

/// The lazily loaded constructor of the panels.
pub static LAB_PANELS: Lazy<CreateLabPanels> =
    lazy!(desk: CreateLabPanels = |dispatch, happens| Box::new(LoadedLabPanels::new(dispatch, happens)));

/// A part of the page that becomes a drawer on small screens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Drawer {
    /// The scenarios, rules and settings.
    Lab,
    /// The space-time diagram.
    Diagram,
    /// The tabbed panels, such as *Inspect*, *Story* and *Checks*.
    Panels,
}

/// Scrolls to the playground's stage, which is below the code on a phone.
fn scroll_to_stage() {
    crate::platform::scroll_to(".playground .stage-place");
}

struct LoadedLabPanels {
    dispatch: Callback<Msg>,
    happens: Callback<Event>,
    drawer: Option<Drawer>,
    /// Whether to open the drawer with the panels once the causes have been replayed, so that the reader can
    /// see the list of causes.
    opens_on_causes: bool,
    /// The index of the tab that the reader opened, if any.
    tab: Option<usize>,
    /// The exercise that the reader came from, if any.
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
        // Re-render when a notice appears, so that a rejected value is reset in its field and a solved
        // challenge gets its tick.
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

    /// Closes `drawer` if it is open.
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
                    // These messages take effect on the stage, so uncover it.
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
