//! What becomes of the votes in a band that has a single receiver.
//!
//! A remark whose id is the band's kind of message is the receiver's tally. In [`Tone::Lie`], it instead says
//! that the receiver ignores the lies in such bands.

use super::steps::{Step, Steps};
use crate::stage::geometry::Rect;
use crate::stage::shape::{Align, Shapes, ink, tone_or_grey};
use crate::stage::text::Font;
use netsplit_sim::{MessageRecord, Note, Tone};

/// Returns the remark on the lies, or else the tally, for the band of a message.
pub fn remark<'a>(steps: &Steps<'a>, sent: &MessageRecord, is_lie: bool) -> Option<&'a Note> {
    let mut remarks = steps.diagram.remarks.iter().filter(|(id, _)| *id == sent.style.kind.id());
    remarks.find(|(_, note)| (note.tone == Some(Tone::Lie)) == is_lie).map(|(_, note)| note)
}

/// Returns the tally and its area, at the end of the newest band in which the receiver has voted itself.
pub fn tally<'a>(steps: &Steps<'a>) -> Option<(&'a Note, Rect)> {
    let in_step = |step: &Step| {
        let (_, own) =
            step.messages().iter().find(|(_, sent)| steps.receiver(sent) == Some(sent.name.from))?;
        let note = remark(steps, own, false)?;
        let at = steps.point(step.span.1.min(steps.span.1), steps.lane(own.name.from)?);
        Some((note, Rect::around(at, Font::Bold.width(&note.text) + 16.0, 26.0)))
    };
    steps.all.iter().rev().find_map(in_step).filter(|(_, area)| area.at.x > steps.span.0)
}

/// Draws a tally, which is filled once there are enough votes.
pub fn draw_tally(out: &mut Shapes, note: &Note, area: Rect) {
    let (ground, style) = if note.tone == Some(Tone::Good) {
        ("solid", ("reversed", ""))
    } else {
        ("outlined", ink(note.tone, ""))
    };
    out.rect(area, area.height / 2.0, (ground, tone_or_grey(note.tone)));
    out.text(&note.text, (area.middle(), Align::Middle), Font::Bold, style);
}
