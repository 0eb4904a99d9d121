//! Speech bubbles that depend on the time. One that ends in a [`STOPWATCH`] turns red once the client's request is
//! overdue, and counts up. One about a failure stops being red once the failure is past.

use netsplit_engine::moment::Moment;
use netsplit_sim::{Bubble, Card, Input, MS, NodeId, Operation, Outcome, STOPWATCH};
use netsplit_text::{marked, t};

/// A request is overdue after this many message delays. That is enough for a redirect and two round trips.
const DELAYS_MAX: u64 = 8;

/// Returns a client's card with the bubble that it has at this moment, if that isn't the picture's.
pub fn with_waiting_time(card: &Card, client: NodeId, moment: &Moment) -> Option<Card> {
    let own = card.bubble.as_ref()?;
    if own.is_bad && has_failed_earlier(client, moment) {
        let bubble = Bubble::new(t!("Earlier: {words}", words = own.text));
        return Some(Card { bubble: Some(bubble), ..card.clone() });
    }
    let words = own.text.strip_suffix(STOPWATCH)?.trim_end();
    let waited =
        moment.time_us - Operation::latest_of(moment.world.client_operations(), client)?.invoked as f64;
    let bubble = if waited > (DELAYS_MAX * moment.world.network_config().delay_max).max(100 * MS) as f64 {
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

/// Returns whether a client's latest request has failed, and a fault has been repaired since the request began.
/// A wrong answer is evidence, and so is never past.
fn has_failed_earlier(client: NodeId, moment: &Moment) -> bool {
    let Some(latest) = Operation::latest_of(moment.world.client_operations(), client) else { return false };
    let is_repair = |input: &Input| {
        matches!(input, Input::Heal(_) | Input::HealAll | Input::Restart(_) | Input::Resume(_))
    };
    let last = moment.inputs.iter().rfind(|timed| timed.when.at <= moment.when.at && is_repair(&timed.input));
    matches!(latest.ended, Some((_, Outcome::Fail(_) | Outcome::Unknown)))
        && last.is_some_and(|repair| repair.when.at > latest.invoked)
}
