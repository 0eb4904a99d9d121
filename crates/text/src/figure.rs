//! Locale-aware number formatting.

use super::spoken;

pub fn decimal_mark() -> char {
    spoken().marks.0
}

/// Replaces the decimal point in `number` with the current language's separator, so that `4.25` may become
/// `4,25`. A list of numbers is left unchanged.
pub fn marked(mut number: String) -> String {
    let place = number.find('.').filter(|_| decimal_mark() != '.' && !number.contains(", "));
    if let Some(place) = place {
        number.replace_range(place..=place, decimal_mark().encode_utf8(&mut [0; 4]));
    }
    number
}

/// Replaces the current language's decimal separator in user input with a point, ready for parsing. Input
/// with several separators is treated as a list and left unchanged.
pub fn unmarked(number: &str) -> String {
    match number.split_once(decimal_mark()) {
        Some((whole, rest)) if !rest.contains(decimal_mark()) && !rest.starts_with(' ') => {
            format!("{whole}.{rest}")
        }
        _ => number.to_owned(),
    }
}

/// Formats a count with thousands separators, as in `1,284`.
pub fn thousands(count: u64) -> String {
    let digits = count.to_string();
    let mut out = String::with_capacity(digits.len() + digits.len() / 3);
    for (i, digit) in digits.chars().enumerate() {
        if i > 0 && (digits.len() - i).is_multiple_of(3) {
            out.push(spoken().marks.1);
        }
        out.push(digit);
    }
    out
}

/// Formats a time in µs as seconds with three decimal places, as shown in the story's margin: `04.218`.
pub fn seconds(at: u64) -> String {
    let ms = at / 1_000;
    format!("{:02}{}{:03}", ms / 1_000, decimal_mark(), ms % 1_000)
}

/// Formats a time in µs as seconds with a unit, as in `4.218 s`.
pub fn clock(time: f64) -> String {
    let ms = (time / 1_000.0) as u64;
    format!("{}{}{:03} s", ms / 1_000, decimal_mark(), ms % 1_000)
}

/// Formats a number for display, with `places` decimal places and the current language's separator.
pub fn shown(value: f64, places: u32) -> String {
    marked(fixed(value, places))
}

/// Capitalises the first letter of `text`, unless it is a symbol such as `φ` or `µ`, whose capital means something
/// else, or `ß`, whose capital is two letters.
pub fn capital(text: &str) -> String {
    let mut letters = text.chars();
    match letters.next() {
        None | Some('α'..='ω' | 'µ' | 'ß') => text.to_owned(),
        Some(first) => first.to_uppercase().chain(letters).collect(),
    }
}

/// Rounds to `places` decimal places for display. Halves go away from zero, whereas `{:.1}` takes them to the even
/// digit. The result is never `-0` or NaN.
pub fn rounded(value: f64, places: u32) -> f64 {
    let scale = 10_u64.pow(places) as f64;
    let steps = (value * scale).round() as i64;
    steps as f64 / scale
}

/// Formats a number in machine-readable form with `places` decimal places, as in `2.0`.
pub fn fixed(value: f64, places: u32) -> String {
    if value.is_finite() {
        format!("{:.*}", places as usize, rounded(value, places))
    } else {
        "–".to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn thousands_are_separated_by_commas() {
        assert_eq!([0, 999, 1_284, 1_000_000].map(thousands), ["0", "999", "1,284", "1,000,000"]);
    }

    #[test]
    fn a_first_letter_with_an_accent_is_capitalised() {
        assert_eq!(["élodie", "łukasz", "ann", ""].map(capital), ["Élodie", "Łukasz", "Ann", ""]);
    }

    #[test]
    fn a_symbol_is_not_capitalised() {
        let texts = ["φ threshold", "µs", "ß"];
        assert_eq!(texts.map(capital), texts);
    }

    #[test]
    fn seconds_and_decimals_are_padded_and_rounded() {
        assert_eq!((seconds(4_218_400), seconds(83_000_000)), ("04.218".to_owned(), "83.000".to_owned()));
        assert_eq!(
            [fixed(2.0, 1), fixed(-0.04, 1), fixed(-1.256, 2), fixed(7.5, 0)],
            ["2.0", "0.0", "-1.26", "8"]
        );
        assert_eq!([fixed(2.5, 0), fixed(-0.25, 1), fixed(f64::NAN, 1)], ["3", "-0.3", "–"]);
    }
}
