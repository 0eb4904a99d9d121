//! Draws what a pointer is about to do.

use super::pointer::{MessageDrag, PointerHandlers};
use netsplit_draw::stage::layout::Layout;
use netsplit_draw::stage::primitives::shape::Shapes;
use netsplit_draw::stage::route::Route;

/// Draws the link that a click would cut, and the line of a message that is being dragged.
pub fn gesture_shapes(hands: &PointerHandlers, layout: &Layout) -> Shapes {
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
