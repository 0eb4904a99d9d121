//! The story's sentences, and helpers that format the values in them.

use super::{Cart, Version, name};
use netsplit_kit::version_vector::VersionVector;
use netsplit_sim::{NodeId, Value};
use netsplit_text::t;

netsplit_sim::story! {
    all STORY;
    LOCAL "clocks.local" "Event {0}: {1} has an internal event with timestamp {2}.";
    SENDS "clocks.sends" "Event {0}: {1} sends {2} a message with timestamp {3}.";
    RECEIVES "clocks.receives" "Event {0}: {1} receives timestamp {3} and sets its clock to {4}.";
    PUTS "clocks.puts" "Event {0}: {2} adds {1}, so its cart holds {3}.";
    TAKES "clocks.takes" "Event {0}: {2} removes {1}, so its cart holds {3}.";
    PUTS_MERGING "clocks.puts-merging" "Event {0}: {2} adds {1} and merges {3} siblings into one: {4}." => "siblings merged";
    TAKES_MERGING "clocks.takes-merging" "Event {0}: {2} removes {1} and merges {3} siblings into one: {4}." => "siblings merged";
    NEW_CART "clocks.new-cart" "{0} adopts a newer version of the cart: {1}.";
    SIBLINGS "clocks.siblings" "{0} keeps the cart's concurrent versions as siblings: {1}." => "siblings";
    ORDERED_YET_CONCURRENT "clocks.ordered-yet-concurrent" "{0} and {2} are concurrent, despite their Lamport timestamps {1} and {3}." => "ordered, yet concurrent";
    AHEAD_OF_PHYSICAL "clocks.ahead-of-physical" "{0}'s physical clock lags, so its hybrid clock keeps {2} and uses its counter." => "ahead of physical time";
}

// Property violations.
netsplit_sim::story! {
    NOT_INCREASING "clocks.not-increasing" "{0} happened before {1}, but its Lamport timestamp is {2} and {1}'s is {3}.";
    HYBRID_NOT_INCREASING "clocks.hybrid-not-increasing" "{0} happened before {1}, but its hybrid timestamp is {2} and {1}'s is {3}.";
    VECTOR_MISSES "clocks.vector-misses" "{0} happened before {1}, but their vectors don't show it: {0} has {2} and {1} has {3}.";
    VECTOR_INVENTS "clocks.vector-invents" "{0} didn't happen before {1}, but their vectors say it did: {0} has {2} and {1} has {3}.";
    WRITE_LOST "clocks.write-lost" "{0}'s cart has lost {1}'s write {2}: the cart's version vector, {3}, doesn't include that write.";
}

/// Returns an event's name: `A3` is the third event of process A.
pub fn event_name(process: NodeId, number: u32) -> Value {
    let usual = || netsplit_sim::event_name(&process.given_name_or(name(process)), number);
    Value::Text(process.given_event_name(number).unwrap_or_else(usual))
}

/// Formats a cart's items, with siblings side by side: `eggs milk ∥ bread`.
pub fn contents(cart: &Cart) -> String {
    let version = |version: &Version| match version.items.as_slice() {
        [] => t!("empty").to_owned(),
        items => items.join(" "),
    };
    cart.0.iter().map(version).collect::<Vec<_>>().join(" ∥ ")
}

/// Converts a version vector for display, with an entry for every process.
pub fn entries(vector: &VersionVector, processes: u64) -> Value {
    Value::Clock((0..processes as usize).map(|process| vector.writes_of(NodeId::from(process))).collect())
}
