//! The parts of the stage that its first frame can do without. They load right after that frame.

use super::action_bar::action_bar_view;
use super::cuts::{heal_buttons_view, shading_view, stroke_view};
use super::pointer::{MessageDrag, PointerHandlers, REACTIONS, Reactions};
use super::props::StageProps;
use super::sites::SITES;
use super::tooltip::{Scene, tooltip_view};
use crate::page::widgets::lazy_view::load_error_view;
use crate::platform;
use netsplit_catalogue::lazy::{Lazy, LoadError, lazy};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_draw::stage::content::picture::with_clocks;
use netsplit_draw::stage::cuts::hand_drawn::DrawnCut;
use netsplit_draw::stage::cuts::{Cuts, CutsRequest};
use netsplit_draw::stage::drawing::{DrawFigures, Drawing, Stage, draw_figures};
use netsplit_draw::stage::layout::{Layout, Spot};
use netsplit_draw::stage::primitives::geometry::Rect;
use netsplit_draw::stage::primitives::shape::Shapes;
use netsplit_draw::stage::route::Route;
use netsplit_engine::controls::Msg;
use netsplit_engine::moment::Moment;
use netsplit_engine::player::Player;
use netsplit_sim::{CutId, NodeId, Picture};
use std::rc::Rc;
use yew::platform::spawn_local;
use yew::prelude::*;

#[derive(Clone, Copy)]
pub struct Extras {
    /// Returns the moment with its status, which says who is unserved.
    pub moment: fn(&Player) -> Moment<'_>,
    pub with_clocks: fn(Rc<Picture>, &Moment, &Highlights) -> Rc<Picture>,
    pub cuts_request: fn(&Player, &Picture, &Layout, &[NodeId]) -> CutsRequest,
    pub cuts: fn(&CutsRequest, Option<CutId>) -> Cuts,
    pub figures: DrawFigures,
    pub action_bar: fn(&StageProps, &Drawing, &Stage, Callback<Rect>) -> Html,
    pub tooltip: fn(Scene) -> Html,
    pub reactions: Reactions,
    pub gesture: fn(&PointerHandlers, &Layout) -> Shapes,
    pub shading: fn(Option<&DrawnCut>, Rect) -> Html,
    pub stroke: DrawStroke,
    pub heal_buttons: fn(&Cuts, &[String], &Callback<Msg>) -> Html,
}

type DrawStroke = fn(Option<&DrawnCut>, &[String], Rect, &[Spot]) -> Html;

static EXTRAS: Lazy<Extras> = lazy!(
    stage_extras: Extras = Extras {
        moment: Player::moment,
        with_clocks,
        cuts_request,
        cuts: Cuts::new,
        figures: draw_figures,
        action_bar: action_bar_view,
        tooltip: tooltip_view,
        reactions: REACTIONS,
        gesture: gesture_shapes,
        shading: shading_view,
        stroke: stroke_view,
        heal_buttons: heal_buttons_view,
    }
);

fn cuts_request(player: &Player, picture: &Picture, layout: &Layout, hidden: &[NodeId]) -> CutsRequest {
    CutsRequest::new(&player.moment(), picture, layout, hidden)
}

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

/// Returns the extras once they have loaded, and the error to show if they can't be. Loading starts when
/// `is_shown` says that the stage has drawn its nodes. If the run `has_sites`, their code loads too.
#[hook]
pub fn use_extras(is_shown: bool, has_sites: bool) -> (Option<Extras>, Option<Html>) {
    let failure = use_state(|| None::<LoadError>);
    let attempt = use_state(|| 0_u32);
    let report = failure.setter();
    use_effect_with((is_shown, has_sites, *attempt), move |_| {
        if is_shown && (EXTRAS.get().is_none() || has_sites && SITES.get().is_none()) {
            spawn_local(async move {
                platform::next_paint().await;
                let failure = if has_sites { SITES.load().await.err() } else { None };
                report.set(EXTRAS.load().await.err().or(failure));
            });
        }
    });
    let again = Callback::from(move |_| attempt.set(*attempt + 1));
    (EXTRAS.get(), failure.as_ref().map(|why| load_error_view(why, again)))
}
