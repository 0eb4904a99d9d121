//! Exports the stage, the space-time diagram or both as a self-contained SVG 1.1 figure, for books and
//! slides.
//!
//! Figures are drawn by the same functions as the page. `inline` then turns the page's CSS into attributes, so
//! that figures look the same in programs without style sheet support.

pub mod animation;
mod ask;
mod comparison;
mod font;
pub mod gif;
mod inline;
pub mod markdown;
mod paragraph;
pub mod slide;
mod still;
mod style;
mod theme;
mod write;

pub use ask::{FigureForm, SIZE, time};
pub use comparison::comparison;
pub use still::still;
pub use style::{DIAGRAM, STAGE, TOKENS};
pub use theme::{follow_colour_scheme, in_colour_scheme};
pub use write::escaped;

use super::diagram::NoteCache;
use super::diagram::figure::{Figure, Sheet, zoom};
use super::markup::Markup;
use super::numbers::{fixed, px};
use super::stage::content::look::Highlights;
use super::stage::static_figure as stage;
use inline::with_inliner;
use netsplit_engine::player::Player;
use netsplit_sim::{FormattedMs, Micros};
use netsplit_text::{t, tr};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FigureContent {
    Stage,
    Diagram,
    /// The stage, and the diagram below it.
    Both,
}

impl FigureContent {
    /// Reads a word of a `show` list.
    pub fn named(word: &str) -> Option<Self> {
        match word {
            "stage" => Some(FigureContent::Stage),
            "diagram" => Some(FigureContent::Diagram),
            "both" => Some(FigureContent::Both),
            _ => None,
        }
    }
}

/// The height at which a diagram leaves out its earlier rows, unless it is given another, in px.
pub const DIAGRAM_HEIGHT_MAX: f64 = 3_000.0;
/// The minimum and maximum scale of a figure.
pub const SCALE_MIN: f64 = 0.5;
pub const SCALE_MAX: f64 = 8.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct FigureOptions {
    pub what: FigureContent,
    /// The stage's width and height, in px. A diagram on its own is at most this high.
    pub size: (f64, f64),
    /// The factor by which `size` is scaled in the output.
    pub scale: f64,
    pub dark: bool,
    /// Whether to use larger text and strokes, for slides.
    pub big: bool,
    /// Whether the stage draws nodes as plain discs instead of cards.
    pub is_outline: bool,
    /// The time span that the diagram shows, in µs. With `None`, it shows the run up to the playhead.
    pub span: Option<(Micros, Micros)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FigureError {
    /// The requested time span is empty.
    #[error("{}", t!("the diagram must end after it starts. Enter a later end"))]
    Span,
    /// The run was loaded from a file and has no stage, because it contains spans or has too many nodes.
    #[error("{}", t!("this run can't be shown as a picture. Draw its diagram instead"))]
    NoStage,
}

/// A finished figure.
#[derive(Clone, Debug, PartialEq)]
pub struct SvgFile {
    pub svg: String,
    /// The width and height after scaling, in px.
    pub size: (f64, f64),
}

impl SvgFile {
    fn with_style(mut self, css: &str) -> Self {
        let end = self.svg.rfind("</svg>").unwrap_or_default();
        // tidy-ok: this is a standalone file with no Content-Security-Policy.
        self.svg.insert_str(end, &format!("<style>\n{css}</style>\n"));
        self
    }
}

/// One section of a figure, with its CSS class, style sheets, background colour and height.
pub struct Part {
    pub class: &'static str,
    pub sheets: &'static [&'static str],
    pub ground: &'static str,
    pub drawing: Markup,
    pub height: f64,
}

/// Renders a figure of the instant that the player shows.
///
/// # Errors
/// Fails if the diagram's span is empty.
pub fn svg(player: &Player, how: &FigureOptions) -> Result<SvgFile, FigureError> {
    svg_with(player, how, &Highlights::default())
}

/// Like [`svg`], with the picture that an example asks for.
///
/// # Errors
/// Fails if [`svg`] would.
pub fn svg_with(player: &Player, how: &FigureOptions, light: &Highlights) -> Result<SvgFile, FigureError> {
    let mut parts = Vec::new();
    let mut about = Vec::new();
    if how.what != FigureContent::Diagram {
        parts.push(stage_part(player, how, light));
        about.push(stage::about(&player.moment(), light));
    }
    if how.what != FigureContent::Stage {
        if how.span.is_some_and(|(from, until)| from >= until) {
            return Err(FigureError::Span);
        }
        let height = if how.what == FigureContent::Both { DIAGRAM_HEIGHT_MAX } else { how.size.1 };
        let (part, words) =
            diagram_part(player, &FigureOptions { size: (how.size.0, height), ..*how }, light, false);
        parts.push(part);
        about.push(words);
    }
    Ok(assembled(&parts, how, &title(player), &about.join(" ")))
}

/// Stacks the parts vertically into one SVG with a title and a description.
pub fn assembled(parts: &[Part], how: &FigureOptions, title: &str, about: &str) -> SvgFile {
    let width = how.size.0;
    let mut body = String::new();
    let mut top = 0.0;
    for part in parts {
        body += &written(part, how.dark, width, top);
        top += part.height;
    }
    document(&body, &FigureOptions { size: (width, top), ..*how }, title, about)
}

/// Wraps SVG elements in a file of the size that `how` gives.
fn document(body: &str, how: &FigureOptions, title: &str, about: &str) -> SvgFile {
    let (width, height) = how.size;
    let size = |length: f64| fixed(length * how.scale, if how.scale == 1.0 { 0 } else { 2 });
    let head = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" version=\"1.1\" width=\"{}\" height=\"{}\" \
         viewBox=\"0 0 {} {}\" role=\"img\">\n<title>{}</title>\n<desc>{}</desc>\n",
        size(width),
        size(height),
        px(width),
        px(height),
        escaped(title),
        escaped(about),
    );
    SvgFile { svg: head + body + "</svg>\n", size: (width * how.scale, height * how.scale) }
}

fn stage_class(is_big: bool) -> &'static str {
    if is_big { "stage-view drawing big" } else { "stage-view drawing" }
}

fn stage_part(player: &Player, how: &FigureOptions, light: &Highlights) -> Part {
    let light = Highlights { is_outline: how.is_outline || light.is_outline, ..light.clone() };
    let drawing = stage::drawing(&player.moment(), how.size, stage::INSETS, how.big, &light);
    Part {
        class: stage_class(how.big),
        sheets: &style::STAGE,
        ground: "--paper",
        drawing,
        height: how.size.1,
    }
}

/// Returns the diagram and its description. See [`Sheet::draw`] for `is_growing`.
fn diagram_part(
    player: &Player,
    how: &FigureOptions,
    light: &Highlights,
    is_growing: bool,
) -> (Part, String) {
    let sheet = Sheet { player, light, span: how.span, notes: &mut NoteCache::default() };
    let Figure { drawing, height, about } =
        sheet.draw_fitted(how.size, zoom(how.big, how.size.0), is_growing);
    (Part { class: stage_class(false), sheets: &style::DIAGRAM, ground: "--paper", drawing, height }, about)
}

fn title(player: &Player) -> String {
    let lab = tr(player.lab().about.title);
    let branch = &player.current_branch().name;
    t!("{lab}: {branch}, at {time}", lab, branch, time = FormattedMs(player.current_instant().at))
}

/// Renders a drawing as a standalone SVG in the light theme, with `about` as its description. The drawing is
/// styled by `sheets` as if it were an element with the given `class`.
pub fn picture(
    drawing: Markup,
    (width, height): (f64, f64),
    class: &'static str,
    sheets: &'static [&'static str],
    about: &str,
) -> String {
    let body = written(&Part { class, sheets, ground: "--panel", drawing, height }, false, width, 0.0);
    let width = px(width);
    let height = px(height);
    let about = escaped(about);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" version=\"1.1\" width=\"{width}\" height=\"{height}\" \
         viewBox=\"0 0 {width} {height}\" role=\"img\">\n<desc>{about}</desc>\n{body}</svg>\n"
    )
}

/// Serialises a part as an SVG group, including its background.
fn written(part: &Part, dark: bool, width: f64, top: f64) -> String {
    with_inliner(part.sheets, dark, part.class, |inliner| {
        let drawing = write::xml(&inliner.inline(&part.drawing));
        format!(
            "<g transform=\"translate(0 {})\">\n<rect width=\"{}\" height=\"{}\" fill=\"{}\"/>\n{drawing}</g>\n",
            px(top),
            px(width),
            px(part.height),
            inliner.token(part.ground).unwrap_or("none")
        )
    })
}
