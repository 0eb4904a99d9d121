//! The parts of the stage that load on demand: what only some runs draw, and the code that answers a pointer.

use super::cuts::{heal_buttons_view, shading_view, stroke_view};
use super::pointer::{MessageDrag, PointerHandlers, REACTIONS, Reactions};
use super::sites::{SITES, Sites};
use super::tooltip::{Scene, tooltip_view};
use crate::page::widgets::lazy_view::load_error_view;
use crate::platform;
use netsplit_catalogue::lazy::{Lazy, LoadError, LoadFuture, lazy};
use netsplit_draw::stage::card::fitted_layout;
use netsplit_draw::stage::cuts::hand_drawn::DrawnCut;
use netsplit_draw::stage::cuts::{Cuts, CutsRequest};
use netsplit_draw::stage::drawing::{
    DrawChart, DrawLanes, Painters, draw_chart, draw_lanes, has_lanes, is_chart,
};
use netsplit_draw::stage::layout::{Layout, Spot};
use netsplit_draw::stage::primitives::geometry::Rect;
use netsplit_draw::stage::primitives::shape::Shapes;
use netsplit_draw::stage::route::Route;
use netsplit_engine::controls::Msg;
use netsplit_engine::moment::Moment;
use netsplit_sim::{CutId, NodeId, Picture};
use yew::platform::spawn_local;
use yew::prelude::*;

static CHARTS: Lazy<DrawChart> = lazy!(stage_charts: DrawChart = draw_chart);
static LANES: Lazy<DrawLanes> = lazy!(stage_lanes: DrawLanes = draw_lanes);

/// The code that draws a partition.
#[derive(Clone, Copy)]
pub struct Partitions {
    pub request: fn(&Moment, &Picture, &Layout, &[NodeId]) -> CutsRequest,
    pub cuts: fn(&CutsRequest, Option<CutId>) -> Cuts,
    pub heal_buttons: fn(&Cuts, &[String], &Callback<Msg>) -> Html,
}

static PARTITIONS: Lazy<Partitions> = lazy!(
    stage_cuts: Partitions = Partitions { request: CutsRequest::new, cuts: Cuts::new, heal_buttons: heal_buttons_view }
);

/// The code that answers a pointer. A run moves without it, so it loads after the first frame.
#[derive(Clone, Copy)]
pub struct Input {
    pub tooltip: fn(Scene) -> Html,
    pub reactions: Reactions,
    pub gesture: fn(&PointerHandlers, &Layout, &Picture) -> Shapes,
    pub shading: fn(Option<&DrawnCut>, Rect) -> Html,
    pub stroke: DrawStroke,
}

type DrawStroke = fn(Option<&DrawnCut>, &[String], Rect, &[Spot]) -> Html;

static INPUT: Lazy<Input> = lazy!(
    stage_input: Input = Input {
        tooltip: tooltip_view,
        reactions: REACTIONS,
        gesture: gesture_shapes,
        shading: shading_view,
        stroke: stroke_view,
    }
);

/// Draws the link that a click would cut, and the line of a message that is being dragged.
fn gesture_shapes(hands: &PointerHandlers, layout: &Layout, picture: &Picture) -> Shapes {
    let mut out = Shapes::default();
    let route =
        |(a, b): (NodeId, NodeId)| Route::between(&fitted_layout(layout, picture), a.into(), b.into());
    if let Some(route) = hands.aimed.and_then(route) {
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

/// The optional parts that a run needs at the moment.
#[derive(Clone, Copy, PartialEq)]
#[expect(clippy::struct_excessive_bools, reason = "the parts are independent of each other")]
struct Needs {
    charts: bool,
    lanes: bool,
    partitions: bool,
    sites: bool,
}

/// Returns the download of a part, unless the part is there already.
type Load = fn() -> Option<LoadFuture<()>>;

fn load<T: Copy>(part: &'static Lazy<T>) -> Option<LoadFuture<()>> {
    part.get().is_none().then(|| -> LoadFuture<()> { Box::pin(async { part.load().await.map(drop) }) })
}

impl Needs {
    fn of(moment: &Moment, picture: &Picture) -> Self {
        Needs {
            charts: picture.figures.iter().any(is_chart),
            lanes: picture.figures.iter().any(has_lanes),
            partitions: !moment.frame.cuts.is_empty(),
            sites: !moment.world.sites().is_empty(),
        }
    }

    /// Returns the downloads that are missing, each with whether it can wait until the first frame has been painted.
    fn missing(self) -> impl Iterator<Item = (LoadFuture<()>, bool)> {
        let parts: [(bool, Load, bool); 5] = [
            (self.charts, || load(&CHARTS), false),
            (self.lanes, || load(&LANES), false),
            (self.sites, || load(&SITES), true),
            (true, || load(&INPUT), true),
            // The reader can split the network at any time.
            (true, || load(&PARTITIONS), !self.partitions),
        ];
        let wanted = parts.into_iter().filter(|(is_wanted, ..)| *is_wanted);
        wanted.filter_map(|(_, load, can_wait)| Some((load()?, can_wait)))
    }
}

/// The parts that have loaded.
pub struct Parts {
    pub input: Option<Input>,
    pub partitions: Option<Partitions>,
    pub painters: Painters,
    pub is_loading: bool,
    /// What to show if a part can't be loaded.
    pub failure: Option<Html>,
}

/// Loads the parts, and renders the stage again after each. `sites` is the code for sites, if the run uses it.
#[hook]
pub fn use_parts(moment: &Moment<'_>, picture: &Picture, sites: Option<Sites>) -> Parts {
    let needs = Needs::of(moment, picture);
    let failure = use_state(|| None::<LoadError>);
    let attempt = use_state(|| 0_u32);
    let render = use_force_update();
    let report = failure.setter();
    use_effect_with((needs, *attempt), move |_| {
        for (download, can_wait) in needs.missing() {
            let report = report.clone();
            let render = render.clone();
            spawn_local(async move {
                if can_wait {
                    platform::next_paint().await;
                }
                match download.await {
                    Ok(()) => render.force_update(),
                    Err(why) => report.set(Some(why)),
                }
            });
        }
    });
    let forget = failure.setter();
    let again = Callback::from(move |_| {
        forget.set(None);
        attempt.set(*attempt + 1);
    });
    Parts {
        input: INPUT.get(),
        partitions: PARTITIONS.get(),
        painters: Painters { sites: sites.map(|sites| sites.draw), charts: CHARTS.get(), lanes: LANES.get() },
        is_loading: needs.missing().next().is_some() && failure.is_none(),
        failure: failure.as_ref().map(|why| load_error_view(why, again)),
    }
}
