//! Whether the stage shows a request that has failed. Beside one, a green status has to say that it means the future.

use netsplit_sim::{Card, CardForm, Figure, MS, NodeId, Operation, Part, Picture, STOPWATCH, Sim, Tone};

/// A request is overdue after this many message delays. That is enough for a redirect and two round trips.
const DELAYS_MAX: u64 = 8;

/// Returns how long a client has waited at `time_us`, in µs, if its latest request is overdue by then.
pub fn overdue_wait(world: &dyn Sim, client: NodeId, time_us: f64) -> Option<f64> {
    let waited = time_us - Operation::latest_of(world.client_operations(), client)?.invoked as f64;
    (waited > (DELAYS_MAX * world.network_config().delay_max).max(100 * MS) as f64).then_some(waited)
}

/// Whether any client's card, or a figure's lookup, has red words. A client is drawn as a person, or has made a request.
pub fn shows_failure(picture: &Picture, world: &dyn Sim, time_us: f64, hidden: &[NodeId]) -> bool {
    let nodes = (0..world.node_names().len()).map(NodeId::from);
    let mut cards = nodes.zip(&picture.cards).filter(|(node, _)| !hidden.contains(node));
    picture.figures.iter().any(is_failed_lookup)
        || cards.any(|(node, card)| {
            let is_client = || {
                matches!(card.form, CardForm::Person | CardForm::Crowd)
                    || Operation::latest_of(world.client_operations(), node).is_some()
            };
            let has_stopwatch = card.bubble.as_ref().is_some_and(|bubble| bubble.text.ends_with(STOPWATCH));
            has_red_words(card) && is_client()
                || has_stopwatch && overdue_wait(world, node, time_us).is_some()
        })
}

fn is_failed_lookup(figure: &Figure) -> bool {
    matches!(figure, Figure::FingerTable(table) if table.remark.tone == Some(Tone::Bad))
}

fn has_red_words(card: &Card) -> bool {
    let tone = |part: &Part| match part {
        Part::Note(note) => note.tone,
        Part::Row(row) => row.tone,
        Part::Value(_, tone, _) => *tone,
        _ => None,
    };
    card.bubble.as_ref().is_some_and(|bubble| bubble.is_bad)
        || card.parts.iter().chain(&card.footer).any(|part| tone(part) == Some(Tone::Bad))
}
