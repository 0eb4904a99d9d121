//! A slide. As in presenter mode, a few words stand above the figure, and more stand on its left.

use super::paragraph::{self, Line, Span};
use super::{FigureOptions, Part, SvgFile, diagram_part, document, stage, stage_part, style, written};
use crate::numbers::{fixed, px};
use crate::stage::content::look::Highlights;
use crate::stage::primitives::geometry::Point;
use crate::stage::primitives::shape::{Align, Shapes, Style};
use crate::stage::primitives::text::Font;
use netsplit_engine::player::Player;
use netsplit_text::is_right_to_left;

/// The share of the width that words on the left get, and of the height that words above get.
const WORDS_SHARE: f64 = 0.34;
const CAPTION_SHARE: f64 = 0.2;
const MARGIN_SHARE: f64 = 0.025;
/// The share of its room that a line may fill. The widths of letters that our font lacks are only estimates.
const FILL: f64 = 0.92;
/// How much the words are enlarged on a slide of 720 px: by the first of these factors at which they fit.
const ZOOMS: [f64; 5] = [2.0, 1.7, 1.4, 1.1, 0.8];
const ZOOMS_HEIGHT: f64 = 720.0;
/// The gap after a paragraph, before the words are enlarged, in px.
const GAP: f64 = 8.0;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ParagraphKind {
    Strong,
    Plain,
    OpenChoice,
    RightChoice,
    WrongChoice,
}

pub type Paragraph = (ParagraphKind, String);

/// The part of a slide that shows the run.
pub struct SlideFigure {
    svg: String,
    about: String,
    is_below_words: bool,
}

/// Draws the stage or the diagram at the player's instant.
pub fn figure(
    player: &Player,
    light: &Highlights,
    is_diagram: bool,
    is_below_words: bool,
    how: &FigureOptions,
) -> SlideFigure {
    let (width, height) = how.size;
    let left = if is_below_words { 0.0 } else { width * WORDS_SHARE };
    let top = if is_below_words { height * CAPTION_SHARE } else { 0.0 };
    let how = FigureOptions { size: (width - left, height - top), span: None, ..*how };
    let (part, about) = if is_diagram {
        diagram_part(player, &how, light, true)
    } else {
        (stage_part(player, &how, light), stage::about(&player.moment(), light))
    };
    let body = written(&part, how.dark, how.size.0, 0.0);
    let svg = format!("<g transform=\"translate({} {})\">\n{body}</g>\n", px(left), px(top));
    SlideFigure { svg, about, is_below_words }
}

pub fn slide(title: &str, words: &[Paragraph], figure: &SlideFigure, how: &FigureOptions) -> SvgFile {
    let (width, height) = how.size;
    let margin = width * MARGIN_SHARE;
    let is_above = figure.is_below_words;
    let room = if is_above {
        Point::new(width - 2.0 * margin, height * CAPTION_SHARE)
    } else {
        Point::new(width * WORDS_SHARE - 2.0 * margin, height - 2.0 * margin)
    };
    let mut drawing = Shapes::default();
    for zoom in ZOOMS.map(|zoom| zoom * height / ZOOMS_HEIGHT) {
        let (lines, bottom) = typeset(words, room.x / zoom, is_above);
        let top = if is_above { (room.y - (bottom - GAP) * zoom) / 2.0 } else { margin };
        let transform = format!("translate({} {}) scale({})", px(margin), px(top), fixed(zoom, 3));
        drawing = Shapes::default();
        drawing.group(vec![("transform", transform)], lines);
        if bottom * zoom <= room.y {
            break;
        }
    }
    let drawing = drawing.element().into();
    let part =
        Part { class: "stage-view drawing", sheets: &style::STAGE, ground: "--panel", drawing, height };
    document(&(written(&part, how.dark, width, 0.0) + &figure.svg), how, title, figure.about.trim())
}

/// Whether a file is a slide as [`slide`] writes it. A drawing program that saves a slide again writes other markup.
pub fn is_slide(svg: &str) -> bool {
    let has_our_head = svg.starts_with("<svg xmlns=\"http://www.w3.org/2000/svg\" version=\"1.1\" width=\"")
        && svg.contains(" role=\"img\">\n<title>");
    has_our_head
        && svg.contains(")\">\n<g transform=\"translate(0 0)\">\n<rect ")
        && svg.contains("</g>\n</g>\n")
}

/// Breaks paragraphs into lines for a column of `width` px, and also returns their height. In a wide column, choices
/// share a line.
fn typeset(words: &[Paragraph], width: f64, is_wide: bool) -> (Shapes, f64) {
    let room = FILL * width;
    let all_words: Vec<&str> = words.iter().map(|(_, text)| text.as_str()).collect();
    let starts_on_right = is_right_to_left(&all_words.join(" "));
    let mut shapes = Shapes::default();
    let mut top = 0.0;
    let mut after_choice: Option<Point> = None;
    for (kind, text) in words.iter().filter(|(_, text)| !text.is_empty()) {
        let (font, style): (Font, Style) = match kind {
            ParagraphKind::Strong => (Font::Bold, ("", "")),
            ParagraphKind::Plain | ParagraphKind::OpenChoice => (Font::Body, ("", "")),
            ParagraphKind::RightChoice => (Font::Bold, ("toned", "tone-good")),
            ParagraphKind::WrongChoice => (Font::Body, ("muted", "")),
        };
        let mut write = |line: Line, at: Point| {
            let line = if is_right_to_left(text) { paragraph::right_to_left(line) } else { line };
            let (x, align) = if starts_on_right { (width - at.x, Align::End) } else { (at.x, Align::Start) };
            shapes.text(paragraph::text_of(&line).trim_end(), Point::new(x, at.y), align, font, style);
        };
        let whole = vec![Span { text: text.clone(), is_bold: font == Font::Bold }];
        let shares_line = is_wide && !matches!(kind, ParagraphKind::Strong | ParagraphKind::Plain);
        let after = |at: Point| at + Point::new(font.width(text) / FILL + 3.0 * GAP, 0.0);
        if let Some(at) = after_choice.filter(|at| shares_line && at.x + font.width(text) <= room) {
            write(whole, at);
            after_choice = Some(after(at));
            continue;
        }
        after_choice = shares_line.then(|| after(Point::new(0.0, top + font.height() / 2.0)));
        for line in paragraph::filled(&whole, room) {
            write(line, Point::new(0.0, top + font.height() / 2.0));
            top += font.height();
        }
        top += GAP;
    }
    (shapes, top)
}
