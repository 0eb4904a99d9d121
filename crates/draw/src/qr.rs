//! QR codes for links, so that an audience can open them on their phones.

use qrcodegen::{QrCode, QrCodeEcc};
use std::fmt::Write;

/// The maximum length of a link. A longer link makes the squares too small to scan from the back of a room.
pub const LINK_MAX: usize = 300;
/// The width of the white border, in squares. Scanners require a width of four.
const QUIET: i32 = 4;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Qr {
    /// The encoded link.
    pub link: String,
    /// Whether `link` points to the start of the run. This is the fallback when the link to the current
    /// moment is too long.
    pub of_start: bool,
    /// The dark squares, as an SVG path.
    pub path: String,
    /// The width and height in squares, including the white border.
    pub side: i32,
}

/// Encodes `link`, which points to a moment in a run. If `link` is too long, falls back to `start`, which
/// points to the start of the run.
pub fn of(link: &str, start: Option<&str>) -> Option<Qr> {
    let fits = |link: &&str| link.len() <= LINK_MAX;
    let (link, of_start) =
        Some(link).filter(fits).map(|link| (link, false)).or(start.filter(fits).map(|link| (link, true)))?;
    let code = QrCode::encode_text(link, QrCodeEcc::Low).ok()?;
    Some(Qr { link: link.to_owned(), of_start, path: path(&code), side: code.size() + 2 * QUIET })
}

/// Builds the SVG path of the dark squares, merging those that are adjacent in a row.
fn path(code: &QrCode) -> String {
    let mut out = String::new();
    for y in 0..code.size() {
        let mut x = 0;
        while x < code.size() {
            let run = (x..code.size()).take_while(|x| code.get_module(*x, y)).count() as i32;
            if run > 0 {
                let _ = write!(out, "M{} {}h{run}v1h-{run}z", x + QUIET, y + QUIET);
            }
            x += run.max(1);
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_that_is_too_long_falls_back_to_the_start_link() {
        let short = "https://x.example/#/m/AAAA";
        let long = "x".repeat(LINK_MAX + 1);
        let code = of(short, Some("start")).unwrap();
        assert_eq!((code.link.as_str(), code.of_start), (short, false));
        assert_eq!(code.side, 25 + 8, "version 2 is 25 squares wide");
        let code = of(&long, Some("start")).unwrap();
        assert_eq!((code.link.as_str(), code.of_start), ("start", true));
        assert!(of(&"x".repeat(LINK_MAX), None).is_some());
        assert_eq!((of(&long, Some(&long)), of(&long, None)), (None, None));
    }

    #[test]
    fn the_path_draws_as_many_squares_as_the_code_has_dark_modules() {
        let code = QrCode::encode_text("netsplit", QrCodeEcc::Low).unwrap();
        let dark = (0..code.size()).flat_map(|y| (0..code.size()).map(move |x| (x, y)));
        let dark = dark.filter(|(x, y)| code.get_module(*x, *y)).count() as i32;
        let path = path(&code);
        let runs =
            path.split('M').skip(1).map(|run| run.split(['h', 'v']).nth(1).unwrap().parse::<i32>().unwrap());
        assert_eq!(runs.sum::<i32>(), dark);
        // The finder pattern in the corner is seven squares wide.
        assert!(path.starts_with("M4 4h7v1h-7z"), "{path}");
    }
}
