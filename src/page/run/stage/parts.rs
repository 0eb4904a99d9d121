//! The parts of the stage that load on demand: the figures that only some labs have, and the code that answers a pointer.

use super::action_bar::action_bar_view;
use super::cuts::{shading_view, stroke_view};
use super::pointer::{MessageDrag, PointerHandlers, REACTIONS, Reactions};
use super::props::StageProps;
use super::sites::{SITES, Sites};
use super::tooltip::{Scene, tooltip_view};
use crate::page::widgets::lazy_view::load_error_view;
use crate::platform;
use netsplit_catalogue::lazy::{Lazy, LoadError, lazy};
use netsplit_draw::stage::cuts::hand_drawn::DrawnCut;
use netsplit_draw::stage::drawing::{DrawLanes, Drawing, Painters, Stage, draw_lanes};
use netsplit_draw::stage::figures::{DrawChart, draw_chart, has_lanes, is_chart};
use netsplit_draw::stage::layout::{Layout, Spot};
use netsplit_draw::stage::primitives::geometry::Rect;
use netsplit_draw::stage::primitives::shape::Shapes;
use netsplit_draw::stage::route::Route;
use netsplit_sim::Picture;
use yew::platform::spawn_local;
use yew::prelude::*;

static CHARTS: Lazy<DrawChart> = lazy!(stage_charts: DrawChart = draw_chart);
static LANES: Lazy<DrawLanes> = lazy!(stage_lanes: DrawLanes = draw_lanes);

/// The code that answers a pointer. A run moves without it, so it loads after the first frame.
#[derive(Clone, Copy)]
pub struct Input {
    pub action_bar: fn(&StageProps, &Drawing, &Stage, Callback<Rect>) -> Html,
    pub tooltip: fn(Scene) -> Html,
    pub reactions: Reactions,
    pub gesture: fn(&PointerHandlers, &Layout) -> Shapes,
    pub shading: fn(Option<&DrawnCut>, Rect) -> Html,
    pub stroke: DrawStroke,
}

type DrawStroke = fn(Option<&DrawnCut>, &[String], Rect, &[Spot]) -> Html;

static INPUT: Lazy<Input> = lazy!(
    stage_input: Input = Input {
        action_bar: action_bar_view,
        tooltip: tooltip_view,
        reactions: REACTIONS,
        gesture: gesture_shapes,
        shading: shading_view,
        stroke: stroke_view,
    }
);

/// Draws the link that a click would cut, and the line of a message that is being dragged.
fn gesture_shapes(hands: &PointerHandlers, layout: &Layout) -> Shapes {
    let mut out = Shapes::default();
    if let Some(route) = hands.aimed.and_then(|(a, b)| Route::between(layout, a.into(), b.into())) {
        out.path(route.path(), ("aimed", ""));
    }
    if let Some(MessageDrag { from, start, at, to }) = hands.sending {
        let from = layout.spots[from].body;
        let target = to.map(|to| layout.spots[to].body);
        let end = target
            .filter(|_| start.is_none())
            .map_or(at, |target| target.exit(target.middle(), (from.middle() - target.middle()).unit()));
        let start = start.unwrap_or_else(|| from.exit(from.middle(), (end - from.middle()).unit()));
        out.line(start, end, ("", ""));
        out.circle(end, 6.5, ("", ""));
        if let Some(target) = &target {
            out.rect(target.inflated(4.0), 11.0, ("", ""));
        }
    }
    out
}

/// The optional parts that a run needs.
#[derive(Clone, Copy, PartialEq)]
pub struct Needs {
    sites: bool,
    charts: bool,
    lanes: bool,
}

impl Needs {
    pub fn of(picture: &Picture, has_sites: bool) -> Self {
        let charts = picture.figures.iter().any(is_chart);
        let lanes = picture.figures.iter().any(has_lanes);
        Needs { sites: has_sites, charts, lanes }
    }

    fn are_met(self) -> bool {
        (!self.sites || SITES.get().is_some())
            && (!self.charts || CHARTS.get().is_some())
            && (!self.lanes || LANES.get().is_some())
            && INPUT.get().is_some()
    }

    /// Loads the next part that is missing, starting with those that the reader would see.
    async fn load_next(self) -> Result<(), LoadError> {
        if self.charts && CHARTS.get().is_none() {
            return CHARTS.load().await.map(drop);
        }
        if self.lanes && LANES.get().is_none() {
            return LANES.load().await.map(drop);
        }
        platform::next_paint().await;
        if self.sites && SITES.get().is_none() {
            SITES.load().await.map(drop)
        } else {
            INPUT.load().await.map(drop)
        }
    }
}

/// The parts that have loaded.
pub struct Parts {
    pub input: Option<Input>,
    pub painters: Painters,
    pub is_loading: bool,
    /// What to show if a part can't be loaded.
    pub failure: Option<Html>,
}

/// Loads the parts, and renders the stage again after each. `sites` is the code for sites, if the run uses it.
#[hook]
pub fn use_parts(needs: Needs, sites: Option<Sites>) -> Parts {
    let failure = use_state(|| None::<LoadError>);
    let attempt = use_state(|| 0_u32);
    let report = failure.setter();
    use_effect_with((needs, *attempt), move |_| {
        spawn_local(async move {
            while !needs.are_met() {
                let failure = needs.load_next().await.err();
                let has_failed = failure.is_some();
                report.set(failure);
                if has_failed {
                    break;
                }
            }
        });
    });
    let again = Callback::from(move |_| attempt.set(*attempt + 1));
    Parts {
        input: INPUT.get(),
        painters: Painters { sites: sites.map(|sites| sites.draw), charts: CHARTS.get(), lanes: LANES.get() },
        is_loading: !needs.are_met() && failure.is_none(),
        failure: failure.as_ref().map(|why| load_error_view(why, again)),
    }
}
