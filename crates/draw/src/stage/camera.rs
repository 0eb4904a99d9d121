//! Draws the stage for one frame of an animation after another. As on the page, labels stay with their messages, and
//! cards glide to their new places.

use super::arrange::{LayoutRequest, Viewport};
use super::content::look::Highlights;
use super::layout::Layout;
use super::messages::tokens::LabelHistory;
use super::primitives::geometry::Point;
use super::primitives::shape::Shape;
use super::static_figure::{arranged_picture, assemble, draw_in};
use super::swarm;
use crate::markup::Markup;
use crate::numbers::translate;
use netsplit_engine::moment::Moment;

pub struct Camera {
    viewport: Viewport,
    /// The layout that the cards have or are on their way to, and what it was made from.
    wanted: Option<(LayoutRequest, Layout)>,
    /// The layout that the cards are leaving, and the seconds since they set off.
    leaving: Option<(Layout, f64)>,
    labels: LabelHistory,
}

impl Camera {
    pub fn new(viewport: Viewport) -> Self {
        Camera { viewport, wanted: None, leaving: None, labels: LabelHistory::default() }
    }

    /// Whether the next frame can differ from the latest one even if the run stands still.
    pub fn is_settling(&self) -> bool {
        self.gliding().is_some()
    }

    /// Draws a frame that comes `seconds` after the previous one.
    pub fn draw(&mut self, moment: &Moment, light: &Highlights, seconds: f64) -> Markup {
        let Viewport { size, insets, big } = self.viewport;
        if moment.frame.is_swarm() {
            self.leaving = None;
            return swarm::figure::figure(moment, size, insets, big);
        }
        let picture = arranged_picture(moment, light);
        let layout = self.layout(LayoutRequest::of(moment, &picture, self.viewport, light), seconds);
        let (mut drawing, cuts) = draw_in(&layout, &picture, moment, light, std::mem::take(&mut self.labels));
        self.labels = std::mem::take(&mut drawing.labels);
        drawing.dots.0.iter_mut().chain(&mut drawing.messages.0).for_each(move_as_one);
        assemble(&drawing, &cuts, &layout, moment, light)
    }

    fn layout(&mut self, request: LayoutRequest, seconds: f64) -> Layout {
        if self.wanted.as_ref().is_none_or(|(known, _)| *known != request) {
            self.leaving = self.shown().map(|shown| (shown, 0.0));
            let layout = request.arrange_or_shrink();
            self.wanted = Some((request, layout));
        }
        if let Some((_, passed)) = &mut self.leaving {
            *passed += seconds;
        }
        self.shown().expect("there is a layout by now")
    }

    fn shown(&self) -> Option<Layout> {
        self.gliding().or_else(|| self.wanted.as_ref().map(|(_, wanted)| wanted.clone()))
    }

    fn gliding(&self) -> Option<Layout> {
        let (_, wanted) = self.wanted.as_ref()?;
        let (from, passed) = self.leaving.as_ref()?;
        Layout::gliding(from, wanted, *passed)
    }
}

/// Places a message with one `transform`, so that an animation needn't move its mark, its pill and its words separately.
fn move_as_one(shape: &mut Shape) {
    let Shape::Group(attributes, shapes) = shape else { return };
    let Some(anchor) = anchor(shapes).filter(|_| attributes.iter().any(|(name, _)| *name == "key")) else {
        return;
    };
    attributes.push(("transform", translate(anchor.x, anchor.y)));
    for shape in shapes {
        shift(shape, anchor * -1.0);
    }
}

fn anchor(shapes: &[Shape]) -> Option<Point> {
    shapes.iter().find_map(|shape| match shape {
        Shape::Rect(rect, ..) => Some(rect.middle()),
        Shape::Circle(at, ..) | Shape::Icon(_, at, ..) | Shape::Label(_, at, ..) => Some(*at),
        Shape::Text(text) => Some(text.at),
        Shape::Group(_, inner) => anchor(inner),
        Shape::Path(..) | Shape::Title(_) => None,
    })
}

fn shift(shape: &mut Shape, by: Point) {
    match shape {
        Shape::Rect(rect, ..) => *rect = rect.moved(by),
        Shape::Circle(at, ..) | Shape::Icon(_, at, ..) | Shape::Label(_, at, ..) => *at = *at + by,
        Shape::Text(text) => text.at = text.at + by,
        Shape::Group(_, inner) => inner.iter_mut().for_each(|shape| shift(shape, by)),
        Shape::Path(..) => {
            *shape = Shape::Group(vec![("transform", translate(by.x, by.y))], vec![shape.clone()]);
        }
        Shape::Title(_) => {}
    }
}
