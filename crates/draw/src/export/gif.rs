//! Encodes frames as an animated GIF, a format that slides, wikis and emails can all display.
//!
//! Each frame holds only the pixels that have changed. Because the drawings use flat colours, its palette can hold
//! their most frequent colours exactly. This avoids flicker and keeps files small.

use super::animation::FRAME_CENTISECONDS;
use gif::{DisposalMethod, Encoder, EncodingError, Frame, Repeat};
use netsplit_sim::{SortedMap, sorted_indices};
use std::borrow::Cow;

/// The most pixels in a frame. Larger frames take minutes to draw, and make files of tens of megabytes.
pub const PIXELS_MAX: f64 = 4_000_000.0;
/// The number of colours in a palette. One more index is reserved for unchanged pixels.
const COLOURS: usize = 255;

type Rgb = [u8; 3];

pub struct Gif {
    encoder: Encoder<Vec<u8>>,
    width: usize,
    /// The pixels of the latest frame.
    shown: Vec<u8>,
    /// That frame, which is written once it is known how long it stays.
    pending: Option<Frame<'static>>,
}

impl Gif {
    /// Creates an empty GIF that loops endlessly, with this width and height in pixels.
    ///
    /// # Errors
    /// Fails if the header can't be encoded.
    pub fn new((width, height): (u16, u16)) -> Result<Self, EncodingError> {
        let mut encoder = Encoder::new(Vec::new(), width, height, &[])?;
        encoder.set_repeat(Repeat::Infinite)?;
        Ok(Gif { encoder, width: width.into(), shown: Vec::new(), pending: None })
    }

    /// Adds a frame of opaque RGBA pixels in row-major order.
    ///
    /// # Errors
    /// Fails if the frame doesn't match the GIF's size.
    pub fn add(&mut self, pixels: Vec<u8>) -> Result<(), EncodingError> {
        let changes = self.changes(&pixels);
        self.shown = pixels;
        let Some(frame) = frame(&changes) else {
            self.hold();
            return Ok(());
        };
        self.pending.replace(frame).map_or(Ok(()), |previous| self.encoder.write_frame(&previous))
    }

    /// Shows the latest picture for one more frame.
    pub fn hold(&mut self) {
        if let Some(frame) = &mut self.pending {
            frame.delay = frame.delay.saturating_add(FRAME_CENTISECONDS);
        }
    }

    /// Finishes the GIF and returns its bytes.
    ///
    /// # Errors
    /// Fails if the last frame or the trailer can't be written.
    pub fn finish(mut self) -> Result<Vec<u8>, EncodingError> {
        if let Some(last) = &self.pending {
            self.encoder.write_frame(last)?;
        }
        self.encoder.into_inner()
    }

    /// Returns the pixels that differ from those of the latest frame, in row-major order.
    fn changes(&self, pixels: &[u8]) -> Vec<Change> {
        let mut changes = Vec::new();
        let mut old_rows = self.shown.chunks_exact(4 * self.width);
        for (y, row) in (0..).zip(pixels.chunks_exact(4 * self.width)) {
            let old_row = old_rows.next();
            if old_row == Some(row) {
                continue;
            }
            let mut old = old_row.unwrap_or_default().as_chunks::<4>().0.iter();
            let changed = (0..).zip(row.as_chunks::<4>().0).filter(|(_, pixel)| old.next() != Some(pixel));
            changes.extend(changed.map(|(x, pixel)| Change { x, y, colour: colour_of(pixel) }));
        }
        changes
    }
}

struct Change {
    x: u16,
    y: u16,
    colour: Rgb,
}

/// Returns the smallest frame that makes these changes, unless there are none.
fn frame(changes: &[Change]) -> Option<Frame<'static>> {
    let left = changes.iter().map(|change| change.x).min()?;
    let width = changes.iter().map(|change| change.x).max()? + 1 - left;
    let top = changes.first()?.y;
    let height = changes.last()?.y + 1 - top;
    let palette = palette(changes);
    let transparent = palette.len() as u8;
    let mut indexer = Indexer { palette: &palette, cache: SortedMap::default(), last: None };
    let mut buffer = vec![transparent; usize::from(width) * usize::from(height)];
    for Change { x, y, colour } in changes {
        buffer[usize::from(y - top) * usize::from(width) + usize::from(x - left)] = indexer.of(*colour);
    }
    let mut colours = palette.concat();
    colours.extend([0; 3]);
    Some(Frame {
        delay: FRAME_CENTISECONDS,
        dispose: DisposalMethod::Keep,
        transparent: Some(transparent),
        left,
        top,
        width,
        height,
        palette: Some(colours),
        buffer: Cow::Owned(buffer),
        ..Frame::default()
    })
}

fn colour_of(pixel: &[u8]) -> Rgb {
    [pixel[0], pixel[1], pixel[2]]
}

/// Returns the most frequent colours among the changes.
fn palette(changes: &[Change]) -> Vec<Rgb> {
    let mut counts: SortedMap<Rgb, u32> = SortedMap::default();
    let mut rest = changes.iter().map(|change| change.colour).peekable();
    while let Some(colour) = rest.next() {
        // Flat drawings have long runs of one colour, so count a whole run before touching the map.
        let mut run = 1;
        while rest.next_if_eq(&colour).is_some() {
            run += 1;
        }
        *counts.get_or_insert_default(colour) += run;
    }
    let colours: Vec<Rgb> = counts.iter().map(|(colour, _)| *colour).collect();
    let key = |count: u32, colour: Rgb| u64::from(u32::MAX - count) << 32 | u64::from(scattered(colour));
    let most_first = sorted_indices(counts.iter().map(|(colour, count)| key(*count, *colour)));
    most_first.into_iter().take(COLOURS).map(|index| colours[index]).collect()
}

/// Hashes a colour to break ties, so that the colours dropped from the palette are spread out rather than
/// clustered at one end of the colour range.
fn scattered([red, green, blue]: Rgb) -> u32 {
    u32::from_be_bytes([0, red, green, blue]).wrapping_mul(0x9e37_79b1)
}

struct Indexer<'p> {
    palette: &'p [Rgb],
    cache: SortedMap<Rgb, u8>,
    last: Option<(Rgb, u8)>,
}

impl Indexer<'_> {
    fn of(&mut self, colour: Rgb) -> u8 {
        if let Some((_, index)) = self.last.filter(|(last, _)| *last == colour) {
            return index;
        }
        let index = self.cache.get(&colour).copied().unwrap_or_else(|| {
            let index = nearest(self.palette, colour);
            self.cache.insert(colour, index);
            index
        });
        self.last = Some((colour, index));
        index
    }
}

fn nearest(palette: &[Rgb], colour: Rgb) -> u8 {
    palette
        .iter()
        .map(|other| squared_distance(*other, colour))
        .zip(0_u8..)
        .min()
        .map_or(0, |(_, index)| index)
}

fn squared_distance(one: Rgb, other: Rgb) -> u32 {
    one.iter().zip(other).map(|(a, b)| u32::from(a.abs_diff(b)).pow(2)).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a frame with a flat background, a square, and a gradient that has more colours than fit in a
    /// palette.
    fn picture(at: usize) -> Vec<u8> {
        let pixel = |i: usize| match (i % 64, i / 64) {
            (x, y) if (at..at + 8).contains(&x) && (8..16).contains(&y) => [200, 0, 0, 255],
            (x, 20..28) => [x as u8 * 4, (i / 64) as u8 * 9, 77, 255],
            _ => [251, 250, 246, 255],
        };
        (0..64 * 32).flat_map(pixel).collect()
    }

    #[test]
    fn a_gif_decodes_to_its_frames_with_only_rare_colours_approximated() {
        let mut gif = Gif::new((64, 32)).unwrap();
        for at in [0, 4, 4, 40] {
            gif.add(picture(at)).unwrap();
        }
        let file = gif.finish().unwrap();
        assert!(file.starts_with(b"GIF89a") && file.len() < 8_000, "{}", file.len());
        let mut options = gif::DecodeOptions::new();
        options.set_color_output(gif::ColorOutput::RGBA);
        let mut decoder = options.read_info(&file[..]).unwrap();
        assert_eq!((decoder.width(), decoder.height(), decoder.repeat()), (64, 32, Repeat::Infinite));
        let mut shown = vec![0; 64 * 32 * 4];
        for (at, frames) in [(0, 1), (4, 2), (40, 1)] {
            let frame = decoder.read_next_frame().unwrap().expect("there is one for each different picture");
            assert_eq!(frame.delay, frames * FRAME_CENTISECONDS);
            let [left, top, width] = [frame.left, frame.top, frame.width].map(usize::from);
            for (i, new) in frame.buffer.as_chunks::<4>().0.iter().enumerate().filter(|(_, new)| new[3] > 0) {
                let start = 4 * ((top + i / width) * 64 + left + i % width);
                shown[start..start + 4].copy_from_slice(new);
            }
            // Frequent colours must be exact, and the rest must be close.
            for (i, (got, wanted)) in
                shown.as_chunks::<4>().0.iter().zip(picture(at).as_chunks::<4>().0).enumerate()
            {
                let error = got.iter().zip(wanted).map(|(a, b)| a.abs_diff(*b)).max();
                assert!(
                    error <= Some(if (20..28).contains(&(i / 64)) { 32 } else { 0 }),
                    "{i}: {got:?} {wanted:?}"
                );
            }
        }
        assert!(decoder.read_next_frame().unwrap().is_none());
    }
}
