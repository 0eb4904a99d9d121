//! How much room the shares of a card take when it is one low line.

use crate::stage::primitives::measures::{GAP, HAIR, PADDING};
use crate::stage::primitives::text::Font;
use netsplit_sim::{Card, CardForm, Note, Part};
use netsplit_text::t;

/// The width that a person's figure takes.
pub const SMALL_FIGURE: f64 = 27.0;
/// The scale of that figure, and how far its middle is from the left.
pub const SMALL_SCALE: f64 = 0.62;
pub const SMALL_MIDDLE: f64 = (SMALL_FIGURE - HAIR) / 2.0;
/// The height of a person's bubble, which has room for two lines of text.
pub const BUBBLE: f64 = 30.0;
/// The most that a line without a log is widened, because it would only gain empty space.
pub const WIDEN_MAX: f64 = 1.3;
/// The share of its usual length that a queue keeps.
pub const LANE_SHARE: f64 = 0.55;
/// The radius of a line's corners, and the padding before its name.
pub const CORNER: f64 = 6.0;
/// The room for a badge, after the name.
pub const BADGE: f64 = 16.0;
/// The least width of the name's share beside a log, which leaves room for a term below the name.
const NAME_AND_TERM: f64 = 60.0;
/// The least width of the subject's share, unless it holds only a status.
pub const SUBJECT_MIN: f64 = 74.0;
/// The least width of a subject of several rows, which only their names tell apart.
pub const ROWS_WIDTH_MIN: f64 = 116.0;
/// The share of its usual width that the subject keeps, however long the name is.
const SUBJECT_SHARE_MIN: f64 = 0.55;

/// Returns the font of a card's name. Long given names step down, or they would leave no room for the subject.
pub fn name_font(card: &Card) -> Font {
    if card.extra_width > 0 { Font::Bold } else { Font::Name }
}

/// Returns the width that a card's name needs.
pub fn name_width(card: &Card, has_log: bool) -> f64 {
    let name = libm::ceil(name_font(card).width(&card.title));
    match card.form {
        CardForm::Sheet => 0.0,
        CardForm::Person | CardForm::Crowd => SMALL_FIGURE + name + GAP,
        _ => (CORNER + name + BADGE + HAIR).max(if has_log { NAME_AND_TERM } else { 0.0 }),
    }
}

/// Returns the width of the subject's share, for a card that prefers to be `usual` px wide. A name can't shrink,
/// so the subject gives up the name's part too.
pub fn subject_width(usual: f64, name: f64, widen: f64) -> f64 {
    let wanted = (name + usual - 2.0 * PADDING) * widen - name;
    libm::round(wanted.max(usual * SUBJECT_SHARE_MIN))
}

/// Returns a part in its lowest form.
pub fn lowered(part: &Part) -> Part {
    let mut part = part.clone();
    match &mut part {
        Part::Log(log) => {
            log.is_numbered = false;
            log.marks.iter_mut().for_each(|mark| mark.label.clear());
        }
        Part::Row(row) => row.is_large = false,
        Part::Cells { lines, .. } | Part::Tags { lines, .. } => *lines = 1,
        Part::Document { lines, .. } => *lines = (*lines).min(2),
        Part::Table(table) => {
            let hidden = table.lines.iter().skip(2).filter(|line| !line.is_empty()).count();
            table.lines.truncate(2);
            if let Some(line) = table.lines.last_mut().filter(|_| hidden > 0) {
                line.resize(table.columns.len(), Note::default());
                if let Some(free) = line.iter_mut().rfind(|cell| cell.text.is_empty()) {
                    *free = Note::new(t!("+{count} more", count = hidden));
                }
            }
        }
        _ => {}
    }
    part
}
