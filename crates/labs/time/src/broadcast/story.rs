//! The story's sentences, and helpers that format the values in them.

use super::{Config, Order, Place, Post, PostId, chat, name};
use netsplit_sim::Value;
use netsplit_text::t;

netsplit_sim::story! {
    all STORY;
    BROADCASTS "broadcast.broadcasts" "{0} broadcasts {1}.";
    DELIVERS "broadcast.delivers" "{0} receives {2}'s message {1} and delivers it.";
    HOLDS_BACK "broadcast.holds-back" "{0} holds back {1} until it has delivered {2}'s message {3}." => "message held back";
    RELEASES "broadcast.releases" "{0} delivers {1} from its hold-back queue." => "message released";
    AWAITS_NUMBER "broadcast.awaits-number" "{0} holds {1} back until the sequencer has numbered it.";
    NUMBERS "broadcast.numbers" "The sequencer assigns number {1} to {0} and tells every member." => "message numbered";
    PROPOSES "broadcast.proposes" "{0} holds {1} back and proposes priority {2} for it.";
    AGREES "broadcast.agrees" "{0} announces the highest proposal, {2}, as the agreed priority of {1}." => "priority agreed";
    DELIVERS_IN_PLACE "broadcast.delivers-in-place" "{0} delivers {1}, because position {2} is next in the total order." => "delivered in total order";
    DELIVERS_AGAIN "broadcast.delivers-again" "{0} receives another copy of {1} and delivers it again.";
    RESENDS "broadcast.resends" "{0} hasn't received an acknowledgement from {1} and resends the message.";
    STARTS_RESENDING "broadcast.starts-resending" "{0} will keep resending until it gets an acknowledgement from {1}." => "acknowledgement overdue";
    REACHES_AGAIN "broadcast.reaches-again" "{0}'s messages are getting through to {1} again." => "link recovered";
    NOT_FIFO "broadcast.not-fifo" "{0} delivers {1} before {2}, although {3} broadcast {2} first." => "out of FIFO order";
    NOT_CAUSAL "broadcast.not-causal" "{0} delivers {3}'s {1} before {2}, which causally precedes it." => "effect before cause";
    NOT_TOTAL "broadcast.not-total" "{0} has delivered {2} before {3}, and {1} the other way round." => "orders differ";
}

// Property violations and broken assumptions.
netsplit_sim::story! {
    TWICE "broadcast.twice" "{0} has delivered {1} twice.";
    NOT_DELIVERED "broadcast.not-delivered" "{0} still hasn't delivered {2}'s message {1}.";
    NO_SEQUENCER "broadcast.no-sequencer" "The sequencer crashed, but the protocol relies on it.";
}

pub fn quoted(post: &Post) -> String {
    t!("“{text}”", text = chat::translated(&post.text))
}

/// Identifies a post, as in `Ann #2`. Its text doesn't, because the members repeat themselves.
pub fn signature(id: PostId) -> String {
    format!("{} #{}", id.sender.given_name_or(name(id.sender)), id.number)
}

/// Formats a sequencer's number as `#2`, and a priority as `2.3` if the third member proposed it.
pub fn place(place: Place, config: &Config) -> String {
    if config.order == Order::Agreed { priority(place) } else { format!("#{}", place.number) }
}

pub fn priority(place: Place) -> String {
    format!("{}.{}", place.number, place.by.0 + 1)
}

/// Returns the text that the sender wrote, which is shown translated and in quotation marks.
pub fn quotation(post: &Post) -> Value {
    Value::from(post.text.as_str()).shown_as(quoted(post))
}
