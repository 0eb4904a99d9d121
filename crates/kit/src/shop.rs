//! The small shop that several labs show from different sides: the same people buy the same lamps.

use netsplit_sim::NodeId;

/// Who may be customers, in the order of their seats.
pub const CUSTOMERS: [&str; 3] = ["ann", "ben", "cleo"];

/// The name of the customer at this place.
pub fn customer(place: u16) -> &'static str {
    CUSTOMERS.get(usize::from(place)).copied().unwrap_or("?")
}

/// The name of a customer that is a node, where `first` is the first of them.
pub fn customer_name(node: NodeId, first: NodeId) -> &'static str {
    node.0.checked_sub(first.0).map_or("?", customer)
}
