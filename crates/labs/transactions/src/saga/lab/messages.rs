use crate::saga::{Message, Purpose, Saga, Signal, Step};
use netsplit_sim::prelude::*;

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        match self {
            Message::Order { .. } => MessageStyle::request(label!("Buy" => "Order"), Tone::Client),
            Message::Answer { done: true, .. } => {
                MessageStyle::reply(label!("Answer" => "Reply"), Tone::Good)
            }
            Message::Answer { .. } => MessageStyle::rejection(label!("Answer" => "Reply"), Tone::Bad),
            Message::Step { signal, .. } => match signal {
                Signal::Do => MessageStyle::request(label!("Do"), Tone::Lead),
                Signal::Undo => MessageStyle::request(label!("Undo"), Tone::Candidate),
                Signal::Done => MessageStyle::reply(label!("Done"), Tone::Good),
                Signal::Refused => MessageStyle::rejection(label!("Refused"), Tone::Bad),
                Signal::Undone => MessageStyle::reply(label!("Undone"), Tone::Candidate),
                Signal::Ordered => MessageStyle::request(label!("Ordered"), Tone::Lead),
                Signal::Heard => MessageStyle::reply(label!("Heard" => "Ack"), Tone::Follow).routine(),
                Signal::VoteReq => MessageStyle::request("VOTE-REQ", Tone::Lead),
                Signal::Yes => MessageStyle::reply("YES", Tone::Good),
                Signal::No => MessageStyle::rejection("NO", Tone::Bad),
                Signal::Commit => MessageStyle::request("COMMIT", Tone::Good),
                Signal::Abort => MessageStyle::request("ABORT", Tone::Bad),
                Signal::Ack => MessageStyle::reply("ACK", Tone::Follow),
            },
        }
    }

    fn label(&self) -> String {
        match self {
            Message::Order { .. } => t!("A lamp, please").to_owned(),
            Message::Answer { done: true, .. } => t!("Lamp on its way").to_owned(),
            Message::Answer { .. } => t!("No lamp").to_owned(),
            Message::Step { saga, step, signal } => about(*saga, *step, *signal, self.style().kind.text()),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        match self {
            Message::Order { serial } => fields![msg!("order number") => serial],
            Message::Answer { serial, done } => fields![msg!("order number") => serial, msg!("done") => done],
            Message::Step { saga, step, .. } => fields![msg!("saga") => saga, msg!("step") => step.service()],
        }
    }
}

/// Describes a message in terms of what its step does, as in `pay #1`, so that a saga can be followed from
/// service to service.
fn about(saga: Saga, step: Step, signal: Signal, kind: &str) -> String {
    let buys = saga.purpose != Purpose::Restock;
    match (signal, step) {
        (Signal::Do, Step::Payment) => t!("pay {saga}", saga),
        (Signal::Do, Step::Inventory) if buys => t!("reserve {saga}", saga),
        (Signal::Do, Step::Inventory) => t!("store {saga}", saga),
        (Signal::Do, Step::Shipping) => t!("ship {saga}", saga),
        (Signal::Undo, Step::Payment) => t!("refund {saga}", saga),
        (Signal::Undo, Step::Inventory) if buys => t!("release {saga}", saga),
        (Signal::Undo, Step::Inventory) => t!("return {saga}", saga),
        (Signal::Undo, Step::Shipping) => t!("recall {saga}", saga),
        (Signal::Done, Step::Payment) => t!("paid {saga}", saga),
        (Signal::Done, Step::Inventory) if buys => t!("reserved {saga}", saga),
        (Signal::Done, Step::Inventory) => t!("stored {saga}", saga),
        (Signal::Done, Step::Shipping) => t!("shipped {saga}", saga),
        (Signal::Undone, Step::Payment) => t!("refunded {saga}", saga),
        (Signal::Undone, _) => t!("undone {saga}", saga),
        (Signal::Refused, _) => t!("refused {saga}", saga),
        (Signal::Ordered, _) => t!("ordered {saga}", saga),
        (Signal::Heard, _) => t!("ack {saga}", saga),
        _ => format!("{kind} {saga}"),
    }
}
