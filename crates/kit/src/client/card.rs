//! Names and cards for labs in which clients read and write keys at numbered servers.

use super::bubble;
use netsplit_sim::{Bubble, Card, NodeId, Operation, Outcome, PictureContext, ProtocolView, SharedVec};
use netsplit_text::t;

/// How many of the latest operations are searched for a write that a read has missed.
const SEARCHED: usize = 64;

/// Returns `Server 1` or `Client 1`. The clients come after the `servers`.
pub fn title(node: NodeId, servers: u64) -> String {
    let number = u64::from(node.0) + 1;
    if number <= servers {
        t!("Server {number}", number)
    } else {
        t!("Client {number}", number = number - servers)
    }
}

/// Returns a client's card, whose bubble is red after a stale read.
pub fn card<P: ProtocolView>(world: &PictureContext<P>, client: NodeId) -> Card {
    let bubble = world.latest_operation(client).map(|latest| judged_bubble(latest, world.operations()));
    Card { width: 112, bubble, ..world.card(client) }
}

fn judged_bubble(latest: &Operation, history: &SharedVec<Operation>) -> Bubble {
    match &latest.ended {
        Some((_, Outcome::Ok(read)))
            if latest.value.is_none() && is_stale(latest, read.as_deref(), history) =>
        {
            Bubble::bad(match read {
                Some(value) => t!("Stale read: {key} = {value}", key = latest.key, value),
                None => t!("Stale read: {key} is empty", key = latest.key),
            })
        }
        _ => bubble(latest),
    }
}

/// Returns whether a write that came after every write of `value` was acknowledged before `read` began.
fn is_stale(read: &Operation, value: Option<&str>, history: &SharedVec<Operation>) -> bool {
    let writes =
        || history.iter().rev().take(SEARCHED).filter(|other| other.key == read.key && other.value.is_some());
    let acknowledged = |write: &Operation| match write.ended {
        Some((at, Outcome::Ok(_))) => at,
        _ => u64::MAX,
    };
    let written = writes().filter(|write| write.value.as_deref() == value).map(acknowledged).max();
    // If the value's own write is too old to be found, the read gets the benefit of the doubt.
    let Some(written) = written.or(value.is_none().then_some(0)) else { return false };
    writes().any(|write| written < write.invoked && acknowledged(write) < read.invoked)
}
