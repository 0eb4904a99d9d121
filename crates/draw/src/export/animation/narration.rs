//! The words around the stage: the status above it, and a caption below it.

use crate::breakpoints::PHONE_MAX;
use crate::export::FigureOptions;
use crate::export::paragraph::{self, Line, Span};
use crate::markup::{Element, Markup};
use crate::numbers::{number, px, translate};
use crate::stage::primitives::measures::{GAP, PADDING};
use crate::stage::primitives::text::Font;
use netsplit_sim::{ServiceState, Status};
use netsplit_text::is_right_to_left;
use std::rc::Rc;

/// The size of the status's type and of the caption's, in px: on a phone, on a wider screen and on a slide.
const STATUS_SIZES: [f64; 3] = [13.0, 16.0, 20.0];
const CAPTION_SIZES: [f64; 3] = [16.0, 20.0, 24.0];
/// The distance from one line to the next, and from the top of a line to its baseline, as shares of the type's size.
const LINE_HEIGHT: f64 = 1.3;
const BASELINE: f64 = 1.01;
/// The share of its room that a line can fill. The widths of letters that our font lacks are only estimates.
const FILL: f64 = 0.94;

/// What a frame says.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Narration {
    pub status: Option<Rc<Status>>,
    pub caption: Vec<Span>,
}

/// The heights that are kept free for the status and for the caption, in px.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Bands {
    pub status: f64,
    pub caption: f64,
}

impl Bands {
    /// Returns bands in which each of the `narrations` fits. All frames share them, so that the stage keeps its size.
    pub fn for_all(narrations: &[Narration], how: &FigureOptions) -> Self {
        let highest = |block: fn(&Narration, &FigureOptions) -> TextBlock| {
            narrations.iter().map(|narration| block(narration, how).height()).fold(0.0, f64::max)
        };
        Bands { status: highest(Narration::status_block), caption: highest(Narration::caption_block) }
    }

    pub fn stage_height(self, how: &FigureOptions) -> f64 {
        how.size.1 - self.status - self.caption
    }
}

impl Narration {
    /// Returns the caption without its emphasis.
    pub fn caption_text(&self) -> String {
        paragraph::text_of(&self.caption)
    }

    pub(super) fn draw(&self, bands: Bands, how: &FigureOptions) -> Element {
        let (width, height) = how.size;
        let status = self.status.as_ref().filter(|_| bands.status > 0.0).map(|status| {
            let ground = Element::rect(GAP, GAP, width - 2.0 * GAP, bands.status - GAP);
            let middle = f64::midpoint(GAP, bands.status);
            Element::new("g")
                .class(tone(status.state))
                .child(ground.attribute("rx", px(PADDING)).class("soft"))
                .child(self.status_block(how).draw(width / 2.0, middle, "var(--tone)"))
        });
        let caption = self.caption_block(how).draw(width / 2.0, height - bands.caption / 2.0, "var(--ink)");
        Element::new("g").child(status).child(caption)
    }

    fn status_block(&self, how: &FigureOptions) -> TextBlock {
        let spans = self.status.iter().flat_map(|status| {
            let headline = Span { text: status.headline.clone(), is_bold: true };
            [headline, Span { text: format!(" {}", status.detail), is_bold: false }]
        });
        TextBlock::new(&spans.collect::<Vec<_>>(), STATUS_SIZES, how)
    }

    fn caption_block(&self, how: &FigureOptions) -> TextBlock {
        TextBlock::new(&self.caption, CAPTION_SIZES, how)
    }
}

fn tone(state: ServiceState) -> &'static str {
    match state {
        ServiceState::Working | ServiceState::Finished => "tone-good",
        ServiceState::Recovering => "tone-cand",
        ServiceState::Partial => "tone-lead",
        ServiceState::Blocked | ServiceState::Violated => "tone-bad",
        ServiceState::Unknown => "tone-idle",
    }
}

/// Centred lines of text.
struct TextBlock {
    lines: Vec<Line>,
    /// The size of the type, in px.
    size: f64,
}

impl TextBlock {
    fn new(spans: &[Span], sizes: [f64; 3], how: &FigureOptions) -> Self {
        let width = how.size.0;
        let size = sizes[if width <= PHONE_MAX { 0 } else { 1 + usize::from(how.big) }];
        let room = FILL * (width - 2.0 * PADDING) * Font::Body.size() / size;
        let mut lines = paragraph::balanced(spans, room);
        if is_right_to_left(&paragraph::text_of(spans)) {
            lines = lines.into_iter().map(paragraph::right_to_left).collect();
        }
        TextBlock { lines, size }
    }

    fn height(&self) -> f64 {
        if self.lines.is_empty() {
            return 0.0;
        }
        libm::ceil(self.lines.len() as f64 * self.size * LINE_HEIGHT) + 2.0 * PADDING
    }

    /// Draws the lines around a point. `bold_ink` is the colour of the bold words.
    fn draw(&self, x: f64, y: f64, bold_ink: &'static str) -> Element {
        let unit = Font::Body.size();
        let top = y - self.lines.len() as f64 * self.size * LINE_HEIGHT / 2.0;
        let span = |span: &Span| {
            if !span.is_bold {
                return Markup::from(&span.text);
            }
            let bold = Element::new("tspan").attribute("font-weight", "700").attribute("fill", bold_ink);
            bold.child(&span.text).into()
        };
        let line = |(nth, spans): (usize, &Line)| {
            Element::text_at(0.0, (nth as f64 * LINE_HEIGHT + BASELINE) * unit)
                .attribute("text-anchor", "middle")
                .class("plain")
                .children(spans.iter().map(span))
        };
        let transform = format!("{} scale({})", translate(x, top), number(self.size / unit, 3));
        // With a key of its own, a new text never seems to be the old one on the move.
        let key = self.lines.iter().flatten().map(|span| span.text.as_str()).collect();
        Element::new("g")
            .key(key)
            .attribute("transform", transform)
            .children(self.lines.iter().enumerate().map(line))
    }
}
