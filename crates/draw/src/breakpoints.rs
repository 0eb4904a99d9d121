//! The sizes at which a layout changes, in CSS pixels. The page compares them with the window, and the stage with its
//! own size. A media query can't read a variable, so the style sheets repeat the numbers, and a test compares them.

/// An upright phone.
pub const PHONE_MAX: f64 = 480.0;
/// A column of text, such as a blog's.
pub const COLUMN_MAX: f64 = 720.0;
/// An upright tablet. Up to this width, the panels open as a sheet.
pub const TABLET_MAX: f64 = 900.0;
/// A tablet held sideways, or an old projector.
pub const WIDE_TABLET_MAX: f64 = 1200.0;
/// A small laptop.
pub const LAPTOP_MAX: f64 = 1400.0;
pub const WIDTHS: [f64; 5] = [PHONE_MAX, COLUMN_MAX, TABLET_MAX, WIDE_TABLET_MAX, LAPTOP_MAX];

/// The heights of a short embed, a phone held sideways and a small laptop.
pub const HEIGHTS: [f64; 3] = [250.0, 560.0, 800.0];
