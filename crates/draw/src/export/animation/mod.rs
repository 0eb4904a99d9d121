//! The frames of an animation, and the animated SVG that is made from them. `netsplit_lessons::animation` plays a run
//! and draws its frames here.

mod narration;
mod smil;
mod tracks;

pub use super::paragraph::Span;
pub use narration::{Bands, Narration};
pub use smil::AnimatedSvg;

use super::inline::with_inliner;
use super::{FigureOptions, SvgFile, document, stage_class, style, write};
use crate::markup::{Element, Markup};
use crate::numbers::translate;
use crate::stage::arrange::Viewport;
use crate::stage::camera::Camera;
use crate::stage::content::look::Highlights;
use crate::stage::static_figure::INSETS;
use netsplit_engine::moment::Moment;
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
}

impl Screen {
    /// `how` gives the size of the whole frame. The stage gets the height that the `bands` leave.
    pub fn new(how: &FigureOptions, bands: Bands) -> Self {
        let size = (how.size.0, bands.stage_height(how));
        Screen { how: *how, bands, camera: Camera::new(Viewport { size, insets: INSETS, big: how.big }) }
    }

    /// Draws the frame that comes [`FRAME_SECONDS`] after the previous one.
    pub fn draw(&mut self, moment: &Moment, light: &Highlights, narration: &Narration) -> Frame {
        let (width, height) = self.how.size;
        let light = Highlights { is_outline: self.how.is_outline || light.is_outline, ..light.clone() };
        let stage = Element::new("g")
            .attribute("transform", translate(0.0, self.bands.status))
            .child(self.camera.draw(moment, &light, FRAME_SECONDS));
        let whole = Element::new("g")
            .child(Element::rect(0.0, 0.0, width, height).attribute("fill", "var(--paper)"))
            .child(stage)
            .child(narration.draw(self.bands, &self.how));
        let class = stage_class(self.how.big);
        Frame(
            with_inliner(&style::STAGE, self.how.dark, class, |inliner| inliner.inline(&whole.into())).into(),
        )
    }

    /// Whether the next frame can differ from the latest one even if it is drawn from the same arguments.
    pub fn is_settling(&self) -> bool {
        self.camera.is_settling()
    }
}
