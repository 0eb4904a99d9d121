//! Leaves out of the lab's picture whatever the tour hasn't explained yet.

use super::{Ideas, SERVERS, servers};
use netsplit_sim::{
    Block, Card, Cell, DeliveryStatus, Frame, Glyph, GlyphShape, MessageRecord, MessageRole, Note, Part,
    PayloadContent, Picture, Tone,
};
use netsplit_text::t;

/// Narrow cards can stay where the discs were, even on a phone.
const CARD_WIDTH: u16 = 136;

/// `messages` are those on the stage, with their numbers.
pub fn simplify(picture: &mut Picture, frame: &Frame, messages: &[(u64, &MessageRecord)], known: Ideas) {
    for (card, node) in picture.cards.iter_mut().zip(&frame.nodes).take(SERVERS) {
        let glyph = Glyph { epoch: node.glyph.epoch.filter(|_| known.terms), ..node.glyph };
        card.status = Card::from_glyph(String::new(), glyph).status;
        if !known.elections {
            card.timeout = None;
            if glyph.shape == GlyphShape::Hand {
                card.status.clear();
            }
        }
        card.width = CARD_WIDTH;
        card.parts.truncate(usize::from(known.logs));
        if let [Part::Log(log)] = &mut card.parts[..] {
            log.cells.iter_mut().for_each(keep_only_value);
        }
    }
    picture.arrangements = vec![Block::ring(servers())];
    picture.voters = Some(servers().collect());

    let mut payloads = std::mem::take(&mut picture.payloads);
    for (number, message) in messages {
        let own = payloads.iter_mut().find(|(other, _)| other == number);
        let content = match own.map(|(_, payload)| std::mem::take(&mut payload.content)) {
            // The stage falls back on the protocol's own words for cells that get lost or have no note.
            Some(PayloadContent::Cells(mut cells)) if !matches!(message.fate, DeliveryStatus::Lost(_)) => {
                for cell in &mut cells {
                    keep_only_value(cell);
                    cell.note = Some(Note::new(plain_words(message)));
                }
                PayloadContent::Cells(cells)
            }
            _ => PayloadContent::Text(plain_words(message).to_owned()),
        };
        picture.payloads.push((*number, content.into()));
    }
}

fn plain_words(message: &MessageRecord) -> &'static str {
    let style = message.style;
    match style.form {
        MessageRole::Request if style.tone == Tone::Candidate => t!("vote for me"),
        MessageRole::Request if style.routine => t!("heartbeat"),
        MessageRole::Request => t!("new value"),
        MessageRole::Rejection => t!("no"),
        MessageRole::Reply => t!("OK"),
    }
}

fn keep_only_value(cell: &mut Cell) {
    cell.text = without_key(&cell.text);
    cell.above.clear();
    cell.details.clear();
}

/// The tour writes to only one key, so `x←A` can be `A`.
pub(super) fn without_key(text: &str) -> String {
    text.replace("x←", "")
}
