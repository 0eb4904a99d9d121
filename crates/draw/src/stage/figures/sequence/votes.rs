//! The tally in a band that shows one node's inbox.

use super::steps::{Step, Steps};
use crate::stage::card::Tally;
use crate::stage::primitives::geometry::{Point, Rect};
use crate::stage::primitives::kind::Kind;
use crate::stage::primitives::measures::GAP;
use crate::stage::primitives::shape::Shapes;
use netsplit_sim::Card;

/// The height of the plate behind the tally, in px.
const PLATE: f64 = 26.0;

/// Draws the tally inside the newest band in which the receiver has voted itself, and returns its area.
pub fn draw_tally(out: &mut Shapes, steps: &Steps, cards: &[Card]) -> Option<Rect> {
    let in_step = |step: &Step| {
        let inbox = steps.inbox(step.messages().first()?.1)?;
        let has_voted = step.messages().iter().any(|(_, sent)| sent.name.from == inbox.node);
        Some((inbox, inbox.tally.as_ref().filter(|_| has_voted)?, step.span))
    };
    let (inbox, votes, (start, end)) = steps.all.iter().rev().find_map(in_step)?;
    let tally = Tally::new(votes, end - start - 3.0 * GAP);
    let width = tally.width + 2.0 * GAP;
    let middle =
        steps.lanes.point(end.min(steps.lanes.span.1) - width / 2.0 - 1.0, steps.lanes.of(inbox.node)?);
    let area = Rect::around(middle, width, PLATE);
    (area.at.x >= steps.lanes.span.0).then(|| {
        out.rect(area, PLATE / 2.0, (Kind::Ornament("blank"), ""));
        tally.draw(out, Point::new(area.at.x + GAP, middle.y), cards, false);
        area
    })
}
