//! Leaves out of the lab's picture whatever the tour hasn't explained yet.

use super::{Ideas, SERVERS, servers};
use netsplit_sim::{
    Block, Card, Cell, DeliveryStatus, Frame, Glyph, GlyphShape, Health, MessageRecord, MessageRole, Note,
    Part, PayloadContent, Picture, Tone,
};
use netsplit_text::t;

/// On a phone, a majority of cards fits in one row.
const CARD_WIDTH: u16 = 116;

/// `messages` are those on the stage, with their numbers.
pub fn simplify(picture: &mut Picture, frame: &Frame, messages: &[(u64, &MessageRecord)], known: Ideas) {
    let has = |shape| frame.nodes.iter().any(|node| node.health == Health::Up && node.glyph.shape == shape);
    // Countdowns would draw the eye from the logs, and matter only when a leader is missing.
    let shows_timeouts = known.elections && (!known.logs || has(GlyphShape::Hand) || !has(GlyphShape::Crown));
    for (card, node) in picture.cards.iter_mut().zip(&frame.nodes).take(SERVERS) {
        let glyph = Glyph { epoch: node.glyph.epoch.filter(|_| known.terms), ..node.glyph };
        card.status = Card::from_glyph(String::new(), glyph).status;
        card.timeout.take_if(|_| !shows_timeouts);
        if !known.elections && glyph.shape == GlyphShape::Hand {
            card.status.clear();
        }
        card.width = CARD_WIDTH;
        card.parts.truncate(usize::from(known.logs));
        if let [Part::Log(log)] = &mut card.parts[..] {
            log.cells.iter_mut().for_each(keep_only_value);
        }
    }
    // A phone has no room for a ring of logs on one side of a partition.
    let is_in_rows = known.logs && !frame.cuts.is_empty();
    picture.arrangements = vec![if is_in_rows { Block::row(servers()) } else { Block::ring(servers()) }];
    picture.voters = Some(servers().collect());

    let mut payloads = std::mem::take(&mut picture.payloads);
    for (number, message) in messages {
        let own = payloads.iter_mut().find(|(other, _)| other == number);
        let content = match own.map(|(_, payload)| std::mem::take(&mut payload.content)) {
            // The stage falls back on the protocol's own words for cells that get lost or have no note.
            Some(PayloadContent::Cells(mut cells)) if !matches!(message.fate, DeliveryStatus::Lost(_)) => {
                for cell in &mut cells {
                    keep_only_value(cell);
                    cell.note = Some(Note::default());
                }
                PayloadContent::Cells(cells)
            }
            // Between the logs, there is room only for values and requests for votes.
            _ if known.logs && message.style.tone != Tone::Candidate => PayloadContent::Hidden,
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
    // A value keeps its colour, even if a leader of another term saves it.
    cell.hue = cell.text.bytes().next().map(u64::from);
    cell.above.clear();
    cell.details.clear();
}

/// The tour writes to only one key, so `x←A` can be `A`.
pub(super) fn without_key(text: &str) -> String {
    text.replace("x←", "")
}
