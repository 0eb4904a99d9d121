//! A cut: a curve through one remark on each lane.

use super::steps::{Content, Steps};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::shape::{Shapes, tone_or_grey};
use crate::stage::route::Route;
use netsplit_sim::NodeId;

/// How far the curve reaches past a lane if it doesn't continue to the next one, in px.
const STUB: f64 = 26.0;

/// Draws the curve as far as it is known. It never crosses a lane whose node has no remark in it.
pub fn draw(out: &mut Shapes, steps: &Steps) {
    let point = |node: NodeId| {
        steps.all.iter().find_map(|step| {
            let Content::Remark(who, note) = step.content else { return None };
            let along = step.middle();
            let is_on_cut = who == node && steps.diagram.cut.contains(&(node, step.at));
            (is_on_cut && along > steps.lanes.span.0).then_some((along, steps.lanes.of(node)?, note.tone))
        })
    };
    let mut curve = Shapes::default();
    for node in 0..steps.lanes.places.len() {
        let Some((along, across, tone)) = point(node.into()) else { continue };
        let style = (Kind::CutThroughRun, tone_or_grey(tone));
        let (end, beyond) = point((node + 1).into()).map_or((along, across + STUB), |next| (next.0, next.1));
        let middle = f64::midpoint(across, beyond);
        let points = [(along, across), (along, middle), (end, middle), (end, beyond)];
        let mut data = Route::Curve(points.map(|(along, across)| steps.lanes.point(along, across))).path();
        if node.checked_sub(1).and_then(|previous| point(previous.into())).is_none() {
            data +=
                &Route::Straight(steps.lanes.point(along, across), steps.lanes.point(along, across - STUB))
                    .path();
        }
        curve.path(data, style);
    }
    if !curve.0.is_empty() {
        out.group(vec![("data-cut-curve", String::new())], curve);
    }
}
