//! Parses the export form's text fields into figure options.

use super::{DIAGRAM_HEIGHT_MAX, FigureContent, FigureOptions, SCALE_MAX, SCALE_MIN};
use netsplit_sim::{Micros, parse_fixed_point};
use netsplit_text::{marked, t, unmarked};

/// The size of a figure's stage, in px. This is also the default size for `netsplit render`.
pub const SIZE: (f64, f64) = (960.0, 640.0);

#[derive(Clone, Debug, PartialEq)]
pub struct FigureForm {
    pub what: FigureContent,
    /// Whether to export PNG rather than SVG.
    pub png: bool,
    pub scale: String,
    pub dark: bool,
    /// The diagram's start time in ms. If both times are empty, the diagram shows the run up to the playhead.
    pub from: String,
    /// The diagram's end time in ms.
    pub until: String,
}

impl FigureForm {
    pub fn new(dark: bool) -> Self {
        let from = String::new();
        let until = String::new();
        FigureForm { what: FigureContent::Stage, png: true, scale: "2".to_owned(), dark, from, until }
    }

    /// Parses the form into figure options.
    ///
    /// # Errors
    /// Returns a message that names the invalid field and explains what to enter.
    pub fn how(&self) -> Result<FigureOptions, String> {
        let scale: Option<f64> = unmarked(self.scale.trim()).parse().ok();
        let scale = scale.filter(|scale| (SCALE_MIN..=SCALE_MAX).contains(scale)).ok_or_else(|| {
            t!(
                "`{found}` isn't a valid scale. Enter a number from {least} to {most}.",
                found = self.scale,
                least = marked(SCALE_MIN.to_string()),
                most = SCALE_MAX
            )
        })?;
        let size = if self.what == FigureContent::Diagram { (SIZE.0, DIAGRAM_HEIGHT_MAX) } else { SIZE };
        Ok(FigureOptions {
            what: self.what,
            size,
            scale,
            dark: self.dark,
            big: false,
            is_outline: false,
            span: self.span()?,
        })
    }

    /// Parses the time span that the diagram shows, in µs.
    ///
    /// # Errors
    /// Says which time is invalid.
    pub fn span(&self) -> Result<Option<(Micros, Micros)>, String> {
        let from = self.from.trim();
        let until = self.until.trim();
        if self.what == FigureContent::Stage || (from.is_empty() && until.is_empty()) {
            return Ok(None);
        }
        Ok(Some((time(t!("From"), from)?, time(t!("Until"), until)?)))
    }
}

/// Parses a simulated time given in milliseconds.
///
/// # Errors
/// Returns a message that explains what to enter if `text` isn't a valid time.
pub fn time(label: &str, text: &str) -> Result<Micros, String> {
    let micros = parse_fixed_point(&unmarked(text), 3).and_then(|micros| Micros::try_from(micros).ok());
    micros.ok_or_else(|| {
        t!("{label}: `{text}` isn't a valid time. Enter milliseconds, for example 1500.", label, text)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_export_form_is_parsed_and_invalid_fields_are_explained() {
        let ask = FigureForm::new(true);
        let how = ask.how().unwrap();
        assert!(how.scale == 2.0 && how.dark && how.span.is_none() && how.size == SIZE);
        let scale =
            |text: &str| FigureForm { scale: text.to_owned(), ..ask.clone() }.how().map(|how| how.scale);
        assert_eq!([scale(" 0.5"), scale("8")], [Ok(0.5), Ok(8.0)]);
        for wrong in ["", "9", "0.4", "two", "NaN", "-1"] {
            assert!(scale(wrong).unwrap_err().contains("from 0.5 to 8"), "{wrong}");
        }
        let span = |from: &str, until: &str| {
            let from = from.to_owned();
            let until = until.to_owned();
            FigureForm { what: FigureContent::Diagram, from, until, ..ask.clone() }.how().map(|how| how.span)
        };
        assert_eq!(span("", ""), Ok(None));
        assert_eq!(span("0", "1500.5"), Ok(Some((0, 1_500_500))));
        assert!(span("0", "").unwrap_err().starts_with("Until: ``"));
        assert!(span("-1", "5").unwrap_err().starts_with("From: `-1`"));
        // Without a diagram, the time fields are ignored.
        let stage = FigureForm { what: FigureContent::Stage, from: "?".to_owned(), ..ask.clone() };
        assert_eq!(stage.how().unwrap().span, None);
    }
}
