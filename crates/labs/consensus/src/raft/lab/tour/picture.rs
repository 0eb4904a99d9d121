//! Leaves out of the lab's picture whatever the tour hasn't explained yet.

use super::{Ideas, SERVERS, servers};
use netsplit_sim::{
    Block, Card, Cell, CellState, DeliveryStatus, Frame, Glyph, GlyphShape, Health, Icon, LossReason,
    MessageRecord, MessageRole, Note, Part, PayloadContent, Picture, Tone,
};
use netsplit_text::t;

/// `messages` are those on the stage, with their numbers.
pub fn simplify(picture: &mut Picture, frame: &Frame, messages: &[(u64, &MessageRecord)], known: Ideas) {
    let has = |shape| frame.nodes.iter().any(|node| node.health == Health::Up && node.glyph.shape == shape);
    // Countdowns would draw the eye from the logs, and matter only when a leader is missing.
    let shows_timeouts = known.elections && (!known.logs || has(GlyphShape::Hand) || !has(GlyphShape::Crown));
    for (card, node) in picture.cards.iter_mut().zip(&frame.nodes).take(SERVERS) {
        // A log takes the place of the term.
        let glyph = Glyph { epoch: node.glyph.epoch.filter(|_| known.terms && !known.logs), ..node.glyph };
        card.status = Card::from_glyph(String::new(), glyph).status;
        card.timeout.take_if(|_| !shows_timeouts);
        if glyph.shape == GlyphShape::Hand {
            card.icon = Icon::None;
            if !known.elections {
                card.status.clear();
                card.tone = Some(Tone::Follow);
            }
        }
        // A crashed server has forgotten which of its values are saved.
        card.footer = card.parts.drain(..).next().filter(|_| known.logs && node.health == Health::Up);
        if let Some(Part::Log(log)) = &mut card.footer {
            log.cells.iter_mut().for_each(keep_only_value);
        }
    }
    picture.arrangements = vec![Block::ring(servers())];
    picture.voters = Some(servers().collect());

    let mut payloads = std::mem::take(&mut picture.payloads);
    for (number, message) in messages {
        let own = payloads.iter_mut().find(|(other, _)| other == number);
        let content = match own.map(|(_, payload)| std::mem::take(&mut payload.content)) {
            _ if frame.nodes[message.name.to.index()].health != Health::Up => PayloadContent::Hidden,
            // The stage falls back on the protocol's own words for cells that get lost or have no note.
            Some(PayloadContent::Cells(mut cells)) if !matches!(message.fate, DeliveryStatus::Lost(_)) => {
                for cell in &mut cells {
                    keep_only_value(cell);
                    cell.state = CellState::Pending;
                    cell.note = Some(Note::default());
                }
                PayloadContent::Cells(cells)
            }
            _ => plain_content(message, known),
        };
        picture.payloads.push((*number, content.into()));
    }
}

/// Keeps only heartbeats and votes, out of the messages that deliver no value.
fn plain_content(message: &MessageRecord, known: Ideas) -> PayloadContent {
    let style = message.style;
    let words = match style.kind.id() {
        "AppendEntries" if style.routine => "",
        // Entries that a partition stops are shown as the heartbeats that they replace.
        "AppendEntries" if message.fate == DeliveryStatus::Lost(LossReason::Cut) => {
            return PayloadContent::Minor;
        }
        "RequestVote" if known.elections => t!("vote for me"),
        "RequestVote reply" if known.elections && style.form == MessageRole::Reply => t!("yes"),
        _ => return PayloadContent::Hidden,
    };
    PayloadContent::Text(words.to_owned())
}

fn keep_only_value(cell: &mut Cell) {
    // The tour writes to only one key, so `x←A` can be `A`.
    cell.text = cell.text.replace("x←", "");
    cell.hue = None;
    cell.above.clear();
}
