//! Interrupts a line where it would strike through words.

use crate::stage::primitives::geometry::{Point, Rect, path};
use crate::stage::primitives::shape::Shapes;

/// Returns the areas that lines leave free for the text in `shapes`.
pub fn for_text(shapes: &Shapes) -> Vec<Rect> {
    shapes.texts().iter().map(|text| text.bounds().inflated(3.0).widened(2.0)).collect()
}

/// Returns the SVG path data of the parts of a line outside `gaps`, or `None` if that is all of it.
pub fn interrupted(line: &[Point], gaps: &[Rect]) -> Option<String> {
    let bounds = line.iter().map(|at| Rect::around(*at, 1.0, 1.0)).reduce(Rect::union)?;
    let gaps: Vec<&Rect> = gaps.iter().filter(|gap| gap.overlaps(&bounds)).collect();
    let mut points = vec![line[0]];
    for piece in line.windows(2) {
        let mut share = 0.0;
        while share < 1.0 {
            let edges = gaps.iter().flat_map(|gap| gap.crossings(piece[0], piece[1]));
            share = edges.filter(|edge| *edge > share).fold(1.0, f64::min);
            points.push(piece[0].towards(piece[1], share));
        }
    }
    let is_drawn = |a: &Point, b: &Point| gaps.iter().all(|gap| gap.distance_to(a.towards(*b, 0.5)) > 0.0);
    let runs: Vec<&[Point]> = points.chunk_by(is_drawn).collect();
    (runs.len() > 1).then(|| runs.iter().filter(|run| run.len() > 1).map(|run| path(run, false)).collect())
}
