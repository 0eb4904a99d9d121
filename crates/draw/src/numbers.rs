//! Number formatting for the page.

use netsplit_sim::Micros;
use netsplit_text::{decimal_mark, rounded};

pub use netsplit_text::{capital, clock, fixed, seconds, shown, thousands};

/// Formats a time in milliseconds for a caption, such as `4218.4 ms`.
pub fn milliseconds(at: Micros) -> String {
    format!("{}{}{} ms", at / 1_000, decimal_mark(), at % 1_000 / 100)
}

/// Returns the steps that suit an axis, in ascending order: 1, 2 and 5 times each power of ten.
pub fn round_steps() -> impl Iterator<Item = u64> {
    (0..u64::MAX.ilog10()).flat_map(|power| [1, 2, 5].map(|factor| factor * 10_u64.pow(power)))
}

/// Returns the interval between the ticks of a time axis with `scale` px per µs. It spans at least 90 px.
pub fn tick_step(scale: f64) -> Micros {
    round_steps().find(|step| *step as f64 * scale >= 90.0).unwrap_or(u64::MAX)
}

/// Formats a number with at most `places` decimals, such as `2` or `2.5`.
pub fn number(value: f64, places: u32) -> String {
    rounded(value, places).to_string()
}

/// Formats an SVG `translate()` for a `transform` attribute.
pub fn translate(x: f64, y: f64) -> String {
    format!("translate({} {})", px(x), px(y))
}

/// Formats a coordinate for an SVG attribute, rounded to a tenth of a pixel.
pub fn px(value: f64) -> String {
    number(value, 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_formatted_without_trailing_zeros_or_negative_zero() {
        assert_eq!(milliseconds(4_218_499), "4218.4 ms");
        assert_eq!([number(2.0, 1), number(-0.04, 1), number(-1.254, 2)], ["2", "0", "-1.25"]);
        assert_eq!([px(3.0), px(-0.04), px(12.345), px(-1.25)], ["3", "0", "12.3", "-1.3"]);
    }

    #[test]
    fn ticks_are_round_and_far_enough_apart() {
        assert_eq!(tick_step(40.0 / 15_000.0), 50_000);
        for exponent in -7..0 {
            let scale = libm::pow(10.0, f64::from(exponent));
            let width = tick_step(scale) as f64 * scale;
            assert!((90.0..=226.0).contains(&width), "{width} px at {scale}");
        }
    }
}
