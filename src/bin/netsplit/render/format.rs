//! The formats of a figure's file.

#[cfg(feature = "raster")]
pub use super::raster::{gif, png};
use netsplit_draw::export::{FigureOptions, SvgFile};
use std::path::Path;

/// The font with which the stage measures its text.
pub const FONT: &[u8] = include_bytes!("../../../../static/font/inter.woff2");
/// The most pixels in a PNG, which takes four bytes of memory for each.
const PNG_PIXELS_MAX: f64 = 100_000_000.0;
const LEFT_OUT: &str = "this build can't write PNG or GIF. Write an SVG, or install the program again with \
                        `cargo install --path . --features raster`";

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Format {
    Svg,
    Png,
    Gif,
    Mermaid,
}

impl Format {
    /// Returns the format that a file's extension names, if this build can write it.
    pub fn of(path: &Path) -> Result<Self, String> {
        let extension = path.extension().unwrap_or_default().to_string_lossy().to_ascii_lowercase();
        let format = match extension.as_str() {
            "svg" => return Ok(Format::Svg),
            "mmd" => return Ok(Format::Mermaid),
            "png" => Format::Png,
            "gif" => Format::Gif,
            _ => {
                return Err(format!(
                    "{}: the file's extension chooses the format. Use .svg, .png, .gif or .mmd",
                    path.display()
                ));
            }
        };
        if cfg!(feature = "raster") { Ok(format) } else { Err(format!("{}: {LEFT_OUT}", path.display())) }
    }

    pub fn encode_still(self, figure: SvgFile) -> Result<Vec<u8>, String> {
        if self == Format::Svg {
            return Ok(figure.with_font(FONT).svg.into_bytes());
        }
        check_size("PNG", figure.size, PNG_PIXELS_MAX)?;
        png(&figure)
    }

    /// Fails if this format can't hold an animation with these options.
    pub fn check_animation(self, how: &FigureOptions) -> Result<(), String> {
        let size = (how.size.0 * how.scale, how.size.1 * how.scale);
        match self {
            Format::Svg => Ok(()),
            Format::Png => Err("a PNG can't move. Write an SVG or a GIF, or leave out --animate".to_owned()),
            Format::Mermaid => {
                Err("Mermaid can't move. Write an SVG or a GIF, or leave out --animate".to_owned())
            }
            Format::Gif => check_size("GIF", size, netsplit_draw::export::gif::PIXELS_MAX),
        }
    }
}

fn check_size(format: &str, (width, height): (f64, f64), pixels_max: f64) -> Result<(), String> {
    if width * height <= pixels_max {
        return Ok(());
    }
    Err(format!(
        "{width:.0} by {height:.0} pixels is too large for a {format}, which can have {} million. Lower --scale, --width \
         or --height, or write an SVG",
        pixels_max / 1e6
    ))
}

#[cfg(not(feature = "raster"))]
fn png(_: &SvgFile) -> Result<Vec<u8>, String> {
    Err(LEFT_OUT.to_owned())
}

#[cfg(not(feature = "raster"))]
pub fn gif(_: netsplit_lessons::animation::Animation, _: &FigureOptions) -> Result<Vec<u8>, String> {
    Err(LEFT_OUT.to_owned())
}
