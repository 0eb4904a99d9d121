//! The tour on the home page: five servers that the visitor breaks, one idea at a time.

mod captions;
mod picture;

pub use captions::{caption, opening};
pub use picture::simplify;

use netsplit_sim::{Frame, Input, MS, Micros, NodeId, NodeSet};

pub const LAB: &str = "raft";
pub const SEED: u64 = 14;
/// A new leader's empty entry would need an explanation of its own.
pub const SETTINGS: [(&str, i64); 1] = [("noop", 0)];
/// By now the first leader has been elected, and its heartbeats are on their way.
pub const OPENS: Micros = 336 * MS;
/// The clients stay out of sight, and write on the visitor's behalf. Each side of a partition gets one.
pub const CLIENTS: [NodeId; 2] = [NodeId(5), NodeId(6)];

const FIRST_LEADER: NodeId = NodeId(0);
const SERVERS: usize = 5;

/// What the tour says about one instant.
#[derive(Clone, PartialEq)]
pub struct Caption {
    /// What is happening.
    pub headline: String,
    /// The idea behind it. A term that it defines stands between two `*`.
    pub explanation: &'static str,
    /// What to try next, unless something is still under way.
    pub invitation: Option<Invitation>,
    pub introduces: Ideas,
}

#[derive(Clone, PartialEq)]
pub struct Invitation {
    pub label: String,
    pub inputs: Vec<Input>,
    /// How to do it in the picture instead.
    pub gesture: &'static str,
}

/// The ideas that the picture leaves out until a caption has explained them.
#[derive(Clone, Copy, Default, PartialEq)]
pub struct Ideas {
    elections: bool,
    terms: bool,
    logs: bool,
}

impl Ideas {
    #[must_use]
    pub fn with(self, other: Ideas) -> Ideas {
        Ideas {
            elections: self.elections || other.elections,
            terms: self.terms || other.terms,
            logs: self.logs || other.logs,
        }
    }
}

/// Returns the inputs that carry out the visitor's. A new partition replaces the old one, so that there are never
/// more than two sides to talk about.
pub fn inputs_for(input: Input, frame: &Frame) -> Vec<Input> {
    let Input::Cut { sides, .. } = &input else { return vec![input] };
    let side = |is_first: bool, client: NodeId| -> NodeSet {
        servers().filter(|server| sides[0].contains(*server) == is_first).chain([client]).collect()
    };
    let cut = Input::Cut { sides: vec![side(true, CLIENTS[0]), side(false, CLIENTS[1])], one_way: false };
    if frame.cuts.is_empty() { vec![cut] } else { vec![Input::HealAll, cut] }
}

fn servers() -> impl Iterator<Item = NodeId> {
    (0..SERVERS).map(NodeId::from)
}
