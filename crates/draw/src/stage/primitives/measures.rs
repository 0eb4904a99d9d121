//! The lengths that the whole stage shares, in picture pixels.

/// The least distance that keeps two shapes from touching.
pub const HAIR: f64 = 2.0;
/// The distance between things that belong together, such as a mark and its label.
pub const GAP: f64 = 4.0;
/// The distance between an outline and its contents.
pub const PADDING: f64 = 8.0;
/// The distance between things that don't belong together.
pub const SPACE: f64 = 16.0;

/// The corner radius of a cell or a label.
pub const SMALL_CORNER: f64 = 4.0;
/// The corner radius of a region that holds cards.
pub const LARGE_CORNER: f64 = 12.0;

/// The least height of something that a finger has to hit.
pub const TAP_TARGET: f64 = 40.0;
/// The width of a message's mark.
pub const MARK: f64 = 13.0;
/// The width that a card's header has for a node's name, beside its role and its term.
pub const USUAL_NAME: f64 = 40.0;
