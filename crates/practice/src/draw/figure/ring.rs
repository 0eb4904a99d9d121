//! A hash ring, with the nodes drawn outside the circle and the keys inside it.

use super::{Marks, label};
use crate::figure::Ring;
use netsplit_draw::stage::geometry::Point;
use netsplit_draw::stage::shape::Shapes;
use netsplit_text::t;

const SIDE: f64 = 390.0;
const CENTRE: Point = Point::new(SIDE / 2.0, SIDE / 2.0);
const RADIUS: f64 = 146.0;

pub fn draw(out: &mut Shapes, ring: &Ring, marks: &Marks) -> Point {
    let at = |turn: f64, outwards: f64| CENTRE + Point::clockwise(turn) * (RADIUS + outwards);
    out.circle(CENTRE, RADIUS, ("axis", ""));
    out.line(at(0.0, -6.0), at(0.0, 6.0), ("axis", ""));
    label(out, "tick", CENTRE, -8.0, &t!("Positions 0 to {last}", last = ring.size - 1));
    label(out, "tick", CENTRE, 8.0, t!("clockwise from the top"));
    for (kind, all, outwards, radius) in [("key", &ring.keys, -25.0, 15.0), ("node", &ring.nodes, 28.0, 19.0)]
    {
        for (name, position) in all {
            let turn = f64::from(*position) / f64::from(ring.size);
            let foot = at(turn, 0.0);
            let middle = at(turn, outwards);
            let mut shapes = Shapes::default();
            shapes.line(foot, middle, ("stalk", ""));
            shapes.circle(foot, 3.0, ("foot", ""));
            shapes.circle(middle, radius, ("shape", ""));
            label(&mut shapes, "name", middle, -6.0, name);
            label(&mut shapes, "tick", middle, 6.0, &position.to_string());
            marks.element(out, kind, name, shapes);
        }
    }
    Point::new(SIDE, SIDE)
}
