//! Speech bubbles that depend on the time. One that ends in a [`STOPWATCH`] turns red once the client's request is
//! overdue, and counts up.

use netsplit_engine::moment::Moment;
use netsplit_engine::status::failure::overdue_wait;
use netsplit_sim::{Bubble, Card, MS, NodeId, STOPWATCH};
use netsplit_text::marked;

/// Returns a client's card with the bubble that it has at this moment, if that isn't the picture's.
pub fn with_waiting_time(card: &Card, client: NodeId, moment: &Moment) -> Option<Card> {
    let own = card.bubble.as_ref()?;
    let words = own.text.strip_suffix(STOPWATCH)?.trim_end();
    let bubble = if let Some(waited) = overdue_wait(moment.world, client, moment.time_us) {
        let seconds = match waited as u64 / (100 * MS) {
            tenths @ 0..100 => marked(format!("{}.{}", tenths / 10, tenths % 10)),
            tenths => (tenths / 10).to_string(),
        };
        Bubble::bad(format!("{words} {seconds}\u{a0}s"))
    } else {
        Bubble::new(format!("{words}…"))
    };
    Some(Card { bubble: Some(bubble), ..card.clone() })
}
