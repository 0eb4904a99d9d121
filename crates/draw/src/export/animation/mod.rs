//! The frames of an animation, and the animated SVG that is made from them. `netsplit_lessons::animation` plays a run
//! and draws its frames here.

mod narration;
mod smil;
mod tracks;

pub use super::paragraph::Span;
pub use narration::{Bands, Narration};
pub use smil::AnimatedSvg;

use super::inline::with_inliner;
use super::{FigureContent, FigureOptions, SvgFile, document, stage_class, style, write};
use crate::diagram::NoteCache;
use crate::diagram::figure::{Sheet, zoom};
use crate::markup::{Element, Markup};
use crate::numbers::translate;
use crate::stage::arrange::Viewport;
use crate::stage::camera::Camera;
use crate::stage::content::look::Highlights;
use crate::stage::primitives::geometry::Rect;
use crate::stage::static_figure::INSETS;
use netsplit_engine::player::Player;
use std::rc::Rc;

/// How long each frame is shown, in hundredths of a second, which is a GIF's unit.
pub const FRAME_CENTISECONDS: u16 = 8;
pub const FRAME_SECONDS: f64 = FRAME_CENTISECONDS as f64 / 100.0;

/// One picture of an animation.
#[derive(Clone, Debug, PartialEq)]
pub struct Frame(pub(super) Rc<[Markup]>);

impl Frame {
    /// Returns the frame as a still. `how` must be that of its [`Screen`].
    pub fn svg(&self, how: &FigureOptions) -> SvgFile {
        document(&write::xml(&self.0), how, "", "")
    }
}

/// Draws one frame after another, each with the status above the stage and a caption below it.
pub struct Screen {
    how: FigureOptions,
    bands: Bands,
    camera: Camera,
    notes: NoteCache,
    /// The size of the stage, and the area of the diagram if both are shown.
    size: (f64, f64),
    beside: Option<Rect>,
}

impl Screen {
    /// `how` gives the size of the whole frame. The stage gets the height that the `bands` leave.
    pub fn new(how: &FigureOptions, bands: Bands) -> Self {
        let width = how.size.0;
        let height = bands.stage_height(how);
        let (size, beside) = match how.what {
            FigureContent::Both if width > height => {
                ((width / 2.0, height), Some(Rect::new(width / 2.0, 0.0, width / 2.0, height)))
            }
            FigureContent::Both => {
                ((width, height / 2.0), Some(Rect::new(0.0, height / 2.0, width, height / 2.0)))
            }
            FigureContent::Stage | FigureContent::Diagram => ((width, height), None),
        };
        let camera = Camera::new(Viewport { size, insets: INSETS, big: how.big });
        Screen { how: *how, bands, camera, notes: NoteCache::default(), size, beside }
    }

    /// Draws the frame that comes [`FRAME_SECONDS`] after the previous one.
    pub fn draw(&mut self, player: &Player, light: &Highlights, narration: &Narration) -> Frame {
        let (width, height) = self.how.size;
        let light = Highlights { is_outline: self.how.is_outline || light.is_outline, ..light.clone() };
        let is_diagram = self.how.what == FigureContent::Diagram || light.is_diagram && self.beside.is_none();
        let stage = (!is_diagram).then(|| self.camera.draw(&player.moment(), &light, FRAME_SECONDS));
        let area = if is_diagram { Some(Rect::new(0.0, 0.0, self.size.0, self.size.1)) } else { self.beside };
        let diagram = area.map(|area| {
            let sheet = Sheet { player, light: &light, span: None, notes: &mut self.notes };
            let figure = sheet.draw((area.width, area.height), zoom(self.how.big, area.width), true);
            Element::new("g").attribute("transform", translate(area.at.x, area.at.y)).child(figure.drawing)
        });
        let pictures = Element::new("g")
            .attribute("transform", translate(0.0, self.bands.status))
            .child(stage)
            .child(diagram);
        let whole = Element::new("g")
            .child(Element::rect(0.0, 0.0, width, height).attribute("fill", "var(--paper)"))
            .child(pictures)
            .child(narration.draw(self.bands, &self.how));
        let class = stage_class(self.how.big);
        Frame(
            with_inliner(&style::DIAGRAM, self.how.dark, class, |inliner| inliner.inline(&whole.into()))
                .into(),
        )
    }

    /// Whether the next frame can differ from the latest one even if it is drawn from the same arguments.
    pub fn is_settling(&self) -> bool {
        self.camera.is_settling()
    }
}
