//! How the replication labs word the loss of an acknowledged write.

use netsplit_kit::durability::Loss;
use netsplit_sim::{NodeId, Value, sentence};
use netsplit_text::msg;

netsplit_sim::story! {
    ON_NO_SERVER "replication.on-no-server" "{0} was told that {1} is stored, but no server has it.";
}

/// The description of durability in a store that resolves conflicts.
pub const ABOUT: &str = msg!(
    "A write that has been acknowledged or read is never lost. It stays on a server or in flight to one \
     until it's overwritten or loses a conflict."
);

pub fn on_no_server(client: NodeId, what: impl Into<Value>) -> Loss {
    Loss { nodes: vec![client], line: sentence!(ON_NO_SERVER, client, what.into()) }
}
