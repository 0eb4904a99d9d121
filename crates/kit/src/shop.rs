//! The example shop that several labs share, so that they all show the same customers buying the same lamps.

use netsplit_sim::NodeId;

/// The customers' names, in node order.
pub const CUSTOMERS: [&str; 3] = ["ann", "ben", "cleo"];

/// Returns the name of the customer at index `place`, or `?` if there is none.
pub fn customer(place: u16) -> &'static str {
    CUSTOMERS.get(usize::from(place)).copied().unwrap_or("?")
}

/// Returns the name of a customer node, where `first` is the first customer's node.
pub fn customer_name(node: NodeId, first: NodeId) -> &'static str {
    node.0.checked_sub(first.0).map_or("?", customer)
}
