//! Describes an event of a playground program for a list of causes. A program's own story rarely says which
//! message a node is reacting to, or what was unusual about it.

use crate::describe::name;
use netsplit_engine::player::{Player, queries};
use netsplit_sim::{MessageId, MessageRecord, MessageRole, Operation, Outcome, Trace};
use netsplit_text::t;

/// How far back an exchange between two nodes is followed to tell its requests from its replies.
const EXCHANGE_MAX: usize = 16;

/// Adds to the sentences that the story has about `event`. `listed` has all the events in the list.
pub fn complete(told: &mut Vec<String>, player: &Player, event: u64, listed: &[u64]) {
    let trace = player.trace();
    let names = player.node_titles();
    let mut operations = Vec::new();
    for operation in queries::recorded_operations(&player.timeline).iter() {
        let client = name(names, operation.client);
        operations.extend((operation.events.0 == event).then(|| invocation(operation, client)));
        operations.extend((operation.events.1 == event).then(|| response(operation, client)));
    }
    let Some(message) = trace.message_received_by(event) else {
        told.splice(..0, operations);
        return;
    };
    told.extend(operations);
    let node = name(names, message.name.to);
    let sender = name(names, message.name.from);
    if !told.iter().any(|sentence| sentence.contains(&*message.label)) {
        told.insert(0, t!("{node} receives {message} from {sender}.", node, message = message.label, sender));
    }
    // A shortened label ends with an ellipsis, which would run into the full stop.
    let request =
        request_of(trace, message, EXCHANGE_MAX).map(|request| request.label.trim_end_matches(" …"));
    let reply = request.map(|request| t!("It's a reply to {request}.", request));
    told.splice(1..1, reply.into_iter().chain(oddity(trace, event, listed, node, sender)));
}

/// Says what is unusual about the message that `event` receives, if anything is.
fn oddity(trace: &Trace, event: u64, listed: &[u64], node: &str, sender: &str) -> Option<String> {
    let message = trace.message_received_by(event)?;
    let are_copies =
        |one: MessageId, other: MessageId| one != other && MessageId { copy: other.copy, ..one } == other;
    let cause = |message: &MessageRecord| Some(trace.message_received_by(message.sent_by)?.name);
    for first in listed.iter().filter(|n| **n < event).filter_map(|n| trace.message_received_by(*n)) {
        if are_copies(first.name, message.name) {
            return Some(t!(
                "The network duplicated this message, so {node} has now received it twice.",
                node
            ));
        }
        let has_same_cause =
            cause(first).zip(cause(message)).is_some_and(|(one, other)| are_copies(one, other));
        if has_same_cause && (first.name.to, &first.label) == (message.name.to, &message.label) {
            return Some(t!(
                "{node} has now received this message twice, because {sender} acted on both copies of a duplicated message.",
                node,
                sender
            ));
        }
    }
    let slow = trace.message_overtaken_in(event).filter(|slow| slow.label != message.label)?;
    Some(t!("It has overtaken {message}, which {sender} sent earlier.", message = slow.label, sender))
}

/// Returns the request that `message` answers, if any. A message that follows a reply, or that goes to several
/// nodes, begins a new exchange.
fn request_of<'a>(trace: &'a Trace, message: &MessageRecord, depth: usize) -> Option<&'a MessageRecord> {
    let cause =
        trace.message_received_by(message.sent_by).filter(|cause| cause.name.from == message.name.to)?;
    let mut sent = trace.messages_sent_by(message.sent_by).map(|(_, other)| other);
    let is_broadcast = sent.any(|other| other.label == message.label && other.name.to != message.name.to);
    let follows_reply =
        || cause.style.form != MessageRole::Request || request_of(trace, cause, depth - 1).is_some();
    (!is_broadcast && depth > 0 && !follows_reply()).then_some(cause)
}

fn shown(value: Option<&String>) -> &str {
    value.map_or(t!("null"), String::as_str)
}

fn invocation(operation: &Operation, client: &str) -> String {
    let key = &operation.key;
    let value = shown(operation.value.as_ref());
    match operation.f {
        "read" => t!("{client} starts to read {key}.", client, key),
        Operation::CAS => {
            let expected = shown(operation.expected.as_ref());
            t!(
                "{client} starts a compare-and-set of {key} from {expected} to {value}.",
                client,
                key,
                expected,
                value
            )
        }
        _ => t!("{client} starts to write {key}={value}.", client, key, value),
    }
}

fn response(operation: &Operation, client: &str) -> String {
    let key = &operation.key;
    let value = shown(operation.value.as_ref());
    match &operation.ended {
        Some((_, Outcome::Ok(found))) if operation.f == "read" => {
            t!("{client} has read {key}={value}.", client, key, value = shown(found.as_ref()))
        }
        _ if operation.is_refused() => {
            let expected = shown(operation.expected.as_ref());
            t!(
                "{client} learns that its compare-and-set was refused, because {key} wasn't {expected}.",
                client,
                key,
                expected
            )
        }
        _ => t!("{client} has written {key}={value}.", client, key, value),
    }
}
