use crate::broadcast::message::Purpose;
use crate::broadcast::story::{priority, quotation, quoted};
use crate::broadcast::{Message, Packet, PostId};
use netsplit_sim::prelude::*;

impl netsplit_sim::Message for Packet {
    fn style(&self) -> MessageStyle {
        let Packet::Data { message, purpose, .. } = self else {
            return MessageStyle::reply(label!("Ack"), Tone::Good).routine();
        };
        let style = match message {
            Message::Post(_) if *purpose == Purpose::Relay => {
                MessageStyle::request(label!("Relay"), Tone::Follow)
            }
            Message::Post(_) => MessageStyle::request(label!("Broadcast"), Tone::Client),
            Message::Order { .. } => MessageStyle::request(label!("Order"), Tone::Lead),
            Message::Propose { .. } => MessageStyle::reply(label!("Propose"), Tone::Candidate),
            Message::Agreed { .. } => MessageStyle::request(label!("Agreed"), Tone::Lead),
        };
        style.routine_if(*purpose == Purpose::Retransmission)
    }

    fn label(&self) -> String {
        let Packet::Data { message, purpose, .. } = self else { return t!("Ack").to_owned() };
        match message {
            Message::Post(post) if *purpose == Purpose::Relay => t!("relay {text}", text = quoted(post)),
            Message::Post(post) => quoted(post),
            Message::Order { place, .. } => format!("#{}", place.number),
            Message::Propose { place, .. } => t!("propose {priority}", priority = priority(*place)),
            Message::Agreed { place, .. } => t!("agreed {priority}", priority = priority(*place)),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let (serial, message) = match self {
            Packet::Data { serial, message, .. } => (serial, message_fields(message)),
            Packet::Ack { serial } => (serial, Vec::new()),
        };
        fields![message, msg!("number on this link") => serial]
    }
}

fn message_fields(message: &Message) -> Vec<InspectorField> {
    let (PostId { sender, number }, content) = match message {
        Message::Post(post) => {
            let clock = Value::Clock(post.vector.clone());
            let clock = (!post.vector.is_empty()).then(|| InspectorField::new("VT(m)", clock));
            (post.id, fields![msg!("text") => quotation(post), clock])
        }
        Message::Order { id, place } => (*id, fields![msg!("position") => place.number]),
        Message::Propose { id, place } | Message::Agreed { id, place } => {
            (*id, fields![msg!("priority") => priority(*place)])
        }
    };
    fields![msg!("sender") => sender, msg!("sequence number") => number, content]
}
