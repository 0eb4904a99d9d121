//! The widths at which a layout changes, in CSS pixels. The style sheets use the same ones.

/// Anything narrower than this is laid out for a phone.
pub const PHONE_MAX: f64 = 480.0;
/// Anything narrower than this is laid out for a narrow column of text.
pub const COLUMN_MAX: f64 = 720.0;
