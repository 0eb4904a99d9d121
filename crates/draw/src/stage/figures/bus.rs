//! A shared line, with a stub to each card.

use crate::stage::layout::Layout;
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::shape::Shapes;
use crate::stage::route::Route;

pub fn draw(out: &mut Shapes, rect: Rect, layout: &Layout) {
    let y = rect.middle().y;
    let mut left = rect.right();
    let mut right = rect.at.x;
    for (card, _) in layout.shown() {
        let Some([start, end]) = Route::stub(layout, card, y) else { continue };
        out.line(start, end, (Kind::Bus, ""));
        left = left.min(end.x);
        right = right.max(end.x);
    }
    out.line(Point::new(left, y), Point::new(right, y), (Kind::Bus, "busy3"));
}
